//! What the drill does not know of a status section: the cluster has work to do there that no placement tells.

use crate::cluster::{Cluster, History, ResolvedPrimitive};
use crate::drill::model::{Kind, Plan, is_granted};
use crate::drill::outcome::{InstanceRole, NotKnown};
use crate::drill::state::{NodeState, Situation};
use crate::value::{Boolean, Duration, Scalar as _};

/// A reason that is about a resource, or about none.
pub(super) fn because<'v>(plan: &Plan<'v>, id: Option<&str>, reason: String) -> NotKnown<'v> {
    NotKnown {
        reason,
        span: None,
        resource: id.map(|id| plan.id_of(id)),
    }
}

/// Finds out whether nobody can tell what becomes of a resource that was on a node.
pub(super) fn check<'v>(
    plan: &Plan<'v>,
    cluster: &Cluster<'_>,
    now: &Situation,
    (history, of, node): (&History<'_, '_>, &ResolvedPrimitive<'_>, usize),
) -> Result<(), NotKnown<'v>> {
    let (id, name) = (of.id(), plan.nodes[node].name);
    let because = |reason| Err(because(plan, Some(id), reason));
    let is_down = now.nodes[node] == NodeState::Down;
    if is_locked(plan, cluster, (history, of, is_down)) {
        return because(format!(
            "`shutdown-lock` keeps `{id}` for the node `{name}`, which was shut down"
        ));
    }
    if !history.is_active() {
        return Ok(());
    }
    let is_fenced = cluster.fencing_enabled() == Some(true);
    if is_down && is_fenced && !history.is_left_running() {
        return because(format!(
            "the cluster does not manage `{id}`, which ran on `{name}`, and that node is offline"
        ));
    }
    if !is_down && plan.nodes[node].in_maintenance {
        return because(format!("the node `{name}` is in maintenance mode"));
    }
    Ok(())
}

/// Whether a resource waits for the node on which it ran until that was shut down, or runs on one that is shutting down. Fence
/// devices, connections to remote nodes and clones do not wait, and a limit ends it.
fn is_locked(
    plan: &Plan<'_>,
    cluster: &Cluster<'_>,
    (history, of, is_down): (&History<'_, '_>, &ResolvedPrimitive<'_>, bool),
) -> bool {
    let was_locked = is_down && history.resource.shutdown_lock.is_some();
    let is_leaving = || !is_down && cluster.shutdown_request(&history.node).is_some();
    if !(was_locked || history.is_active() && is_leaving()) {
        return false;
    }
    let option = |name| cluster.option(name);
    // A lock that is there was set by somebody, whatever the option is by now.
    let is_on = option("shutdown-lock").map_or(was_locked, |it| {
        Boolean::read(it.value.as_str()) == Ok(true)
    });
    let limit = option("shutdown-lock-limit").and_then(|it| Duration::read(it.value.as_str()).ok());
    let mut units = plan.units.iter().enumerate();
    let in_clone = units.any(|(at, unit)| unit.id == of.id() && plan.clone_of(at).is_some());
    is_on
        && limit.is_none_or(|it| it == Duration::ZERO)
        && !in_clone
        && of.class() != "stonith"
        && !of.is_agent("ocf", Some("pacemaker"), "remote")
}

/// Finds what runs although it should not, and what is done about it then.
pub(super) fn check_running<'v>(
    plan: &Plan<'v>,
    cluster: &Cluster<'_>,
    now: &Situation,
) -> Result<(), NotKnown<'v>> {
    let is_promoted =
        |leaf: &usize| now.running[*leaf].is_some_and(|it| it.role == InstanceRole::Promoted);
    for (unit, ticket, only_promotion) in &plan.tickets {
        let policy = ticket.loss_policy.as_ref().map_or("", |it| it.as_str());
        if !matches!(policy, "freeze" | "fence") || is_granted(cluster, ticket) {
            continue;
        }
        let runs = |leaf: &usize| now.running[*leaf].is_some() && !only_promotion;
        let mut leaves = plan.leaves(*unit).iter().copied();
        if let Some(leaf) = leaves.find(|it| runs(it) || is_promoted(it)) {
            let id = plan.units[leaf].id;
            let reason = format!(
                "`{id}` runs without its ticket, and the drill does not cover `loss-policy=\"{policy}\"`"
            );
            return Err(because(plan, Some(id), reason));
        }
    }
    for clone in &plan.top {
        if let Kind::Clone {
            instances,
            promoted: Some((most, _)),
            ..
        } = &plan.units[*clone].kind
        {
            let leaves = instances.iter().map(|it| plan.leaves(*it));
            if leaves.filter(|it| it.iter().any(is_promoted)).count() > *most {
                let id = plan.units[*clone].id;
                let reason = format!("`{id}` is promoted on more nodes than it should be");
                return Err(because(plan, Some(id), reason));
            }
        }
    }
    Ok(())
}
