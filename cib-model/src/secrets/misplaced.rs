//! Finds passwords in parameters that should have a command, such as `password_script`.

use std::ops::Range;

use memchr::memmem;

use super::chunk_at;
use super::tag::Tag;
use crate::facts;

/// Returns the ranges of these passwords in XML.
pub(super) fn passwords(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut searched = 0;
    while let Some(offset) = memmem::find(&text.as_bytes()[searched..], b"_script") {
        let at = searched + offset;
        let Some(start) = text[searched..at].rfind('<') else {
            searched = at + 1;
            continue;
        };

        let chunk = chunk_at(text, searched + start);
        searched = chunk.end;
        let tag = Tag::read(text, chunk);
        if let (Some(name), Some(value)) = (tag.value(text, "name"), tag.value(text, "value"))
            && let Some(password) = facts::password_in_script(&text[name], &text[value.clone()])
        {
            found.push(value.start + password.start..value.start + password.end);
        }
    }
    found
}
