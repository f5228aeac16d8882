//! Reads the scheduler's transition graph for an example.

use std::fs;

use cib_tests::tools;
use cib_tests::xml;
use tempfile::NamedTempFile;

/// The actions that the scheduler plans, as a transition graph.
#[derive(Debug)]
pub(super) struct Plan {
    graph: String,
    /// The scheduler's errors and warnings.
    pub(super) stderr: String,
}

/// Plans the start of all resources, with fencing disabled.
pub(super) fn plan(text: &str) -> Plan {
    let graph = NamedTempFile::new().unwrap();
    let path = graph.path().to_str().unwrap();
    let ran = tools::crm_simulate(disable_fencing(text), &["-VV", "-G", path]).unwrap();
    Plan {
        graph: fs::read_to_string(graph.path()).unwrap(),
        stderr: ran.stderr,
    }
}

impl Plan {
    /// Returns whether an operation such as `db_start_0` is planned.
    pub(super) fn has(&self, key: &str) -> bool {
        self.graph.contains(&format!(r#" operation_key="{key}""#))
    }

    /// Returns the XML of each action with its dependencies.
    pub(super) fn synapses(&self) -> impl Iterator<Item = &str> {
        self.graph.split("<synapse ").skip(1)
    }

    /// Returns whether the resource, or an instance of it, is started.
    pub(super) fn starts(&self, id: &str) -> bool {
        let instances = (0..4).map(|number| format!("{id}:{number}_start_0"));
        let mut keys = instances.chain([format!("{id}_start_0")]);
        keys.any(|key| self.has(&key))
    }

    /// Returns the sorted keys of the recurring operations.
    pub(super) fn recurring(&self) -> Vec<String> {
        let mut keys: Vec<_> = self
            .graph
            .split(r#"<rsc_op id=""#)
            .filter(|action| action.contains("CRM_meta_interval="))
            .filter_map(|action| {
                let key = action.split(r#"operation_key=""#).nth(1)?;
                Some(key.split('"').next()?.to_owned())
            })
            .collect();
        keys.sort();
        keys
    }

    /// Returns the nodes on which an operation is planned. The key may omit the instance number.
    pub(super) fn nodes(&self, key: &str) -> Vec<String> {
        let actions = self.graph.split("<rsc_op id=\"").filter(|action| {
            // Actions that only wait for the operation also mention its key.
            action.contains("<primitive ") && action.contains(&format!(r#" operation_key="{key}""#))
        });
        let nodes = actions.filter_map(|action| {
            let node = action.split(r#" on_node=""#).nth(1)?;
            Some(node.split('"').next()?.to_owned())
        });
        nodes.collect()
    }

    /// Returns the timeout of an operation in milliseconds.
    pub(super) fn timeout(&self, key: &str) -> Option<u64> {
        let mut actions = self.graph.split("<rsc_op id=\"").filter(|action| {
            action.contains("<primitive ") && action.contains(&format!(r#" operation_key="{key}""#))
        });
        let timeout = actions.next()?.split(r#"CRM_meta_timeout=""#).nth(1)?;
        timeout.split('"').next()?.parse().ok()
    }
}

/// Disables fencing in an example, so that everything can start.
pub(super) fn disable_fencing(text: &str) -> String {
    with_option(text, "stonith-enabled", "false")
}

/// Makes `db` active on the first node, and requests that all resources stop.
pub(super) fn with_db_to_stop(text: &str) -> String {
    let text = with_option(text, "stop-all-resources", "true");
    let key = "1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa";
    let history = format!(
        r#"><lrm id="1"><lrm_resources>
             <lrm_resource id="db" class="ocf" provider="example" type="database">
               <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="test"
                           crm_feature_set="3.16.1" transition-key="{key}" transition-magic="0:0;{key}" call-id="2"
                           rc-code="0" op-status="0" interval="0" op-digest="0"/>
             </lrm_resource>
           </lrm_resources></lrm></node_state>"#
    );
    let (before, behind) = text.split_once("<node_state ").unwrap();
    let behind = behind.replacen("/>", &history, 1);
    format!("{before}<node_state {behind}")
}

/// Adds a cluster option to an example, unless it already sets it.
pub(super) fn with_option(text: &str, name: &str, value: &str) -> String {
    if text.contains(&format!(r#"name="{name}""#)) {
        return text.to_owned();
    }
    xml::with_option(text, name, value)
}
