//! `node-in-standby`: a node is in standby

use crate::prelude::*;
use crate::shared::node_modes::{Lifetime, report_nodes_with_attribute};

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
    references: &[references::NODES],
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

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let help = "take the node out of standby when maintenance is finished";
    report_nodes_with_attribute(cx, "standby", help, |name, lifetime| {
        let how_long = match lifetime {
            Lifetime::Permanent => "",
            Lifetime::Transient => " until it restarts",
        };
        format!(
            "{} is in standby{how_long}, so it cannot run resources",
            quote_value(name)
        )
    });
}
