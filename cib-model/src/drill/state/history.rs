//! Reads the cluster state from the status section, as Pacemaker's `lib/pengine/unpack.c` does.

mod digests;
mod fail_counts;
mod instances;
mod locks;
mod nodes;
mod running;
mod unfencing;

pub(in crate::drill) use instances::free_instance;
pub(in crate::drill) use nodes::{check_no_node_joins, quorum_policy};
pub(in crate::drill) use running::read_lasting_failures;

use super::{ClusterState, Condition, FencingCause};
use crate::cib::Attr;
use crate::cluster::{Cluster, NoQuorumPolicy};
use crate::drill::index::{NodeId, UnitId};
use crate::drill::model::{Model, is_granted};
use crate::drill::outcome::{InstanceRole, NotKnown};

use crate::value::{Scalar as _, Score};

/// Returns the state from which the drill starts, which assumes quorum. Returns `None` if there is no status, or if the
/// whole cluster is down.
pub(in crate::drill) fn from_status<'v>(
    model: &Model<'v>,
    cluster: &'v Cluster<'_>,
) -> Result<Option<ClusterState>, NotKnown<'v>> {
    Ok(read(model, cluster, None)?.filter(|state| {
        let is_there = |node: NodeId| state.is_up(node) && model.nodes[node].connection.is_none();
        let mut running = state.running.iter().flatten();
        running.any(|it| state.is_online(it.node))
            || model.nodes.ids().any(is_there)
            || nodes::has_waiting_member(cluster)
    }))
}

/// Returns the state that the status section records, or `None` if there is no status. `no_quorum` is the policy that
/// applies if the cluster has no quorum.
pub(in crate::drill) fn read<'v>(
    model: &Model<'v>,
    cluster: &'v Cluster<'_>,
    no_quorum: Option<NoQuorumPolicy>,
) -> Result<Option<ClusterState>, NotKnown<'v>> {
    if cluster.node_statuses().is_empty() {
        return Ok(None);
    }
    let mut state = ClusterState::idle(model);
    state.no_quorum = no_quorum;
    nodes::read_node_states(model, cluster, &mut state);
    running::read_resources(model, cluster, &mut state)?;
    unfencing::apply_recorded(model, cluster, &mut state);
    apply_lost_tickets(model, cluster, &mut state);
    state.fence_broken_guests(model);
    state.block_unfenceable(model);
    add_promotion_scores(model, cluster, &mut state);
    state.normalize_clones(model);
    Ok(Some(state))
}

/// Applies `loss-policy` `freeze` and `fence` to the resources that run without their ticket.
pub(in crate::drill) fn apply_lost_tickets(
    model: &Model<'_>,
    cluster: &Cluster<'_>,
    state: &mut ClusterState,
) {
    for (unit, ticket, only_promotion) in &model.tickets {
        if is_granted(cluster, ticket) {
            continue;
        }
        for &leaf in model.leaves(*unit) {
            let running = state.running[leaf]
                .filter(|it| !only_promotion || it.role == InstanceRole::Promoted);
            match (running, ticket.loss_policy.as_ref().map(Attr::as_str)) {
                (Some(_), Some("freeze")) => state.set_condition(leaf, Condition::Blocked),
                (Some(running), Some("fence")) => {
                    state.fence(model, running.node, FencingCause::TicketLost(leaf));
                }
                _ => {}
            }
        }
    }
}

/// Reads the promotion scores from the transient node attributes.
fn add_promotion_scores(model: &Model<'_>, cluster: &Cluster<'_>, state: &mut ClusterState) {
    for status in cluster.node_statuses() {
        let Some(node) = model.node_index(status.name) else {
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
            for node in nodes_with_attribute(model, state, unit, node) {
                let is_promoted = model.instances_of(model.units[unit].id).iter().any(|at| {
                    state.running[*at]
                        .is_some_and(|it| it.node == node && it.role == InstanceRole::Promoted)
                });
                state.promotion_mut().insert((unit, node), score);
                state
                    .recorded_scores
                    .insert((unit, node), (score, is_promoted));
            }
        }
    }
}

/// Returns the nodes to which an attribute of `unit` on `node` applies. These are the bundle nodes that it hosts, if the
/// bundle keeps its attributes on the host.
fn nodes_with_attribute(
    model: &Model<'_>,
    state: &ClusterState,
    unit: UnitId,
    node: NodeId,
) -> Vec<NodeId> {
    let mut bundles = model.bundles.iter();
    let Some(bundle) =
        bundles.find(|it| it.has_host_attributes && it.inner == model.units[unit].parent)
    else {
        return vec![node];
    };
    let hosted = bundle
        .replicas
        .iter()
        .filter(|it| state.running[it.container].is_some_and(|it| it.node == node));
    hosted
        .filter_map(|it| model.units[it.connection?].connects_to)
        .collect()
}
