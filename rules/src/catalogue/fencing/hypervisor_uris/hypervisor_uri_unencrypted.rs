//! `hypervisor-uri-unencrypted`: `hypervisor_uri` uses unencrypted TCP

use crate::finding::{Finding, shown_uri};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-unencrypted",
    area: Area::Fencing,
    category: Category::Security,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`hypervisor_uri` uses unencrypted TCP",
    why: "Anyone on the network can read the connection. With `auth_tcp = \"none\"`, anyone who \
          reaches the port is root on the hypervisor, because a read-write connection can start \
          any program there. On hosts where systemd listens for libvirt, `listen_tcp` has no \
          effect and the connection is refused.",
    remedy: "Use `+ssh` with a restricted key, or `+tls` with client certificates.",
    references: &[references::LIBVIRT_REMOTE, references::LIBVIRT_DAEMONS],
    bad: &[Example::new(
        "Plain TCP",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+«tcp»://192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A valid URI",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut daemons = cx.companions.network_daemons();
    let is_tls_off = daemons.any(|daemon| daemon.flag("listen_tls") == Some(false));
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else {
            continue;
        };
        let Some(written) = &uri.written_transport else {
            continue;
        };
        if uri.transport().is_none_or(|transport| transport.encrypted) {
            continue;
        }

        let id = quote_value(found.device.id());
        let text = shown_uri(found.setting.value.as_str());
        let message = format!(
            "{id} uses unencrypted TCP in `hypervisor_uri` ({text}): anyone on the network can read the traffic and may gain access"
        );
        let driver = uri.driver.text;
        let mut help = format!("use `{driver}+ssh://` in `hypervisor_uri`");
        if !is_tls_off {
            help = format!(
                "{help}, or `{driver}+tls://` once the hypervisor and each node have certificates"
            );
        }
        cx.report(
            Finding::for_device(
                found.device,
                found.setting.value.part(&written.range),
                message,
            )
            .help(help),
        );
    }
}
