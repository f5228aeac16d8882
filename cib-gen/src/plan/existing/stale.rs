//! Finds stale devices, levels and location constraints: those that cib-gen created and the specification no longer needs.

use cib_model::Cluster;
use cib_model::cib::{Attr, FencingLevel, Location};
use cib_model::cluster::{FenceDevice, WATCHDOG};

use super::ownership::is_generated;
use crate::agent::Agent;
use crate::base::ids;
use crate::plan::device::{Device, is_planned};
use crate::plan::devices::opt_in;
use crate::plan::topology;
use crate::plan::topology::copies::lacks_original;
use crate::spec::Spec;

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

/// Returns the stale levels that cib-gen created. A level is stale if one of its devices is not planned for its node, as
/// after a move to another host, or if it is the last level of a node with a single device. Copied levels are stale once
/// a node that is not a guest has no others, and with `--prune` also if their original is gone.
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
        is_stale || (name == WATCHDOG && !(spec.has_watchdog() && is_for(node)))
    };
    let (mut gone, mut left): (Vec<_>, Vec<_>) = cluster.cib.fencing_levels().partition(|level| {
        let node = topology::level_target_or_empty(level);
        let is_ours =
            |name| is_needless(name, node) || planned.iter().any(|device| device.id == name);
        may_be_generated(level)
            && (topology::level_devices(level).any(|name| is_needless(name, node))
                || lacks_hypervisor(level, planned))
            && topology::level_devices(level).all(is_ours)
    });
    left.retain(|level| level.valid_index().is_some());
    if spec.prune {
        gone.extend(left.extract_if(.., |level| lacks_original(level, spec, cluster)));
    }
    gone.extend(left.iter().filter(|level| {
        let node = topology::level_target_or_empty(level);
        let mut node_levels = left.iter().filter(|it| topology::names_node(it, node));
        topology::is_copy(level) && !is_for(node) && node_levels.all(|it| topology::is_copy(it))
    }));

    for node in topology::guest_nodes(spec, planned) {
        let mut node_levels = left
            .iter()
            .filter(|level| topology::names_node(level, node));
        if let (Some(last), None) = (node_levels.next(), node_levels.next())
            && let [only] = topology::wanted_levels(spec, planned, node)
                .concat()
                .as_slice()
            && topology::is_generated_with_only(last, only)
        {
            gone.push(*last);
        }
    }
    gone
}

/// Whether a level has an id of cib-gen, or one that pcs or crmsh gives to the levels in cib-gen's commands.
fn may_be_generated(level: &FencingLevel<'_>) -> bool {
    let id = level.id();
    let node = topology::level_target_or_empty(level);
    let is_from_tool =
        !node.is_empty() && (id.starts_with("fl-") || ids::is_numbered_id(id, "fencing"));
    topology::is_generated(level, node)
        || (is_from_tool && topology::level_devices(level).all(|name| name != WATCHDOG))
}

/// Whether a level has some of the devices of a migrating guest, but not all.
fn lacks_hypervisor(level: &FencingLevel<'_>, planned: &[Device]) -> bool {
    let node = topology::level_target_or_empty(level);
    let is_listed = |device: &Device| topology::level_devices(level).any(|name| name == device.id);
    let mut devices = planned
        .iter()
        .filter(|device| device.is_for_migration && device.has_target(node));
    devices.clone().any(is_listed) && !devices.all(is_listed)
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
    let own = levels
        .iter()
        .filter(|level| !topology::level_devices(level).any(is_stale))
        .map(|level| level.id());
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

/// Whether the specification decides how a node is fenced: it is a guest, or its domain now belongs to one.
pub(crate) fn is_superseded(node: &str, spec: &Spec, cluster: &Cluster<'_>) -> bool {
    if spec.has_guest(node) {
        return true;
    }

    // After `old:vm1` has become `new:vm1`, fencing `old` would stop `new`.
    let mut devices = cluster.fence_devices().iter();
    devices.any(|device| {
        let Some(target) = device.target(node) else {
            return false;
        };

        let domain = cluster.plug(device, node).unwrap_or(target.name);
        spec.guests.iter().any(|guest| {
            let host = spec.hypervisor_of(guest).host();
            guest.domain == domain
                && Agent::named(device.agent()).is_some()
                && cluster
                    .endpoint(device)
                    .is_none_or(|endpoint| endpoint.host.eq_ignore_ascii_case(host))
        })
    })
}
