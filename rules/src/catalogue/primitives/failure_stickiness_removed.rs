//! `failure-stickiness-removed`: a meta-attribute that Pacemaker 2.0 replaced with `migration-threshold`

use cib_model::cib::{Scope, SetKind};
use cib_model::{Version, facts};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "failure-stickiness-removed",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`resource-failure-stickiness` was removed in Pacemaker 2.0",
    why: "Pacemaker 2.0 replaced `resource-failure-stickiness` with `migration-threshold`. On a resource or \
          template, the upgrade to schema 3.0 turns `-INFINITY` into `migration-threshold=\"1\"`, even if that \
          is already set, and removes all other values. In groups, clones and defaults the old name stays and \
          has no effect. Failures then no longer move the resource to another node.",
    remedy: "Set `migration-threshold` to the number of failures after which the resource moves to another \
          node. `cib-lint --fix --unsafe-fixes` turns `-INFINITY` into `migration-threshold=\"1\"` and removes \
          other values.",
    references: &[references::RESOURCES, references::UPGRADE_TO_3],
    bad: &[Example::new(
        "The first failure moves the resource",
        r#"<cib validate-with="pacemaker-2.10">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <meta_attributes id="db-meta">
          <nvpair id="db-meta-1" name="«resource-failure-stickiness»" value="-INFINITY"/>
        </meta_attributes>
      </primitive>
    </resources>
  </configuration>
</cib>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    good: &[Example::new(
        "`migration-threshold`",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="migration-threshold" value="1"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(2, 0, 0)))
    else {
        return;
    };

    for held in cx.cluster.scoped_sets() {
        if held.kind != SetKind::Meta || !held.holder.is_resource() {
            continue;
        }

        for pair in &held.set.pairs {
            let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                continue;
            };
            if !facts::was_failure_stickiness(name.as_str()) {
                continue;
            }

            let first_failure = value.as_str() == "-INFINITY";
            let rewritten = upgrade.transforms(Version::new(3, 0, 0)) && is_primitive(held.holder);
            let then = match (rewritten, first_failure) {
                (true, true) => "the upgrade replaces it with `migration-threshold=\"1\"`",
                (true, false) => "the upgrade removes it",
                (false, _) => "Pacemaker 2.0 and later ignore it",
            };
            let message = format!(
                "{} of {} was removed in Pacemaker 2.0: {then}",
                quote_value(name.as_str()),
                describe_scope(held.holder)
            );
            let instead = "set `migration-threshold` to the number of failures after which the resource moves";
            let mut finding = Finding::for_nvset(held, name.span(), message)
                .removal_help(name.as_str(), Some(facts::Instead::Replacement(instead)));
            let threshold = held.set.pair("migration-threshold");
            let repeated = threshold.and_then(|pair| pair.name.as_ref());
            if let Some(repeated) = repeated.filter(|_| rewritten && first_failure) {
                finding =
                    finding.related(repeated.span(), "only the first of the two then applies");
            }
            if first_failure && threshold.is_none() {
                let mut edits = cx.cluster.edits();
                edits.set(name, "migration-threshold");
                edits.set(value, "1");
                // This does both steps.
                finding = finding.after_first_step(false).fix(Fix::new(
                    Safety::Unsafe,
                    "write `migration-threshold=\"1\"`",
                    edits,
                ));
            } else if !first_failure {
                finding = finding.fix_by_removing(cx.cluster, pair, Safety::Unsafe);
            }
            cx.report(finding);
        }
    }
}

/// Returns whether the scope is a primitive or template, the only ones that the upgrade rewrites.
fn is_primitive(holder: Scope<'_>) -> bool {
    matches!(holder.tag(), "primitive" | "template")
}
