//! `host-starts-cluster-resource`: a node starts or mounts by itself what the cluster manages

use cib_model::cluster::{ManagedStorage, Manager, SharedStorage, VolumeAccess, VolumeGroup};
use cib_model::host::{LvmConf, Mount};
use cib_model::input::{OnHost, Unit};
use cib_model::text::quote_value;
use cib_model::{Cluster, Span, Version};
use foldhash::HashMap;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;
use crate::shared::host::{CLUSTER_UNITS, drbd_resources, is_cloned};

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

/// The Pacemaker release of RHEL 8.5, whose guides turn off automatic activation in the volume group instead of in `lvm.conf`.
const RED_HAT_USES_FLAG_SINCE: Version = Version::new(2, 1, 0);

fn check(cx: &mut Context<'_>) {
    if !cx.hosts.is_empty() {
        let found = [
            mounts(cx),
            mount_units(cx),
            volume_groups(cx),
            drbd_primaries(cx),
            enabled_units(cx),
            required_units(cx),
        ];
        cx.report_distinct(found.concat());
    }
}

fn mounts(cx: &Context<'_>) -> Vec<Finding> {
    let cluster = cx.cluster;
    let storage = cluster.managed_storage();
    let mut drbd = HashMap::default();
    for (resource, manager) in drbd_resources(cx) {
        for volume in resource.section.volumes() {
            let paths = volume
                .minor
                .map(|it| format!("/dev/drbd{}", it.0))
                .into_iter()
                .chain(volume.disk.map(|it| it.text.to_owned()));
            drbd.extend(paths.map(|path| (path, manager)));
        }
    }
    let any_drbd = cluster
        .drbd_primitives()
        .next()
        .map(|(it, name)| (it, name.value.span()));
    let locks = cluster
        .shared_storage()
        .find(|it| it.1 == SharedStorage::LockManager)
        .map(|(it, _)| (it, it.span()));
    let mounts = cx.hosts.mounts.iter().filter(|it| it.it.is_automatic());
    let found = mounts.filter_map(
        |OnHost {
             file, it: mount, ..
         }| {
            let device = mount.device.text;
            let needed = drbd
                .get(device)
                .copied()
                .unwrap_or(any_drbd.filter(|_| is_drbd_device(device)));
            let needed = needed.or(locks.filter(|_| mount.fstype.text == "gfs2"));
            let (span, manager, problem) = mount_conflict(&storage, mount, needed)?;
            let message = format!(
                "`fstab` mounts {} outside of the cluster, {problem}",
                quote_value(mount.directory.text)
            );
            let finding = Finding::on_host(mount.directory.text, (*file, span), message);
            Some(finding.managed_by(manager).help(
                "remove the line, or use `noauto` without an `x-systemd` option that mounts it",
            ))
        },
    );
    found.collect()
}

fn mount_units(cx: &Context<'_>) -> Vec<Finding> {
    let storage = cx.cluster.managed_storage();
    let found = cx.hosts.units.iter().filter_map(|unit| {
        let (file, place) = unit.settings("[Mount]", &["Where"]).next_back()?;
        let (manager, _) = storage
            .directory(place.value.text)
            .filter(|it| it.1 && starts_at_boot(cx, unit))?;
        let message = format!(
            "{} mounts {} outside of the cluster, but {} manages it",
            quote_value(&unit.name),
            quote_value(place.value.text),
            quote_value(manager.0.id())
        );
        Some(
            Finding::on_host(&unit.name, (file.file, place.value.span), message)
                .managed_by(manager)
                .help(format!("disable {} on all nodes", quote_value(&unit.name))),
        )
    });
    found.collect()
}

/// Returns whether a unit is enabled or, if its state is not known, is written to be.
fn starts_at_boot(cx: &Context<'_>, unit: &Unit<'_>) -> bool {
    match cx
        .hosts
        .unit_states
        .iter()
        .find(|it| it.it.unit == unit.name)
    {
        Some(known) => known.it.state.text == "enabled",
        None => unit.settings("[Install]", &["WantedBy"]).next().is_some(),
    }
}

fn is_drbd_device(path: &str) -> bool {
    path.starts_with("/dev/drbd/")
        || path
            .strip_prefix("/dev/drbd")
            .is_some_and(|it| it.parse::<u32>().is_ok())
}

/// `needed` is a resource other than a mount or volume group that the file system needs.
fn mount_conflict<'v, 'c>(
    storage: &ManagedStorage<'v, 'c>,
    mount: &Mount<'_>,
    needed: Option<Manager<'v, 'c>>,
) -> Option<(Span, Manager<'v, 'c>, String)> {
    let id = |manager: Manager<'_, '_>| quote_value(manager.0.id());
    let (directory, device) = (storage.directory(&mount.path()), mount.device);
    if let Some((manager, true)) = directory {
        return Some((
            mount.directory.span,
            manager,
            format!(
                "but {} manages it: it is mounted on every node that boots",
                id(manager)
            ),
        ));
    }
    if let Some(manager) = storage.device(device.text) {
        return Some((
            device.span,
            manager,
            format!(
                "but {} mounts the same device: two nodes can write to it",
                id(manager)
            ),
        ));
    }
    let source = storage.directory(device.text).map(|it| it.0);
    if let Some(manager) = storage.volume_group(device.text).or(needed).or(source) {
        return Some((
            device.span,
            manager,
            format!("but it needs {}, which does not run at boot", id(manager)),
        ));
    }
    let (manager, _) = directory?;
    Some((
        mount.directory.span,
        manager,
        format!(
            "but {} mounts a directory above it, and hides it",
            id(manager)
        ),
    ))
}

fn volume_groups(cx: &Context<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    if cx.hosts.lvm.is_empty() {
        return found;
    }
    let (cluster, order, drbd) = (cx.cluster, cx.cluster.start_order(), drbd_resources(cx));
    for group in cluster.volume_groups() {
        let below = drbd
            .iter()
            .filter(|(_, manager)| manager.is_some_and(|it| order.follows(it.0, group.resource)));
        let disks: Vec<_> = below
            .flat_map(|it| it.0.section.volumes())
            .filter_map(|it| Some(it.disk?.text))
            .collect();
        for conf in &cx.hosts.lvm {
            let findings = [
                automatic_activation(cx, conf, &group),
                visible_backing_disk(cx, conf, &group, &disks),
            ];
            found.extend(
                findings
                    .into_iter()
                    .flatten()
                    .map(|it| it.managed_by((group.resource, group.name.value.span()))),
            );
        }
    }
    found
}

fn automatic_activation<'c>(
    cx: &Context<'c>,
    conf: &'c OnHost<'c, LvmConf<'c>>,
    group: &VolumeGroup<'_, 'c>,
) -> Option<Finding> {
    const KEY: &str = "auto_activation_volume_list";
    let setting = |section, key| cx.hosts.lvm_setting(conf, section, key);
    let has_locks = setting("global", "locking_type").is_some_and(|it| it.1.text() == "3");
    if !matches!(
        group.access,
        VolumeAccess::SystemId | VolumeAccess::Unprotected
    ) || has_locks
        || is_cloned(cx.cluster, group.resource)
    {
        return None;
    }
    let name = group.name.value.as_str();
    let (group_name, id) = (quote_value(name), quote_value(group.resource.id()));
    if let Some((file, list)) = setting("activation", KEY) {
        let entry = list
            .values
            .iter()
            .find(|it| it.text.split('/').next() == Some(name))?;
        let message = format!(
            "the node activates {group_name} at boot, but {id} manages it: it can be active on two nodes"
        );
        return Some(
            Finding::on_host(name, (file, entry.span), message)
                .help(format!("remove {group_name} from `{KEY}`")),
        );
    }
    let span = conf
        .it
        .place_for("activation", KEY)
        .filter(|_| setting("activation", "volume_list").is_none())?;
    let message = format!(
        "`{KEY}` is not set, so LVM can activate {group_name} at boot, but {id} manages it"
    );
    let help = format!(
        "list only the local volume groups in `{KEY}`, or run `vgchange --setautoactivation n`"
    );
    Some(
        Finding::on_host(name, (conf.file, span), message)
            .severity(severity_without_setting(cx.cluster))
            .help(help),
    )
}

/// Red Hat's releases keep the automatic activation and the list of devices outside of `lvm.conf`.
fn severity_without_setting(cluster: &Cluster<'_>) -> Severity {
    let is_red_hat = cluster
        .option("dc-version")
        .is_some_and(|it| it.value.as_str().contains(".el"));
    if is_red_hat && cluster.version >= RED_HAT_USES_FLAG_SINCE {
        Severity::Info
    } else {
        Severity::Warning
    }
}

/// Returns a finding if LVM can find a volume group on the backing disks of DRBD too.
fn visible_backing_disk<'c>(
    cx: &Context<'c>,
    conf: &'c OnHost<'c, LvmConf<'c>>,
    group: &VolumeGroup<'_, 'c>,
    disks: &[&str],
) -> Option<Finding> {
    let setting = |key| cx.hosts.lvm_setting(conf, "devices", key);
    let is_on = |key| setting(key).is_some_and(|it| it.1.text() == "1");
    let filters: Vec<_> = ["global_filter", "filter"]
        .into_iter()
        .filter_map(setting)
        .collect();
    // LVM does not look into logical volumes by default.
    let is_scanned = |disk: &str| {
        is_on("scan_lvs") || disk.matches('/').count() == 2 || disk.starts_with("/dev/disk/")
    };
    let disk = disks
        .iter()
        .find(|disk| is_scanned(disk) && filters.iter().all(|it| it.1.accepts(disk)));
    let disk = disk.filter(|_| !is_on("use_devicesfile"))?;
    let (location, severity) = match filters.first() {
        Some((file, filter)) => ((*file, filter.key.span), Severity::Warning),
        None => (
            (conf.file, conf.it.place_for("devices", "filter")?),
            severity_without_setting(cx.cluster),
        ),
    };
    let name = group.name.value.as_str();
    let message = format!(
        "no LVM filter rejects {}, the backing disk of DRBD: LVM can activate {} there, and DRBD cannot attach the disk",
        quote_value(disk),
        quote_value(name)
    );
    Some(
        Finding::on_host(name, location, message)
            .severity(severity)
            .help("reject the disk in `global_filter`"),
    )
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

/// A service that runs on all nodes anyway only starts too early.
fn unit_severity<'c>(cluster: &Cluster<'c>, (primitive, _): Manager<'_, 'c>) -> Severity {
    if primitive.class() != "ocf" && is_cloned(cluster, primitive) {
        Severity::Info
    } else {
        Severity::Warning
    }
}

fn enabled_units(cx: &Context<'_>) -> Vec<Finding> {
    let units = cx.cluster.managed_units();
    let enabled = cx
        .hosts
        .unit_states
        .iter()
        .filter(|it| it.it.state.text == "enabled");
    let found = enabled.filter_map(|OnHost { file, it, .. }| {
        // A socket starts its service at the first connection.
        let service = || units.get(&format!("{}.service", it.unit.strip_suffix(".socket")?));
        let manager = *units.get(&it.unit).or_else(service)?;
        let (unit, id) = (quote_value(&it.unit), quote_value(manager.0.id()));
        let message = format!("{unit} is enabled, but {id} manages it: every node that boots starts it outside of the cluster");
        let finding = Finding::on_host(&it.unit, (*file, it.state.span), message).severity(unit_severity(cx.cluster, manager));
        Some(finding.managed_by(manager).help(format!("disable {unit} on all nodes")))
    });
    found.collect()
}

/// Finds the units that make systemd start a managed unit.
fn required_units(cx: &Context<'_>) -> Vec<Finding> {
    let (units, order) = (cx.cluster.managed_units(), cx.cluster.start_order());
    let mut found = Vec::new();
    for unit in &cx.hosts.units {
        let instance = || {
            let prefix = unit
                .name
                .strip_suffix(".service")
                .filter(|it| it.ends_with('@'))?;
            let (name, manager) = units.range(prefix.to_owned()..).next()?;
            name.starts_with(prefix).then_some(manager)
        };
        let own = units.get(&unit.name).or_else(instance);
        if own.is_none() && !CLUSTER_UNITS.contains(&&*unit.name) && !starts_at_boot(cx, unit) {
            continue;
        }
        for (file, setting) in unit.settings("[Unit]", &["Requires", "Wants", "BindsTo", "Upholds"])
        {
            for word in setting.value.split(char::is_whitespace) {
                let manager = units
                    .get(word.text)
                    .filter(|it| !own.is_some_and(|own| order.follows(it.0, own.0)));
                let Some(&manager) = manager else {
                    continue;
                };
                let (name, needed) = (quote_value(&unit.name), quote_value(word.text));
                let message = format!(
                    "systemd starts {needed} together with {name}, but {} manages it",
                    quote_value(manager.0.id())
                );
                let finding = Finding::on_host(word.text, (file.file, word.span), message)
                    .severity(unit_severity(cx.cluster, manager));
                found.push(
                    finding
                        .managed_by(manager)
                        .help("replace the dependency with constraints in the cluster"),
                );
            }
        }
    }
    found
}
