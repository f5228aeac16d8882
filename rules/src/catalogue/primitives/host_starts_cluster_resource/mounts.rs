//! File systems that a node mounts at boot.

use cib_model::Span;
use cib_model::cluster::{ManagedStorage, Manager, SharedStorage};
use cib_model::host::Mount;
use cib_model::text::quote_value;
use foldhash::HashMap;

use super::units::starts_at_boot;
use crate::context::Context;
use crate::finding::Finding;
use crate::shared::host::drbd_resources;

/// Finds the lines of `fstab` that mount managed storage at boot.
pub(super) fn in_fstab(cx: &Context<'_>) -> Vec<Finding> {
    let cluster = cx.cluster;
    let storage = cluster.managed_storage();
    let mut drbd = HashMap::default();
    for (resource, manager) in drbd_resources(cx) {
        for volume in resource.section.volumes() {
            let paths = volume
                .minor
                .map(|(minor, _)| format!("/dev/drbd{minor}"))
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
        .find(|(_, kind)| *kind == SharedStorage::LockManager)
        .map(|(it, _)| (it, it.span()));
    let mounts = cx.hosts.mounts.iter().filter(|it| it.is_automatic());
    let found =
        mounts.filter_map(|mount| {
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
            let finding = Finding::on_host(mount.directory.text, (mount.file, span), message);
            Some(finding.managed_by(manager).help(
                "remove the line, or use `noauto` without an `x-systemd` option that mounts it",
            ))
        });
    found.collect()
}

/// Finds the mount units that mount a managed directory at boot.
pub(super) fn in_units(cx: &Context<'_>) -> Vec<Finding> {
    let storage = cx.cluster.managed_storage();
    let found = cx.hosts.units.iter().filter_map(|unit| {
        let (file, place) = unit.settings("[Mount]", &["Where"]).next_back()?;
        let (manager, _) = storage
            .directory(place.value.text)
            .filter(|&(_, is_exact)| is_exact && starts_at_boot(cx, unit))?;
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
    let id = |(resource, _): Manager<'_, '_>| quote_value(resource.id());
    let directory = storage.directory(&mount.path());
    let device = mount.device;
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

    let source = storage.directory(device.text).map(|(manager, _)| manager);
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
