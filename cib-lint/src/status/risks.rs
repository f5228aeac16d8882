//! Finds what the cluster could not survive in its present state. `cib-lint drill` covers the risks of the configuration.

use cib_model::cib::Attr;
use cib_model::cluster::{FailureBan, NodeCondition, NodeKind};
use cib_model::drill::{Drill, Event, InstanceRole};
use cib_model::text::quote_value;

use super::fencing::{self, DeviceFault, Outlook};
use super::forecast::{Forecast, by_service};
use super::remedy::is_manual;
use super::snapshot::Snapshot;
use super::wording::{names, names_are};

/// The maximum product of nodes and services for which the failure of each node is simulated.
const MAX_SIMULATED: usize = 2_000;

/// The risks as sentences, and as numbers for monitoring.
#[derive(Debug, Clone, Default)]
pub(super) struct Risks {
    pub(super) messages: Vec<String>,
    pub(super) unavailable_nodes: usize,
    pub(super) unfenceable_nodes: usize,
    pub(super) leftover_moves: usize,
    /// The number of services that the failure of one more node would leave down or unpromoted, if that is known.
    pub(super) without_failover: Option<usize>,
}

impl Risks {
    /// Finds the risks. Failures of nodes are simulated only in a weakened cluster, unless `counts_failover` is true.
    pub(super) fn find<'v>(
        snapshot: &Snapshot<'v>,
        forecast: &Forecast<'v>,
        drill: &Drill<'v, 'v>,
        counts_failover: bool,
    ) -> Self {
        let mut risks = Self::default();
        let available = risks.add_unavailable_nodes(snapshot, forecast);
        let blocking = risks.add_fencing(snapshot, forecast);
        risks.add_leftover_moves(snapshot);
        let mut failures = snapshot.failures.iter();
        let is_weakened = risks.unavailable_nodes + risks.leftover_moves > 0
            || failures.any(|it| it.ban != FailureBan::Nowhere);
        let services = 0..snapshot.services.len();
        let mut running: Vec<_> = services
            .filter(|it| !snapshot.services[*it].is_fence_device())
            .filter(|it| !forecast.nodes_of(*it, false).is_empty())
            .collect();
        let total = running.len();
        if available.len() < 2 || snapshot.cluster.lacks_fencing() {
            risks.without_failover = forecast.unknown.is_none().then_some(total);
        } else if (is_weakened || counts_failover)
            && available.len() * snapshot.services.len() <= MAX_SIMULATED
        {
            let (all, mut is_known) = (running.clone(), forecast.unknown.is_none());
            for node in available {
                let is_blocking = blocking.contains(&node);
                let after = survivors(snapshot, forecast, drill, node, is_blocking);
                let Some(after) = after else {
                    is_known = false;
                    continue;
                };
                let stopped = all.iter().filter(|it| after[**it].is_empty());
                let stopped = names(stopped.map(|it| snapshot.services[*it].id()));
                if is_weakened && !is_blocking && !stopped.is_empty() {
                    let node = quote_value(node);
                    let message = format!("if {node} fails, {stopped} cannot run anywhere");
                    risks.messages.push(message);
                }
                running.retain(|index| {
                    let needs_promotion = !forecast.nodes_of(*index, true).is_empty();
                    let mut roles = after[*index].iter().map(|(_, role)| *role);
                    roles.any(|role| !needs_promotion || role == InstanceRole::Promoted)
                });
            }
            risks.without_failover = is_known.then_some(total - running.len());
        }
        risks
    }

    /// Describes the cluster nodes that cannot take over a service, and returns the others.
    fn add_unavailable_nodes<'v>(
        &mut self,
        snapshot: &Snapshot<'v>,
        forecast: &Forecast<'v>,
    ) -> Vec<&'v str> {
        let mut available = Vec::new();
        let mut unavailable: Vec<(&str, Vec<&str>)> = Vec::new();
        let members = snapshot.nodes.iter();
        for &(node, condition) in members.filter(|(it, _)| it.kind == NodeKind::Member) {
            let state = match condition {
                _ if forecast.fences(&node.name) => "waiting for fencing",
                NodeCondition::Standby(_) => "in standby",
                NodeCondition::Maintenance(_) => "in maintenance mode",
                NodeCondition::Joining => "still joining",
                NodeCondition::ShuttingDown => "shutting down",
                NodeCondition::Offline | NodeCondition::Unclean(_) => "offline",
                _ => {
                    available.push(&*node.name);
                    continue;
                }
            };
            self.unavailable_nodes += 1;
            match unavailable.iter_mut().find(|(known, _)| *known == state) {
                Some((_, nodes)) => nodes.push(&node.name),
                None => unavailable.push((state, vec![&node.name])),
            }
        }
        if !unavailable.is_empty() {
            let clauses = unavailable
                .iter()
                .map(|(state, nodes)| format!("{} {state}", names_are(nodes)));
            let consequence = if available.len() < 2 {
                ", so nothing can fail over"
            } else {
                ""
            };
            let message = clauses.collect::<Vec<_>>().join(" and ") + consequence;
            self.messages.push(message);
        }
        available
    }

    /// Describes the nodes that cannot be fenced, and returns those whose failure would block the recovery.
    fn add_fencing<'v>(
        &mut self,
        snapshot: &Snapshot<'v>,
        forecast: &Forecast<'v>,
    ) -> Vec<&'v str> {
        const CONSEQUENCE: &str = "so a failure of that node can block the recovery";
        let cluster = snapshot.cluster;
        let nodes = snapshot.nodes.iter().map(|(node, _)| *node);
        let nodes = nodes.filter(|it| it.kind != NodeKind::Guest && !cluster.has_one_node());
        let nodes: Vec<_> = nodes.map(|it| &*it.name).collect();
        let general = if cluster.lacks_fencing() {
            Some("fencing is enabled, but there is no fence device, so Pacemaker recovers nothing")
        } else {
            let is_disabled = cluster.fencing_enabled() == Some(false) && !nodes.is_empty();
            is_disabled
                .then_some("fencing is disabled, so a resource can run twice if a node hangs")
        };
        if let Some(message) = general {
            self.messages.push(message.to_owned());
            self.unfenceable_nodes = nodes.len();
            return Vec::new();
        }
        let (mut blocking, mut uncovered) = (Vec::new(), Vec::new());
        for node in nodes {
            let outlook = Outlook::new(snapshot, node);
            let details = outlook.details();
            blocking.extend(details.as_ref().map(|_| node));
            match details {
                _ if forecast.fences(node) => {}
                _ if outlook.is_pending => {
                    let message =
                        format!("an attempt to fence {} is in progress", quote_value(node));
                    self.messages.push(message);
                }
                _ if outlook.fault == Some(DeviceFault::Missing) => uncovered.push(node),
                Some(details) => self.messages.push(format!("{details}, {CONSEQUENCE}")),
                None => {}
            }
            let unfencing = fencing::failed_unfencing(snapshot, node);
            let unfencing = unfencing.map(|it| it + ", so resources may not start on that node");
            self.messages.extend(unfencing);
        }
        if !uncovered.is_empty() {
            let consequence = match uncovered.len() {
                1 => CONSEQUENCE,
                _ => "so a failure of these nodes can block the recovery",
            };
            let message = format!("no device can fence {}, {consequence}", names(uncovered));
            self.messages.push(message);
        }
        self.unfenceable_nodes = blocking.len();
        blocking
    }

    /// Counts the constraints that manual moves have left, and describes those of services that run.
    fn add_leftover_moves(&mut self, snapshot: &Snapshot<'_>) {
        let manual = || snapshot.cluster.cib.locations().filter(|it| is_manual(it));
        self.leftover_moves = manual().count();
        let locations = manual().filter(|location| {
            let resource = location.rsc.as_ref();
            let resource = resource.and_then(|it| snapshot.cluster.resource(it.as_str()));
            let mut services = resource.into_iter().flat_map(|it| snapshot.services_in(it));
            services.any(|it| snapshot.runs(&snapshot.services[it]))
        });
        let ids = locations.filter_map(|it| it.id.as_ref());
        let ids: Vec<_> = ids.map(Attr::as_str).collect();
        if !ids.is_empty() {
            let message = format!("{} left over from a manual ban or move", names_are(&ids));
            self.messages.push(message);
        }
    }
}

/// Returns the instances of each service that work after a node has failed. If the node cannot be fenced, nothing moves.
fn survivors<'v>(
    snapshot: &Snapshot<'v>,
    forecast: &Forecast<'v>,
    drill: &Drill<'v, 'v>,
    node: &'v str,
    is_blocking: bool,
) -> Option<Vec<Vec<(&'v str, InstanceRole)>>> {
    let mut after = if is_blocking {
        forecast.after.clone()
    } else {
        by_service(
            snapshot,
            &drill.placement_after(&Event::NodeFails(node)).ok()?,
        )
    };
    for instances in &mut after {
        instances.retain(|(at, _)| *at != node);
    }
    Some(after)
}
