//! Finds the stopped service that another one waits for, through a group, a colocation or an order.

use cib_model::Span;
use cib_model::cib::Attr;
use cib_model::cluster::{ClusterResource, OrderAction, OrderKind};
use cib_model::text::quote_value;
use cib_model::value::{Id, Role, Score};
use foldhash::HashMap;

use super::{Explanation, Subject};
use crate::status::Cause;
use crate::status::forecast::Forecast;
use crate::status::snapshot::{Service, Snapshot};
use crate::status::wording::source;

/// A mandatory constraint, as seen from the resource that it restricts.
struct Dependency<'v> {
    /// The resources of which one must run, each with whether it must be promoted.
    any_of: Vec<(&'v ClusterResource<'v>, bool)>,
    /// Whether the constraint restricts only the promotion.
    is_for_promotion: bool,
    is_order: bool,
    id: &'v str,
    span: Span,
}

/// The dependencies of each resource, by its number.
pub(super) struct Dependencies<'v>(HashMap<usize, Vec<Dependency<'v>>>);

fn text<'v>(id: Option<&'v Attr<'v, Id>>) -> &'v str {
    id.map_or("", Attr::as_str)
}

impl<'v> Dependencies<'v> {
    pub(super) fn new(snapshot: &Snapshot<'v>) -> Self {
        let mut all: HashMap<usize, Vec<Dependency<'v>>> = HashMap::default();
        let colocations = snapshot.cluster.colocated_pairs().into_iter();
        for pair in colocations.filter(|it| it.score == Some(Score::INFINITY)) {
            let own = all.entry(pair.dependent.resource.number()).or_default();
            own.push(Dependency {
                any_of: vec![(
                    pair.primary.resource,
                    pair.primary.role == Some(Role::Promoted),
                )],
                is_for_promotion: pair.dependent.role == Some(Role::Promoted),
                is_order: false,
                id: text(pair.colocation.id.as_ref()),
                span: pair.colocation.place.tag,
            });
        }

        let orderings = snapshot.cluster.orderings().into_iter();
        for ordering in orderings.filter(|it| it.kind == OrderKind::Mandatory) {
            let first: Vec<_> = ordering
                .first
                .iter()
                .filter(|it| it.action.is_upward())
                .map(|it| (it.resource, it.action == OrderAction::Promote))
                .collect();
            let size = if ordering.needs_all {
                1
            } else {
                first.len().max(1)
            };

            for then in ordering.then.iter().filter(|it| it.action.is_upward()) {
                let own = all.entry(then.resource.number()).or_default();
                own.extend(first.chunks(size).map(|any_of| Dependency {
                    any_of: any_of.to_vec(),
                    is_for_promotion: then.action == OrderAction::Promote,
                    is_order: true,
                    id: text(ordering.order.id.as_ref()),
                    span: ordering.order.place.tag,
                }));
            }
        }
        Self(all)
    }

    /// Explains a service by the first of its dependencies that does not run, if there is one.
    pub(super) fn unmet(
        &self,
        snapshot: &Snapshot<'v>,
        service: &Service<'v>,
        is_for_promotion: bool,
    ) -> Option<Explanation<'v>> {
        let is_ready = |index, is_promoted| is_ready(snapshot, index, is_promoted);
        self.first_unmet(snapshot, service, is_for_promotion, &is_ready)
    }

    /// Explains a service that runs by the first of its dependencies that is about to stop, if there is one.
    pub(super) fn stopping(
        &self,
        snapshot: &Snapshot<'v>,
        forecast: &Forecast<'v>,
        service: &Service<'v>,
    ) -> Option<Explanation<'v>> {
        let stays = |index, is_promoted| !forecast.nodes_of(index, is_promoted).is_empty();
        snapshot
            .runs(service)
            .then(|| self.first_unmet(snapshot, service, false, &stays))?
    }

    fn first_unmet(
        &self,
        snapshot: &Snapshot<'v>,
        service: &Service<'v>,
        is_for_promotion: bool,
        is_ready: &dyn Fn(usize, bool) -> bool,
    ) -> Option<Explanation<'v>> {
        if let Some(explanation) = unmet_in_group(snapshot, service, is_for_promotion, |it| {
            is_ready(it, is_for_promotion)
        }) {
            return Some(explanation);
        }

        let ancestry = snapshot.ancestry(service.resource);
        let mut dependencies = ancestry.filter_map(|it| self.0.get(&it.number())).flatten();
        dependencies.find_map(|dependency| {
            if dependency.is_for_promotion != is_for_promotion {
                return None;
            }

            let missing = dependency.any_of.iter().map(|(resource, is_promoted)| {
                let mut services = snapshot.services_in(resource).into_iter();
                let missing = services.find(|it| !is_ready(*it, *is_promoted))?;
                Some((missing, *is_promoted))
            });
            let (missing, is_promoted) = *missing.collect::<Option<Vec<_>>>()?.first()?;
            // The constraint names the group, not the member that is missing.
            let group = dependency.any_of.first().filter(|(it, _)| it.is_group());
            let other =
                quote_value(group.map_or(snapshot.services[missing].id(), |(it, _)| it.id()));
            let (kind, words) = match (dependency.is_order, is_promoted) {
                (false, false) => ("colocation", format!("it must run with {other}")),
                (false, true) => (
                    "colocation",
                    format!("it must run where {other} is promoted"),
                ),
                (true, false) => ("order", format!("it waits for {other} to start")),
                (true, true) => ("order", format!("it waits for {other} to be promoted")),
            };
            let line = snapshot.line(dependency.span);
            let source = source(&format!("{kind} {}", quote_value(dependency.id)), line);
            Some(Explanation {
                line,
                ..follows(snapshot, service, missing, words + &source)
            })
        })
    }
}

fn is_ready(snapshot: &Snapshot<'_>, index: usize, is_promoted: bool) -> bool {
    let service = &snapshot.services[index];
    if is_promoted {
        snapshot.is_promoted(service)
    } else {
        snapshot.runs(service)
    }
}

fn unmet_in_group<'v>(
    snapshot: &Snapshot<'v>,
    service: &Service<'v>,
    is_for_promotion: bool,
    is_ready: impl Fn(usize) -> bool,
) -> Option<Explanation<'v>> {
    let cluster = snapshot.cluster;
    let index = snapshot.service_of(service.id())?.checked_sub(1)?;
    let group = cluster.group_order(snapshot.services[index].resource, service.resource)?;
    if is_ready(index) {
        return None;
    }

    // All members that follow the same one get the same message, so that they share a row.
    let is_unready_member = |at: usize| {
        let parent = cluster.container_of(snapshot.services[at].resource);
        parent.is_some_and(|parent| parent.is(group)) && !is_ready(at)
    };
    let has_own_cause = |at: usize| {
        let member = &snapshot.services[at];
        let is_disabled = member.primitive.and_then(|it| cluster.is_stopped(it));
        member.last_failure().is_some() || is_disabled.is_some()
    };
    let mut first = index;
    while first > 0 && !has_own_cause(first) && is_unready_member(first - 1) {
        first -= 1;
    }
    let first = &snapshot.services[first];
    let state = match (snapshot.runs(first), is_for_promotion) {
        (false, _) => "down",
        (true, true) => "not promoted",
        (true, false) => "stopping",
    };
    let message = format!(
        "needs {}, which is {state} and starts earlier in group {}",
        quote_value(first.id()),
        quote_value(group.id())
    );
    Some(follows(snapshot, service, index, message))
}

/// Explains a service by the state of the service with the index `origin`.
pub(super) fn follows<'v>(
    snapshot: &Snapshot<'v>,
    service: &Service<'v>,
    origin: usize,
    message: String,
) -> Explanation<'v> {
    let id = service.id();
    let other = snapshot.services[origin].id();
    let summary = format!("{} depends on {}", quote_value(id), quote_value(other));
    Explanation::new(Cause::Constraint, summary, message).caused_by(Subject::Service(origin))
}
