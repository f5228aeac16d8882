//! A mistake on a second object fails `--baseline` and `diff`, and repairing either object passes both.
//!
//! The second object is a copy of the example's resources and constraints, with or without its own nodes. The repair removes one.

#![expect(clippy::print_stdout, reason = "the test prints its figures")]

use std::collections::BTreeSet;
use std::ops::Range;

use cib_lint::compare::{Consequence, ConsequenceKind, DiffReport};
use cib_lint::{Baseline, Linter, ReportedFinding, Review, Severity};
use cib_model::SourceFile;
use cib_rules::{Category, Example, Rule};
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::repeated::{self, Nodes};

use crate::examples::linter;

/// The rules whose finding names an object only as an example of a mistake of the whole cluster.
const ABOUT_THE_CLUSTER: &[&str] = &["acls-not-enforced", "no-quorum-not-frozen-with-dlm"];

/// The rules that pair two objects by a value, such as an address. The copies share it, so a repair changes the partner,
/// which makes it another mistake. The second mistake must still fail.
const PARTNER_CHANGES: &[&str] = &[
    "needed-resource-elsewhere",
    "node-releases-mixed",
    "shared-disk-not-fenced",
    "start-before-needed-resource",
];

/// The rules that report a node, disk, name or line of a related file once. A copy uses the same one, and is no second mistake.
const NOT_REPEATED: &[&str] = &[
    "corosync-depends-on-resource",
    "corosync-node-not-in-cib",
    "dangling-reference",
    "drbd-differs-from-cib",
    "host-starts-cluster-resource",
    "node-attribute-missing",
    "qnetd-on-member",
    "quorum-depends-on-one-hypervisor",
    "sbd-disk-not-dedicated",
    "sbd-setting-risky",
    "timeout-chain-broken",
    "watchdog-timeout-with-sbd-disk",
    // A profile describes one system.
    "profile-agent-missing",
    "profile-colocation-differs",
    "profile-location-differs",
    "profile-order-differs",
];

/// The rules that report each node once, so that a copy needs its own nodes.
const ABOUT_NODES: &[&str] = &[
    "fence-device-stops-nothing",
    "fencing-level-device-spent",
    "fencing-level-incomplete",
    "node-without-fencing",
    "score-attribute-without-score",
];

const EXEMPTIONS: [&[&str]; 4] = [
    ABOUT_THE_CLUSTER,
    PARTNER_CHANGES,
    NOT_REPEATED,
    ABOUT_NODES,
];

/// The files of an example with some of its copies, and their findings.
pub(crate) struct Version {
    pub(crate) files: Vec<SourceFile>,
    pub(crate) review: Review,
}

impl Version {
    /// Returns `None` unless the rule gives a warning or an error.
    fn new(example: &Example, copies: Range<usize>, nodes: Nodes, linter: &Linter) -> Option<Self> {
        let xml = repeated::copies(&unmark(example.xml).0, copies, nodes)?;
        let mut files = vec![SourceFile::new("cib.xml", whole_document(&xml).0)];
        for (name, text) in example.files {
            files.push(SourceFile::new(*name, unmark(text).0));
        }
        Self::of_files(files, linter)
    }

    pub(crate) fn of_files(files: Vec<SourceFile>, linter: &Linter) -> Option<Self> {
        let review = linter.review(&files);
        (review.report.worst()? > Severity::Info).then_some(Self { files, review })
    }

    pub(crate) fn problems(&self) -> Vec<(&str, &str)> {
        self.review
            .report
            .findings()
            .map(|finding| (&*finding.subject.id, &*finding.message))
            .collect()
    }
}

/// Returns the new warnings and errors according to each gate. `diff` leaves out the state, and refuses malformed files.
pub(crate) fn new_findings(
    old: &Version,
    new: &Version,
    rule: &Rule,
    linter: &Linter,
) -> Vec<(&'static str, Vec<String>)> {
    let mut review = new.review.clone();
    Baseline::from_review(&old.review).apply(&mut review);
    let is_alarm = |finding: &&ReportedFinding| finding.severity > Severity::Info;
    let open = review
        .report
        .findings()
        .filter(is_alarm)
        .map(|finding| finding.message.clone());
    let mut gates = vec![("baseline", open.collect())];

    if rule.category != Category::State
        && let Ok(diff) = DiffReport::new(&old.files, &new.files, linter)
    {
        let is_of_rule =
            |it: &&Consequence| it.rule == Some(rule.id) && it.kind != ConsequenceKind::NewInfo;
        let worse = diff.worse().filter(is_of_rule);
        gates.push(("diff", worse.map(|it| it.message.clone()).collect()));
    }
    gates
}

/// Returns the wrong answers for an example, or `None` if its mistake cannot be repeated. Only these `exemptions` apply.
fn check(rule: &'static Rule, example: &Example, exemptions: &[&[&str]]) -> Option<Vec<String>> {
    check_copy(rule, example, Nodes::Same, exemptions)
        .or_else(|| check_copy(rule, example, Nodes::Own, exemptions))
}

fn check_copy(
    rule: &'static Rule,
    example: &Example,
    nodes: Nodes,
    exemptions: &[&[&str]],
) -> Option<Vec<String>> {
    let is_in = |list: &[&str]| exemptions.contains(&list) && list.contains(&rule.id);
    if is_in(NOT_REPEATED) || (nodes == Nodes::Same && is_in(ABOUT_NODES)) {
        return None;
    }
    let linter = linter(&[rule], example);
    let first = Version::new(example, 0..1, nodes, &linter)?;
    let second = Version::new(example, 1..2, nodes, &linter)?;
    if first.problems() == second.problems() {
        return None;
    }
    let both = Version::new(example, 0..2, nodes, &linter)?;

    let mut wrong = Vec::new();
    for single in [&first, &second] {
        for (gate, new) in new_findings(single, &both, rule, &linter) {
            if new.is_empty() != is_in(ABOUT_THE_CLUSTER) {
                wrong.push(format!("{gate} finds {new:?} for the second object"));
            }
        }
        for (gate, new) in new_findings(&both, single, rule, &linter) {
            if !new.is_empty() && !is_in(PARTNER_CHANGES) {
                wrong.push(format!("{gate} finds {new:?} for a repair"));
            }
        }
    }
    Some(wrong)
}

#[test]
#[ignore = "slow: many combinations"]
fn second_mistake_is_new_and_repair_is_not() {
    let (mut covered, mut uncovered, mut failures) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    for rule in cases::sampled_rules() {
        for example in cases::sample_of(rule, 2, cases::bad(rule)) {
            let Some(wrong) = check(rule, example, &EXEMPTIONS) else {
                uncovered.extend((rule.severity > Severity::Info).then_some(rule.id));
                continue;
            };
            covered.insert(rule.id);
            if !wrong.is_empty() {
                failures.push(format!(
                    "{}: {}: {}",
                    rule.id,
                    example.title,
                    wrong.join("; ")
                ));
            }
        }
    }

    let uncovered = &uncovered - &covered;
    println!(
        "{} rules are covered, and {} are not: {uncovered:?}",
        covered.len(),
        uncovered.len()
    );
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(covered.len() > uncovered.len());
}

#[test]
#[ignore = "slow: many combinations"]
fn every_exemption_is_needed() {
    let mut unneeded = Vec::new();
    for list in EXEMPTIONS {
        let others: Vec<_> = EXEMPTIONS
            .into_iter()
            .filter(|other| *other != list)
            .collect();
        for id in list {
            let rule = cib_rules::find(id).unwrap();
            let mut results = cases::bad(rule)
                .iter()
                .filter_map(|example| check(rule, example, &others));
            if results.all(|wrong| wrong.is_empty()) {
                unneeded.push(*id);
            }
        }
    }
    assert_eq!(unneeded, [""; 0]);
}
