//! Reports foreign devices that also fence a guest, and nodes without any fence device.

use cib_model::Cluster;
use cib_model::change::{Change, Commands};
use cib_model::cluster::FenceDevice;
use cib_model::text::{Language, shell_word};

use super::targets::has_no_list;
use crate::agent::Agent;
use crate::base::membership::Membership;
use crate::diagnostic::note::Note;
use crate::plan::device::{Device, is_planned};
use crate::plan::topology::{self, Topology};

/// Adds notes for foreign devices that can also fence a guest, or that the new levels will exclude.
pub(in crate::plan) fn note_foreign_devices(
    cluster: &Cluster<'_>,
    planned: &[Device],
    topology: Topology<'_, '_>,
    stale: &[&FenceDevice<'_>],
    notes: &mut Vec<Note>,
) {
    let before = Topology {
        levels: &[],
        ..topology
    };

    for other in cluster.fence_devices() {
        let is_stale = stale.iter().any(|device| device.id() == other.id());
        if is_planned(other, planned) || is_stale || cluster.is_stopped(&other.resource).is_some() {
            continue;
        }

        let is_in_use = || {
            topology::target_nodes(planned)
                .iter()
                .any(|node| topology.fencer_may_use_device(other.id(), node))
        };
        if Agent::named(other.agent()).is_some() && has_no_list(other) && is_in_use() {
            notes.push(Note::UnlistedDeviceStays {
                device: other.id().to_owned(),
            });
        }

        let is_replaced = is_replaced(other, planned, cluster);
        if is_replaced {
            notes.push(Note::Replaced {
                device: other.id().to_owned(),
                commands: removal_commands(other, cluster).unwrap_or_default(),
            });
        }

        for node in topology::target_nodes(planned) {
            // A device without a host list, such as one for SBD, is asked whether it can fence the node.
            let can_fence = other.can_fence(node);
            if can_fence == Some(false) || !before.fencer_may_use_device(other.id(), node) {
                continue;
            }

            let device = other.id().to_owned();
            let node = node.to_owned();
            if !topology.fencer_may_use_device(&device, &node) {
                notes.push(Note::NoLongerTried { device, node });
            } else if !is_replaced && can_fence.is_some() && Agent::named(other.agent()).is_some() {
                notes.push(Note::AlsoFencedBy { node, device });
            }
        }
    }
}

/// Whether planned devices of another agent fence all targets of a libvirt device. One in a level is there on purpose.
fn is_replaced(device: &FenceDevice<'_>, planned: &[Device], cluster: &Cluster<'_>) -> bool {
    let has_other_agent = |node: &str| {
        planned.iter().any(|own| {
            own.hypervisor.is_some() && own.has_target(node) && own.agent != device.agent()
        })
    };
    let targets = device.known_targets();
    Agent::named(device.agent()).is_some()
        && !targets.is_empty()
        && targets.iter().all(|target| has_other_agent(target.name))
        && cluster.levels_with(device).is_empty()
}

/// Returns the commands that delete a device and its own location constraints, unless anything else depends on it.
fn removal_commands(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> Option<Vec<String>> {
    if device.resource.container.is_some() {
        return None;
    }

    let parsed = cluster.parsed();
    let place = device.resource.primitive.place.whole;
    let ids = parsed.ids_in(place);
    let tool = Commands::new(cluster, Language::Xml);
    let mut commands = Vec::new();
    // Pacemaker refuses to delete a resource that a constraint refers to.
    for mention in parsed.mentions() {
        if place.contains(mention.span) || !ids.contains(&mention.id) {
            continue;
        }
        if mention.tag != "rsc_location" {
            return None;
        }
        commands.push(tool.with_fallback(&Change::RemoveConstraint { id: mention.owner })?);
    }
    commands.push(format!(
        "crm_resource --delete --resource {} --resource-type primitive",
        shell_word(device.id())
    ));
    Some(commands)
}

/// Returns a note that lists the nodes that neither a planned nor an existing device can fence.
pub(in crate::plan) fn note_uncovered_nodes(
    membership: &Membership<'_, '_>,
    devices: &[Device],
    topology: Topology<'_, '_>,
) -> Option<Note> {
    let is_fenced = |node: &String| {
        let planned = devices.iter().any(|device| device.has_target(node));
        let cluster = membership.cluster;
        planned || cluster.is_some_and(|cluster| is_fenced_by_any(node, cluster, topology))
    };
    let nodes: Vec<_> = membership
        .nodes_needing_device()?
        .into_iter()
        .filter(|node| !is_fenced(node))
        .collect();
    (!nodes.is_empty()).then_some(Note::Uncovered { nodes })
}

fn is_fenced_by_any(node: &str, cluster: &Cluster<'_>, topology: Topology<'_, '_>) -> bool {
    cluster.fence_devices().iter().any(|device| {
        let stopped = cluster.is_stopped(&device.resource).is_some();
        !stopped
            && device.can_fence(node) != Some(false)
            && topology.fencer_may_use_device(device.id(), node)
    })
}
