//! A stable sort that is compiled only once.
//!
//! The standard library compiles its whole algorithm again for each closure, about 8 KB each time. Use its methods only in hot loops.

use std::cmp::Ordering;

/// Like the methods of a slice, but sorts the indexes and then moves the items.
pub trait StableSort<T> {
    /// Like [`slice::sort_by`].
    fn stable_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Like [`slice::sort_by_key`].
    fn stable_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.stable_sort_by(|one, other| key(one).cmp(&key(other)));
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
    use super::StableSort as _;

    #[test]
    fn agrees_with_the_standard_library() {
        // All lists of up to 5 keys from 0 to 4.
        for length in 0..=5 {
            for number in 0..5_u32.pow(length) {
                let key = |digit: &u32| number / 5_u32.pow(*digit) % 5;
                let mut ours: Vec<_> = (0..length).collect();
                let mut expected = ours.clone();
                ours.stable_sort_by_key(key);
                expected.sort_by_key(key);
                assert_eq!(ours, expected);
            }
        }
    }
}
