//! Groups items by key, in insertion order.

use std::hash::Hash;

use foldhash::HashMap;

/// Returns each key with its items. The groups are in the order of their first item, and none is empty.
pub(super) fn group_by<T, K: Clone + Eq + Hash>(
    items: impl IntoIterator<Item = T>,
    key: impl Fn(&T) -> K,
) -> Vec<(K, Vec<T>)> {
    let mut groups: Vec<(K, Vec<T>)> = Vec::new();
    let mut index = HashMap::default();
    for item in items {
        let key = key(&item);
        let at = *index.entry(key.clone()).or_insert(groups.len());
        match groups.get_mut(at) {
            Some((_, items)) => items.push(item),
            None => groups.push((key, vec![item])),
        }
    }
    groups
}
