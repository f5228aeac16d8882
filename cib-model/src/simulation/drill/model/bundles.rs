//! Expands bundles into the resources that Pacemaker creates for them.
//!
//! The scheduler distributes containers like clone instances, so a bundle is a clone of its containers. The instances of
//! its primitive form a second clone, which runs only on the nodes that the containers provide.

use super::resources::{ResourceReader, TreePosition};
use super::{Model, Unit, UnitKind};
use crate::cib::Bundle;
use crate::cluster::{Cluster, ClusterResource, Replica};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::scores::Scores;
use crate::value::{Integer, Score};

/// The units of a bundle.
#[derive(Debug)]
pub(in crate::simulation::drill) struct ModelBundle {
    /// The clone of the containers.
    pub(in crate::simulation::drill) unit: UnitId,
    /// The clone of the primitive, if the bundle has one.
    pub(in crate::simulation::drill) inner: Option<UnitId>,
    pub(in crate::simulation::drill) replicas: Vec<ModelReplica>,
    /// Whether the primitive's agent sets its attributes on the container's host (`container-attribute-target`).
    pub(in crate::simulation::drill) has_host_attributes: bool,
}

/// The units of one replica of a bundle.
#[derive(Debug, Clone, Copy)]
pub(in crate::simulation::drill) struct ModelReplica {
    pub(in crate::simulation::drill) container: UnitId,
    pub(in crate::simulation::drill) address: Option<UnitId>,
    pub(in crate::simulation::drill) connection: Option<UnitId>,
    pub(in crate::simulation::drill) primitive: Option<UnitId>,
}

/// Returns the number of nodes that all bundles provide.
pub(super) fn count_nodes(cluster: &Cluster<'_>) -> usize {
    let replicas = cluster
        .bundles()
        .filter_map(|(it, _)| cluster.replicas_of(it));
    replicas.flatten().filter(|it| it.node.is_some()).count()
}

impl<'v, 'c> ResourceReader<'_, 'v, 'c> {
    /// Adds the replicas of the bundle whose unit is `at`.
    pub(super) fn add_replicas(
        &mut self,
        resource: &'v ClusterResource<'c>,
        bundle: &Bundle<'c>,
        at: UnitId,
    ) -> Result<UnitKind, NotKnown<'v>> {
        let cluster = self.cluster;
        let is_free = |replica: &Replica| {
            replica
                .node
                .as_ref()
                .is_none_or(|it| cluster.resource(it).is_none())
        };
        let Some(ids) = cluster
            .replicas_of(resource)
            .filter(|it| it.iter().all(is_free))
        else {
            let reason = format!(
                "the replicas of the bundle `{}` are invalid or too many",
                resource.id()
            );
            return Err(NotKnown::new(reason).at(resource.span()));
        };

        let count = |number: Option<i64>| {
            number
                .and_then(|it| usize::try_from(it).ok())
                .filter(|it| *it > 0)
        };
        let per_host = bundle
            .container()
            .and_then(|it| it.replicas_per_host.as_ref()?.get().ok());
        // Containers without their own addresses would compete for the control port.
        let shares_port = ids
            .iter()
            .any(|it| it.node.is_some() && it.address.is_none());
        let max_per_node = count(per_host).filter(|_| !shares_port).unwrap_or(1);
        let interleave = self
            .meta(Some(resource))
            .flag("interleave")?
            .unwrap_or(false);

        let primitive = cluster.members_of(resource).next();
        let inner = primitive
            .map(|_| self.model.units[at].clone())
            .map(|unit| self.push(unit))
            .transpose()?;

        let mut replicas = Vec::new();
        for (number, ids) in (0..).zip(ids) {
            let mut replica = self.add_replica(ids, at, number)?;
            if let Some(primitive) = primitive {
                let position = TreePosition {
                    parent: inner,
                    number,
                    is_unique: max_per_node > 1,
                    in_clone: true,
                };
                let unit = self.add(primitive, position)?;
                self.model.units[unit].is_replica = true;
                replica.primitive = Some(unit);
            }
            replicas.push(replica);
        }

        if let Some(inner) = inner {
            let promoted = match count(bundle.promoted()) {
                None if cluster.is_promotable(resource) == Some(true) => Some(
                    count(self.meta(Some(resource)).read::<Integer>("promoted-max")?).unwrap_or(1),
                ),
                max => max,
            };
            self.model.units[inner].kind = UnitKind::Clone {
                instances: replicas.iter().filter_map(|it| it.primitive).collect(),
                max_per_node: 1,
                interleave,
                clone_min: 0,
                promoted: promoted.map(|max| (max, 1)),
            };
        }
        let instances = replicas.iter().map(|it| it.container).collect();
        let target = self.meta(primitive).text("container-attribute-target")?;
        self.model.bundles.push(ModelBundle {
            unit: at,
            inner,
            replicas,
            has_host_attributes: target.is_some_and(|it| it.eq_ignore_ascii_case("host")),
        });
        Ok(UnitKind::Clone {
            instances,
            max_per_node,
            interleave,
            clone_min: 0,
            promoted: None,
        })
    }

    /// Adds the container, address and connection of a replica. They inherit the meta-attributes of the bundle.
    fn add_replica(
        &mut self,
        ids: &'v Replica,
        bundle: UnitId,
        number: u32,
    ) -> Result<ModelReplica, NotKnown<'v>> {
        let mut add = |id: &'v String, parent: Option<UnitId>| {
            self.push(Unit {
                id,
                parent,
                number,
                is_replica: true,
                ..self.model.units[bundle].clone()
            })
        };
        let replica = ModelReplica {
            container: add(&ids.container, Some(bundle))?,
            address: ids.address.as_ref().map(|id| add(id, None)).transpose()?,
            connection: ids.node.as_ref().map(|id| add(id, None)).transpose()?,
            primitive: None,
        };
        self.model
            .containment
            .extend(replica.address.map(|it| (it, replica.container)));
        if let Some(connection) = replica.connection {
            self.connect(connection, Some(replica.container));
            self.later_nodes = self.later_nodes.saturating_sub(1);
        }
        Ok(replica)
    }
}

impl Model<'_> {
    /// Returns the bundle whose containers are the instances of `unit`.
    pub(in crate::simulation::drill) fn bundle(&self, unit: UnitId) -> Option<&ModelBundle> {
        self.bundles.iter().find(|it| it.unit == unit)
    }

    /// Returns the clone that has the roles of a resource: that of the primitive for a bundle, otherwise the resource itself.
    pub(in crate::simulation::drill) fn role_holder(&self, unit: UnitId) -> UnitId {
        self.bundle(unit).and_then(|it| it.inner).unwrap_or(unit)
    }

    /// Returns the unit that constraints place: the container for the primitive of a bundle, otherwise the unit itself.
    pub(in crate::simulation::drill) fn placed_unit(&self, unit: UnitId) -> UnitId {
        if !self.units[unit].is_replica {
            return unit;
        }
        let mut replicas = self.bundles.iter().flat_map(|bundle| &bundle.replicas);
        let own = replicas.find(|replica| replica.primitive == Some(unit));
        own.map_or(unit, |replica| replica.container)
    }

    /// Returns the nodes, except those that bundles provide.
    pub(in crate::simulation::drill) fn machines(&self) -> impl Iterator<Item = NodeId> {
        self.nodes.ids().filter(|node| !self.is_bundle_node(*node))
    }

    /// Returns whether a node is provided by a bundle's container.
    pub(in crate::simulation::drill) fn is_bundle_node(&self, node: NodeId) -> bool {
        self.nodes[node]
            .container
            .is_some_and(|it| self.units[it].is_replica)
    }

    /// Returns whether a unit is the primitive of a bundle, or the clone of its instances.
    pub(in crate::simulation::drill) fn runs_in_bundle(&self, unit: UnitId) -> bool {
        let clone = self.clone_of(unit);
        clone.is_some() && self.bundles.iter().any(|it| it.inner == clone)
    }

    /// Bans the other resources from the bundle nodes that a rule or a health score has allowed for them.
    pub(super) fn ban_bundle_nodes(&mut self) {
        let nodes: Vec<_> = self
            .nodes
            .ids()
            .filter(|it| self.is_bundle_node(*it))
            .collect();
        for unit in self.units.ids() {
            if !nodes.is_empty() && !self.runs_in_bundle(unit) {
                for node in &nodes {
                    self.units[unit].base.ban(*node);
                }
            }
        }
    }

    /// Makes each bundle node run only the primitive of its replica, and that primitive run only there.
    pub(super) fn reserve_bundle_nodes(&mut self) {
        let nodes = self.nodes.len();
        for node in self.nodes.ids() {
            if self.is_bundle_node(node) {
                for unit in self.units.iter_mut() {
                    unit.base[node] = None;
                }
            }
        }

        for bundle in &self.bundles {
            let Some(inner) = bundle.inner else { continue };
            self.units[inner].base = Scores::uniform(nodes, None);
            for replica in &bundle.replicas {
                let node = replica.connection.and_then(|it| self.units[it].connects_to);
                if let Some((primitive, node)) = replica.primitive.zip(node) {
                    self.units[primitive].base = Scores::uniform(nodes, None);
                    self.units[primitive].base.allow(node, Score::ZERO);
                    self.units[inner].base.allow(node, Score::ZERO);
                }
            }
        }
    }
}
