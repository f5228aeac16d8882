//! A variable or placeholder in the place of a correct value causes no warning and no error.

use std::collections::BTreeSet;

use cib_lint::{Linter, Severity};
use cib_model::internal::{Element, ElementPair, crm_script};
use cib_model::{SourceFile, parse};
use cib_rules::{ALL, Example};
use cib_tests::cases::{self, whole_document};
use cib_tests::lint::ReportOnly as _;
use regex_lite::{Captures, Regex};

use crate::examples::linter;

/// Matches ` name=value`, and captures the value.
const ASSIGNMENT: &str = r#" [\w-]+=("[^"\\]*"|[^\s"']+)"#;

const UNKNOWN: [&str; 8] = [
    "{{ hostvars[x]['ip'] | default('a b') | join(',') }}",
    "${VALUE}",
    "<the value>",
    "[the right value]",
    "(value)",
    "***",
    "@VALUE@",
    "__VALUE__",
];

/// The rules that report another, known value, with the unusual setting that excuses it in an example. If that is unknown, they
/// assume the usual.
const EXCUSES: [(&str, &str); 11] = [
    (
        "fence-agent-for-testing fence-plug-shared sbd-not-running unique-parameter-shared watchdog-timeout-with-sbd-disk",
        " target-role=Stopped",
    ),
    (
        "fencing-not-awaited no-quorum-ignored startup-fencing-disabled storage-used-before-fencing",
        " stonith-enabled=false",
    ),
    ("healthy-node-fenced", " enabled=false"),
    ("shared-disk-not-fenced", " options=ro"),
    ("fencing-level-heuristic-late", " pcmk_off_action=diag"),
    (
        "fence-board-shared fence-plug-shared",
        " hostlist=node1,node2",
    ),
    ("fence-domain-of-another-node", " pcmk_host_list=node1"),
    ("fence-timeout-too-short", " stonith-timeout=300s"),
    // A name is set twice, with the same value.
    (
        "fence-parameter-repeated value-hidden-by-set",
        " pcmk_host_list=\"node1 node2\"",
    ),
    ("value-hidden-by-set", " ip=192.0.2.1"),
    // This is only a part of `ssh_options`, whose quoting the replacement breaks.
    ("fence-parameter-rejected", " PS1="),
];

fn is_excuse(assignment: &str, rule: &str) -> bool {
    EXCUSES.iter().any(|(rules, start)| {
        assignment.starts_with(start) && rules.split(' ').any(|listed| listed == rule)
    })
}

/// Returns an example in the syntax of crm, if that can express it.
fn as_crm(example: &Example) -> Option<String> {
    parse(&SourceFile::new("cib.xml", example.xml)).ok()?;
    let sources = ["<configuration/>".to_owned(), whole_document(example.xml).0]
        .map(|text| SourceFile::new("cib.xml", text));
    let parsed = [parse(&sources[0]).ok()?, parse(&sources[1]).ok()?];
    let [old, new] = parsed
        .each_ref()
        .map(|parsed| parsed.raw_configuration().unwrap_or_default());
    crm_script(ElementPair::new(Element::root(&old), Element::root(&new)))
        .ok()
        .filter(|text| !text.contains("xml <"))
}

/// Returns the rules that have a warning or error for a script that loads this text.
fn alarms(linter: &Linter, text: &str) -> BTreeSet<&'static str> {
    let script = format!("#!/bin/sh\ncrm configure <<EOF\n{text}\nEOF\n");
    let report = linter.report_only(&[SourceFile::new("setup.sh", script)]);
    let alarms = report
        .findings()
        .filter(|finding| finding.severity > Severity::Info);
    alarms.map(|finding| finding.rule.id).collect()
}

fn with_placeholder(text: &str, assignment: &Captures<'_>, placeholder: &str) -> String {
    let mut changed = text.to_owned();
    changed.replace_range(
        assignment.get(1).unwrap().range(),
        &format!("\"{placeholder}\""),
    );
    changed
}

#[test]
#[ignore = "slow: many combinations"]
fn every_excuse_is_needed() {
    let assignment = Regex::new(ASSIGNMENT).unwrap();
    let mut unneeded = BTreeSet::new();
    for (rules, start) in EXCUSES {
        unneeded.extend(rules.split(' ').map(|rule| (rule, start)));
    }

    for example in ALL.iter().flat_map(|rule| cases::good(rule)) {
        let Some(text) = as_crm(example) else {
            continue;
        };
        for found in assignment.captures_iter(&text) {
            unneeded.retain(|(rule, start)| {
                if !found[0].starts_with(start) {
                    return true;
                }
                let linter = linter(&[cib_rules::find(rule).unwrap()], example);
                let fires = |text: &str| alarms(&linter, text).contains(rule);
                let mut changed = UNKNOWN
                    .iter()
                    .map(|placeholder| with_placeholder(&text, &found, placeholder));
                fires(&text) || !changed.any(|text| fires(&text))
            });
        }
    }
    assert_eq!(unneeded, BTreeSet::new());
}

#[test]
#[ignore = "slow: many combinations"]
fn unknown_value_causes_no_alarm() {
    let assignment = Regex::new(ASSIGNMENT).unwrap();
    let mut placeholders = UNKNOWN.iter().cycle();
    let (mut seen, mut failures) = (BTreeSet::new(), Vec::new());

    for rule in cases::sampled_rules() {
        for example in cases::sample_of(rule, 1, cases::good(rule)) {
            let Some(text) = as_crm(example) else {
                continue;
            };
            let linter = linter(ALL, example);
            let before = alarms(&linter, &text);

            for found in assignment.captures_iter(&text) {
                // Each name gets every placeholder once, and then one in turn.
                let name = found[0].split('=').next().unwrap().to_owned();
                let count = if seen.insert(name) { UNKNOWN.len() } else { 1 };
                for placeholder in placeholders.by_ref().take(count) {
                    let changed = with_placeholder(&text, &found, placeholder);
                    let new = &alarms(&linter, &changed) - &before;
                    for new in new.into_iter().filter(|new| !is_excuse(&found[0], new)) {
                        failures.push(format!(
                            "{new} for{} as {placeholder} in {}: {}",
                            &found[0], rule.id, example.title
                        ));
                    }
                }
            }
        }
    }
    assert!(seen.len() > 20, "{seen:?}");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
