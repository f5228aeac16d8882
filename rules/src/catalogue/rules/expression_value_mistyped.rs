//! `expression-value-mistyped`: a value does not have the type of its comparison

use cib_model::cib::{Attr, Expression};

use crate::finding::{Finding, Subject, quote_masked};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "expression-value-mistyped",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A value does not have the type of its comparison",
    why: "`lt`, `lte`, `gt` and `gte` compare numbers unless `type` is set. If the value is not a number, \
          Pacemaker compares text, and `10` comes before `9`. Pacemaker ignores what follows a number: \
          `10G` is `10`, `2.10.1` is the number `2.1`, and with `type=\"integer\"`, `1.5` is `1`.",
    remedy: "Write a number, or set `type=\"version\"` or `type=\"string\"`.",
    references: &[references::RULES],
    bad: &[Example::new(
        "A number with a unit",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-memory" attribute="memory" operation="gt" value="«10G»"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A number with an exponent",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-memory" attribute="memory" operation="gt" value="1e3"/>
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
        for expression in held.rule().node_expressions() {
            let Some(value) = &expression.value else {
                continue;
            };
            let Some((then, help)) = expression
                .literal()
                .and_then(|text| type_mismatch(expression, text))
            else {
                continue;
            };

            let id = expression.id();
            let attribute = expression.attribute.as_ref().map_or("", Attr::as_str);
            let message = format!("{} {then}", quote_masked(attribute, value.as_str()));
            cx.report(
                Finding::new(Subject::new("expression", id), value.span(), message).help(help),
            );
        }
    }
}

/// Returns the message suffix and help text if the value does not match the type of the comparison.
fn type_mismatch(expression: &Expression<'_>, text: &str) -> Option<(&'static str, &'static str)> {
    const NUMBER: &str = "write a number, or set `type=\"string\"`";
    let operation = expression.operation.as_ref()?.as_str();
    let kind = expression.kind.as_ref().map(Attr::as_str);
    let ordered = matches!(operation, "lt" | "lte" | "gt" | "gte");
    if text.is_empty() || (!ordered && (kind.is_none() || !matches!(operation, "eq" | "ne"))) {
        return None;
    }

    let digits = text.trim_ascii_start();
    let digits = digits.strip_prefix(['+', '-']).unwrap_or(digits);
    let is_number = digits.starts_with(|c: char| c.is_ascii_digit());
    let is_version = is_number && digits.split('.').count() > 2;
    let rest = digits.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    // Pacemaker can read an exponent, or a number in another base.
    let has_more = rest.starts_with(|c: char| !c.is_whitespace() && !"eExX".contains(c));
    match kind {
        Some("version") if !is_number => {
            Some(("is not a version", "write a version such as `5.14.0`"))
        }
        Some("version" | "string") => None,
        _ if !is_number => Some(("is not a number: Pacemaker compares it as text", NUMBER)),
        _ if is_version => Some((
            "is not a number: Pacemaker ignores everything after the second dot",
            "set `type=\"version\"` to compare versions",
        )),
        _ if has_more => Some((
            "is not a number: Pacemaker ignores the text after the digits",
            NUMBER,
        )),
        Some("integer") if digits.contains('.') => Some((
            "is not a whole number: Pacemaker ignores the decimal places",
            "write a whole number, or set `type=\"number\"`",
        )),
        _ => None,
    }
}
