//! `sbd-disk-not-dedicated`: an SBD disk has another use, or depends on a resource

use cib_model::Span;
use cib_model::input::FileId;
use cib_model::internal::{Consumer, DiskName, data_disks, disks_of, sbd_disks, uses_reservations};

use crate::prelude::*;
use crate::shared::infrastructure::describe_need;

pub(crate) const RULE: Rule = Rule {
    id: "sbd-disk-not-dedicated",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An SBD disk has another use, or depends on a resource",
    why: "SBD keeps its messages at the start of its disk. If a file system uses the same blocks, each destroys \
          the data of the other. SBD also starts before Pacemaker, and must reach its disk on all nodes while no \
          resource runs. A volume, file or iSCSI address that the cluster manages is missing then.",
    remedy: "Give SBD a small shared disk of its own, which every node attaches at boot.",
    references: &[references::SBD],
    bad: &[Example::new(
        "The disk of a file system",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_sbd">
    <instance_attributes id="f-params">
      <nvpair id="f-devices" name="devices" value="«/dev/disk/by-id/wwn-0x5000c500a1b2c3d1»"/>
    </instance_attributes>
  </primitive>
  <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="fs-params">
      <nvpair id="fs-device" name="device" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d1"/>
      <nvpair id="fs-directory" name="directory" value="/srv/data"/>
      <nvpair id="fs-fstype" name="fstype" value="xfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A disk of its own",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_sbd">
    <instance_attributes id="f-params">
      <nvpair id="f-devices" name="devices" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d2"/>
    </instance_attributes>
  </primitive>
  <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="fs-params">
      <nvpair id="fs-device" name="device" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d1"/>
      <nvpair id="fs-directory" name="directory" value="/srv/data"/>
      <nvpair id="fs-fstype" name="fstype" value="xfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::SbdFails);

const HELP: &str = "give SBD a dedicated shared disk that every node attaches at boot";

/// A disk that has another use.
struct UsedDisk {
    name: DiskName,
    /// The other use and its effect, for a message.
    conflict: String,
    place: (FileId, Span),
}

fn check(cx: &mut Context<'_>) {
    let disks = sbd_disks(cx.cluster, cx.hosts);
    if disks.is_empty() {
        return;
    }

    let needs = cx.infrastructure_needs();
    let used = used_disks(cx);
    let mut findings = Vec::new();
    // `sbd-setting-risky` reports a disk on DRBD, which is wrong even if no resource manages it.
    for disk in disks
        .iter()
        .filter(|disk| !disk.path.starts_with("/dev/drbd"))
    {
        let path = quote_value(disk.path);
        let need = needs.iter().find(|need| {
            matches!(need.consumer, Consumer::Sbd)
                && (need.file, need.span) == (disk.file, disk.span)
        });
        if let Some(need) = need {
            let message = format!(
                "the SBD disk {path} depends on {}: the disk is unavailable while that resource is stopped",
                describe_need(need)
            );
            findings.push(
                Finding::for_disk(disk, message)
                    .provided_by(need)
                    .help(HELP)
                    .edits_sbd(cx.cluster, "SBD_DEVICE"),
            );
        } else if let Some(name) = DiskName::parse(disk.path)
            && let Some(other) = used.iter().find(|other| other.name.overlaps(&name))
        {
            let message = format!("the SBD disk {path} is also used by {}", other.conflict);
            let (file, span) = other.place;
            findings.push(
                Finding::for_disk(disk, message)
                    .related_in(file, span, "the same disk")
                    .help(HELP)
                    .edits_sbd(cx.cluster, "SBD_DEVICE"),
            );
        }
    }
    cx.report_distinct(findings);
}

/// Returns the disks of resources, of DRBD, of `fstab`, and those with reservations.
fn used_disks(cx: &Context<'_>) -> Vec<UsedDisk> {
    let mut disks = Vec::new();
    let mut add = |path: &str, conflict, place| {
        disks.extend(DiskName::parse(path).map(|name| UsedDisk {
            name,
            conflict,
            place,
        }));
    };
    let data_of = |user| format!("{user}: they will overwrite each other's data");

    for disk in data_disks(cx.cluster) {
        let user = format!("resource {}", quote_value(disk.resource.id()));
        add(&disk.path, data_of(user), (FileId::Cib, disk.span));
    }

    for resource in cx.hosts.drbd_resources() {
        for (_, disk) in resource.section.disks() {
            let user = format!("DRBD resource {}", quote_value(resource.name()));
            add(disk.text, data_of(user), (resource.file, disk.span));
        }
    }

    for mount in &cx.hosts.mounts {
        let user = format!("the file system at {}", quote_value(mount.directory.text));
        add(
            mount.device.text,
            data_of(user),
            (mount.file, mount.device.span),
        );
    }

    let devices = cx.cluster.fence_devices().iter();
    for device in devices.filter(|device| uses_reservations(device)) {
        let id = quote_value(device.id());
        for disk in disks_of(cx.cluster, device) {
            let conflict = format!(
                "{id} for SCSI reservations: a node without a key cannot write to its SBD slot"
            );
            add(disk.path, conflict, (disk.file, disk.span));
        }
    }
    disks
}
