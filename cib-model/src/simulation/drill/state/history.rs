//! Reads the cluster state from the status section, as Pacemaker's `lib/pengine/unpack.c` does.

mod digests;
mod fail_counts;
mod instances;
mod locks;
mod nodes;
mod promotion;
mod running;
mod unfencing;

pub(in crate::simulation::drill) use instances::free_instance;
pub(in crate::simulation::drill) use nodes::{
    check_no_node_joins, quorum_policy, quorum_policy_after_change,
};
pub(in crate::simulation::drill) use promotion::{apply_changed_scores, apply_changed_targets};
pub(in crate::simulation::drill) use running::read_lasting_failures;

use super::{ClusterState, Condition, FencingCause};
use crate::cib::Attr;
use crate::cluster::{Cluster, NoQuorumPolicy};
use crate::simulation::drill::index::NodeId;
use crate::simulation::drill::model::{Model, is_granted};
use crate::simulation::drill::outcome::{InstanceRole, NotKnown};

/// Returns the state from which the drill starts. Returns `None` if there is no status, or if the
/// whole cluster is down.
pub(in crate::simulation::drill) fn from_status<'v>(
    model: &Model<'v>,
    cluster: &'v Cluster<'_>,
) -> Result<Option<ClusterState>, NotKnown<'v>> {
    let mut state = read(model, cluster, quorum_policy(model, cluster))?;
    if let Some(state) = &mut state {
        promotion::exclude_outdated_replicas(model, cluster, state);
    }
    Ok(state.filter(|state| {
        let is_there = |node: NodeId| state.is_up(node) && model.nodes[node].connection.is_none();
        let mut running = state.running.iter().flatten();
        running.any(|it| state.is_online(it.node))
            || model.nodes.ids().any(is_there)
            || nodes::has_waiting_member(cluster)
    }))
}

/// Returns the state that the status section records, or `None` if there is no status. `no_quorum` is the policy that
/// applies if the cluster has no quorum.
pub(in crate::simulation::drill) fn read<'v>(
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
    promotion::read_scores(model, cluster, &mut state);
    state.normalize_clones(model);
    Ok(Some(state))
}

/// Applies `loss-policy` `freeze` and `fence` to the resources that run without their ticket.
pub(in crate::simulation::drill) fn apply_lost_tickets(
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
