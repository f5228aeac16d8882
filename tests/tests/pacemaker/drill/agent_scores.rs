//! Results that the drill reports as known must also be correct with the promotion scores of real agents.

use cib_model::drill::{Drill, InstanceRole};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::prepared::{release, without_status};
use super::simulation::Simulation;
use super::{Tally, cluster_numbers, clusters, now};

/// The scores for the promoted and the other instances from `SAPHana`, `drbd`, `pgsql` and `pgsqlms`.
const REAL_AGENT_SCORES: [(i64, i64); 4] =
    [(150, 100), (10_000, 10_000), (1_000, 100), (1_001, 1_000)];

#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn known_results_do_not_depend_on_promotion_scores() {
    let what = "the promotion scores of real agents";
    if !require(what, &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return;
    }
    let mut tally = Tally::default();
    for (number, scores) in cluster_numbers(sample_or_full(12, 80))
        .into_iter()
        .zip(REAL_AGENT_SCORES.iter().cycle())
    {
        let cib = clusters::cluster(seed() * 1_000_000 + number, &clusters::ALL);
        let cib = without_status(&cib).unwrap();
        let promotes =
            |it: &Simulation| it.started().iter().any(|it| it.3 == InstanceRole::Promoted);
        let simulation = Simulation::start(&cib).filter(promotes);
        let Some(simulation) = simulation.and_then(|it| it.with_scores(*scores)) else {
            continue;
        };
        let source = SourceFile::new(format!("cluster {number} with {scores:?}"), cib);
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(release()));
        let drill = Drill::at(&cluster, now(), 0);
        for event in drill.events().iter().skip(1) {
            if drill.simulate(event).known().is_err() {
                tally.events += 1;
            } else if let Some(expected) = simulation.after(event) {
                tally.compare(source.name(), &drill, event, &expected);
            }
        }
    }
    // Each of these clusters has a promoted instance, and most have several that could replace it.
    tally.check(what, 60, &[]);
}
