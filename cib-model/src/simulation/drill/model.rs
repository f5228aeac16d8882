//! The scheduler's view of the configuration: nodes, resource instances and constraints, all referenced by index.

mod bundles;
mod capacity;
mod conditional;
mod constraints;
mod exclusive;
pub(super) mod health;
mod inheritance;
mod promotion;
mod recovery;
mod remotes;
mod resources;
mod rules;
pub(crate) mod setters;
mod tickets;
mod unknown;

use std::collections::{BTreeMap, BTreeSet};

pub(super) use bundles::{ModelBundle, ModelReplica};
pub(super) use inheritance::Side;
pub(super) use recovery::{MultipleActive, RecoveryOptions, Requirement};
pub(in crate::simulation) use rules::records_failures;
pub(super) use tickets::is_granted;

use super::index::{NodeId, PerNode, PerUnit, UnitId};
use super::outcome::{InstanceRole, NotKnown};
use super::release::{Change, Release};
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;

use super::scores::Scores;
use crate::cib::{Attr, Colocation, Location, Order, Ticket};
use crate::cluster::status::promotion_scores::permanent_scores;
use crate::cluster::{Cluster, OrderAction};
use crate::value::{DateTime, Role, Score};

/// The maximum number of node scores (instances times nodes). This exceeds the needs of large clusters; more would take
/// too long to simulate.
const MAX_SCORES: usize = 40_000_000;

/// The current time and time zone of the nodes, for evaluating date rules.
#[derive(Debug, Clone, Copy)]
pub(super) struct Clock {
    pub(super) now: DateTime,
    pub(super) zone: i64,
}

/// The static model of a cluster: the nodes, resources and constraints, which no event changes.
#[derive(Debug)]
pub(super) struct Model<'v> {
    /// The cluster nodes, remote nodes and guest nodes, in document order.
    pub(super) nodes: PerNode<ModelNode<'v>>,
    /// The index of each node, keyed by its name in lower case.
    node_indexes: HashMap<String, NodeId>,
    /// All resources, including each clone instance.
    pub(super) units: PerUnit<Unit<'v>>,
    /// The primitives contained in each unit, indexed like `units`.
    leaves: PerUnit<Vec<UnitId>>,
    /// The instances of each primitive, keyed by resource id.
    pub(super) primitives: BTreeMap<&'v str, Vec<UnitId>>,
    /// The top-level resources, in the order in which the scheduler assigns them.
    pub(super) top: Vec<UnitId>,
    /// The individual location constraint scores, kept to explain node scores.
    pub(super) location_scores: Vec<LocationScore<'v>>,
    /// Location rules that depend on node attributes set by resources, such as `pingd`.
    pub(super) dynamic_locations: Vec<DynamicLocation<'v>>,
    /// Like `dynamic_locations`, for rules about the promoted role.
    pub(super) dynamic_promotions: Vec<DynamicLocation<'v>>,
    /// The scores that node health adds, each with its resource and node.
    pub(super) health: Vec<(UnitId, NodeId, Score)>,
    pub(super) bundles: Vec<ModelBundle>,
    /// Pairs of primitives in which the second runs only while the first does, and restarts with it. An example is a
    /// virtual machine and the connection to its guest node.
    pub(super) containment: Vec<(UnitId, UnitId)>,
    /// The resource ids in the status section, sorted. Orphans refer to them by index.
    pub(super) history_ids: Vec<&'v str>,
    /// The current time, if it is known.
    pub(super) now: Option<DateTime>,
    pub(super) colocations: Vec<ModelColocation<'v>>,
    /// The own and inherited colocations of each unit, indexed by [`Side`]. Empty for releases that inherit them during
    /// the assignment.
    pub(super) all_colocations: PerUnit<[Vec<usize>; 2]>,
    pub(super) orderings: Vec<ModelOrdering<'v>>,
    /// The release whose scheduler is simulated.
    pub(super) release: Release,
    /// For each `node-attribute` used in colocations, a group number per node. Nodes with the same value share a
    /// number.
    pub(super) attribute_groups: Vec<PerNode<usize>>,
    /// The resources that depend on a missing ticket. The flag is true if only promotion needs the ticket.
    pub(super) tickets: Vec<(UnitId, &'v Ticket<'v>, bool)>,
    /// Promotion scores from permanent node attributes, keyed by primitive and node.
    pub(super) promotion: BTreeMap<(UnitId, NodeId), Score>,
    /// The value of `placement-strategy`.
    pub(super) strategy: PlacementStrategy,
    /// The Designated Controller (DC), set only if a rule uses `#is_dc`.
    pub(super) dc: Option<NodeId>,
    /// Whether fencing is enabled.
    pub(super) fencing_enabled: bool,
    /// Whether nodes that the cluster has not seen since it started are fenced (`startup-fencing`).
    pub(super) fences_unseen: bool,
    /// Whether Pacemaker refuses to start resources because fencing is enabled without a fence device.
    pub(super) starts_disabled: bool,
}

/// A cluster node, remote node or guest node in the model.
#[derive(Debug)]
pub(super) struct ModelNode<'v> {
    pub(super) name: &'v str,
    /// The position of the node when nodes are sorted by name.
    pub(super) rank: usize,
    /// The position of the node in the status section. Nodes without a status follow in document order.
    pub(super) status_position: usize,
    /// Whether a permanent node attribute puts the node in standby.
    pub(super) in_standby: bool,
    /// Whether the node is in maintenance mode.
    pub(super) in_maintenance: bool,
    /// The connection resource, if this is a remote or guest node.
    pub(super) connection: Option<UnitId>,
    /// The virtual machine or container, if this is a guest node.
    pub(super) container: Option<UnitId>,
    /// The node's capacity for each utilization attribute. Empty if the placement strategy ignores utilization.
    pub(super) capacity: Vec<i64>,
}

/// A resource as the scheduler sees it: a primitive, group or clone. Each clone instance is a separate unit.
#[derive(Debug, Clone)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "they are settings of a resource"
)]
pub(super) struct Unit<'v> {
    /// The resource id. A clone instance has the id of the clone's child, without an instance number.
    pub(super) id: &'v str,
    pub(super) kind: UnitKind,
    /// The enclosing group or clone.
    pub(super) parent: Option<UnitId>,
    /// The clone instance number, or 0 outside a clone.
    pub(super) number: u32,
    /// Whether the unit is in a globally unique clone, where the instance number is visible to users.
    pub(super) is_unique: bool,
    /// Whether the unit is part of a bundle's replica, whose number is `number`.
    pub(super) is_replica: bool,
    /// The resource that this one runs in, or connects to as a guest node (`container`).
    pub(super) container: Option<UnitId>,
    /// The remote or guest node, if this is its connection.
    pub(super) connects_to: Option<NodeId>,
    pub(super) recovery: RecoveryOptions,
    pub(super) priority: Score,
    pub(super) stickiness: Score,
    pub(super) is_managed: bool,
    /// Whether the resource can migrate live while both nodes are online (`allow-migrate`).
    pub(super) allow_migrate: bool,
    /// The highest role that `target-role` allows.
    pub(super) target_role: TargetRole,
    /// The `critical` meta-attribute, which is the default `influence` of the resource's colocations.
    pub(super) is_critical: bool,
    /// The node scores from location constraints alone.
    pub(super) base: Scores,
    /// The only nodes allowed by `resource-discovery="exclusive"`, if a constraint sets it.
    pub(super) exclusive: Option<exclusive::ExclusiveNodes<'v>>,
    /// The node, score and constraint of each location preference for the promoted role.
    pub(super) promotion: Vec<(NodeId, Score, &'v Location<'v>)>,
    /// The amount of each utilization attribute that the resource requires.
    pub(super) utilization: Vec<i64>,
    /// The colocations in which this resource is the dependent.
    pub(super) as_dependent: Vec<usize>,
    /// The colocations in which this resource is the primary.
    pub(super) as_primary: Vec<usize>,
}

/// The `placement-strategy` cluster option, which controls how utilization affects placement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PlacementStrategy {
    /// Utilization is ignored.
    Default,
    /// A node must have enough free capacity for the resource.
    Utilization,
    /// Like `Utilization`, and the node with the most free capacity wins among equal scores.
    Balanced,
    /// Like `Utilization`, and the first node by name wins among equal scores.
    Minimal,
}

/// The highest role that a resource may have (`target-role`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TargetRole {
    Stopped,
    Unpromoted,
    Promoted,
}

#[derive(Debug, Clone)]
pub(super) enum UnitKind {
    Primitive,
    Group {
        members: Vec<UnitId>,
    },
    Clone {
        instances: Vec<UnitId>,
        max_per_node: usize,
        interleave: bool,
        /// The number of instances that must run before resources ordered after the clone can start (`clone-min`).
        clone_min: usize,
        /// `promoted-max` and `promoted-node-max`, or `None` if the clone is not promotable.
        promoted: Option<(usize, usize)>,
    },
}

/// The score that one location constraint gives a resource on a node.
#[derive(Debug, Clone, Copy)]
pub(super) struct LocationScore<'v> {
    pub(super) unit: UnitId,
    pub(super) node: NodeId,
    pub(super) score: Score,
    pub(super) location: &'v Location<'v>,
}

/// A location rule that depends on node attributes set by resources, so its scores change when those resources move.
#[derive(Debug, Clone)]
pub(super) struct DynamicLocation<'v> {
    /// The instances of each resource that sets one of the attributes.
    pub(super) setters: Vec<Vec<UnitId>>,
    /// The node scores for each combination of running setters. Bit `n` of the index is set if setter `n` runs on the
    /// node.
    pub(super) cases: Vec<Vec<(NodeId, Score)>>,
    /// The affected resources. The flag is true if the score applies, and false if the node is merely allowed.
    pub(super) units: Vec<(UnitId, bool)>,
    pub(super) location: Option<&'v Location<'v>>,
}

/// A colocation between two units, from a constraint or implied by a group.
#[derive(Debug, Clone, Copy)]
pub(super) struct ModelColocation<'v> {
    pub(super) dependent: UnitId,
    pub(super) primary: UnitId,
    pub(super) score: Score,
    pub(super) dependent_role: Option<Role>,
    pub(super) primary_role: Option<Role>,
    /// Whether the dependent is blocked when an ordering blocks the start of the primary.
    pub(super) blocks_dependent: bool,
    /// Whether the dependent influences the placement of a primary that is already running (`influence`).
    pub(super) influence: bool,
    /// The colocation's `node-attribute`, as an index into [`Model::attribute_groups`]. `None` means the same node.
    pub(super) attribute: Option<usize>,
    /// The sort keys of this colocation in the dependent's list and in the primary's list.
    pub(super) ranks: (usize, usize),
    /// The constraint, or `None` for an implicit colocation: between group members, or with a container.
    pub(super) constraint: Option<&'v Colocation<'v>>,
}

impl ModelColocation<'_> {
    /// Returns whether the score is `INFINITY` or `-INFINITY`.
    pub(super) fn is_mandatory(&self) -> bool {
        matches!(self.score, Score::INFINITY | Score::MINUS_INFINITY)
    }
}

/// A mandatory ordering: the `then` action is blocked unless the `first` actions can run.
#[derive(Debug, Clone)]
pub(super) struct ModelOrdering<'v> {
    /// The actions that must come first: all of them if `needs_all` is set, otherwise at least one.
    pub(super) first: Vec<(UnitId, OrderAction)>,
    pub(super) needs_all: bool,
    /// Whether one instance of the first clone is enough for all instances of the other (`require-all="false"`).
    pub(super) any_instance_suffices: bool,
    pub(super) then: UnitId,
    pub(super) then_action: OrderAction,
    /// Whether the opposite actions are ordered in reverse (`symmetrical`).
    pub(super) is_symmetrical: bool,
    pub(super) order: &'v Order<'v>,
}

impl<'v> Model<'v> {
    /// Builds the model, or fails if the cluster uses a feature that the drill cannot simulate. `origin` is the
    /// configuration with which the status was recorded, if that is another one.
    pub(super) fn new(
        cluster: &'v Cluster<'_>,
        clock: Option<Clock>,
        origin: Option<&Cluster<'_>>,
    ) -> Result<Self, NotKnown<'v>> {
        unknown::check_supported(cluster)?;
        capacity::check_shown(cluster)?;
        if super::budget::has_too_many_instances(cluster) {
            return Err(NotKnown::new("`clone-max` asks for too many instances"));
        }
        let mut model = Self {
            nodes: PerNode::default(),
            node_indexes: HashMap::default(),
            units: PerUnit::default(),
            leaves: PerUnit::default(),
            primitives: BTreeMap::new(),
            top: Vec::new(),
            location_scores: Vec::new(),
            dynamic_locations: Vec::new(),
            dynamic_promotions: Vec::new(),
            health: Vec::new(),
            bundles: Vec::new(),
            containment: Vec::new(),
            history_ids: history_ids(cluster),
            now: clock.map(|it| it.now),
            colocations: Vec::new(),
            all_colocations: PerUnit::default(),
            orderings: Vec::new(),

            release: Release::new(cluster.version),
            attribute_groups: Vec::new(),
            tickets: Vec::new(),
            promotion: BTreeMap::new(),
            strategy: PlacementStrategy::Default,
            dc: None,
            fencing_enabled: cluster.fencing_enabled() != Some(false),
            fences_unseen: cluster.fencing_enabled() != Some(false) && cluster.fences_unseen(),
            starts_disabled: cluster.lacks_fencing(),
        };
        resources::add_nodes(&mut model, cluster);
        let unit_map = resources::add_resources(&mut model, cluster, clock)?;
        model.leaves = model.units.ids().map(|it| model.find_leaves(it)).collect();

        for (at, unit) in model.units.indexed() {
            if matches!(unit.kind, UnitKind::Primitive) {
                model.primitives.entry(unit.id).or_default().push(at);
            }
        }

        model.promotion = model.index_scores(&permanent_scores(cluster));
        unknown::check_implicit_references(&model, cluster)?;
        health::add_health_scores(&mut model, cluster)?;
        constraints::add_constraints(&mut model, cluster, &unit_map, clock, origin)?;
        model.ban_bundle_nodes();
        tickets::add_missing_tickets(&mut model, cluster, &unit_map);
        capacity::add_utilization(&mut model, cluster, &unit_map);
        model
            .top
            .stable_sort_by_key(|unit| std::cmp::Reverse(model.units[*unit].priority));
        if model.release.behavior.has(Change::StaticInheritance) {
            model.all_colocations = inheritance::all_colocations(&model);
        }

        Ok(model)
    }

    /// Returns the primitives contained in a resource, in order. A primitive contains itself.
    pub(super) fn leaves(&self, unit: UnitId) -> &[UnitId] {
        &self.leaves[unit]
    }

    /// Returns the index of the node with this name, ignoring case.
    pub(super) fn node_index(&self, name: &str) -> Option<NodeId> {
        self.node_indexes.get(&name.to_ascii_lowercase()).copied()
    }

    /// Returns all instances of the primitive with this id.
    pub(super) fn instances_of(&self, id: &str) -> &[UnitId] {
        self.primitives.get(id).map_or(&[], Vec::as_slice)
    }

    fn find_leaves(&self, unit: UnitId) -> Vec<UnitId> {
        if matches!(self.units[unit].kind, UnitKind::Primitive) {
            return vec![unit];
        }
        let children = self.children(unit).iter();
        children.flat_map(|it| self.find_leaves(*it)).collect()
    }

    /// Returns the clone that is or contains `unit`.
    pub(super) fn clone_of(&self, unit: UnitId) -> Option<UnitId> {
        let mut at = Some(unit);
        while let Some(unit) = at {
            if matches!(self.units[unit].kind, UnitKind::Clone { .. }) {
                return Some(unit);
            }
            at = self.units[unit].parent;
        }
        None
    }

    /// Returns each group member with the member that follows it.
    pub(super) fn group_neighbors(&self) -> impl Iterator<Item = (UnitId, UnitId)> {
        let within_groups = self.colocations.iter().filter(|colocation| {
            colocation.constraint.is_none()
                && self.units[colocation.dependent].container != Some(colocation.primary)
                && self.is_group_member(colocation.dependent)
        });
        within_groups.map(|it| (it.primary, it.dependent))
    }

    /// Returns whether the resource is a clone or bundle with `interleave`.
    pub(super) fn is_interleaved(&self, unit: UnitId) -> bool {
        matches!(
            self.units[unit].kind,
            UnitKind::Clone {
                interleave: true,
                ..
            }
        )
    }

    /// Returns whether the resource is a clone or bundle.
    pub(super) fn is_clone(&self, unit: UnitId) -> bool {
        matches!(self.units[unit].kind, UnitKind::Clone { .. })
    }

    /// Returns whether the resource is a member of a group.
    pub(super) fn is_group_member(&self, unit: UnitId) -> bool {
        let parent = self.units[unit].parent;
        parent.is_some_and(|it| matches!(self.units[it].kind, UnitKind::Group { .. }))
    }

    /// Returns whether two nodes have the same value of a colocation's `node-attribute`. Without one, they must be the
    /// same node.
    pub(super) fn same_attribute_value(
        &self,
        attribute: Option<usize>,
        one: NodeId,
        other: NodeId,
    ) -> bool {
        match attribute {
            None => one == other,
            Some(attribute) => {
                self.attribute_groups[attribute][one] == self.attribute_groups[attribute][other]
            }
        }
    }

    /// Returns the display name of a resource. A clone is shown under the name of its child, and a bundle under its own.
    pub(super) fn display_name(&self, unit: UnitId) -> &'v str {
        let resource = &self.units[unit];
        match &resource.kind {
            UnitKind::Clone { instances, .. } if self.bundle(unit).is_none() => {
                let instance = instances.first().map(|it| self.units[*it].id);
                instance.unwrap_or(resource.id)
            }
            _ => resource.id,
        }
    }

    /// Returns whether a unit is part of an anonymous clone, whose instances count as one resource.
    pub(super) fn is_anonymous(&self, unit: UnitId) -> bool {
        !self.units[unit].is_unique
            && self
                .clone_of(unit)
                .is_some_and(|it| self.bundle(it).is_none())
    }

    /// Returns the role of an active primitive in the terms of its clone: only a promotable clone has promoted and
    /// unpromoted instances.
    pub(super) fn role_of(&self, unit: UnitId, role: InstanceRole) -> InstanceRole {
        match self.clone_of(unit).map(|clone| &self.units[clone].kind) {
            Some(UnitKind::Clone {
                promoted: Some(_), ..
            }) => role.max(InstanceRole::Unpromoted),
            _ => InstanceRole::Started,
        }
    }

    /// Returns whether the resource is a globally unique clone.
    pub(super) fn is_unique_clone(&self, unit: UnitId) -> bool {
        let UnitKind::Clone { instances, .. } = &self.units[unit].kind else {
            return false;
        };
        let mut instances = instances.iter();
        instances.next().is_some_and(|it| self.units[*it].is_unique)
    }

    /// Returns the members of a group or the instances of a clone.
    pub(super) fn children(&self, unit: UnitId) -> &[UnitId] {
        match &self.units[unit].kind {
            UnitKind::Primitive => &[],
            UnitKind::Group { members } => members,
            UnitKind::Clone { instances, .. } => instances,
        }
    }

    /// Returns the units that exchange scores with this one: its children, its parent, and its partners in colocations.
    pub(super) fn linked_units(&self, unit: UnitId) -> impl Iterator<Item = UnitId> {
        let resource = &self.units[unit];
        let primaries = resource
            .as_dependent
            .iter()
            .map(|at| self.colocations[*at].primary);
        let dependents = resource
            .as_primary
            .iter()
            .map(|at| self.colocations[*at].dependent);
        let family = self.children(unit).iter().copied().chain(resource.parent);
        family.chain(primaries).chain(dependents)
    }
}

fn history_ids<'v>(cluster: &'v Cluster<'_>) -> Vec<&'v str> {
    let statuses = cluster.cib.status.iter().flat_map(|it| &it.node_states);
    let lists = statuses.flat_map(|it| &it.lrm).flat_map(|it| &it.resources);
    let ids: BTreeSet<_> = lists
        .flat_map(|it| &it.resources)
        .filter_map(|it| it.id.as_ref())
        .map(Attr::as_str)
        .collect();
    ids.into_iter().collect()
}
