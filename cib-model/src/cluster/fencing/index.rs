//! Looks up fence devices by id and by target.

mod by_target;

use std::ops::Range;
use std::sync::OnceLock;

use by_target::DevicesByTarget;

use super::device::machines::PlugTable;
use super::{Connection, FenceDevice, Targets};
use crate::cluster::Cluster;
use crate::text::hash::{HashMap, HashSet};

/// An index of the fence devices by id, target and state. Its values are indexes into the device list.
#[derive(Debug, Default)]
pub(crate) struct DeviceIndex<'c> {
    by_id: HashMap<&'c str, usize>,
    by_target: DevicesByTarget<'c>,
    targeting_any: Vec<usize>,
    /// The devices whose targets are known only at run time.
    unknown: Vec<usize>,
    stopped: HashSet<usize>,
    /// The first device that uses the agent `fence_watchdog`.
    watchdog: Option<usize>,
    /// The cached result of [`Cluster::connection`] for each device.
    pub(super) connections: Vec<OnceLock<Connection>>,
    /// The cached range of the host in the `hypervisor_uri` of each device.
    pub(super) uri_hosts: Vec<OnceLock<Option<Range<usize>>>>,
    /// The plugs of each device.
    pub(super) plugs: Vec<PlugTable<'c>>,
}

impl<'c> DeviceIndex<'c> {
    pub(crate) fn new(cluster: &Cluster<'c>) -> Self {
        let mut device_index = Self {
            by_target: DevicesByTarget::new(&cluster.devices, cluster.nodes.all().len()),
            connections: vec![OnceLock::new(); cluster.devices.len()],
            uri_hosts: vec![OnceLock::new(); cluster.devices.len()],
            ..Self::default()
        };
        device_index.by_id.reserve(cluster.devices.len());

        for (at, device) in cluster.devices.iter().enumerate() {
            device_index.by_id.entry(device.id()).or_insert(at);
            device_index.plugs.push(PlugTable::new(cluster, device));
            if cluster.is_stopped(&device.resource).is_some() {
                device_index.stopped.insert(at);
            }
            if device.agent() == "fence_watchdog" {
                device_index.watchdog.get_or_insert(at);
            }
            match &device.targets {
                Targets::Known(_) => {}
                Targets::Any => device_index.targeting_any.push(at),
                Targets::Unknown => device_index.unknown.push(at),
            }
        }
        device_index
    }

    /// Returns the indexes of the devices that are known to target this node.
    fn targeting(&self, node: &str) -> impl Iterator<Item = usize> {
        let targeting_any = self.targeting_any.iter().copied();
        self.by_target.devices(node).chain(targeting_any)
    }

    /// Returns the indexes of the enabled devices that target this node, or `None` if an enabled device has unknown
    /// targets.
    fn enabled_targeting(&self, node: &str) -> Option<impl Iterator<Item = usize>> {
        let is_started = |at: &usize| !self.stopped.contains(at);
        let are_known = !self.unknown.iter().any(is_started);
        are_known.then(|| self.targeting(node).filter(is_started))
    }
}

/// # Fencing: devices by target
impl<'c> Cluster<'c> {
    /// Returns the devices that target this node and are not configured to be stopped, or `None` if an enabled device
    /// has unknown targets.
    pub fn devices_for(&self, node: &str) -> Option<Vec<&FenceDevice<'c>>> {
        Some(self.devices_by_indexes(self.device_index.enabled_targeting(node)?.collect()))
    }

    /// Returns whether [`Cluster::devices_for`] would find any device.
    pub fn has_device_for(&self, node: &str) -> Option<bool> {
        Some(self.device_index.enabled_targeting(node)?.next().is_some())
    }

    /// Returns whether all known device targets, and all plugs in `pcmk_host_map`, are node names. Each distinct name
    /// is looked up once.
    pub fn devices_name_only_nodes(&self) -> bool {
        let mut names = self.device_index.by_target.names();
        names.all(|name| self.node(name).is_some())
    }

    /// Returns the devices that target this node or have unknown targets, including stopped ones.
    pub(super) fn possible_devices_for(&self, node: &str) -> Vec<&FenceDevice<'c>> {
        let unknown = self.device_index.unknown.iter().copied();
        self.devices_by_indexes(self.device_index.targeting(node).chain(unknown).collect())
    }

    /// Like [`Cluster::possible_devices_for`], but lazy and unsorted, for callers that stop at the first match.
    pub(super) fn iter_possible_devices(
        &self,
        node: &str,
    ) -> impl Iterator<Item = &FenceDevice<'c>> {
        let unknown = self
            .device_index
            .unknown
            .iter()
            .filter_map(|index| self.devices.get(*index));
        self.devices_known_to_target(node).chain(unknown)
    }

    /// Returns the devices that are known to target this node, including stopped ones.
    pub fn devices_known_to_target(&self, node: &str) -> impl Iterator<Item = &FenceDevice<'c>> {
        let indexes = self.device_index.targeting(node);
        indexes.filter_map(|at| self.devices.get(at))
    }

    /// Returns the `fence_watchdog` device, which limits watchdog fencing to its targets.
    pub(super) fn watchdog_device(&self) -> Option<&FenceDevice<'c>> {
        self.devices.get(self.device_index.watchdog?)
    }

    /// Returns the devices with these indexes, in document order.
    fn devices_by_indexes(&self, mut indexes: Vec<usize>) -> Vec<&FenceDevice<'c>> {
        indexes.sort_unstable();
        let devices = indexes.into_iter().filter_map(|at| self.devices.get(at));
        devices.collect()
    }

    /// Returns the index of the device with this id.
    pub(super) fn device_index_by_id(&self, id: &str) -> Option<usize> {
        self.device_index.by_id.get(id).copied()
    }

    /// Returns the index of a device from its address, or `None` if the reference points to a clone of it.
    pub(super) fn index_of_device(&self, device: &FenceDevice<'c>) -> Option<usize> {
        let offset = std::ptr::from_ref(device)
            .addr()
            .checked_sub(self.devices.as_ptr().addr())?;
        let at = offset / size_of::<FenceDevice<'_>>();
        std::ptr::eq(self.devices.get(at)?, device).then_some(at)
    }

    /// Like [`FenceDevice::can_fence`], but uses the index instead of scanning the device's targets.
    pub(super) fn can_be_fenced_by(&self, node: &str, device: &FenceDevice<'c>) -> Option<bool> {
        let at = self.index_of_device(device);
        match (&device.targets, at) {
            (Targets::Known(_), Some(at)) => {
                Some(self.device_index.by_target.device_lists_node(node, at))
            }
            _ => device.can_fence(node),
        }
    }
}
