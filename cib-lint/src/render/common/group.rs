//! Recognizes findings that differ only in the names of objects, so that one is shown and the others are listed.

use std::hash::Hash;

use foldhash::HashMap;

use crate::report::ReportedFinding;

/// Merges the items that have the same key into the first of them, if there are at least `min_size`.
pub(super) fn merge_by_key<T, K: Hash + Eq>(
    items: Vec<T>,
    min_size: usize,
    key: impl Fn(&T) -> Option<K>,
    merge: impl Fn(&mut T, T),
) -> Vec<T> {
    let mut first_with = HashMap::default();
    let mut counts = vec![0; items.len()];
    let mut firsts = Vec::with_capacity(items.len());
    for (at, item) in items.iter().enumerate() {
        let first = key(item).map_or(at, |key| *first_with.entry(key).or_insert(at));
        firsts.push(first);
        counts[first] += 1;
    }

    let mut kept: Vec<Option<T>> = items.into_iter().map(Some).collect();
    for (at, first) in firsts.into_iter().enumerate() {
        if first < at
            && counts[first] >= min_size
            && let Some(item) = kept[at].take()
            && let Some(first) = &mut kept[first]
        {
            merge(first, item);
        }
    }
    kept.into_iter().flatten().collect()
}

/// Returns the names in the message of a finding.
pub(super) fn names(finding: &ReportedFinding) -> impl Iterator<Item = &str> {
    finding.message.split('`').skip(1).step_by(2)
}

/// Returns a message and the advice of its finding without some names.
pub(super) fn wording(
    message: &str,
    advice: Option<&str>,
    is_left_out: impl Fn(&str) -> bool,
) -> String {
    let parts = [message, advice.unwrap_or_default()].map(|text| text.split('`').enumerate());
    let kept = parts
        .into_iter()
        .flatten()
        .filter(|(at, part)| at % 2 == 0 || !is_left_out(part));
    kept.flat_map(|(_, part)| [part, "`"]).collect()
}
