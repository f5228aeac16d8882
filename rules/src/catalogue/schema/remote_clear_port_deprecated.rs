//! `remote-clear-port-deprecated`: a port for unencrypted remote administration

use cib_model::Version;

use crate::prelude::*;

const DEPRECATED: Version = Version::new(3, 0, 2);

pub(crate) const RULE: Rule = Rule {
    id: "remote-clear-port-deprecated",
    area: Area::Schema,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`remote-clear-port` allows unencrypted administration, and is deprecated",
    why: "`remote-clear-port` is deprecated since Pacemaker 3.0.2. When a later release ignores it, \
          clients that use this port can no longer administer the cluster.",
    remedy: "Move the clients to `remote-tls-port`, then remove `remote-clear-port`.",
    references: &[references::CHANGE_LOG],
    bad: &[Example::new(
        "An unencrypted port",
        r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" «remote-clear-port»="9898"/>
"#,
    )
    .for_target(Version::new(3, 0, 2)),
    ],
    good: &[
        Example::new(
            "An encrypted port",
            r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" remote-tls-port="9898"/>
"#,
        )
        .for_target(Version::new(3, 0, 2)),
    ],
    check,
};

fn check(cx: &mut Context<'_>) {
    if cx
        .upgrade
        .is_none_or(|upgrade| !upgrade.reaches(DEPRECATED))
    {
        return;
    }
    if let Some(port) = &cx.cluster.cib.remote_clear_port {
        let subject = Subject::new("document", "");
        let message = format!("`remote-clear-port` is deprecated since Pacemaker {DEPRECATED}");
        cx.report(
            Finding::new(subject, port.name_span(), message)
                .help("move the clients to `remote-tls-port`, then remove `remote-clear-port`"),
        );
    }
}
