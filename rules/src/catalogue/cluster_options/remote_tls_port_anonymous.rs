//! `remote-tls-port-anonymous`: clients cannot verify the cluster

use cib_model::Version;

use crate::prelude::*;

/// The first release that supports certificates (`PCMK_ca_file` and others in its environment).
const CERTIFICATES: Version = Version::new(3, 0, 0);

pub(crate) const RULE: Rule = Rule {
    id: "remote-tls-port-anonymous",
    area: Area::ClusterOptions,
    category: Category::Security,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Remote clients cannot verify the identity of the cluster",
    why: "Before Pacemaker 3.0, `remote-tls-port` uses encryption without certificates: an \
          attacker between a client and the node can pretend to be the node and read the \
          password. Later releases do the same unless `PCMK_ca_file`, `PCMK_cert_file` and \
          `PCMK_key_file` are set.",
    remedy: "Allow only trusted networks to reach the port, or use ssh. With Pacemaker 3.0 and \
          later, set certificates in the environment of the daemons.",
    references: &[
        "https://clusterlabs.org/projects/pacemaker/doc/3.0/Pacemaker_Explained/html/local-options.html",
        references::CHANGE_LOG,
    ],
    bad: &[Example::new(
        "A release without certificates",
        r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" remote-tls-port="«9898»"/>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5)),
    ],
    good: &[
        Example::new(
            "A release that may have certificates",
            r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" remote-tls-port="9898"/>
"#,
        )
        .for_pacemaker(CERTIFICATES),
    ],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let port = cluster.cib.remote_tls_port.as_ref();
    let port = port.filter(|port| port.get().is_ok_and(|number| number > 0));
    let Some(port) = port.filter(|_| cluster.version < CERTIFICATES) else {
        return;
    };
    let message = format!(
        "remote clients cannot verify the cluster's identity: port {} has no certificate",
        quote_value(port.as_str())
    );
    let subject = Subject::new("document", "");
    cx.report(
        Finding::new(subject, port.span(), message)
            .help("restrict access to `remote-tls-port` to trusted networks, or use ssh"),
    );
}
