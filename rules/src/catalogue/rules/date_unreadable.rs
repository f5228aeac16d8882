//! `date-unreadable`: Pacemaker cannot parse a date

use cib_model::Version;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-unreadable",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker cannot parse a date",
    why: "Pacemaker ignores a `start` or `end` that is not an ISO 8601 date. Before Pacemaker 3.0, an \
          `in_range` comparison then has no start or no end, so a temporary rule can stay in effect forever; \
          `gt` and `lt` comparisons are never true. In Pacemaker 3.0 and later, no comparison with such a date \
          is ever true. No schema checks dates.",
    remedy: "Write the date as `2026-01-31`, or with a time as `2026-01-31T20:00:00Z`.",
    references: &[references::RULES],
    bad: &[Example::new(
        "A range that never ends",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="in_range" start="2026-01-01" end="«31.12.2026»"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    good: &[Example::new(
        "Days of the year",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="in_range" start="2026-001" end="2026-365"/>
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
        for expression in held.rule().date_expressions() {
            let id = expression.id();
            let [start, end] = expression.dates();
            let bounds = [(start, end, "start"), (end, start, "end")];
            for (attr, other, bound) in bounds {
                let Some(attr) = attr.filter(|attr| cx.cluster.date(attr.as_str()).is_none())
                else {
                    continue;
                };

                let other = other.and_then(|other| cx.cluster.date(other.as_str()));
                let is_dropped = other.is_some() && !cx.cluster.is_strict_with_rules();
                let value = quote_value(attr.as_str());
                let message = if is_dropped {
                    format!("the date {value} is invalid: the comparison has no {bound}")
                } else {
                    format!("the date {value} is invalid: the comparison is never true")
                };
                cx.report(
                    Finding::new(Subject::new("date_expression", id), attr.span(), message).help(
                        "write the date as `2026-01-31`, or with a time as `2026-01-31T20:00:00Z`",
                    ),
                );
            }
        }
    }
}
