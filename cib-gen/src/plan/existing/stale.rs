//! Finds stale devices, levels and location constraints: those that cib-gen created and the specification no longer needs.

use cib_model::Cluster;
use cib_model::cib::{Attr, FencingLevel, Location};
use cib_model::cluster::{FenceDevice, WATCHDOG};

use crate::agent::Agent;
use crate::base::ids;
use crate::plan::device::{Device, is_planned};
use crate::plan::devices::opt_in;
use crate::plan::topology;
use crate::spec::{SBD_AGENT, SBD_NAME, Spec};

/// Returns the existing devices that cib-gen created and that are no longer planned.
pub(crate) fn stale_devices<'b, 'c>(
    cluster: &'b Cluster<'c>,
    planned: &[Device],
) -> Vec<&'b FenceDevice<'c>> {
    let devices = cluster.fence_devices().iter();
    let stale =
        devices.filter(|device| is_generated(device, cluster) && !is_planned(device, planned));
    stale.collect()
}

/// Returns the stale levels that cib-gen created. A level is stale if none of its devices is planned for its node, as
/// after a move to another host, or if it is the last level of a node with a single device. Copied levels are stale once
/// a node that is not a guest has no others.
pub(crate) fn stale_levels<'c>(
    spec: &Spec,
    cluster: &Cluster<'c>,
    planned: &[Device],
) -> Vec<&'c FencingLevel<'c>> {
    let stale = stale_devices(cluster, planned);
    let is_for = |node: &str| planned.iter().any(|device| device.has_target(node));
    let is_needless = |name: &str, node: &str| {
        if let Some(device) = planned.iter().find(|device| device.id == name) {
            return !device.has_target(node);
        }
        let is_stale = stale.iter().any(|device| device.id() == name);
        is_stale || name == WATCHDOG && !(spec.has_watchdog() && is_for(node))
    };
    let (mut gone, mut left): (Vec<_>, Vec<_>) = cluster.cib.fencing_levels().partition(|level| {
        let mut names = topology::level_devices(level);
        let node = topology::level_target_or_empty(level);
        topology::is_generated(level, node) && names.all(|name| is_needless(name, node))
    });
    left.retain(|level| level.valid_index().is_some());
    gone.extend(left.iter().filter(|level| {
        let node = topology::level_target_or_empty(level);
        let mut node_levels = left.iter().filter(|it| topology::names_node(it, node));
        topology::is_copy(level) && !is_for(node) && node_levels.all(|it| topology::is_copy(it))
    }));
    for node in topology::target_nodes(planned) {
        let mut node_levels = left
            .iter()
            .filter(|level| topology::names_node(level, node));
        if let (Some(last), None) = (node_levels.next(), node_levels.next())
            && let [only] = topology::wanted_devices(spec, planned, node).as_slice()
            && topology::is_generated_with_only(last, only)
        {
            gone.push(*last);
        }
    }
    gone
}

/// Returns the constraints that cib-gen created to allow a planned device on a node that has left the cluster, or that
/// the device is now banned from.
pub(crate) fn stale_opt_ins<'c>(
    cluster: &Cluster<'c>,
    planned: &[Device],
) -> Vec<&'c Location<'c>> {
    let is_stale = |location: &Location<'_>, device: &Device| {
        opt_in::generated_node(location, &device.id).is_some_and(|node| {
            let has_left = cluster.nodes().is_some() && cluster.node(node).is_none();
            has_left || device.bans.iter().any(|ban| ban.eq_ignore_ascii_case(node))
        })
    };
    let locations = cluster.cib.locations();
    let stale = locations.filter(|location| planned.iter().any(|it| is_stale(location, it)));
    stale.collect()
}

/// Returns the ids to report: the stale devices, the stale levels that do not use them, and the stale constraints.
pub(crate) fn reported_ids(
    devices: &[&FenceDevice<'_>],
    levels: &[&FencingLevel<'_>],
    opt_ins: &[&Location<'_>],
) -> Vec<String> {
    let is_stale = |name: &str| devices.iter().any(|device| device.id() == name);
    let own = levels.iter();
    let own = own.filter(|level| !topology::level_devices(level).any(is_stale));
    let own = own.map(|level| topology::level_id_or_empty(level));
    let opt_ins = opt_ins
        .iter()
        .filter_map(|it| it.id.as_ref().map(Attr::as_str));
    let all = devices
        .iter()
        .map(|device| device.id())
        .chain(own)
        .chain(opt_ins);
    all.map(str::to_owned).collect()
}

/// Whether cib-gen created the device: a plain primitive whose id is derived from its only guest or its host.
fn is_generated(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> bool {
    let resource = &device.resource;
    if resource.container.is_some() || resource.template.is_some() {
        return false;
    }
    if Agent::named(device.agent()).is_none() {
        return is_generated_second_level(device);
    }
    let mut only = device.only_target().into_iter();
    only.any(|only| ids::is_device_id(device.id(), only.name)) || is_named_for_host(device, cluster)
}

/// Whether the device has the ids that cib-gen gives to a hypervisor or SBD device.
fn is_generated_second_level(device: &FenceDevice<'_>) -> bool {
    let is_named = ids::is_host_device_id(device.id())
        || device.agent() == SBD_AGENT && ids::is_device_id(device.id(), SBD_NAME);
    is_named && has_generated_ids(device)
}

/// Whether the id is the one that cib-gen gives to the shared device of the host that it connects to.
pub(crate) fn is_named_for_host(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> bool {
    match Agent::named(device.agent()) {
        None => false,
        Some(Agent::Libvirt | Agent::Virsh) => cluster
            .endpoint(device)
            .is_some_and(|endpoint| ids::is_device_id(device.id(), &endpoint.host)),
        Some(Agent::Xvm | Agent::Virt) => has_generated_ids(device),
    }
}

/// Whether the device and its nvset have ids in cib-gen's format. Used if no parameter names the host.
fn has_generated_ids(device: &FenceDevice<'_>) -> bool {
    let mut sets = device.resource.primitive.instance_attributes.iter();
    ids::name_of_device_id(device.id()).is_some()
        && sets.any(|set| {
            let id = set.id.as_ref().map_or("", Attr::as_str);
            ids::is_part_id(id, device.id(), "params")
        })
}
