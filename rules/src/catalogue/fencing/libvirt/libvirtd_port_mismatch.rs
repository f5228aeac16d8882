//! `libvirtd-port-mismatch`: libvirt does not listen on the port a fence device uses

use cib_model::cluster::HypervisorUri;
use cib_model::input::{FileId, InFile};
use cib_model::libvirt::LibvirtdConf;

use crate::prelude::*;
use crate::shared::libvirtd::lookup_step;

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-port-mismatch",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "libvirt does not listen on the port a fence device uses",
    why: "A URI without a port means port 16509 for TCP and 16514 for TLS. If the daemon listens \
          on another port, the connection is refused: the device does not start and cannot fence. If systemd \
          starts the daemon, its socket unit has the port, and the file does not matter.",
    remedy: "Find the real port with `ss -ltnp` on the hypervisor. Write it into the URI \
          (`qemu+tls://host:PORT/system`) and into the daemon's file.",
    references: &[references::LIBVIRT_REMOTE, references::LIBVIRT_URI],
    bad: &[Example::with_files(
        "Another port in the daemon's file",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="qemu+tls://hypervisor.example.com/system"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[("libvirtd.conf", "listen_tls = 1\ntls_port = \"«16515»\"\n")],
    )],
    good: &[Example::with_files(
        "The same port",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="qemu+tls://hypervisor.example.com:16515/system"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[("libvirtd.conf", "listen_tls = 1\ntls_port = \"16515\"\n")],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let companions = cx.companions;
    for (transport, name, flag) in [
        ("tcp", "tcp_port", "listen_tcp"),
        ("tls", "tls_port", "listen_tls"),
    ] {
        let port = |daemon: &InFile<LibvirtdConf<'_>>| daemon.text(name)?.parse::<u16>().ok();
        // A port given as a service name, or another daemon on the same host, may match the URI.
        let fits = |uri: &HypervisorUri<'_, '_>| {
            let mut ports = companions.network_daemons().map(port);
            ports.any(|port| port.is_none() || port == uri.port())
        };

        for daemon in companions.network_daemons() {
            let (Some(port), Some(uris)) = (port(daemon), cluster.uris_to(daemon)) else {
                continue;
            };
            let mismatched = uris.at_odds(|uri| uri.goes_over(transport) && !fits(uri));
            if let Some(finding) = finding(daemon, (name, flag), port, &mismatched) {
                cx.report(
                    finding.affects_all("primitive", mismatched.iter().map(|uri| uri.device.id())),
                );
            }
        }
    }
}

/// Creates the finding at the daemon's port setting. Without one, points at the first URI's port, but only if the file
/// enables the transport, because systemd sockets have their own ports.
fn finding(
    daemon: &InFile<LibvirtdConf<'_>>,
    (name, flag): (&str, &str),
    port: u16,
    uris: &[&HypervisorUri<'_, '_>],
) -> Option<Finding> {
    let (first, others) = uris.split_first()?;
    let id = quote_value(first.device.id());
    let message = format!(
        "libvirt is configured for port {port}, but fence device {id} connects to port {}: it will be refused unless systemd listens there instead",
        first.port()?
    );
    let help = lookup_step(name).then(format!(
        "use that port both in `hypervisor_uri` and as `{name}`"
    ));
    let related = |finding: Finding, uri: &&HypervisorUri<'_, '_>| {
        finding.related_in(FileId::Cib, uri.port_span(), "connects to another port")
    };
    if let Some(setting) = daemon.get(name) {
        let subject = Subject::new("setting", setting.name);
        let finding = Finding::new(subject, setting.span, message).in_file(daemon.file);
        return Some(uris.iter().fold(finding, related).help(help));
    }

    let listen = daemon
        .get(flag)
        .filter(|_| daemon.flag(flag) == Some(true))?;
    let finding = Finding::for_device(first.device, first.port_span(), message).related_in(
        daemon.file,
        listen.span,
        "listens on the default port",
    );
    Some(others.iter().fold(finding, related).help(help))
}
