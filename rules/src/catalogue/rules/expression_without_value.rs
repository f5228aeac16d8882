//! `expression-without-value`: a comparison has no value

use cib_model::cib::{Attr, Expression};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "expression-without-value",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A comparison has no value",
    why: "Before Pacemaker 3.0, `eq` without a value is true if the attribute is not set, and `ne` if it is \
          set; the other comparisons are never true. In Pacemaker 3.0 and later, a comparison without \
          `value` is never true, and an empty `value` is compared like any other. No schema requires the \
          value.",
    remedy: "Write the value, or use `defined` or `not_defined` to check whether the attribute is set.",
    references: &[references::RULES],
    bad: &[Example::new(
        "`eq` without a value",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <«expression» id="db-rack" attribute="rack" operation="eq"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`defined` needs no value",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-rack" attribute="rack" operation="defined"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let strict = cx.cluster.is_strict_with_rules();
    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().node_expressions() {
            let operation = expression.operation.as_ref().map_or("", Attr::as_str);
            let value = expression.value.as_ref();
            let is_empty = value.is_none_or(|value| value.as_str().is_empty() && !strict);
            if !is_empty || matches!(operation, "" | "defined" | "not_defined") {
                continue;
            }

            let then = match operation {
                _ if strict => "it is never true",
                "eq" => "it is true if the attribute is not set",
                "ne" => "it is true if the attribute is set",
                _ => "it is never true",
            };
            let id = expression.id();
            let message = format!(
                "the expression {} has no value to compare with {}: {then}",
                quote_value(id),
                quoted_attribute(expression)
            );
            let place = value.map_or(expression.place.tag, Attr::span);
            cx.report(
                Finding::new(Subject::new("expression", id), place, message)
                    .help("write a value, or use `defined` or `not_defined`"),
            );
        }
    }
}

fn quoted_attribute(expression: &Expression<'_>) -> String {
    quote_value(expression.attribute.as_ref().map_or("", Attr::as_str))
}
