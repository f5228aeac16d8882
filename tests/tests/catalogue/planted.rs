//! One mistake in a healthy cluster gives one warning or error in the terminal, and the report fits 80 columns.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use cib_lint::render::{self, TerminalOptions};
use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_tests::corpus;
use serde::Deserialize;

const WIDTH: usize = 80;

/// The mistakes that give something else than their cause alone, and the rules that the terminal shows for them.
const KNOWN_DIFFERENCES: [(&str, &str); 8] = [
    // The two nodes that remain do have a fence race, and each leftover has to be removed.
    (
        "node removed, its device and ban remain",
        "fence-race + fence-target-unknown + location-node-unknown",
    ),
    // Neither finding has a correction, because the right domain is unknown.
    (
        "copied device keeps the old domain",
        "fence-plug-shared + fence-domain-of-another-node",
    ),
    // No rule objects to the setting itself in these three.
    ("opt-in cluster without locations", "fence-device-unusable"),
    (
        "promotable switched off",
        "agent-requirement-unmet + monitor-role-never-held + constraint-role-never-held + order-action-impossible + order-action-impossible",
    ),
    (
        "group unordered to start faster",
        "start-before-needed-resource + start-before-needed-resource + start-before-needed-resource",
    ),
    // The new name is not similar to the old one.
    (
        "group renamed, constraints not",
        "dangling-reference + needed-resource-elsewhere",
    ),
    // The old name has to be corrected in two places.
    (
        "remote node renamed, references not",
        "fence-target-unknown + location-node-unknown",
    ),
    (
        "node renamed to its FQDN",
        "fence-target-unknown + location-node-unknown",
    ),
];

#[derive(Deserialize)]
struct Table {
    mistake: Vec<Mistake>,
}

#[derive(Deserialize)]
struct Mistake {
    cluster: String,
    what: String,
    from: String,
    to: String,
    cause: String,
}

fn fixture(name: &str) -> String {
    fs::read_to_string(
        Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("fixtures")
            .join(name),
    )
    .unwrap()
}

/// Returns the terminal report, and checks its layout.
fn report(text: &str) -> String {
    let sources = [SourceFile::new("cib.xml", text)];
    let review = Linter::new(Config::default()).review(&sources);
    let look = TerminalOptions {
        color: false,
        width: WIDTH,
    };
    let mut out = Vec::new();
    render::fancy_review(&review, &sources, look.into(), &mut out).unwrap();
    let report = String::from_utf8(out).unwrap();
    for line in report.lines() {
        // Text in backticks may be a command, and is never broken.
        let is_code = line.trim_start().starts_with('`') && line.matches('`').count() == 2;
        assert!(
            line.chars().count() <= WIDTH || is_code,
            "{line}\n\n{report}"
        );
    }
    report
}

/// Returns the rules of the errors and warnings in a report, in its order.
fn rules(report: &str) -> Vec<&str> {
    let heads = report
        .lines()
        .filter_map(|it| it.strip_prefix("error[").or(it.strip_prefix("warning[")));
    heads.map(|it| it.split_once(']').unwrap().0).collect()
}

#[test]
#[ignore = "slow: many combinations"]
fn planted_mistake_gives_one_finding() {
    let table: Table = toml::from_str(&fixture("planted.toml")).unwrap();
    assert_eq!(table.mistake.len(), 100);
    let mut healthy_reports = BTreeMap::new();
    let mut differences = Vec::new();
    for mistake in &table.mistake {
        let text = fixture(&format!("healthy/{}.xml", mistake.cluster));
        assert!(text.contains(&mistake.from), "{}", mistake.what);
        let before = healthy_reports
            .entry(&mistake.cluster)
            .or_insert_with(|| report(&text));
        let after = report(&text.replacen(&mistake.from, &mistake.to, 1));
        // A few guides have mistakes of their own.
        let mut new = rules(&after);
        for known in rules(before) {
            new.iter()
                .position(|it| *it == known)
                .map(|at| new.remove(at));
        }
        if new != [&mistake.cause] {
            differences.push((&*mistake.what, new.join(" + ")));
        }
    }
    assert_eq!(
        differences,
        KNOWN_DIFFERENCES.map(|(what, rules)| (what, rules.to_owned()))
    );
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn corpus_reports_fit_terminal() {
    let files = corpus::files("that reports fit 80 columns").unwrap();
    for file in files.unwrap_or_default() {
        assert!(!report(&String::from_utf8_lossy(&file.bytes)).is_empty());
    }
}
