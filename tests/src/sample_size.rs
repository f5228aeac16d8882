//! The sample size of the slowest comparisons: a subset by default, and everything on request.
//!
//! Only generated lists, the corpus and the rules outside the core are sampled. A list that was written by hand runs whole.

use std::env;
use std::ops::RangeInclusive;

use sha2::{Digest as _, Sha256};

/// The environment variable that requests the full comparisons if set to `1`.
pub const FULL: &str = "CIB_FULL";

/// The environment variable that makes each [`sweep`] complete if set to `1`, as it is in `.ci/full sweeps`.
pub const SWEEPS: &str = "CIB_SWEEPS";

/// The environment variable with the seed for random documents. The same seed gives the same documents.
pub const SEED: &str = "CIB_SEED";

/// Returns whether the full comparisons were requested.
pub fn is_full() -> bool {
    env::var_os(FULL).is_some_and(|value| value == "1")
}

/// Returns `usual` in a normal run, and `full` if [`FULL`] is set.
pub fn sample_or_full<T>(usual: T, full: T) -> T {
    if is_full() { full } else { usual }
}

/// Returns about one in `n` items in a normal run, and at least one. Returns all if [`FULL`] is set.
///
/// A hash of its name and the [`seed`] selects an item, so a new item does not change which others run.
pub fn one_in<T>(
    n: u64,
    items: impl IntoIterator<Item = T>,
    name: impl Fn(&T) -> String,
) -> Vec<T> {
    select(sample_or_full(n, 1), seed(), items, name)
}

/// Like [`one_in`] seven, but [`SWEEPS`] also selects all items.
pub fn sweep<T>(items: impl IntoIterator<Item = T>, name: impl Fn(&T) -> String) -> Vec<T> {
    one_in(sweep_step().into(), items, name)
}

fn select<T>(
    n: u64,
    seed: u64,
    items: impl IntoIterator<Item = T>,
    name: impl Fn(&T) -> String,
) -> Vec<T> {
    let mut drawn = Vec::new();
    for item in items {
        // The hasher of the standard library can change with each release of Rust.
        let hash = Sha256::digest(format!("{seed} {}", name(&item)));
        let number = u32::from_le_bytes([hash[0], hash[1], hash[2], hash[3]]);
        drawn.push((u64::from(number) % n, item));
    }

    // This is 0, except in a list that is too short for a sample.
    let lowest = drawn.iter().map(|(remainder, _)| *remainder).min();
    drawn.retain(|(remainder, _)| Some(*remainder) == lowest);
    drawn.into_iter().map(|(_, item)| item).collect()
}

/// Returns every `n`-th item in a normal run, and all if [`FULL`] is set. This is for the inner of two lists: `n`
/// consecutive values of `turn` cover all items, so each runs, but not in every combination.
pub fn in_turn<T>(
    n: usize,
    turn: usize,
    items: impl IntoIterator<Item = T>,
) -> impl Iterator<Item = T> {
    let n = sample_or_full(n, 1);
    items.into_iter().skip(turn % n).step_by(n)
}

/// Like [`sweep`], for the number of cases of a property test.
pub fn sweep_size(all: u32) -> u32 {
    all.div_ceil(sweep_step().into())
}

fn sweep_step() -> u8 {
    let is_complete = is_full() || env::var_os(SWEEPS).is_some_and(|value| value == "1");
    // A prime, so that a sweep of another sample is again a seventh of it.
    if is_complete { 1 } else { 7 }
}

/// Returns the seed for random documents, which defaults to 1.
///
/// # Panics
///
/// If [`SEED`] is not a number.
pub fn seed() -> u64 {
    let Ok(text) = env::var(SEED) else { return 1 };
    let seed = text.parse();
    seed.unwrap_or_else(|_| panic!("{SEED} is no number: {text}"))
}

/// Returns the numbers of the random clusters to test: `0..usual`, or those in `CIB_CLUSTERS`.
///
/// # Panics
///
/// If `CIB_CLUSTERS` is not a list such as `29,100-150`.
pub fn cluster_numbers(usual: u64) -> Vec<u64> {
    let Ok(wanted) = env::var("CIB_CLUSTERS") else {
        return (0..usual).collect();
    };
    let range = |part: &str| -> Option<RangeInclusive<u64>> {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        Some(first.parse().ok()?..=last.parse().ok()?)
    };
    let ranges = wanted
        .split(',')
        .map(|part| range(part).unwrap_or_else(|| panic!("CIB_CLUSTERS has no numbers: {part}")));
    ranges.flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::select;

    #[test]
    fn new_item_does_not_shift_sample() {
        let before = select(7, 1, 1..700, u32::to_string);
        let mut after = select(7, 1, 0..700, u32::to_string);
        after.retain(|item| *item != 0);
        assert_eq!(before, after);
        assert!((70..130).contains(&before.len()), "{before:?}");
    }

    #[test]
    fn seed_changes_sample() {
        assert_ne!(
            select(7, 1, 0..70, u32::to_string),
            select(7, 2, 0..70, u32::to_string)
        );
    }

    #[test]
    fn short_list_has_sample() {
        assert_eq!(select(1000, 1, [5], u32::to_string), [5]);
    }
}
