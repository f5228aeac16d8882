//! Resolves the sets, tags and templates of order constraints.

use crate::cib::gap::hides_set_order;
use crate::cib::{Attr, Order, ResourceSet};
use crate::cluster::{Cluster, ClusterResource};
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::value::{Boolean, IdRef, Scalar as _, Score};

/// An action that an order constraint can refer to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the names are those of the actions")]
pub enum OrderAction {
    Demote,
    Stop,
    Start,
    Promote,
}

impl std::fmt::Display for OrderAction {
    /// Writes Pacemaker's name of the action, such as `start`.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Demote => "demote",
            Self::Stop => "stop",
            Self::Start => "start",
            Self::Promote => "promote",
        })
    }
}

impl OrderAction {
    /// Parses an action name such as `start`.
    fn read(name: &str) -> Option<Self> {
        match name {
            "start" => Some(Self::Start),
            "stop" => Some(Self::Stop),
            "promote" => Some(Self::Promote),
            "demote" => Some(Self::Demote),
            _ => None,
        }
    }

    /// Returns the opposite action, which a symmetrical order uses in reverse (`lib/pacemaker/pcmk_sched_ordering.c`).
    #[must_use]
    fn inverse(self) -> Self {
        match self {
            Self::Start => Self::Stop,
            Self::Stop => Self::Start,
            Self::Promote => Self::Demote,
            Self::Demote => Self::Promote,
        }
    }

    /// Returns `true` for `start` and `promote`.
    pub fn is_upward(self) -> bool {
        matches!(self, Self::Start | Self::Promote)
    }

    /// Returns whether the action applies only to promotable clones.
    pub fn needs_promotion(self) -> bool {
        matches!(self, Self::Promote | Self::Demote)
    }

    /// Returns the action as a verb phrase for messages, such as "is promoted".
    pub fn verb(self) -> &'static str {
        match self {
            Self::Start => "starts",
            Self::Stop => "stops",
            Self::Promote => "is promoted",
            Self::Demote => "is demoted",
        }
    }
}

/// The `kind` of an order constraint.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum OrderKind {
    /// The second action runs only after the first.
    Mandatory,
    /// The order applies only if both actions are scheduled.
    Optional,
    /// The actions must not run at the same time. The scheduler still orders them as listed.
    Serialize,
}

/// A resource reference in an order constraint, with its action.
#[derive(Debug, Clone, Copy)]
pub(crate) struct OrderedName<'c> {
    /// The id of a resource, tag or template, as written.
    pub name: &'c Attr<'c, IdRef>,
    /// The action.
    pub action: OrderAction,
    /// The span of the action, or `None` if the default applies.
    pub action_span: Option<Span>,
}

/// An action of one resource, resolved from an order constraint.
#[derive(Debug, Clone, Copy)]
pub struct OrderedAction<'v, 'c> {
    /// The resource.
    pub resource: &'v ClusterResource<'c>,
    /// The action.
    pub action: OrderAction,
    /// The span of the reference to the resource: its own id, or that of a template or tag.
    pub named: Span,
    /// The span of the action, or of the reference if the action is the default.
    pub said: Span,
}

impl OrderedAction<'_, '_> {
    fn key(&self) -> (usize, OrderAction) {
        (self.resource.at, self.action)
    }
}

/// One step of an order constraint: the actions in `first` run before every action in `then`.
#[derive(Debug, Clone)]
pub struct Ordering<'v, 'c> {
    /// The order constraint.
    pub order: &'c Order<'c>,
    /// The kind that applies to this step. A resource set can override the constraint's kind.
    pub kind: OrderKind,
    /// Whether `then` waits for all actions in `first`, rather than for any one.
    pub needs_all: bool,
    /// The actions that run first.
    pub first: Vec<OrderedAction<'v, 'c>>,
    /// The actions that wait for `first`.
    pub then: Vec<OrderedAction<'v, 'c>>,
    /// Whether this is the implicit reverse step of a symmetrical order.
    pub is_inverse: bool,
}

impl<'v, 'c> Ordering<'v, 'c> {
    /// Returns the first and the second action if each side has exactly one.
    pub fn pair(&self) -> Option<(OrderedAction<'v, 'c>, OrderedAction<'v, 'c>)> {
        match (&self.first[..], &self.then[..]) {
            ([first], [then]) if self.needs_all => Some((*first, *then)),
            _ => None,
        }
    }

    /// Finds an action that is ordered before itself, which the scheduler does not survive. Returns its entries in
    /// `first` and in `then`.
    pub fn with_itself(&self) -> Option<(OrderedAction<'v, 'c>, OrderedAction<'v, 'c>)> {
        if !self.needs_all {
            return None;
        }
        let first: HashMap<_, _> = self.first.iter().map(|it| (it.key(), it)).collect();
        let same = |then: &OrderedAction<'v, 'c>| Some((**first.get(&then.key())?, *then));
        self.then.iter().find_map(same)
    }
}

impl Order<'_> {
    /// Returns the effective kind of the order. An unknown `kind` means mandatory, as does any score other than 0.
    pub fn binding(&self) -> OrderKind {
        let by_score = || {
            let zero = self.score.as_ref()?.get() == Ok(Score::ZERO);
            zero.then_some(OrderKind::Optional)
        };
        let kind = self.kind.as_ref().map(|kind| parse_kind(kind.as_str()));
        kind.or_else(by_score).unwrap_or(OrderKind::Mandatory)
    }

    /// Returns whether the order also applies to the opposite actions, in reverse.
    pub(crate) fn has_inverse(&self, kind: OrderKind) -> bool {
        kind != OrderKind::Serialize && self.is_symmetrical()
    }

    /// Returns whether `symmetrical` is true or unset.
    pub(crate) fn is_symmetrical(&self) -> bool {
        let symmetrical = self.symmetrical.as_ref();
        symmetrical.is_none_or(|it| it.get() == Ok(true))
    }

    /// Returns whether the order always applies, because it has no `<lifetime>`.
    fn is_permanent(&self) -> bool {
        self.lifetime.is_none()
    }
}

fn parse_kind(text: &str) -> OrderKind {
    match text {
        "Optional" => OrderKind::Optional,
        "Serialize" => OrderKind::Serialize,
        _ => OrderKind::Mandatory,
    }
}

/// A resource set of an order constraint, resolved to actions.
struct OrderSet<'v, 'c> {
    kind: OrderKind,
    is_sequential: bool,
    /// Whether the next set waits for all actions of this set, rather than for any one.
    needs_all: bool,
    actions: Vec<OrderedAction<'v, 'c>>,
}

impl<'v, 'c> OrderSet<'v, 'c> {
    /// Returns the actions that the next set waits for.
    fn last_actions(&self) -> &[OrderedAction<'v, 'c>] {
        match self.actions.last() {
            Some(last) if self.is_sequential => std::slice::from_ref(last),
            _ => &self.actions,
        }
    }

    /// Returns the actions that wait for the previous set.
    fn first_actions(&self) -> &[OrderedAction<'v, 'c>] {
        match self.actions.first() {
            Some(first) if self.is_sequential => std::slice::from_ref(first),
            _ => &self.actions,
        }
    }
}

/// # Constraints: orders
impl<'c> Cluster<'c> {
    /// Returns the resource references of an order constraint with their actions, in document order.
    pub(crate) fn ordered_names(&self, order: &'c Order<'c>) -> Vec<OrderedName<'c>> {
        let mut names = Vec::new();
        if order.resource_sets.is_empty() {
            let read = |attr: &'c Option<Attr<'c>>| {
                let attr = attr.as_ref()?;
                Some((OrderAction::read(attr.as_str())?, attr.span()))
            };
            let first = read(&order.first_action);
            // `then-action` defaults to `first-action`.
            let then = read(&order.then_action);
            let default = first.map_or(OrderAction::Start, |(action, _)| action);

            for (name, action) in [(&order.first, first), (&order.then, then)] {
                names.extend(name.as_ref().map(|name| OrderedName {
                    name,
                    action: action.map_or(default, |(action, _)| action),
                    action_span: action.map(|(_, span)| span),
                }));
            }
        }

        for set in &order.resource_sets {
            names.extend(ordered_names_in_set(self.resource_set(set)));
        }
        names
    }

    /// Resolves the `id-ref` of a constraint's resource set. Returns the set itself if it has none.
    pub fn resource_set(&self, set: &'c ResourceSet<'c>) -> &'c ResourceSet<'c> {
        self.references.resource_set(set)
    }

    /// Returns the steps of all order constraints in document order, with sets, tags and templates resolved.
    ///
    /// Orders are skipped if they have a `<lifetime>`, or refer to a missing resource or to one inside a clone or
    /// bundle.
    pub fn orderings(&self) -> Vec<Ordering<'_, 'c>> {
        let orders = self.cib.orders().filter(|order| order.is_permanent());
        orders
            .flat_map(|order| self.orderings_of(order).unwrap_or_default())
            .collect()
    }

    /// Returns the steps of one order constraint, or `None` if its references cannot be resolved.
    pub fn orderings_of(&self, order: &'c Order<'c>) -> Option<Vec<Ordering<'_, 'c>>> {
        let mut orderings = OrderingsBuilder {
            order,
            all: Vec::new(),
        };
        if order.resource_sets.is_empty() {
            let names = self.ordered_names(order);
            let [first, then] = &names[..] else {
                return None;
            };

            // A template or tag acts like a non-sequential set of its resources.
            let [first, then] =
                [self.resolve_actions(first)?, self.resolve_actions(then)?].map(|actions| {
                    OrderSet {
                        kind: order.binding(),
                        is_sequential: false,
                        needs_all: true,
                        actions,
                    }
                });
            orderings.add_within_set(&first);
            orderings.add_within_set(&then);
            orderings.add_between_sets(&first, &then);
            return Some(orderings.all);
        }

        let mut before: Option<OrderSet<'_, 'c>> = None;
        for set in &order.resource_sets {
            let set = self.resolved_order_set(order, self.resource_set(set))?;
            orderings.add_within_set(&set);
            if let Some(before) = &before {
                orderings.add_between_sets(before, &set);
            }
            before = Some(set);
        }
        Some(orderings.all)
    }

    fn resolved_order_set(
        &self,
        order: &'c Order<'c>,
        set: &'c ResourceSet<'c>,
    ) -> Option<OrderSet<'_, 'c>> {
        let mut actions = Vec::new();
        for name in ordered_names_in_set(set) {
            actions.extend(self.resolve_actions(&name)?);
        }

        let kind = set.kind.as_ref().map(|kind| parse_kind(kind.as_str()));
        let is_sequential = set.sequential.as_ref();
        // An order that pcs may have invented must not cause a finding.
        let ids = set
            .references
            .iter()
            .map(|member| member.id.as_ref().map(Attr::as_str));
        let is_order_known = !hides_set_order(self.parsed) || !ids.is_sorted();
        let needs_all = set.require_all.as_ref();
        Some(OrderSet {
            kind: kind.unwrap_or_else(|| order.binding()),
            is_sequential: is_order_known && is_sequential.is_none_or(|it| it.get() == Ok(true)),
            needs_all: needs_all.is_none_or(|it| it.get() == Ok(true)),
            actions,
        })
    }

    /// Resolves a reference to the actions of its resources.
    ///
    /// Returns `None` for a resource inside a clone or bundle. Such an instance has a different name if it never ran,
    /// so the effect of the order varies (tested with `crm_simulate`).
    fn resolve_actions(&self, name: &OrderedName<'c>) -> Option<Vec<OrderedAction<'_, 'c>>> {
        let target = self.resolve_constraint_target(name.name.as_str())?;
        let actions: Vec<_> = target
            .resources()
            .iter()
            .map(|resource| OrderedAction {
                resource,
                action: name.action,
                named: name.name.span(),
                said: name.action_span.unwrap_or(name.name.span()),
            })
            .collect();
        let is_whole = |it: &OrderedAction<'_, 'c>| !self.is_instance(it.resource);
        actions.iter().all(is_whole).then_some(actions)
    }

    /// Returns the ordered group that contains both resources and starts `first` before `then`.
    pub fn group_order(
        &self,
        first: &ClusterResource<'c>,
        then: &ClusterResource<'c>,
    ) -> Option<&ClusterResource<'c>> {
        let group = self.container_of(first)?;
        let is_common = self.container_of(then).is_some_and(|it| it.is(group));
        (is_common && first.at < then.at && is_ordered(self, group)).then_some(group)
    }
}

fn ordered_names_in_set<'c>(set: &'c ResourceSet<'c>) -> impl Iterator<Item = OrderedName<'c>> {
    let action = set.action.as_ref();
    let read = action.and_then(|action| OrderAction::read(action.as_str()));
    let names = set.references.iter().filter_map(|it| it.id.as_ref());
    names.map(move |name| OrderedName {
        name,
        action: read.unwrap_or(OrderAction::Start),
        action_span: action.map(Attr::span),
    })
}

/// Collects the steps of one order constraint.
struct OrderingsBuilder<'v, 'c> {
    order: &'c Order<'c>,
    all: Vec<Ordering<'v, 'c>>,
}

impl<'v, 'c> OrderingsBuilder<'v, 'c> {
    /// Orders the members of one set. A `Serialize` set is ordered even if it is not `sequential`.
    fn add_within_set(&mut self, set: &OrderSet<'v, 'c>) {
        if !set.is_sequential && set.kind != OrderKind::Serialize {
            return;
        }
        for pair in set.actions.windows(2) {
            if let [first, then] = pair {
                self.add(set.kind, &[*first], &[*then]);
            }
        }
    }

    fn add_between_sets(&mut self, before: &OrderSet<'v, 'c>, set: &OrderSet<'v, 'c>) {
        let kind = self.order.binding();
        let is_upward = before.actions.iter().any(|it| it.action.is_upward());
        if before.needs_all || !is_upward {
            self.add(kind, before.last_actions(), set.first_actions());
        } else {
            // With `require-all="false"`, the next set waits for any member. The reverse order still waits for all.
            self.push(kind, false, &before.actions, &set.actions);
            if self.order.has_inverse(kind) {
                self.push_inverse(kind, before.last_actions(), set.first_actions());
            }
        }
    }

    /// Adds a step, and its reverse step if the order is symmetrical.
    fn add(
        &mut self,
        kind: OrderKind,
        first: &[OrderedAction<'v, 'c>],
        then: &[OrderedAction<'v, 'c>],
    ) {
        self.push(kind, true, first, then);
        if self.order.has_inverse(kind) {
            self.push_inverse(kind, first, then);
        }
    }

    fn push(
        &mut self,
        kind: OrderKind,
        needs_all: bool,
        first: &[OrderedAction<'v, 'c>],
        then: &[OrderedAction<'v, 'c>],
    ) {
        if !first.is_empty() && !then.is_empty() {
            self.all.push(Ordering {
                order: self.order,
                kind,
                needs_all,
                first: first.to_vec(),
                then: then.to_vec(),
                is_inverse: false,
            });
        }
    }

    fn push_inverse(
        &mut self,
        kind: OrderKind,
        first: &[OrderedAction<'v, 'c>],
        then: &[OrderedAction<'v, 'c>],
    ) {
        let inverse = |side: &[OrderedAction<'v, 'c>]| -> Vec<_> {
            let inverse = side.iter().map(|ordered| OrderedAction {
                action: ordered.action.inverse(),
                ..*ordered
            });
            inverse.collect()
        };
        self.push(kind, true, &inverse(then), &inverse(first));
        if let Some(last) = self.all.last_mut() {
            last.is_inverse = true;
        }
    }
}

/// Returns whether the members of a group start in sequence. A conditional or invalid `ordered` counts as false.
pub(crate) fn is_ordered(cluster: &Cluster<'_>, group: &ClusterResource<'_>) -> bool {
    let setting = cluster.meta_of(group, "ordered");
    setting.is_none_or(|it| !it.conditional && Boolean::read(it.value.as_str()) == Ok(true))
}
