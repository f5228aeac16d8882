//! Compares the drill with `crm_simulate`: the placement and the actions after a cluster starts, and after each failure.
//!
//! `tests/accuracy.md` has the figures, and [`known`] the cases that differ.
//!
//! Each run tests a few random clusters, and real ones if a corpus is given. `CIB_FULL=1` tests 5,000, and `CIB_SEED`
//! selects different ones. Each difference names its cluster: `CIB_CLUSTERS=29,100-150` runs only those, to reproduce
//! one or to split the work over several processes.

mod actions;
mod agent_scores;
mod agents;
pub(crate) mod clusters;
mod hypervisors;
mod known;
mod management;
pub(crate) mod prepared;
mod releases;
mod scores;
mod settings;
mod simulation;
mod transition;
mod verdicts;

use std::collections::BTreeMap;
use std::time::SystemTime;

use cib_model::drill::{Drill, Event, NodeScore, Placement};
use cib_model::value::{DateTime, Version};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::corpus;
use cib_tests::differences::{Differences, Known};
use cib_tests::sample_size::{cluster_numbers, is_full, one_in, sample_or_full, seed};
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;
use prepared::{release, with_status, without_status};
use scores::Scores;
use simulation::{Entry, Simulation};

/// The minimum percentage of events whose result the drill must know.
const MIN_KNOWN_PERCENT: usize = 85;
/// Pacemaker's highest score.
const INFINITY: i32 = 1_000_000;

/// The comparison results for many events.
#[derive(Default)]
struct Tally {
    events: usize,
    known: usize,
    right: usize,
    /// The number of events that are unknown because promotion scores decide. `open_right` counts those that the
    /// assumed scores get right.
    open: usize,
    open_right: usize,
    /// The number of events whose actions were compared, and of those that have the same.
    planned: usize,
    planned_right: usize,
    differences: Differences,
}

impl Tally {
    /// Compares the wanted events for a cluster without status. Skips clusters in which nothing starts.
    fn add(&mut self, name: &str, cib: &str, is_wanted: fn(&Event<'_>) -> bool) {
        let Some(simulation) = Simulation::start(cib) else {
            return;
        };
        let started = simulation.started();
        if started.iter().all(|(_, _, node, _)| node.is_none()) {
            return;
        }
        let source = SourceFile::new(name, cib);
        let Ok(parsed) = parse(&source) else { return };
        let cluster = Cluster::new(&parsed, Some(release()));
        let drill = Drill::at(&cluster, now(), 0);
        if is_wanted(&Event::Start) {
            self.compare(name, &drill, &Event::Start, started);
            self.compare_actions(name, &drill, &Event::Start, &simulation);
        }
        let events = drill.events().into_iter().skip(1);
        let events = events.filter(is_wanted).flat_map(|event| {
            let variants = drill.simulate(&event).variants;
            std::iter::once(event).chain(variants)
        });
        for event in events {
            if let Some(expected) = simulation.after(&event) {
                self.compare(name, &drill, &event, &expected);
                self.compare_actions(name, &drill, &event, &simulation);
            }
        }
    }

    /// Compares the starts, stops, promotions, demotions and fencing of the event that was simulated last.
    fn compare_actions<'v>(
        &mut self,
        name: &str,
        drill: &Drill<'v, '_>,
        event: &Event<'v>,
        simulation: &Simulation,
    ) {
        let (Ok(plan), Some(expected)) = (drill.plan_after(event), simulation.actions(event))
        else {
            return;
        };
        let difference = actions::difference(&actions::of_plan(&plan), &expected);
        self.planned += 1;
        self.planned_right += usize::from(difference.is_none());
        self.differences
            .add(name, difference.map(|it| format!("{event:?}: {it}")));
    }

    /// Compares the final placement of a cluster that continues from its status section.
    fn add_from_status(&mut self, name: &str, cib: &str) {
        let Some(simulation) = Simulation::from_status(cib) else {
            return;
        };
        let source = SourceFile::new(name, cib);
        let Ok(parsed) = parse(&source) else { return };
        let cluster = Cluster::new(&parsed, Some(release()));
        let drill = Drill::at(&cluster, now(), 0);
        self.compare(name, &drill, &Event::Now, simulation.started());
    }

    /// Compares the drill's explanation of each primitive's node scores after the start with the scheduler's scores.
    fn add_scores(&mut self, name: &str, cib: &str, decisions: &[Scores]) {
        let source = SourceFile::new(name, cib);
        let Ok(parsed) = parse(&source) else { return };
        let cluster = Cluster::new(&parsed, Some(release()));
        let drill = Drill::at(&cluster, now(), 0);
        for primitive in cluster.primitives() {
            let id = primitive.id();
            if !decisions.iter().any(|it| it.contains_key(id)) {
                continue;
            }
            self.events += 1;
            let Ok(nodes) = drill.explainer(None, &Event::Start).scores(id) else {
                continue;
            };
            self.known += 1;
            let is_same = |scores: &BTreeMap<String, i32>| {
                // The scheduler omits nodes that no constraint allows.
                let score = |node: &str| scores.get(node).copied().unwrap_or(-INFINITY);
                nodes.iter().all(|it| it.score == score(it.node))
            };
            let mut decisions = decisions.iter().filter_map(|it| it.get(id));
            let is_right = decisions.any(is_same) && nodes.iter().all(parts_add_up);
            self.right += usize::from(is_right);
            self.differences
                .add(name, (!is_right).then(|| format!("{id}: {nodes:?}")));
        }
    }

    fn compare<'v>(
        &mut self,
        name: &str,
        drill: &Drill<'v, '_>,
        event: &Event<'v>,
        expected: &[Entry],
    ) {
        self.events += 1;
        let outcome = drill.simulate(event);
        let Ok(placement) = &outcome.after else {
            return;
        };
        let (answered, right) = match outcome.known() {
            Ok(_) => (&mut self.known, &mut self.right),
            Err(_) => (&mut self.open, &mut self.open_right),
        };
        *answered += 1;
        let mut found = entries(placement);
        // The tools number only unique instances, but the drill also numbers the replicas of bundles.
        for (name, number, ..) in &mut found {
            number.take_if(|_| expected.iter().all(|it| it.0 != *name || it.1.is_none()));
        }
        found.sort();
        *right += usize::from(found == expected);
        let lacks = |one: &[Entry], other: &[Entry]| -> Vec<Entry> {
            one.iter()
                .filter(|it| !other.contains(it))
                .cloned()
                .collect()
        };
        let (more, less) = (lacks(&found, expected), lacks(expected, &found));
        let difference = || format!("{event:?}: {more:?} and not {less:?}");
        self.differences
            .add(name, (found != expected).then(difference));
    }

    /// Checks that the drill knows at least `known` percent of the results, and that only the listed cases are wrong.
    #[track_caller]
    #[expect(clippy::print_stdout, reason = "the shares are what the tests are for")]
    fn check(&self, what: &str, known: usize, different: &[Known]) {
        let share = |part: usize, of: usize| part * 100 / of.max(1);
        println!(
            "{what}: {} events, {} known ({} %), {} of them right ({} %)",
            self.events,
            self.known,
            share(self.known, self.events),
            self.right,
            share(self.right, self.known),
        );
        if self.planned > 0 {
            println!(
                "  {} of {} have the same actions",
                self.planned_right, self.planned
            );
        }
        if self.open > 0 {
            println!(
                "  {} depend on promotion scores, {} of them right with the assumed ones",
                self.open, self.open_right
            );
        }
        self.differences.assert_known(different);
        assert!(
            self.known * 100 >= self.events * known,
            "{what}: too little is known"
        );
    }
}

/// Returns whether the parts of a score add up to it. If an order forbids the start, the score is irrelevant and only
/// that reason is listed.
fn parts_add_up(of: &NodeScore<'_>) -> bool {
    let mut parts = of.parts.iter().map(|part| part.score);
    if of.score.abs() == INFINITY {
        return parts.any(|part| part == of.score);
    }
    let is_beside = !of.parts.is_empty() && parts.clone().all(|part| part == 0);
    is_beside || parts.sum::<i32>() == of.score
}

fn entries(placement: &Placement<'_>) -> Vec<Entry> {
    let instances = placement.instances.iter();
    let entries = instances.map(|it| {
        let node = it.node.map(str::to_owned);
        (it.resource.to_owned(), it.instance, node, it.role)
    });
    let mut entries: Vec<_> = entries.collect();
    entries.sort();
    entries
}

#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn random_cluster_starts_match_scheduler() {
    if !require(
        "the start of random clusters",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    let mut tally = Tally::default();
    for number in cluster_numbers(sample_or_full(40, 5000)) {
        let cib = without_status(&clusters::cluster(
            seed() * 1_000_000 + number,
            &clusters::ALL,
        ));
        tally.add(
            &format!("cluster {number}"),
            &cib.unwrap_or_default(),
            |event| *event == Event::Start,
        );
    }
    tally.check("random clusters start", MIN_KNOWN_PERCENT, known::STARTS);
}

#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn random_cluster_recoveries_match_scheduler() {
    if !require(
        "what follows failures",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    let mut tally = Tally::default();
    for number in cluster_numbers(sample_or_full(4, 300)) {
        let cib = without_status(&clusters::cluster(
            seed() * 1_000_000 + number,
            &clusters::ALL,
        ));
        let name = format!("cluster {number}");
        tally.add(&name, &cib.unwrap_or_default(), |_| true);
    }
    tally.check(
        "random clusters, all events",
        MIN_KNOWN_PERCENT,
        known::EVENTS,
    );
}

#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn rare_orders_match_scheduler() {
    if !require("rare kinds of orders", &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return;
    }
    let features = [&clusters::ALL[..], &[clusters::Feature::RareOrders]].concat();
    let mut tally = Tally::default();
    for number in cluster_numbers(sample_or_full(4, 40)) {
        let cib = clusters::cluster(seed() * 1_000_000 + number, &features);
        tally.add(
            &format!("cluster {number}"),
            &without_status(&cib).unwrap_or_default(),
            |_| true,
        );
    }
    tally.check(
        "random clusters with rare orders",
        MIN_KNOWN_PERCENT,
        known::RARE_ORDERS,
    );
}

#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn on_fail_handling_matches_scheduler() {
    const ON_FAIL_VALUES: [&str; 7] = [
        "ignore", "stop", "standby", "fence", "block", "restart", "demote",
    ];
    if !require(
        "what `on-fail` leads to",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    let mut tally = Tally::default();
    for number in cluster_numbers(sample_or_full(7, 70)) {
        let cib = clusters::cluster(seed() * 1_000_000 + number, &clusters::ALL);
        let answer =
            ON_FAIL_VALUES[usize::try_from(number).unwrap_or_default() % ON_FAIL_VALUES.len()];
        let cib = clusters::with_on_fail(&cib, answer);
        let name = format!("cluster {number} with {answer}");
        tally.add(&name, &without_status(&cib).unwrap_or_default(), |event| {
            matches!(event, Event::ResourceFails { .. })
        });
    }
    // After a node is fenced or put into standby, the drill knows the result less often.
    tally.check("random clusters with `on-fail`", 75, known::ON_FAIL);
}

#[test]
#[ignore = "corpus: needs cibadmin, crm_simulate and the corpus"]
fn real_cluster_starts_match_scheduler() {
    let is_start = |event: &Event<'_>| *event == Event::Start;
    let tally = compare_corpus(
        "the start of real clusters",
        16,
        is_start,
        known::REAL_STARTS,
    );
    assert!(!is_full() || tally.is_none_or(|it| it.events > 100));
}

#[test]
#[ignore = "corpus: needs cibadmin, crm_simulate and the corpus"]
fn real_cluster_recoveries_match_scheduler() {
    compare_corpus(
        "real clusters, all events",
        140,
        |_| true,
        known::REAL_EVENTS,
    );
}

#[test]
#[ignore = "corpus: needs cibadmin, crm_simulate and the corpus"]
fn real_clusters_with_status_match_scheduler() {
    let what = "what follows the status of real clusters";
    if !require(what, &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return;
    }
    let Some(files) = corpus::files(what).unwrap() else {
        return;
    };
    let mut tally = Tally::default();
    for file in one_in(20, &files, |file| file.name()) {
        let name = file.name();
        let cib = String::from_utf8_lossy(&file.bytes);
        if let Some(cib) = with_status(&cib).filter(|it| it.contains("<lrm_rsc_op")) {
            tally.add_from_status(&name, &cib);
        }
    }
    // The corpus consists of incidents: unfinished actions, lost nodes, and resources that are active twice.
    tally.check(what, sample_or_full(85, 95), known::REAL_STATUS);
}

/// The parts of each score must add up to it, and it must match one of the scheduler's decisions.
#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn start_scores_match_scheduler() {
    if !require(
        "the scores behind a start",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    if release() < Version::new(2, 1, 0) {
        return announce(
            "the scores behind a start",
            "the XML output of crm_simulate 2.1",
        );
    }
    let mut tally = Tally::default();
    for number in cluster_numbers(sample_or_full(20, 150)) {
        let features = clusters::WITHOUT_AGENTS;
        let cib = clusters::cluster(seed() * 1_000_000 + number, &features);
        let cib = without_status(&cib).unwrap_or_default();
        if let Some(decisions) = scores::cold_start_scores(&cib) {
            tally.add_scores(&format!("cluster {number}"), &cib, &decisions);
        }
    }
    tally.check("the scores behind a start", MIN_KNOWN_PERCENT, &[]);
}

/// Compares every `step`th cluster of the corpus.
fn compare_corpus(
    what: &str,
    step: u64,
    is_wanted: fn(&Event<'_>) -> bool,
    different: &[Known],
) -> Option<Tally> {
    if !require(what, &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return None;
    }
    let files = corpus::files(what).unwrap()?;
    let mut tally = Tally::default();
    for file in one_in(step, &files, |file| file.name()) {
        let name = file.name();
        if let Some(cib) = without_status(&String::from_utf8_lossy(&file.bytes)) {
            tally.add(&name, &cib, is_wanted);
        }
    }
    // A small sample needs a lower threshold, because it may have more bundles than the whole corpus.
    tally.check(what, sample_or_full(80, MIN_KNOWN_PERCENT), different);
    Some(tally)
}

fn now() -> DateTime {
    let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH);
    let seconds = since.map_or_default(|it| it.as_secs());
    DateTime::from_epoch_seconds(i64::try_from(seconds).unwrap_or(i64::MAX))
}
