//! Finds the cluster of a baseline that each file of a run belongs to.

use std::collections::BTreeSet;

use foldhash::HashMap;

use super::Baseline;
use crate::linter::suppress::review::Review;
use crate::report::identity::Identity;

/// Returns the index of a cluster of the baseline for each file of a review.
///
/// File names decide. A cluster whose files the baseline does not name is paired only if there is no other candidate on either
/// side. Clusters with different names or nodes are never paired.
pub(super) fn pair(
    baseline: &Baseline,
    review: &Review,
    wanted: &dyn Fn(usize) -> bool,
    alias: &dyn Fn(&str) -> Option<String>,
) -> Vec<Option<usize>> {
    let unknown = Identity::default();
    let lead_of = |file: usize| review.origins.get(file).map_or(0, |it| it.lead);
    let may_be_same = |lead: usize, saved: usize| {
        let identity = review.origins.get(lead).map_or(&unknown, |it| &it.identity);
        !identity.differs_from(&baseline.clusters[saved].identity)
    };
    let mut by_name = HashMap::default();
    for (at, cluster) in baseline.clusters.iter().enumerate() {
        by_name.extend(cluster.files.iter().map(|name| (normalized(name), at)));
    }
    let files = review.report.files.iter().enumerate();
    let named = files.map(|(at, file)| {
        let find = |name: &str| by_name.get(&normalized(name)).copied();
        let saved = alias(&file.name).and_then(|name| find(&name));
        let saved = saved.or_else(|| find(&file.name));
        saved.filter(|saved| wanted(at) && may_be_same(lead_of(at), *saved))
    });
    let mut paired: Vec<_> = named.collect();

    let leads = (0..paired.len()).filter(|at| wanted(*at)).map(lead_of);
    let leads: BTreeSet<_> = leads.collect();
    // A saved report of several clusters has their paths: a cluster with another path is another one, such as a copy.
    if baseline.is_fresh || baseline.clusters.len() == 1 {
        for &lead in &leads {
            let all = 0..baseline.clusters.len();
            let saved = only(all.filter(|saved| may_be_same(lead, *saved)));
            let has_no_rival = |saved: &usize| {
                only(leads.iter().filter(|lead| may_be_same(**lead, *saved))).is_some()
            };
            if let Some(slot @ None) = paired.get_mut(lead) {
                *slot = saved.filter(has_no_rival);
            }
        }
    }
    let of_cluster = |at: usize| paired[at].or_else(|| *paired.get(lead_of(at))?);
    (0..paired.len()).map(of_cluster).collect()
}

/// Returns the item of an iterator that has exactly one.
fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

/// Removes the `./` and the repeated slashes from a path.
fn normalized(name: &str) -> Vec<String> {
    let steps = name.split(['/', '\\']).enumerate();
    let steps = steps.filter(|(at, step)| *step != "." && (*at == 0 || !step.is_empty()));
    steps.map(|(_, step)| step.to_owned()).collect()
}
