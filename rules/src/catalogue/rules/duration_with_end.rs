//! `duration-with-end`: Pacemaker ignores a duration if the range has an end

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "duration-with-end",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker ignores a duration if the range has an end",
    why: "An `in_range` comparison ends at its `end`. Pacemaker uses the `duration` only if there is no \
          `end`. If they differ, the `duration` has no effect.",
    remedy: "Remove the `duration`, or the `end` that it should replace. `cib-lint --fix` removes the \
          `duration`, which is safe, because it has no effect.",
    references: &[references::RULES],
    bad: &[Example::new(
        "An end and a duration",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="in_range" start="2026-01-01" end="2026-12-31T23:59:59">
          <«duration» id="db-duration" months="1"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A duration without an end",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="in_range" start="2026-01-01">
          <duration id="db-duration" months="1"/>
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
        for expression in held.rule().date_expressions().filter(|it| it.is_in_range()) {
            let [_, Some(end)] = expression.dates() else {
                continue;
            };
            let Some(duration) = expression.durations.first() else {
                continue;
            };
            // If Pacemaker cannot parse the end, it uses the duration.
            if cx.cluster.date(end.as_str()).is_none() {
                continue;
            }

            let id = duration.id();
            let message = format!(
                "the duration {} has no effect, because the range has an `end`",
                quote_value(id)
            );
            let mut edits = cx.cluster.edits();
            edits.remove(duration.place);
            cx.report(
                Finding::new(Subject::new("duration", id), duration.place.tag, message)
                    .related(end.span(), "the end that applies")
                    .help("remove the `duration`, or the `end` that it should replace")
                    .fix(Fix::new(Safety::Safe, "remove the `duration`", edits)),
            );
        }
    }
}
