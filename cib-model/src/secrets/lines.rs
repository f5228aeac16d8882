//! The secrets in a text that is no XML: a specification, or what other tools write, `params ip=h passwd=hunter2`.

use std::ops::Range;

use super::{has_secret_word, is_pair, joined, keywords, uri};

/// The longest line in which what is behind a secret is shown.
const LONGEST: usize = 10_000;

/// The bytes of the secrets; none where this may be a piece of XML.
pub(super) fn secrets(text: &str) -> Option<Vec<Range<usize>>> {
    if text.contains('<') || text.contains("/>") {
        return None;
    }
    // The name of a pair can stand behind its value.
    if is_pair(text) && has_secret_word(text) {
        return Some(std::iter::once(0..text.len()).collect());
    }
    Some(named_secrets(text))
}

/// Returns the bytes of the secrets that follow their names, and of passwords in URIs.
pub(super) fn named_secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    uri::passwords_in_words(text, 0, &mut found);
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        let mut at = 0;
        let said = line.trim_end();
        while let Some(secret) = next(&said[at..]) {
            // In a line that nobody reads, what follows is not looked at again for each secret.
            let end = if said.len() > LONGEST {
                said.len()
            } else {
                at + secret.end
            };
            found.push(start + at + secret.start..start + end);
            at = end;
        }
        start += line.len();
    }
    joined(found)
}

/// The values in `passwd=hunter2` of a text that stands at `offset`.
pub(super) fn assigned(text: &str, offset: usize, found: &mut Vec<Range<usize>>) {
    let mut at = 0;
    while let Some(start) = keywords::assigned(&text[at..]) {
        at += start;
        if let Some(secret) = value(&text[at..]) {
            found.push(offset + at + secret.start..offset + at + secret.end);
            at += secret.end;
        }
    }
}

/// The first secret of a line that says its name.
fn next(line: &str) -> Option<Range<usize>> {
    let ways = [keywords::assigned(line), keywords::told(line)];
    let start = ways.into_iter().flatten().min()?;
    let secret = value(&line[start..])?;
    Some(start + secret.start..start + secret.end)
}

/// The value that a text begins with.
fn value(text: &str) -> Option<Range<usize>> {
    let value = text.trim_start();
    let start = text.len() - value.len();
    let quote = value.chars().next().filter(|c| matches!(c, '"' | '\''));
    let end = match quote {
        // What begins with three of them goes on in other lines, and what has no second one may be anything.
        Some(quote) if !value.starts_with("\"\"\"") => {
            closing(value, quote).filter(|end| !opens_another(value, *end))
        }
        Some(_) => None,
        None => value.find(char::is_whitespace),
    };
    let end = end.unwrap_or(value.len());
    (end > 0).then_some(start..start + end)
}

/// Whether the quote before this place belongs to the next value, as in `a="b c="d"`: then that of the first is missing.
fn opens_another(text: &str, end: usize) -> bool {
    let before = text[..end].trim_end_matches(['"', '\'']);
    before.ends_with('=') && text[end..].starts_with(|c: char| !c.is_whitespace())
}

/// Behind the quote that ends a value, which a backslash may keep from ending it.
fn closing(value: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    let ends = value.char_indices().skip(1).find(|(_, c)| {
        let ends = *c == quote && !is_escaped;
        is_escaped = *c == '\\' && !is_escaped;
        ends
    });
    ends.map(|(at, _)| at + 1)
}
