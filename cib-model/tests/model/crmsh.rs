//! Compares the translation of crm syntax with the XML that crmsh produces.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::collections::BTreeSet;

use cib_model::cib::{RawElement, RawNode};
use cib_model::input::Translation;
use cib_model::{SourceFile, parse};

/// The recorded cases: each input with crmsh's result.
const TRIALS: &str = include_str!("crmsh/trials.txt");

/// The base configuration that each case was loaded into.
const BASE: &str = "node 1: node1
node 2: node2
primitive A ocf:pacemaker:Dummy
primitive B ocf:pacemaker:Dummy
primitive C ocf:pacemaker:Dummy
primitive D ocf:pacemaker:Dummy
primitive S ocf:pacemaker:Stateful
primitive dev1 stonith:fence_dummy
primitive dev2 stonith:fence_dummy
property cib-bootstrap-options: stonith-enabled=false
";

/// The cases that are deliberately translated differently from crmsh, each with the reason.
const KNOWN_DIFFERENCES: [(&str, &str); 13] = [
    (
        "unicode",
        "crmsh 4.4.1 turns such characters into references, which nobody means",
    ),
    ("zero width space", "the same"),
    ("smart quotes one word", "quotes were meant"),
    (
        "meta before params, op between",
        "the order of sets and operations means nothing",
    ),
    ("show order: meta first", "the same"),
    ("set with dollar and params after operations", "the same"),
    ("group unknown member", "crmsh complains, too"),
    ("params quoted xml entity", "looks like a placeholder"),
    ("value with dollar", "looks like a placeholder"),
    (
        "id-ref by resource name",
        "crmsh refers to operations that have no id",
    ),
    ("fence bare", "crmsh 4.6.1 and later read a fence agent"),
    ("nbsp between words", "a blank was meant"),
    (
        "param name with dash",
        "crmsh knows the parameters of the agent",
    ),
];

/// The cases that crmsh rejects but this crate accepts, each with the reason.
const ACCEPTED_UNLIKE_CRMSH: [(&str, &str); 23] = [
    ("node normal type (heartbeat)", "old clusters have it"),
    ("bundle podman", "newer releases of crmsh read it"),
    ("colocation with instance", "the schema tells"),
    ("order scores", "`advisory:` has a meaning elsewhere"),
    ("property with id old", "old clusters have it"),
    ("user (acl1 in acl2 schema)", "old clusters have it"),
    ("comment trailing", "the schema tells: names without values"),
    ("missing backslash", "repaired"),
    ("digits id", "the schema tells"),
    ("wrapped line without backslash (mail)", "repaired"),
    ("smart quotes", "repaired"),
    ("prompt lines", "skipped"),
    ("bare configure keyword", "skipped"),
    ("commit and other commands", "skipped"),
    ("dashes", "repaired"),
    (
        "op instance attr before timeout",
        "crmsh 4.0 and before read it",
    ),
    ("bom", "skipped"),
    ("comment inside continuation", "skipped"),
    ("colocation score attribute", "the schema tells"),
    ("location role in lower case", "the schema tells"),
    ("value starting at-sign", "the schema tells"),
    ("op interval quoted blanks", "the schema tells"),
    ("fencing topology spaces around comma", "the schema tells"),
];

struct RecordedCase<'t> {
    name: &'t str,
    text: String,
    /// The XML that crmsh produced, or `None` if it rejected the input.
    xml: Option<&'t str>,
}

fn recorded_cases() -> Vec<RecordedCase<'static>> {
    let trials = TRIALS.split("\n=== ").skip(1);
    let trials = trials.map(|trial| {
        let (name, rest) = trial.split_once('\n').unwrap_or((trial, ""));
        let (text, result) = rest.split_once("--- ").unwrap_or((rest, ""));
        let mut text = text.to_owned();
        for (sign, character) in [
            ("<U+00A0>", "\u{a0}"),
            ("<U+200B>", "\u{200b}"),
            ("<U+FEFF>", "\u{feff}"),
        ] {
            text = text.replace(sign, character);
        }
        let xml = result.strip_prefix("xml\n");
        let xml = xml.or_else(|| result.starts_with("nothing").then_some(""));
        RecordedCase { name, text, xml }
    });
    trials.collect()
}

/// Returns a canonical text for each element, with sorted attributes and without generated ids.
fn canonical_elements(configuration: &RawElement<'_>) -> BTreeSet<String> {
    let nodes = &configuration.nodes;
    let element = |at: usize| {
        let first = nodes[at].depth;
        let below = nodes[at + 1..].iter().take_while(|node| node.depth > first);
        let all = std::iter::once(&nodes[at]).chain(below);
        let lines = all.map(|node| canonical_line(node, first));
        lines.collect::<String>()
    };
    (0..nodes.len()).map(element).collect()
}

fn canonical_line(node: &RawNode<'_>, first: u32) -> String {
    const WITHOUT_ID: [&str; 19] = [
        "instance_attributes",
        "meta_attributes",
        "utilization",
        "nvpair",
        "op",
        "operations",
        "rule",
        "expression",
        "date_expression",
        "duration",
        "date_spec",
        "resource_set",
        "acl_permission",
        "port-mapping",
        "storage-mapping",
        "attribute",
        "recipient",
        "fencing-level",
        "cluster_property_set",
    ];
    let attributes = node.attributes.iter();
    let attributes = attributes.filter(|it| it.name != "id" || !WITHOUT_ID.contains(&&*node.tag));
    let mut attributes: Vec<_> = attributes
        .map(|it| format!(" {}={:?}", it.name, it.value.as_str()))
        .collect();
    attributes.sort();
    let indent = " ".repeat((node.depth - first) as usize);
    format!("{indent}{}{}\n", node.tag, attributes.concat())
}

fn configuration(xml: &str) -> BTreeSet<String> {
    let source = SourceFile::new("xml", xml);
    let parsed = parse(&source).unwrap();
    canonical_elements(&parsed.raw_configuration().unwrap())
}

#[test]
fn translation_matches_recorded_crmsh_output() {
    let mut wrong = Vec::new();
    for trial in recorded_cases() {
        let source = SourceFile::new("crm", format!("{BASE}{}", trial.text));
        let translation = Translation::of(&source).unwrap();
        let known = |all: &[(&str, &str)]| all.iter().any(|(name, _)| *name == trial.name);
        let unread = translation.unread();
        let Some(expected) = trial.xml else {
            if unread.is_empty() != known(&ACCEPTED_UNLIKE_CRMSH) {
                wrong.push(format!(
                    "{}: refused by crmsh, but {unread:?}\n",
                    trial.name
                ));
            }
            continue;
        };
        let found = configuration(translation.source().text());
        let expected = format!("<configuration>{expected}</configuration>");
        let source = SourceFile::new("xml", expected);
        let parsed = parse(&source).unwrap();
        let expected = parsed.raw_configuration().unwrap();
        let top = expected
            .nodes
            .iter()
            .enumerate()
            .filter(|(_, node)| node.depth == 1);
        let all = |at: usize| {
            let below = expected.nodes[at + 1..]
                .iter()
                .take_while(|node| node.depth > 1);
            let lines = std::iter::once(&expected.nodes[at]).chain(below);
            lines
                .map(|node| canonical_line(node, 1))
                .collect::<String>()
        };
        let missing: Vec<_> = top
            .map(|(at, _)| all(at))
            .filter(|it| !found.contains(it))
            .collect();
        if (missing.is_empty() && unread.is_empty()) == known(&KNOWN_DIFFERENCES) {
            wrong.push(format!(
                "{}: {unread:?}\nmissing:\n{}in:\n{}\n",
                trial.name,
                missing.concat(),
                translation.source().text()
            ));
        }
    }
    assert!(
        wrong.is_empty(),
        "{} wrong\n{}",
        wrong.len(),
        wrong.concat()
    );
}
