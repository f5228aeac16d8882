//! Volume groups that a node activates at boot.

use cib_model::cluster::{VolumeAccess, VolumeGroup};
use cib_model::host::LvmConf;
use cib_model::input::OnHost;
use cib_model::text::quote_value;
use cib_model::{Cluster, Version};

use crate::context::Context;
use crate::finding::Finding;
use crate::severity::Severity;
use crate::shared::host::{drbd_resources, is_cloned};

/// The Pacemaker release of RHEL 8.5, whose guides turn off automatic activation in the volume group instead of in `lvm.conf`.
const RED_HAT_USES_FLAG_SINCE: Version = Version::new(2, 1, 0);

/// Finds the settings of `lvm.conf` that let a node activate a managed volume group.
pub(super) fn volume_groups(cx: &Context<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    if cx.hosts.lvm.is_empty() {
        return found;
    }

    let cluster = cx.cluster;
    let order = cx.cluster.start_order();
    let drbd = drbd_resources(cx);

    for group in cluster.volume_groups() {
        let below = drbd.iter().filter(|(_, manager)| {
            manager.is_some_and(|(drbd, _)| order.follows(drbd, group.resource))
        });
        let disks: Vec<_> = below
            .flat_map(|(resource, _)| resource.section.volumes())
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
    let has_locks = setting("global", "locking_type").is_some_and(|(_, value)| value.text() == "3");
    if !matches!(
        group.access,
        VolumeAccess::SystemId | VolumeAccess::Unprotected
    ) || has_locks
        || is_cloned(cx.cluster, group.resource)
    {
        return None;
    }

    let name = group.name.value.as_str();
    let group_name = quote_value(name);
    let id = quote_value(group.resource.id());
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
    let is_on = |key| setting(key).is_some_and(|(_, value)| value.text() == "1");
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
        .find(|disk| is_scanned(disk) && filters.iter().all(|(_, filter)| filter.accepts(disk)));
    let disk = disk.filter(|_| !is_on("use_devicesfile"))?;
    let (location, severity) = match filters.first() {
        Some((file, filter)) => ((*file, filter.key.span), Severity::Warning),
        None => (
            (conf.file, conf.place_for("devices", "filter")?),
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
