//! `libvirtd-tcp-without-authentication`: libvirt requires no authentication over TCP

use cib_model::cluster::UrisTo;
use cib_model::input::FileId;
use cib_model::libvirt::{LibvirtdConf, is_loopback};

use crate::prelude::*;
use crate::shared::libvirtd::closing_advice;

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-tcp-without-authentication",
    area: Area::Fencing,
    category: Category::Security,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "libvirt requires no authentication over TCP",
    why: "A client with write access is root on the hypervisor: it can define and start a domain \
          that uses the disk of the host. With `auth_tcp = \"none\"`, anyone who reaches the \
          port, including every guest on the same bridge, is root and can fence every node. This \
          also applies if systemd listens instead of the daemon.",
    remedy: "Use `+ssh` with a dedicated key, or `+tls` with client certificates, and remove \
          `auth_tcp`. Then close the port: set `listen_tcp = 0`, disable and stop the daemon's TCP socket unit, and \
          restart the daemon.",
    references: &[references::LIBVIRT_REMOTE, references::LIBVIRT_AUTH],
    bad: &[Example::with_files(
        "The port is open",
        "",
        &[(
            "libvirtd.conf",
            "listen_tls = 0\nlisten_tcp = 1\nauth_tcp = \"«none»\"\n",
        )],
    )],
    good: &[Example::with_files(
        "A password is required",
        CIB_WITH_DEVICE,
        &[("libvirtd.conf", "listen_tcp = 1\nauth_tcp = \"sasl\"\n")],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info, Severity::Warning],
    ..Traits::core(CoreCheck::Connections, FencingEffect::Unreliable)
};

const CIB_WITH_DEVICE: &str = r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+tcp://192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for daemon in &cx.companions.daemons {
        let Some(setting) = daemon.get("auth_tcp").filter(|_| daemon.may_listen()) else {
            continue;
        };
        if setting.value.text() != Some("none") {
            continue;
        }

        let uris = cluster.uris_to(daemon);
        let mut over_tcp = uris
            .iter()
            .flat_map(UrisTo::all)
            .filter(|uri| uri.goes_over("tcp"));
        let used = over_tcp.next();
        let (severity, who) = severity_and_who_gets_access(daemon, used.is_some());
        let message = format!("`auth_tcp` is `none`, so {who} has root access to this hypervisor");
        let subject = Subject::new("setting", setting.name);
        let mut finding = Finding::new(subject, setting.span, message)
            .in_file(daemon.file)
            .severity(severity)
            .help(closing_advice(cluster, daemon));
        if let Some(uri) = used {
            finding = finding.related_in(FileId::Cib, uri.transport_span(), "needs the open port");
        }
        if let Some(listen) = daemon.get("listen_tcp") {
            finding = finding.related(listen.span, "opens or closes the port");
        }
        cx.report(finding);
    }
}

/// Returns the severity, and a phrase for the users who get access.
fn severity_and_who_gets_access(
    conf: &LibvirtdConf<'_>,
    is_used: bool,
) -> (Severity, &'static str) {
    let listens = conf.flag("listen_tcp") == Some(true);
    if is_used || (listens && !listens_on_loopback_only(conf)) {
        (Severity::Error, "anyone who can reach the TCP port")
    } else if listens {
        (Severity::Warning, "every local user")
    } else {
        let who = "once the TCP port is open, anyone who can reach it";
        (Severity::Info, who)
    }
}

/// Returns whether the daemon listens only on the loopback address.
fn listens_on_loopback_only(conf: &LibvirtdConf<'_>) -> bool {
    conf.text("listen_addr").is_some_and(|address| {
        let all = address
            .parse()
            .is_ok_and(|address: std::net::IpAddr| address.is_unspecified());
        is_loopback(address) && !all
    })
}
