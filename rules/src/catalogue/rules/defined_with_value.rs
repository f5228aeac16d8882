//! `defined-with-value`: an expression with `defined` or `not_defined` has a value

use cib_model::Version;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "defined-with-value",
    area: Area::Rules,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An expression with `defined` or `not_defined` has a value",
    why: "`defined` and `not_defined` do not compare a value. Before Pacemaker 3.0, Pacemaker ignores the \
          `value`. In Pacemaker 3.0 and later, the expression is invalid and never true.",
    remedy: "Remove the `value`, or compare with `eq` or `ne`. `cib-lint --fix` removes the `value`, which is \
          safe before Pacemaker 3.0, because it has no effect there; later releases need `--unsafe-fixes`, \
          too.",
    references: &[references::RULES, references::CHANGE_LOG],
    bad: &[Example::new(
        "`defined` with a value",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-expression" attribute="ssd" operation="defined" «value»="true"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "`defined` without a value",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-expression" attribute="ssd" operation="defined"/>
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
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let strict = Version::new(3, 0, 0);
    let concerns = match cx.upgrade {
        Some(upgrade) => upgrade.reaches(strict),
        None => cx.cluster.surely_runs(strict),
    };
    if !concerns {
        return;
    }

    let safety = if cx.cluster.version < strict {
        Safety::Safe
    } else {
        Safety::Unsafe
    };

    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().node_expressions() {
            let (Some(operation), Some(value)) = (&expression.operation, &expression.value) else {
                continue;
            };
            if !matches!(operation.as_str(), "defined" | "not_defined") {
                continue;
            }

            let id = expression.id();
            let message = format!(
                "the expression {} has a value for {}: it is never true in Pacemaker 3.0 and later",
                quote_value(id),
                quote_value(operation.as_str())
            );
            cx.report(
                Finding::new(Subject::new("expression", id), value.name_span(), message)
                    .help("remove the value, or compare with `eq` or `ne`")
                    .fix_by_removing_attribute(cx.cluster, value, safety),
            );
        }
    }
}
