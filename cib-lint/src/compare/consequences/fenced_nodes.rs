//! Finds the nodes whose fencing a change makes due, and whether that fencing is possible.

use cib_model::Cluster;
use cib_model::cluster::NodeStatus;
use cib_model::internal::{Phase, Prediction, cannot_join, predictions};
use cib_model::text::{quote_value, shell_word};
use cib_rules::internal::absent_node_advice;

use super::fencing::is_unfenceable;
use super::{Consequence, Evidence, Kind, Listing};
use crate::compare::Change;
use crate::fencing::FencingReport;
use crate::status::pending_fencing;
use crate::text::phrases::name;

/// Returns a consequence for each node that must be fenced, in each phase.
pub(super) fn find(change: &Evidence<'_, '_, '_>, changes: &[Change]) -> Vec<Consequence> {
    let mut all = Vec::new();
    for prediction in predictions(change.diff) {
        let fenced = prediction
            .effects
            .as_ref()
            .map_or_default(|it| &it.fenced[..]);
        if prediction.phase == Phase::WithAllNodes {
            let describe = |node: &String| announce(change, node, prediction.phase);
            all.extend(fenced.iter().map(describe));
        } else if !fenced.is_empty() || change.writer.is_some() {
            all.extend(change.in_phase(prediction, |clusters| {
                in_phase(change, changes, prediction, clusters)
            }));
        }
    }
    all
}

/// The clusters are in the state of the phase.
fn in_phase(
    change: &Evidence<'_, '_, '_>,
    changes: &[Change],
    prediction: Prediction<'_>,
    [old, new]: [&Cluster<'_>; 2],
) -> Vec<Consequence> {
    let due = pending_fencing(new, change.now());
    let due_before = if due.is_empty() {
        Vec::new()
    } else {
        pending_fencing(old, change.now())
    };
    let was_due = |node: &str| due_before.iter().any(|(known, _)| known == node);
    let fencing = change.regressions.fencing.as_ref();
    let is_impossible = |node: &str| {
        fencing.is_some_and(|(_, report)| {
            let may_succeed = was_due(node) && has_unreliable_device(node, report);
            is_unfenceable(node, report, old) && !may_succeed
        })
    };
    let describe = |node: &str, reason: &str| {
        let event = announce(change, node, prediction.phase);
        explain(
            event,
            node,
            reason,
            is_impossible(node),
            prediction.phase,
            old,
        )
    };

    let mut all = Vec::new();
    if let Ok(effects) = prediction.effects {
        for node in &effects.fenced {
            let reason = effects.fencing_reason(node);
            all.push(describe(node, reason.unwrap_or("the script requests that")));
        }
    }
    // The prediction leaves out fencing that is already due, as after a failed stop. A new or corrected device lets it
    // succeed. A report only says that it may.
    for (node, reason) in due.iter().filter(|_| change.writer.is_some()) {
        if !was_due(node) || (changes_fencing_of(node, changes, fencing) && !is_impossible(node)) {
            all.push(Consequence {
                listing: Listing::Absent,
                ..describe(node, reason)
            });
        }
    }
    all
}

/// Returns the line of a report, which has the reason in another place.
fn announce(change: &Evidence<'_, '_, '_>, node: &str, phase: Phase) -> Consequence {
    let mut shown = node.to_owned();
    change.old.secrets.hide_in_value(&mut shown);
    let event = |predicate| phase.qualify(&format!("{} {predicate}", name(&shown)));
    let fencing = change.regressions.fencing.as_ref();
    let message = if fencing.is_some_and(|(_, new)| is_unfenceable(node, new, change.old.cluster)) {
        event("must be fenced") + ", but no device can fence it: Pacemaker then starts no service"
    } else {
        event("is fenced")
    };
    Consequence::new(Kind::NodeMayBeFenced, message).about(vec![shown])
}

/// Adds the state of the node, the reason and the remedy.
fn explain(
    announced: Consequence,
    node: &str,
    reason: &str,
    is_impossible: bool,
    phase: Phase,
    old: &Cluster<'_>,
) -> Consequence {
    let statuses = old.node_statuses();
    let online = statuses.iter().find(|status| {
        status.name.eq_ignore_ascii_case(node) && status.state.is_online() == Some(true)
    });
    // The machine of a node that has left the cluster is usually gone, so a device for it would fail.
    let obstacle = if is_impossible {
        Some("no device can fence it")
    } else {
        cannot_join(old, node).then_some("it is not in corosync.conf, and its machine may be gone")
    };

    let name = quote_value(node);
    let (kind, event) = match (obstacle, online) {
        (Some(_), _) => (
            Kind::FencingImpossible,
            format!("the node {name} must be fenced"),
        ),
        (None, Some(_)) => (
            Kind::OnlineNodeFenced,
            format!("the online node {name} is fenced"),
        ),
        (None, None) => (
            Kind::LostNodeFenced,
            format!("the lost node {name} is fenced"),
        ),
    };
    let event = match phase {
        Phase::Now => format!("{event} at once"),
        later => later.qualify(&event),
    };
    let result =
        obstacle.map_or_default(|it| format!(", but {it}: Pacemaker then starts no service"));
    Consequence {
        kind,
        explanation: Some(format!("{event}, because {reason}{result}")),
        help: Some(match online {
            Some(status) => end_reason_for_fencing(status, old),
            None => absent_node_advice(old, node).into_string(),
        }),
        ..announced
    }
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
fn changes_fencing_of(
    name: &str,
    changes: &[Change],
    fencing: Option<&(FencingReport, FencingReport)>,
) -> bool {
    let Some((old, new)) = fencing else {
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
