//! `remote-clear-port-open`: remote commands without encryption

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "remote-clear-port-open",
    area: Area::ClusterOptions,
    category: Category::Security,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The cluster accepts remote commands without encryption",
    why: "With `remote-clear-port`, every node accepts remote connections on that port, and users \
          send their passwords in clear text. An attacker who reads a password can change the \
          configuration from anywhere, and so run agents as root.",
    remedy: "Remove `remote-clear-port`, and use `remote-tls-port` or ssh.",
    references: &[
        references::SCHEMA,
        "https://clusterlabs.org/projects/pacemaker/doc/3.0/Pacemaker_Administration/html/administrative.html",
    ],
    bad: &[Example::new(
        "A port without encryption",
        r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" remote-clear-port="«9898»"/>
"#,
    )],
    good: &[Example::new(
        "A port with encryption",
        r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" remote-tls-port="9898"/>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(port) = &cx.cluster.cib.remote_clear_port else {
        return;
    };
    // Pacemaker listens only if the port is a positive number (`daemons/based/based_remote.c`).
    if !port.get().is_ok_and(|number| number > 0) {
        return;
    }
    let message = format!(
        "the cluster accepts remote commands and passwords in clear text on port {}",
        quote_value(port.as_str())
    );
    let subject = Subject::new("document", "");
    cx.report(
        Finding::new(subject, port.span(), message)
            .help("remove `remote-clear-port`, and use `remote-tls-port` or ssh"),
    );
}
