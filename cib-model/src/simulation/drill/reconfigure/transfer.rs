//! Carries the state of a cluster over to a new configuration, as Pacemaker does by matching the ids in the resource history.

use std::collections::BTreeMap;

use crate::cluster::Cluster;
use crate::simulation::drill::index::{NodeId, PerNode, UnitId};
use crate::simulation::drill::model::{Model, Unit};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::state::{
    ClusterState, Condition, Running, Stray, StrayKind, history,
};
use crate::simulation::drill::steps::{ActionKind, Steps, Trigger, instance_name};
use crate::text::sort::StableSort as _;

/// Returns the state for the new model. Records the stops of orphans, that is, of instances that the new configuration lacks.
pub(super) fn carry_over<'v>(
    (old_model, old_state): (&Model<'v>, &ClusterState),
    model: &Model<'v>,
    cluster: &Cluster<'_>,
    steps: &mut Steps<'v>,
) -> ClusterState {
    let mut state = ClusterState::idle(model);
    let nodes: PerNode<_> = old_model
        .nodes
        .iter()
        .map(|it| model.node_index(it.name))
        .collect();

    for (old, new) in nodes.indexed() {
        // A state that the old configuration does not explain comes from the status section, and lasts.
        if let Some(new) =
            new.filter(|_| old_state.nodes[old] != old_model.nodes[old].online_state())
        {
            state.nodes[new] = old_state.nodes[old];
        }
    }

    // Pacemaker hands out instances in the order of the status section, so that decides which ones a smaller clone loses.
    for instances in old_model.primitives.values() {
        let mut running: Vec<_> = instances
            .iter()
            .filter_map(|it| Some((&old_model.units[*it], old_state.running[*it]?)))
            .collect();
        running.stable_sort_by_key(|(_, it)| old_model.nodes[it.node].status_position);

        let mut orphans = Vec::new();
        for (unit, old) in &running {
            let successor = nodes[old.node]
                .and_then(|node| Some((successor(model, &state, unit, node)?, node)));
            let node_name = old_model.nodes[old.node].name;
            match successor {
                // Pacemaker stops a resource that is active on several nodes on all of them, and then starts it once.
                Some((new, _))
                    if running.len() > 1
                        && model.clone_of(new).is_none()
                        && model.units[new].is_managed =>
                {
                    steps.add_stop(instance_name(unit), node_name, old.role, Trigger::Removed);
                }
                Some((new, node)) => {
                    let role = model.role_of(new, old.role);
                    state.running[new] = Some(Running { node, role, ..*old });
                    // To Pacemaker, a promoted instance of a clone that is not promotable has failed.
                    if role != old.role
                        && old.role == InstanceRole::Promoted
                        && state.is_managed(model, new)
                    {
                        steps.add(
                            instance_name(unit),
                            ActionKind::Demote,
                            node_name,
                            Trigger::Placement,
                        );
                        state.set_condition(new, Condition::Redefined);
                    }
                }
                None => orphans.push((*unit, node_name, old.role)),
            }
        }
        stop_orphans(model, cluster, &orphans, steps);
    }

    let to_new_ids = |(unit, node): &(UnitId, NodeId)| {
        let old = &old_model.units[*unit];
        let mut instances = model.instances_of(old.id).iter().copied();
        Some((
            instances.find(|it| model.units[*it].number == old.number)?,
            nodes[*node]?,
        ))
    };
    let transient = old_state
        .promotion
        .iter()
        .filter(|(key, score)| old_model.promotion.get(key) != Some(score));
    state
        .promotion_mut()
        .extend(transient.filter_map(|(old, score)| Some((to_new_ids(old)?, *score))));
    let recorded = old_state.recorded_scores.iter();
    state.recorded_scores = recorded
        .filter_map(|(old, score)| Some((to_new_ids(old)?, *score)))
        .collect::<BTreeMap<_, _>>();
    history::apply_changed_targets(old_model, model, &mut state);
    state.normalize_clones(model);
    state
}

/// Adds the resources that the `recorded` state has on a node that is about to be fenced.
///
/// Without fencing, Pacemaker ignores the history of a lost node, and recovers its resources elsewhere. With fencing, it
/// believes that history again, so these resources are active twice. (Seen on live clusters of 2.1.5 and 3.0.0.)
pub(super) fn restore_history(
    model: &Model<'_>,
    recorded: &ClusterState,
    node: NodeId,
    state: &mut ClusterState,
) {
    for stray in &recorded.strays {
        let StrayKind::Duplicate(unit) = stray.kind else {
            continue;
        };
        let (Some(first), Some(current)) = (recorded.running[unit], state.running[unit]) else {
            continue;
        };

        let copy = [first, stray.running]
            .into_iter()
            .find(|copy| copy.node == node);
        if let Some(running) = copy
            && current.node != node
        {
            state.strays.push(Stray { running, ..*stray });
            // This is `multiple-active=block`.
            if first.condition == Condition::Blocked {
                state.set_condition(unit, Condition::Blocked);
            }
        }
    }

    // The stop of a clone instance can restart what is ordered after the clone.
    for (unit, running) in recorded.running.indexed() {
        if running.is_some_and(|running| running.node == node)
            && model.is_anonymous(unit)
            && let Some(free) =
                history::free_instance(model, state, model.units[unit].id, None, node)
        {
            state.running[free] = *running;
        }
    }
}

/// Stops the instances of one primitive that have no successor, each given with its node and role.
fn stop_orphans<'v>(
    model: &Model<'v>,
    cluster: &Cluster<'_>,
    orphans: &[(&Unit<'v>, &'v str, InstanceRole)],
    steps: &mut Steps<'v>,
) {
    if cluster.switched_off("stop-orphan-resources").is_some()
        || cluster.switched_on("maintenance-mode").is_some()
    {
        return;
    }

    let is_in_maintenance = |name: &str| {
        model
            .node_index(name)
            .is_some_and(|node| model.nodes[node].in_maintenance)
    };

    // To Pacemaker, all anonymous instances of a removed primitive are one resource, with one role.
    let is_one = orphans
        .first()
        .is_some_and(|(unit, ..)| !unit.is_unique && model.instances_of(unit.id).is_empty());
    for orphans in orphans.chunks(if is_one { orphans.len() } else { 1 }) {
        let role = orphans
            .iter()
            .map(|(_, _, role)| *role)
            .max()
            .unwrap_or(InstanceRole::Stopped);
        if !orphans.iter().any(|(_, node, _)| is_in_maintenance(node)) {
            for (unit, node, _) in orphans {
                steps.add_stop(instance_name(unit), node, role, Trigger::Removed);
            }
        }
    }
}

/// Returns the new instance that takes over the history of an old one. The history of a unique instance is named `id:0`, which
/// matches no other kind of resource.
fn successor(
    model: &Model<'_>,
    state: &ClusterState,
    old: &Unit<'_>,
    node: NodeId,
) -> Option<UnitId> {
    let unit = history::free_instance(
        model,
        state,
        old.id,
        old.is_unique.then_some(old.number),
        node,
    )?;
    (model.units[unit].is_unique == old.is_unique).then_some(unit)
}
