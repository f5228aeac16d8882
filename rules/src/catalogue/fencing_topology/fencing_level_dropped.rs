//! `fencing-level-dropped`: the upgrade removes a fencing level with an index above 9

use cib_model::Version;

use crate::prelude::*;

const SCHEMA: Version = Version::new(4, 0, 0);

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-dropped",
    area: Area::FencingTopology,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The upgrade removes a fencing level with an index above 9",
    why: "No release of Pacemaker has ever used such a level, and the upgrade to schema 4.0 \
          removes it. The devices in it are never used.",
    remedy: "Number the levels of a target from 1 to 9, or remove the level.",
    references: &[references::FENCING, references::UPGRADE_TO_4],
    bad: &[Example::new(
        "The index 10",
        r#"<configuration>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan"/>
  </resources>
  <fencing-topology>
    <fencing-level id="level-1" target="node1" index="1" devices="f"/>
    <fencing-level id="level-10" target="node1" index="«10»" devices="f"/>
  </fencing-topology>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "The index 9",
        r#"<configuration>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan"/>
  </resources>
  <fencing-topology>
    <fencing-level id="level-9" target="node1" index="9" devices="f"/>
  </fencing-topology>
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
    if cx.upgrade.is_none_or(|upgrade| !upgrade.transforms(SCHEMA)) {
        return;
    }

    let configuration = cx.cluster.cib.configuration.as_ref();
    let Some(topology) = configuration.and_then(|c| c.fencing_topology.as_ref()) else {
        return;
    };

    for level in &topology.levels {
        let Some(index) = level.index_too_high() else {
            continue;
        };

        let id = level.id();
        let message = format!(
            "the upgrade will remove fencing level {}: index {} is above the maximum of 9",
            quote_value(id),
            quote_value(index.as_str())
        );
        let mut edits = cx.cluster.edits();
        edits.remove(level.place);
        cx.report(
            Finding::new(Subject::new("fencing-level", id), index.span(), message)
                .help(format!(
                    "give fencing level {} an unused index from 1 to 9, or remove it",
                    quote_value(id)
                ))
                .fix(Fix::new(Safety::Manual, "remove the level", edits)),
        );
    }
}
