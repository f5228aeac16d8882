//! Sorts the nodes into those that can take over a service, and those that cannot.

use cib_model::cluster::{ClusterNode, NodeCondition, NodeKind};

use super::causes::Investigator;
use super::wording::{names_are, unhealthy};

/// The cluster nodes, remote nodes and guest nodes, without those of bundles.
#[derive(Default)]
pub(super) struct Availability<'v> {
    /// The cluster nodes that can take over.
    pub(super) members: Vec<&'v str>,
    /// The remote nodes that can take over.
    pub(super) remotes: Vec<&'v str>,
    /// The guest nodes that can take over.
    guests: Vec<&'v str>,
    /// The number of nodes that cannot, unless their resource is disabled.
    pub(super) unavailable: usize,
    /// The states to report, such as "in standby", each with its nodes.
    states: Vec<(String, Vec<&'v str>)>,
}

impl<'v> Availability<'v> {
    pub(super) fn new(investigator: &Investigator<'_, 'v>) -> Self {
        let snapshot = investigator.snapshot;
        let mut availability = Self::default();
        for &(node, condition) in &snapshot.nodes {
            if snapshot.is_bundle_node(node) {
                continue;
            }
            // The resource that provides such a node has a state of its own.
            if node.kind != NodeKind::Member && matches!(condition, NodeCondition::Offline) {
                let is_disabled = snapshot.service_of(&node.name).is_some_and(|index| {
                    investigator.disabled(&snapshot.services[index]).is_some()
                });
                availability.unavailable += usize::from(!is_disabled);
                continue;
            }

            match (unavailable_state(investigator, node, condition), node.kind) {
                (Some(state), _) => availability.add_unavailable(&node.name, state),
                (None, NodeKind::Member) => availability.members.push(&node.name),
                (None, NodeKind::Remote) => availability.remotes.push(&node.name),
                (None, _) => availability.guests.push(&node.name),
            }
        }
        availability
    }

    fn add_unavailable(&mut self, node: &'v str, state: String) {
        self.unavailable += 1;
        match self.states.iter_mut().find(|(known, _)| *known == state) {
            Some((_, nodes)) => nodes.push(node),
            None => self.states.push((state, vec![node])),
        }
    }

    /// Returns whether a node can take over.
    pub(super) fn contains(&self, node: &str) -> bool {
        let kinds = [&self.members, &self.remotes, &self.guests];
        kinds.iter().any(|nodes| nodes.contains(&node))
    }

    /// Describes the nodes that cannot take over, if there are any.
    pub(super) fn message(&self) -> Option<String> {
        if self.states.is_empty() {
            return None;
        }
        let states = self.states.iter();
        let clauses = states.map(|(state, nodes)| format!("{} {state}", names_are(nodes)));
        let mut message = clauses.collect::<Vec<_>>().join(" and ");
        if self.members.len() + self.remotes.len() < 2 {
            message += ", so nothing can fail over";
        }
        Some(message)
    }
}

/// Returns why a node cannot take over, as a phrase that can follow "is".
fn unavailable_state(
    investigator: &Investigator<'_, '_>,
    node: &ClusterNode<'_>,
    condition: NodeCondition<'_>,
) -> Option<String> {
    let judgement = investigator.judgement.as_ref().ok();
    let state = match condition {
        _ if investigator.forecast.fences(&node.name) => "waiting for fencing",
        NodeCondition::Standby(_) => "in standby",
        NodeCondition::Maintenance(_) => "in maintenance mode",
        NodeCondition::Joining => "still joining",
        NodeCondition::ShuttingDown => "shutting down",
        NodeCondition::Offline | NodeCondition::Unclean(_)
            if investigator.snapshot.lacks_quorum() =>
        {
            "offline or unreachable"
        }
        NodeCondition::Offline | NodeCondition::Unclean(_) => "offline",
        _ if judgement?.is_in_standby(&node.name) => "in standby after a failure",
        _ if judgement?.is_unhealthy(&node.name) => {
            return Some(unhealthy(&judgement?.health_problems(&node.name)));
        }
        _ => return None,
    };
    Some(state.to_owned())
}
