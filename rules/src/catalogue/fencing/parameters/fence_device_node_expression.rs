//! `fence-device-node-expression`: a fence device meta-attribute depends on a node attribute

use cib_model::Version;
use cib_model::cib::Attr;

use crate::prelude::*;

const DEPRECATED: Version = Version::new(2, 1, 8);

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-node-expression",
    area: Area::Fencing,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device meta-attribute depends on a node attribute",
    why: "Every node can use a fence device, so a rule about the attributes of one node is meaningless for it. \
          Pacemaker 2.1.8 deprecates such a rule, but logs no warning about it.",
    remedy: "Remove the expression, or use location constraints instead.",
    references: &[references::FENCING, references::CHANGE_LOG],
    bad: &[Example::new(
        "A priority that depends on the rack",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <meta_attributes id="f-meta">
      <rule id="f-rule" score="0">
        <«expression» id="f-rack" attribute="rack" operation="eq" value="1"/>
      </rule>
      <nvpair id="f-priority" name="priority" value="5"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(2, 1, 8))],
    good: &[Example::new(
        "A rule about the date",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <meta_attributes id="f-meta">
      <rule id="f-rule" score="0">
        <date_expression id="f-date" operation="gt" start="2030-01-01"/>
      </rule>
      <nvpair id="f-priority" name="priority" value="5"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(2, 1, 8))],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    if cx
        .upgrade
        .is_none_or(|upgrade| !upgrade.reaches(DEPRECATED))
    {
        return;
    }

    let primitives = cx.cluster.primitives().iter();
    for device in primitives.filter(|primitive| primitive.class() == "stonith") {
        let rules = device
            .primitive
            .meta_attributes
            .iter()
            .flat_map(|set| &set.rules);

        for expression in rules.flat_map(cib_model::cib::Rule::node_expressions) {
            let attribute = expression.attribute.as_ref().map_or("", Attr::as_str);
            let message = format!(
                "{} makes a meta-attribute depend on node attribute {}, which is deprecated for fence devices",
                quote_value(device.id()),
                quote_value(attribute)
            );
            let subject = Subject::new("primitive", device.id());
            cx.report(
                Finding::new(subject, expression.place.tag, message).help(format!(
                    "remove the rule expression that tests {}, or use location constraints instead",
                    quote_value(attribute)
                )),
            );
        }
    }
}
