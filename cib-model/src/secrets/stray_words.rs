//! Finds the further words of a password that was written without quotes.
//!
//! crmsh stores `password=first second` as the password `first`, and an nvpair with the name `second` and no value.

use std::ops::Range;

use super::chunk_at;
use super::tag::Tag;

/// Returns the ranges of the names of the nvpairs without a value that follow the offset `start`, also within their ids.
pub(super) fn after(text: &str, mut start: usize) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    while text[start..].starts_with("<nvpair") {
        let chunk = chunk_at(text, start);
        start = chunk.end;
        let tag = Tag::read(text, chunk);
        let (Some(name), None) = (tag.value(text, "name"), tag.value(text, "value")) else {
            break;
        };

        if let Some(id) = tag.value(text, "id")
            && text[id.clone()].ends_with(&text[name.clone()])
        {
            found.push(id.end - name.len()..id.end);
        }
        found.push(name);
    }
    found
}
