//! Adds nodes and resources to the model, expanding each clone into its instances.

use std::collections::HashMap;

use super::unknown::{not_known, unconditional_value};
use super::{MAX_SCORES, Model, ModelNode, TargetRole, Unit, UnitKind};
use crate::cluster::{Cluster, ClusterResource, NodeKind};
use crate::drill::NotKnown;
use crate::drill::scheduler::scores::Scores;
use crate::value::{Boolean, Integer, Role, Scalar, Score};

/// Maps each configured resource to its unit indexes: one, or one per instance inside a clone.
pub(super) type UnitMap = HashMap<usize, Vec<usize>>;

pub(super) fn add_nodes<'v>(model: &mut Model<'v>, cluster: &'v Cluster<'_>) {
    let nodes = cluster.nodes().unwrap_or_default().iter();
    let nodes = nodes.filter(|it| matches!(it.kind, NodeKind::Member | NodeKind::Remote));
    let mut names: Vec<&str> = nodes.clone().map(|node| &*node.name).collect();
    names.sort_unstable();
    let ranks: HashMap<&str, usize> = names.into_iter().zip(0..).collect();
    for node in nodes {
        let is_on = |name: &str| {
            let setting = cluster.node_attribute(node, name);
            setting.is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(true))
        };
        model.nodes.push(ModelNode {
            name: &node.name,
            rank: ranks.get(&*node.name).copied().unwrap_or_default(),
            in_standby: is_on("standby"),
            in_maintenance: is_on("maintenance"),
            connection: None,
            capacity: Vec::new(),
        });
    }
}

/// Reads the meta-attributes of resources, and adds a unit to the model for each instance.
struct ResourceReader<'p, 'v, 'c> {
    model: &'p mut Model<'v>,
    cluster: &'v Cluster<'c>,
    unit_map: UnitMap,
    base: Option<Score>,
    is_maintained: bool,
}

/// The position of a unit in the resource tree.
#[derive(Clone, Copy)]
struct TreePosition {
    parent: Option<usize>,
    number: u32,
    is_unique: bool,
    in_clone: bool,
}

pub(super) fn add_resources<'v>(
    model: &mut Model<'v>,
    cluster: &'v Cluster<'_>,
) -> Result<UnitMap, NotKnown<'v>> {
    let option = |name: &str| unconditional_value(cluster.option(name));
    let is = |text: Option<&str>, default: bool| {
        text.map_or(default, |text| Boolean::read(text).unwrap_or(default))
    };
    let mut reader = ResourceReader {
        base: is(option("symmetric-cluster")?, true).then_some(Score::ZERO),
        is_maintained: is(option("maintenance-mode")?, false),
        model,
        cluster,
        unit_map: UnitMap::new(),
    };
    for resource in cluster.resources() {
        if cluster.container_of(resource).is_none() {
            let top = TreePosition {
                parent: None,
                number: 0,
                is_unique: false,
                in_clone: false,
            };
            let unit = reader.add(resource, top)?;
            reader.model.top.push(unit);
        }
    }
    reader.link_remote_nodes();
    reader.find_promotion_scores();
    Ok(reader.unit_map)
}

impl<'v, 'c> ResourceReader<'_, 'v, 'c> {
    fn read_meta<T: Scalar>(
        &self,
        resource: &ClusterResource<'c>,
        name: &str,
    ) -> Result<Option<T::Value>, NotKnown<'v>> {
        let text = unconditional_value(self.cluster.meta_of(resource, name))?;
        Ok(text.and_then(|text| T::read(text).ok()))
    }

    /// Adds a resource and its descendants, and returns the index of its unit.
    fn add(
        &mut self,
        resource: &'v ClusterResource<'c>,
        position: TreePosition,
    ) -> Result<usize, NotKnown<'v>> {
        let at = self.model.units.len();
        if (at + 1).saturating_mul(self.model.nodes.len()) > MAX_SCORES {
            return Err(not_known("the cluster is too large for a drill", None));
        }
        if unconditional_value(self.cluster.meta_of(resource, "container"))?.is_some() {
            let reason = format!(
                "the drill does not cover resources in a container, and `{}` is one",
                resource.id()
            );
            return Err(not_known(reason, Some(resource.span())));
        }
        let is_clone = resource.is_clone();
        let role =
            unconditional_value(self.cluster.meta_of(resource, "target-role"))?.map(Role::read);
        let target_role = match role {
            Some(Ok(Role::Stopped)) => TargetRole::Stopped,
            Some(Ok(Role::Unpromoted)) => TargetRole::Unpromoted,
            _ => TargetRole::Promoted,
        };
        let is_maintained = self.read_meta::<Boolean>(resource, "maintenance")?;
        let is_maintained = is_maintained.unwrap_or(self.is_maintained);
        let default_stickiness = if position.in_clone || is_clone {
            Score::new(1)
        } else {
            Score::ZERO
        };
        let threshold = self.read_meta::<Score>(resource, "migration-threshold")?;
        let unit = Unit {
            id: resource.id(),
            kind: UnitKind::Primitive,
            parent: position.parent,
            number: position.number,
            is_unique: position.is_unique,
            priority: self
                .read_meta::<Score>(resource, "priority")?
                .unwrap_or(Score::ZERO),
            stickiness: self
                .read_meta::<Score>(resource, "resource-stickiness")?
                .unwrap_or(default_stickiness),
            bans_on_failure: threshold.is_none_or(|it| it > Score::ZERO),
            bans_on_first_failure: threshold == Some(Score::new(1)),
            is_managed: !is_maintained
                && self
                    .read_meta::<Boolean>(resource, "is-managed")?
                    .unwrap_or(true),
            allow_migrate: self
                .read_meta::<Boolean>(resource, "allow-migrate")?
                .unwrap_or(false),
            target_role,
            is_critical: self
                .read_meta::<Boolean>(resource, "critical")?
                .unwrap_or(true),
            base: Scores::uniform(self.model.nodes.len(), self.base),
            exclusive: None,
            promotion: Vec::new(),
            utilization: Vec::new(),
            as_dependent: Vec::new(),
            as_primary: Vec::new(),
        };
        let parent = position.parent.map(|it| &self.model.units[it]);
        if let Some(parent) = parent.filter(|it| unit.is_managed && !it.is_managed) {
            let reason = format!(
                "`{}` is managed, and `{}` around it is not: Pacemaker finds no valid plan",
                unit.id, parent.id
            );
            return Err(not_known(reason, Some(resource.span())));
        }
        self.model.units.push(unit);
        self.unit_map.entry(resource.at()).or_default().push(at);
        let kind = if is_clone {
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

    /// Links each remote node to its connection resource, and bans connections and fence devices from remote nodes.
    fn link_remote_nodes(&mut self) {
        let nodes = self.cluster.nodes().unwrap_or_default();
        let is_remote = |name: &str| {
            nodes
                .iter()
                .any(|it| it.kind == NodeKind::Remote && it.name == name)
        };
        let remote: Vec<_> = self
            .model
            .nodes
            .iter()
            .map(|node| is_remote(node.name))
            .collect();
        for resource in self.cluster.resources() {
            let Some(resolved) = self.cluster.resolved(resource) else {
                continue;
            };
            let is_connection = resolved.is_agent("ocf", Some("pacemaker"), "remote");
            if !is_connection && resolved.class() != "stonith" {
                continue;
            }
            for unit in self.unit_map.get(&resource.at()).into_iter().flatten() {
                for (node, is_remote) in remote.iter().enumerate() {
                    if *is_remote {
                        self.model.units[*unit].base.ban(node);
                    }
                    let node = &mut self.model.nodes[node];
                    if *is_remote && is_connection && node.name == resolved.id() {
                        node.connection = Some(*unit);
                    }
                }
            }
        }
    }

    /// Reads promotion scores from permanent node attributes, such as `master-RESOURCE`.
    fn find_promotion_scores(&mut self) {
        for (node, model_node) in self.model.nodes.iter().enumerate() {
            let Some(element) = self.cluster.node(model_node.name) else {
                continue;
            };
            for setting in self.cluster.node_attributes(element) {
                let unit = self.model.unit_for_promotion_attribute(setting.name);
                let score = Score::read(setting.value.as_str()).ok();
                if let (Some(unit), Some(score)) = (unit, score) {
                    self.model.promotion.insert((unit, node), score);
                }
            }
        }
    }

    fn add_clone_instances(
        &mut self,
        resource: &'v ClusterResource<'c>,
        at: usize,
    ) -> Result<UnitKind, NotKnown<'v>> {
        let nodes = self.model.nodes.len();
        let number =
            |reader: &Self, names: &[&str], default: usize| -> Result<usize, NotKnown<'v>> {
                for name in names {
                    if let Some(text) = unconditional_value(reader.cluster.meta_of(resource, name))?
                    {
                        let number = Integer::read(text).unwrap_or(0).max(0);
                        return Ok(usize::try_from(number).unwrap_or(usize::MAX));
                    }
                }
                Ok(default)
            };
        let Some(is_unique) = self.cluster.is_globally_unique(resource) else {
            return Err(not_known(
                "it is not known whether the instances of a clone differ",
                Some(resource.span()),
            ));
        };
        let Some(is_promotable) = self.cluster.is_promotable(resource) else {
            return Err(not_known(
                "it is not known whether a clone is promotable",
                Some(resource.span()),
            ));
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
            return Err(not_known("a clone is empty", Some(resource.span())));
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
                .read_meta::<Boolean>(resource, "interleave")?
                .unwrap_or(false),
            promoted,
        })
    }
}
