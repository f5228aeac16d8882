//! Finds the nodes that are unfenced again because a device with `provides=unfencing` has changed, or for the
//! first time because fencing is enabled.
//!
//! Every resource that requires unfencing, which is the default in such a cluster, restarts on those nodes
//! (`pcmk__order_restart_vs_unfence` in `lib/pacemaker/pcmk_sched_fencing.c`).

use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::simulation::drill::definitions::{
    Definitions, Difference, UNFENCES_ALL_NODES, provides_unfencing, requires_unfencing,
};
use crate::simulation::drill::index::NodeId;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::state::{ClusterState, Condition};
use crate::simulation::drill::steps::Steps;

/// Marks the instances that restart, and returns the unfenced nodes, each with the device that causes it.
pub(super) fn apply<'v>(
    model: &Model<'v>,
    state: &mut ClusterState,
    definitions: &mut Definitions<'v, '_>,
    steps: &mut Steps<'v>,
) -> Result<Vec<(&'v str, &'v str)>, NotKnown<'v>> {
    let cluster = definitions.new;
    let mut devices = model.nodes.with_each(None);
    for device in cluster
        .primitives()
        .iter()
        .filter(|it| model.fencing_enabled && provides_unfencing(cluster, it))
    {
        for node in unfenced_nodes(model, state, definitions, device.id())? {
            devices[node].get_or_insert(device.id());
        }
    }

    if model.fencing_enabled
        && let Some(device) = first_unfencing_device(cluster)
    {
        if definitions.old.fencing_enabled() == Some(false) {
            for node in never_unfenced_nodes(model, state, cluster) {
                devices[node].get_or_insert(device);
            }
        } else if devices.iter().all(Option::is_none) && !definitions.old.unfences_nodes() {
            return Err(NotKnown::new(
                "the change switches on unfencing, which can restart every resource",
            ));
        }
    }

    for (index, unit) in model.units.indexed() {
        let running = state.running[index]
            .filter(|it| state.is_managed(model, index) && it.condition != Condition::Redefined);
        let Some(device) = running.and_then(|it| devices[it.node]) else {
            continue;
        };

        if unit.id == device
            || definitions
                .both(unit.id)
                .is_some_and(|[_, new]| requires_unfencing(cluster, new))
        {
            state.set_condition(index, Condition::Redefined);
            steps.unfenced_by.insert(index, device);
        }
    }

    let nodes = model.nodes.iter().zip(devices.iter().copied());
    Ok(nodes
        .filter_map(|(node, device)| Some((node.name, device?)))
        .collect())
}

/// Returns a device that unfences the nodes. If none provides unfencing, one `requires=unfencing` enables it too.
fn first_unfencing_device<'c>(cluster: &Cluster<'c>) -> Option<&'c str> {
    let devices = cluster.fence_devices();
    if let Some(provider) = devices
        .iter()
        .find(|device| provides_unfencing(cluster, &device.resource))
    {
        return Some(provider.id());
    }

    let mut requirements = cluster.metas_in_force("requires");
    if requirements.any(|(_, requires)| requires.value.as_str() == "unfencing") {
        return Some(devices.first()?.id());
    }
    None
}

/// Returns the online cluster nodes for which the status section records no unfencing.
fn never_unfenced_nodes(
    model: &Model<'_>,
    state: &ClusterState,
    cluster: &Cluster<'_>,
) -> Vec<NodeId> {
    let mut unfenced = cluster.node_statuses();
    unfenced.retain(|status| {
        cluster
            .transient_attribute(status, "#node-unfenced")
            .is_some_and(|time| time.value.as_str() != "0")
    });

    let mut nodes = Vec::new();
    for (index, node) in model.nodes.indexed() {
        if state.is_online(index)
            && node.connection.is_none()
            && unfenced.iter().all(|status| status.name != node.name)
        {
            nodes.push(index);
        }
    }
    nodes
}

fn unfenced_nodes<'v>(
    model: &Model<'v>,
    state: &ClusterState,
    definitions: &mut Definitions<'v, '_>,
    device: &'v str,
) -> Result<Vec<NodeId>, NotKnown<'v>> {
    let Some([old, new]) = definitions.both(device) else {
        return Err(NotKnown::new(format!(
            "`{device}` is a new unfencing device, which can restart every resource"
        ))
        .of(device));
    };

    let is_unfencing_new = !provides_unfencing(definitions.old, old);
    let has_new_monitor =
        monitor_timeout(definitions.old, old) != monitor_timeout(definitions.new, new);

    // No node has been unfenced by a new provider, so each resource that needs unfencing asks for it.
    let mut is_needed = model.nodes.with_each(false);
    for (index, unit) in model.units.indexed().filter(|_| is_unfencing_new) {
        if let (Some(running), Some([_, new])) = (state.running[index], definitions.both(unit.id)) {
            is_needed[running.node] |= requires_unfencing(definitions.new, new);
        }
    }

    let mut nodes = Vec::new();
    for (index, node) in model.nodes.indexed() {
        let mut instances = model.instances_of(device).iter();
        let runs_device =
            instances.any(|it| state.running[*it].is_some_and(|running| running.node == index));
        let is_redefined = definitions.compare(device, node.name)? != Difference::None;
        let is_unfenced = if runs_device {
            is_redefined || is_unfencing_new || has_new_monitor
        } else {
            is_needed[index] || (is_redefined && definitions.new.version >= UNFENCES_ALL_NODES)
        };
        if is_unfenced && state.is_online(index) && node.connection.is_none() {
            nodes.push(index);
        }
    }
    Ok(nodes)
}

fn monitor_timeout<'c>(cluster: &Cluster<'c>, device: &ResolvedPrimitive<'c>) -> Option<&'c str> {
    let monitor = cluster.recurring_monitor(device)?;
    Some(cluster.operation_value(monitor, "timeout")?.text)
}
