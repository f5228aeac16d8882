//! `fence-scsi-without-devices`: a `fence_scsi` device does not list its disks

use cib_model::Version;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-scsi-without-devices",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A `fence_scsi` device does not list its disks",
    why: "Without `devices`, the agent uses the disks of volume groups that clvmd manages. LVM 2.03 and later \
          have no clvmd: the agent finds no disk, and the device does not start.",
    remedy: "List the shared disks, with paths that are the same on all nodes: \
          `devices=\"/dev/disk/by-id/wwn-...\"`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "No disk",
        r#"<resources>
  <primitive id="«f»" class="stonith" type="fence_scsi">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A disk in `devices`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_scsi">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-devices" name="devices" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d4"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

/// LVM 2.03 and Pacemaker 2.0 were released in the same year, and no known system has both Pacemaker 2.0 and clvmd.
const WITHOUT_CLVMD: Version = Version::new(2, 0, 0);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let names_disks = device.parameter("devices").is_some();
        let is_scsi = device.agent() == "fence_scsi";
        if !is_scsi || names_disks || cluster.version < WITHOUT_CLVMD {
            continue;
        }
        let id = quote_value(device.id());
        let message =
            format!("{id} does not set `devices`, so it can find only disks managed by clvmd");
        cx.report(
            Finding::for_device(device, device.span(), message)
                .help("list the shared disks in `devices`"),
        );
    }
}
