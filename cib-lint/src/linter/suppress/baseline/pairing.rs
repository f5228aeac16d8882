//! Finds the cluster of a baseline that each file of a run belongs to.

use std::collections::BTreeSet;

use foldhash::HashMap;

use super::Baseline;
use crate::linter::review::Review;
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
    let main_file_of = |file: usize| review.origins.get(file).map_or(0, |it| it.main_file);
    let may_be_same = |main_file: usize, saved_index: usize| {
        let identity = review
            .origins
            .get(main_file)
            .map_or(&unknown, |it| &it.identity);
        !identity.differs_from(&baseline.clusters[saved_index].identity)
    };

    let mut by_name = HashMap::default();
    for (at, cluster) in baseline.clusters.iter().enumerate() {
        by_name.extend(cluster.files.iter().map(|name| (normalized(name), at)));
    }

    let files = review.report.files.iter().enumerate();
    let named = files.map(|(at, file)| {
        let find = |name: &str| by_name.get(&normalized(name)).copied();
        let saved_index = alias(&file.name).and_then(|name| find(&name));
        let saved_index = saved_index.or_else(|| find(&file.name));
        saved_index.filter(|saved_index| wanted(at) && may_be_same(main_file_of(at), *saved_index))
    });
    let mut paired: Vec<_> = named.collect();

    let main_files: BTreeSet<_> = (0..paired.len())
        .filter(|at| wanted(*at))
        .map(main_file_of)
        .collect();
    // A saved report of several clusters records their paths. A cluster at another path is a different one, such as a
    // copy.
    if baseline.is_fresh || baseline.clusters.len() == 1 {
        for &main_file in &main_files {
            let all = 0..baseline.clusters.len();
            let saved_index =
                single_item(all.filter(|saved_index| may_be_same(main_file, *saved_index)));
            let has_no_rival = |saved_index: &usize| {
                single_item(
                    main_files
                        .iter()
                        .filter(|main_file| may_be_same(**main_file, *saved_index)),
                )
                .is_some()
            };
            if let Some(slot @ None) = paired.get_mut(main_file) {
                *slot = saved_index.filter(has_no_rival);
            }
        }
    }
    let of_cluster = |at: usize| paired[at].or_else(|| *paired.get(main_file_of(at))?);
    (0..paired.len()).map(of_cluster).collect()
}

/// Returns the item of an iterator that has exactly one.
fn single_item<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

/// Splits a path into its components, ignoring `./` and repeated slashes.
fn normalized(name: &str) -> Vec<String> {
    let steps = name
        .split(['/', '\\'])
        .enumerate()
        .filter(|(at, step)| *step != "." && (*at == 0 || !step.is_empty()));
    steps.map(|(_, step)| step.to_owned()).collect()
}
