//! Decodes HTML entities in text that was copied from the source of a web page.

use crate::readers::draft::{Alteration, Repair, Repairs, SpannedText};

pub(in crate::readers) const ENTITIES: [(&str, &str); 6] = [
    ("&quot;", "\""),
    ("&amp;", "&"),
    ("&lt;", "<"),
    ("&gt;", ">"),
    ("&#39;", "'"),
    ("&nbsp;", " "),
];

/// Returns whether a text has `&quot;` but no literal quotes, which shows that it is HTML-escaped.
pub(super) fn is_html_escaped(text: &str) -> bool {
    text.contains("&quot;") && !text.contains('"')
}

/// Replaces the HTML entities in a line with their characters.
pub(super) fn decode(line: &SpannedText, repairs: &mut Repairs) -> SpannedText {
    let text = line.text();
    let mut rest = SpannedText::default();
    let mut at = 0;
    let mut first = None;
    while let Some(found) = text[at..].find('&') {
        let start = at + found;
        let entity = ENTITIES
            .iter()
            .find(|(it, _)| text[start..].starts_with(it));
        let end = start + entity.map_or(1, |(entity, _)| entity.len());
        rest.push(&line.slice(at..start));
        let written = line.slice(start..end);
        match entity {
            Some((_, character)) => {
                first.get_or_insert(written.span());
                rest.push(&SpannedText::replaced(*character, written.span()));
            }
            None => rest.push(&written),
        }
        at = end;
    }

    if at > 0 {
        repairs.note(Repair::Entities, line.span());
    }
    if text.contains("=&") && !text.trim_start().starts_with('#') {
        repairs.note_alteration(first.map(|span| (span, Alteration::Entity)));
    }
    rest.push(&line.slice(at..text.len()));
    rest
}
