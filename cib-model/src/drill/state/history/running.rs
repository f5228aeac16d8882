//! What ran on each node, by what was done to it there.

use super::{place, unknown};
use crate::cluster::{Cluster, History};
use crate::drill::model::{Kind, Plan, PlanNode};
use crate::drill::on_fail::{self, Recovery};
use crate::drill::outcome::{InstanceRole, NotKnown};
use crate::drill::state::{NodeState, Running, Situation};

/// Finds what runs where. Whether anything does.
pub(super) fn find<'v>(
    plan: &Plan<'v>,
    cluster: &'v Cluster<'_>,
    now: &mut Situation,
) -> Result<bool, NotKnown<'v>> {
    let mut runs = false;
    for history in cluster.histories() {
        let (Some(of), Some(node)) = (history.of, place(plan, history.node.name)) else {
            continue;
        };
        unknown::check(plan, cluster, now, (&history, of, node))?;
        if !history.is_active() || now.nodes[node] == NodeState::Down {
            continue;
        }
        let Some(unit) = free_unit(plan, now, (&history, of.id(), node)) else {
            let reason = format!("`{}` runs more often than it should", of.id());
            return Err(unknown::because(plan, Some(of.id()), reason));
        };
        let role = match plan.clone_of(unit).map(|it| &plan.units[it].kind) {
            Some(Kind::Clone {
                promoted: Some(_), ..
            }) if history.is_promoted() => InstanceRole::Promoted,
            Some(Kind::Clone {
                promoted: Some(_), ..
            }) => InstanceRole::Unpromoted,
            _ => InstanceRole::Started,
        };
        if history.is_broken() {
            // The cluster starts it again: there, if it has not failed too often. A remote node is fenced.
            let is_restarted = now.broken.is_none()
                && history.can_restart()
                && plan.nodes.iter().all(|it| it.connection != Some(unit))
                && plan.units[unit].is_managed
                && on_fail::of(cluster, plan.units[unit].id, role, false) == Ok(Recovery::Leave);
            if !is_restarted {
                let reason = format!(
                    "`{}` has failed on `{}`, and the cluster is not done with that",
                    of.id(),
                    history.node.name
                );
                return Err(unknown::because(plan, Some(of.id()), reason));
            }
            now.broken = Some(unit);
        }
        now.running[unit] = Some(Running { node, role });
        runs = true;
    }
    if cluster.fencing_enabled() != Some(true) {
        forget_unreachable(plan, now);
    }
    Ok(runs)
}

/// The instance that a history is of: any that is not known to run yet, where they do not differ.
fn free_unit(
    plan: &Plan<'_>,
    now: &Situation,
    (history, id, node): (&History<'_, '_>, &str, usize),
) -> Option<usize> {
    let number = history.id.strip_prefix(id)?.strip_prefix(':');
    let number = number.and_then(|it| it.parse::<u32>().ok());
    (0..plan.units.len()).find(|at| {
        let unit = &plan.units[*at];
        let is_own = !unit.is_unique || number.is_none_or(|it| it == unit.number);
        matches!(unit.kind, Kind::Primitive)
            && unit.id == id
            && is_own
            && now.running[*at].is_none()
            && is_with_others(plan, now, *at, node)
    })
}

/// Whether the other members of a cloned group that run do so on that node.
fn is_with_others(plan: &Plan<'_>, now: &Situation, unit: usize, node: usize) -> bool {
    let group = plan.units[unit]
        .parent
        .filter(|_| plan.clone_of(unit).is_some());
    group.is_none_or(|group| now.node_of(plan, group).is_none_or(|it| it == node))
}

/// Where nobody fences, what ran on a remote node is stopped for the cluster once its connection is.
fn forget_unreachable(plan: &Plan<'_>, now: &mut Situation) {
    let is_lost = |node: &PlanNode<'_>| node.connection.is_some_and(|it| now.running[it].is_none());
    let lost: Vec<_> = plan.nodes.iter().map(is_lost).collect();
    for running in &mut now.running {
        running.take_if(|it| lost[it.node]);
    }
}
