//! The fire drill against `crm_simulate`: where everything runs after the start of a cluster, and after whatever fails.
//!
//! Of all events of 512 real clusters, 22 differ. 20 are of `params-6`, which places by utilization: after the failure of a clone's
//! instance the scheduler asks equal resources in another order. In `promoted-11` two instances are numbered the other way round,
//! and in `rec-rsc-8` the simulation keeps the failed monitor of a resource that has moved, and takes it to run twice.
//!
//! Of all events of 300 clusters of chance, 2 differ. In cluster 191, a probe on a node without an instance makes the scheduler
//! count a stopped orphan of a clone, for which a finite colocation lowers all scores. In cluster 242, a restart passes through
//! an interleaved clone that does not restart itself; the drill misses it, and so keeps another instance promoted.
//!
//! Of the starts of 5,000 clusters of chance, 2 differ. In cluster 4562 three instances have the same promotion score, and a
//! negative colocation between two clones makes the scheduler sort them in another order. In cluster 4703 a resource is in a loop
//! of colocations with a disabled one: the scheduler keeps it stopped, and the drill places it before it learns of that.
//!
//! Some clusters of chance in every run, 5,000 with `CIB_FULL=1`, others with `CIB_SEED`; and real ones, where a corpus is
//! given. A difference names its cluster: `CIB_CLUSTERS=29,100-150` plays only those, so that one can be looked at again, and
//! the whole be split over several processes.

mod agents;
mod clusters;
mod opinions;
mod prepared;
mod scores;
mod simulation;

use std::collections::BTreeMap;
use std::env;
use std::ops::RangeInclusive;
use std::time::SystemTime;

use cib_model::drill::{Drill, Event, NodeScore, Placement};
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::corpus;
use cib_tests::sample_size::{is_full, seed, usual_or};
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use prepared::{with_status, without_status};
use scores::Scores;
use simulation::{Entry, Simulation};

/// In a hundred events, how many the drill must know, and of those, in how many it must be right.
const KNOWN: usize = 85;
const RIGHT: usize = 99;
/// The score that is more than any other.
const INFINITY: i32 = 1_000_000;
/// More differences than these are not printed, but in a full run.
const SHOWN: usize = 20;

/// What came of many events.
#[derive(Default)]
struct Tally {
    events: usize,
    known: usize,
    right: usize,
    /// Events that are not known because promotion scores decide, and in how many the assumed scores give the right result.
    open: usize,
    open_right: usize,
    differences: Vec<String>,
}

impl Tally {
    /// Plays a cluster without status on both sides: those events that are wanted. What starts nothing tells nothing.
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
        let cluster = Cluster::new(&parsed, None);
        let drill = Drill::at(&cluster, now(), 0);
        if is_wanted(&Event::Start) {
            self.compare(name, &drill, &Event::Start, started);
        }
        let events = drill.events().into_iter().skip(1);
        for event in events.filter(is_wanted) {
            if let Some(expected) = simulation.after(&event) {
                self.compare(name, &drill, &event, &expected);
            }
        }
    }

    /// Compares what restarts where it runs, after the events of a cluster that the drill knows.
    fn add_restarts(&mut self, name: &str, cib: &str) {
        let Some(simulation) = Simulation::start(cib) else {
            return;
        };
        let source = SourceFile::new(name, cib);
        let Ok(parsed) = parse(&source) else { return };
        let cluster = Cluster::new(&parsed, None);
        let drill = Drill::at(&cluster, now(), 0);
        for event in drill.events().into_iter().skip(1) {
            let outcome = drill.play(&event);
            let (Some(after), true) = (simulation.after(&event), outcome.after.is_ok()) else {
                continue;
            };
            let mut found = outcome.restarted;
            let mut expected = simulation.restarted(&after);
            // The one that fails recovers: that is no restart.
            if let Event::ResourceFails { resource, .. } = event {
                found.retain(|it| *it != resource);
                expected.retain(|it| it != resource);
            }
            self.events += 1;
            self.known += 1;
            if found == expected {
                self.right += 1;
            } else {
                let difference = format!("{name}: {event:?}: {found:?} and not {expected:?}");
                self.differences.push(difference);
            }
        }
    }

    /// Plays a cluster with its status on both sides: what runs when the scheduler has nothing more to do.
    fn go_on(&mut self, name: &str, cib: &str) {
        let Some(simulation) = Simulation::go_on(cib) else {
            return;
        };
        let source = SourceFile::new(name, cib);
        let Ok(parsed) = parse(&source) else { return };
        let cluster = Cluster::new(&parsed, None);
        let drill = Drill::at(&cluster, now(), 0);
        self.compare(name, &drill, &Event::Now, simulation.started());
    }

    /// Asks why each primitive runs where it does after the start.
    fn explain(&mut self, name: &str, cib: &str, decisions: &[Scores]) {
        let source = SourceFile::new(name, cib);
        let Ok(parsed) = parse(&source) else { return };
        let cluster = Cluster::new(&parsed, None);
        let drill = Drill::at(&cluster, now(), 0);
        for primitive in cluster.primitives() {
            let id = primitive.id();
            if !decisions.iter().any(|it| it.contains_key(id)) {
                continue;
            }
            self.events += 1;
            let Ok(nodes) = drill.why(&Event::Start, id) else {
                continue;
            };
            self.known += 1;
            let is_same = |scores: &BTreeMap<String, i32>| {
                // It does not show nodes that no constraint allows.
                let score = |node: &str| scores.get(node).copied().unwrap_or(-INFINITY);
                nodes.iter().all(|it| it.score == score(it.node))
            };
            let mut decisions = decisions.iter().filter_map(|it| it.get(id));
            if decisions.any(is_same) && nodes.iter().all(is_explained) {
                self.right += 1;
            } else {
                self.differences.push(format!("{name}: {id}: {nodes:?}"));
            }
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
        let outcome = drill.play(event);
        let Ok(placement) = &outcome.after else {
            return;
        };
        let (answered, right) = match outcome.known() {
            Ok(_) => (&mut self.known, &mut self.right),
            Err(_) => (&mut self.open, &mut self.open_right),
        };
        *answered += 1;
        let found = entries(placement);
        if found == expected {
            *right += 1;
            return;
        }
        let lacks = |one: &[Entry], other: &[Entry]| -> Vec<Entry> {
            one.iter()
                .filter(|it| !other.contains(it))
                .cloned()
                .collect()
        };
        let (more, less) = (lacks(&found, expected), lacks(expected, &found));
        self.differences
            .push(format!("{name}: {event:?}: {more:?} and not {less:?}"));
    }

    #[track_caller]
    fn judge(&self, what: &str) {
        self.judge_by(what, KNOWN, RIGHT);
    }

    #[track_caller]
    #[expect(clippy::print_stdout, reason = "the shares are what the tests are for")]
    fn judge_by(&self, what: &str, known: usize, right: usize) {
        let share = |part: usize, of: usize| part * 100 / of.max(1);
        println!(
            "{what}: {} events, {} known ({} %), {} of them right ({} %)",
            self.events,
            self.known,
            share(self.known, self.events),
            self.right,
            share(self.right, self.known),
        );
        if self.open > 0 {
            println!(
                "  {} depend on promotion scores, {} of them right with the assumed ones",
                self.open, self.open_right
            );
        }
        let shown = if is_full() { usize::MAX } else { SHOWN };
        for difference in self.differences.iter().take(shown) {
            println!("  {difference}");
        }
        assert!(self.events > 0, "{what}: nothing was compared");
        assert!(
            self.known * 100 >= self.events * known,
            "{what}: too little is known"
        );
        assert!(
            self.right * 100 >= self.known * right
                && (self.right + self.open_right) * 100 >= (self.known + self.open) * right,
            "{what}: too much is wrong"
        );
    }
}

/// Whether the reasons of a score add up to it. Where it does not count, as an order forbids the start, only that is told.
fn is_explained(of: &NodeScore<'_>) -> bool {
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
fn clusters_of_chance_start_as_the_scheduler_starts_them() {
    if !require(
        "the start of clusters of chance",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    let mut tally = Tally::default();
    for number in numbers(usual_or(40, 5000)) {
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
    tally.judge("clusters of chance start");
}

#[test]
fn clusters_of_chance_recover_as_the_scheduler_does() {
    if !require(
        "what follows failures",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    let mut tally = Tally::default();
    for number in numbers(usual_or(4, 300)) {
        let cib = without_status(&clusters::cluster(
            seed() * 1_000_000 + number,
            &clusters::ALL,
        ));
        let name = format!("cluster {number}");
        tally.add(&name, &cib.unwrap_or_default(), |_| true);
    }
    tally.judge("clusters of chance, all events");
}

#[test]
fn clusters_of_chance_restart_what_the_scheduler_restarts() {
    if !require("what restarts", &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return;
    }
    let mut tally = Tally::default();
    for number in numbers(usual_or(4, 100)) {
        let cib = clusters::cluster(seed() * 1_000_000 + number, &clusters::ALL);
        let name = format!("cluster {number}");
        tally.add_restarts(&name, &without_status(&cib).unwrap_or_default());
    }
    // What waits for a clone without interleaving restarts in ways that are not all understood.
    tally.judge_by("restarts in clusters of chance", KNOWN, 90);
}

#[test]
fn clusters_of_chance_recover_as_their_operations_say() {
    const ANSWERS: [&str; 7] = [
        "ignore", "stop", "standby", "fence", "block", "restart", "demote",
    ];
    if !require(
        "what `on-fail` leads to",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    let mut tally = Tally::default();
    for number in numbers(usual_or(7, 70)) {
        let cib = clusters::cluster(seed() * 1_000_000 + number, &clusters::ALL);
        let answer = ANSWERS[usize::try_from(number).unwrap_or_default() % ANSWERS.len()];
        let cib = clusters::with_on_fail(&cib, answer);
        let name = format!("cluster {number} with {answer}");
        tally.add(&name, &without_status(&cib).unwrap_or_default(), |event| {
            matches!(event, Event::ResourceFails { .. })
        });
    }
    // Who takes over after a node was fenced or put into standby is known less often.
    tally.judge_by("clusters of chance with `on-fail`", 75, RIGHT);
}

#[test]
fn real_clusters_start_as_the_scheduler_starts_them() {
    let is_start = |event: &Event<'_>| *event == Event::Start;
    let tally = play_corpus("the start of real clusters", usual_or(16, 1), is_start);
    assert!(!is_full() || tally.is_none_or(|it| it.events > 100));
}

#[test]
fn real_clusters_recover_as_the_scheduler_does() {
    play_corpus("real clusters, all events", usual_or(140, 1), |_| true);
}

#[test]
fn real_clusters_go_on_as_the_scheduler_goes_on() {
    let what = "what follows the status of real clusters";
    if !require(what, &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return;
    }
    let Some(files) = corpus::files(what).unwrap() else {
        return;
    };
    let mut tally = Tally::default();
    for file in files.iter().step_by(usual_or(20, 1)) {
        let name = file.path.file_name().unwrap_or_default().to_string_lossy();
        let cib = String::from_utf8_lossy(&file.bytes);
        if let Some(cib) = with_status(&cib).filter(|it| it.contains("<lrm_rsc_op")) {
            tally.go_on(&name, &cib);
        }
    }
    // The corpus is of accidents: half-done actions, lost nodes, resources that run twice. What is not at rest, the drill does
    // not know, nor bundles and guest nodes. What it does know must be right.
    tally.judge_by(what, usual_or(50, 65), RIGHT);
}

/// The reasons of a score add up to it, and it is that of one of the scheduler's decisions.
#[test]
fn the_scores_behind_a_start_are_those_of_the_scheduler() {
    if !require(
        "the scores behind a start",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    let mut tally = Tally::default();
    for number in numbers(usual_or(20, 150)) {
        let features = clusters::WITHOUT_AGENTS;
        let cib = clusters::cluster(seed() * 1_000_000 + number, &features);
        let cib = without_status(&cib).unwrap_or_default();
        if let Some(decisions) = scores::of_start(&cib) {
            tally.explain(&format!("cluster {number}"), &cib, &decisions);
        }
    }
    tally.judge("the scores behind a start");
}

/// The clusters of chance to play: so many, or those that somebody asks for.
#[expect(clippy::panic, reason = "this is how a test fails")]
fn numbers(usual: u64) -> Vec<u64> {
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

/// Every so many clusters of the corpus.
#[expect(clippy::unwrap_used, reason = "an unreadable corpus fails the test")]
fn play_corpus(what: &str, step: usize, is_wanted: fn(&Event<'_>) -> bool) -> Option<Tally> {
    if !require(what, &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return None;
    }
    let files = corpus::files(what).unwrap()?;
    let mut tally = Tally::default();
    for file in files.iter().step_by(step) {
        let name = file.path.file_name().unwrap_or_default().to_string_lossy();
        if let Some(cib) = without_status(&String::from_utf8_lossy(&file.bytes)) {
            tally.add(&name, &cib, is_wanted);
        }
    }
    // What a few files are about differs: some samples have more bundles than the whole.
    tally.judge_by(what, usual_or(80, KNOWN), RIGHT);
    Some(tally)
}

fn now() -> DateTime {
    let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH);
    let seconds = since.map(|it| it.as_secs()).unwrap_or_default();
    DateTime::from_epoch_seconds(i64::try_from(seconds).unwrap_or(i64::MAX))
}
