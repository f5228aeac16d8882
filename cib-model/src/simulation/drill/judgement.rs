//! Judges a state: does each service run as configured, and would it after the loss of each node?
//!
//! `status`, `diff` and previews take their verdicts from here, and the drill its outages.

mod intent;
mod nodes;
mod pending;
mod working;

use std::collections::{BTreeMap, BTreeSet};

use intent::{Exclusion, Intent};

use super::index::{NodeId, UnitId};
use super::model::{Model, TargetRole, UnitKind};
use super::outcome::{Event, InstanceRole, NotKnown};
use super::simulator::Drill;
use super::state::ClusterState;
use crate::analysis::{Partners, partners};
use crate::text::hash::HashMap;
use crate::value::Score;

/// A way in which a service does not run as configured.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Shortfall<'v> {
    /// No instance runs.
    Down,
    /// It runs, but no instance is promoted.
    Unpromoted,
    /// It runs on a node that lacks what it needs.
    Apart {
        /// The primitive that it needs.
        needs: &'v str,
        /// Whether it needs the promoted instance.
        is_promoted: bool,
    },
    /// Fewer instances have a role than the configuration asks for on the available nodes.
    TooFew {
        /// Whether the role is the promoted one.
        is_promoted: bool,
        /// The number of instances in this role.
        found: usize,
        /// The number that there should be.
        wanted: usize,
    },
}

/// A service that works now, but would not after the failure of a node.
#[derive(Debug, Clone, Copy)]
pub struct Loss<'v> {
    /// The primitive, or a bundle without one.
    pub service: &'v str,
    /// What is wrong with it afterwards.
    pub shortfall: Shortfall<'v>,
    /// The id of a constraint that pins it, if the administrator has kept it off all other nodes.
    pub pin: Option<&'v str>,
}

/// The judgement of a cluster once it has settled.
pub struct Judgement<'d, 'v, 'c> {
    drill: &'d Drill<'v, 'c>,
    model: &'d Model<'v>,
    state: &'d ClusterState,
    services: BTreeMap<&'v str, Service<'v, 'c>>,
    intent: Intent<'d, 'v>,
    /// The resources that the health of each node bans.
    health_bans: HashMap<NodeId, BTreeSet<&'v str>>,
}

/// A primitive other than a fence device, or a bundle without a primitive.
struct Service<'v, 'c> {
    /// The instances, of which there is at least one.
    units: Vec<UnitId>,
    needs: Vec<Partners<'v, 'c>>,
}

impl<'d, 'v, 'c> Judgement<'d, 'v, 'c> {
    /// Judges the state that the events of a drill start from.
    pub fn new(drill: &'d Drill<'v, 'c>) -> Result<Self, NotKnown<'v>> {
        let cluster = drill.cluster;
        let model = drill.model.as_ref().map_err(Clone::clone)?;
        let state = drill.initial_state().as_ref().map_err(Clone::clone)?;
        let mut services = BTreeMap::new();
        let mut add = |id, units: Vec<UnitId>| {
            if !units.is_empty() {
                services.insert(
                    id,
                    Service {
                        units,
                        needs: Vec::new(),
                    },
                );
            }
        };

        for primitive in cluster
            .primitives()
            .iter()
            .filter(|primitive| primitive.class() != "stonith")
        {
            add(primitive.id(), model.instances_of(primitive.id()).to_vec());
        }

        for bundle in model.bundles.iter().filter(|bundle| bundle.inner.is_none()) {
            add(
                model.units[bundle.unit].id,
                bundle
                    .replicas
                    .iter()
                    .map(|replica| replica.container)
                    .collect(),
            );
        }

        for pair in partners(cluster) {
            if let Some(service) = services.get_mut(pair.dependent.id()) {
                service.needs.push(pair);
            }
        }

        Ok(Self {
            drill,
            model,
            state,
            services,
            intent: Intent::new(model, cluster),
            health_bans: nodes::health_bans(model),
        })
    }

    /// Returns the ids of the services, sorted.
    pub(crate) fn services(&self) -> impl Iterator<Item = &'v str> {
        self.services.keys().copied()
    }

    /// Returns the highest role that a service has now.
    pub(crate) fn role(&self, id: &str) -> Option<InstanceRole> {
        let service = self.services.get(id)?;
        Some(highest_role(&self.places(self.state, &service.units)))
    }

    /// Returns how a service falls short now. One that is disabled does not.
    pub fn shortfall(&self, id: &str) -> Option<Shortfall<'v>> {
        let service = self.services.get(id)?;
        if self
            .drill
            .cluster
            .switched_on("stop-all-resources")
            .is_some()
        {
            return None;
        }
        let role = configured_role(self.model, service.units[0]);
        self.shortfall_in(self.state, service, role)
            .or_else(|| self.missing_instances(service, role))
    }

    /// Returns whether Pacemaker manages every instance of a service.
    pub(crate) fn manages(&self, id: &str) -> bool {
        let is_managed = |unit: &UnitId| {
            let units = [*unit, self.model.placed_unit(*unit)];
            units
                .iter()
                .all(|unit| self.state.is_managed(self.model, *unit))
        };
        let service = self.services.get(id);
        service.is_some_and(|service| service.units.iter().all(is_managed))
    }

    /// Returns each service that runs, or is promoted, on one machine alone, with that machine.
    pub fn sole_providers(&self) -> Vec<(&'v str, &'v str)> {
        let mut found = Vec::new();
        for (id, service) in &self.services {
            let mut places = self.places(self.state, &service.units);
            let highest = highest_role(&places);
            places.retain(|(_, role)| *role == highest);
            if let Some((first, _)) = places.first()
                && places.iter().all(|(node, _)| node == first)
            {
                found.push((*id, self.model.nodes[*first].name));
            }
        }
        found
    }

    /// Returns the services that work now, but would not after the failure of a cluster node or a remote node, even if its
    /// fencing succeeds. A guest node fails with its host.
    pub fn losses(&self, node: &'v str) -> Result<Vec<Loss<'v>>, NotKnown<'v>> {
        let after = self
            .drill
            .settled_after(self.model, &Event::NodeFails(node))?
            .state;
        let mut losses = Vec::new();
        let failed = self.model.node_index(node);

        for (id, service) in &self.services {
            if self.model.units[service.units[0]].connects_to == failed {
                continue;
            }

            let role = highest_role(&self.places(self.state, &service.units));
            let Some(shortfall) = self.shortfall_in(&after, service, role) else {
                continue;
            };
            if self.shortfall_in(self.state, service, role) == Some(shortfall) {
                continue;
            }

            losses.push(Loss {
                service: id,
                shortfall,
                pin: self.pin(&after, failed, service.units[0], role),
            });
        }
        Ok(losses)
    }

    /// Returns a constraint that pins a primitive, if the design keeps it off every node that survives a failure.
    fn pin(
        &self,
        after: &ClusterState,
        failed: Option<NodeId>,
        unit: UnitId,
        role: InstanceRole,
    ) -> Option<&'v str> {
        let mut pin = None;
        for node in self.model.machines().filter(|node| Some(*node) != failed) {
            match self.intent.exclusion(after, unit, node, role) {
                Some(Exclusion::Constraint(id)) => pin = pin.or(Some(id)),
                Some(Exclusion::NodeKind) => {}
                // The resource that provides this node is lost too, and has a verdict of its own.
                None if self.state.is_connected(self.model, node)
                    && !after.is_connected(self.model, node) => {}
                None => return None,
            }
        }
        pin
    }

    /// Returns the number of instances of a service that may be promoted.
    pub fn promoted_max(&self, id: &str) -> usize {
        self.services
            .get(id)
            .map_or(0, |service| promoted_max(self.model, service.units[0]))
    }

    /// Returns the nodes with an unpromoted instance of a primitive that its agent does not let take over.
    pub fn unpromotable_replicas(&self, id: &str) -> Vec<&'v str> {
        let mut nodes = Vec::new();
        for (&(unit, node), score) in self.state.promotion.iter() {
            if self.model.units[unit].id == id
                && *score < Score::ZERO
                && let Some(running) = self.state.scored_instance(self.model, (unit, node))
            {
                nodes.push(self.model.nodes[running.node].name);
            }
        }
        nodes
    }

    /// Returns whether an instance has a promotion score that is assumed, rather than recorded.
    pub fn assumes_promotion_scores(&self) -> bool {
        self.state
            .promotion
            .keys()
            .any(|key| self.state.is_up(key.1) && !self.state.recorded_scores.contains_key(key))
    }

    fn shortfall_in(
        &self,
        state: &ClusterState,
        service: &Service<'v, 'c>,
        role: InstanceRole,
    ) -> Option<Shortfall<'v>> {
        let places = self.places(state, &service.units);
        if let Some(outage) = outage(role, &places) {
            return Some(outage);
        }

        for pair in &service.needs {
            let needs = pair.provider.id();
            let is_promoted = pair.is_promoted;
            let mut providers = self.places(state, self.model.instances_of(needs));
            providers.retain(|(_, role)| !is_promoted || *role == InstanceRole::Promoted);
            // A provider that runs nowhere has a shortfall of its own.
            if !providers.is_empty()
                && places
                    .iter()
                    .any(|(node, _)| providers.iter().all(|(other, _)| other != node))
            {
                return Some(Shortfall::Apart { needs, is_promoted });
            }
        }
        None
    }

    /// Compares the instances of a clone with the available nodes that its configuration allows.
    fn missing_instances(
        &self,
        service: &Service<'v, 'c>,
        configured: InstanceRole,
    ) -> Option<Shortfall<'v>> {
        let places = self.places(self.state, &service.units);
        let limits = [
            (
                InstanceRole::Started,
                service.units.len(),
                max_per_node(self.model, service.units[0]),
            ),
            (
                InstanceRole::Promoted,
                promoted_max(self.model, service.units[0]),
                1,
            ),
        ];

        for (role, limit, per_node) in limits {
            let found = places.iter().filter(|(_, own)| *own >= role).count();
            if role > configured || found >= limit {
                continue;
            }

            let allowed = self.model.machines().filter(|node| {
                self.state.is_up(*node)
                    && self.state.is_connected(self.model, *node)
                    && self
                        .intent
                        .exclusion(self.state, service.units[0], *node, role)
                        .is_none()
            });
            let wanted = allowed.count().saturating_mul(per_node).min(limit);
            if found < wanted {
                return Some(Shortfall::TooFew {
                    is_promoted: role == InstanceRole::Promoted,
                    found,
                    wanted,
                });
            }
        }
        None
    }

    /// Returns the machine and role of each instance that works. One on a lost node does not, even before its fencing.
    fn places(&self, state: &ClusterState, units: &[UnitId]) -> Vec<(NodeId, InstanceRole)> {
        let running = units.iter().filter_map(|unit| state.running[*unit]);
        let places = running.map(|running| {
            (
                ClusterState::machine(&state.running, self.model, running.node),
                running.role,
            )
        });
        places.filter(|(node, _)| state.is_online(*node)).collect()
    }
}

/// Returns the highest role that the configuration asks a primitive to have.
pub(super) fn configured_role(model: &Model<'_>, unit: UnitId) -> InstanceRole {
    match model.units[unit].target_role {
        TargetRole::Stopped => InstanceRole::Stopped,
        TargetRole::Promoted if promoted_max(model, unit) > 0 => InstanceRole::Promoted,
        _ => InstanceRole::Started,
    }
}

/// Returns the outage of a primitive that should have a role, if it has one.
pub(super) fn outage(
    expected: InstanceRole,
    places: &[(NodeId, InstanceRole)],
) -> Option<Shortfall<'static>> {
    match (expected, highest_role(places)) {
        (InstanceRole::Stopped, _) | (_, InstanceRole::Promoted) => None,
        (_, InstanceRole::Stopped) => Some(Shortfall::Down),
        (expected, _) => (expected == InstanceRole::Promoted).then_some(Shortfall::Unpromoted),
    }
}

fn highest_role(places: &[(NodeId, InstanceRole)]) -> InstanceRole {
    places
        .iter()
        .map(|(_, role)| *role)
        .max()
        .unwrap_or(InstanceRole::Stopped)
}

fn promoted_max(model: &Model<'_>, unit: UnitId) -> usize {
    match model.clone_of(unit).map(|clone| &model.units[clone].kind) {
        Some(UnitKind::Clone {
            promoted: Some((limit, _)),
            ..
        }) => *limit,
        _ => 0,
    }
}

/// Returns the number of instances of a primitive that one machine may run.
fn max_per_node(model: &Model<'_>, unit: UnitId) -> usize {
    let clone = model.clone_of(model.placed_unit(unit));
    match clone.map(|clone| &model.units[clone].kind) {
        Some(UnitKind::Clone { max_per_node, .. }) => *max_per_node,
        _ => 1,
    }
}
