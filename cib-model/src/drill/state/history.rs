//! Reads the cluster state from the status section.

mod running;
mod unknown;

pub(in crate::drill) use running::free_instance;

use super::{ClusterState, NodeState};
use crate::cluster::{Cluster, Membership, NodeStatus};
use crate::drill::model::Model;
use crate::drill::outcome::{InstanceRole, NotKnown};
use crate::value::{Boolean, Scalar as _, Score};

/// Returns the cluster state recorded in the status section, or `None` if there is no status or the whole cluster is
/// down.
pub(in crate::drill) fn from_status<'v>(
    model: &Model<'v>,
    cluster: &'v Cluster<'_>,
) -> Result<Option<ClusterState>, NotKnown<'v>> {
    if cluster.node_statuses().is_empty() {
        return Ok(None);
    }
    let mut state = ClusterState::cold_start(model);
    read_node_states(model, cluster, &mut state)?;
    let runs = running::read_running_resources(model, cluster, &mut state)?;
    unknown::check_running(model, cluster, &state)?;
    let is_there = |node: usize| state.is_up(node) && model.nodes[node].connection.is_none();
    if !runs && !(0..model.nodes.len()).any(is_there) {
        return Ok(None);
    }
    read_fail_counts(model, cluster, &mut state);
    add_promotion_scores(model, cluster, &mut state);
    let pending_failure = state
        .pending_failure
        .map(|it| (model.units[it].id, state.running[it]));
    state.normalize_clones(model);
    // Renumbering may have changed the index of the failed instance.
    state.pending_failure = pending_failure.and_then(|(id, running)| {
        let mut units = 0..model.units.len();
        units.find(|at| model.units[*at].id == id && state.running[*at] == running)
    });
    Ok(Some(state))
}

/// Bans each resource from the nodes on which it has reached its migration threshold.
pub(in crate::drill) fn read_fail_counts(
    model: &Model<'_>,
    cluster: &Cluster<'_>,
    state: &mut ClusterState,
) {
    for count in cluster.fail_counts() {
        let Some(node) = node_index(model, count.node.name)
            .filter(|_| cluster.reached_threshold(&count, None).is_some())
        else {
            continue;
        };
        let (name, number) = count
            .resource
            .split_once(':')
            .unwrap_or((count.resource, "0"));
        let mut units = model.units.iter();
        let unit = units.position(|it| it.id == name && it.number.to_string() == number);
        state.failed.extend(unit.map(|unit| (unit, node)));
    }
}

pub(in crate::drill) fn node_index(model: &Model<'_>, name: &str) -> Option<usize> {
    let mut nodes = model.nodes.iter();
    nodes.position(|node| node.name.eq_ignore_ascii_case(name))
}

/// Sets the state of each node from its membership. A cluster node without a status is down; a remote node depends on
/// its connection resource instead.
fn read_node_states<'v>(
    model: &Model<'v>,
    cluster: &Cluster<'_>,
    state: &mut ClusterState,
) -> Result<(), NotKnown<'v>> {
    for (status, membership) in cluster.memberships() {
        let Some(node) = node_index(model, status.name) else {
            continue;
        };
        if membership == Membership::Joining {
            let reason = format!("the node `{}` is joining the cluster", status.name);
            return Err(unknown::not_known(model, None, reason));
        }
        if membership != Membership::Online && model.nodes[node].connection.is_none() {
            state.nodes[node] = NodeState::Down;
        } else if is_leaving(cluster, &status) {
            state.nodes[node] = NodeState::Standby;
        }
    }
    for unseen in cluster.unseen_members() {
        if let Some(node) = node_index(model, &unseen.name) {
            state.nodes[node] = NodeState::Down;
        }
    }
    Ok(())
}

/// Returns whether an online node is shutting down or has a transient `standby` attribute.
fn is_leaving(cluster: &Cluster<'_>, node: &NodeStatus<'_>) -> bool {
    let standby = cluster.transient_attribute(node, "standby");
    cluster.shutdown_request(node).is_some()
        || standby.is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(true))
}

/// Reads the promotion scores from the transient node attributes.
fn add_promotion_scores(model: &Model<'_>, cluster: &Cluster<'_>, state: &mut ClusterState) {
    for status in cluster.node_statuses() {
        let mut nodes = model.nodes.iter();
        let Some(node) = nodes.position(|it| it.name.eq_ignore_ascii_case(status.name)) else {
            continue;
        };
        for pair in status.transient_sets().flat_map(|set| &set.pairs) {
            let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                continue;
            };
            let (Some(unit), Ok(score)) = (
                model.unit_for_promotion_attribute(name.as_str()),
                Score::read(value.as_str()),
            ) else {
                continue;
            };
            let is_promoted = (0..model.units.len()).any(|at| {
                let runs = state.running[at].filter(|it| it.node == node);
                model.units[at].id == model.units[unit].id
                    && runs.is_some_and(|it| it.role == InstanceRole::Promoted)
            });
            state.promotion.insert((unit, node), score);
            state
                .recorded_scores
                .insert((unit, node), (score, is_promoted));
        }
    }
}
