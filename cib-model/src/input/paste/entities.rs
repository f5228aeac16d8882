//! HTML escapes, as the source of a web page has them.

use crate::input::draft::{Phrase, Repair, Repairs};

/// Whether a text has them in the place of quotes, so that they are no part of a value.
pub(super) fn are_in(text: &str) -> bool {
    text.contains("&quot;") && !text.contains('"')
}

/// A line with the characters that they stand for.
pub(super) fn decoded(line: &Phrase, repairs: &mut Repairs) -> Phrase {
    const ENTITIES: [(&str, &str); 6] = [
        ("&quot;", "\""),
        ("&amp;", "&"),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&#39;", "'"),
        ("&nbsp;", " "),
    ];
    let text = line.text();
    let mut rest = Phrase::default();
    let mut at = 0;
    while let Some(found) = text[at..].find('&') {
        let start = at + found;
        let entity = ENTITIES
            .iter()
            .find(|(it, _)| text[start..].starts_with(it));
        let end = start + entity.map_or(1, |(entity, _)| entity.len());
        rest.push(&line.part(at..start));
        let written = line.part(start..end);
        match entity {
            Some((_, character)) => rest.push(&Phrase::instead(*character, written.place())),
            None => rest.push(&written),
        }
        at = end;
    }
    if at > 0 {
        repairs.note(Repair::Entities, line.place());
    }
    rest.push(&line.part(at..text.len()));
    rest
}
