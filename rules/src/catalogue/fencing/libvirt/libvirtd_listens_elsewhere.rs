//! `libvirtd-listens-elsewhere`: libvirt does not listen on the address a fence device uses

use std::net::IpAddr;

use cib_model::cluster::HypervisorUri;
use cib_model::input::FileId;
use cib_model::libvirt::{LibvirtdConf, WrittenSetting, is_loopback};

use crate::prelude::*;
use crate::shared::libvirtd::moving_steps;

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-listens-elsewhere",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "libvirt does not listen on the address a fence device uses",
    why: "With `listen_addr`, the daemon listens only on that address. It refuses a device that \
          connects to another address of the host, and other machines never reach the loopback \
          address. The device does not start and cannot fence. If systemd starts the daemon, its socket unit has the \
          address, and the file does not matter.",
    remedy: "Find the real address with `ss -ltnp` on the hypervisor, and write it into the URI. Or make the daemon \
          listen on the address in the URI, but never without a login.",
    references: &[references::LIBVIRT_REMOTE],
    bad: &[Example::with_files(
        "The loopback address",
        CIB_WITH_HOST_NAME,
        &[(
            "libvirtd.conf",
            "listen_tls = 1\nlisten_addr = \"«127.0.0.1»\"\n",
        )],
    )],
    good: &[Example::with_files(
        "The same address",
        CIB_WITH_ADDRESS,
        &[(
            "libvirtd.conf",
            "listen_tcp = 1\nlisten_addr = \"192.168.122.1\"\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

const CIB_WITH_ADDRESS: &str = r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+tcp://192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

const CIB_WITH_HOST_NAME: &str = r#"<resources>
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
    let companions = cx.companions;
    for daemon in companions.network_daemons() {
        let (Some((setting, address)), Some(uris)) =
            (listen_address(daemon), cluster.uris_to(daemon))
        else {
            continue;
        };

        let is_open = |uri: &HypervisorUri<'_, '_>| {
            let over =
                |transport, flag| uri.goes_over(transport) && daemon.flag(flag) == Some(true);
            over("tcp", "listen_tcp") || over("tls", "listen_tls")
        };
        // The URI may be meant for another daemon on the same host.
        let missed = |uri: &HypervisorUri<'_, '_>| {
            let mut daemons = companions
                .network_daemons()
                .map(|daemon| listen_address(daemon));
            daemons
                .all(|listens| listens.is_some_and(|(_, address)| points_elsewhere(uri, address)))
        };
        let mismatched = uris.at_odds(|uri| is_open(uri) && missed(uri));
        let Some(first) = mismatched.first() else {
            continue;
        };

        let host = first.remote_host().unwrap_or_default();
        let message = format!(
            "libvirt is configured for {} only, but fence device {} connects to {}: it will be refused unless systemd listens there instead",
            quote_value(address),
            quote_value(first.device.id()),
            quote_value(host)
        );
        let subject = Subject::new("setting", setting.name);
        let finding = Finding::new(subject, setting.span, message).in_file(daemon.file);
        let related = |finding: Finding, uri: &&HypervisorUri<'_, '_>| {
            finding.related_in(
                FileId::Cib,
                uri.host_span(),
                "the daemon does not listen here",
            )
        };
        let finding = mismatched
            .iter()
            .fold(finding, related)
            .affects_all("primitive", mismatched.iter().map(|uri| uri.device.id()));
        cx.report(finding.help(moving_steps(daemon, first)));
    }
}

/// Returns the `listen_addr` setting and its value, unless the daemon listens on all addresses.
fn listen_address<'a, 'c>(conf: &'a LibvirtdConf<'c>) -> Option<(&'a WrittenSetting<'c>, &'c str)> {
    let setting = conf.get("listen_addr")?;
    let address = setting.value.text()?;
    let is_all = address
        .parse()
        .is_ok_and(|address: IpAddr| address.is_unspecified());
    (!is_all && !address.is_empty()).then_some((setting, address))
}

/// Returns whether the URI certainly points to another address. Host names cannot be resolved offline, but from another
/// machine they never mean the loopback address.
fn points_elsewhere(uri: &HypervisorUri<'_, '_>, address: &str) -> bool {
    let host = uri.remote_host().unwrap_or_default();
    let literal = |text: &str| text.parse::<IpAddr>().ok();
    match (literal(host), literal(address)) {
        (Some(host), Some(address)) => host != address,
        _ => is_loopback(address),
    }
}
