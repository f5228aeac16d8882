//! Allows the devices on the nodes of an opt-in cluster (`symmetric-cluster=false`). There, a node can neither run nor
//! use a device without a location constraint.

use cib_model::Cluster;
use cib_model::cib::{Attr, Location};
use cib_model::cluster::LocationScore;
use cib_model::value::Score;

use crate::base::ids;
use crate::base::membership::{Membership, node_or_assumed_member};
use crate::plan::delay::member_names;
use crate::plan::device::Device;

/// Sets the nodes on which each device needs a new constraint. `merged` must contain the devices, because a
/// constraint with `rsc-pattern` can also apply to a new one.
pub(crate) fn plan_opt_ins(
    devices: &mut [Device],
    membership: &Membership<'_, '_>,
    merged: &Cluster<'_>,
) {
    let members = member_names(membership, devices);
    for device in devices {
        device.opt_ins = missing_nodes(device, &members, merged);
    }
}

/// Returns the members for which no constraint decides whether they may run the device. Returns none if the user's
/// constraints already allow enough nodes to fence all its targets.
fn missing_nodes(device: &Device, members: &[String], merged: &Cluster<'_>) -> Vec<String> {
    let Some(own) = merged.fence_device(&device.id) else {
        return Vec::new();
    };

    let is_users_choice = |reason: &LocationScore<'_>| {
        reason.score >= Some(Score::ZERO) && generated_node(reason.location, &device.id).is_none()
    };

    let mut chosen = Vec::new();
    let mut missing = Vec::new();
    for node in members {
        let placement = merged.placement(&own.resource, &node_or_assumed_member(merged, node));
        let mut reasons = placement.reasons.iter();
        if reasons.clone().all(|reason| reason.score.is_none()) {
            missing.push(node.clone());
        } else if placement.is_allowed() != Some(false) && reasons.any(is_users_choice) {
            chosen.push(node);
        }
    }

    let mut targets = device.targets.iter();
    if targets.all(|target| {
        chosen
            .iter()
            .any(|node| !node.eq_ignore_ascii_case(&target.node))
    }) {
        return Vec::new();
    }
    missing
}

/// Returns the constraint's node if cib-gen created the constraint to allow the device with this id there.
pub(crate) fn generated_node<'c>(location: &'c Location<'_>, device: &str) -> Option<&'c str> {
    let node = location.node.as_ref()?.as_str();
    let is_generated = location.rsc.as_ref().map(Attr::as_str) == Some(device)
        && location.score.as_ref()?.get() == Ok(Score::ZERO)
        && ids::is_numbered_id(
            location.id.as_ref()?.as_str(),
            &ids::opt_in_id(device, node),
        );
    is_generated.then_some(node)
}
