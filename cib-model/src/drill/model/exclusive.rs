//! Location constraints that name all nodes of a resource (`resource-discovery="exclusive"`).

use crate::cib::{Attr, Condition, Location};
use crate::cluster::Cluster;

/// The only nodes on which a resource may run.
#[derive(Debug, Clone)]
pub(in crate::drill) struct Exclusive<'v> {
    pub(in crate::drill) nodes: Vec<usize>,
    /// The id of the first constraint that says so.
    pub(in crate::drill) constraint: &'v str,
    /// An attribute that no node has, and without which the constraint applies to no node.
    pub(in crate::drill) missing: Option<&'v str>,
}

impl<'v> Exclusive<'v> {
    /// Without nodes yet. None for a constraint that is not exclusive.
    pub(super) fn of<'c>(cluster: &'v Cluster<'c>, location: &'c Location<'c>) -> Option<Self> {
        let discovery = location.resource_discovery.as_ref()?.as_str();
        discovery.eq_ignore_ascii_case("exclusive").then(|| Self {
            nodes: Vec::new(),
            constraint: location.id.as_ref().map_or("", Attr::as_str),
            missing: missing(cluster, location),
        })
    }
}

fn missing<'c>(cluster: &Cluster<'c>, location: &'c Location<'c>) -> Option<&'c str> {
    let rule = cluster.resolved_rule(location.rules.first()?);
    let nodes = cluster.nodes()?;
    let mut names = rule.all_conditions().into_iter().filter_map(|it| match it {
        Condition::Expression(expression) => Some(expression.attribute.as_ref()?.as_str()),
        _ => None,
    });
    names.find(|name| {
        let fails = |node| cluster.rule_holds_without(rule, name, node) == Some(false);
        cluster.is_attribute_missing(name) && nodes.iter().all(fails)
    })
}
