//! `date-part-unreadable`: a part of a date is not a number or a range

use cib_model::Version;
use cib_model::cib::{Attr, DateParts};
use cib_model::value::{Integer, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-part-unreadable",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A part of a date is not a number or a range",
    why: "Each part of a `date_spec` is a number or one range: `9`, `9-17`, `9-` or `-17`. Before Pacemaker \
          3.0, Pacemaker ignores any other value, and the comparison is true at any hour or on any day. In \
          Pacemaker 3.0 and later, it is never true. Each part of a `duration` is a number; before \
          Pacemaker 3.0, any other value counts as 0. No schema checks these values.",
    remedy: "Write one number or range. For several, use one comparison for each, in a rule with \
          `boolean-op=\"or\"`.",
    references: &[references::RULES],
    bad: &[Example::new(
        "A list of hours",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="«9,17»"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    good: &[Example::new(
        "Valid ranges",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="9-17" weekdays="-5" months="4-"/>
        </date_expression>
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
        for expression in held.rule().date_expressions() {
            for spec in &expression.date_specs {
                for part in spec.spec_parts() {
                    if part.range.is_none() {
                        let then = if strict {
                            "the comparison is never true"
                        } else {
                            "Pacemaker ignores it, and the comparison is true at other times too"
                        };
                        let help = "write a number or one range such as `9-17`; for several, use one comparison each in a \
                                    rule with `boolean-op=\"or\"`";
                        cx.report(
                            invalid_part_finding(
                                "date_spec",
                                spec,
                                part.fact.name,
                                part.attr,
                                then,
                            )
                            .help(help),
                        );
                    }
                }
            }

            for duration in &expression.durations {
                for (name, attr) in duration.length_parts() {
                    if Integer::read(attr.as_str()).is_err() {
                        let then = if strict {
                            "the comparison is never true"
                        } else {
                            "Pacemaker uses 0"
                        };
                        let finding = invalid_part_finding("duration", duration, name, attr, then);
                        cx.report(finding.help("write a whole number"));
                    }
                }
            }
        }
    }
}

fn invalid_part_finding(
    kind: &'static str,
    of: &DateParts<'_>,
    name: &str,
    attr: &Attr<'_>,
    then: &str,
) -> Finding {
    let id = of.id();
    let message = format!(
        "{} is not a valid value of {}: {then}",
        quote_value(attr.as_str()),
        quote_value(name)
    );
    Finding::new(Subject::new(kind, id), attr.span(), message)
}
