//! Devices found by their names and their targets.

mod by_target;

use std::sync::OnceLock;

use by_target::ByTarget;

use super::{Connection, FenceDevice, Targets};
use crate::cluster::Cluster;
use crate::text::hash::{HashMap, HashSet};

/// Which devices can be used against whom.
#[derive(Debug, Default)]
pub(crate) struct Usable<'c> {
    by_id: HashMap<&'c str, usize>,
    by_target: ByTarget<'c>,
    against_any: Vec<usize>,
    /// Those of which only the agent can tell.
    unknown: Vec<usize>,
    stopped: HashSet<usize>,
    /// The first of the agent `fence_watchdog`.
    watchdog: Option<usize>,
    /// The cached result of [`Cluster::connection`] for each device.
    pub(super) connections: Vec<OnceLock<Connection>>,
}

impl<'c> Usable<'c> {
    pub(crate) fn new(cluster: &Cluster<'c>) -> Self {
        let mut usable = Self {
            by_target: ByTarget::new(&cluster.devices, cluster.nodes.all().len()),
            connections: vec![OnceLock::new(); cluster.devices.len()],
            ..Self::default()
        };
        usable.by_id.reserve(cluster.devices.len());
        for (at, device) in cluster.devices.iter().enumerate() {
            usable.by_id.entry(device.id()).or_insert(at);
            if cluster.is_stopped(&device.resource).is_some() {
                usable.stopped.insert(at);
            }
            if device.agent() == "fence_watchdog" {
                usable.watchdog.get_or_insert(at);
            }
            match &device.targets {
                Targets::Known(_) => {}
                Targets::Any => usable.against_any.push(at),
                Targets::Unknown => usable.unknown.push(at),
            }
        }
        usable
    }

    /// The places of the devices that are known to be for this node.
    fn against(&self, node: &str) -> impl Iterator<Item = usize> {
        let against_any = self.against_any.iter().copied();
        self.by_target.devices(node).chain(against_any)
    }

    /// Those of them that are not told to stay stopped. None where the targets of such a device are not known.
    fn started_against(&self, node: &str) -> Option<impl Iterator<Item = usize>> {
        let is_started = |at: &usize| !self.stopped.contains(at);
        let are_known = !self.unknown.iter().any(is_started);
        are_known.then(|| self.against(node).filter(is_started))
    }
}

impl<'c> Cluster<'c> {
    /// The devices that can be used against this node: it is a target of theirs, and they are not told to stay
    /// stopped. None where some device's targets are not known.
    pub fn devices_for(&self, node: &str) -> Option<Vec<&FenceDevice<'c>>> {
        Some(self.devices_at(self.usable.started_against(node)?.collect()))
    }

    /// Whether [`Cluster::devices_for`] has any.
    pub fn has_device_for(&self, node: &str) -> Option<bool> {
        Some(self.usable.started_against(node)?.next().is_some())
    }

    /// Whether all known targets of devices, and all plugs of `pcmk_host_map`, are nodes. Each name is looked up once, however many
    /// devices have it.
    pub fn devices_name_only_nodes(&self) -> bool {
        let mut names = self.usable.by_target.names();
        names.all(|name| self.node(name).is_some())
    }

    /// The devices that can fence this node or might, those that are told to stay stopped included.
    pub(super) fn devices_meant_for(&self, node: &str) -> Vec<&FenceDevice<'c>> {
        let unknown = self.usable.unknown.iter().copied();
        self.devices_at(self.usable.against(node).chain(unknown).collect())
    }

    /// The devices of [`Cluster::devices_meant_for`] in any order, for callers that stop at the first match.
    pub(super) fn candidates_for(&self, node: &str) -> impl Iterator<Item = &FenceDevice<'c>> {
        let unknown = self.usable.unknown.iter();
        let unknown = unknown.filter_map(|index| self.devices.get(*index));
        self.devices_known_for(node).chain(unknown)
    }

    /// The devices that can fence this node for sure, those that are told to stay stopped included.
    pub(super) fn devices_known_for(&self, node: &str) -> impl Iterator<Item = &FenceDevice<'c>> {
        let places = self.usable.against(node);
        places.filter_map(|at| self.devices.get(at))
    }

    /// The device that limits watchdog fencing to its targets.
    pub(super) fn watchdog_device(&self) -> Option<&FenceDevice<'c>> {
        self.devices.get(self.usable.watchdog?)
    }

    /// The devices at these places, in the order of the document.
    fn devices_at(&self, mut places: Vec<usize>) -> Vec<&FenceDevice<'c>> {
        places.sort_unstable();
        let devices = places.into_iter().filter_map(|at| self.devices.get(at));
        devices.collect()
    }

    /// The place of the device of that id among all devices.
    pub(super) fn device_at(&self, id: &str) -> Option<usize> {
        self.usable.by_id.get(id).copied()
    }

    /// The place of this very device among all devices; none for a copy.
    pub(super) fn place_of_device(&self, device: &FenceDevice<'c>) -> Option<usize> {
        let offset = std::ptr::from_ref(device)
            .addr()
            .checked_sub(self.devices.as_ptr().addr())?;
        let at = offset / size_of::<FenceDevice<'_>>();
        std::ptr::eq(self.devices.get(at)?, device).then_some(at)
    }

    /// [`FenceDevice::can_fence`], without a look at every target of the device.
    pub(super) fn can_be_fenced_by(&self, node: &str, device: &FenceDevice<'c>) -> Option<bool> {
        let at = self.place_of_device(device);
        match (&device.targets, at) {
            (Targets::Known(_), Some(at)) => Some(self.usable.by_target.has(node, at)),
            _ => device.can_fence(node),
        }
    }
}
