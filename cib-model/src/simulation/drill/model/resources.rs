//! Adds nodes and resources to the model, expanding each clone into its instances.

use super::conditional::Meta;
use super::{
    MAX_SCORES, Model, ModelNode, RecoveryOptions, Requirement, TargetRole, Unit, UnitKind,
};
use crate::cib::Setting;
use crate::cluster::management::ManagementSwitch;
use crate::cluster::{Cluster, ClusterResource, NodeKind, ResourceElement};
use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::model::Clock;
use crate::simulation::drill::outcome::NotKnown;
use crate::simulation::drill::scores::Scores;
use crate::text::hash::HashMap;
use crate::value::{Boolean, Integer, Role, Scalar as _, Score};

/// Maps each configured resource to its unit indexes: one, or one per instance inside a clone.
pub(super) type UnitMap = HashMap<usize, Vec<UnitId>>;

pub(super) fn add_nodes<'v>(model: &mut Model<'v>, cluster: &'v Cluster<'_>) {
    let nodes = cluster
        .nodes()
        .unwrap_or_default()
        .iter()
        .filter(|it| it.kind != NodeKind::Leftover);
    let statuses = cluster.node_statuses();
    let mut names: Vec<&str> = nodes.clone().map(|node| &*node.name).collect();
    names.sort_unstable();
    let ranks: HashMap<&str, usize> = names.into_iter().zip(0..).collect();

    for node in nodes {
        let is_on = |setting: Option<Setting<'_>>| {
            setting.is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(true))
        };
        let position = statuses.iter().position(|it| node.is_named(it.name));
        let status = position.map(|it| &statuses[it]);
        let maintenance = status.and_then(|it| cluster.transient_attribute(it, "maintenance"));
        let index = model.nodes.push(ModelNode {
            name: &node.name,
            rank: ranks.get(&*node.name).copied().unwrap_or_default(),
            status_position: position.unwrap_or(statuses.len() + model.nodes.len()),
            in_standby: is_on(cluster.node_attribute(node, "standby")),
            in_maintenance: is_on(
                maintenance.or_else(|| cluster.node_attribute(node, "maintenance")),
            ),
            container: None,
            connection: None,
            capacity: Vec::new(),
        });
        model
            .node_indexes
            .entry(node.name.to_ascii_lowercase())
            .or_insert(index);
    }
}

/// Reads the meta-attributes of resources, and adds a unit to the model for each instance.
pub(super) struct ResourceReader<'p, 'v, 'c> {
    pub(super) model: &'p mut Model<'v>,
    pub(super) cluster: &'v Cluster<'c>,
    pub(super) unit_map: UnitMap,
    clock: Option<Clock>,
    base: Option<Score>,
    maintenance_mode: Option<&'v str>,
    stops_all: bool,
    /// The nodes of the bundles that are not read yet. They do not count for the default `clone-max`.
    pub(super) later_nodes: usize,
}

/// The position of a unit in the resource tree.
#[derive(Clone, Copy, Default)]
pub(super) struct TreePosition {
    pub(super) parent: Option<UnitId>,
    pub(super) number: u32,
    pub(super) is_unique: bool,
    pub(super) in_clone: bool,
}

pub(super) fn add_resources<'v>(
    model: &mut Model<'v>,
    cluster: &'v Cluster<'_>,
    clock: Option<Clock>,
) -> Result<UnitMap, NotKnown<'v>> {
    let options = Meta {
        cluster,
        resource: None,
        clock,
    };
    let option = |name: &str| options.option(name);
    let is = |text: Option<&str>, default: bool| {
        text.map_or(default, |text| Boolean::read(text).unwrap_or(default))
    };
    let mut reader = ResourceReader {
        base: is(option("symmetric-cluster")?, true).then_some(Score::ZERO),
        maintenance_mode: option("maintenance-mode")?,
        stops_all: is(option("stop-all-resources")?, false),
        later_nodes: super::bundles::count_nodes(cluster),
        model,
        cluster,
        clock,
        unit_map: UnitMap::default(),
    };

    for resource in cluster.resources() {
        if cluster.container_of(resource).is_none() {
            let unit = reader.add(resource, TreePosition::default())?;
            reader.model.top.push(unit);
        }
    }

    reader.link_remote_nodes()?;
    Ok(reader.unit_map)
}

impl<'v, 'c> ResourceReader<'_, 'v, 'c> {
    pub(super) fn meta(&self, resource: Option<&'v ClusterResource<'c>>) -> Meta<'v, 'c> {
        Meta {
            cluster: self.cluster,
            resource,
            clock: self.clock,
        }
    }

    /// Creates a primitive with the meta-attributes of `resource`, or with the resource defaults.
    pub(super) fn read_unit(
        &self,
        id: &'v str,
        resource: Option<&'v ClusterResource<'c>>,
        position: TreePosition,
    ) -> Result<Unit<'v>, NotKnown<'v>> {
        let meta = self.meta(resource);
        let target_role = match meta.text("target-role")?.map(Role::read) {
            _ if self.stops_all => TargetRole::Stopped,
            Some(Ok(Role::Stopped)) => TargetRole::Stopped,
            Some(Ok(Role::Unpromoted)) => TargetRole::Unpromoted,
            _ => TargetRole::Promoted,
        };
        let unmanaged_by = ManagementSwitch::find(|switch| match switch {
            ManagementSwitch::MaintenanceMode => Ok(self.maintenance_mode),
            _ => meta.text(switch.name()),
        })?;
        let is_cloned = position.in_clone || resource.is_some_and(ClusterResource::is_clone);
        let resolved = resource.and_then(|it| self.cluster.resolved(it));
        let is_connection =
            resolved.is_some_and(|it| it.is_agent("ocf", Some("pacemaker"), "remote"));
        let is_device = resolved.is_some_and(|it| it.class() == "stonith");
        let requires = if self.model.fencing_enabled && !is_connection && !is_device {
            Requirement::Fencing
        } else {
            Requirement::Quorum
        };
        let recovery = RecoveryOptions::read(&meta, requires)?;
        let stickiness = meta.read::<Score>("resource-stickiness")?;
        Ok(Unit {
            id,
            kind: UnitKind::Primitive,
            parent: position.parent,
            number: position.number,
            is_unique: position.is_unique,
            is_replica: false,
            container: None,
            connects_to: None,
            recovery,
            priority: meta.read::<Score>("priority")?.unwrap_or(Score::ZERO),
            stickiness: stickiness.unwrap_or(Score::new(i64::from(is_cloned))),
            is_managed: unmanaged_by.is_none(),
            allow_migrate: meta.flag("allow-migrate")?.unwrap_or(is_connection),
            target_role,
            is_critical: meta.flag("critical")?.unwrap_or(true),
            base: Scores::uniform(self.model.nodes.len(), self.base),
            exclusive: None,
            promotion: Vec::new(),
            utilization: Vec::new(),
            as_dependent: Vec::new(),
            as_primary: Vec::new(),
        })
    }

    /// Adds a unit to the model, and returns its index.
    pub(super) fn push(&mut self, unit: Unit<'v>) -> Result<UnitId, NotKnown<'v>> {
        if (self.model.units.len() + 1).saturating_mul(self.model.nodes.len()) > MAX_SCORES {
            return Err(NotKnown::new("the cluster is too large for a drill"));
        }
        Ok(self.model.units.push(unit))
    }

    /// Adds a resource and its descendants, and returns the index of its unit.
    pub(super) fn add(
        &mut self,
        resource: &'v ClusterResource<'c>,
        position: TreePosition,
    ) -> Result<UnitId, NotKnown<'v>> {
        let unit = self.read_unit(resource.id(), Some(resource), position)?;
        let parent = position.parent.map(|it| &self.model.units[it]);
        if let Some(parent) = parent.filter(|it| unit.is_managed && !it.is_managed) {
            let reason = format!(
                "`{}` is managed, and `{}` around it is not: Pacemaker finds no valid plan",
                unit.id, parent.id
            );
            return Err(NotKnown::new(reason).at(resource.span()));
        }

        let at = self.push(unit)?;
        self.unit_map.entry(resource.at()).or_default().push(at);
        let kind = if let ResourceElement::Bundle(bundle) = resource.element {
            self.add_replicas(resource, bundle, at)?
        } else if resource.is_clone() {
            self.add_clone_instances(resource, at)?
        } else if resource.is_group() {
            let mut members = Vec::new();
            for member in self.cluster.members_of(resource) {
                members.push(self.add(
                    member,
                    TreePosition {
                        parent: Some(at),
                        ..position
                    },
                )?);
            }
            UnitKind::Group { members }
        } else {
            UnitKind::Primitive
        };
        self.model.units[at].kind = kind;
        Ok(at)
    }

    fn add_clone_instances(
        &mut self,
        resource: &'v ClusterResource<'c>,
        at: UnitId,
    ) -> Result<UnitKind, NotKnown<'v>> {
        let nodes = self.model.nodes.len().saturating_sub(self.later_nodes);
        let number =
            |reader: &Self, names: &[&str], default: usize| -> Result<usize, NotKnown<'v>> {
                for name in names {
                    if let Some(text) = reader.meta(Some(resource)).text(name)? {
                        let number = Integer::read(text).unwrap_or(0).max(0);
                        return Ok(usize::try_from(number).unwrap_or(usize::MAX));
                    }
                }
                Ok(default)
            };
        let Some(is_unique) = self.cluster.is_globally_unique(resource) else {
            return Err(
                NotKnown::new("it is not known whether the instances of a clone differ")
                    .at(resource.span()),
            );
        };
        let Some(is_promotable) = self.cluster.is_promotable(resource) else {
            return Err(
                NotKnown::new("it is not known whether a clone is promotable").at(resource.span()),
            );
        };

        let max_count = number(self, &["clone-max"], nodes.max(1))?;
        let max_per_node = if is_unique {
            number(self, &["clone-node-max"], 1)?
        } else {
            1
        };
        let promoted = if is_promotable {
            let max_count = number(self, &["promoted-max", "master-max"], 1)?;
            Some((
                max_count,
                number(self, &["promoted-node-max", "master-node-max"], 1)?,
            ))
        } else {
            None
        };
        let Some(inner) = self.cluster.members_of(resource).next() else {
            return Err(NotKnown::new("a clone is empty").at(resource.span()));
        };

        let mut instances = Vec::new();
        for instance in 0..max_count {
            let number = u32::try_from(instance).unwrap_or(u32::MAX);
            instances.push(self.add(
                inner,
                TreePosition {
                    parent: Some(at),
                    number,
                    is_unique,
                    in_clone: true,
                },
            )?);
        }

        let clone_min = number(self, &["clone-min"], 0)?;
        Ok(UnitKind::Clone {
            clone_min,
            instances,
            max_per_node,
            interleave: self
                .meta(Some(resource))
                .flag("interleave")?
                .unwrap_or(false),
            promoted,
        })
    }
}
