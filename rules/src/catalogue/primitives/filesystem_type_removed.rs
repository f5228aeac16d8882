//! `filesystem-type-removed`: a file system that the target of the upgrade does not support

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "filesystem-type-removed",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A resource mounts a file system that is not supported after the upgrade",
    why: "SLES 16 has neither tools nor support for OCFS2, and Enterprise Linux 10 has neither for \
          GFS2. The agent `Filesystem` cannot mount such a file system: the resource and \
          everything that needs its data stay stopped after the upgrade.",
    remedy: "Before the upgrade, move the data to a file system that the platform supports. `xfs` \
             is sufficient if only one node at a time uses the data.",
    references: &[references::SLES_16, references::EL_10],
    bad: &[
        Example::new(
            "OCFS2",
            r#"<resources>
  <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="data-params">
      <nvpair id="data-fstype" name="fstype" value="«ocfs2»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        )
        .for_platform("sles-16"),
        Example::new(
            "GFS2",
            r#"<resources>
  <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="data-params">
      <nvpair id="data-fstype" name="fstype" value="«gfs2»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        )
        .for_platform("el-10"),
    ],
    good: &[Example::new(
        "GFS2 on a platform that supports it",
        r#"<resources>
  <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="data-params">
      <nvpair id="data-fstype" name="fstype" value="gfs2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_platform("sles-16")],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(platform) = cx.upgrade.and_then(|upgrade| upgrade.platform) else {
        return;
    };

    for primitive in cluster.primitives() {
        if !primitive.is_agent("ocf", Some("heartbeat"), "Filesystem") {
            continue;
        }

        for kind in cluster.possible_parameters(primitive, "fstype") {
            if !platform.without_filesystems.contains(&kind.value.as_str()) {
                continue;
            }

            let id = quote_value(primitive.id());
            let name = quote_value(kind.value.as_str());
            let title = platform.title;
            let message = format!(
                "the resource {id} cannot start: {title} does not support the file system {name}"
            );
            let subject = Subject::new("primitive", primitive.id());
            cx.report(
                Finding::new(subject, kind.value.span(), message)
                    .help("move the data to another file system before the upgrade"),
            );
        }
    }
}
