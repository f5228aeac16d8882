//! Tells the limits that an administrator has designed from those that a state causes.
//!
//! A ban of `db` from `n2` is design. It is state if `crm resource move` or DRBD has written it, or if it depends on an
//! attribute that an agent sets.

use crate::cib::{Attr, Condition, Location, Rule};
use crate::cluster::Cluster;
use crate::facts::left_by;
use crate::facts::replication::is_drbd_constraint;
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::setters::is_monitor_attribute;
use crate::simulation::drill::model::{Model, ModelColocation};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::state::ClusterState;
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Role, Score};

/// The reason why a resource is not meant to run on a node.
#[derive(Debug, Clone, Copy)]
pub(super) enum Exclusion<'v> {
    /// The administrator has written the constraint with this id.
    Constraint(&'v str),
    /// The resource provides a node, so Pacemaker runs it only on cluster nodes.
    NodeKind,
}

pub(super) struct Intent<'m, 'v> {
    model: &'m Model<'v>,
    /// The designed constraint that bans a unit from a node, for any role or for the promoted one. A finite negative
    /// score, such as -100, bans too, but is often meant as a preference.
    bans: HashMap<(UnitId, NodeId, InstanceRole), &'v str>,
    /// The first designed constraint that allows each unit on some node.
    opt_ins: HashMap<UnitId, &'v str>,
    /// The units that rules about a state place, so that a node without a score may have had one before.
    placed_by_state: HashSet<UnitId>,
    /// The connections and virtual machines of remote and guest nodes.
    node_providers: HashSet<UnitId>,
}

impl<'m, 'v> Intent<'m, 'v> {
    pub(super) fn new(model: &'m Model<'v>, cluster: &Cluster<'_>) -> Self {
        let mut intent = Self {
            model,
            bans: HashMap::default(),
            opt_ins: HashMap::default(),
            placed_by_state: HashSet::default(),
            node_providers: HashSet::default(),
        };
        intent.add_locations(cluster);

        for rule in &model.dynamic_locations {
            let mut scores = rule.cases.iter().flatten();
            if scores.any(|(_, score)| *score >= Score::ZERO) {
                let units = rule.units.iter().map(|(unit, _)| *unit);
                intent.placed_by_state.extend(units);
            }
        }

        for (at, node) in model.nodes.indexed() {
            if !model.is_bundle_node(at) {
                let providers = node.connection.into_iter().chain(node.container);
                intent.node_providers.extend(providers);
            }
        }
        intent
    }

    fn add_locations(&mut self, cluster: &Cluster<'_>) {
        let model = self.model;
        let mut known = HashMap::default();
        let mut add = |(unit, node, role), score: Score, location: &'v Location<'v>| {
            let is_designed = *known
                .entry(location.place.tag)
                .or_insert_with(|| is_designed(cluster, location));
            let id = location.id();
            if is_designed && score == Score::MINUS_INFINITY {
                self.bans.entry((unit, node, role)).or_insert(id);
            } else if is_designed && score >= Score::ZERO {
                self.opt_ins.entry(unit).or_insert(id);
            } else if score >= Score::ZERO && !location.rules.is_empty() {
                self.placed_by_state.insert(unit);
            }
        };

        for entry in &model.location_scores {
            let key = (entry.unit, entry.node, InstanceRole::Started);
            add(key, entry.score, entry.location);
        }

        for (at, unit) in model.units.indexed() {
            for (node, score, location) in &unit.promotion {
                add((at, *node, InstanceRole::Promoted), *score, location);
            }
        }
    }

    /// Returns what keeps a primitive from having a role on a machine by design, directly or by mandatory colocations.
    pub(super) fn exclusion(
        &self,
        state: &ClusterState,
        unit: UnitId,
        node: NodeId,
        role: InstanceRole,
    ) -> Option<Exclusion<'v>> {
        let model = self.model;
        let mut pending = vec![(unit, role)];
        let mut seen = HashSet::default();
        while let Some((unit, role)) = pending.pop() {
            if !seen.insert((unit, role)) {
                continue;
            }
            if self.node_providers.contains(&unit) && model.nodes[node].connection.is_some() {
                return Some(Exclusion::NodeKind);
            }
            if let Some(id) = self.ban(state, unit, node, role) {
                return Some(Exclusion::Constraint(id));
            }

            let ancestry = self.ancestry(model.placed_unit(unit));
            for at in ancestry.flat_map(|unit| &model.units[unit].as_dependent) {
                let colocation = &model.colocations[*at];
                let is_for_other_role = colocation.dependent_role == Some(Role::Promoted)
                    && role != InstanceRole::Promoted;
                if colocation.attribute.is_some() || is_for_other_role {
                    continue;
                }
                if let Some(constraint) = colocation.constraint
                    && self.yields(state, (unit, node, role), colocation)
                {
                    let id = constraint.id();
                    return Some(Exclusion::Constraint(id));
                }

                if colocation.score == Score::INFINITY {
                    let primary = self.primaries(colocation).last();
                    pending.extend(primary.map(|leaf| (*leaf, primary_role(colocation))));
                }
            }
        }
        None
    }

    /// Returns whether a colocation is meant to keep its dependent off a node, given the role of its primary there.
    fn yields(
        &self,
        state: &ClusterState,
        (unit, node, role): (UnitId, NodeId, InstanceRole),
        colocation: &ModelColocation<'v>,
    ) -> bool {
        let model = self.model;
        let primaries = self.primaries(colocation).iter();
        let there = primaries
            .filter_map(|leaf| state.running[*leaf])
            .find(|running| ClusterState::machine(&state.running, model, running.node) == node)
            .map(|running| running.role);
        // A test system with a node of its own yields to production.
        if colocation.score == Score::MINUS_INFINITY {
            let is_banned = |other| self.ban(state, unit, other, role).is_some();
            return there >= Some(primary_role(colocation)) && model.machines().any(is_banned);
        }

        // The address of a replica does not follow its promotion.
        colocation.score == Score::INFINITY
            && colocation.primary_role == Some(Role::Unpromoted)
            && there == Some(InstanceRole::Promoted)
    }

    /// Returns the primitives of a colocation's primary. For a bundle, these are the instances in its containers.
    fn primaries(&self, colocation: &ModelColocation<'v>) -> &'m [UnitId] {
        let model = self.model;
        model.leaves(model.role_holder(colocation.primary))
    }

    /// Returns the id of the designed location constraint that keeps a primitive from having a role on a machine.
    fn ban(
        &self,
        state: &ClusterState,
        unit: UnitId,
        node: NodeId,
        role: InstanceRole,
    ) -> Option<&'v str> {
        let model = self.model;
        let find = |unit, node, role| {
            self.ancestry(unit)
                .find_map(|unit| self.bans.get(&(unit, node, role)).copied())
        };
        let placed = model.placed_unit(unit);
        let ban = find(placed, node, InstanceRole::Started);
        let ban = ban.or_else(|| self.limiting_opt_in(placed, node));
        if ban.is_some() || role != InstanceRole::Promoted {
            return ban;
        }
        if placed == unit {
            return find(unit, node, role);
        }

        // In a bundle, the promotion depends on the node that the container provides.
        let instances = model.instances_of(model.units[unit].id).iter();
        let replica = instances
            .filter_map(|instance| state.running[*instance])
            .find(|running| ClusterState::machine(&state.running, model, running.node) == node)?;
        find(unit, replica.node, role)
    }

    /// Returns the constraint that allows a unit only on other nodes, in an opt-in cluster or by exclusive discovery.
    fn limiting_opt_in(&self, unit: UnitId, node: NodeId) -> Option<&'v str> {
        let mut ancestry = self.ancestry(unit);
        if ancestry.any(|unit| self.placed_by_state.contains(&unit)) {
            return None;
        }
        let own = &self.model.units[unit];
        if let Some(exclusive) = &own.exclusive
            && !exclusive.nodes.contains(&node)
        {
            return Some(exclusive.constraint);
        }
        if own.base[node].is_some() {
            return None;
        }
        let ancestry = self.ancestry(unit);
        let opt_ins = ancestry.filter_map(|unit| self.opt_ins.get(&unit));
        opt_ins.last().copied()
    }

    fn ancestry(&self, unit: UnitId) -> impl Iterator<Item = UnitId> {
        std::iter::successors(Some(unit), |unit| self.model.units[*unit].parent)
    }
}

/// Returns the lowest role of the primary that a colocation applies to.
fn primary_role(colocation: &ModelColocation<'_>) -> InstanceRole {
    if colocation.primary_role == Some(Role::Promoted) {
        InstanceRole::Promoted
    } else {
        InstanceRole::Started
    }
}

fn is_designed(cluster: &Cluster<'_>, location: &Location<'_>) -> bool {
    let id = location.id();
    left_by(id).is_none()
        && !is_drbd_constraint(id)
        && !location.rules.iter().any(|rule| tests_state(cluster, rule))
}

/// Returns whether a rule depends on the time, or on an attribute that is set while the cluster runs.
fn tests_state(cluster: &Cluster<'_>, rule: &Rule<'_>) -> bool {
    let is_state = |name: Option<&str>| {
        name.is_some_and(|name| {
            cluster.is_transient_somewhere(name)
                || cluster.is_replication_attribute(name)
                || is_monitor_attribute(name)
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
