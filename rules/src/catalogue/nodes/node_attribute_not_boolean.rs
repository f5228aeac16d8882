//! `node-attribute-not-boolean`: `standby` or `maintenance` with an invalid value

use cib_model::facts::SpecialAttributeKind;
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-attribute-not-boolean",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`standby` or `maintenance` of a node is not a boolean, and counts as false",
    why: "Pacemaker reads every invalid value as false, without a message: the node still runs \
          resources, and Pacemaker still manages them.",
    remedy: "Write `true` or `false`.",
    references: &[references::NODES],
    bad: &[
        Example::new(
            "A misspelt value",
            r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-standby" name="standby" value="«yess»"/>
    </instance_attributes>
  </node>
</nodes>
"#,
        ),
        Example::new(
            "A score",
            r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-maintenance" name="maintenance" value="«INFINITY»"/>
    </instance_attributes>
  </node>
</nodes>
"#,
        ),
    ],
    good: &[Example::new(
        "Booleans",
        r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-standby" name="standby" value="on"/>
    </instance_attributes>
  </node>
  <node id="2" uname="node2">
    <instance_attributes id="node2-attributes">
      <nvpair id="node2-maintenance" name="maintenance" value="False"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (node, setting) in cluster.special_attributes(SpecialAttributeKind::Switch) {
        if Boolean::read(setting.value.as_str()).is_ok() {
            continue;
        }
        let message = format!(
            "{} of the node {} is not a boolean: Pacemaker reads {} as false",
            quote_value(setting.name),
            quote_value(&node.name),
            quote_value(setting.value.as_str())
        );
        let subject = Subject::new("node", node.name.as_ref());
        cx.report(
            Finding::new(subject, setting.value.span(), message).help("write `true` or `false`"),
        );
    }
}
