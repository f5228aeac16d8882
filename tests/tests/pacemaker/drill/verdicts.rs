//! Damages and changes running clusters, and compares the verdicts of monitoring and `diff` with what `crm_simulate` loses.
//!
//! `CIB_OTHER_BUILD=PATH` also counts the wrong verdicts of another `cib-lint`.

#![expect(clippy::print_stdout, reason = "the counts are for the manual")]

mod answers;
mod damage;
mod packaging;
mod state;

use std::collections::BTreeMap;
use std::env;

use answers::Build;
use cib_tests::random::Random;
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use damage::Change;
use state::State;

const MEMBERS: [&str; 3] = ["n1", "n2", "n3"];

/// The cases so far, and the wrong verdicts of one build on them.
struct Tally {
    build: Build,
    /// The number of harmless and of harmful cases of each kind.
    cases: BTreeMap<&'static str, [usize; 2]>,
    wrong_all_clears: Vec<String>,
    false_alarms: Vec<String>,
}

impl Tally {
    fn new(build: Build) -> Self {
        Self {
            build,
            cases: BTreeMap::new(),
            wrong_all_clears: Vec::new(),
            false_alarms: Vec::new(),
        }
    }

    fn add_healthy(&mut self, number: usize, healthy: &State) {
        self.cases.entry("healthy").or_default()[0] += 1;
        let check = self.build.check(&healthy.cib);
        if check.state() != "OK" {
            self.false_alarms
                .push(format!("healthy {number}: {}", check.0));
        }
        let readdressed = healthy.cib.replace("192.0.2.10", "192.0.2.20");
        let review = self.build.review(&healthy.cib, &readdressed);
        if !review.passes() {
            self.false_alarms
                .push(format!("readdressed {number}: {}", review.0["worse"]));
        }
    }

    fn add_state(&mut self, number: usize, healthy: &State, damaged: &State) {
        let lost = healthy.services.difference(&damaged.services).next();
        let is_harmful = lost.is_some() || damaged.instances() < healthy.instances();
        self.cases.entry("state").or_default()[usize::from(is_harmful)] += 1;
        let check = self.build.check(&damaged.cib);
        if is_harmful && check.state() == "OK" {
            self.wrong_all_clears
                .push(format!("state {number} loses {lost:?}"));
        }
        if lost.is_none() && check.claims_loss(&self.build.check(&healthy.cib)) {
            self.false_alarms
                .push(format!("state {number}: {}", check.0));
        }
    }

    fn add_change(&mut self, kind: &'static str, number: usize, old: &State, change: &Change) {
        let at_end = old.services.difference(&change.result.services);
        let mut lost = at_end
            .map(|(_, service)| service)
            .chain(&change.interrupted);
        let lost = lost.find(|(id, _)| !change.disabled.contains(id));
        self.cases.entry(kind).or_default()[usize::from(lost.is_some())] += 1;
        let review = self.build.review(&old.cib, &change.text);
        if lost.is_some() && review.passes() {
            self.wrong_all_clears
                .push(format!("{kind} {number} loses {lost:?}"));
        }
        if lost.is_none() && change.interrupted.is_empty() && review.claims_loss() {
            let (worse, reason) = (&review.0["worse"], &review.0["reason"]);
            self.false_alarms
                .push(format!("{kind} {number}: {worse} {reason}"));
        }
    }

    fn print(&self) {
        println!(
            "{:?}: harmless and harmful cases {:?}",
            self.build, self.cases
        );
        for (title, cases) in [
            ("wrong all-clears", &self.wrong_all_clears),
            ("false alarms", &self.false_alarms),
        ] {
            let mut by_kind: BTreeMap<_, usize> = BTreeMap::new();
            for case in cases {
                *by_kind.entry(case.split(' ').next().unwrap()).or_default() += 1;
            }
            println!("  {} {title} {by_kind:?}", cases.len());
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_resource"]
fn verdicts_agree_with_what_pacemaker_loses() {
    if !require(
        "the verdicts of monitoring and diff",
        &[Tool::CrmSimulate, Tool::CrmResource],
    ) {
        return;
    }
    let mut tallies = vec![Tally::new(Build::This)];
    tallies.extend(env::var_os("CIB_OTHER_BUILD").map(|path| Tally::new(Build::Other(path))));
    let mut clusters = Vec::new();
    for services in include_str!("verdicts.crm").split("\n\n").skip(1) {
        for count in [2, 3] {
            let healthy = State::healthy(services, &MEMBERS[..count]);
            for tally in &mut tallies {
                tally.add_healthy(clusters.len(), &healthy);
            }
            clusters.push(healthy);
        }
    }
    let mut random = Random::new(seed());
    for number in 0..sample_or_full(36, 500) {
        let healthy = &clusters[number % clusters.len()];
        let mut cib = healthy.cib.clone();
        for _ in 0..=random.below(3) {
            cib = damage::damage(&cib, &healthy.layout, &mut random);
        }
        let Some(damaged) = State::new(&cib, &healthy.layout) else {
            continue;
        };
        let edit = damage::edit(&damaged, &mut random);
        let start = if random.once_in(2) { healthy } else { &damaged };
        let script = damage::script(start, &mut random);
        for tally in &mut tallies {
            tally.add_state(number, healthy, &damaged);
            if let Some(edit) = &edit {
                tally.add_change("edit", number, &damaged, edit);
            }
            if let Some(script) = &script {
                tally.add_change("script", number, start, script);
            }
        }
    }
    tallies.iter().for_each(Tally::print);
    let own = &tallies[0];
    for kind in ["state", "edit", "script"] {
        assert!(
            own.cases[kind][1] > 5,
            "too few harmful cases: {:?}",
            own.cases
        );
    }
    assert!(
        own.wrong_all_clears.is_empty() && own.false_alarms.is_empty(),
        "{:#?}\n{:#?}",
        own.wrong_all_clears,
        own.false_alarms
    );
}
