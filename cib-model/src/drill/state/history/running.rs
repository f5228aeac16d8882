//! Derives the running resources from the operation history of each node.

use super::{node_index, unknown};
use crate::cluster::{Cluster, History};
use crate::drill::model::{Model, ModelNode, UnitKind};
use crate::drill::on_fail::{self, Recovery};
use crate::drill::outcome::{InstanceRole, NotKnown};
use crate::drill::state::{ClusterState, NodeState, Running};

/// Records the node and role of each running resource. Returns whether any resource is running.
pub(super) fn read_running_resources<'v>(
    model: &Model<'v>,
    cluster: &'v Cluster<'_>,
    state: &mut ClusterState,
) -> Result<bool, NotKnown<'v>> {
    let mut runs = false;
    for history in cluster.histories() {
        let (Some(of), Some(node)) = (history.of, node_index(model, history.node.name)) else {
            continue;
        };
        unknown::check_resource_history(model, cluster, state, (&history, of, node))?;
        if !history.is_active() || state.nodes[node] == NodeState::Down {
            continue;
        }
        let Some(unit) = unit_for_history(model, state, (&history, of.id(), node)) else {
            let reason = format!("`{}` runs more often than it should", of.id());
            return Err(unknown::not_known(model, Some(of.id()), reason));
        };
        let role = match model.clone_of(unit).map(|it| &model.units[it].kind) {
            Some(UnitKind::Clone {
                promoted: Some(_), ..
            }) if history.is_promoted() => InstanceRole::Promoted,
            Some(UnitKind::Clone {
                promoted: Some(_), ..
            }) => InstanceRole::Unpromoted,
            _ => InstanceRole::Started,
        };
        if history.is_broken() {
            // Pacemaker restarts a failed resource, on the same node if it is below its migration threshold. A failed
            // remote connection causes fencing instead.
            let is_restarted = state.pending_failure.is_none()
                && history.can_restart()
                && model.nodes.iter().all(|it| it.connection != Some(unit))
                && model.units[unit].is_managed
                && on_fail::recovery_for(cluster, model.units[unit].id, role, false)
                    == Ok(Recovery::Ban);
            if !is_restarted {
                let reason = format!(
                    "`{}` has failed on `{}`, and the cluster is not done with that",
                    of.id(),
                    history.node.name
                );
                return Err(unknown::not_known(model, Some(of.id()), reason));
            }
            state.pending_failure = Some(unit);
        }
        state.running[unit] = Some(Running { node, role });
        runs = true;
    }
    if cluster.fencing_enabled() != Some(true) {
        clear_disconnected_remotes(model, state);
    }
    Ok(runs)
}

/// Returns the instance that a resource history belongs to. In an anonymous clone, this is the first instance not yet
/// known to run.
fn unit_for_history(
    model: &Model<'_>,
    state: &ClusterState,
    (history, id, node): (&History<'_, '_>, &str, usize),
) -> Option<usize> {
    let number = history.id.strip_prefix(id)?.strip_prefix(':');
    let number = number.and_then(|it| it.parse::<u32>().ok());
    free_instance(model, state, id, number, node)
}

/// Returns an instance of a primitive that is not running yet, and can run on `node`. `number` selects a unique instance.
pub(in crate::drill) fn free_instance(
    model: &Model<'_>,
    state: &ClusterState,
    id: &str,
    number: Option<u32>,
    node: usize,
) -> Option<usize> {
    model.instances_of(id).iter().copied().find(|at| {
        let unit = &model.units[*at];
        let is_own = !unit.is_unique || number.is_none_or(|it| it == unit.number);
        is_own && state.running[*at].is_none() && group_runs_on(model, state, *at, node)
    })
}

/// Returns whether all running members of the unit's cloned group are on `node`. Always true outside a clone.
fn group_runs_on(model: &Model<'_>, state: &ClusterState, unit: usize, node: usize) -> bool {
    let group = model.units[unit]
        .parent
        .filter(|_| model.clone_of(unit).is_some());
    group.is_none_or(|group| state.node_of(model, group).is_none_or(|it| it == node))
}

/// Marks the resources on disconnected remote nodes as stopped, as Pacemaker does when fencing is disabled.
fn clear_disconnected_remotes(model: &Model<'_>, state: &mut ClusterState) {
    let is_lost = |node: &ModelNode<'_>| {
        node.connection
            .is_some_and(|it| state.running[it].is_none())
    };
    let lost: Vec<_> = model.nodes.iter().map(is_lost).collect();
    for running in &mut state.running {
        running.take_if(|it| lost[it.node]);
    }
}
