//! `libvirtd-tls-without-verification`: libvirt accepts TLS clients without a certificate

use cib_model::cluster::UrisTo;
use cib_model::input::FileId;

use crate::prelude::*;
use crate::shared::libvirtd::is_tls_open_to_all;

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-tls-without-verification",
    area: Area::Fencing,
    category: Category::Security,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "libvirt accepts TLS clients without a certificate",
    why: "Over TLS, the daemon identifies clients by their certificates. With \
          `tls_no_verify_certificate = 1`, it does not check them. Unless `auth_tls` requires \
          another login, anyone who reaches the port is root on the hypervisor. The connection is \
          encrypted, but open to everyone.",
    remedy: "Give each node a client certificate and remove `tls_no_verify_certificate`, or \
          require a login: `auth_tls = \"sasl\"`.",
    references: &[references::LIBVIRT_REMOTE, references::LIBVIRT_TLS],
    bad: &[
        Example::with_files(
            "The port is open",
            "",
            &[(
                "libvirtd.conf",
                "listen_tls = 1\ntls_no_verify_certificate = «1»\n",
            )],
        ),
        Example::with_files(
            "It is unknown whether the port is open",
            "",
            &[("virtproxyd.conf", "tls_no_verify_certificate = «1»\n")],
        ),
    ],
    good: &[Example::with_files(
        "A password is required",
        CIB_WITH_DEVICE,
        &[(
            "libvirtd.conf",
            "auth_tls = \"sasl\"\ntls_no_verify_certificate = 1\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Connections, FencingEffect::Unreliable)
};

const CIB_WITH_DEVICE: &str = r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+tls://hypervisor.example.com/"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for daemon in &cx.companions.daemons {
        let is_open = is_tls_open_to_all(daemon);
        let setting = daemon.get("tls_no_verify_certificate");
        let Some(setting) = setting.filter(|_| is_open && daemon.may_listen()) else {
            continue;
        };

        let uris = cluster.uris_to(daemon);
        let over_tls = uris.iter().flat_map(UrisTo::all);
        let used = over_tls.into_iter().find(|uri| uri.goes_over("tls"));
        let listens = daemon.get("listen_tls").and(daemon.flag("listen_tls")) == Some(true);
        let severity = if listens || used.is_some() {
            Severity::Error
        } else {
            Severity::Warning
        };
        let message = "libvirt requires neither a client certificate nor a password: anyone who can reach the TLS port has \
                       root access to this hypervisor";
        let subject = Subject::new("setting", setting.name);
        let mut finding = Finding::new(subject, setting.span, message)
            .in_file(daemon.file)
            .severity(severity)
            .help(
                Help::from("give each node a client certificate")
                    .and("remove `tls_no_verify_certificate`"),
            )
            .edits_daemon_conf(daemon);
        if let Some(uri) = used {
            let words = "needs the open port";
            finding = finding.related_in(FileId::Cib, uri.transport_span(), words);
        }
        cx.report(finding);
    }
}
