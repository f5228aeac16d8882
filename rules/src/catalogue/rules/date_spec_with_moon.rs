//! `date-spec-with-moon`: a `date_spec` uses `moon`, which was removed in Pacemaker 3.0

use cib_model::Version;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-spec-with-moon",
    area: Area::Rules,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A `date_spec` uses `moon`, which was removed in Pacemaker 3.0",
    why: "`moon`, the phase of the moon, is deprecated since Pacemaker 2.1.6. Pacemaker 3.0 ignores it, and \
          the upgrade removes it. A rule for a few days is then true on all days.",
    remedy: "Remove `moon`, and choose the days in another way. `cib-lint --fix --unsafe-fixes` removes \
          `moon`; the rule is then true on more days.",
    references: &[references::RULES, references::CHANGE_LOG],
    bad: &[Example::new(
        "A rule for the full moon",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="9-17" «moon»="4"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "Hours and weekdays",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <date_spec id="db-spec" hours="9-17" weekdays="1-5"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(2, 1, 6)))
    else {
        return;
    };

    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().date_expressions() {
            for spec in &expression.date_specs {
                let Some(moon) = &spec.moon else {
                    continue;
                };

                let id = quote_value(spec.id());
                let (severity, message) = if upgrade.reaches(Version::new(3, 0, 0)) {
                    let message = format!(
                        "the `moon` of {id} has no effect in Pacemaker 3.0: the rule is true on more days"
                    );
                    (Severity::Warning, message)
                } else {
                    let message = format!("the `moon` of {id} is deprecated since Pacemaker 2.1.6");
                    (Severity::Info, message)
                };
                let subject = Subject::new("date_spec", spec.id());
                cx.report(
                    Finding::new(subject, moon.name_span(), message)
                        .severity(severity)
                        .help("remove `moon`, and choose the days in another way")
                        .fix_by_removing_attribute(cx.cluster, moon, Safety::Unsafe),
                );
            }
        }
    }
}
