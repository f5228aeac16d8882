//! `value-source-outside-location`: `value-source` works only in location rules

use cib_model::cib::{Condition, ScopedRule};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "value-source-outside-location",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`value-source` works only in location rules",
    why: "`value-source=\"param\"` and `\"meta\"` refer to a parameter or meta-attribute of the resource in \
          a location constraint. In a rule for options there is no such resource, so Pacemaker compares the \
          attribute with nothing: `eq` is true only if the attribute is not set.",
    remedy: "Write the value itself.",
    references: &[references::RULES],
    bad: &[Example::new(
        "`value-source` in a rule for parameters",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <instance_attributes id="db-set">
        <rule id="db-set-rule" score="0">
          <expression id="db-rack" attribute="rack" operation="eq" value="site" value-source="«param»"/>
        </rule>
        <nvpair id="db-set-port" name="port" value="5432"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`value-source` in a location constraint",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-rack" attribute="rack" operation="eq" value="site" value-source="param"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        let ScopedRule::Set(rule, set) = held else {
            continue;
        };

        for condition in rule.all_conditions() {
            let Condition::Expression(expression) = condition else {
                continue;
            };
            let Some(source) = &expression.value_source else {
                continue;
            };
            if expression.literal().is_some()
                || !matches!(source.as_str(), "param" | "meta")
                || !cx.cluster.is_evaluated(held, condition)
            {
                continue;
            }

            let id = expression.id();
            let message = format!(
                "the expression {} uses `value-source`, which works only in location constraints",
                quote_value(id)
            );
            cx.report(
                Finding::for_nvset(set, source.span(), message).help("write the value itself"),
            );
        }
    }
}
