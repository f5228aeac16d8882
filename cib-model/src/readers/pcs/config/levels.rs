//! Parses the fencing levels in `pcs config` output.

use crate::readers::draft::values::join_devices;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::{trimmed_from, words};
use crate::text::Span;
use crate::value::placeholder::HIDDEN;

/// Parses `Target: node1` (`Node: node1` in pcs 0.9) and the levels below it.
pub(in crate::readers::pcs) fn read(entry: &Entry, builder: &mut DraftBuilder) {
    let expected = "`Target: NODE`";
    let Some((name, target)) = entry.split_label() else {
        return builder.report_unreadable_entry(entry, expected);
    };

    let kind = match name {
        "Target" | "Node" if target.text().contains('=') => "attribute",
        // pcs before 0.10.11 shows a pattern like a node name.
        "Target" | "Node" if target.text().contains(is_regex_operator) => "regexp",
        "Target" | "Node" => "node",
        _ => match name.strip_prefix("Target (") {
            Some(kind) => kind.trim_end_matches(')'),
            None => return builder.report_unreadable_entry(entry, expected),
        },
    };

    for level in &entry.children {
        let Some((index, devices)) = parse_level_line(&level.text) else {
            builder.report_unreadable_entry(level, "`Level 1 - DEVICE`");
            continue;
        };

        let id = format!("fl-{}-{}", target.text(), index.text());
        let mut element = Element::new("fencing-level", level.text.span()).with_default_id(id);
        element.set_span(level.keyword().span());
        match kind {
            // pcs 0.9.115 leaves the target empty if it is a pattern or an attribute.
            _ if target.is_empty() => {
                element.set("target-pattern", Span::NONE, SpannedText::synthetic(HIDDEN));
            }
            "regexp" => element.set("target-pattern", target.span(), target.clone()),
            "attribute" => {
                if let Some((name, value)) = target.split_once('=') {
                    element.set("target-attribute", name.span(), name);
                    element.set("target-value", value.span(), value);
                }
            }
            _ => element.set("target", target.span(), target.clone()),
        }
        element.set("index", index.span(), index);
        element.set("devices", devices.span(), devices);
        builder.store.add_to_section("fencing-topology", element);
    }
}

/// Returns whether a character is a regular expression operator, which node names never contain.
fn is_regex_operator(c: char) -> bool {
    matches!(
        c,
        '*' | '+' | '?' | '[' | '(' | '{' | '|' | '^' | '$' | '\\'
    )
}

/// Parses `Level 1 - fence1,fence2` or `Level 1: fence1 fence2`.
fn parse_level_line(line: &SpannedText) -> Option<(SpannedText, SpannedText)> {
    let text = line.text();
    let rest = text.strip_prefix("Level ")?;
    let start = text.len() - rest.len();
    let length = rest.find(|c: char| !c.is_ascii_digit())?;
    let index = line.slice(start..start + length);
    let written = &rest[length..];
    let sign = written.find([':', '-'])?;
    let devices = trimmed_from(line, start + length + sign + 1);
    Some((index, join_devices(&words(&devices))))
}
