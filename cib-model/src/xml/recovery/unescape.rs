//! Undoes changes that affect a whole pasted text: color codes, HTML escapes and line prefixes.

use std::ops::Range;

use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::findings::Findings;
use crate::xml::root::{is_root, start_of_root};

/// Removes terminal color codes, as found in the output of `script` or a pager.
pub(super) fn strip_color_codes(text: &str) -> Findings {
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
            found.report_and_replace(Cause::ColorCodes, start..start + 1 + length, "");
        }
    }
    found
}

/// Unescapes a document written as `&lt;cib&gt;`, as in the source of a web page.
pub(super) fn unescape_html(text: &str) -> Findings {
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

    found.report(Cause::Escaped, start..start + lt.len());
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

/// Removes line numbers, as added by `cat -n` or web pages, and the `>` prefixes of quoted mail.
pub(super) fn strip_line_prefixes(text: &str) -> Findings {
    let Some(root) = start_of_root(text) else {
        return Findings::default();
    };

    let line = text[..root].rfind('\n').map_or(0, |end| end + 1);
    let before = text[line..root].trim();
    let kind = if !before.is_empty() && before.chars().all(|c| matches!(c, '>' | ' ')) {
        Cause::MailQuotePrefix
    } else if before.starts_with(|c: char| c.is_ascii_digit()) {
        Cause::LineNumbers
    } else {
        return Findings::default();
    };

    let mut found = Findings::default();
    let mut last = None;
    for (start, line) in lines_with_offsets(text) {
        let mark = match kind {
            Cause::MailQuotePrefix => mail_prefix_length(line).map(|length| (length, None)),
            _ => line_number(line).map(|(length, number)| (length, Some(number))),
        };
        let follows = match (last, mark) {
            (Some(last), Some((_, Some(number)))) => number == last + 1,
            (_, mark) => mark.is_some(),
        };
        if !follows {
            // Text around the document may have no prefixes, or different ones.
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
    let is_marked = |range: Range<usize>| {
        range.start == line
            && text
                .get(range.end..root)
                .is_some_and(|rest| rest.trim().is_empty())
    };
    // A prefix on a single line is treated as text before the document.
    if found.edits.len() < 2 || !places().any(is_marked) {
        return Findings::default();
    }

    let first = places().next().unwrap_or_default();
    found.report(kind, first);
    found
}

fn lines_with_offsets(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut start = 0;
    text.split_inclusive('\n').map(move |line| {
        let at = start;
        start += line.len();
        (at, line)
    })
}

fn mail_prefix_length(line: &str) -> Option<usize> {
    let rest = line.trim_start_matches(['>', ' ']);
    let marks = &line[..line.len() - rest.len()];
    let last = marks.rfind('>')?;
    Some(last + 1)
}

/// Parses a line number prefix, and returns its length and value.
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
