//! `meta-attribute-renamed`: a meta-attribute under its old name

use cib_model::Version;
use cib_model::cib::SetKind;
use cib_model::facts::{self, MetaOf};
use foldhash::{HashMap, HashMapExt as _};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "meta-attribute-renamed",
    area: Area::Clones,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A meta-attribute was renamed in Pacemaker 2.0",
    why: "Pacemaker 2.0 renamed `master-max` and `master-node-max` to `promoted-max` and \
          `promoted-node-max`. The old names are deprecated, but still work if the new ones are \
          not set.",
    remedy: "Rename the meta-attribute once every node runs Pacemaker 2.0 or later. `cib-lint --fix` does \
          that, with `--unsafe-fixes` as long as some nodes may run an older release.",
    references: &[references::CLONES, references::CHANGE_LOG],
    bad: &[Example::new(
        "The old name",
        r#"<resources>
  <clone id="db-clone">
    <meta_attributes id="db-clone-meta">
      <nvpair id="db-clone-meta-1" name="promotable" value="true"/>
      <nvpair id="db-clone-meta-2" name="«master-max»" value="2"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "The new name",
        r#"<resources>
  <clone id="db-clone">
    <meta_attributes id="db-clone-meta">
      <nvpair id="db-clone-meta-1" name="promotable" value="true"/>
      <nvpair id="db-clone-meta-2" name="promoted-max" value="2"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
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
    let Some(upgrade) = cx.upgrade else {
        return;
    };

    let cluster = cx.cluster;
    let mut is_unused = HashMap::new();
    for held in cluster.scoped_sets() {
        if held.kind != SetKind::Meta || !held.holder.is_resource() {
            continue;
        }

        for pair in &held.set.pairs {
            let Some(name) = &pair.name else {
                continue;
            };
            let Some(old) = facts::old_meta(MetaOf::Resource, name.as_str()) else {
                continue;
            };
            let Some(new) = old.to.filter(|_| upgrade.reaches(old.deprecated)) else {
                continue;
            };

            let message = format!(
                "{} of {} is deprecated: it was renamed to {} in Pacemaker {}",
                quote_value(old.name),
                describe_scope(held.holder),
                quote_value(new),
                old.deprecated
            );
            let mut finding = Finding::for_nvset(held, name.span(), message).help(format!(
                "rename {} to {}",
                quote_value(old.name),
                quote_value(new)
            ));
            if held.set.pair(new).is_none() {
                // Before the rename, the new name in any other set takes precedence, even with a lower score.
                let is_single_node = *is_unused.entry(new).or_insert_with(|| {
                    cluster
                        .scoped_sets()
                        .all(|held| held.set.pair(new).is_none())
                });
                let safety = if is_single_node && cx.cluster.surely_runs(old.deprecated) {
                    Safety::Safe
                } else {
                    Safety::Unsafe
                };
                let mut edits = cx.cluster.edits();
                edits.set(name, new);
                finding = finding.fix(Fix::new(
                    safety,
                    format!("rename {} to {}", quote_value(old.name), quote_value(new)),
                    edits,
                ));
            }
            cx.report(finding);
        }
    }
}
