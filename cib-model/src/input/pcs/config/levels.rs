//! Fencing levels.

use super::nodes::Of;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::{behind, words};
use crate::input::pcs::pairs::implied;
use crate::text::Span;
use crate::value::placeholder::HIDDEN;

/// `Target: node1`, with its levels below it. `Node: node1` in pcs 0.9.
pub(in crate::input::pcs) fn read(entry: &Entry, sheet: &mut Sheet) {
    let expected = "`Target: NODE`";
    let Some((name, target)) = entry.named() else {
        return sheet.cannot_read_entry(entry, expected);
    };
    let kind = match name {
        "Target" | "Node" if target.text().contains('=') => "attribute",
        // Before 0.10.11 a pattern is shown as a node.
        "Target" | "Node" if target.text().contains(is_of_pattern) => "regexp",
        "Target" | "Node" => "node",
        _ => match name.strip_prefix("Target (") {
            Some(kind) => kind.trim_end_matches(')'),
            None => return sheet.cannot_read_entry(entry, expected),
        },
    };
    for level in &entry.below {
        let Some((index, devices)) = index_and_devices(&level.text) else {
            sheet.cannot_read_entry(level, "`Level 1 - DEVICE`");
            continue;
        };
        let id = format!("fl-{}-{}", target.text(), index.text());
        let mut element = Element::new("fencing-level", level.text.place()).with_id_like(id);
        element.place_at(level.keyword().place());
        match kind {
            // pcs 0.9.115 shows no pattern and no attribute.
            _ if target.is_empty() => {
                element.set("target-pattern", Span::NONE, Phrase::nowhere(HIDDEN));
            }
            "regexp" => element.set("target-pattern", target.place(), target.clone()),
            "attribute" => {
                if let Some((name, value)) = target.split_once('=') {
                    sheet.nodes.asks(Of::Attributes, &name);
                    element.set("target-attribute", name.place(), name);
                    element.set("target-value", value.place(), value);
                }
            }
            _ => element.set("target", target.place(), target.clone()),
        }
        element.set("index", index.place(), index);
        element.set("devices", devices.place(), devices);
        sheet.put("fencing-topology", element);
    }
}

/// No name of a node has such a character.
fn is_of_pattern(c: char) -> bool {
    matches!(
        c,
        '*' | '+' | '?' | '[' | '(' | '{' | '|' | '^' | '$' | '\\'
    )
}

/// `Level 1 - fence1,fence2` or `Level 1: fence1 fence2`
fn index_and_devices(line: &Phrase) -> Option<(Phrase, Phrase)> {
    let text = line.text();
    let rest = text.strip_prefix("Level ")?;
    let start = text.len() - rest.len();
    let length = rest.find(|c: char| !c.is_ascii_digit())?;
    let index = line.part(start..start + length);
    let written = &rest[length..];
    let sign = written.find([':', '-'])?;
    let devices = behind(line, start + length + sign + 1);
    Some((index, joined(&words(&devices))))
}

/// Takes a device out of a level, which has no `devices` then if it was the last.
pub(in crate::input::pcs) fn remove(level: &mut Element, device: &str) {
    let Some(all) = level.value("devices").cloned() else {
        return;
    };
    let mut others = Vec::new();
    let mut start = 0;
    for name in all.text().split(',') {
        let end = start + name.len();
        if name != device {
            others.push(all.part(start..end));
        }
        start = end + 1;
    }
    if others.is_empty() {
        level.unset("devices");
    } else {
        level.set("devices", all.place(), joined(&others));
    }
}

/// The names of devices as the configuration has them.
pub(in crate::input::pcs) fn joined(devices: &[Phrase]) -> Phrase {
    let mut all = Phrase::default();
    for device in devices {
        if !all.is_empty() && !all.text().ends_with(',') {
            all.push(&implied(",", device.place()));
        }
        all.push(device);
    }
    all
}
