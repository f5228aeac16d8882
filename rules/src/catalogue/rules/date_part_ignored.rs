//! `date-part-ignored`: a date has a part that Pacemaker ignores

use cib_model::cib::{Attr, DateParts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-part-ignored",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A date has a part that Pacemaker ignores",
    why: "Every schema allows `yearsdays` in a `date_spec`, but Pacemaker reads only `yeardays`. It ignores \
          the misspelt part, and the rule is true on more days than intended. In a `duration`, it ignores \
          `monthdays`, `weekdays`, `yearsdays`, `weekyears` and `moon`.",
    remedy: "Write `yeardays`, which schema 3.9 and later allow. In a `duration`, write `days` or `weeks`. \
          `cib-lint --fix` removes ignored parts of a `duration`, which is safe, because they have no effect.",
    references: &[references::RULES],
    bad: &[Example::new(
        "`yearsdays` instead of `yeardays`",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="9-17" «yearsdays»="1-90"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The correct name",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="9-17" yeardays="1-90"/>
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
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().date_expressions() {
            for spec in &expression.date_specs {
                if let Some(attr) = &spec.yearsdays {
                    let message = "`yearsdays` has no effect: the rule is true on other days too";
                    let help = "write `yeardays`, which schema 3.9 and later allow";
                    cx.report(
                        Finding::new(subject("date_spec", spec), attr.name_span(), message)
                            .help(help),
                    );
                }
            }

            for duration in &expression.durations {
                for (name, attr) in ignored_duration_parts(duration) {
                    let message = format!("{} has no effect in a duration", quote_value(name));
                    cx.report(
                        Finding::new(subject("duration", duration), attr.name_span(), message)
                            .help("write `days` or `weeks`")
                            .fix_by_removing_attribute(cx.cluster, attr, Safety::Safe),
                    );
                }
            }
        }
    }
}

fn subject(kind: &'static str, parts: &DateParts<'_>) -> Subject {
    Subject::new(kind, parts.id())
}

fn ignored_duration_parts<'p, 'a>(
    duration: &'p DateParts<'a>,
) -> impl Iterator<Item = (&'static str, &'p Attr<'a>)> {
    let parts = [
        ("monthdays", &duration.monthdays),
        ("weekdays", &duration.weekdays),
        ("yearsdays", &duration.yearsdays),
        ("weekyears", &duration.weekyears),
        ("moon", &duration.moon),
    ];
    parts
        .into_iter()
        .filter_map(|(name, attr)| Some((name, attr.as_ref()?)))
}
