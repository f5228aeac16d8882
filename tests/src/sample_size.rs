//! The sample size of the slowest comparisons: a subset by default, and everything on request.

use std::env;
use std::ops::RangeInclusive;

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

/// Returns one of each `n` items in a normal run, and all items if [`FULL`] is set. Calls with `n` consecutive values of `turn`
/// cover all items.
pub fn one_in<T>(
    n: usize,
    turn: usize,
    items: impl IntoIterator<Item = T>,
) -> impl Iterator<Item = T> {
    let n = sample_or_full(n, 1);
    items.into_iter().skip(turn % n).step_by(n)
}

/// Returns all items if [`SWEEPS`] or [`FULL`] is set. Otherwise returns every seventh, and at least one, from a start that
/// the [`seed`] selects.
pub fn sweep<T>(items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let items: Vec<_> = items.into_iter().collect();
    let step = items.len().clamp(1, sweep_step().into());
    one_in(step, usize::try_from(seed()).unwrap_or_default(), items)
}

/// Like [`sweep`], for the number of cases of a property test.
pub fn sweep_size(all: u32) -> u32 {
    all.div_ceil(sweep_step().into())
}

fn sweep_step() -> u8 {
    let is_complete = is_full() || env::var_os(SWEEPS).is_some_and(|value| value == "1");
    // A prime, so that a sample of combinations has each value of the inner list.
    if is_complete { 1 } else { 7 }
}

/// Returns the seed for random documents, which defaults to 1.
///
/// # Panics
///
/// If [`SEED`] is not a number.
#[expect(clippy::panic, reason = "this is how a test fails")]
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
#[expect(clippy::panic, reason = "this is how a test fails")]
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
