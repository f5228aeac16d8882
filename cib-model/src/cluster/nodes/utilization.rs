//! Utilization: the capacity that resources require and nodes provide.

use crate::cib::Setting;
use crate::cluster::resources::ResolvedPrimitive;
use crate::cluster::settings::LayeredSets;
use crate::cluster::{Cluster, ClusterNode};
use crate::facts;

/// # Nodes: utilization and health
impl<'c> Cluster<'c> {
    /// Returns whether `placement-strategy` enables placement by utilization. `None` if that depends on a rule or the
    /// options are unknown.
    pub fn counts_utilization(&self) -> Option<bool> {
        self.is_strategy_enabled("placement-strategy", "default")
    }

    /// Returns whether `node-health-strategy` moves resources off unhealthy nodes. `None` if that depends on a rule or
    /// the options are unknown.
    pub fn uses_node_health(&self) -> Option<bool> {
        self.is_strategy_enabled("node-health-strategy", "none")
    }

    /// Returns whether a strategy option has a valid value other than `idle`, the default that disables it.
    fn is_strategy_enabled(&self, name: &str, idle: &str) -> Option<bool> {
        match self.option(name) {
            Some(setting) if setting.conditional => None,
            Some(setting) => {
                let option = facts::cluster_option(name)?;
                let known = option.read(setting.value.as_str(), self.version);
                Some(known.is_some_and(|value| value.to_string() != idle))
            }
            None => self.knows_options().then_some(false),
        }
    }

    /// Returns the utilization that a primitive requires, including that of its template.
    pub fn demands(&self, of: &ResolvedPrimitive<'c>) -> Vec<Setting<'c>> {
        let template = of.template.into_iter();
        let sets = template
            .flat_map(|template| &template.utilization)
            .chain(&of.primitive.utilization);
        LayeredSets::new(sets, None, &self.references).all(&self.references)
    }

    /// Returns the utilization capacity that a node provides.
    pub fn capacities(&self, node: &ClusterNode<'_>) -> Vec<Setting<'c>> {
        let element = self.nodes.element(&node.name).into_iter();
        let sets = element.flat_map(|element| &element.utilization);
        LayeredSets::new(sets, None, &self.references).all(&self.references)
    }
}
