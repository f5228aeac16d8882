//! The file format of a series of breaks.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use cib_gen::{ClusterContext, Encryption, Spec, plan};
use serde::Deserialize;

use super::trial::TARGET;
use crate::agents::site::TestSite;

type Parameters = BTreeMap<String, String>;

/// Cases that run one after the other on one cluster. Scripts can call the functions of `services.sh`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Series {
    #[serde(default)]
    pub(super) hypervisor_setup: String,
    #[serde(default)]
    pub(super) node_setup: String,
    /// The specification with which the cluster starts. Each case replaces its device `fence-node2`.
    pub(super) spec: String,
    #[serde(default)]
    devices: BTreeMap<String, Device>,
    pub(super) cases: Vec<Case>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Device {
    Generated {
        spec: String,
    },
    Written {
        agent: String,
        parameters: Parameters,
    },
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Case {
    pub(super) name: String,
    /// A key of `devices`. The default is the device from the specification of the series.
    device: Option<String>,
    /// Changes to the device in the CIB. An empty value removes the parameter.
    #[serde(default)]
    edit: Parameters,
    /// The scripts that change the hypervisor, and that undo this.
    #[serde(default)]
    pub(super) hypervisor: [String; 2],
    /// The scripts that change `node1`, and that undo this.
    #[serde(default)]
    pub(super) node: [String; 2],
    /// Whether `node2` runs on the other hypervisor. The first keeps its definition.
    #[serde(default)]
    pub(super) moved: bool,
    /// The node that probes, if it is not `node1`.
    pub(super) probe_on: Option<String>,
    /// Words with which the probe must name the cause. A healthy control has none.
    pub(super) cause: Option<String>,
}

impl Series {
    /// Parses a series, in which `@FOLDER@` is the shared folder and `@UUID@` the UUID of `node2`.
    pub(super) fn parse(text: &str, site: &TestSite) -> Self {
        let text = text
            .replace("@FOLDER@", site.folder())
            .replace("@UUID@", &site.uuid(TARGET));
        toml::from_str(&text).unwrap()
    }

    /// Returns the XML of the device for a case. It has no monitor, whose timing would change the results.
    pub(super) fn primitive(&self, case: &Case) -> String {
        let (agent, mut parameters) = match case.device.as_ref().map(|name| &self.devices[name]) {
            None => generated_device(&self.spec),
            Some(Device::Generated { spec }) => generated_device(spec),
            Some(Device::Written { agent, parameters }) => (agent.clone(), parameters.clone()),
        };
        parameters.extend(case.edit.clone());
        parameters.retain(|_, value| !value.is_empty());
        // Under Pacemaker, an agent has no timeouts of its own, and waits at a password prompt until it is killed.
        for (name, value) in [("pcmk_off_retries", "1"), ("pcmk_off_timeout", "20s")] {
            parameters.insert(name.to_owned(), value.to_owned());
        }
        let id = format!("fence-{TARGET}");
        let mut pairs = String::new();
        for (name, value) in parameters {
            let value = value.replace('&', "&amp;").replace('"', "&quot;");
            let _ = write!(
                pairs,
                r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#
            );
        }
        format!(
            r#"<primitive id="{id}" class="stonith" type="{agent}"><instance_attributes id="{id}-params">{pairs}</instance_attributes></primitive>"#
        )
    }
}

/// Returns the agent and the parameters of the last device of a specification.
fn generated_device(spec: &str) -> (String, Parameters) {
    let spec = Spec::from_toml(spec, Encryption::Optional).unwrap();
    let mut plan = plan(&spec, &ClusterContext::default()).unwrap();
    let device = plan.devices.pop().unwrap();
    let parameters = device.parameters.into_iter();
    let parameters = parameters.filter_map(|parameter| Some((parameter.name, parameter.value?)));
    (device.agent, parameters.collect())
}
