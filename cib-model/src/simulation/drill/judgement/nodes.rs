//! Judges whether a node can take over services.

use std::collections::BTreeSet;

use super::Judgement;
use crate::simulation::drill::index::NodeId;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::model::health::health_attributes;
use crate::simulation::drill::state::NodeState;
use crate::text::hash::HashMap;
use crate::value::{Scalar as _, Score};

impl<'v> Judgement<'_, 'v, '_> {
    /// Returns whether Pacemaker has put a node in standby, for whatever reason.
    pub fn is_in_standby(&self, node: &str) -> bool {
        self.model.node_index(node).is_some_and(|node| {
            self.state.nodes[node] == NodeState::Standby && !self.model.nodes[node].in_maintenance
        })
    }

    /// Returns whether a node is online, and neither in standby nor in maintenance mode.
    pub(crate) fn can_run_resources(&self, node: &str) -> bool {
        self.model.node_index(node).is_some_and(|node| {
            self.state.nodes[node] == NodeState::Up && !self.model.nodes[node].in_maintenance
        })
    }

    /// Returns the nodes that an attribute of their own puts in maintenance mode.
    pub(crate) fn nodes_in_maintenance(&self) -> Vec<&'v str> {
        let mut names = Vec::new();
        for node in self.model.nodes.iter() {
            // A remote node is also in maintenance mode if its connection is unmanaged.
            let connection = node.connection.map(|unit| &self.model.units[unit]);
            if node.in_maintenance && connection.is_none_or(|unit| unit.is_managed) {
                names.push(node.name);
            }
        }
        names
    }

    /// Returns whether the health attributes of a node ban any resource from it.
    pub fn is_unhealthy(&self, node: &str) -> bool {
        let node = self.model.node_index(node);
        node.is_some_and(|node| self.health_bans.contains_key(&node))
    }

    /// Returns whether the health attributes of a node ban a top-level resource from it.
    pub fn is_unhealthy_for(&self, resource: &str, node: &str) -> bool {
        let node = self.model.node_index(node);
        let banned = node.and_then(|node| self.health_bans.get(&node));
        banned.is_some_and(|ids| ids.contains(resource))
    }

    /// Returns the names of the health attributes that report a problem of a node.
    pub fn health_problems(&self, node: &str) -> Vec<&'v str> {
        let mut attributes = health_attributes(self.drill.cluster, node).unwrap_or_default();
        attributes.retain(|_, value| {
            value.eq_ignore_ascii_case("yellow")
                || value.eq_ignore_ascii_case("red")
                || Score::read(value).is_ok_and(|score| score < Score::ZERO)
        });
        attributes.into_keys().collect()
    }
}

/// Returns the resources that the health of each node bans. A finite score does so if no constraint outweighs it.
pub(super) fn health_bans<'v>(model: &Model<'v>) -> HashMap<NodeId, BTreeSet<&'v str>> {
    let mut bans: HashMap<_, BTreeSet<_>> = HashMap::default();
    for (unit, node, score) in &model.health {
        let unit = &model.units[*unit];
        let base = unit.base[*node].unwrap_or(Score::ZERO);
        let is_decisive = base >= Score::ZERO && base.plus(*score) < Score::ZERO;
        if *score == Score::MINUS_INFINITY || is_decisive {
            bans.entry(*node).or_default().insert(unit.id);
        }
    }
    bans
}
