//! A stable sort that is compiled only once, and the usual ways to put items in order.
//!
//! The standard library compiles its whole algorithm again for each closure and type, about 8 KB each time, and a B-tree
//! for each type of key and value, which is larger still. Use its sorts in hot loops, and a B-tree where the order must
//! hold between changes.

use std::cmp::Ordering;

/// Like the methods of a slice, but sorts the indexes and then moves the items.
pub trait StableSort<T> {
    /// Like [`slice::sort_by`].
    fn stable_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Like [`slice::sort_by_key`].
    fn stable_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.stable_sort_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Like [`slice::sort_by_cached_key`].
    fn stable_sort_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);

    /// Like [`slice::sort`].
    fn stable_sort(&mut self)
    where
        T: Ord,
    {
        self.stable_sort_by(T::cmp);
    }
}

impl<T> StableSort<T> for [T] {
    fn stable_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let swaps = sorting_swaps(self.len(), &mut |one, other| {
            compare(&self[one], &self[other])
        });
        for (one, other) in swaps {
            self.swap(one, other);
        }
    }

    fn stable_sort_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        if self.len() < 2 {
            return;
        }
        let keys: Vec<_> = self.iter().map(key).collect();
        let swaps = sorting_swaps(self.len(), &mut |one, other| keys[one].cmp(&keys[other]));
        for (one, other) in swaps {
            self.swap(one, other);
        }
    }
}

/// Returns the items in order, each once.
pub fn sorted_unique<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    items.stable_sort();
    items.dedup();
    items
}

/// Returns the entries of a map in the order of their keys.
pub fn in_key_order<K: Ord, V>(entries: impl IntoIterator<Item = (K, V)>) -> Vec<(K, V)> {
    let mut entries = Vec::from_iter(entries);
    entries.stable_sort_by(|(one, _), (other, _)| one.cmp(other));
    entries
}

/// Returns the values of a map in the order of their keys.
pub fn values_in_key_order<K: Ord, V>(
    entries: impl IntoIterator<Item = (K, V)>,
) -> impl Iterator<Item = V> {
    in_key_order(entries).into_iter().map(|(_, value)| value)
}

/// Collects values under keys. Yields each key once and in order, with its values as they were pushed.
#[derive(Debug)]
pub struct SortedGroups<K, V>(Vec<(K, V)>);

impl<K, V> Default for SortedGroups<K, V> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<K: Ord, V> SortedGroups<K, V> {
    /// Adds a value to the group of a key.
    pub fn push(&mut self, key: K, value: V) {
        self.0.push((key, value));
    }

    /// Returns the groups without their keys.
    pub fn into_values(self) -> impl Iterator<Item = Vec<V>> {
        self.into_iter().map(|(_, values)| values)
    }
}

impl<K: Ord, V> IntoIterator for SortedGroups<K, V> {
    type Item = (K, Vec<V>);
    type IntoIter = std::vec::IntoIter<Self::Item>;

    fn into_iter(self) -> Self::IntoIter {
        let mut groups: Vec<Self::Item> = Vec::new();
        for (key, value) in in_key_order(self.0) {
            match groups.last_mut() {
                Some((last, values)) if *last == key => values.push(value),
                _ => groups.push((key, vec![value])),
            }
        }
        groups.into_iter()
    }
}

/// Returns the swaps that sort a list, whose items `compare` takes by their index.
fn sorting_swaps(
    length: usize,
    compare: &mut dyn FnMut(usize, usize) -> Ordering,
) -> Vec<(usize, usize)> {
    let mut swaps = Vec::new();
    if (1..length).all(|at| compare(at - 1, at).is_le()) {
        return swaps;
    }

    let mut sources: Vec<_> = (0..length).collect();
    sources.sort_by(|one, other| compare(*one, *other));
    // Follow each cycle of the permutation. A position that is done becomes its own source.
    for start in 0..length {
        let mut at = start;
        loop {
            let source = std::mem::replace(&mut sources[at], at);
            if source == start {
                break;
            }
            swaps.push((at, source));
            at = source;
        }
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::{SortedGroups, StableSort as _, sorted_unique};

    #[test]
    fn groups_are_sorted_and_keep_the_order_of_their_values() {
        let mut groups = SortedGroups::default();
        for (key, value) in [("b", 3), ("a", 2), ("b", 1), ("b", 3)] {
            groups.push(key, value);
        }
        assert_eq!(
            Vec::from_iter(groups),
            [("a", vec![2]), ("b", vec![3, 1, 3])]
        );
    }

    #[test]
    fn repeated_items_appear_once() {
        assert_eq!(sorted_unique([3, 1, 3, 2, 1]), [1, 2, 3]);
    }

    #[test]
    fn agrees_with_the_standard_library() {
        // All lists of up to 5 keys from 0 to 4.
        for length in 0..=5 {
            for number in 0..5_u32.pow(length) {
                let key = |digit: &u32| number / 5_u32.pow(*digit) % 5;
                let mut ours: Vec<_> = (0..length).collect();
                let mut expected = ours.clone();
                let mut cached = ours.clone();
                ours.stable_sort_by_key(key);
                cached.stable_sort_by_cached_key(key);
                expected.sort_by_key(key);
                assert_eq!([&ours, &cached], [&expected; 2]);
            }
        }
    }
}
