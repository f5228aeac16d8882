//! `node-in-maintenance`: a node in maintenance mode

use cib_model::{Boolean, Scalar as _, Setting};
use foldhash::{HashSet, HashSetExt as _};

use crate::finding::{Finding, Subject, shown};
use crate::fix::Safety;
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::sources;

pub(crate) const RULE: Rule = Rule {
    id: "node-in-maintenance",
    area: Area::Nodes,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node is in maintenance mode",
    why: "Pacemaker does not start, stop or monitor resources on a node in maintenance mode. A \
          resource that fails there stays down, and does not start on another node.",
    remedy: "End maintenance mode when the work is done: `crm_attribute --node NODE --name \
             maintenance --delete` (`pcs node unmaintenance`, `crm node ready`).",
    references: &[sources::NODES],
    bad: &[Example::new(
        "Maintenance mode is on",
        r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-a" name="maintenance" value="«true»"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )],
    good: &[Example::new(
        "Maintenance mode is off",
        r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-a" name="maintenance" value="false"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut known = HashSet::new();
    for node in cluster.nodes().unwrap_or_default() {
        if let Some(setting) = cluster.node_attribute(node, "maintenance").filter(is_on) {
            known.insert(node.name.to_ascii_lowercase());
            let finding = found(&node.name, &setting);
            cx.report(finding.fix_by_removing(cluster, setting.pair, Safety::Manual));
        }
    }
    for status in cluster.node_statuses() {
        let setting = cluster
            .transient_attribute(&status, "maintenance")
            .filter(is_on);
        if let Some(setting) =
            setting.filter(|_| !known.contains(&status.name.to_ascii_lowercase()))
        {
            cx.report(found(status.name, &setting));
        }
    }
}

fn is_on(setting: &Setting<'_>) -> bool {
    Boolean::read(setting.value.as_str()) == Ok(true) && !setting.conditional
}

fn found(name: &str, setting: &Setting<'_>) -> Finding {
    let message = format!(
        "the node {} is in maintenance mode: Pacemaker does not start, stop or monitor its resources",
        shown(name)
    );
    Finding::new(Subject::new("node", name), setting.value.span(), message)
        .help("end maintenance mode when the work is done")
}
