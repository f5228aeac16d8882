//! What runs by the status section.

mod running;
mod unknown;

use super::{NodeState, Situation};
use crate::cluster::{Cluster, Membership, NodeStatus};
use crate::drill::model::Plan;
use crate::drill::outcome::{InstanceRole, NotKnown};
use crate::value::{Boolean, Scalar as _, Score};

/// The cluster as the status section tells it. None where it has none, or is that of a cluster that is off.
pub(in crate::drill) fn situation<'v>(
    plan: &Plan<'v>,
    cluster: &'v Cluster<'_>,
) -> Result<Option<Situation>, NotKnown<'v>> {
    if cluster.node_statuses().is_empty() {
        return Ok(None);
    }
    let mut now = Situation::empty(plan);
    find_nodes(plan, cluster, &mut now)?;
    let runs = running::find(plan, cluster, &mut now)?;
    unknown::check_running(plan, cluster, &now)?;
    let is_there = |node: usize| now.is_up(node) && plan.nodes[node].connection.is_none();
    if !runs && !(0..plan.nodes.len()).any(is_there) {
        return Ok(None);
    }
    for count in cluster.fail_counts() {
        let Some(node) = place(plan, count.node.name)
            .filter(|_| cluster.reached_threshold(&count, None).is_some())
        else {
            continue;
        };
        let (name, number) = count
            .resource
            .split_once(':')
            .unwrap_or((count.resource, "0"));
        let mut units = plan.units.iter();
        let unit = units.position(|it| it.id == name && it.number.to_string() == number);
        now.failed.extend(unit.map(|unit| (unit, node)));
    }
    add_promotion_scores(plan, cluster, &mut now);
    let broken = now.broken.map(|it| (plan.units[it].id, now.running[it]));
    now.settle_names(plan);
    // The instance has another number now.
    now.broken = broken.and_then(|(id, running)| {
        let mut units = 0..plan.units.len();
        units.find(|at| plan.units[*at].id == id && now.running[*at] == running)
    });
    Ok(Some(now))
}

fn place(plan: &Plan<'_>, name: &str) -> Option<usize> {
    let mut nodes = plan.nodes.iter();
    nodes.position(|node| node.name.eq_ignore_ascii_case(name))
}

/// Which nodes are there. Members that the status section lacks are not, and a remote node is where its connection runs.
fn find_nodes<'v>(
    plan: &Plan<'v>,
    cluster: &Cluster<'_>,
    now: &mut Situation,
) -> Result<(), NotKnown<'v>> {
    for (status, membership) in cluster.memberships() {
        let Some(node) = place(plan, status.name) else {
            continue;
        };
        if membership == Membership::Joining {
            let reason = format!("the node `{}` is joining the cluster", status.name);
            return Err(unknown::because(plan, None, reason));
        }
        if membership != Membership::Online && plan.nodes[node].connection.is_none() {
            now.nodes[node] = NodeState::Down;
        } else if is_leaving(cluster, &status) {
            now.nodes[node] = NodeState::Standby;
        }
    }
    for unseen in cluster.unseen_members() {
        if let Some(node) = place(plan, &unseen.name) {
            now.nodes[node] = NodeState::Down;
        }
    }
    Ok(())
}

/// Whether a node that is there shall run nothing: it is asked to stop, or is in standby until it does.
fn is_leaving(cluster: &Cluster<'_>, node: &NodeStatus<'_>) -> bool {
    let standby = cluster.transient_attribute(node, "standby");
    cluster.shutdown_request(node).is_some()
        || standby.is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(true))
}

/// What agents had said of promotion on each node.
fn add_promotion_scores(plan: &Plan<'_>, cluster: &Cluster<'_>, now: &mut Situation) {
    for status in cluster.node_statuses() {
        let mut nodes = plan.nodes.iter();
        let Some(node) = nodes.position(|it| it.name.eq_ignore_ascii_case(status.name)) else {
            continue;
        };
        for pair in status.transient_sets().flat_map(|set| &set.pairs) {
            let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                continue;
            };
            let (Some(unit), Ok(score)) =
                (plan.promoted_by(name.as_str()), Score::read(value.as_str()))
            else {
                continue;
            };
            let is_promoted = (0..plan.units.len()).any(|at| {
                let runs = now.running[at].filter(|it| it.node == node);
                plan.units[at].id == plan.units[unit].id
                    && runs.is_some_and(|it| it.role == InstanceRole::Promoted)
            });
            now.promotion.insert((unit, node), score);
            now.said.insert((unit, node), (score, is_promoted));
        }
    }
}
