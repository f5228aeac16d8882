//! Checks random specifications and bases with the real tools: 200 cases by default, 1000 with `CIB_FULL=1`.
//!
//! Each case takes about 0.15 seconds of CPU time. Tested with Pacemaker 2.1.5 on Debian 12.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod bases;
mod documents;
mod judge;
mod library;
mod specs;

use std::thread;

use cib_tests::sample_size::{sample_or_full, sweep_size};
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use documents::Documents;
use proptest::test_runner::{Config, RngSeed, TestRunner};

/// The number of threads. Most of the time is spent waiting for external programs.
const WORKERS: u32 = 4;

#[test]
#[ignore = "offline: needs cibadmin, crm_simulate, Pacemaker's schemas and xmllint"]
fn real_tools_accept_random_merges() {
    let tools = [
        Tool::Cibadmin,
        Tool::CrmSimulate,
        Tool::Xmllint,
        Tool::Schemas,
    ];
    if !require("merges of chance with the real tools", &tools) {
        return;
    }
    let cases = sweep_size(sample_or_full(200, 1000));
    let work = |seed| {
        let config = Config {
            // Use a fixed seed, unless `PROPTEST_RNG_SEED` sets another.
            rng_seed: match Config::default().rng_seed {
                RngSeed::Fixed(asked) => RngSeed::Fixed(asked + seed),
                RngSeed::Random => RngSeed::Fixed(seed),
            },
            cases: cases / WORKERS,
            // A random specification often conflicts with its base; only cases with a result count.
            max_global_rejects: 10 * cases,
            max_shrink_iters: 100,
            failure_persistence: None,
            ..Config::default()
        };
        let given = (specs::random_spec(), bases::base());
        let results = Documents::new();
        let judged = TestRunner::new(config).run(&given, |(wanted, recipe)| {
            judge::check_case(&wanted, recipe.as_ref(), &results)
        });
        judged.map_err(|error| error.to_string())?;
        results.check()
    };
    let wrong: Vec<_> = thread::scope(|scope| {
        let workers: Vec<_> = (0..WORKERS)
            .map(|worker| scope.spawn(move || work(u64::from(worker))))
            .collect();
        let results = workers.into_iter().map(|worker| worker.join().unwrap());
        results.filter_map(Result::err).collect()
    });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
