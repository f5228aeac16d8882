//! Detects states in the status section from which the drill cannot predict the cluster's next actions.

use crate::cluster::{Cluster, History, ResolvedPrimitive};
use crate::drill::model::{Model, UnitKind, is_granted};
use crate::drill::outcome::{InstanceRole, NotKnown};
use crate::drill::state::{ClusterState, NodeState};
use crate::value::{Boolean, Duration, Scalar as _};

/// Creates a [`NotKnown`] that optionally refers to a resource.
pub(super) fn not_known<'v>(model: &Model<'v>, id: Option<&str>, reason: String) -> NotKnown<'v> {
    NotKnown {
        reason,
        span: None,
        resource: id.map(|id| model.interned_id(id)),
    }
}

/// Fails if the drill cannot predict what happens to a resource with history on a node, for example because of a
/// shutdown lock.
pub(super) fn check_resource_history<'v>(
    model: &Model<'v>,
    cluster: &Cluster<'_>,
    state: &ClusterState,
    (history, primitive, node): (&History<'_, '_>, &ResolvedPrimitive<'_>, usize),
) -> Result<(), NotKnown<'v>> {
    let (id, name) = (primitive.id(), model.nodes[node].name);
    let not_known = |reason| Err(not_known(model, Some(id), reason));
    let is_down = state.nodes[node] == NodeState::Down;
    if is_shutdown_locked(model, cluster, (history, primitive, is_down)) {
        return not_known(format!(
            "`shutdown-lock` keeps `{id}` for the node `{name}`, which was shut down"
        ));
    }
    if !history.is_active() {
        return Ok(());
    }
    let is_fenced = cluster.fencing_enabled() == Some(true);
    if is_down && is_fenced && !history.is_left_running() {
        return not_known(format!(
            "the cluster does not manage `{id}`, which ran on `{name}`, and that node is offline"
        ));
    }
    if !is_down && model.nodes[node].in_maintenance {
        return not_known(format!("the node `{name}` is in maintenance mode"));
    }
    Ok(())
}

/// Returns whether `shutdown-lock` ties a resource to a node that is shut down or shutting down. Fence devices, remote
/// connections and clones are exempt, and a lock with a time limit is ignored.
fn is_shutdown_locked(
    model: &Model<'_>,
    cluster: &Cluster<'_>,
    (history, primitive, is_down): (&History<'_, '_>, &ResolvedPrimitive<'_>, bool),
) -> bool {
    let was_locked = is_down && history.resource.shutdown_lock.is_some();
    let is_leaving = || !is_down && cluster.shutdown_request(&history.node).is_some();
    if !(was_locked || history.is_active() && is_leaving()) {
        return false;
    }
    let option = |name| cluster.option(name);
    // If the option is unset, a recorded lock shows that it was enabled earlier.
    let is_on = option("shutdown-lock").map_or(was_locked, |it| {
        Boolean::read(it.value.as_str()) == Ok(true)
    });
    let limit = option("shutdown-lock-limit").and_then(|it| Duration::read(it.value.as_str()).ok());
    let mut units = model.units.iter().enumerate();
    let in_clone =
        units.any(|(at, unit)| unit.id == primitive.id() && model.clone_of(at).is_some());
    is_on
        && limit.is_none_or(|it| it == Duration::ZERO)
        && !in_clone
        && primitive.class() != "stonith"
        && !primitive.is_agent("ocf", Some("pacemaker"), "remote")
}

/// Fails if a resource runs without its ticket under `loss-policy` `freeze` or `fence`, or if a clone exceeds
/// `promoted-max`.
pub(super) fn check_running<'v>(
    model: &Model<'v>,
    cluster: &Cluster<'_>,
    state: &ClusterState,
) -> Result<(), NotKnown<'v>> {
    let is_promoted =
        |leaf: &usize| state.running[*leaf].is_some_and(|it| it.role == InstanceRole::Promoted);
    for (unit, ticket, only_promotion) in &model.tickets {
        let policy = ticket.loss_policy.as_ref().map_or("", |it| it.as_str());
        if !matches!(policy, "freeze" | "fence") || is_granted(cluster, ticket) {
            continue;
        }
        let runs = |leaf: &usize| state.running[*leaf].is_some() && !only_promotion;
        let mut leaves = model.leaves(*unit).iter().copied();
        if let Some(leaf) = leaves.find(|it| runs(it) || is_promoted(it)) {
            let id = model.units[leaf].id;
            let reason = format!(
                "`{id}` runs without its ticket, and the drill does not cover `loss-policy=\"{policy}\"`"
            );
            return Err(not_known(model, Some(id), reason));
        }
    }
    for clone in &model.top {
        if let UnitKind::Clone {
            instances,
            promoted: Some((max_count, _)),
            ..
        } = &model.units[*clone].kind
        {
            let leaves = instances.iter().map(|it| model.leaves(*it));
            if leaves.filter(|it| it.iter().any(is_promoted)).count() > *max_count {
                let id = model.units[*clone].id;
                let reason = format!("`{id}` is promoted on more nodes than it should be");
                return Err(not_known(model, Some(id), reason));
            }
        }
    }
    Ok(())
}
