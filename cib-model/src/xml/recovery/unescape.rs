//! What was done to a text as a whole on its way: colours, escapes, and marks at the start of each line.

use std::ops::Range;

use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::findings::Findings;
use crate::xml::root::{is_root, start_of_root};

/// Colour codes of a terminal, which stand in what `script` or a pager wrote.
pub(super) fn colours(text: &str) -> Findings {
    let mut found = Findings::default();
    for (start, _) in text.match_indices('\u{1b}') {
        let code = &text[start + 1..];
        let length = if let Some(code) = code.strip_prefix('[') {
            let end = code
                .find(|c: char| !matches!(c, ' '..='?'))
                .unwrap_or(code.len());
            let is_whole = code[end..].starts_with(|c: char| c.is_ascii_alphabetic());
            is_whole.then_some(end + 2)
        } else {
            code.strip_prefix('(')
                .and(code.chars().nth(1))
                .map(|last| 1 + last.len_utf8())
        };
        if let Some(length) = length {
            found.mend(Cause::Colours, start..start + 1 + length, "");
        }
    }
    found
}

/// `&lt;cib&gt;`, as the source of a web page has it.
pub(super) fn escapes(text: &str) -> Findings {
    const ESCAPES: [(&str, &str); 7] = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&#34;", "\""),
        ("&#39;", "'"),
        ("&nbsp;", " "),
        ("&amp;", "&"),
    ];
    let mut found = Findings::default();
    if start_of_root(text).is_some() {
        return found;
    }
    let escaped = text.match_indices("&lt;").find(|(at, lt)| {
        let tag = &text[at + lt.len()..];
        let tag = tag
            .split(|c: char| c.is_whitespace() || matches!(c, '&' | '/'))
            .next();
        tag.is_some_and(is_root)
    });
    let Some((start, lt)) = escaped else {
        return found;
    };
    found.note(Cause::Escaped, start..start + lt.len());
    for (at, _) in text.match_indices('&') {
        let escape = ESCAPES
            .iter()
            .find(|(escape, _)| text[at..].starts_with(escape));
        if let Some((escape, plain)) = escape {
            found.replace(&(at..at + escape.len()), plain);
        }
    }
    found
}

/// Numbers before all lines, as `cat -n` and web pages put them there, or `>` as in quoted mail.
pub(super) fn prefixes(text: &str) -> Findings {
    let Some(root) = start_of_root(text) else {
        return Findings::default();
    };
    let line = text[..root].rfind('\n').map_or(0, |end| end + 1);
    let before = text[line..root].trim();
    let kind = if !before.is_empty() && before.chars().all(|c| matches!(c, '>' | ' ')) {
        Cause::QuoteMarks
    } else if before.starts_with(|c: char| c.is_ascii_digit()) {
        Cause::LineNumbers
    } else {
        return Findings::default();
    };
    let mut found = Findings::default();
    let mut last = None;
    for (start, line) in lines(text) {
        let mark = match kind {
            Cause::QuoteMarks => quote_marks(line).map(|length| (length, None)),
            _ => line_number(line).map(|(length, number)| (length, Some(number))),
        };
        let follows = match (last, mark) {
            (Some(last), Some((_, Some(number)))) => number == last + 1,
            (_, mark) => mark.is_some(),
        };
        if !follows {
            // The text around the document has no such marks, or others.
            if start >= root {
                break;
            }
            found.edits.clear();
        }
        last = mark.and_then(|(_, number)| number);
        if let Some((length, _)) = mark {
            found.replace(&(start..start + length), "");
        }
    }
    let places = || found.edits.iter().map(|edit| edit.span.range());
    let is_marked = |place: Range<usize>| {
        place.start == line
            && text
                .get(place.end..root)
                .is_some_and(|rest| rest.trim().is_empty())
    };
    // One mark before one line is only a text before the document.
    if found.edits.len() < 2 || !places().any(is_marked) {
        return Findings::default();
    }
    let first = places().next().unwrap_or_default();
    found.note(kind, first);
    found
}

fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut start = 0;
    text.split_inclusive('\n').map(move |line| {
        let at = start;
        start += line.len();
        (at, line)
    })
}

fn quote_marks(line: &str) -> Option<usize> {
    let rest = line.trim_start_matches(['>', ' ']);
    let marks = &line[..line.len() - rest.len()];
    let last = marks.rfind('>')?;
    Some(last + 1)
}

/// The length of a number before a line, and the number.
fn line_number(line: &str) -> Option<(usize, u32)> {
    let rest = line.trim_start_matches([' ', '\t']);
    let digits = rest
        .find(|c: char| !c.is_ascii_digit())
        .unwrap_or(rest.len());
    let number = rest[..digits].parse().ok()?;
    let mark = rest[digits..].starts_with([':', '.', '|', ')']);
    let length = line.len() - rest.len() + digits + usize::from(mark);
    Some((length, number)).filter(|(_, number)| *number < u32::MAX)
}
