//! What the rules about unmet needs of resources have in common: which finding says it, and in which words.

use cib_model::Cluster;
use cib_model::cluster::{ClusterResource, Need, NeedOrder, NeedPlace};
use cib_model::text::quote_value;
use foldhash::{HashSet, HashSetExt as _};

use crate::context::Context;
use crate::finding::Finding;

/// What the finding about a need is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unmet {
    /// Where the resource runs.
    Place,
    /// When it starts and stops.
    Order,
}

/// The needs that the constraints do not see to. What one missing constraint leaves open is one need.
pub(crate) fn unmet<'c>(cx: &Context<'c>, what: Unmet) -> Vec<Need<'c, 'c>> {
    let cluster = cx.cluster;
    let mut said = HashSet::new();
    let needs = cx.needs();
    let unmet = needs.iter().filter(|need| first_gap(need) == Some(what));
    unmet
        .filter(|need| said.insert(ends(cluster, need).map(ClusterResource::id)))
        .cloned()
        .collect()
}

/// What is missing first.
fn first_gap(need: &Need<'_, '_>) -> Option<Unmet> {
    match (need.place, need.order) {
        (NeedPlace::Missing | NeedPlace::AnyRole(_), _) => Some(Unmet::Place),
        (NeedPlace::Ensured, NeedOrder::Ensured) => None,
        (NeedPlace::Ensured, _) => Some(Unmet::Order),
    }
}

/// The resources that a constraint between the two would name: what needs, and what provides.
pub(crate) fn ends<'v, 'c>(
    cluster: &'v Cluster<'c>,
    need: &Need<'v, 'c>,
) -> [&'v ClusterResource<'c>; 2] {
    let outermost = |it: &'v ClusterResource<'c>| {
        let outermost = cluster.outermost(it);
        cluster.resource(outermost.id()).unwrap_or(it)
    };
    let (taker, giver) = (outermost(need.taker), outermost(need.giver));
    if taker.is(giver) {
        // A group that has both: the order of its members counts.
        [taker, need.giver]
    } else {
        [taker, giver]
    }
}

/// What to say where only a promoted instance provides what is needed, and there never is one: no constraint cures that.
pub(crate) fn never_promoted(cluster: &Cluster<'_>, need: &Need<'_, '_>) -> Option<Finding> {
    if !need.is_promoted || cluster.is_promotable(need.giver) != Some(false) {
        return None;
    }
    let giver = quote_value(ends(cluster, need)[1].id());
    let finding = finding(need, "that is never promoted");
    Some(finding.help(format!("make {giver} a promotable clone")))
}

/// A finding about a need: what is needed of whom, and what is wrong with that.
pub(crate) fn finding(need: &Need<'_, '_>, but: &str) -> Finding {
    let (taker, giver) = (need.taker, need.giver);
    let message = format!(
        "{} needs {} from {}, but {but}",
        quote_value(taker.id()),
        need.title(quote_value),
        quote_value(giver.id())
    );
    let finding = Finding::of_resource(taker, taker.span(), message);
    let provides = format!("provides {}", need.title(quote_value));
    finding.related(giver.span(), provides)
}
