//! The configuration as the scheduler works with it: every instance of every resource, with numbers for names.

mod capacity;
mod constraints;
mod exclusive;
mod resources;
mod rules;
mod setters;
mod tickets;
mod unknown;

use std::collections::BTreeMap;

pub(super) use tickets::is_granted;

use super::Clock;
use super::outcome::NotKnown;
use super::scheduler::scores::Scores;
use crate::cib::{Colocation, Location, Order, Ticket};
use crate::cluster::{Cluster, OrderAction};
use crate::value::{Role, Score};

/// More scores than the scheduler of a large cluster keeps: beyond, an answer takes too long.
const MOST_SCORES: usize = 40_000_000;

/// A cluster with all that stays the same whatever happens to it.
#[derive(Debug)]
pub(super) struct Plan<'v> {
    /// The members and the remote nodes, in the order of the document.
    pub(super) nodes: Vec<PlanNode<'v>>,
    /// Every resource, instances of clones included.
    pub(super) units: Vec<Unit<'v>>,
    /// The primitives of each.
    leaves: Vec<Vec<usize>>,
    /// The instances of each primitive, by its id.
    pub(super) primitives: BTreeMap<&'v str, Vec<usize>>,
    /// Those at the top level, in the order in which the scheduler places them.
    pub(super) top: Vec<usize>,
    /// What location constraints say, for the reasons of a score.
    pub(super) preferences: Vec<Preference<'v>>,
    /// Location constraints that move with the resources that set node attributes.
    pub(super) moving: Vec<Moving<'v>>,
    pub(super) ties: Vec<Tie<'v>>,
    pub(super) orders: Vec<PlanOrder<'v>>,
    /// For each attribute that colocations name, the number of its value on each node.
    pub(super) likeness: Vec<Vec<usize>>,
    /// The resources that need a ticket which is not granted, and whether only to be promoted.
    pub(super) tickets: Vec<(usize, &'v Ticket<'v>, bool)>,
    /// Promotion scores that nodes have for good, by the primitive and the node.
    pub(super) promotion: BTreeMap<(usize, usize), Score>,
    /// How the needs of resources count.
    pub(super) strategy: Strategy,
    /// The node that leads the cluster, where rules ask for it.
    pub(super) leader: Option<usize>,
    /// Whether fencing is on.
    pub(super) fences: bool,
    /// Whether nothing starts: fencing is on, and there is no fence device.
    pub(super) starts_nothing: bool,
}

/// A node of the cluster.
#[derive(Debug)]
pub(super) struct PlanNode<'v> {
    pub(super) name: &'v str,
    /// Its place when nodes are sorted by name.
    pub(super) rank: usize,
    /// Whether it is in standby for good.
    pub(super) in_standby: bool,
    /// Whether the cluster leaves it alone.
    pub(super) in_maintenance: bool,
    /// The resource that connects to it, if it is a remote node.
    pub(super) connection: Option<usize>,
    /// How much of each kind it has; of nothing, where that does not count.
    pub(super) capacity: Vec<i64>,
}

/// A resource, or an instance of one.
#[derive(Debug)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "they are settings of a resource"
)]
pub(super) struct Unit<'v> {
    /// The id in the configuration: that of a clone's instance is the id of what is in the clone.
    pub(super) id: &'v str,
    pub(super) kind: Kind,
    /// The group or clone that it is in.
    pub(super) parent: Option<usize>,
    /// The number of its instance.
    pub(super) number: u32,
    /// Whether instances have an identity, so that the number means something to people.
    pub(super) is_unique: bool,
    pub(super) priority: Score,
    pub(super) stickiness: Score,
    /// Whether it leaves a node on which it fails again and again.
    pub(super) gives_up: bool,
    /// Whether it does so after its first failure.
    pub(super) gives_up_at_once: bool,
    pub(super) is_managed: bool,
    /// Whether it moves to another node without a stop, if both nodes are there.
    pub(super) migrates: bool,
    /// The highest role that it may have.
    pub(super) most: Most,
    /// Whether it moves another on its failure: `critical`.
    pub(super) is_critical: bool,
    /// The location constraints alone.
    pub(super) base: Scores,
    /// The nodes that have it for themselves, where constraints say so (`resource-discovery`).
    pub(super) exclusive: Option<exclusive::Exclusive<'v>>,
    /// Location constraints for the promoted role.
    pub(super) promotion: Vec<(usize, Score, &'v Location<'v>)>,
    /// How much of each kind it needs.
    pub(super) needs: Vec<i64>,
    /// The ties by which others place it.
    pub(super) placed_by: Vec<usize>,
    /// The ties by which it places others.
    pub(super) places: Vec<usize>,
}

/// How the needs of resources count (`placement-strategy`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Strategy {
    /// Not at all.
    Default,
    /// A node must have room for a resource.
    Utilization,
    /// And of several nodes the one with the most room is taken.
    Balanced,
}

/// The highest role that a resource may have (`target-role`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Most {
    Stopped,
    Unpromoted,
    Promoted,
}

#[derive(Debug)]
pub(super) enum Kind {
    Primitive,
    Group {
        members: Vec<usize>,
    },
    Clone {
        instances: Vec<usize>,
        most_per_node: usize,
        interleave: bool,
        /// How many must run before what comes after the clone starts (`clone-min`).
        least: usize,
        /// How many are promoted, in all and on a node.
        promoted: Option<(usize, usize)>,
    },
}

/// What a location constraint says of a resource on a node.
#[derive(Debug, Clone, Copy)]
pub(super) struct Preference<'v> {
    pub(super) unit: usize,
    pub(super) node: usize,
    pub(super) score: Score,
    pub(super) location: &'v Location<'v>,
}

/// A location constraint with a rule that asks for attributes which resources set.
#[derive(Debug, Clone)]
pub(super) struct Moving<'v> {
    /// The instances of each of those resources.
    pub(super) setters: Vec<Vec<usize>>,
    /// The scores for each case of which of them run on a node: a bit for each.
    pub(super) cases: Vec<Vec<(usize, Score)>>,
    /// The resources that it is for, each with whether the scores count, or it only may run there.
    pub(super) units: Vec<(usize, bool)>,
    pub(super) location: Option<&'v Location<'v>>,
}

/// A colocation of two resources.
#[derive(Debug, Clone, Copy)]
pub(super) struct Tie<'v> {
    pub(super) dependent: usize,
    pub(super) primary: usize,
    pub(super) score: Score,
    pub(super) dependent_role: Option<Role>,
    pub(super) primary_role: Option<Role>,
    /// Whether the dependent waits where an order keeps the other from starting.
    pub(super) waits: bool,
    /// Whether the dependent has a say in where the other goes once that runs.
    pub(super) influence: bool,
    /// Which nodes count as one, by an attribute that they have in common: an index of [`Plan::likeness`].
    pub(super) attribute: Option<usize>,
    /// When it is heeded among those by which the dependent is placed, and among those of the primary.
    pub(super) ranks: (usize, usize),
    /// The constraint; none within a group.
    pub(super) colocation: Option<&'v Colocation<'v>>,
}

/// Actions that must come before that of a resource, or that does not happen.
#[derive(Debug, Clone)]
pub(super) struct PlanOrder<'v> {
    /// What comes first: all of it, or with `needs_all` unset any of it.
    pub(super) first: Vec<(usize, OrderAction)>,
    pub(super) needs_all: bool,
    /// Whether any instance of a clone is enough for all instances of another (`require-all="false"`).
    pub(super) is_lenient: bool,
    pub(super) then: usize,
    pub(super) then_action: OrderAction,
    /// Whether the opposite actions are ordered the other way round.
    pub(super) is_symmetrical: bool,
    pub(super) order: &'v Order<'v>,
}

impl<'v> Plan<'v> {
    /// The cluster, or why the scheduler cannot be followed in it.
    pub(super) fn new(
        cluster: &'v Cluster<'_>,
        clock: Option<Clock>,
    ) -> Result<Self, NotKnown<'v>> {
        unknown::check(cluster)?;
        let mut plan = Self {
            nodes: Vec::new(),
            units: Vec::new(),
            leaves: Vec::new(),
            primitives: BTreeMap::new(),
            top: Vec::new(),
            preferences: Vec::new(),
            moving: Vec::new(),
            ties: Vec::new(),
            orders: Vec::new(),
            likeness: Vec::new(),
            tickets: Vec::new(),
            promotion: BTreeMap::new(),
            strategy: Strategy::Default,
            leader: None,
            fences: cluster.fencing_enabled() != Some(false),
            starts_nothing: cluster.lacks_fencing(),
        };
        resources::add_nodes(&mut plan, cluster);
        let places = resources::add(&mut plan, cluster)?;
        plan.leaves = (0..plan.units.len())
            .map(|it| plan.find_leaves(it))
            .collect();
        for (at, unit) in plan.units.iter().enumerate() {
            if matches!(unit.kind, Kind::Primitive) {
                plan.primitives.entry(unit.id).or_default().push(at);
            }
        }
        constraints::add(&mut plan, cluster, &places, clock)?;
        unknown::check_ties(&plan)?;
        tickets::add(&mut plan, cluster, &places);
        capacity::add(&mut plan, cluster, &places)?;
        plan.top
            .sort_by_key(|unit| std::cmp::Reverse(plan.units[*unit].priority));
        Ok(plan)
    }

    /// The primitives of a resource, in order.
    pub(super) fn leaves(&self, unit: usize) -> &[usize] {
        &self.leaves[unit]
    }

    /// The instances of a primitive.
    pub(super) fn named(&self, id: &str) -> &[usize] {
        self.primitives.get(id).map_or(&[], Vec::as_slice)
    }

    fn find_leaves(&self, unit: usize) -> Vec<usize> {
        if matches!(self.units[unit].kind, Kind::Primitive) {
            return vec![unit];
        }
        let children = self.children(unit).iter();
        children.flat_map(|it| self.find_leaves(*it)).collect()
    }

    /// The clone that an instance is one of, or that it is in.
    pub(super) fn clone_of(&self, unit: usize) -> Option<usize> {
        let mut at = Some(unit);
        while let Some(unit) = at {
            if matches!(self.units[unit].kind, Kind::Clone { .. }) {
                return Some(unit);
            }
            at = self.units[unit].parent;
        }
        None
    }

    /// Whether it is in a group.
    pub(super) fn is_member(&self, unit: usize) -> bool {
        let parent = self.units[unit].parent;
        parent.is_some_and(|it| matches!(self.units[it].kind, Kind::Group { .. }))
    }

    /// Whether it is in no group or clone, and no colocation or order names it.
    pub(super) fn is_on_its_own(&self, unit: usize) -> bool {
        let of = &self.units[unit];
        let is_ordered = |order: &PlanOrder<'_>| {
            order.then == unit || order.first.iter().any(|(first, _)| *first == unit)
        };
        of.parent.is_none()
            && of.placed_by.is_empty()
            && of.places.is_empty()
            && !self.orders.iter().any(is_ordered)
    }

    /// Whether two nodes are the same for a colocation.
    pub(super) fn are_alike(&self, attribute: Option<usize>, one: usize, other: usize) -> bool {
        match attribute {
            None => one == other,
            Some(attribute) => self.likeness[attribute][one] == self.likeness[attribute][other],
        }
    }

    /// What people call a resource: a clone has the name of what is in it.
    pub(super) fn name_of(&self, unit: usize) -> &'v str {
        let of = &self.units[unit];
        match &of.kind {
            Kind::Clone { instances, .. } => {
                let instance = instances.first().map(|it| self.units[*it].id);
                instance.unwrap_or(of.id)
            }
            _ => of.id,
        }
    }

    /// The id of a resource as the plan has it.
    pub(super) fn id_of(&self, id: &str) -> &'v str {
        let known = self.units.iter().map(|unit| unit.id);
        known
            .into_iter()
            .find(|known| *known == id)
            .unwrap_or_default()
    }

    /// The instance that a node attribute with a promotion score is about.
    pub(super) fn promoted_by(&self, attribute: &str) -> Option<usize> {
        let mut prefixes = ["master-", "promotion-"].into_iter();
        let name = prefixes.find_map(|it| attribute.strip_prefix(it))?;
        let (id, number) = name.split_once(':').unwrap_or((name, "0"));
        let mut units = self.units.iter();
        units.position(|it| it.id == id && it.number.to_string() == number)
    }

    /// The primitives under which agents keep the promotion scores of an instance: its own where instances differ, else those
    /// of the first.
    pub(super) fn names_of(&self, instances: &[usize], instance: usize) -> &[usize] {
        let first = instances.first().copied().unwrap_or(instance);
        let is_unique = self.units[instance].is_unique;
        self.leaves(if is_unique { instance } else { first })
    }

    /// Whether it is a clone whose instances differ.
    pub(super) fn is_unique_clone(&self, unit: usize) -> bool {
        let Kind::Clone { instances, .. } = &self.units[unit].kind else {
            return false;
        };
        let mut instances = instances.iter();
        instances.next().is_some_and(|it| self.units[*it].is_unique)
    }

    /// The members of the clone or group.
    pub(super) fn children(&self, unit: usize) -> &[usize] {
        match &self.units[unit].kind {
            Kind::Primitive => &[],
            Kind::Group { members } => members,
            Kind::Clone { instances, .. } => instances,
        }
    }
}
