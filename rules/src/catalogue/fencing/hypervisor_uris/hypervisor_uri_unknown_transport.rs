//! `hypervisor-uri-unknown-transport`: `hypervisor_uri` uses an unsupported transport

use crate::finding::{Finding, quote_uri_part};
use crate::prelude::*;
use crate::shared::hypervisor_uris::{UriMistake, intended_transport, uris_with};

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-unknown-transport",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` uses an unsupported transport",
    why: "libvirt rejects a transport that it does not know. The drivers for ESX and Hyper-V \
          support no transport: they connect to the host over HTTPS, and with `+ssh` libvirt \
          looks for its own daemon there. The device fails to start, and its target is not \
          fenced.",
    remedy: "Write `ssh` or `tls` after the `+`; for ESX and Hyper-V, remove the transport. `cib-lint --fix \
          --unsafe-fixes` removes the transport for these two drivers. \
          For others, it corrects a misspelt transport, but never to an unencrypted one. The device can then connect and fence.",
    references: &[
        references::LIBVIRT_URI,
        references::LIBVIRT_REMOTE,
        references::LIBVIRT_ESX,
    ],
    bad: &[Example::new(
        "A misspelt transport",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+«shs»://root@host/"/>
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

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (found, uri) in uris_with(cluster, UriMistake::Transport) {
        let Some(written) = uri.unknown_transport() else {
            continue;
        };

        let id = quote_value(found.device.id());
        let name = quote_uri_part(found.setting.value.as_str(), &written.range);
        let place = found.setting.value.part(&written.range);
        let message = if uri.direct().is_some() {
            let driver = uri.driver.text;
            format!(
                "{id} cannot use transport {name} in `hypervisor_uri`: the `{driver}` driver connects over HTTPS and takes no transport"
            )
        } else {
            format!("{id} uses unknown libvirt transport {name} in `hypervisor_uri`")
        };
        let finding = Finding::for_device(found.device, place, message).fix_uri(cluster, &found);

        let help = match intended_transport(&uri) {
            _ if uri.direct().is_some() => {
                format!("remove the {name} transport from `hypervisor_uri`")
            }
            Some(meant) if finding.fix.is_some() => {
                format!("replace {name} with `{meant}` in `hypervisor_uri`")
            }
            Some(meant) => format!("did you mean `{meant}`?"),
            None => "use `ssh` or `tls` as the transport in `hypervisor_uri`".to_owned(),
        };
        cx.report(finding.help(help));
    }
}
