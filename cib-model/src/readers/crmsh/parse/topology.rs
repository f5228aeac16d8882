//! Parses fencing levels, such as `fencing_topology node1: ipmi pdu1,pdu2 node2: ...`.

use super::common::scores;
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::values::implied;
use crate::readers::draft::{Element, SpannedText};
use crate::text::Span;

/// The target of a fencing level, as XML attribute names and values.
type Target = Vec<(&'static str, SpannedText)>;

/// The most levels to generate for all nodes together. No real cluster comes close.
const MAX_LEVELS: usize = 10_000;

/// Parses a fencing topology. Levels without a target apply to all nodes, so crm repeats them for each of `nodes`.
pub(in crate::readers) fn parse(cursor: &mut Cursor<'_>, span: Span, nodes: &[String]) -> Element {
    let mut topology = Element::new("fencing-topology", span);
    let is_general = cursor
        .peek()
        .is_some_and(|word| parse_target(word).is_none());
    let count = nodes.len() * cursor.remaining();
    let targets: Vec<Target> = match nodes {
        _ if !is_general => Vec::new(),
        _ if nodes.is_empty() || count > MAX_LEVELS => {
            vec![vec![("target-pattern", SpannedText::synthetic(".*"))]]
        }
        nodes => {
            let node = |name: &String| vec![("target", SpannedText::synthetic(name.as_str()))];
            nodes.iter().map(node).collect()
        }
    };

    for target in targets {
        parse_levels(&mut cursor.clone(), &target, &mut topology);
    }

    while let Some(word) = cursor.next() {
        if let Some(target) = parse_target(word) {
            parse_levels(cursor, &target, &mut topology);
        }
    }
    topology
}

/// Parses the levels up to the next target, and adds them to `topology`.
fn parse_levels(cursor: &mut Cursor<'_>, target: &Target, topology: &mut Element) {
    let mut index = 0;
    while let Some(word) = cursor.next_if_word(|word| parse_target(word).is_none()) {
        index += 1;
        let span = word.span();
        let mut level = Element::new("fencing-level", span).with_default_id("fencing");
        for (name, value) in target {
            level.set(name, value.span(), value.clone());
        }
        level.set("index", span, implied(&index.to_string(), span));
        level.set("devices", span, word.clone());
        topology.push(level);
    }
}

fn parse_target(word: &SpannedText) -> Option<Target> {
    let text = word.text();
    if scores::is_score(text) && !text.contains('=') {
        return Some(vec![("target", scores::without_colon(word))]);
    }
    let (kind, rest) = word.split_once(':')?;
    match kind.text() {
        "pattern" => Some(vec![("target-pattern", rest)]),
        "attr" => {
            let (name, value) = rest.split_once('=')?;
            Some(vec![("target-attribute", name), ("target-value", value)])
        }
        _ => None,
    }
}
