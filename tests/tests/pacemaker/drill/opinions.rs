//! What the drill calls known has to be right with the promotion scores of real agents too.

use cib_model::drill::{Drill, InstanceRole};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::sample_size::{seed, usual_or};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::prepared::without_status;
use super::simulation::Simulation;
use super::{RIGHT, Tally, clusters, now, numbers};

/// For the promoted instance and for others: of `SAPHana`, `drbd`, `pgsql` and `pgsqlms`.
const REAL: [(i64, i64); 4] = [(150, 100), (10_000, 10_000), (1_000, 100), (1_001, 1_000)];

#[test]
fn what_is_known_does_not_depend_on_promotion_scores() {
    let what = "the promotion scores of real agents";
    if !require(what, &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return;
    }
    let mut tally = Tally::default();
    for (number, scores) in numbers(usual_or(12, 80))
        .into_iter()
        .zip(REAL.iter().cycle())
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
        let cluster = Cluster::new(&parsed, None);
        let drill = Drill::at(&cluster, now(), 0);
        for event in drill.events().iter().skip(1) {
            if drill.play(event).known().is_err() {
                tally.events += 1;
            } else if let Some(expected) = simulation.after(event) {
                tally.compare(source.name(), &drill, event, &expected);
            }
        }
    }
    // Each of these clusters has a promoted instance, and most have several that could replace it.
    tally.judge_by(what, 60, RIGHT);
}
