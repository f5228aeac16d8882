//! `node-health-not-a-score`: a health value that Pacemaker cannot read

use cib_model::facts::SpecialAttributeKind;
use cib_model::value::{Scalar as _, Score};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-health-not-a-score",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Node health is neither a color nor a score, and counts as healthy",
    why: "The value of an attribute that starts with `#health` is `red`, `yellow`, `green` or a \
          score. Pacemaker reads any other value as 0, like `green`, with a warning in the log: \
          the node keeps its resources.",
    remedy: "Write a color or a score.",
    references: &[references::NODES],
    bad: &[Example::new(
        "An unknown color",
        r##"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-health" name="#health-disk" value="«orange»"/>
    </instance_attributes>
  </node>
</nodes>
"##,
    )],
    good: &[Example::new(
        "A color in any case",
        r##"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-health" name="#health-disk" value="Yellow"/>
    </instance_attributes>
  </node>
</nodes>
"##,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (node, setting) in cluster.special_attributes(SpecialAttributeKind::Health) {
        if Score::read(setting.value.as_str()).is_ok() {
            continue;
        }
        let message = format!(
            "{} of the node {} is neither a color nor a score: Pacemaker reads {} as 0",
            quote_value(setting.name),
            quote_value(&node.name),
            quote_value(setting.value.as_str())
        );
        let subject = Subject::new("node", node.name.as_ref());
        cx.report(
            Finding::new(subject, setting.value.span(), message)
                .help("write `red`, `yellow`, `green` or a score"),
        );
    }
}
