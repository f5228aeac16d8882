//! Finds what the cluster could not survive in its present state. `cib-lint drill` covers the risks of the configuration.

use cib_model::cib::Attr;
use cib_model::cluster::{FailureBan, NodeCondition, NodeKind};
use cib_model::drill::{Drill, Event};
use cib_model::text::quote_value;

use super::fencing;
use super::forecast::{Forecast, by_service};
use super::remedy::is_manual;
use super::snapshot::Snapshot;
use super::wording::{names, names_are};

/// The maximum product of nodes and services for which the failure of each node is simulated.
const MAX_SIMULATED: usize = 2_000;

pub(super) fn find<'v>(
    snapshot: &Snapshot<'v>,
    forecast: &Forecast<'v>,
    drill: &Drill<'v, 'v>,
) -> Vec<String> {
    let mut available = Vec::new();
    let mut unavailable: Vec<(&str, Vec<&str>)> = Vec::new();
    for &(node, condition) in snapshot
        .nodes
        .iter()
        .filter(|(it, _)| it.kind == NodeKind::Member)
    {
        let state = match condition {
            _ if forecast.fenced.iter().any(|it| node.is_named(it.node)) => "waiting for fencing",
            NodeCondition::Standby(_) => "in standby",
            NodeCondition::Maintenance(_) => "in maintenance mode",
            NodeCondition::ShuttingDown => "shutting down",
            NodeCondition::Offline | NodeCondition::Unclean(_) => "offline",
            _ => {
                available.push(&*node.name);
                continue;
            }
        };
        match unavailable.iter_mut().find(|(known, _)| *known == state) {
            Some((_, nodes)) => nodes.push(&node.name),
            None => unavailable.push((state, vec![&node.name])),
        }
    }
    let mut risks = Vec::new();
    if !unavailable.is_empty() && !available.is_empty() {
        let clauses = unavailable
            .iter()
            .map(|(state, nodes)| format!("{} {state}", names_are(nodes)));
        let consequence = if available.len() == 1 {
            ", so nothing can fail over"
        } else {
            ""
        };
        risks.push(clauses.collect::<Vec<_>>().join(" and ") + consequence);
    }
    if !snapshot.cluster.has_one_node() && !snapshot.cluster.lacks_fencing() {
        risks.extend(available.iter().filter_map(|node| {
            let obstacle = fencing::obstacle(snapshot, node)?;
            Some(format!(
                "{obstacle}, so a failure of that node can block the recovery"
            ))
        }));
    }
    let moves = leftover_moves(snapshot);
    let mut failures = snapshot.failures.iter();
    let is_weakened = !unavailable.is_empty()
        || moves.is_some()
        || failures.any(|it| it.ban != FailureBan::Nowhere);
    risks.extend(moves);
    if is_weakened
        && available.len() > 1
        && available.len() * snapshot.services.len() <= MAX_SIMULATED
    {
        risks.extend(
            available
                .iter()
                .filter_map(|node| node_failure(snapshot, forecast, drill, node)),
        );
    }
    if snapshot.cluster.fencing_enabled() == Some(false) && !snapshot.cluster.has_one_node() {
        risks.push("fencing is disabled, so a resource can run twice if a node hangs".to_owned());
    }
    risks
}

/// Describes the constraints that manual moves have left on services that run.
fn leftover_moves(snapshot: &Snapshot<'_>) -> Option<String> {
    let locations = snapshot.cluster.cib.locations().filter(|location| {
        let resource = location
            .rsc
            .as_ref()
            .and_then(|it| snapshot.cluster.resource(it.as_str()));
        let mut services = resource.into_iter().flat_map(|it| snapshot.services_in(it));
        is_manual(location) && services.any(|it| snapshot.runs(&snapshot.services[it]))
    });
    let ids: Vec<_> = locations
        .filter_map(|it| it.id.as_ref())
        .map(Attr::as_str)
        .collect();
    (!ids.is_empty()).then(|| format!("{} left over from a manual ban or move", names_are(&ids)))
}

/// Describes the services that would stay down if a node failed.
fn node_failure<'v>(
    snapshot: &Snapshot<'v>,
    forecast: &Forecast<'v>,
    drill: &Drill<'v, 'v>,
    node: &'v str,
) -> Option<String> {
    let after = by_service(
        snapshot,
        &drill.placement_after(&Event::NodeFails(node)).ok()?,
    );
    let services = snapshot
        .services
        .iter()
        .enumerate()
        .filter(|(index, service)| {
            !service.is_fence_device()
                && after[*index].is_empty()
                && !forecast.nodes_of(*index, false).is_empty()
        });
    let stopped: Vec<_> = services.map(|(_, it)| it.id()).collect();
    (!stopped.is_empty()).then(|| {
        format!(
            "if {} fails, {} cannot run anywhere",
            quote_value(node),
            names(stopped)
        )
    })
}
