//! Links remote and guest nodes to the resources that provide them, and resources to their containers.

use super::Requirement;
use super::resources::{ResourceReader, TreePosition};
use super::unknown::unconditional_value;
use crate::cluster::{ClusterResource, ResolvedPrimitive};
use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::scores::Scores;
use crate::value::{Boolean, Duration, Scalar as _, Score};

impl<'v, 'c> ResourceReader<'_, 'v, 'c> {
    /// Links each remote and guest node to its connection, and bans the resources that cannot run on such nodes.
    pub(super) fn link_remote_nodes(&mut self) -> Result<(), NotKnown<'v>> {
        let cluster = self.cluster;
        let primitives = cluster
            .resources()
            .iter()
            .filter_map(|it| Some((it, cluster.resolved(it)?)));

        let mut local = Vec::new();
        for (resource, primitive) in primitives.clone() {
            let units = self
                .unit_map
                .get(&resource.at())
                .cloned()
                .unwrap_or_default();
            let is_connection = primitive.is_agent("ocf", Some("pacemaker"), "remote");
            let guest = primitive.own_meta("remote-node");
            if is_connection || guest.is_some() {
                let (&[unit], false) = (&units[..], cluster.is_instance(resource)) else {
                    let reason = format!(
                        "`{}` defines a node inside a clone or bundle",
                        resource.id()
                    );
                    return Err(NotKnown::new(reason).at(resource.span()));
                };

                match guest {
                    Some(name) => self.add_guest(name.value.as_str(), primitive, unit)?,
                    None => self.add_remote(primitive, unit)?,
                }
            }
            if is_connection || guest.is_some() || primitive.class() == "stonith" {
                local.extend(units);
            }
        }

        for (resource, _) in primitives {
            self.link_container(resource)?;
        }

        let model = &mut *self.model;
        local.extend(model.nodes.iter().filter_map(|it| it.connection));
        for (at, node) in model.nodes.indexed_mut() {
            let Some(connection) = node.connection else {
                continue;
            };
            node.in_maintenance |= !model.units[connection].is_managed;
            for unit in &local {
                model.units[*unit].base.ban(at);
            }
        }

        model.reserve_bundle_nodes();
        Ok(())
    }

    fn add_remote(
        &mut self,
        primitive: &ResolvedPrimitive<'c>,
        unit: UnitId,
    ) -> Result<(), NotKnown<'v>> {
        let interval = unconditional_value(primitive.parameter("reconnect_interval"))?;
        if let Some(interval) = interval.and_then(|it| Duration::read(it).ok()) {
            self.model.units[unit].recovery.reconnect_after(interval);
        }
        self.connect(unit, None);
        Ok(())
    }

    /// Adds the connection that Pacemaker creates for the guest node of a virtual machine.
    fn add_guest(
        &mut self,
        name: &'v str,
        machine: &ResolvedPrimitive<'c>,
        container: UnitId,
    ) -> Result<(), NotKnown<'v>> {
        if self.cluster.resource(name).is_some() {
            let reason = format!("the guest node `{name}` has the name of a resource");
            return Err(NotKnown::new(reason).at(machine.span()));
        }

        let flag = |name| {
            machine
                .own_meta(name)
                .map(|it| Boolean::read(it.value.as_str()) == Ok(true))
        };
        let mut unit = self.read_unit(name, None, TreePosition::default())?;
        if machine.own_meta("is-managed").is_some() {
            unit.is_managed = self.model.units[container].is_managed;
        }
        unit.allow_migrate = flag("remote-allow-migrate").unwrap_or(unit.allow_migrate);
        let connection = self.push(unit)?;
        self.model.top.push(connection);
        self.connect(connection, Some(container));
        Ok(())
    }

    /// Makes a unit the connection of the node with the same name. A guest node also has a `container`.
    pub(super) fn connect(&mut self, connection: UnitId, container: Option<UnitId>) {
        let model = &mut *self.model;
        let node = model.node_index(model.units[connection].id);
        let unit = &mut model.units[connection];
        unit.connects_to = node;
        if let Some(container) = container {
            unit.container = Some(container);
            unit.recovery.requires = Requirement::Quorum;
            // No constraint can name this resource, so even an opt-in cluster allows it everywhere.
            unit.base = Scores::uniform(model.nodes.len(), Some(Score::ZERO));
            model.containment.push((container, connection));
        }
        if let Some(node) = node {
            model.nodes[node].connection = Some(connection);
            model.nodes[node].container = container;
        }
    }

    /// Applies the `container` meta-attribute. If the container provides a node, the resource runs only on that node.
    fn link_container(&mut self, resource: &'v ClusterResource<'c>) -> Result<(), NotKnown<'v>> {
        let name = self.meta(Some(resource)).text("container")?;
        let Some(name) = name.filter(|it| *it != resource.id()) else {
            return Ok(());
        };

        let model = &mut *self.model;
        let configured = self.cluster.resource(name);
        let container = model.units.find_id(|it| it.id == name);
        let Some(container) = container else {
            return Ok(());
        };

        let is_simple = |resource: &ClusterResource<'c>| {
            self.cluster.resolved(resource).is_some() && !self.cluster.is_instance(resource)
        };
        let (true, Some(&[unit])) = (
            configured.is_none_or(is_simple) && is_simple(resource),
            self.unit_map.get(&resource.at()).map(Vec::as_slice),
        ) else {
            let reason = format!(
                "the drill covers `container` only between plain primitives, and `{}` is in `{name}`",
                resource.id()
            );
            return Err(NotKnown::new(reason).at(resource.span()));
        };
        if model.units[unit].connects_to.is_some() {
            self.connect(unit, Some(container));
            return Ok(());
        }

        model.units[unit].container = Some(container);
        match model
            .nodes
            .find_id(|it| it.connection == Some(container) || it.container == Some(container))
        {
            Some(own) => {
                for node in model.nodes.ids().filter(|it| *it != own) {
                    model.units[unit].base.ban(node);
                }
            }
            None => model.containment.push((container, unit)),
        }
        Ok(())
    }
}
