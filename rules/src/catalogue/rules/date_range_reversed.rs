//! `date-range-reversed`: a time range ends before it starts

use cib_model::Cluster;
use cib_model::cib::DateExpression;
use cib_model::value::NumberRange;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-range-reversed",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A time range ends before it starts",
    why: "Pacemaker does not swap the ends of a range: `hours=\"22-6\"` does not continue after midnight, and \
          there is no time between a `start` and an earlier `end`. The comparison is never true, and Pacemaker \
          does not report it.",
    remedy: "Swap the ends. For a range across midnight or the end of the year, write two comparisons, such \
          as `22-` and `-6`, in a rule with `boolean-op=\"or\"`.",
    references: &[references::RULES],
    bad: &[Example::new(
        "Across midnight",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="«22-6»"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A range of one year",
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

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().date_expressions() {
            for spec in &expression.date_specs {
                let id = spec.id();
                for part in spec.spec_parts() {
                    if part.range.is_some_and(NumberRange::is_reversed) {
                        let value = quote_value(part.attr.as_str());
                        let name = quote_value(part.fact.name);
                        let message = format!(
                            "the range {value} of {name} ends before it starts: the comparison is never true"
                        );
                        let help = "swap the ends, or write two comparisons in a rule with `boolean-op=\"or\"`";
                        let subject = Subject::new("date_spec", id);
                        cx.report(Finding::new(subject, part.attr.span(), message).help(help));
                    }
                }
            }

            if let Some(finding) = check_reversed_dates(cx.cluster, expression) {
                cx.report(finding);
            }
        }
    }
}

fn check_reversed_dates(cluster: &Cluster<'_>, expression: &DateExpression<'_>) -> Option<Finding> {
    let [Some(start), end] = expression.dates() else {
        return None;
    };
    if !cluster.span_of_date(expression).is_never() {
        return None;
    }
    let Some(end) = end else {
        let duration = expression.durations.first()?;
        let id = duration.id();
        let message = format!(
            "the duration {} ends before it starts: the comparison is never true",
            quote_value(id)
        );
        let finding = Finding::new(Subject::new("duration", id), duration.place.tag, message)
            .help("write numbers greater than 0");
        return Some(finding);
    };

    let id = expression.id();
    let message = format!(
        "the end {} is before the start {}: the comparison is never true",
        quote_value(end.as_str()),
        quote_value(start.as_str())
    );
    let finding = Finding::new(Subject::new("date_expression", id), end.span(), message)
        .related(start.span(), "the start")
        .help("swap the dates");
    Some(finding)
}
