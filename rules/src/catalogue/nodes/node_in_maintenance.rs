//! `node-in-maintenance`: a node in maintenance mode

use crate::prelude::*;
use crate::shared::node_modes::report_nodes_with_attribute;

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
    references: &[references::NODES],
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

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let help = "end maintenance mode when the work is done";
    report_nodes_with_attribute(cx, "maintenance", help, |name, _| {
        format!(
            "the node {} is in maintenance mode: Pacemaker does not start, stop or monitor its resources",
            quote_value(name)
        )
    });
}
