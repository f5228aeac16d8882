//! `node-in-standby`: a node that runs no resources

use cib_model::{Boolean, Scalar as _, Setting};
use foldhash::{HashSet, HashSetExt as _};

use crate::finding::{Finding, Subject, shown};
use crate::fix::Safety;
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::sources;

pub(crate) const RULE: Rule = Rule {
    id: "node-in-standby",
    area: Area::Nodes,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node is in standby",
    why: "A node in standby runs no resources; it only votes. It stays in standby until an \
          administrator ends it, unless standby was set only until the next restart. When another \
          node fails, the cluster has one node less than it seems to have.",
    remedy: "End standby when the work is done: `crm_standby --node NODE --delete` (`pcs node \
             unstandby`, `crm node online`).",
    references: &[sources::NODES],
    bad: &[Example::new(
        "Standby is on",
        r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-a" name="standby" value="«on»"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )],
    good: &[Example::new(
        "Standby is off",
        r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-a" name="standby" value="off"/>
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
        if let Some(setting) = cluster.node_attribute(node, "standby").filter(is_on) {
            known.insert(node.name.to_ascii_lowercase());
            let finding = found(&node.name, &setting, "");
            cx.report(finding.fix_by_removing(cluster, setting.pair, Safety::Manual));
        }
    }
    for status in cluster.node_statuses() {
        let setting = cluster
            .transient_attribute(&status, "standby")
            .filter(is_on);
        if let Some(setting) =
            setting.filter(|_| !known.contains(&status.name.to_ascii_lowercase()))
        {
            cx.report(found(status.name, &setting, " until its next restart"));
        }
    }
}

fn is_on(setting: &Setting<'_>) -> bool {
    Boolean::read(setting.value.as_str()) == Ok(true) && !setting.conditional
}

fn found(name: &str, setting: &Setting<'_>, how_long: &str) -> Finding {
    let message = format!(
        "the node {} is in standby{how_long}: it runs no resources",
        shown(name)
    );
    Finding::new(Subject::new("node", name), setting.value.span(), message)
        .help("end standby when the work is done")
}
