//! The headline, the JSON outcome and the exit status of a review never contradict its body, or the comparison behind it.

use std::fs;

use cib_lint::compare::{DiffGate, DiffReport};
use cib_lint::{Config, Gate, Linter, Outcome, ReviewedChange, render};
use cib_model::{Cluster, SourceFile};
use cib_rules::{ALL, Example};
use cib_tests::cases::{unmark, whole_document};
use cib_tests::random::Random;
use cib_tests::sample_size::sample_or_full;
use serde_json::Value;

use super::{mutations, recorded_changes};
use crate::drill::clusters;

const ALL_CLEAR: &str = "no services are affected";

/// A change: its name, the old files and the new ones.
type Pair = (String, Vec<SourceFile>, Vec<SourceFile>);

fn written(write: impl FnOnce(&mut Vec<u8>) -> std::io::Result<()>) -> String {
    let mut out = Vec::new();
    write(&mut out).unwrap();
    String::from_utf8(out).unwrap()
}

/// Returns the lines under a label of the summary, without Markdown's escapes.
fn items(summary: &str, label: &str) -> Vec<String> {
    let Some((_, rest)) = summary.split_once(&format!("\n**{label}:**")) else {
        return Vec::new();
    };
    let lines = rest
        .trim_start()
        .lines()
        .take_while(|line| !line.is_empty());
    lines
        .map(|line| line.trim_start_matches("- ").replace('\\', ""))
        .collect()
}

/// Returns whether a comparison has more than harmless actions of fence devices.
fn has_news(report: &DiffReport, new: &SourceFile) -> bool {
    let parsed = cib_model::parse(new).ok();
    let cluster = parsed.as_ref().map(|parsed| Cluster::new(parsed, None));
    let is_service = |id: &str| {
        let cluster = cluster.as_ref();
        cluster.is_none_or(|cluster| {
            cluster.resource(id).is_some() && cluster.fence_device(id).is_none()
        })
    };
    let later = report
        .after_maintenance
        .iter()
        .flat_map(|later| &later.actions);

    !report.known
        || !report.traps.is_empty()
        || !report.fencing.is_empty()
        || report
            .actions
            .iter()
            .chain(later)
            .any(|action| is_service(&action.resource))
        || report.worse().any(|worse| worse.rule.is_none())
        || report.notes.iter().any(|note| {
            ["not checked", "not predicted", "is now fenced"]
                .iter()
                .any(|words| note.contains(words))
        })
}

/// Returns the headline, and the claims that do not hold.
fn check(old: &[SourceFile], new: &[SourceFile]) -> Option<(String, Vec<&'static str>)> {
    let linter = Linter::new(Config::standard());
    let change = ReviewedChange::new(old, new, &linter).ok()?;
    let summary = written(|out| render::markdown_change(&change, Gate::default(), out));
    let json = written(|out| render::json_review(&change.review, out));
    let json: Value = serde_json::from_str(&json).unwrap();
    let headline = summary.lines().next()?.strip_prefix("### cib-lint ")?;
    let (result, _) = headline.split_once(':')?;

    let outcome = change.review.outcome(Gate::default());
    let has_passed = outcome.exit_status() == 0;
    let is_listed = |line: &String| {
        let mut entries = json["not_checked"].as_array().unwrap().iter();
        entries.any(|entry| line.contains(entry["message"].as_str().unwrap()))
    };
    let [warnings, gaps] = ["Caution", "Not checked"].map(|label| items(&summary, label));
    let mut claims = vec![
        (
            "JSON has the outcome",
            json["outcome"] == outcome.to_string(),
        ),
        (
            "a failure says so",
            (result == "failed") == (outcome == Outcome::Failed),
        ),
        (
            "only a pass says so",
            !result.starts_with("passed") || outcome == Outcome::Passed,
        ),
        (
            "a caution says so",
            !has_passed || result.contains("caution") != warnings.is_empty(),
        ),
        (
            "JSON has the warnings and gaps",
            warnings.iter().chain(&gaps).all(is_listed),
        ),
        (
            "a gap is no all-clear",
            gaps.is_empty() || !headline.contains(ALL_CLEAR),
        ),
    ];
    if let Some(report) = change.prediction() {
        let is_unchecked = report.notes.iter().any(|note| note.contains("not checked"));
        let passes_diff = report.outcome(&DiffGate::default()) == Outcome::Passed;
        let is_worse = report
            .worse()
            .any(|worse| worse.severity != Some(cib_rules::Severity::Info));
        claims.extend([
            (
                "an all-clear has no effect",
                !headline.contains(ALL_CLEAR) || !has_news(report, &new[0]),
            ),
            (
                "a side effect is no plain pass",
                report.traps.is_empty() || result != "passed",
            ),
            (
                "what is unchecked has not passed",
                !is_unchecked || (outcome != Outcome::Passed && !passes_diff),
            ),
            ("what is worse fails `diff`", !(is_worse && passes_diff)),
        ]);
    }
    claims.retain(|(_, holds)| !holds);
    Some((
        headline.to_owned(),
        claims.into_iter().map(|(claim, _)| claim).collect(),
    ))
}

fn assert_consistent(pairs: &[Pair]) {
    let mut wrong = Vec::new();
    let mut reviews = 0;
    for (name, one, other) in pairs {
        for (old, new) in [(one, other), (other, one)] {
            let Some((headline, claims)) = check(old, new) else {
                continue;
            };
            reviews += 1;
            if !claims.is_empty() {
                wrong.push(format!("{name}: {headline}: {claims:?}"));
            }
        }
    }
    println!("{reviews} reviews");
    assert!(reviews > pairs.len(), "too few pairs can be reviewed");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn cib(text: String) -> Vec<SourceFile> {
    vec![SourceFile::new("cib.xml", text)]
}

#[test]
#[ignore = "slow: many combinations"]
fn recorded_changes_are_consistent() {
    let pairs = recorded_changes().into_iter().map(|folder| {
        let [old, new] =
            ["old.xml", "new.xml"].map(|name| cib(fs::read_to_string(folder.join(name)).unwrap()));
        (folder.display().to_string(), old, new)
    });
    assert_consistent(&pairs.collect::<Vec<_>>());
}

#[test]
#[ignore = "slow: many combinations"]
fn random_changes_are_consistent() {
    let pairs = (0..sample_or_full(30, 500)).filter_map(|seed| {
        let old = clusters::cluster(seed, &clusters::ALL);
        let (description, new) = mutations::mutate(&old, &mut Random::new(seed))?;
        Some((format!("cluster {seed}: {description}"), cib(old), cib(new)))
    });
    assert_consistent(&pairs.collect::<Vec<_>>());
}

#[test]
#[ignore = "slow: many combinations"]
fn examples_of_rules_are_consistent() {
    let files = |example: &Example| {
        let (text, _) = unmark(example.xml);
        let is_xml = cib_model::parse(&SourceFile::new("cib.xml", text.as_str())).is_ok();
        let mut files = cib(if is_xml {
            whole_document(&text).0
        } else {
            text
        });
        let related = example.files.iter();
        files.extend(related.map(|(name, text)| SourceFile::new(*name, unmark(text).0)));
        files
    };
    let pairs = ALL.iter().filter_map(|rule| {
        Some((
            rule.id.to_owned(),
            files(rule.good.first()?),
            files(rule.bad.first()?),
        ))
    });
    assert_consistent(&pairs.collect::<Vec<_>>());
}
