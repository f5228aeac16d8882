//! `shared-disk-not-fenced`: a fenced node can still write to shared storage

use cib_model::internal::{unguarded_disks, unguarded_exports};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "shared-disk-not-fenced",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fenced node can still write to shared storage",
    why: "`fence_scsi` and `fence_mpath` remove the key of a node only from the disks in `devices`. The node keeps \
          running, and can write to every other disk, and to NFS, while its resources start elsewhere. Without a \
          fencing level, Pacemaker uses only one of several devices. Disks are compared only if they are named in the same way, \
          such as by their world-wide id.",
    remedy: "List every shared disk in `devices`, or put all devices that have these disks into one fencing level.",
    references: &[references::FENCE_SCSI, references::FENCING],
    bad: &[Example::new(
        "The file system is on another disk",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_scsi">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-devices" name="devices" value="«/dev/disk/by-id/wwn-0x5000c500a1b2c3d1»"/>
    </instance_attributes>
    <meta_attributes id="f-meta">
      <nvpair id="f-provides" name="provides" value="unfencing"/>
    </meta_attributes>
  </primitive>
  <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="fs-params">
      <nvpair id="fs-device" name="device" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d2"/>
      <nvpair id="fs-directory" name="directory" value="/srv/data"/>
      <nvpair id="fs-fstype" name="fstype" value="xfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Both disks are listed",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_scsi">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-devices" name="devices" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d1,/dev/disk/by-id/wwn-0x5000c500a1b2c3d2"/>
    </instance_attributes>
    <meta_attributes id="f-meta">
      <nvpair id="f-provides" name="provides" value="unfencing"/>
    </meta_attributes>
  </primitive>
  <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="fs-params">
      <nvpair id="fs-device" name="device" value="/dev/disk/by-id/wwn-0x5000c500a1b2c3d2"/>
      <nvpair id="fs-directory" name="directory" value="/srv/data"/>
      <nvpair id="fs-fstype" name="fstype" value="xfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    for unguarded in unguarded_disks(cx.cluster) {
        let Some(((device, list), others)) = unguarded.devices.split_first() else {
            continue;
        };

        let disk = &unguarded.disk;
        let id = quote_value(device.id());
        let path = quote_value(&disk.path);
        let message = format!(
            "{id} does not protect disk {path}, which {} uses: a fenced node can still write to it",
            quote_value(disk.resource.id())
        );

        let mut finding = Finding::for_device(device, list.value.span(), message)
            .consists_of([&*disk.path])
            .related(disk.span, "the disk")
            .help(format!(
                "add {path} (or its whole disk, if it is a partition) to `devices` on {id}"
            ));
        for (_, list) in others {
            finding = finding.related(list.value.span(), "the disk is missing here too");
        }
        cx.report(finding);
    }

    for (mount, device) in unguarded_exports(cx.cluster) {
        let message = format!(
            "{} only blocks disk access: a fenced node can still write to the network file system that {} mounts",
            quote_value(device.id()),
            quote_value(mount.id())
        );
        cx.report(
            Finding::for_device(device, device.span(), message).involves([mount.id()])
                .severity(Severity::Warning)
                .related(mount.span(), "the file system")
                .disturbs(None)
                .help("use a fence device that stops the node, or have a watchdog reset any node that loses its reservation key"),
        );
    }
}
