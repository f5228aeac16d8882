//! What resources need of each other, and whether the constraints see to it.
//!
//! What agents provide and need is data ([`facts::agent_needs`]). A need counts only where another resource of the
//! configuration provides what is needed: everything else may come from outside the cluster. Where the configuration does not
//! tell, nothing is said, and where several resources provide the same, one that is tied is enough.

mod attributes;
mod colocated;
mod ordered;
mod paths;
mod providers;
mod storage;

pub(super) use attributes::SetAttributes;
use colocated::Neighbours;
use ordered::Earlier;
use providers::{Supplies, Supply, Wish, given_by};
pub use storage::{AddressApart, MountedTwice};

use super::{
    Cluster, ClusterResource, ConstraintTarget, OrderAction, OrderedAction, ResourceElement,
};
use crate::cib::{Colocation, Setting};
use crate::facts::Thing;
use crate::text::hash::{HashMap, HashSet};
use crate::value::Role;

/// How far a chain of constraints is followed.
const MOST_STEPS: usize = 2000;

/// Something that one resource needs and another provides.
#[derive(Debug, Clone)]
pub struct Need<'v, 'c> {
    /// The primitive that needs it.
    pub taker: &'v ClusterResource<'c>,
    /// The primitive that provides it.
    pub giver: &'v ClusterResource<'c>,
    /// What it is.
    pub thing: Thing,
    /// Which one; empty where a cluster has one.
    pub value: String,
    /// What the provider calls it: the folder that a path is in, for example.
    pub provided: String,
    /// The parameter that names it.
    pub named: Option<Setting<'c>>,
    /// Whether only the promoted instance provides it.
    pub is_promoted: bool,
    /// Whether both always run on the same node, where that is needed.
    pub place: NeedPlace<'c>,
    /// Whether what is needed is there before.
    pub order: NeedOrder<'v, 'c>,
}

/// Whether a resource runs only where what it needs does.
#[derive(Debug, Clone, Copy)]
pub enum NeedPlace<'c> {
    /// It does, or another node will do.
    Ensured,
    /// It runs with an instance that need not be promoted, by this colocation.
    AnyRole(&'c Colocation<'c>),
    /// Nothing keeps it there.
    Missing,
}

/// Whether a resource starts only after what it needs.
#[derive(Debug, Clone, Copy)]
pub enum NeedOrder<'v, 'c> {
    /// It does, and stops before it.
    Ensured,
    /// It waits for the start only, and not for the promotion; where one constraint says so, what it says first.
    BeforePromotion(Option<OrderedAction<'v, 'c>>),
    /// It starts before.
    Reversed,
    /// It does, but does not stop before it while it migrates, because the order is optional.
    NotInMigration,
    /// Nothing makes it wait.
    Missing,
}

impl Need<'_, '_> {
    /// What is needed, in a sentence; with the value in backticks, where there is one.
    pub fn title(&self, shown: impl Fn(&str) -> String) -> String {
        let title = self.thing.title.replace("{}", &shown(&self.value));
        title.replace("{provided}", &shown(&self.provided))
    }

    /// Whether the constraints see to all of it.
    pub fn is_met(&self) -> bool {
        matches!(self.place, NeedPlace::Ensured) && matches!(self.order, NeedOrder::Ensured)
    }
}

impl<'c> Cluster<'c> {
    /// What resources need of each other, in the order of the document. Nothing where the document has not all resources and
    /// constraints.
    pub fn needs(&self) -> Vec<Need<'_, 'c>> {
        let knows_all = self.knows_resources() && self.knows_constraints();
        if !knows_all || self.resources().iter().any(has_strange_members) {
            return Vec::new();
        }
        let supplies = self.supplies();
        if supplies.is_empty() {
            return Vec::new();
        }
        let wishes = self.wishes();
        if wishes.is_empty() {
            return Vec::new();
        }
        let known = Supplies::new(&supplies, &wishes);
        let ties = Ties::new(self);
        let needs = wishes.iter().filter_map(|wish| match known.givers(wish) {
            [] => None,
            [only] => Some(ties.need(wish, only)),
            // Which of several is meant, only the nodes know.
            several => ties.first_met(wish, several),
        });
        needs.collect()
    }
}

/// What constraints and groups say of two resources.
struct Ties<'v, 'c> {
    cluster: &'v Cluster<'c>,
    neighbours: Neighbours<'v, 'c>,
    earlier: Earlier<'v, 'c>,
    /// Of outermost resources, the numbers of the constraints on them that Pacemaker reads now one way and now another.
    unclear: HashMap<usize, HashSet<usize>>,
}

impl<'v, 'c> Ties<'v, 'c> {
    fn new(cluster: &'v Cluster<'c>) -> Self {
        Self {
            cluster,
            neighbours: Neighbours::new(cluster),
            earlier: Earlier::new(cluster),
            unclear: unclear_constraints(cluster),
        }
    }

    /// The need for the first of several supplies that the constraints see to.
    fn first_met(&self, wish: &Wish<'v, 'c>, supplies: &[&Supply<'v, 'c>]) -> Option<Need<'v, 'c>> {
        let met = |supply: &&Supply<'v, 'c>| Some(self.need(wish, supply)).filter(Need::is_met);
        let outermost = self.cluster.outermost(wish.taker);
        match self.earlier.resources_before(wish.taker) {
            // Only what the resource waits for can meet its need.
            Some(givers) if !self.unclear.contains_key(&outermost.at) => {
                let givers = givers.into_iter();
                givers.flat_map(|at| given_by(supplies, at)).find_map(met)
            }
            _ => supplies.iter().find_map(met),
        }
    }

    fn need(&self, wish: &Wish<'v, 'c>, supply: &Supply<'v, 'c>) -> Need<'v, 'c> {
        let (place, order) = if self.is_unclear(wish.taker, supply.giver) {
            (NeedPlace::Ensured, NeedOrder::Ensured)
        } else {
            let order = self.order(wish, supply);
            let giver = self.cluster.outermost(supply.giver);
            // A clone usually runs on all nodes, so that it is enough to wait for it.
            let is_everywhere = giver.is_clone() && !supply.is_promoted;
            let place = if is_everywhere && !matches!(order, NeedOrder::Missing) {
                NeedPlace::Ensured
            } else {
                self.place(wish, supply)
            };
            (place, order)
        };
        Need {
            taker: wish.taker,
            giver: supply.giver,
            thing: wish.thing,
            value: wish.value.clone(),
            provided: supply.value.clone(),
            named: wish.named,
            is_promoted: supply.is_promoted,
            place,
            order,
        }
    }

    fn is_unclear(&self, one: &ClusterResource<'c>, other: &ClusterResource<'c>) -> bool {
        match [one, other].map(|it| self.unclear.get(&self.cluster.outermost(it).at)) {
            [Some(one), Some(other)] => !one.is_disjoint(other),
            _ => false,
        }
    }

    fn place(&self, wish: &Wish<'v, 'c>, supply: &Supply<'v, 'c>) -> NeedPlace<'c> {
        if wish.is_anywhere_enough {
            return NeedPlace::Ensured;
        }
        self.neighbours
            .place(wish.taker, supply.giver, supply.is_promoted)
    }

    fn order(&self, wish: &Wish<'v, 'c>, supply: &Supply<'v, 'c>) -> NeedOrder<'v, 'c> {
        use OrderAction::{Promote, Start, Stop};
        let (taker, giver) = (wish.taker.at, supply.giver.at);
        let is_before = |first, then, always| self.earlier.is_before(first, then, always);
        // What a resource in a promotable clone does, the clone is told to do.
        let action = if supply.is_promoted { Promote } else { Start };
        // What is too far to see is taken for well.
        if is_before((giver, action), (taker, Start), false) != Some(false) {
            let stays = || is_before((taker, Stop), (giver, Stop), true) != Some(false);
            return if !wish.is_needed_in_migration || stays() {
                NeedOrder::Ensured
            } else {
                NeedOrder::NotInMigration
            };
        }
        if supply.is_promoted && is_before((giver, Start), (taker, Start), false) == Some(true) {
            let said = self.earlier.start_of(supply.giver, wish.taker);
            return NeedOrder::BeforePromotion(said);
        }
        if is_before((taker, Start), (giver, Start), false) == Some(true) {
            NeedOrder::Reversed
        } else {
            NeedOrder::Missing
        }
    }
}

/// The constraints that name an instance of a clone, or are not always in force, by the outermost resources in them.
fn unclear_constraints(cluster: &Cluster<'_>) -> HashMap<usize, HashSet<usize>> {
    let orders = cluster.cib.orders().map(|order| {
        let names = cluster.ordered_names(order).into_iter();
        let names: Vec<_> = names.map(|it| it.name.as_str()).collect();
        (names, order.lifetime.is_some())
    });
    let colocations = cluster.cib.colocations().map(|colocation| {
        let ends = [&colocation.rsc, &colocation.with_rsc]
            .into_iter()
            .flatten();
        let sets = colocation.resource_sets.iter();
        let sets = sets.flat_map(|set| &cluster.resource_set(set).references);
        let names = ends.chain(sets.filter_map(|it| it.id.as_ref()));
        let names: Vec<_> = names.map(crate::cib::Attr::as_str).collect();
        (names, colocation.lifetime.is_some())
    });
    let mut unclear: HashMap<usize, HashSet<usize>> = HashMap::default();
    for (number, (names, is_limited)) in orders.chain(colocations).enumerate() {
        let meant: Vec<ConstraintTarget<'_, '_>> = names
            .into_iter()
            .filter_map(|name| cluster.meaning_of(name))
            .collect();
        let resources = || meant.iter().flat_map(ConstraintTarget::resources);
        if is_limited || resources().any(|it| cluster.is_instance(it)) {
            for resource in resources() {
                let outermost = cluster.outermost(resource);
                unclear.entry(outermost.at).or_default().insert(number);
            }
        }
    }
    unclear
}

/// Whether a group contains something that Pacemaker does not know: what was meant to be in it is not.
fn has_strange_members(resource: &ClusterResource<'_>) -> bool {
    matches!(resource.element, ResourceElement::Group(group) if !group.extra.elements.is_empty())
}

/// Whether it is a clone or a bundle, which may run on several nodes.
fn is_collective(resource: &ClusterResource<'_>) -> bool {
    matches!(
        resource.element,
        ResourceElement::Clone { .. } | ResourceElement::Bundle(_)
    )
}

/// Whether a role is that of a promoted instance.
fn is_promoted(role: Option<Role>) -> bool {
    role == Some(Role::Promoted)
}
