//! Tells the limits that an administrator has designed from those that a state causes.
//!
//! A ban of `db` from `n2` is design. It is state if `crm resource move` or DRBD has written it, or if it depends on an
//! attribute that an agent sets.

use std::collections::{BTreeMap, BTreeSet};

use crate::cib::{Attr, Condition, Location, Rule};
use crate::cluster::Cluster;
use crate::drill::index::{NodeId, UnitId};
use crate::drill::model::Model;
use crate::drill::outcome::InstanceRole;
use crate::drill::state::ClusterState;
use crate::facts::left_by;
use crate::facts::replication::is_drbd_constraint;
use crate::text::hash::HashMap;
use crate::value::{Role, Score};

pub(super) struct Intent<'m, 'v> {
    model: &'m Model<'v>,
    /// The sum of the designed location scores of a unit on a node, for any role or for the promoted one.
    scores: BTreeMap<(UnitId, NodeId, InstanceRole), Score>,
    /// The units that rules about a state place, so that a node without a score may have had one before.
    placed_by_state: BTreeSet<UnitId>,
}

impl<'m, 'v> Intent<'m, 'v> {
    pub(super) fn new(model: &'m Model<'v>, cluster: &Cluster<'_>) -> Self {
        let mut intent = Self {
            model,
            scores: BTreeMap::new(),
            placed_by_state: BTreeSet::new(),
        };
        let mut known = HashMap::default();
        let mut add =
            |key: (UnitId, NodeId, InstanceRole), score: Score, location: &Location<'_>| {
                if *known
                    .entry(location.place.tag)
                    .or_insert_with(|| is_designed(cluster, location))
                {
                    let sum = intent.scores.entry(key).or_insert(Score::ZERO);
                    *sum = sum.plus(score);
                } else if score >= Score::ZERO && !location.rules.is_empty() {
                    intent.placed_by_state.insert(key.0);
                }
            };
        for entry in &model.location_scores {
            add(
                (entry.unit, entry.node, InstanceRole::Started),
                entry.score,
                entry.location,
            );
        }
        for (at, unit) in model.units.indexed() {
            for (node, score, location) in &unit.promotion {
                add((at, *node, InstanceRole::Promoted), *score, location);
            }
        }
        for rule in &model.dynamic_locations {
            if rule
                .cases
                .iter()
                .flatten()
                .any(|(_, score)| *score >= Score::ZERO)
            {
                intent
                    .placed_by_state
                    .extend(rule.units.iter().map(|(unit, _)| *unit));
            }
        }
        intent
    }

    /// Returns whether the design keeps a primitive from having a role on a node, directly or by mandatory colocations.
    pub(super) fn excludes(
        &self,
        state: &ClusterState,
        unit: UnitId,
        node: NodeId,
        role: InstanceRole,
    ) -> bool {
        let model = self.model;
        // A stopped guest has a verdict of its own.
        if model.nodes[node]
            .container
            .is_some_and(|container| state.running[container].is_none())
        {
            return true;
        }
        let (mut pending, mut seen) = (vec![(unit, role)], BTreeSet::new());
        while let Some((unit, role)) = pending.pop() {
            let unit = model.units[unit]
                .container
                .filter(|_| model.runs_in_bundle(unit))
                .unwrap_or(unit);
            if !seen.insert((unit, role)) {
                continue;
            }
            if self.bans(unit, node, role) {
                return true;
            }
            for at in self
                .ancestry(unit)
                .flat_map(|unit| &model.units[unit].as_dependent)
            {
                let colocation = &model.colocations[*at];
                let is_for_other_role = colocation.dependent_role == Some(Role::Promoted)
                    && role != InstanceRole::Promoted;
                if colocation.attribute.is_some() || is_for_other_role {
                    continue;
                }
                let leaves = model.leaves(colocation.primary);
                let mut running = leaves.iter().filter_map(|leaf| state.running[*leaf]);
                let there = running
                    .find(|running| running.node == node)
                    .map(|running| running.role);
                let needed = if colocation.primary_role == Some(Role::Promoted) {
                    InstanceRole::Promoted
                } else {
                    InstanceRole::Started
                };
                // A test system with a node of its own yields to production, and the address of a replica does not follow its promotion.
                let yields = colocation.score == Score::MINUS_INFINITY
                    && there >= Some(needed)
                    && model.nodes.ids().any(|other| self.bans(unit, other, role));
                let needs_replica = colocation.score == Score::INFINITY
                    && colocation.primary_role == Some(Role::Unpromoted);
                if yields || (needs_replica && there == Some(InstanceRole::Promoted)) {
                    return true;
                }
                if colocation.score == Score::INFINITY {
                    pending.extend(leaves.last().map(|leaf| (*leaf, needed)));
                }
            }
        }
        false
    }

    fn bans(&self, unit: UnitId, node: NodeId, role: InstanceRole) -> bool {
        let score = |role| {
            let scores = self
                .ancestry(unit)
                .filter_map(|unit| self.scores.get(&(unit, node, role)));
            scores.fold(Score::ZERO, |sum, score| sum.plus(*score))
        };
        let is_not_opted_in = self.model.units[unit].base[node].is_none()
            && self
                .ancestry(unit)
                .all(|unit| !self.placed_by_state.contains(&unit));
        // A finite negative score, such as -100, bans too, but is often meant as a preference.
        is_not_opted_in
            || score(InstanceRole::Started) == Score::MINUS_INFINITY
            || (role == InstanceRole::Promoted && score(role) == Score::MINUS_INFINITY)
    }

    fn ancestry(&self, unit: UnitId) -> impl Iterator<Item = UnitId> {
        std::iter::successors(Some(unit), |unit| self.model.units[*unit].parent)
    }
}

fn is_designed(cluster: &Cluster<'_>, location: &Location<'_>) -> bool {
    let id = location.id.as_ref().map_or("", Attr::as_str);
    left_by(id).is_none()
        && !is_drbd_constraint(id)
        && !location.rules.iter().any(|rule| tests_state(cluster, rule))
}

/// Returns whether a rule depends on the time, or on an attribute that is set while the cluster runs.
fn tests_state(cluster: &Cluster<'_>, rule: &Rule<'_>) -> bool {
    let is_state = |name: Option<&str>| {
        name.is_some_and(|name| {
            cluster.is_transient_somewhere(name) || cluster.is_replication_attribute(name)
        })
    };
    rule.id_ref.is_some()
        || is_state(rule.score_attribute.as_ref().map(Attr::as_str))
        || rule.conditions.iter().any(|condition| match condition {
            Condition::Expression(expression) => {
                is_state(expression.attribute.as_ref().map(Attr::as_str))
            }
            Condition::Rule(nested) => tests_state(cluster, nested),
            _ => true,
        })
}
