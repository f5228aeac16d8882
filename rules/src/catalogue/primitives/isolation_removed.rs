//! `isolation-removed`: a resource uses Pacemaker 1.1's container isolation, which 2.0 removed

use std::cell::LazyCell;

use cib_model::cib::{Attr, SetKind};
use cib_model::{Version, facts};
use foldhash::HashSet;

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "isolation-removed",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A resource uses isolation, which was removed in Pacemaker 2.0",
    why: "Pacemaker 1.1 could run a resource in a container with `isolation` and related \
          meta-attributes; bundles replaced them. The upgrade to schema 3.0 sets \
          `target-role=\"Stopped\"` on such a resource, which then does not start. If \
          `target-role` is already set, the upgrade only removes the isolation. Outside of \
          primitives and templates, Pacemaker 2.0 ignores it. In both cases the resource starts \
          without a container.",
    remedy: "Replace the resource with a bundle, or remove the isolation. `cib-lint --fix --unsafe-fixes` \
          removes the isolation.",
    references: &[references::RESOURCES, references::UPGRADE_TO_3],
    bad: &[Example::new(
        "The upgrade stops the resource",
        r#"<cib validate-with="pacemaker-2.10">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <meta_attributes id="db-meta">
          <nvpair id="db-meta-1" name="«isolation»" value="docker"/>
        </meta_attributes>
      </primitive>
    </resources>
  </configuration>
</cib>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    good: &[Example::new(
        "Pacemaker 1.1 supports isolation",
        r#"<cib validate-with="pacemaker-2.10">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <meta_attributes id="db-meta">
          <nvpair id="db-meta-1" name="isolation" value="docker"/>
        </meta_attributes>
      </primitive>
    </resources>
  </configuration>
</cib>
"#,
    )
    .for_target(Version::new(1, 1, 24))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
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

    let cluster = cx.cluster;
    let with_role = LazyCell::new(|| -> HashSet<_> {
        let metas = cluster.scoped_sets().filter(|it| it.kind == SetKind::Meta);
        let with_role = metas.filter(|it| it.set.pair("target-role").is_some());
        with_role.map(|it| it.holder.id()).collect()
    });

    for held in cluster.scoped_sets() {
        if held.kind != SetKind::Meta || !held.holder.is_resource() {
            continue;
        }

        let is_rewritten = matches!(held.holder.tag(), "primitive" | "template")
            && upgrade.transforms(Version::new(3, 0, 0));
        for pair in &held.set.pairs {
            let name = pair.name.as_ref().map_or("", Attr::as_str);
            if !facts::was_isolation(name) {
                continue;
            }

            let (severity, then) = if !is_rewritten {
                (Severity::Warning, "the resource starts without a container")
            } else if with_role.contains(held.holder.id()) {
                (
                    Severity::Warning,
                    "the upgrade removes it, and the resource starts without a container",
                )
            } else {
                (
                    Severity::Error,
                    "the upgrade replaces it with `target-role=\"Stopped\"`, and the resource stops",
                )
            };
            let message = format!(
                "{} of {} was removed in Pacemaker 2.0: {then}",
                quote_value(name),
                describe_scope(held.holder)
            );
            cx.report(
                Finding::for_pair_name(held, pair, message)
                    .severity(severity)
                    .help(format!("replace the resource with a bundle, or remove {} to run it without a container", quote_value(name)))
                    .fix_by_removing(cx.cluster, pair, Safety::Unsafe),
            );
        }
    }
}
