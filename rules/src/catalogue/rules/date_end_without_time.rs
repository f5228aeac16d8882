//! `date-end-without-time`: a date range ends at the start of its last day

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-end-without-time",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A date range ends at the start of its last day",
    why: "A date without a time means the first second of that day, in UTC. A range that ends with such a date \
          includes only this one second of the day.",
    remedy: "Write the last second, for example `2026-12-31T23:59:59`. Keep the date if the day before is \
          meant to be the last.",
    references: &[references::RULES],
    bad: &[Example::new(
        "The range does not include December 31",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="in_range" start="2026-01-01" end="«2026-12-31»"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "To the last second",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="in_range" start="2026-01-01" end="2026-12-31T23:59:59"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().date_expressions().filter(|it| it.is_in_range()) {
            let [start, Some(end)] = expression.dates() else {
                continue;
            };
            // Another rule reports reversed ranges.
            if cx.cluster.span_of_date(expression).is_never() {
                continue;
            }
            let Some(last) = cx
                .cluster
                .date(end.as_str())
                .filter(|last| !last.has_time() && last.is_plain())
            else {
                continue;
            };

            let first = start.and_then(|start| cx.cluster.date(start.as_str()));
            let (severity, message) = if first == Some(last) {
                let message = format!(
                    "the range from {0} to {0} is only one second long",
                    quote_value(end.as_str())
                );
                (Severity::Warning, message)
            } else {
                let message = format!(
                    "the range ends at the first second of {}: it does not include the rest of that day",
                    quote_value(end.as_str())
                );
                (Severity::Info, message)
            };
            let id = expression.id();
            cx.report(
                Finding::new(Subject::new("date_expression", id), end.span(), message)
                    .severity(severity)
                    .help("write the last second of the day to include it"),
            );
        }
    }
}
