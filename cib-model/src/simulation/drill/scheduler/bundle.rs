//! Assigns the replicas of a bundle, and applies colocations with it.

use super::propagate::Propagation;
use super::trace::difference;
use super::{AssignState, Cause, Scheduler};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::{ModelBundle, ModelColocation, ModelReplica, UnitKind};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::release::Change;
use crate::simulation::drill::scores::Scores;
use crate::value::{Role, Score};

impl Scheduler<'_, '_> {
    /// Distributes the containers, and then assigns what depends on them.
    pub(super) fn assign_bundle(&mut self, bundle: &ModelBundle) {
        let UnitKind::Clone {
            instances,
            max_per_node,
            ..
        } = &self.model.units[bundle.unit].kind
        else {
            return;
        };

        self.assign_state[bundle.unit] = AssignState::Assigning;
        self.distribute_instances(bundle.unit, instances, *max_per_node);
        for replica in &bundle.replicas {
            if let Some(address) = replica.address {
                self.assign(address, None);
            }
            if let Some(connection) = replica.connection {
                self.follow_host_connection(connection, replica.container);
                self.assign(connection, None);
            }
        }

        if let Some(inner) = bundle.inner {
            self.assign(inner, None);
        }
        if self.has(Change::BundleRoles) {
            // For colocations, a container has the role of its primitive.
            for replica in &bundle.replicas {
                let role = replica.primitive.map(|it| self.roles[it]);
                self.roles[replica.container] =
                    self.roles[replica.container].max(role.unwrap_or(InstanceRole::Stopped));
            }
        }
        self.assign_state[bundle.unit] = AssignState::Assigned;
    }

    /// Applies the colocations of a bundle's promoted role to the promotion priority of its primitive on `node`.
    pub(super) fn apply_bundle_colocations(&mut self, instance: UnitId, node: NodeId) {
        let model = self.model;
        let container = model.nodes[node]
            .container
            .filter(|_| model.is_bundle_node(node) && self.has(Change::BundleRoles));
        let Some((container, host)) = container.and_then(|it| Some((it, self.nodes[it]?))) else {
            return;
        };
        let Some(bundle) = model.units[container].parent.map(|it| &model.units[it]) else {
            return;
        };

        for &at in bundle.as_dependent.iter().chain(&bundle.as_primary) {
            let colocation = &model.colocations[at];
            let before = self.priorities[instance];
            if bundle.as_dependent.contains(&at) {
                // The container stands in for the primitive, because the colocation is about its host.
                self.priorities[container] = before;
                self.apply_colocation(container, colocation.primary, colocation);
                self.priorities[instance] = self.priorities[container];
            } else if colocation.primary_role == Some(Role::Promoted)
                && before >= Score::ZERO
                && self.has_influence(at)
            {
                let mut scores = Scores::uniform(model.nodes.len(), None);
                scores[host] = Some(before);
                let propagation = Propagation {
                    node: Some(host),
                    keep_non_negative: true,
                    force: true,
                    ..self.propagation(at)
                };
                self.propagate_scores(colocation.dependent, &mut scores, propagation);
                self.priorities[instance] = scores[host].unwrap_or(before);
            }
            if self.priorities[instance] != before {
                let change = difference(before, self.priorities[instance]);
                self.record_promotion_change((instance, node), change, Cause::Colocation(at));
            }
        }
    }

    /// If a container is on a remote node, limits its connection to the cluster node that connects to that remote node.
    fn follow_host_connection(&mut self, connection: UnitId, container: UnitId) {
        let host = self.nodes[container].and_then(|it| self.model.nodes[it].connection);
        let Some(host) = host else { return };
        for node in self.model.nodes.ids() {
            if self.nodes[host] != Some(node) {
                self.ban_recursively(connection, node, Cause::Remote);
            }
        }
    }

    /// Updates the node scores of the dependent `unit` according to the hosts of a bundle's containers.
    pub(super) fn colocate_with_bundle(
        &mut self,
        unit: UnitId,
        bundle: &ModelBundle,
        colocation: &ModelColocation<'_>,
    ) {
        if self.assign_state[bundle.unit] != AssignState::Assigned {
            return;
        }

        if self.model.is_clone(colocation.dependent) {
            // The promotion of the dependent looks only at a replica that has the required role.
            let mut beside = bundle
                .replicas
                .iter()
                .filter(|it| self.nodes[it.container] == self.nodes[unit]);
            let lacks_role = self.is_assigned(unit)
                && colocation.primary_role == Some(Role::Promoted)
                && beside.any(|it| self.roles[it.container] != InstanceRole::Promoted);
            if !lacks_role {
                self.colocate_interleaved(unit, bundle.unit, colocation);
            }
        } else if colocation.score == Score::INFINITY {
            let has_role = |replica: &&ModelReplica| {
                colocation.primary_role != Some(Role::Promoted)
                    || replica
                        .primitive
                        .is_some_and(|it| self.roles[it] == InstanceRole::Promoted)
            };
            let replicas = bundle.replicas.iter().filter(has_role);

            let hosts: Vec<_> = replicas.filter_map(|it| self.nodes[it.container]).collect();
            for node in self.model.nodes.ids().filter(|it| !hosts.contains(it)) {
                self.scores[unit].ban(node);
            }
        } else {
            for replica in &bundle.replicas {
                self.apply_colocation(unit, replica.container, colocation);
            }
        }
    }
}
