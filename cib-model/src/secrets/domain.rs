//! Finds the secrets that are specific to libvirt domains: free-form element text, and values that are passed to other
//! programs, as in `<qemu:arg value="...">`.

use std::ops::Range;

use memchr::memmem;

use super::tag::Tag;
use crate::facts;

const DOMAIN_START: &str = "<domain";

/// Returns the byte ranges to mask in a domain. In a malformed tag, everything after the element name is masked.
pub(super) fn secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut start = text.find('<').unwrap_or(text.len());
    while start < text.len() {
        let next = text[start + 1..].find('<');
        let end = next.map_or(text.len(), |at| start + 1 + at);
        if !text[start..].starts_with("<!--") {
            scan_chunk(text, start..end, &mut found);
        }
        start = end;
    }
    found
}

/// Returns the byte ranges to mask in all domains that are embedded in a larger text.
pub(super) fn embedded_secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut from = 0;
    while let Some(at) = memmem::find(&text.as_bytes()[from..], DOMAIN_START.as_bytes()) {
        let start = from + at;
        from = start + DOMAIN_START.len();
        let ends_name = |c: char| c.is_whitespace() || matches!(c, '>' | '/');
        if !text[from..].starts_with(ends_name) {
            continue;
        }
        let end = text[from..].find("</domain>");
        from = end.map_or(text.len(), |end| from + end);
        let own = secrets(&text[start..from]).into_iter();
        found.extend(own.map(|secret| start + secret.start..start + secret.end));
    }
    found
}

/// Finds the secrets in one chunk, which runs from a `<` to the next.
fn scan_chunk(text: &str, chunk: Range<usize>, found: &mut Vec<Range<usize>>) {
    let tag = Tag::read(text, chunk.clone());
    let name = &text[tag.name.clone()];
    if !tag.is_well_formed {
        found.push(tag.name.end..chunk.end);
        return;
    }
    if name.contains(':') {
        let values = tag.attributes.iter();
        found.extend(values.map(|attribute| attribute.value.clone()));
    }
    if !facts::is_safe_domain_element(name) && !text[tag.end..chunk.end].trim().is_empty() {
        found.push(tag.end..chunk.end);
    }
}
