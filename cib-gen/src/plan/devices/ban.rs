//! What keeps a device off the node that it fences.

use cib_model::Cluster;
use cib_model::cib::{Attr, Location};
use cib_model::cluster::{LocationScore, PlacementScore};
use cib_model::value::Score;

use crate::base::ids;
use crate::base::membership::{Membership, node_of};
use crate::diagnostic::note::Note;
use crate::plan::device::Device;

/// Whether the base bans the device from its node, by whatever constraint.
pub(crate) fn is_banned(cluster: &Cluster<'_>, device: &Device, node: &str) -> bool {
    placement(cluster, device, node).is_some_and(|placement| placement.is_banned())
}

/// Whether the constraint is the ban that cib-gen made, whatever its score is now.
pub(crate) fn is_own(location: &Location<'_>, device: &Device, node: &str) -> bool {
    let banned = location.node.as_ref().map_or("", Attr::as_str);
    is_own_of(location, &device.id) && banned.eq_ignore_ascii_case(node)
}

/// Whether the constraint is a ban that cib-gen made for the device of that id.
pub(crate) fn is_own_of(location: &Location<'_>, device: &str) -> bool {
    let id = location.id.as_ref().map_or("", Attr::as_str);
    ids::is_ban_id(id, device)
        && location.rsc.as_ref().map(Attr::as_str) == Some(device)
        && location.node.is_some()
        && location.role.is_none()
        && location.rules.is_empty()
        && location.lifetime.is_none()
}

/// Returns a note if the cluster has a single node, and a device is banned from it.
pub(in crate::plan) fn note_only_node(
    membership: &Membership<'_, '_>,
    devices: &[Device],
) -> Option<Note> {
    let node = devices.iter().flat_map(|device| &device.bans).next()?;
    (membership.count() == Some(1)).then(|| Note::OnlyNode { node: node.clone() })
}

/// Names the constraints of users that want a device where it will be banned from now on.
pub(in crate::plan) fn note_overruled(
    cluster: &Cluster<'_>,
    devices: &[Device],
    notes: &mut Vec<Note>,
) {
    let bans = devices.iter();
    let bans = bans.flat_map(|device| device.bans.iter().map(move |node| (device, node)));
    for (device, node) in bans {
        let Some(placement) = placement(cluster, device, node).filter(|own| !own.is_banned())
        else {
            continue;
        };
        let draws = |reason: &&LocationScore<'_>| {
            reason.score > Some(Score::ZERO) && !is_own(reason.location, device, node)
        };
        let draws = placement.reasons.iter().filter(draws);
        notes.extend(draws.map(|reason| {
            Note::BanOverrules {
                constraint: reason
                    .location
                    .id
                    .as_ref()
                    .map_or("", Attr::as_str)
                    .to_owned(),
                device: device.id.clone(),
                node: node.clone(),
            }
        }));
    }
}

/// How much a device of the base likes a node.
fn placement<'c>(cluster: &Cluster<'c>, device: &Device, node: &str) -> Option<PlacementScore<'c>> {
    let own = device.in_base(cluster)?;
    Some(cluster.placement(&own.resource, &node_of(cluster, node)))
}
