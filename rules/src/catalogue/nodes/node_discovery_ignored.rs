//! `node-discovery-ignored`: a node attribute that cannot disable probes

use cib_model::cluster::NodeKind;
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

const ATTRIBUTE: &str = "resource-discovery-enabled";

pub(crate) const RULE: Rule = Rule {
    id: "node-discovery-ignored",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker ignores a node attribute that should disable probes",
    why: "`resource-discovery-enabled` works only on remote and guest nodes. On a cluster node, \
          Pacemaker ignores it and `crm_verify` reports it. On a remote node, Pacemaker ignores it \
          while fencing is disabled.",
    remedy: "Add location constraints with `resource-discovery=\"never\"` for that node.",
    references: &[references::CONSTRAINTS, references::NODES],
    bad: &[Example::new(
        "A cluster node",
        r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-discovery" name="«resource-discovery-enabled»" value="false"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )],
    good: &[Example::new(
        "Probes are enabled",
        r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-discovery" name="resource-discovery-enabled" value="true"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for node in cluster.nodes().unwrap_or_default() {
        let Some(setting) = cluster.node_attribute(node, ATTRIBUTE) else {
            continue;
        };
        if setting.conditional || Boolean::read(setting.value.as_str()) == Ok(true) {
            continue;
        }

        let why = match node.kind {
            NodeKind::Member => "Pacemaker always probes cluster nodes",
            NodeKind::Remote if cluster.fencing_enabled() == Some(false) => {
                "Pacemaker probes remote nodes while fencing is disabled"
            }
            _ => continue,
        };
        let name = setting.pair.name.as_ref();
        let place = name.map_or(setting.value.span(), cib_model::cib::Attr::span);
        let node_name = quote_value(&node.name);
        let message = format!("`{ATTRIBUTE}` of the node {node_name} has no effect: {why}");
        let subject = Subject::new("node", node.name.as_ref());
        cx.report(
            Finding::new(subject, place, message)
                .help("use location constraints with `resource-discovery=never` instead"),
        );
    }
}
