//! `hypervisor-uri-without-host`: `hypervisor_uri` has no host

use crate::finding::{Finding, shown_uri};
use crate::prelude::*;
use crate::shared::hypervisor_uris::{UriMistake, uris_with, with_host_from_path};

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-without-host",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` has no host",
    why: "A transport such as `ssh` or `tcp` connects to another machine, but the URI does not \
          name one. libvirt then uses `localhost`, the node that runs the device. The device \
          fails to start or reaches the wrong machine, and its target is not fenced. The drivers \
          for ESX and Hyper-V reject such a URI.",
    remedy: "Write the hypervisor after the `//`. If a wrong number of slashes has made it part of the path, \
          `cib-lint --fix --unsafe-fixes` corrects that; the device then connects to this host and fences \
          there.",
    references: &[references::LIBVIRT_URI],
    bad: &[Example::new(
        "No host after `//`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="«lxc+tcp»:///"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "With `ext`, the command can know the host",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ext:///?command=to-the-host"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (found, uri) in uris_with(cluster, UriMistake::Host) {
        let text = found.setting.value.as_str();
        let (reason, help) = if let Some(corrected) = with_host_from_path(text, &uri) {
            let help = format!(
                "put exactly two slashes before the host, as in {}",
                shown_uri(&corrected)
            );
            (
                ": libvirt reads the host name as part of the path".to_owned(),
                help,
            )
        } else {
            let reason = match uri.transport() {
                Some(transport) => {
                    format!(", but the `{}` transport needs one", transport.name)
                }
                None => String::new(),
            };
            let scheme = &text[uri.scheme()];
            let path = uri.expected_path();
            (
                reason,
                format!("add the hypervisor's address: `{scheme}://HOST{path}`"),
            )
        };
        let message = format!(
            "{} has no host in `hypervisor_uri` ({}){reason}",
            quote_value(found.device.id()),
            shown_uri(text)
        );
        let span = found.setting.value.part(&uri.scheme());
        let finding = Finding::for_device(found.device, span, message).help(help);
        cx.report(finding.fix_uri(cluster, &found));
    }
}
