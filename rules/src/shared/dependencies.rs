//! Helpers for the rules about dependencies between resources that no constraint enforces.

use cib_model::Cluster;
use cib_model::analysis::{Need, NeedOrder, NeedPlace};
use cib_model::cluster::ClusterResource;
use cib_model::text::quote_value;
use foldhash::{HashSet, HashSetExt as _};

use crate::assumptions::lower_for_copy;
use crate::context::Context;
use crate::finding::Finding;
use crate::severity::Severity;
use crate::shared::constraints::Dependency;

/// The aspect of a dependency that no constraint enforces.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MissingConstraint {
    /// The resources may run on different nodes.
    Colocation,
    /// The resources may start or stop in the wrong order.
    Order,
}

/// Returns the dependencies that lack this kind of constraint. Those that one constraint would fix are returned once.
pub(crate) fn unmet_needs<'c>(cx: &Context<'c>, what: MissingConstraint) -> Vec<Need<'c, 'c>> {
    let cluster = cx.cluster;
    let mut seen = HashSet::new();
    let needs = cx.needs();
    let unmet = needs
        .iter()
        .filter(|need| missing_constraint_kind(need) == Some(what));
    unmet
        .filter(|need| seen.insert(constraint_ends(cluster, need).map(ClusterResource::id)))
        .cloned()
        .collect()
}

/// Returns the constraint that a dependency lacks. A missing colocation takes precedence over a missing order.
fn missing_constraint_kind(need: &Need<'_, '_>) -> Option<MissingConstraint> {
    match (need.place, need.order) {
        (NeedPlace::Missing | NeedPlace::AnyRole(_), _) => Some(MissingConstraint::Colocation),
        (NeedPlace::Ensured, NeedOrder::Ensured) => None,
        (NeedPlace::Ensured, _) => Some(MissingConstraint::Order),
    }
}

/// Returns the resources that a constraint for this dependency would name: the dependent, then the provider.
pub(crate) fn constraint_ends<'v, 'c>(
    cluster: &'v Cluster<'c>,
    need: &Need<'v, 'c>,
) -> [&'v ClusterResource<'c>; 2] {
    let outermost = |resource: &'v ClusterResource<'c>| {
        let outermost = cluster.outermost(resource);
        cluster.resource(outermost.id()).unwrap_or(resource)
    };
    let dependent = outermost(need.dependent);
    let provider = outermost(need.provider);
    if dependent.is(provider) {
        // Both are in one group, where the order of the members matters.
        [dependent, need.provider]
    } else {
        [dependent, provider]
    }
}

/// Returns what a new constraint for a need connects. `None` if both resources are in one group or clone.
pub(crate) fn dependency<'d, 'c>(
    cluster: &'d Cluster<'c>,
    need: &Need<'d, 'c>,
) -> Option<Dependency<'d, 'c>> {
    let dependent = need.dependent;
    let provider = need.provider;
    let is_apart = !cluster
        .outermost(dependent)
        .is(&cluster.outermost(provider));
    is_apart.then_some(Dependency {
        cluster,
        dependent,
        provider,
        is_promoted: need.is_promoted,
    })
}

/// Returns a finding if the dependency needs a promoted instance, but the provider is not promotable. No constraint can
/// fix that.
pub(crate) fn never_promoted_finding(
    cluster: &Cluster<'_>,
    need: &Need<'_, '_>,
) -> Option<Finding> {
    if !need.is_promoted || cluster.is_promotable(need.provider) != Some(false) {
        return None;
    }
    let provider = quote_value(constraint_ends(cluster, need)[1].id());
    let finding = finding(
        need,
        &format!("{} is never promoted", quote_value(need.provider.id())),
    );
    Some(finding.help(format!("make {provider} a promotable clone")))
}

/// Creates a finding with the message "`a` needs ... from `b`, but `problem`".
pub(crate) fn finding(need: &Need<'_, '_>, problem: &str) -> Finding {
    let dependent = need.dependent;
    let provider = need.provider;
    let message = format!(
        "{} needs {} from {}, but {problem}",
        quote_value(dependent.id()),
        need.title(quote_value),
        quote_value(provider.id())
    );
    let finding =
        Finding::for_resource(dependent, dependent.span(), message).involves([provider.id()]);
    let label = format!("provides {}", need.title(quote_value));
    finding.related(provider.span(), label)
}

/// Lowers the severity of a finding about a dependency if it relies on a copied agent.
pub(crate) fn lower_for_copies<'c>(
    cluster: &Cluster<'c>,
    need: &Need<'_, 'c>,
    finding: Finding,
) -> Finding {
    let mut ends = [need.provider, need.dependent]
        .into_iter()
        .filter_map(|it| cluster.resolved(it));
    match ends.find(|it| it.copied_agent().is_some()) {
        Some(copy) => lower_for_copy(finding, copy, Severity::Warning),
        None => finding,
    }
}

/// Returns the severity of a finding that relies on the kinds of two resources.
pub(crate) fn severity_by_kind(is_likely: bool) -> Severity {
    if is_likely {
        Severity::Warning
    } else {
        Severity::Info
    }
}

/// Returns the quoted id of the top-level resource that contains a primitive, which is what a constraint names.
pub(crate) fn top_level_id<'c>(cluster: &Cluster<'c>, of: &ClusterResource<'c>) -> String {
    quote_value(cluster.outermost(of).id())
}
