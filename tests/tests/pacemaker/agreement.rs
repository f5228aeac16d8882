//! Checks that the lint, `fencing`, `drill`, `status` and `diff` give the same answers about one file.

#![expect(
    clippy::print_stdout,
    reason = "test helpers, which print the number of comparisons"
)]

use std::collections::{BTreeMap, BTreeSet};

use cib_lint::compare::DiffReport;
use cib_lint::drill::{DrillReport, EventKind, NotFenced, PlacedInstance};
use cib_lint::fencing::{FencingCheck, FencingReport};
use cib_lint::status::{StatusOptions, StatusReport};
use cib_lint::{Config, Fenceability, Linter, Project};
use cib_model::drill::{Drill, Event};
use cib_model::value::DateTime;
use cib_model::{SourceFile, Version};
use cib_tests::corpus;
use cib_tests::differences::{Differences, Known};
use cib_tests::lint::ReportOnly as _;
use cib_tests::random::Random;
use cib_tests::sample_size::{one_in, sample_or_full, seed};

use crate::drill::clusters;
use crate::status::histories::generate::{NOW, random_cib};

const DIFFERENT: &[Known] = &[
    Known {
        reason: "after a failed migration, the drill lists the stopped resource on the target, as Pacemaker does",
        release: "",
        cases: &["migrate-fail-7"],
    },
    Known {
        reason: "the cluster has no quorum, which the drill assumes",
        release: "",
        cases: &[
            "bug-cl-5212",
            "rec-node-8",
            "rec-node-10",
            "suicide-not-needed-never-quorate",
            "unrunnable-1",
        ],
    },
    Known {
        reason: "no node is usable, so the drill begins with a cold start",
        release: "",
        cases: &["order7", "unmanaged-stop-1", "unmanaged-stop-2"],
    },
    Known {
        reason: "the drill does not list orphans on remote nodes that are no longer configured",
        release: "",
        cases: &["remote-orphaned2"],
    },
];

/// The answers to each question, and how often it was asked.
#[derive(Default)]
struct Comparison {
    differences: Differences,
    counts: BTreeMap<&'static str, usize>,
}

fn active(instances: &[PlacedInstance]) -> BTreeSet<(&str, &str)> {
    let active = instances.iter();
    active
        .filter_map(|it| Some((&*it.resource, it.node.as_deref()?)))
        .collect()
}

impl Comparison {
    #[expect(
        clippy::needless_pass_by_value,
        reason = "the answers are temporary values"
    )]
    fn compare<T: PartialEq + std::fmt::Debug>(
        &mut self,
        name: &str,
        question: &'static str,
        one: T,
        other: T,
    ) {
        *self.counts.entry(question).or_default() += 1;
        let difference = (one != other).then(|| format!("{question}: {one:?} and {other:?}"));
        self.differences.add(name, difference);
    }

    fn add(&mut self, source: &SourceFile) {
        let (name, sources) = (source.name(), std::slice::from_ref(source));
        let now = DateTime::from_epoch_seconds(NOW);
        let mut config = Config::default();
        (config.pacemaker, config.now) = (Some(Version::new(2, 1, 5)), Some(now));
        let linter = Linter::new(config.clone());
        let report = linter.report_only(std::slice::from_ref(source));
        let subjects = |rule: &str| -> BTreeSet<_> {
            let findings = report.findings().filter(|it| it.rule.id == rule);
            findings.map(|it| it.subject.id.clone()).collect()
        };
        let diff = DiffReport::new(sources, sources, &linter).unwrap();
        let changes = [
            diff.changes.len(),
            diff.actions.len(),
            diff.worse().count(),
            diff.better.len(),
        ];
        self.compare(name, "diff finds no change", changes, [0; 4]);

        let compare = |project: &Project<'_>| {
            let cluster = project.cluster;
            let drill = Drill::at(cluster, now, 0);
            if let Some(fencing) = cluster
                .nodes()
                .and_then(|_| FencingReport::of_project(project))
            {
                let is_disabled = !subjects("fencing-disabled").is_empty();
                self.compare(
                    name,
                    "fencing is off",
                    fencing.enabled == Some(false),
                    is_disabled,
                );
                if !is_disabled && subjects("no-fence-device").is_empty() {
                    // A node whose device has a fault has the finding about that device instead.
                    let mut in_lint = subjects("node-without-fencing");
                    for node in FencingCheck::of_project(project).unwrap().nodes {
                        let has_finding = node.rules.iter().any(|rule| !subjects(rule).is_empty());
                        if node.verdict == Fenceability::Broken && has_finding {
                            in_lint.insert(node.node);
                        }
                    }
                    let gaps = fencing.gaps().map(|node| node.name.clone()).collect();
                    self.compare(name, "lint and fencing: gaps", in_lint, gaps);
                }
                if let Some(drill) = DrillReport::of_project(project) {
                    self.compare_fencing(name, &fencing, &drill);
                }
            }
            if let Ok(started) = drill.simulate(&Event::Start).known() {
                let running = started.instances.iter().filter(|it| it.node.is_some());
                let running: BTreeSet<_> = running.map(|it| it.resource).collect();
                for id in subjects("resource-without-node") {
                    self.compare(
                        name,
                        "lint and drill: runs nowhere",
                        running.contains(&*id),
                        false,
                    );
                }
            }
            let Ok(status) = StatusReport::of_project(project, &StatusOptions::at(now)) else {
                return;
            };
            let in_status = active(&status.now);
            let histories = cluster.histories();
            let in_lint = histories
                .iter()
                .filter(|it| it.is_active())
                .map(|it| it.node.name);
            let in_lint: BTreeSet<_> = in_lint.collect();
            let unexplained = in_status.iter().filter(|(_, node)| !in_lint.contains(node));
            self.compare(
                name,
                "lint and status: active",
                unexplained.collect(),
                Vec::new(),
            );
            // With nothing left to do, the drill ends where the cluster is now.
            if let (Ok(settled), true) = (
                drill.simulate(&Event::Now).known(),
                status.next.known
                    && status.next.actions.is_empty()
                    && status.next.fenced.is_empty(),
            ) {
                let instances = settled.instances.iter();
                let in_drill = instances.filter_map(|it| Some((it.resource, it.node?)));
                let in_drill: BTreeSet<_> = in_drill.collect();
                let only_one = in_drill.symmetric_difference(&in_status).collect();
                self.compare(name, "drill and status: active", only_one, Vec::new());
            }
        };
        Project::load(sources, &config, compare).unwrap();
    }

    fn compare_fencing(&mut self, name: &str, fencing: &FencingReport, drill: &DrillReport) {
        let failures = drill
            .events
            .iter()
            .filter(|it| it.event == EventKind::NodeFails);
        for event in failures.filter(|it| it.known) {
            let mut nodes = fencing.nodes.iter();
            let node = nodes.find(|it| Some(&it.name) == event.subject.as_ref());
            let is_gap = match event.not_fenced {
                None => false,
                Some(NotFenced::Disabled | NotFenced::Impossible) => true,
                Some(_) => continue,
            };
            let in_report = node.map(|node| node.coverage.is_gap());
            self.compare(name, "fencing and drill: gap", in_report, Some(is_gap));
        }
    }
}

#[test]
fn commands_agree_with_each_other() {
    let mut comparison = Comparison::default();
    let mut random = Random::new(seed());
    for number in 0..sample_or_full(20, 300) {
        let number = seed() * 1_000_000 + number;
        let cluster = clusters::cluster(number, &clusters::ALL);
        comparison.add(&SourceFile::new(format!("cluster {number}"), cluster));
        comparison.add(&SourceFile::new(
            format!("history {number}"),
            random_cib(&mut random),
        ));
    }
    let files = corpus::files("the agreement of the commands on real CIBs").unwrap();
    let files = one_in(20, files.unwrap_or_default(), corpus::CorpusFile::name).into_iter();
    // A drill of the largest ones takes minutes without optimization.
    for file in files.filter(|it| it.bytes.len() < 200_000) {
        let name = file.name();
        comparison.add(&SourceFile::from_bytes(name, file.bytes).unwrap());
    }
    println!("{:#?}", comparison.counts);
    comparison.differences.assert_known(DIFFERENT);
}
