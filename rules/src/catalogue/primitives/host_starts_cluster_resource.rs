//! `host-starts-cluster-resource`: a node starts or mounts by itself what the cluster manages

mod lvm;
mod mounts;
mod units;

use crate::prelude::*;
use crate::shared::host::drbd_resources;

pub(crate) const RULE: Rule = Rule {
    id: "host-starts-cluster-resource",
    area: Area::Primitives,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node starts or mounts by itself what the cluster manages",
    why: "A node that boots does not ask the cluster before it mounts `fstab`, activates volume groups and starts \
          enabled units. The resource is then active on two nodes, which can destroy its data, and Pacemaker stops it on \
          both. If the device is not available at boot, the node stops in emergency mode.",
    remedy: "Leave the resource to the cluster: remove it from `fstab`, exclude it from the automatic activation of LVM, \
          and disable its unit.",
    references: &[
        references::RESOURCES,
        references::LVM_CONF,
        references::DRBD_GUIDE,
    ],
    bad: &[Example::with_files(
        "The file system is in `fstab`",
        CIB,
        &[(
            "fstab",
            "/dev/sda1  /     xfs  defaults  0 0
/dev/sdb1  «/srv»  xfs  defaults  0 0
",
        )],
    )],
    good: &[Example::with_files(
        "Only local file systems",
        CIB,
        &[(
            "fstab",
            "/dev/sda1  /     xfs  defaults  0 0
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

const CIB: &str = r#"<resources>
  <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
    <instance_attributes id="files-parameters">
      <nvpair id="files-device" name="device" value="/dev/sdb1"/>
      <nvpair id="files-directory" name="directory" value="/srv"/>
      <nvpair id="files-fstype" name="fstype" value="xfs"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

fn check(cx: &mut Context<'_>) {
    if !cx.hosts.is_empty() {
        let found = [
            mounts::in_fstab(cx),
            mounts::in_units(cx),
            lvm::volume_groups(cx),
            drbd_primaries(cx),
            units::enabled(cx),
            units::required(cx),
        ];
        cx.report_distinct(found.concat());
    }
}

fn drbd_primaries(cx: &Context<'_>) -> Vec<Finding> {
    let found = drbd_resources(cx)
        .into_iter()
        .filter_map(|(resource, manager)| {
            let (file, option) = resource.option("become-primary-on")?;
            let name = resource.name();
            let message = format!(
                "the DRBD service promotes {} when it starts, but the cluster manages it",
                quote_value(name)
            );
            Some(
                Finding::on_host(name, (file, option.keyword.span), message)
                    .managed_by(manager?)
                    .help("remove `become-primary-on`"),
            )
        });
    found.collect()
}
