//! `node-attribute-reserved`: a node attribute that only Pacemaker sets

use cib_model::facts::{SpecialAttributeKind, special_attribute};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-attribute-reserved",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The configuration sets a node attribute that is reserved for Pacemaker",
    why: "Pacemaker keeps these attributes in the status section, and removes them when the node \
          leaves. In `<nodes>` they stay: `shutdown` prevents the node from running anything, and \
          `terminate` gets it fenced whenever it returns, without any other reason in the log.",
    remedy: "Remove the attribute from the configuration.",
    references: &[references::NODES],
    bad: &[
        Example::new(
            "A permanent shutdown",
            r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-shutdown" name="«shutdown»" value="1700000000"/>
    </instance_attributes>
  </node>
</nodes>
"#,
        ),
        Example::new(
            "A permanent request for fencing",
            r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-terminate" name="«terminate»" value="true"/>
    </instance_attributes>
  </node>
</nodes>
"#,
        ),
    ],
    good: &[Example::new(
        "An attribute with a free name",
        r#"<nodes>
  <node id="1" uname="node1">
    <instance_attributes id="node1-attributes">
      <nvpair id="node1-site" name="site-name" value="berlin"/>
    </instance_attributes>
  </node>
</nodes>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for node in cx.cluster.cib.nodes() {
        let name = node.uname.as_ref().map_or("", |name| name.as_str());
        let pairs = node.instance_attributes.iter().flat_map(|set| &set.pairs);
        for (attribute, value) in
            pairs.filter_map(|it| Some((it.name.as_ref()?, it.value.as_ref()?)))
        {
            let known = special_attribute(attribute.as_str());
            let Some(known) = known.filter(|known| known.kind == SpecialAttributeKind::Kept) else {
                continue;
            };
            if known.is_idle(value.as_str()) {
                continue;
            }

            let message = format!(
                "the node {} has the reserved attribute {}: {}",
                quote_value(name),
                quote_value(attribute.as_str()),
                known.effect
            );
            let finding = Finding::new(Subject::new("node", name), attribute.span(), message);
            cx.report(finding.help(format!("remove {}", quote_value(attribute.as_str()))));
        }
    }
}
