//! `fence-device-outside-topology`: a fence device is in none of its targets' fencing levels

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-outside-topology",
    area: Area::FencingTopology,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device is in none of its targets' fencing levels",
    why: "If a node has fencing levels, Pacemaker uses only the devices in these levels, even if \
          all levels fail. It never uses a device outside them.",
    remedy: "Add a level with the device for its targets, or remove the device.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`pdu` is in no level",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/></nodes>
  <resources>
    <primitive id="ipmi" class="stonith" type="fence_ipmilan"/>
    <primitive id="«pdu»" class="stonith" type="fence_apc">
      <instance_attributes id="pdu-params">
        <nvpair id="pdu-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <fencing-topology>
    <fencing-level id="l1" target="node1" index="1" devices="ipmi"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`pdu` has its own level",
        r#"<fencing-topology>
  <fencing-level id="l1" target="node1" index="1" devices="ipmi"/>
  <fencing-level id="l2" target="node1" index="2" devices="pdu"/>
</fencing-topology>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        if !cluster.is_outside_topology(device) {
            continue;
        }
        let message = format!(
            "fence device {} is never used: its targets' fencing levels do not include it",
            quote_value(device.id())
        );
        cx.report(
            Finding::for_device(device, device.span(), message).help(format!(
                "add {0} to a fencing level for each of its targets, or remove the device",
                quote_value(device.id())
            )),
        );
    }
}
