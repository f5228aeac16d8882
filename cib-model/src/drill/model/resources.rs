//! Nodes, and resources with all their instances.

use std::collections::HashMap;

use super::unknown::{because, certain};
use super::{Kind, MOST_SCORES, Most, Plan, PlanNode, Unit};
use crate::cluster::{Cluster, ClusterResource, NodeKind};
use crate::drill::NotKnown;
use crate::drill::scheduler::scores::Scores;
use crate::value::{Boolean, Integer, Role, Scalar, Score};

/// The units of each resource of the configuration: one, or those of all instances.
pub(super) type Places = HashMap<usize, Vec<usize>>;

pub(super) fn add_nodes<'v>(plan: &mut Plan<'v>, cluster: &'v Cluster<'_>) {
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
        plan.nodes.push(PlanNode {
            name: &node.name,
            rank: ranks.get(&*node.name).copied().unwrap_or_default(),
            in_standby: is_on("standby"),
            in_maintenance: is_on("maintenance"),
            connection: None,
            capacity: Vec::new(),
        });
    }
}

/// Reads the settings of resources.
struct Reader<'p, 'v, 'c> {
    plan: &'p mut Plan<'v>,
    cluster: &'v Cluster<'c>,
    places: Places,
    base: Option<Score>,
    is_maintained: bool,
}

/// Where an instance stands.
#[derive(Clone, Copy)]
struct Place {
    parent: Option<usize>,
    number: u32,
    is_unique: bool,
    in_clone: bool,
}

pub(super) fn add<'v>(
    plan: &mut Plan<'v>,
    cluster: &'v Cluster<'_>,
) -> Result<Places, NotKnown<'v>> {
    let option = |name: &str| certain(cluster.option(name));
    let is = |text: Option<&str>, default: bool| {
        text.map_or(default, |text| Boolean::read(text).unwrap_or(default))
    };
    let mut reader = Reader {
        base: is(option("symmetric-cluster")?, true).then_some(Score::ZERO),
        is_maintained: is(option("maintenance-mode")?, false),
        plan,
        cluster,
        places: Places::new(),
    };
    for resource in cluster.resources() {
        if cluster.container_of(resource).is_none() {
            let top = Place {
                parent: None,
                number: 0,
                is_unique: false,
                in_clone: false,
            };
            let unit = reader.add(resource, top)?;
            reader.plan.top.push(unit);
        }
    }
    reader.connect();
    reader.find_promotion_scores();
    Ok(reader.places)
}

impl<'v, 'c> Reader<'_, 'v, 'c> {
    fn read<T: Scalar>(
        &self,
        of: &ClusterResource<'c>,
        name: &str,
    ) -> Result<Option<T::Value>, NotKnown<'v>> {
        let text = certain(self.cluster.meta_of(of, name))?;
        Ok(text.and_then(|text| T::read(text).ok()))
    }

    /// Adds a resource and all that is in it.
    fn add(&mut self, of: &'v ClusterResource<'c>, place: Place) -> Result<usize, NotKnown<'v>> {
        let at = self.plan.units.len();
        if (at + 1).saturating_mul(self.plan.nodes.len()) > MOST_SCORES {
            return Err(because("the cluster is too large for a drill", None));
        }
        if certain(self.cluster.meta_of(of, "container"))?.is_some() {
            let reason = format!(
                "the drill does not cover resources in a container, and `{}` is one",
                of.id()
            );
            return Err(because(reason, Some(of.span())));
        }
        let is_clone = of.is_clone();
        let role = certain(self.cluster.meta_of(of, "target-role"))?.map(Role::read);
        let most = match role {
            Some(Ok(Role::Stopped)) => Most::Stopped,
            Some(Ok(Role::Unpromoted)) => Most::Unpromoted,
            _ => Most::Promoted,
        };
        let is_maintained = self.read::<Boolean>(of, "maintenance")?;
        let is_maintained = is_maintained.unwrap_or(self.is_maintained);
        let default_stickiness = if place.in_clone || is_clone {
            Score::new(1)
        } else {
            Score::ZERO
        };
        let threshold = self.read::<Score>(of, "migration-threshold")?;
        let unit = Unit {
            id: of.id(),
            kind: Kind::Primitive,
            parent: place.parent,
            number: place.number,
            is_unique: place.is_unique,
            priority: self.read::<Score>(of, "priority")?.unwrap_or(Score::ZERO),
            stickiness: self
                .read::<Score>(of, "resource-stickiness")?
                .unwrap_or(default_stickiness),
            gives_up: threshold.is_none_or(|it| it > Score::ZERO),
            gives_up_at_once: threshold == Some(Score::new(1)),
            is_managed: !is_maintained && self.read::<Boolean>(of, "is-managed")?.unwrap_or(true),
            migrates: self.read::<Boolean>(of, "allow-migrate")?.unwrap_or(false),
            most,
            is_critical: self.read::<Boolean>(of, "critical")?.unwrap_or(true),
            base: Scores::all(self.plan.nodes.len(), self.base),
            exclusive: None,
            promotion: Vec::new(),
            needs: Vec::new(),
            placed_by: Vec::new(),
            places: Vec::new(),
        };
        let parent = place.parent.map(|it| &self.plan.units[it]);
        if let Some(parent) = parent.filter(|it| unit.is_managed && !it.is_managed) {
            let reason = format!(
                "`{}` is managed, and `{}` around it is not: Pacemaker finds no valid plan",
                unit.id, parent.id
            );
            return Err(because(reason, Some(of.span())));
        }
        self.plan.units.push(unit);
        self.places.entry(of.at()).or_default().push(at);
        let kind = if is_clone {
            self.instances(of, at)?
        } else if of.is_group() {
            let mut members = Vec::new();
            for member in self.cluster.members_of(of) {
                members.push(self.add(
                    member,
                    Place {
                        parent: Some(at),
                        ..place
                    },
                )?);
            }
            Kind::Group { members }
        } else {
            Kind::Primitive
        };
        self.plan.units[at].kind = kind;
        Ok(at)
    }

    /// Finds the connections of remote nodes. Connections and fence devices run on members alone.
    fn connect(&mut self) {
        let nodes = self.cluster.nodes().unwrap_or_default();
        let is_remote = |name: &str| {
            nodes
                .iter()
                .any(|it| it.kind == NodeKind::Remote && it.name == name)
        };
        let remote: Vec<_> = self
            .plan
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
            for unit in self.places.get(&resource.at()).into_iter().flatten() {
                for (node, is_remote) in remote.iter().enumerate() {
                    if *is_remote {
                        self.plan.units[*unit].base.ban(node);
                    }
                    let node = &mut self.plan.nodes[node];
                    if *is_remote && is_connection && node.name == resolved.id() {
                        node.connection = Some(*unit);
                    }
                }
            }
        }
    }

    /// Finds the promotion scores that nodes have for good: `master-RESOURCE`.
    fn find_promotion_scores(&mut self) {
        for (node, plan_node) in self.plan.nodes.iter().enumerate() {
            let Some(element) = self.cluster.node(plan_node.name) else {
                continue;
            };
            for setting in self.cluster.node_attributes(element) {
                let unit = self.plan.promoted_by(setting.name);
                let score = Score::read(setting.value.as_str()).ok();
                if let (Some(unit), Some(score)) = (unit, score) {
                    self.plan.promotion.insert((unit, node), score);
                }
            }
        }
    }

    fn instances(&mut self, of: &'v ClusterResource<'c>, at: usize) -> Result<Kind, NotKnown<'v>> {
        let nodes = self.plan.nodes.len();
        let number =
            |reader: &Self, names: &[&str], default: usize| -> Result<usize, NotKnown<'v>> {
                for name in names {
                    if let Some(text) = certain(reader.cluster.meta_of(of, name))? {
                        let number = Integer::read(text).unwrap_or(0).max(0);
                        return Ok(usize::try_from(number).unwrap_or(usize::MAX));
                    }
                }
                Ok(default)
            };
        let Some(is_unique) = self.cluster.is_globally_unique(of) else {
            return Err(because(
                "it is not known whether the instances of a clone differ",
                Some(of.span()),
            ));
        };
        let Some(is_promotable) = self.cluster.is_promotable(of) else {
            return Err(because(
                "it is not known whether a clone is promotable",
                Some(of.span()),
            ));
        };
        let most = number(self, &["clone-max"], nodes.max(1))?;
        let most_per_node = if is_unique {
            number(self, &["clone-node-max"], 1)?
        } else {
            1
        };
        let promoted = if is_promotable {
            let most = number(self, &["promoted-max", "master-max"], 1)?;
            Some((
                most,
                number(self, &["promoted-node-max", "master-node-max"], 1)?,
            ))
        } else {
            None
        };
        let Some(inner) = self.cluster.members_of(of).next() else {
            return Err(because("a clone is empty", Some(of.span())));
        };
        let mut instances = Vec::new();
        for instance in 0..most {
            let number = u32::try_from(instance).unwrap_or(u32::MAX);
            instances.push(self.add(
                inner,
                Place {
                    parent: Some(at),
                    number,
                    is_unique,
                    in_clone: true,
                },
            )?);
        }
        let least = number(self, &["clone-min"], 0)?;
        Ok(Kind::Clone {
            least,
            instances,
            most_per_node,
            interleave: self.read::<Boolean>(of, "interleave")?.unwrap_or(false),
            promoted,
        })
    }
}
