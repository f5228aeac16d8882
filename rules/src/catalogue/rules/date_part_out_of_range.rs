//! `date-part-out-of-range`: a part of a date has a value that never occurs

use cib_model::cib::DateParts;
use cib_model::cluster::SpecPart;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-part-out-of-range",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A part of a date has a value that never occurs",
    why: "Hours range from 0 to 23, weekdays from 1 (Monday) to 7 (Sunday), and months from 1 to 12. \
          Pacemaker accepts any number, but a comparison with a value that never occurs is never true. Of a \
          range, only the valid part applies: `weekdays=\"0-4\"` means Monday to Thursday, without Sunday. \
          Only pcs checks this, when it writes the rule.",
    remedy: "Write values that exist. Sunday is 7, and midnight is hour 0.",
    references: &[references::RULES],
    bad: &[Example::new(
        "There is no hour 24",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="«24»"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Up to the last hour",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="20-23" weekdays="1-7"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().date_expressions() {
            for spec in &expression.date_specs {
                for part in spec.spec_parts() {
                    if let Some(finding) = check_part_range(spec, &part) {
                        cx.report(finding);
                    }
                }
            }
        }
    }
}

fn check_part_range(spec: &DateParts<'_>, part: &SpecPart<'_, '_>) -> Option<Finding> {
    let range = part.range.filter(|range| !range.is_reversed())?;
    let name = quote_value(part.fact.name);
    let value = quote_value(part.attr.as_str());
    let below = range.low.is_some_and(|low| low < part.fact.low);
    let above = part
        .fact
        .high
        .zip(range.high)
        .is_some_and(|(most, high)| high > most);
    let (severity, message) = if part.is_out_of_range() {
        let message =
            format!("the value {value} of {name} never occurs: the comparison is never true");
        (Severity::Warning, message)
    } else if below {
        let low = part.fact.low;
        let message =
            format!("the lowest value of {name} is {low}: {value} applies only from {low}");
        (Severity::Warning, message)
    } else if above {
        let most = part.fact.high?;
        let message =
            format!("the highest value of {name} is {most}: {value} applies only up to {most}");
        (Severity::Info, message)
    } else {
        return None;
    };
    let most = part
        .fact
        .high
        .map_or(String::new(), |most| format!(" to {most}"));
    let id = spec.id();
    Some(
        Finding::new(Subject::new("date_spec", id), part.attr.span(), message)
            .severity(severity)
            .help(format!("write a value from {}{most}", part.fact.low)),
    )
}
