//! `hypervisor-uri-unknown-driver`: `hypervisor_uri` uses an unknown or removed driver

use cib_model::facts;

use crate::finding::{Finding, quote_uri_part, shown_uri};
use crate::prelude::*;
use crate::shared::hypervisor_uris::{UriMistake, intended_driver, swapped_scheme, uris_with};

pub(crate) const RULE: Rule = Rule {
    id: "hypervisor-uri-unknown-driver",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`hypervisor_uri` uses an unknown or removed driver",
    why: "libvirt rejects the URI, because it has no connection driver for it. The device fails \
          to start, and its target is not fenced.",
    remedy: "Write the driver of the hypervisor: `lxc`, `qemu` (also for KVM) or `xen`. `cib-lint --fix \
          --unsafe-fixes` corrects a misspelt driver; the device then connects to the hypervisor and fences \
          there.",
    references: &[references::LIBVIRT_URI],
    bad: &[Example::new(
        "`kvm` instead of `qemu`",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="«kvm»+ssh://root@host/system"/>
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
    for (found, uri) in uris_with(cluster, UriMistake::Driver) {
        let id = quote_value(found.device.id());
        let name = quote_uri_part(found.setting.value.as_str(), &uri.driver.range);
        let message = match uri.known_driver() {
            Some(driver) if !driver.supported => format!(
                "{id} uses driver {name} in `hypervisor_uri`, but libvirt has removed that driver"
            ),
            _ => format!("{id} uses unknown libvirt driver {name} in `hypervisor_uri`"),
        };
        let place = found.setting.value.part(&uri.driver.range);
        let finding = Finding::for_device(found.device, place, message).fix_uri(cluster, &found);

        let swapped = swapped_scheme(&uri);
        let help = match swapped.as_deref().or(intended_driver(&uri)) {
            Some(meant) if swapped.is_some() => {
                format!("put the driver before the transport in `hypervisor_uri`: `{meant}`")
            }
            Some(meant) if finding.fix.is_some() => {
                format!("replace {name} with `{meant}` in `hypervisor_uri`")
            }
            Some(meant) => format!("did you mean `{meant}`?"),
            // Replacing `ssh` with a driver would select TLS.
            None if facts::libvirt_transport(uri.driver.text).is_some() => format!(
                "add the driver before the transport: {} for KVM, or else `lxc` or `xen`",
                shown_uri(&format!("qemu+{}", found.setting.value.as_str().trim()))
            ),
            None => "use `lxc`, `qemu` or `xen` in `hypervisor_uri`; \
                 run `virsh uri` on the hypervisor to see which"
                .to_owned(),
        };
        cx.report(finding.help(help));
    }
}
