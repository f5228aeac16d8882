//! Finds the nodes whose fencing a change makes due, and whether that fencing is possible.

use std::collections::BTreeMap;

use cib_model::Cluster;
use cib_model::cluster::NodeStatus;
use cib_model::internal::{Phase, Prediction, cannot_join};
use cib_model::text::{quote_value, shell_word};
use cib_model::value::DateTime;
use cib_rules::internal::absent_node_advice;

use super::{Hazard, HazardKind};
use crate::compare::build::Comparison;
use crate::compare::fencing::is_unfenceable;
use crate::fencing::FencingReport;
use crate::status::pending_fencing;

/// Returns a hazard for each node that must be fenced in one phase. The clusters are in the state of that phase.
pub(super) fn find(
    comparison: &Comparison,
    prediction: Prediction<'_>,
    [old, new]: [&Cluster<'_>; 2],
    now: DateTime,
) -> Vec<Hazard> {
    let mut reasons = BTreeMap::new();
    if let Ok(effects) = prediction.effects {
        for node in &effects.fenced {
            let reason = effects
                .fencing_reason(node)
                .unwrap_or("the script requests that");
            reasons.insert(node.clone(), reason.to_owned());
        }
    }
    // The prediction leaves out fencing that is already due, as after a failed stop. A new or corrected device lets
    // it succeed.
    let due = pending_fencing(new, now);
    let due_before = if due.is_empty() {
        Vec::new()
    } else {
        pending_fencing(old, now)
    };
    let was_due = |node: &str| due_before.iter().any(|(known, _)| known == node);
    let is_impossible = |node: &str| {
        comparison.fencing.as_ref().is_some_and(|(_, report)| {
            let may_succeed = was_due(node) && has_unreliable_device(node, report);
            is_unfenceable(node, report, old) && !may_succeed
        })
    };
    for (node, reason) in due {
        if !was_due(&node) || (changes_fencing_of(comparison, &node) && !is_impossible(&node)) {
            reasons.entry(node).or_insert(reason);
        }
    }

    let when = |event: String| match prediction.phase {
        Phase::Now => format!("{event} at once"),
        later => later.qualify(&event),
    };
    let statuses = old.node_statuses();
    let mut hazards = Vec::new();
    for (node, reason) in reasons {
        let name = quote_value(&node);
        let online = statuses.iter().find(|status| {
            status.name.eq_ignore_ascii_case(&node) && status.state.is_online() == Some(true)
        });
        // The machine of a node that has left the cluster is usually gone, so a device for it would fail.
        let obstacle = if is_impossible(&node) {
            Some("no device can fence it")
        } else {
            cannot_join(old, &node)
                .then_some("it is not in corosync.conf, and its machine may be gone")
        };
        let mut hazard = if let Some(obstacle) = obstacle {
            HazardKind::FencingImpossible.with_message(format!(
                "{}, because {reason}, but {obstacle}: Pacemaker then starts no service",
                when(format!("the node {name} must be fenced"))
            ))
        } else {
            let (kind, state) = match online {
                Some(_) => (HazardKind::OnlineNodeFenced, "online"),
                None => (HazardKind::LostNodeFenced, "lost"),
            };
            kind.with_message(format!(
                "{}, because {reason}",
                when(format!("the {state} node {name} is fenced"))
            ))
        };

        hazard.help = Some(match online {
            Some(status) => end_reason_for_fencing(status, old),
            None => absent_node_advice(old, &node),
        });
        hazard.node = Some(node);
        hazards.push(hazard);
    }
    hazards
}

/// Returns whether a node counts as unfenceable although one of its devices can reset it, as an agent that uses SSH can.
fn has_unreliable_device(name: &str, report: &FencingReport) -> bool {
    report.nodes.iter().any(|node| {
        node.name == name
            && node.coverage.is_gap()
            && node.ways.iter().any(|way| way.works != Some(false))
    })
}

/// Returns the advice for a cluster that has no quorum now.
pub(super) fn advice_without_quorum(cluster: &Cluster<'_>) -> Option<String> {
    let has_quorum = cluster.cib.have_quorum.as_ref()?.get().ok()?;
    (!has_quorum).then(|| "start the missing nodes first: the cluster has no quorum".to_owned())
}

/// Returns the advice for an online node that waits to be fenced.
fn end_reason_for_fencing<'c>(status: &NodeStatus<'c>, cluster: &Cluster<'c>) -> String {
    if cluster.fencing_request(status).is_none() {
        return advice_without_quorum(cluster).unwrap_or_else(|| {
            "first repair and clean up the failure, which `cib-lint status` explains".to_owned()
        });
    }
    let lifetime = match cluster.transient_attribute(status, "terminate") {
        Some(_) => "reboot",
        None => "forever",
    };
    format!(
        "first withdraw the request with `crm_attribute --node {} --name terminate --lifetime {lifetime} --delete`",
        shell_word(status.name)
    )
}

/// Returns whether a change concerns the way in which a node is fenced, or one of its devices.
fn changes_fencing_of(comparison: &Comparison, name: &str) -> bool {
    let changes = &comparison.report.changes;
    let Some((old, new)) = &comparison.fencing else {
        return !changes.is_empty();
    };
    let [before, after] =
        [old, new].map(|report| report.nodes.iter().find(|node| node.name == name));

    let mut devices = after
        .iter()
        .flat_map(|node| &node.ways)
        .flat_map(|way| &way.devices);
    before != after || devices.any(|device| changes.iter().any(|change| change.id == device.name))
}
