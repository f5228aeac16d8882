//! `fencing_topology node1: ipmi pdu1,pdu2 node2: ...`.

use super::common::scores;
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::values::implied;
use crate::input::draft::{Element, Phrase};
use crate::text::Span;

/// What levels are for: the attributes of each.
type Target = Vec<(&'static str, Phrase)>;

/// No cluster has so many levels.
const MOST: usize = 10_000;

/// Levels that are for no target are for every node: crm writes them for each of `nodes`.
pub(in crate::input) fn read(cursor: &mut Cursor<'_>, place: Span, nodes: &[String]) -> Element {
    let mut topology = Element::new("fencing-topology", place);
    let is_general = cursor.peek().is_some_and(|word| target_of(word).is_none());
    let count = nodes.len() * cursor.left();
    let targets: Vec<Target> = match nodes {
        _ if !is_general => Vec::new(),
        _ if nodes.is_empty() || count > MOST => {
            vec![vec![("target-pattern", Phrase::nowhere(".*"))]]
        }
        nodes => {
            let node = |name: &String| vec![("target", Phrase::nowhere(name.as_str()))];
            nodes.iter().map(node).collect()
        }
    };
    for target in targets {
        levels(&mut cursor.clone(), &target, &mut topology);
    }
    while let Some(word) = cursor.next() {
        if let Some(target) = target_of(word) {
            levels(cursor, &target, &mut topology);
        }
    }
    topology
}

/// The levels up to the next target.
fn levels(cursor: &mut Cursor<'_>, target: &Target, topology: &mut Element) {
    let mut index = 0;
    while let Some(word) = cursor.next_if_word(|word| target_of(word).is_none()) {
        index += 1;
        let place = word.place();
        let mut level = Element::new("fencing-level", place).with_id_like("fencing");
        for (name, value) in target {
            level.set(name, value.place(), value.clone());
        }
        level.set("index", place, implied(&index.to_string(), place));
        level.set("devices", place, word.clone());
        topology.push(level);
    }
}

fn target_of(word: &Phrase) -> Option<Target> {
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
