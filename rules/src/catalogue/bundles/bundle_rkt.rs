//! `bundle-rkt`: a bundle uses rkt, which Pacemaker 3.0 removed

use cib_model::Version;
use cib_model::cib::Resource;

use crate::prelude::*;

const DEPRECATED: Version = Version::new(2, 1, 8);
const SCHEMA: Version = Version::new(4, 0, 0);

pub(crate) const RULE: Rule = Rule {
    id: "bundle-rkt",
    area: Area::Bundles,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A bundle uses rkt, which was removed in Pacemaker 3.0",
    why: "Pacemaker 3.0 does not support rkt. The upgrade to schema 4.0 removes the bundle from \
          the configuration, with the primitive in it and the constraints that name it. Pacemaker \
          2.1.8 and later log a warning.",
    remedy: "Before the upgrade, run the image with podman or docker.",
    references: &[references::UPGRADE_TO_4_RESOURCES, references::CHANGE_LOG],
    bad: &[
        Example::new(
            "Removed by the upgrade",
            r#"<resources>
  <bundle id="site">
    <«rkt» image="site:1"/>
  </bundle>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "Deprecated",
            r#"<resources>
  <bundle id="site">
    <«rkt» image="site:1"/>
  </bundle>
</resources>
"#,
        )
        .for_target(Version::new(2, 1, 8)),
    ],
    good: &[Example::new(
        "A supported container engine",
        r#"<resources>
  <bundle id="site">
    <podman image="site:1"/>
  </bundle>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade.filter(|upgrade| upgrade.reaches(DEPRECATED)) else {
        return;
    };

    for resource in cx.cluster.cib.resources() {
        let Resource::Bundle(bundle) = resource else {
            continue;
        };

        let Some(rkt) = &bundle.rkt else { continue };
        let id = bundle.id();
        let (severity, message) = if upgrade.transforms(SCHEMA) {
            let message = format!(
                "the upgrade removes the bundle {}: Pacemaker no longer supports rkt",
                quote_value(id)
            );
            (Severity::Error, message)
        } else {
            let message = format!(
                "the bundle {} uses rkt, which is deprecated",
                quote_value(id)
            );
            (Severity::Info, message)
        };
        cx.report(
            Finding::new(Subject::new("bundle", id), rkt.place.tag, message)
                .severity(severity)
                .help("before the upgrade, replace `<rkt>` with `<podman>` or `<docker>`"),
        );
    }
}
