//! `default-value-deprecated`: a deprecated value that means "not set"

use cib_model::cib::SetKind;
use cib_model::{Version, facts};
use foldhash::{HashMap, HashMapExt as _};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "default-value-deprecated",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A setting has a deprecated value that means \"not set\"",
    why: "The value `#default` is deprecated since Pacemaker 2.1.8 for any setting, and so is \
          `default` for `is-managed`, `migration-threshold`, `resource-stickiness` and \
          `target-role`. Both still work. The upgrade to the schema of Pacemaker 3.0 removes these \
          four settings if their value is `default`.",
    remedy: "Remove the setting: its default then applies. `cib-lint --fix` does that for `#default` if the \
          name is set nowhere else, and otherwise with `--unsafe-fixes`.",
    references: &[references::RESOURCES, references::CHANGE_LOG],
    bad: &[
        Example::new(
            "`default` as the target role",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="target-role" value="«default»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "`#default` as the priority",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="priority" value="«#default»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        )
        .for_target(Version::new(2, 1, 8)),
    ],
    good: &[Example::new(
        "Not deprecated yet",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="target-role" value="default"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(2, 1, 7))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.reaches(Version::new(2, 1, 8)))
    {
        return;
    }

    let cluster = cx.cluster;
    let mut is_only = HashMap::new();
    for held in cluster.scoped_sets() {
        let of_resource = held.kind == SetKind::Meta && held.holder.is_resource();
        for pair in &held.set.pairs {
            let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                continue;
            };

            let unset = value.as_str().eq_ignore_ascii_case("#default");
            let default =
                value.as_str() == "default" && of_resource && facts::takes_default(name.as_str());
            if !unset && !default {
                continue;
            }

            let message = format!(
                "{} of {} is {}, which is deprecated since Pacemaker 2.1.8",
                quote_value(name.as_str()),
                describe_scope(held.holder),
                quote_value(value.as_str())
            );
            // `#default` also overrides other sets, so removing it is safe only if no other pair has this name.
            let alone = *is_only.entry(name.as_str()).or_insert_with(|| {
                let all = cluster.scoped_sets().flat_map(|held| &held.set.pairs);
                all.filter(|other| other.is_named(name.as_str()))
                    .nth(1)
                    .is_none()
            });
            let safety = if unset && alone {
                Safety::Safe
            } else {
                Safety::Unsafe
            };
            cx.report(
                Finding::for_nvset(held, value.span(), message)
                    .help(format!("remove {}", quote_value(name.as_str())))
                    .fix_by_removing(cx.cluster, pair, safety),
            );
        }
    }
}
