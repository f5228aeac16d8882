//! `libvirtd-not-listening`: `hypervisor_uri` uses a transport that may be disabled

use cib_model::cluster::HypervisorUri;
use cib_model::input::{FileId, InFile};
use cib_model::libvirt::LibvirtdConf;

use crate::prelude::*;
use crate::shared::libvirtd::{has_tcp_login, opening_steps};

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-not-listening",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`hypervisor_uri` uses a transport that may be disabled",
    why: "The daemon listens for TCP only with `listen_tcp = 1` (not the default), for TLS unless \
          `listen_tls = 0`, and for both only if started with `--listen`. If systemd listens \
          instead, as usual since libvirt 5.6, only its sockets matter. Otherwise, the connection \
          is refused: the device does not start and cannot fence.",
    remedy: "Enable the socket (`libvirtd-tcp.socket`, `virtproxyd-tls.socket`, ...), or use \
          `+ssh`, which needs no port of libvirt. Never open the TCP socket without a login, or the TLS socket \
          before the hypervisor has its certificates.",
    references: &[references::LIBVIRT_DAEMONS, references::LIBVIRT_REMOTE],
    bad: &[Example::with_files(
        "TCP is disabled",
        CIB_WITH_TCP,
        &[("libvirtd.conf", "listen_tls = 1\nlisten_tcp = «0»\n")],
    )],
    good: &[Example::with_files(
        "TCP is enabled",
        CIB_WITH_TCP,
        &[("libvirtd.conf", "listen_tls = 0\nlisten_tcp = 1\n")],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

const CIB_WITH_TCP: &str = r#"<resources>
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
    let companions = cx.companions;
    for (transport, flag) in [("tcp", "listen_tcp"), ("tls", "listen_tls")] {
        let daemons = || companions.network_daemons();
        if daemons().any(|daemon| daemon.flag(flag) != Some(false)) {
            continue;
        }

        let mut said: Vec<_> = daemons()
            .filter(|daemon| daemon.get(flag).is_some())
            .collect();
        if said.is_empty() {
            said.extend(daemons().next());
        }

        for daemon in said {
            let Some(uris) = cluster.uris_to(daemon) else {
                continue;
            };
            let mismatched = uris.at_odds(|uri| uri.goes_over(transport));
            if let Some(finding) = finding(daemon, (transport, flag), &mismatched) {
                cx.report(
                    finding.affects_all("primitive", mismatched.iter().map(|uri| uri.device.id())),
                );
            }
        }
    }
}

/// Creates the finding at the `listen_*` setting. If that is unset, the finding is less certain and points at the first
/// URI.
fn finding(
    daemon: &InFile<LibvirtdConf<'_>>,
    (transport, flag): (&str, &str),
    uris: &[&HypervisorUri<'_, '_>],
) -> Option<Finding> {
    let first = uris.first()?;
    let protocol = transport.to_uppercase();
    let help = if transport == "tcp" && !has_tcp_login(daemon) {
        "use `+ssh` in `hypervisor_uri`, and keep the TCP port closed: it has no working login"
            .into()
    } else {
        opening_steps(daemon, transport, Some(first))
            .introduced_by("use `+ssh` in `hypervisor_uri`; or")
    };
    let device = quote_value(first.device.id());
    let Some(setting) = daemon.get(flag) else {
        let message = format!(
            "{device} uses {protocol} in `hypervisor_uri`, but the libvirt daemon's configuration does not enable it"
        );
        let finding = Finding::for_device(first.device, first.transport_span(), message);
        return Some(finding.severity(Severity::Info).help(help));
    };

    let message = format!(
        "`{flag}` is 0, but fence device {device} connects over {protocol}: it will be \
         refused unless systemd listens on the port instead"
    );
    let subject = Subject::new("setting", flag);
    let finding = Finding::new(subject, setting.span, message).in_file(daemon.file);
    let related = |finding: Finding, uri: &&HypervisorUri<'_, '_>| {
        finding.related_in(
            FileId::Cib,
            uri.transport_span(),
            format!("uses {protocol}"),
        )
    };
    Some(uris.iter().fold(finding, related).help(help))
}
