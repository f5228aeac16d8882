//! Commands of pcs, against the XML that pcs 0.11.5 makes of them.

#![expect(
    clippy::panic,
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::collections::{BTreeMap, BTreeSet};

use cib_model::cib::RawNode;
use cib_model::input::Translation;
use cib_model::{SourceFile, parse};

/// Each command, and the elements that are new or changed then.
const TRIALS: &str = include_str!("pcs/trials.txt");

/// Several commands, of which later ones change what earlier ones made: what of the base is gone then, and what is new or changed.
const HISTORIES: &str = include_str!("pcs/histories.txt");

/// What is in the configuration before each command.
const BASE: &str = "pcs resource create A ocf:pacemaker:Dummy
pcs resource create B ocf:pacemaker:Dummy
pcs resource create C ocf:pacemaker:Dummy
pcs resource create D ocf:pacemaker:Dummy
pcs resource create S ocf:pacemaker:Stateful
pcs stonith create dev1 fence_dummy
pcs stonith create dev2 fence_dummy
pcs property set stonith-enabled=false
";

/// Commands that are read otherwise than pcs reads them, with the reason.
const READ_OTHERWISE: [(&str, &str); 7] = [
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
    ("pcs node attribute node1 rack=1", OF_NODES),
    ("pcs node standby node1", OF_NODES),
    ("pcs node utilization node1 cpu=2", OF_NODES),
];

const OF_NODES: &str = "a script does not say which nodes there are";

/// An element with all that is in it, whatever its order and its made-up ids. Operations are compared elsewhere: the agents that
/// are installed decide which ones pcs adds.
fn canonical(nodes: &[RawNode<'_>]) -> String {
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
    let mut children: Vec<_> = children(inner, first.depth + 1).map(canonical).collect();
    children.sort();
    children.retain(|child| !child.starts_with("operations"));
    format!(
        "{}[{}]({})",
        first.tag,
        parts.join(" "),
        children.join(", ")
    )
}

/// The elements at this depth, each with those in it.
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

/// All elements of a document, or those at its top.
fn elements(xml: &str, is_deep: bool) -> BTreeSet<String> {
    let source = SourceFile::new("xml", xml);
    let parsed = parse(&source).unwrap_or_else(|error| panic!("{error:?}\n{xml}"));
    let raw = parsed.raw_configuration().unwrap();
    let depths = if is_deep { 1..=5 } else { 1..=1 };
    let all = depths.flat_map(|depth| children(&raw.nodes, depth).map(canonical));
    all.collect()
}

#[test]
fn a_command_makes_what_pcs_makes() {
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
        let found = elements(translation.source().text(), true);
        let expected = elements(&format!("<configuration>{expected}</configuration>"), false);
        let missing: Vec<_> = expected.difference(&found).collect();
        let is_same = missing.is_empty() && unread.is_empty();
        if is_same == READ_OTHERWISE.iter().any(|(known, _)| *known == command) {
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

/// What is in the sections of a configuration that commands make.
fn made(commands: &str) -> BTreeMap<String, String> {
    let source = SourceFile::new("pcs", format!("{BASE}{commands}"));
    let translation = Translation::of(&source).unwrap();
    // pcs refuses to create a resource of the base again.
    let is_refused = commands.starts_with("pcs resource create A ");
    assert_eq!(
        translation.unread().len(),
        usize::from(is_refused),
        "{commands}"
    );
    entries(translation.source().text(), 2)
}

/// The elements at a depth, by their ids.
fn entries(xml: &str, depth: u32) -> BTreeMap<String, String> {
    let source = SourceFile::new("xml", xml);
    let parsed = parse(&source).unwrap_or_else(|error| panic!("{error:?}\n{xml}"));
    let raw = parsed.raw_configuration().unwrap();
    let entry = |nodes: &[RawNode<'_>]| {
        let mut attributes = nodes[0].attributes.iter();
        let id = attributes.find(|it| it.name == "id").unwrap();
        (id.value.as_str().to_owned(), canonical(nodes))
    };
    children(&raw.nodes, depth).map(entry).collect()
}

#[test]
fn later_commands_change_what_pcs_changes() {
    let base = made("");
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
        expected.extend(entries(&xml, 1));
        let commands = commands.join("\n");
        let found = made(&commands);
        let texts = |all: BTreeMap<_, _>| all.into_values().collect::<BTreeSet<_>>();
        let [found, expected] = [found, expected].map(texts);
        if (found == expected) == READ_OTHERWISE.iter().any(|(known, _)| *known == commands) {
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
