//! Location constraints with `resource-discovery="exclusive"`, which limit a resource to the nodes that they match.

use crate::cib::{Condition, Location};
use crate::cluster::Cluster;
use crate::simulation::drill::index::NodeId;

/// The only nodes on which a resource may run.
#[derive(Debug, Clone)]
pub(in crate::simulation::drill) struct ExclusiveNodes<'v> {
    /// Sorted, without repetitions.
    pub(in crate::simulation::drill) nodes: Vec<NodeId>,
    /// The id of the first exclusive location constraint.
    pub(in crate::simulation::drill) constraint: &'v str,
    /// A node attribute that the constraint's rule requires, but that no node has.
    pub(in crate::simulation::drill) missing_attribute: Option<&'v str>,
}

impl<'v> ExclusiveNodes<'v> {
    /// Returns an empty node list for an exclusive constraint, and `None` for any other.
    pub(super) fn from_location<'c>(
        cluster: &'v Cluster<'c>,
        location: &'c Location<'c>,
    ) -> Option<Self> {
        let discovery = location.resource_discovery.as_ref()?.as_str();
        discovery.eq_ignore_ascii_case("exclusive").then(|| Self {
            nodes: Vec::new(),
            constraint: location.id(),
            missing_attribute: missing_attribute(cluster, location),
        })
    }
}

fn missing_attribute<'c>(cluster: &Cluster<'c>, location: &'c Location<'c>) -> Option<&'c str> {
    let rule = cluster.resolved_rule(location.rules.first()?);
    let nodes = cluster.nodes()?;
    let mut names = rule
        .all_conditions()
        .into_iter()
        .filter_map(|condition| match condition {
            Condition::Expression(expression) => Some(expression.attribute.as_ref()?.as_str()),
            _ => None,
        });
    names.find(|name| {
        let fails = |node| cluster.rule_holds_without(rule, name, node) == Some(false);
        cluster.is_attribute_missing(name) && nodes.iter().all(fails)
    })
}
