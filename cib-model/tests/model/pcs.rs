//! Compares the translation of pcs commands with the XML that pcs 0.11.5 produces.

#![expect(
    clippy::panic,
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::collections::{BTreeMap, BTreeSet};

use cib_model::cib::RawNode;
use cib_model::input::Translation;
use cib_model::{SourceFile, parse};

/// The recorded cases: each command with the elements that it adds or changes.
const TRIALS: &str = include_str!("pcs/trials.txt");

/// The recorded command sequences in which later commands modify earlier results, each with the elements removed, added
/// or changed.
const HISTORIES: &str = include_str!("pcs/histories.txt");

/// The commands that build the base configuration for each case.
const BASE: &str = "pcs resource create A ocf:pacemaker:Dummy
pcs resource create B ocf:pacemaker:Dummy
pcs resource create C ocf:pacemaker:Dummy
pcs resource create D ocf:pacemaker:Dummy
pcs resource create S ocf:pacemaker:Stateful
pcs stonith create dev1 fence_dummy
pcs stonith create dev2 fence_dummy
pcs property set stonith-enabled=false
";

/// The commands that are deliberately translated differently from pcs, each with the reason.
const KNOWN_DIFFERENCES: [(&str, &str); 5] = [
    (
        "pcs tag create T A B\npcs resource delete A",
        "pcs asks to change the tag first: whoever deletes a resource wants it gone",
    ),
    (
        "pcs property set no-quorum-policy=stop\npcs property no-quorum-policy=ignore",
        "old releases do without `set`",
    ),
    (
        "pcs constraint colocation add Master S with A -INFINITY id=xx",
        "a role keeps the name that the script gives it",
    ),
    (
        "pcs acl role create r description=x read xpath /cib write id A",
        "permissions of a script are not read",
    ),
    ("pcs node standby node1", NODES_UNKNOWN),
];

const NODES_UNKNOWN: &str = "a script does not say which nodes there are";

/// Returns a canonical text for an element, ignoring order and generated ids. Operations are tested elsewhere, because
/// the installed agents decide which ones pcs adds.
fn canonical_form(nodes: &[RawNode<'_>]) -> String {
    const WITH_ID: [&str; 12] = [
        "primitive",
        "group",
        "clone",
        "master",
        "bundle",
        "rsc_location",
        "rsc_colocation",
        "rsc_order",
        "rsc_ticket",
        "resource_ref",
        "obj_ref",
        "tag",
    ];
    let (first, inner) = nodes.split_first().unwrap();
    let attributes = first.attributes.iter();
    let attributes = attributes.filter(|it| it.name != "id" || WITH_ID.contains(&&*first.tag));
    let attributes = attributes.filter(|it| it.name != "id" || !first.tag.starts_with("rsc_"));
    let mut parts: Vec<_> = attributes
        .map(|it| format!("{}={:?}", it.name, it.value.as_str()))
        .collect();
    parts.sort();
    let mut children: Vec<_> = children(inner, first.depth + 1)
        .map(canonical_form)
        .collect();
    children.sort();
    children.retain(|child| !child.starts_with("operations"));
    format!(
        "{}[{}]({})",
        first.tag,
        parts.join(" "),
        children.join(", ")
    )
}

/// Iterates over the subtrees whose root is at `depth`.
fn children<'n, 'a>(
    nodes: &'n [RawNode<'a>],
    depth: u32,
) -> impl Iterator<Item = &'n [RawNode<'a>]> {
    let starts = nodes.iter().enumerate();
    let starts = starts.filter(move |(_, node)| node.depth == depth);
    starts.map(move |(at, _)| {
        let inner = nodes[at + 1..].iter().take_while(|node| node.depth > depth);
        &nodes[at..=at + inner.count()]
    })
}

/// Returns the canonical text of the top-level elements, or of nested ones too if `is_deep` is set.
fn canonical_elements(xml: &str, is_deep: bool) -> BTreeSet<String> {
    let source = SourceFile::new("xml", xml);
    let parsed = parse(&source).unwrap_or_else(|error| panic!("{error:?}\n{xml}"));
    let raw = parsed.raw_configuration().unwrap();
    let depths = if is_deep { 1..=5 } else { 1..=1 };
    let all = depths.flat_map(|depth| children(&raw.nodes, depth).map(canonical_form));
    all.collect()
}

#[test]
fn translation_matches_recorded_pcs_output() {
    let mut wrong = Vec::new();
    let mut count = 0;
    for trial in format!("\n{TRIALS}").split("\n=== ").skip(1) {
        let (command, expected) = trial.split_once('\n').unwrap_or((trial, ""));
        if expected.starts_with("--- ") {
            continue;
        }
        count += 1;
        let source = SourceFile::new("pcs", format!("{BASE}{command}\n"));
        let translation = Translation::of(&source).unwrap();
        let unread = translation.unread();
        let found = canonical_elements(translation.source().text(), true);
        let expected =
            canonical_elements(&format!("<configuration>{expected}</configuration>"), false);
        let missing: Vec<_> = expected.difference(&found).collect();
        let is_same = missing.is_empty() && unread.is_empty();
        if is_same == KNOWN_DIFFERENCES.iter().any(|(known, _)| *known == command) {
            let xml = translation.source().text();
            wrong.push(format!(
                "{command}\n{unread:?}\nmissing: {missing:#?}\n{xml}\n"
            ));
        }
    }
    assert!(count > 45, "{count}");
    assert!(
        wrong.is_empty(),
        "{} wrong\n{}",
        wrong.len(),
        wrong.concat()
    );
}

/// Translates `commands` after the base, and returns the children of all sections by id.
fn translate_commands(commands: &str) -> BTreeMap<String, String> {
    let source = SourceFile::new("pcs", format!("{BASE}{commands}"));
    let translation = Translation::of(&source).unwrap();
    // pcs refuses to create a resource that already exists in the base.
    let is_refused = commands.starts_with("pcs resource create A ");
    assert_eq!(
        translation.unread().len(),
        usize::from(is_refused),
        "{commands}"
    );
    elements_by_id(translation.source().text(), 2)
}

/// Maps the ids of the elements at `depth` to their canonical text.
fn elements_by_id(xml: &str, depth: u32) -> BTreeMap<String, String> {
    let source = SourceFile::new("xml", xml);
    let parsed = parse(&source).unwrap_or_else(|error| panic!("{error:?}\n{xml}"));
    let raw = parsed.raw_configuration().unwrap();
    let entry = |nodes: &[RawNode<'_>]| {
        let mut attributes = nodes[0].attributes.iter();
        let id = attributes.find(|it| it.name == "id").unwrap();
        (id.value.as_str().to_owned(), canonical_form(nodes))
    };
    children(&raw.nodes, depth).map(entry).collect()
}

#[test]
fn command_sequences_match_recorded_pcs_output() {
    let base = translate_commands("");
    let mut wrong = Vec::new();
    let histories = format!("\n{HISTORIES}");
    for history in histories.split("\n=== ").skip(1) {
        let is_command = |line: &&str| line.starts_with("pcs ");
        let commands: Vec<_> = history.lines().take_while(is_command).collect();
        let rest: Vec<_> = history.lines().skip(commands.len()).collect();
        let (gone, xml) = match rest.split_first() {
            Some((first, xml)) if first.starts_with("without ") => (*first, xml),
            _ => ("", &*rest),
        };
        let xml = format!("<configuration>{}</configuration>", xml.concat());
        let mut expected = base.clone();
        expected.retain(|id, _| !gone.split(' ').any(|known| known == id));
        expected.extend(elements_by_id(&xml, 1));
        let commands = commands.join("\n");
        let found = translate_commands(&commands);
        let texts = |all: BTreeMap<_, _>| all.into_values().collect::<BTreeSet<_>>();
        let [found, expected] = [found, expected].map(texts);
        if (found == expected)
            == KNOWN_DIFFERENCES
                .iter()
                .any(|(known, _)| *known == commands)
        {
            let only =
                |one: &BTreeSet<_>, other| one.difference(other).cloned().collect::<Vec<String>>();
            let [more, less] = [only(&found, &expected), only(&expected, &found)];
            wrong.push(format!("{commands}\nfound: {more:#?}\npcs: {less:#?}\n\n"));
        }
    }
    assert!(
        wrong.is_empty(),
        "{} wrong\n{}",
        wrong.len(),
        wrong.concat()
    );
}
