//! Compares the disks that fencing uses with those that have the data of resources.

use super::ordered::OrderGraph;
use super::providers::{SupplyIndex, requirements, supplies};
use crate::cib::Setting;
use crate::cluster::{
    Cluster, ClusterResource, FenceDevice, OrderAction, ResolvedPrimitive, is_filesystem,
};
use crate::facts::{self, Through};
use crate::host::disk_name::DiskName;
use crate::input::{FileId, HostFiles};
use crate::text::Span;
use crate::text::hash::HashSet;
use crate::value::placeholder;

/// A disk that a fence device or the settings of SBD name.
#[derive(Debug, Clone, Copy)]
pub struct DiskPath<'v, 'c> {
    /// The fence device, or `None` for `SBD_DEVICE`.
    pub device: Option<&'v FenceDevice<'c>>,
    /// The path as written.
    pub path: &'c str,
    /// The file that has the path.
    pub file: FileId,
    /// The span of the path.
    pub span: Span,
}

/// A disk with the data of a resource, which no other resource provides.
#[derive(Debug, Clone)]
pub struct DataDisk<'v, 'c> {
    /// The resource.
    pub resource: &'v ClusterResource<'c>,
    /// The normalized path.
    pub path: String,
    /// The parsed path.
    pub name: DiskName,
    /// The span of the path, or of the resource if its disks are in another file.
    pub span: Span,
}

/// A data disk that a node can still write to after it was fenced with reservations.
#[derive(Debug, Clone)]
pub struct UnguardedDisk<'v, 'c> {
    /// The disk.
    pub disk: DataDisk<'v, 'c>,
    /// The devices that can complete a fencing without this disk, each with its parameter `devices`.
    pub devices: Vec<(&'v FenceDevice<'c>, Setting<'c>)>,
}

/// Returns whether a device fences with SCSI reservations, as `fence_scsi` and `fence_mpath` do.
pub fn uses_reservations(device: &FenceDevice<'_>) -> bool {
    device
        .known
        .is_some_and(|agent| agent.storage && agent.through == Some(Through::Disk))
}

/// Returns the disks in the parameters of a device.
pub fn disks_of<'v, 'c>(
    cluster: &Cluster<'c>,
    device: &'v FenceDevice<'c>,
) -> Vec<DiskPath<'v, 'c>> {
    let Some(list) = disk_list(cluster, device) else {
        return Vec::new();
    };

    let mut disks = Vec::new();
    let mut start = 0;
    for path in list.value.as_str().split([',', ';', ' ']) {
        if !path.is_empty() {
            disks.push(DiskPath {
                device: Some(device),
                path,
                file: FileId::Cib,
                span: list.value.part(&(start..start + path.len())),
            });
        }
        start += path.len() + 1;
    }
    disks
}

fn disk_list<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<Setting<'c>> {
    device
        .known
        .filter(|agent| agent.through == Some(Through::Disk))?;
    let list = cluster.endpoint(device)?.setting;
    (!placeholder::is_unknown(list.value.as_str())).then_some(list)
}

/// Returns the disks of SBD: those of the fence devices, then those that only the files of the nodes name.
pub fn sbd_disks<'v, 'c>(cluster: &'v Cluster<'c>, hosts: &HostFiles<'c>) -> Vec<DiskPath<'v, 'c>> {
    let devices = cluster.sbd_fence_devices();
    let mut disks: Vec<_> = devices
        .flat_map(|device| disks_of(cluster, device))
        .collect();
    if hosts.sbd.is_empty() || !cluster.uses_sbd(hosts) {
        return disks;
    }

    let mut seen: HashSet<_> = disks.iter().map(|disk| disk.path).collect();
    for config in &hosts.sbd {
        for word in config.devices() {
            if !word.is_unknown() && seen.insert(word.text) {
                disks.push(DiskPath {
                    device: None,
                    path: word.text,
                    file: config.file,
                    span: word.span,
                });
            }
        }
    }
    disks
}

/// Returns the disks that resources mount, encrypt, export or give to a guest.
pub fn data_disks<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<DataDisk<'v, 'c>> {
    let supplies = supplies(cluster);
    let requirements = requirements(cluster);
    let index = SupplyIndex::new(&supplies, &requirements);

    let mut disks = Vec::new();
    for requirement in &requirements {
        if requirement.thing == facts::DEVICE
            && !placeholder::is_unknown(&requirement.value)
            && index.providers(requirement).is_empty()
            && let Some(name) = DiskName::parse(&requirement.value)
        {
            let resource = requirement.dependent;
            disks.push(DataDisk {
                resource,
                path: requirement.value.clone(),
                name,
                span: requirement
                    .named
                    .map_or(resource.span(), |setting| setting.value.span()),
            });
        }
    }
    disks
}

/// Returns the disks that the cluster mounts for writing by their world-wide id, whatever other clusters do.
///
/// This leaves out a mount that is stopped or needs a ticket, or that has to start after such a resource.
pub fn world_wide_mounts<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<DataDisk<'v, 'c>> {
    let mut disks = Vec::new();
    for primitive in cluster.primitives() {
        if is_filesystem(primitive)
            && !is_read_only(primitive)
            && let Some(device) = primitive.parameter("device")
            && !device.conditional
            && let Some(name) = DiskName::parse(device.value.as_str())
            && name.world_wide_id().is_some()
            && let Some(resource) = cluster.resource(primitive.id())
        {
            disks.push(DataDisk {
                resource,
                path: device.value.as_str().to_owned(),
                name,
                span: device.value.span(),
            });
        }
    }
    if disks.is_empty() || cluster.switched_on("stop-all-resources").is_some() {
        return Vec::new();
    }

    let orders = OrderGraph::new(cluster);
    for primitive in cluster.primitives() {
        if (cluster.is_stopped(primitive).is_some() || cluster.needs_ticket(primitive))
            && let Some(held) = cluster.resource(primitive.id())
        {
            disks.retain(|disk| {
                let [first, then] = [held, disk.resource].map(|it| (it.at, OrderAction::Start));
                first != then && orders.is_before(first, then, true) != Some(true)
            });
        }
    }
    disks
}

/// Returns the shared data disks that a level, or a device without levels, leaves writable for a fenced node.
pub fn unguarded_disks<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<UnguardedDisk<'v, 'c>> {
    let groups = reservation_groups(cluster);
    if groups.is_empty() || cluster.fencing_enabled() == Some(false) {
        return Vec::new();
    }

    let mut unguarded = Vec::new();
    for disk in data_disks(cluster) {
        if !is_written_by_several_nodes(cluster, disk.resource) {
            continue;
        }

        let mut devices = Vec::new();
        let mut seen = HashSet::default();
        for group in &groups {
            if group
                .disks
                .iter()
                .all(|guarded| disk.name.is_outside(guarded))
            {
                let members = group.devices.iter().copied();
                devices.extend(members.filter(|(device, _)| seen.insert(device.id())));
            }
        }

        if !devices.is_empty() {
            unguarded.push(UnguardedDisk { disk, devices });
        }
    }
    unguarded
}

/// Returns the network mounts that fail over, each with a device that completes a fencing with reservations alone.
pub fn unguarded_exports<'v, 'c>(
    cluster: &'v Cluster<'c>,
) -> Vec<(&'v ResolvedPrimitive<'c>, &'v FenceDevice<'c>)> {
    let groups = reservation_groups(cluster);
    let device = groups.first().and_then(|group| group.devices.first());
    let Some((device, _)) = device.filter(|_| cluster.fencing_enabled() != Some(false)) else {
        return Vec::new();
    };
    let fails_over = |resource| {
        !cluster.outermost(resource).is_clone() && is_written_by_several_nodes(cluster, resource)
    };
    let mounts = cluster.primitives().iter().filter(|primitive| {
        primitive.is_network_mount() && cluster.resource(primitive.id()).is_some_and(fails_over)
    });
    mounts.map(|mount| (mount, *device)).collect()
}

/// Returns whether different nodes write to the disk of a resource. A clone of a local file system has one on each node.
fn is_written_by_several_nodes<'c>(cluster: &Cluster<'c>, resource: &ClusterResource<'c>) -> bool {
    let Some(primitive) = cluster.resolved(resource) else {
        return false;
    };
    let is_local =
        cluster.outermost(resource).is_clone() && cluster.local_filesystem(primitive).is_some();
    !is_local && !is_read_only(primitive)
}

fn is_read_only(primitive: &ResolvedPrimitive<'_>) -> bool {
    let options = primitive.parameter("options");
    let options = options.map_or("", |setting| setting.value.as_str());
    options.split(',').any(|option| option == "ro")
}

/// Devices that together complete a fencing with reservations alone.
struct ReservationGroup<'v, 'c> {
    devices: Vec<(&'v FenceDevice<'c>, Setting<'c>)>,
    disks: Vec<DiskName>,
}

/// Returns the levels that only remove keys, and the devices outside of levels, of which the fencer uses any one.
fn reservation_groups<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<ReservationGroup<'v, 'c>> {
    let mut groups = Vec::new();
    for device in cluster.fence_devices() {
        if !uses_reservations(device)
            || cluster.is_stopped(&device.resource).is_some()
            || cluster.is_outside_topology(device)
        {
            continue;
        }

        let levels = cluster.levels_with(device);
        if levels.is_empty() {
            groups.extend(ReservationGroup::new(cluster, [Some(device)]));
        }

        for level in levels {
            let members = level
                .device_names()
                .map(|(name, _)| cluster.fence_device(name));
            groups.extend(ReservationGroup::new(cluster, members));
        }
    }
    groups
}

impl<'v, 'c> ReservationGroup<'v, 'c> {
    /// Returns `None` if a device is unknown, stops the node, or does not list its disks.
    fn new(
        cluster: &Cluster<'c>,
        members: impl IntoIterator<Item = Option<&'v FenceDevice<'c>>>,
    ) -> Option<Self> {
        let mut devices = Vec::new();
        let mut disks = Vec::new();
        for member in members {
            let device = member?;
            if device.known?.heuristic {
                continue;
            }
            if !uses_reservations(device) {
                return None;
            }

            devices.push((device, disk_list(cluster, device)?));
            for disk in disks_of(cluster, device) {
                disks.push(DiskName::parse(disk.path)?);
            }
        }
        (!disks.is_empty()).then_some(Self { devices, disks })
    }
}
