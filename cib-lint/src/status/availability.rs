//! Sorts the nodes into those that can take over a service, and those that cannot.

use cib_model::cluster::{NodeCondition, NodeKind};
use foldhash::HashSet;

use super::causes::Investigator;
use crate::conditions::{Condition, describe};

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
    /// The conditions of those nodes as one clause, such as "`a` is offline, and `b` is in standby".
    pub(super) clause: Option<String>,
}

impl<'v> Availability<'v> {
    pub(super) fn new(investigator: &Investigator<'_, 'v>) -> Self {
        let snapshot = investigator.snapshot;
        let mut availability = Self::default();
        let mut unavailable = HashSet::default();
        let mut of_nodes = Vec::new();
        for condition in &investigator.conditions {
            if let Condition::Nodes(_, nodes) = condition {
                unavailable.extend(nodes.iter().copied());
                of_nodes.push(condition);
            }
        }
        availability.clause = (!of_nodes.is_empty()).then(|| describe(&of_nodes));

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

            match node.kind {
                _ if unavailable.contains(&*node.name) => availability.unavailable += 1,
                NodeKind::Member => availability.members.push(&node.name),
                NodeKind::Remote => availability.remotes.push(&node.name),
                _ => availability.guests.push(&node.name),
            }
        }
        availability
    }

    /// Returns whether a node can take over.
    pub(super) fn contains(&self, node: &str) -> bool {
        let kinds = [&self.members, &self.remotes, &self.guests];
        kinds.iter().any(|nodes| nodes.contains(&node))
    }

    /// Describes the nodes that cannot take over, if there are any.
    pub(super) fn message(&self) -> Option<String> {
        let mut message = self.clause.clone()?;
        if self.members.len() + self.remotes.len() < 2 {
            message += ", so nothing can fail over";
        }
        Some(message)
    }
}
