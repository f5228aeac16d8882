//! Inspects the location constraints that ban a device from its target.

use cib_model::Cluster;
use cib_model::cib::{Attr, Location};
use cib_model::cluster::{LocationScore, PlacementScore};
use cib_model::internal::{is_plain_location, misplaced_ban};
use cib_model::value::Score;

use crate::base::ids;
use crate::base::membership::{Membership, node_or_assumed_member};
use crate::diagnostic::note::Note;
use crate::plan::device::Device;

/// Whether any constraint in the base bans the device from the node.
pub(crate) fn is_banned(cluster: &Cluster<'_>, device: &Device, node: &str) -> bool {
    existing_location_score(cluster, device, node).is_some_and(|placement| placement.is_banned())
}

/// Whether cib-gen created this constraint to ban the device from the node, regardless of its current score.
pub(crate) fn is_generated_ban(location: &Location<'_>, device: &Device, node: &str) -> bool {
    let banned = location.node.as_ref().map_or("", Attr::as_str);
    is_generated_ban_of(location, &device.id) && banned.eq_ignore_ascii_case(node)
}

/// Whether cib-gen created this constraint as a ban for the device with this id.
pub(crate) fn is_generated_ban_of(location: &Location<'_>, device: &str) -> bool {
    ids::is_ban_id(location.id(), device) && is_plain_location(location, device)
}

/// Returns the constraint that becomes the ban of a device from a node: cib-gen's own, or for an adopted device its
/// preference for that node, or its only ban.
pub(crate) fn constraint_to_reuse<'c>(
    cluster: &Cluster<'c>,
    device: &Device,
    node: &str,
) -> Option<&'c Location<'c>> {
    let is_adopted = device.foreign.is_some();
    let is_on_node = |location: &Location<'_>| {
        is_plain_location(location, &device.id)
            && location
                .node
                .as_ref()
                .is_some_and(|own| own.as_str().eq_ignore_ascii_case(node))
    };
    let mut locations = cluster.cib.locations();
    let own = locations.find(|location| {
        is_generated_ban(location, device, node) || (is_adopted && is_on_node(location))
    });
    if own.is_some() || !is_adopted || device.bans.len() > 1 {
        return own;
    }

    let (ban, _) = misplaced_ban(cluster, device.existing_device(cluster)?, node)?;
    // A merge removes cib-gen's own ban from another node.
    (!is_generated_ban_of(ban, &device.id)).then_some(ban)
}

/// Returns a note if the cluster has a single node, and a device is banned from it.
pub(in crate::plan) fn note_only_node(
    membership: &Membership<'_, '_>,
    devices: &[Device],
) -> Option<Note> {
    let node = devices.iter().flat_map(|device| &device.bans).next()?;
    (membership.count() == Some(1)).then(|| Note::OnlyNode { node: node.clone() })
}

/// Adds a note for each user constraint that prefers a node from which the device will be banned.
pub(in crate::plan) fn note_overruled_constraints(
    cluster: &Cluster<'_>,
    devices: &[Device],
    notes: &mut Vec<Note>,
) {
    let bans = devices.iter();
    let bans = bans.flat_map(|device| device.bans.iter().map(move |node| (device, node)));
    for (device, node) in bans {
        let Some(placement) =
            existing_location_score(cluster, device, node).filter(|own| !own.is_banned())
        else {
            continue;
        };

        let reused = constraint_to_reuse(cluster, device, node).map(Location::id);
        let draws = |reason: &&LocationScore<'_>| {
            reason.score > Some(Score::ZERO) && Some(reason.location.id()) != reused
        };
        let draws = placement.reasons.iter().filter(draws);
        notes.extend(draws.map(|reason| Note::BanOverrules {
            constraint: reason.location.id().to_owned(),
            device: device.id.clone(),
            node: node.clone(),
        }));
    }
}

/// Returns the location score of an existing device on a node.
fn existing_location_score<'c>(
    cluster: &Cluster<'c>,
    device: &Device,
    node: &str,
) -> Option<PlacementScore<'c>> {
    let own = device.existing_device(cluster)?;
    Some(cluster.placement(&own.resource, &node_or_assumed_member(cluster, node)))
}
