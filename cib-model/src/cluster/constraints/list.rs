//! Lists the constraints of all kinds, each with the resources that it refers to.

use super::pattern::pattern_refusal;
use crate::cib::gap::Gap;
use crate::cib::{Attr, Colocation, ElementSpans, Location, Order, ResourceSet, Ticket};
use crate::cluster::{Cluster, ClusterResource, ConstraintTarget};
use crate::text::sort::StableSort as _;
use crate::value::placeholder::is_unknown;
use crate::value::{IdRef, Score};

/// The scores whose values come from the cluster options `node-health-red` and the like.
const HEALTH_SCORES: [&str; 3] = ["red", "yellow", "green"];

/// A location, colocation, order or ticket constraint.
#[derive(Debug, Clone, Copy)]
pub struct ClusterConstraint<'c> {
    /// The XML element that defines the constraint.
    pub element: ConstraintElement<'c>,
    score: Option<Score>,
}

/// The XML element that defines a constraint.
#[derive(Debug, Clone, Copy)]
pub enum ConstraintElement<'c> {
    /// A location constraint. [`Cluster::placement`] adds up those of a resource.
    Location(&'c Location<'c>),
    /// A colocation constraint. [`Cluster::pairs_of`] resolves it.
    Colocation(&'c Colocation<'c>),
    /// An order constraint. [`Cluster::orderings_of`] resolves it.
    Order(&'c Order<'c>),
    /// A ticket constraint.
    Ticket(&'c Ticket<'c>),
}

impl<'c> ClusterConstraint<'c> {
    /// Returns the constraint's id, or an empty string if it has none.
    pub fn id(&self) -> &'c str {
        match self.element {
            ConstraintElement::Location(location) => location.id(),
            ConstraintElement::Colocation(colocation) => colocation.id(),
            ConstraintElement::Order(order) => order.id(),
            ConstraintElement::Ticket(ticket) => ticket.id(),
        }
    }

    /// Returns "location", "colocation", "order" or "ticket".
    pub fn kind(&self) -> &'static str {
        match self.element {
            ConstraintElement::Location(_) => "location",
            ConstraintElement::Colocation(_) => "colocation",
            ConstraintElement::Order(_) => "order",
            ConstraintElement::Ticket(_) => "ticket",
        }
    }

    /// Returns the score of a location or colocation constraint.
    ///
    /// `None` unless one valid number always applies: rules, a `<lifetime>` or the scores of sets can replace it. In crm
    /// and pcs text, 0 is unknown too, because it can stand for a placeholder.
    pub fn score(&self) -> Option<Score> {
        self.score
    }

    /// Returns the node that a location constraint names. `None` if rules or a placeholder choose the nodes.
    pub fn node(&self) -> Option<&'c str> {
        match self.element {
            ConstraintElement::Location(location) => known_name(location.node.as_ref()),
            _ => None,
        }
    }

    /// Returns the ticket that a ticket constraint names.
    pub fn ticket(&self) -> Option<&'c str> {
        match self.element {
            ConstraintElement::Ticket(ticket) => known_name(ticket.ticket.as_ref()),
            _ => None,
        }
    }
}

fn known_name<'c>(name: Option<&'c Attr<'c>>) -> Option<&'c str> {
    name.map(Attr::as_str).filter(|name| !is_unknown(name))
}

impl<'c> ConstraintElement<'c> {
    fn place(self) -> ElementSpans {
        match self {
            Self::Location(location) => location.place,
            Self::Colocation(colocation) => colocation.place,
            Self::Order(order) => order.place,
            Self::Ticket(ticket) => ticket.place,
        }
    }

    fn resource_sets(self) -> &'c [ResourceSet<'c>] {
        match self {
            Self::Location(location) => &location.resource_sets,
            Self::Colocation(colocation) => &colocation.resource_sets,
            Self::Order(order) => &order.resource_sets,
            Self::Ticket(ticket) => &ticket.resource_sets,
        }
    }

    /// Returns the references in the element's own attributes, such as `first` and `then`.
    fn references(self) -> [Option<&'c Attr<'c, IdRef>>; 2] {
        match self {
            Self::Location(location) => [location.rsc.as_ref(), None],
            Self::Colocation(colocation) => [colocation.rsc.as_ref(), colocation.with_rsc.as_ref()],
            Self::Order(order) => [order.first.as_ref(), order.then.as_ref()],
            Self::Ticket(ticket) => [ticket.rsc.as_ref(), None],
        }
    }
}

/// # Constraints: lists
impl<'c> Cluster<'c> {
    /// Returns all constraints in document order, or `None` if the input may lack some.
    ///
    /// This includes those that Pacemaker ignores, such as one that refers to a missing resource.
    pub fn constraints(&self) -> Option<Vec<ClusterConstraint<'c>>> {
        let cib = self.cib;
        let locations = cib.locations().map(ConstraintElement::Location);
        let colocations = cib.colocations().map(ConstraintElement::Colocation);
        let orders = cib.orders().map(ConstraintElement::Order);
        let tickets = cib.tickets().map(ConstraintElement::Ticket);

        let elements = locations.chain(colocations).chain(orders).chain(tickets);
        let mut constraints = self.list_constraints(elements)?;
        constraints.stable_sort_by_key(|constraint| constraint.element.place().whole);
        Some(constraints)
    }

    /// Returns the location constraints, or `None` if the input may lack some.
    pub fn locations(&self) -> Option<Vec<ClusterConstraint<'c>>> {
        self.list_constraints(self.cib.locations().map(ConstraintElement::Location))
    }

    /// Returns the colocation constraints, or `None` if the input may lack some.
    pub fn colocations(&self) -> Option<Vec<ClusterConstraint<'c>>> {
        self.list_constraints(self.cib.colocations().map(ConstraintElement::Colocation))
    }

    /// Returns the order constraints, or `None` if the input may lack some.
    pub fn orders(&self) -> Option<Vec<ClusterConstraint<'c>>> {
        self.list_constraints(self.cib.orders().map(ConstraintElement::Order))
    }

    /// Returns the ticket constraints, or `None` if the input may lack some.
    pub fn tickets(&self) -> Option<Vec<ClusterConstraint<'c>>> {
        self.list_constraints(self.cib.tickets().map(ConstraintElement::Ticket))
    }

    /// Returns the resources that a constraint refers to, with sets, tags, templates and `rsc-pattern` resolved.
    ///
    /// `None` if the input lacks one of them, may lack some that a tag, template or pattern selects, or has a pattern
    /// that cannot be evaluated.
    pub fn resources_of(&self, of: &ClusterConstraint<'c>) -> Option<Vec<&ClusterResource<'c>>> {
        self.referred_resources(of.element)
    }

    pub(super) fn referred_resources(
        &self,
        element: ConstraintElement<'c>,
    ) -> Option<Vec<&ClusterResource<'c>>> {
        if let ConstraintElement::Location(location) = element
            && let Some(pattern) = &location.rsc_pattern
        {
            let pattern = pattern.as_str();
            if !self.knows_resources() || pattern_refusal(pattern).is_some() {
                return None;
            }
            return self.matched_by(pattern);
        }

        let mut names: Vec<_> = element.references().into_iter().flatten().collect();
        for set in element.resource_sets() {
            let set = self.resource_set(set);
            // An `id-ref` that is left refers to a set that the input lacks.
            if set.id_ref.is_some() {
                return None;
            }
            names.extend(set.references.iter().filter_map(|it| it.id.as_ref()));
        }

        let mut resources = Vec::new();
        for name in names {
            let target = self.resolve_constraint_target(name.as_str())?;
            if !matches!(target, ConstraintTarget::Resource(_)) && !self.knows_resources() {
                return None;
            }
            resources.extend(target.resources());
        }
        Some(resources)
    }

    fn list_constraints(
        &self,
        elements: impl Iterator<Item = ConstraintElement<'c>>,
    ) -> Option<Vec<ClusterConstraint<'c>>> {
        if !self.knows_constraints() {
            return None;
        }
        let constraints = elements.map(|element| ClusterConstraint {
            element,
            score: self.constant_score(element),
        });
        Some(constraints.collect())
    }

    fn constant_score(&self, element: ConstraintElement<'c>) -> Option<Score> {
        let (written, lifetime) = match element {
            // Without a node, the rules have the scores.
            ConstraintElement::Location(location) if location.node.is_some() => {
                (location.score.as_ref()?, &location.lifetime)
            }
            ConstraintElement::Colocation(colocation) => {
                (colocation.score.as_ref()?, &colocation.lifetime)
            }
            _ => return None,
        };

        let mut sets = element.resource_sets().iter();
        let has_set_score = sets.any(|set| self.resource_set(set).score.is_some());
        let is_health = |name: &&str| written.as_str().eq_ignore_ascii_case(name);
        if lifetime.is_some() || has_set_score || HEALTH_SCORES.iter().any(is_health) {
            return None;
        }
        let score = written.get().ok()?;
        (!self.may_be_placeholder(score)).then_some(score)
    }

    /// Returns whether the user may have written a placeholder for this score. The translation of crm text turns
    /// `location l web $SCORE: node1` into a score of 0.
    pub(super) fn may_be_placeholder(&self, score: Score) -> bool {
        // Only translations have this gap.
        score == Score::ZERO && self.parsed.has_gap(Gap::Schema)
    }
}
