//! `fence-disk-name-unstable`: a fence device uses a disk name that can change

use cib_model::internal::{DiskName, disks_of};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-disk-name-unstable",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device uses a disk name that can change",
    why: "The kernel assigns names such as `/dev/sdb` in the order in which it finds the disks. On another node, \
          or after a reboot, the name can refer to another disk. The agent then fails, or fences the node on the \
          wrong disk.",
    remedy: "Name each disk by its path in `/dev/disk/by-id`.",
    references: &[references::FENCE_SCSI, references::SBD],
    bad: &[Example::new(
        "A name from the kernel",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_scsi">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-devices" name="devices" value="«/dev/sdb»"/>
    </instance_attributes>
    <meta_attributes id="f-meta">
      <nvpair id="f-provides" name="provides" value="unfencing"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The world-wide id",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_scsi">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-devices" name="devices" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d1"/>
    </instance_attributes>
    <meta_attributes id="f-meta">
      <nvpair id="f-provides" name="provides" value="unfencing"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let mut disks = disks_of(cluster, device);
        disks.retain(|disk| DiskName::parse(disk.path).is_some_and(|name| name.is_unstable()));
        let Some((first, others)) = disks.split_first() else {
            continue;
        };

        let message = format!(
            "{} uses disk {}, whose name can differ between nodes or change after a reboot",
            quote_value(device.id()),
            quote_value(first.path)
        );

        let mut finding = Finding::for_disk(first, message)
            .affects_all("disk", disks.iter().map(|disk| disk.path))
            .help("use the disk's stable path under `/dev/disk/by-id`");
        for other in others {
            finding = finding.related(other.span, "this name can change too");
        }
        cx.report(finding);
    }
}
