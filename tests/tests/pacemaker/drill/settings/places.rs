//! Writes a small cluster for each place in which `app` can run. `other` runs on the same node, but does not need it.

use std::fmt::Write as _;

use cib_tests::xml::{PrimitiveXml, nvset};

use super::edits::{Edit, Scope};
use crate::drill::prepared::with_status;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    /// A cluster node, which is the only one that `app` may use.
    Member,
    /// A cluster node, from which `app` can migrate.
    Migrating,
    Guest,
    Remote,
    Bundle,
    /// Both cluster nodes. `vip` runs with the promoted instance.
    Promotable,
}

const FENCE_DEVICE: &str = r#"<primitive id="fence" class="stonith" type="fence_xvm"><instance_attributes id="fence-set">
<nvpair id="fence-hosts" name="pcmk_host_list" value="n1 n2 r1"/><nvpair id="fence-delay" name="pcmk_delay_max" value="15s"/></instance_attributes>
<operations><op id="fence-monitor" name="monitor" interval="60s" timeout="100s"/></operations></primitive>"#;

impl Place {
    pub(super) const ALL: [Self; 6] = [
        Self::Member,
        Self::Migrating,
        Self::Guest,
        Self::Remote,
        Self::Bundle,
        Self::Promotable,
    ];

    /// Returns the actions of `app` that can fail, the migrations only with `allow-migrate`.
    pub(super) fn actions(self) -> impl Iterator<Item = &'static str> {
        let more: &[_] = match self {
            Self::Promotable => &["promote", "demote"],
            Self::Bundle => &[],
            _ => &["migrate_to", "migrate_from"],
        };
        ["monitor", "start", "stop"]
            .into_iter()
            .chain(more.iter().copied())
    }

    /// Returns the CIB with this status section.
    pub(super) fn cib(self, edit: Option<&Edit>, status: &str) -> String {
        let set = |scope, tag, id, given: &[(&str, &str)]| {
            attribute_set(edit.filter(|it| it.scope == scope), tag, id, given)
        };
        let meta = |scope, id, given: &[(&str, &str)]| set(scope, "meta_attributes", id, given);
        let migrates: &[_] = if self == Self::Migrating {
            &[("allow-migrate", "true")]
        } else {
            &[]
        };
        let agent = if self == Self::Promotable {
            "Stateful"
        } else {
            "Dummy"
        };
        let app = format!(
            r#"<primitive id="app" class="ocf" provider="pacemaker" type="{agent}">{}<operations>{}</operations></primitive>"#,
            meta(Scope::Primitive, "app-meta", migrates),
            self.operations(edit)
        );

        let parent = match self {
            Self::Promotable => format!(
                r#"<clone id="parent">{}{app}</clone>"#,
                meta(Scope::Parent, "parent-meta", &[("promotable", "true")])
            ),
            Self::Bundle => format!(
                r#"<bundle id="parent"><podman image="app:1" replicas="1"/><network ip-range-start="192.0.2.131"/>{}{app}</bundle>"#,
                meta(Scope::Parent, "parent-meta", &[])
            ),
            _ => format!(
                r#"<group id="parent">{}{app}</group>"#,
                meta(Scope::Parent, "parent-meta", &[])
            ),
        };
        let (more, constraints) = self.surroundings();
        let cib = format!(
            r#"<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config>{}</crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources>{FENCE_DEVICE}{parent}{}{more}</resources><constraints>{constraints}</constraints>
<rsc_defaults>{}</rsc_defaults><op_defaults>{}</op_defaults></configuration>{status}</cib>"#,
            set(
                Scope::Options,
                "cluster_property_set",
                "cib-bootstrap-options",
                &[("cluster-name", "lab")]
            ),
            primitive("other", "Dummy", ""),
            meta(
                Scope::ResourceDefaults,
                "resource-defaults",
                &[("resource-stickiness", "100")]
            ),
            meta(
                Scope::OperationDefaults,
                "operation-defaults",
                &[("timeout", "60s")]
            ),
        );
        with_status(&cib).unwrap()
    }

    fn operations(self, edit: Option<&Edit>) -> String {
        let mut monitor = vec![("name", "monitor"), ("interval", "10s")];
        let mut text = String::new();
        if self == Self::Promotable {
            monitor.push(("role", "Promoted"));
            text += r#"<op id="app-replica" name="monitor" interval="20s" role="Unpromoted"/>"#;
        }

        let mut operations = vec![monitor];
        match edit.map(|edit| (edit.scope, edit.name, edit.value)) {
            Some((Scope::Operation("monitor"), name, value)) => {
                operations[0].retain(|(known, _)| *known != name);
                operations[0].push((name, value));
            }
            Some((Scope::Operation(action), name, value)) => {
                operations.push(vec![("name", action), ("interval", "0"), (name, value)]);
            }
            _ => {}
        }
        for (number, attributes) in operations.iter().enumerate() {
            write!(text, r#"<op id="app-{number}""#).unwrap();
            for (name, value) in attributes {
                write!(text, r#" {name}="{value}""#).unwrap();
            }
            text += "/>";
        }
        text
    }

    /// Returns the further resources, and the constraints.
    fn surroundings(self) -> (String, String) {
        let prefers = |id: &str, role: &str| {
            format!(r#"<rsc_location id="{id}-prefers" rsc="{id}" node="n1" score="50" {role}/>"#)
        };
        let not_on = |node: &str| {
            let ban = |id: &str| {
                format!(
                    r#"<rsc_location id="{id}-not-{node}" rsc="{id}" node="{node}" score="-INFINITY"/>"#
                )
            };
            ban("parent") + &ban("other")
        };
        match self {
            Self::Member => (String::new(), not_on("n2")),
            Self::Migrating | Self::Bundle => {
                (String::new(), prefers("parent", "") + &prefers("other", ""))
            }
            Self::Guest => {
                let meta =
                    attribute_set(None, "meta_attributes", "vm-meta", &[("remote-node", "g1")]);
                (
                    primitive("vm", "Dummy", &meta),
                    not_on("n1") + &not_on("n2"),
                )
            }
            Self::Remote => (primitive("r1", "remote", ""), not_on("n1") + &not_on("n2")),
            Self::Promotable => {
                let follows = r#"<rsc_colocation id="vip-with" rsc="vip" with-rsc="parent" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="vip-after" first="parent" first-action="promote" then="vip" then-action="start"/>"#;
                (
                    primitive("vip", "Dummy", ""),
                    prefers("parent", r#"role="Promoted""#) + &prefers("other", "") + follows,
                )
            }
        }
    }
}

fn primitive(id: &str, agent: &str, children: &str) -> String {
    PrimitiveXml::new(id, &format!("ocf:pacemaker:{agent}"))
        .child(children)
        .monitor(r#"interval="30s""#)
        .to_string()
}

/// Writes a set with the `given` pairs, of which an edit can replace one.
fn attribute_set(edit: Option<&Edit>, tag: &str, id: &str, given: &[(&str, &str)]) -> String {
    let kept = given
        .iter()
        .copied()
        .filter(|(name, _)| edit.is_none_or(|edit| edit.name != *name));
    let pairs = Vec::from_iter(kept.chain(edit.map(|edit| (edit.name, edit.value))));
    if pairs.is_empty() {
        return String::new();
    }
    nvset(tag, id, &pairs)
}
