//! `migration-threshold-negative`: a negative `migration-threshold` changes its meaning in Pacemaker 3.0

use cib_model::Version;
use cib_model::cib::SetKind;
use cib_model::value::{Scalar as _, Score};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "migration-threshold-negative",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A negative `migration-threshold` means the opposite in Pacemaker 3.0",
    why: "Before Pacemaker 3.0, a negative `migration-threshold` means 1: the first failure moves \
          the resource to another node. In Pacemaker 3.0 and later it means `INFINITY`: no failure \
          moves the resource.",
    remedy: "Write 1 if the first failure should move the resource, or `INFINITY` if no failure should. \
          `cib-lint --fix` writes 1 as long as the cluster runs a release before 3.0, and otherwise with \
          `--unsafe-fixes`.",
    references: &[references::RESOURCES, references::CHANGE_LOG],
    bad: &[
        Example::new(
            "A negative number",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="migration-threshold" value="«-1»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "`-INFINITY`",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="migration-threshold" value="«-INFINITY»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
    ],
    good: &[Example::new(
        "The meaning does not change yet",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="migration-threshold" value="-1"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(2, 1, 8))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.reaches(Version::new(3, 0, 0)))
    {
        return;
    }

    let safety = if cx.cluster.version < Version::new(3, 0, 0) {
        Safety::Safe
    } else {
        Safety::Unsafe
    };

    for held in cx.cluster.scoped_sets() {
        if held.kind != SetKind::Meta || !held.holder.is_resource() {
            continue;
        }

        for pair in held
            .set
            .pairs
            .iter()
            .filter(|pair| pair.is_named("migration-threshold"))
        {
            let Some(value) = &pair.value else {
                continue;
            };
            if !Score::read(value.as_str()).is_ok_and(|score| score < Score::ZERO) {
                continue;
            }

            let message = format!(
                "`migration-threshold` of {} is {}: this means 1 before Pacemaker 3.0, and `INFINITY` in later releases",
                describe_scope(held.holder),
                quote_value(value.as_str())
            );
            let mut edits = cx.cluster.edits();
            edits.set(value, "1");
            cx.report(
                Finding::for_nvset(held, value.span(), message)
                    .help(
                        "write `1` if the first failure should move the resource, or else `INFINITY`",
                    )
                    .fix(Fix::new(safety, "set `migration-threshold` to 1", edits)),
            );
        }
    }
}
