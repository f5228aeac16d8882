//! How much the longest comparisons compare: some in every run, and all on demand.

use std::env;

/// The environment variable that, set to `1`, asks for all.
pub const FULL: &str = "CIB_FULL";

/// The environment variable that names other documents of chance; the same number makes the same ones.
pub const SEED: &str = "CIB_SEED";

/// Whether somebody asked for all.
pub fn is_full() -> bool {
    env::var_os(FULL).is_some_and(|value| value == "1")
}

/// What is compared in every run, or all.
pub fn usual_or<T>(usual: T, full: T) -> T {
    if is_full() { full } else { usual }
}

/// What documents of chance are made of.
///
/// # Panics
///
/// If [`SEED`] is no number.
#[expect(clippy::panic, reason = "this is how a test fails")]
pub fn seed() -> u64 {
    let Ok(text) = env::var(SEED) else { return 1 };
    let seed = text.parse();
    seed.unwrap_or_else(|_| panic!("{SEED} is no number: {text}"))
}
