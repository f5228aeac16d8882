//! `bundle-masters`: the old name of `promoted-max`

use cib_model::analysis::Upgrade;
use cib_model::cib::{Bundle, Container, Resource};
use cib_model::{Cluster, Version};

use crate::prelude::*;

/// The release that introduced `promoted-max` and deprecated `masters`.
const RENAMED_IN: Version = Version::new(2, 0, 0);
const RENAMED_SCHEMA: Version = Version::new(3, 0, 0);
/// The first schema without `masters`.
const REMOVED_IN_SCHEMA: Version = Version::new(4, 0, 0);

pub(crate) const RULE: Rule = Rule {
    id: "bundle-masters",
    area: Area::Bundles,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A bundle uses the deprecated attribute `masters`",
    why: "`masters` is deprecated since Pacemaker 2.0. The upgrade to schema 4.0 renames it to \
          `promoted-max`.",
    remedy: "Rename it to `promoted-max` once every node runs Pacemaker 2.0 or later and the configuration \
          names schema 3.0 or later. `cib-lint --fix` does that, with `--unsafe-fixes` as long as some nodes \
          may run an older release.",
    references: &[references::UPGRADE_TO_4, references::CHANGE_LOG],
    bad: &[
        Example::new(
            "Renamed by the upgrade",
            r#"<resources>
  <bundle id="db">
    <podman image="db:1" replicas="3" «masters»="1"/>
  </bundle>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "Deprecated",
            r#"<resources>
  <bundle id="db">
    <docker image="db:1" replicas="3" «masters»="1"/>
  </bundle>
</resources>
"#,
        )
        .for_target(Version::new(2, 1, 5)),
    ],
    good: &[Example::new(
        "The new name",
        r#"<resources>
  <bundle id="db">
    <podman image="db:1" replicas="3" promoted-max="1"/>
  </bundle>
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
    let Some(upgrade) = cx.upgrade.filter(|upgrade| upgrade.reaches(RENAMED_IN)) else {
        return;
    };
    for resource in cx.cluster.cib.resources() {
        let Resource::Bundle(bundle) = resource else {
            continue;
        };
        for container in containers_kept_by_upgrade(bundle) {
            if let Some(finding) = finding(cx.cluster, upgrade, bundle, container) {
                cx.report(finding);
            }
        }
    }
}

/// Returns the containers that survive the upgrade, which removes rkt bundles entirely.
fn containers_kept_by_upgrade<'b>(
    bundle: &'b Bundle<'b>,
) -> impl Iterator<Item = &'b Container<'b>> {
    bundle.docker.iter().chain(&bundle.podman)
}

fn finding(
    cluster: &Cluster<'_>,
    upgrade: Upgrade,
    bundle: &Bundle<'_>,
    container: &Container<'_>,
) -> Option<Finding> {
    let masters = container.masters.as_ref()?;
    let id = bundle.id();
    let message = if upgrade.transforms(REMOVED_IN_SCHEMA) {
        format!(
            "the upgrade renames `masters` of the bundle {} to `promoted-max`",
            quote_value(id)
        )
    } else {
        format!(
            "`masters` of the bundle {} is deprecated: the new name is `promoted-max`",
            quote_value(id)
        )
    };
    let finding = Finding::new(Subject::new("bundle", id), masters.name_span(), message);
    let finding = finding.help("rename `masters` to `promoted-max`, or let the upgrade do it");
    // An older schema does not have the new name.
    let too_old = upgrade
        .from
        .is_some_and(|schema| schema.version < RENAMED_SCHEMA);
    if too_old || container.promoted_max.is_some() {
        return Some(finding);
    }

    let mut edits = cluster.edits();
    edits.rename_attribute(masters, "promoted-max");
    let safety = if cluster.surely_runs(RENAMED_IN) {
        Safety::Safe
    } else {
        Safety::Unsafe
    };
    Some(finding.fix(Fix::new(
        safety,
        "rename `masters` to `promoted-max`",
        edits,
    )))
}
