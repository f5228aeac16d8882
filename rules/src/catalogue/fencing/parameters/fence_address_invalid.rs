//! `fence-address-invalid`: a fence device has an invalid host address

use cib_model::cib::Setting;
use cib_model::cluster::{FenceDevice, RefusedAddress};
use cib_model::connection::DefectKind;

use crate::prelude::*;
use crate::shared::connection::report_defects;

pub(crate) const RULE: Rule = Rule {
    id: "fence-address-invalid",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device has an invalid host address",
    why: "An agent needs one host name or IP address, without a scheme, user, port or prefix length. \
          `fence_virt` and `fence_xvm` do not resolve names: they need an IP address, and `fence_xvm` a \
          multicast address. With any other value, the device fails to start and cannot fence.",
    remedy: "Write the host alone, the port in `ipport` and the user in `username`. For `multicast_address`, \
          write the address from `fence_virt.conf`, by default `225.0.0.12`.",
    references: &[references::FENCE_VIRT, references::FENCING],
    bad: &[
        Example::new(
            "A port after the host",
            r#"<resources>
  <primitive id="f" class="stonith" type="fence_virsh">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="«kvm1.example.com:2222»"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-identity_file" name="identity_file" value="/root/.ssh/id_ed25519"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "A host name as the address",
            r#"<resources>
  <primitive id="f" class="stonith" type="fence_virt">
    <instance_attributes id="f-params">
      <nvpair id="f-ipaddr" name="ipaddr" value="«host1.example.com»"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A multicast address",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-multicast_address" name="multicast_address" value="225.0.0.13"/>
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::core(CoreCheck::Connections, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    report_defects(cx, DefectKind::Host);
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        for (setting, refused) in cluster.refused_addresses(device) {
            cx.report(finding(device, setting, refused));
        }
    }
}

fn finding(device: &FenceDevice<'_>, setting: Setting<'_>, refused: RefusedAddress) -> Finding {
    let problem = match refused {
        RefusedAddress::NotMulticast => "not a multicast address",
        _ => "not an IP address",
    };
    let help = if setting.name == "multicast_address" {
        "set `multicast_address` to the address that `fence_virtd` listens on (`225.0.0.12` by default)".to_owned()
    } else {
        format!(
            "set `{}` to the host's IP address: the agent does not resolve host names",
            setting.name
        )
    };
    let message = format!(
        "{} has an invalid `{}`: {} is {problem}, so `{}` cannot send requests",
        quote_value(device.id()),
        setting.name,
        quote_value(setting.value.as_str()),
        device.agent()
    );
    Finding::for_device(device, setting.value.span(), message)
        .corrected_by_other_value(&setting)
        .help(help)
}
