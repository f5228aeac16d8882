//! `hypervisor-uri-implicit-tls`: `hypervisor_uri` has no transport, so libvirt uses TLS

use crate::finding::{Finding, quote_uri_part, shown_uri};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-implicit-tls",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`hypervisor_uri` has no transport, so libvirt uses TLS",
    why: "Without a transport, libvirt connects to a host over TLS. This is valid, but often not intended. If \
          a node does not have the certificates, the connection fails with \"Cannot read CA certificate\", and \
          the device fails to start.",
    remedy: "Add the transport: `+ssh`, or `+tls` if every node has the certificates.",
    references: &[references::LIBVIRT_URI, references::LIBVIRT_REMOTE],
    bad: &[Example::new(
        "A host without a transport",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="«lxc»://192.168.122.1/"/>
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
    for found in cluster.hypervisor_uris() {
        let Ok(uri) = &found.uri else {
            continue;
        };

        let through_daemon = uri
            .known_driver()
            .is_some_and(|driver| driver.hypervisor && !driver.paths.is_empty());
        let Some(host) = uri
            .host
            .as_ref()
            .filter(|_| uri.written_transport.is_none() && through_daemon)
        else {
            continue;
        };

        let is_deliberate = ["pkipath", "tls_priority"]
            .iter()
            .any(|name| uri.parameter(name).is_some());
        if uri.is_local() || is_deliberate {
            continue;
        }

        let id = quote_value(found.device.id());
        let text = found.setting.value.as_str();
        let message = format!(
            "{id} has no transport in `hypervisor_uri` ({}), so libvirt connects to {} over TLS",
            shown_uri(text),
            quote_uri_part(text, &host.range)
        );
        cx.report(
            Finding::for_device(
                found.device,
                found.setting.value.part(&uri.scheme()),
                message,
            )
            .help(format!(
                "start `hypervisor_uri` with `{0}+ssh://`, or with `{0}+tls://` if every node has the certificates",
                uri.driver.text
            )),
        );
    }
}
