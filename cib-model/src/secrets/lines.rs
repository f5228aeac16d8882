//! Finds the secrets in non-XML text, such as a cib-gen specification or `params ip=h passwd=hunter2`.

use std::ops::Range;

use super::{has_secret_word, keywords, logins, looks_like_nvpair, merge_ranges, uri};
use crate::facts;

/// The maximum length of a line in which the text after a secret is still shown.
const MAX_LINE_LENGTH: usize = 10_000;

/// Returns the byte ranges of the secrets, or `None` if the text may be an XML fragment.
pub(super) fn secrets(text: &str) -> Option<Vec<Range<usize>>> {
    if text.contains('<') || text.contains("/>") {
        return None;
    }
    // The name of an nvpair can come after its value, so mask the whole text.
    if looks_like_nvpair(text) && has_secret_word(text) {
        return Some(std::iter::once(0..text.len()).collect());
    }
    Some(named_secrets(text))
}

/// Returns the byte ranges of the secrets that follow their names, and of passwords in URIs.
pub(super) fn named_secrets(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    uri::passwords_in_words(text, 0, &mut found);
    let (mut start, mut previous) = (0, "");
    for line in text.split_inclusive('\n') {
        let mut at = 0;
        let content = line.trim_end();
        let secret = value_after_split_name(std::mem::replace(&mut previous, content), content);
        found.extend(secret.map(|secret| start + secret.start..start + secret.end));
        while let Some(secret) = first_secret(&content[at..]) {
            // Mask the rest of a very long line at once, because rescanning it for each secret would be quadratic.
            let end = if content.len() > MAX_LINE_LENGTH {
                content.len()
            } else {
                at + secret.end
            };
            found.push(start + at + secret.start..start + end);
            at = end;
        }

        let printed = printed_passwords(content).into_iter();
        found.extend(printed.map(|password| start + password.start..start + password.end));
        start += line.len();
    }
    merge_ranges(found)
}

/// Returns the range of the first value in a line, if its secret name begins at the end of the line before: `pass` and `word=hunter2`.
fn value_after_split_name(previous: &str, line: &str) -> Option<Range<usize>> {
    let (name, value) = line.split_once('=')?;
    let end = name.trim_start_matches([' ', '\t', '>']);
    let (before, start) = keywords::split_last_word(previous.trim_end_matches([' ', '\\']));
    let is_name =
        !start.is_empty() && !before.ends_with('=') && end.chars().all(keywords::is_word_char);
    let secret =
        leading_value(value).filter(|_| is_name && facts::is_secret(&[start, end].concat()))?;
    Some(name.len() + 1 + secret.start..name.len() + 1 + secret.end)
}

/// Appends the ranges of the values in assignments such as `passwd=hunter2`. `offset` is the position of `text` in the
/// file.
pub(super) fn push_assigned_secrets(text: &str, offset: usize, found: &mut Vec<Range<usize>>) {
    let mut at = 0;
    while let Some(start) = keywords::assigned_value_start(&text[at..]) {
        at += start;
        if let Some(secret) = leading_value(&text[at..]) {
            found.push(offset + at + secret.start..offset + at + secret.end);
            at += secret.end;
        }
    }
}

/// Returns the range of the first secret in a line that follows a secret name or password option.
fn first_secret(line: &str) -> Option<Range<usize>> {
    let ways = [
        keywords::assigned_value_start(line),
        keywords::secret_argument_start(line),
    ];
    let start = ways.into_iter().flatten().min()?;
    if let Some(login) = logins::password(line).filter(|password| password.start == start) {
        return Some(login);
    }
    let secret = leading_value(&line[start..])?;
    Some(start + secret.start..start + secret.end)
}

/// Returns the ranges of the passwords in assignments such as `password_script="echo hunter2"`.
fn printed_passwords(line: &str) -> Vec<Range<usize>> {
    const SUFFIX: &str = "_script";
    let mut found = Vec::new();
    // A line has few of these. The limit keeps a hostile one from taking quadratic time.
    for (at, _) in line.match_indices(SUFFIX).take(100) {
        let (before, after) = line.split_at(at + SUFFIX.len());
        let name = before
            .rsplit(|c| !keywords::is_word_char(c))
            .next()
            .unwrap_or_default();
        let Some(value) = after
            .trim_start()
            .strip_prefix(['=', ':'])
            .map(str::trim_start)
        else {
            continue;
        };

        // The quote can open before the name: `'password_script=echo hunter2'`.
        let inner = value.strip_prefix(['"', '\'']);
        let opening = inner.map_or(
            before[..before.len() - name.len()].chars().next_back(),
            |_| value.chars().next(),
        );
        let rest = inner.unwrap_or(value);
        let command = match opening {
            Some(quote @ ('"' | '\'')) => rest.split(quote).next().unwrap_or_default(),
            // YAML needs no quotes.
            _ if after.starts_with(':') => rest,
            _ => continue,
        };
        let start = line.len() - rest.len();
        let password = facts::password_in_script(name, command);
        found.extend(password.map(|password| start + password.start..start + password.end));
    }
    found
}

/// Returns the range of the quoted or unquoted value at the start of `text`.
fn leading_value(text: &str) -> Option<Range<usize>> {
    let value = text.trim_start();
    let start = text.len() - value.len();
    let quote = value.chars().next().filter(|c| matches!(c, '"' | '\''));
    let end = match quote {
        // A triple-quoted or unclosed value has no reliable end, so mask the rest of the text.
        Some(quote) if !value.starts_with("\"\"\"") => {
            closing_quote_end(value, quote).filter(|end| !opens_next_value(value, *end))
        }
        Some(_) => None,
        None => value.find(char::is_whitespace),
    };
    let end = end.unwrap_or(value.len());
    (end > 0).then_some(start..start + end)
}

/// Returns whether the quote before `end` opens the next value, as in `a="b c="d"`, where the first closing quote is
/// missing.
fn opens_next_value(text: &str, end: usize) -> bool {
    let before = text[..end].trim_end_matches(['"', '\'']);
    before.ends_with('=') && text[end..].starts_with(|c: char| !c.is_whitespace())
}

/// Returns the offset after the first unescaped closing quote.
fn closing_quote_end(value: &str, quote: char) -> Option<usize> {
    let mut is_escaped = false;
    let ends = value.char_indices().skip(1).find(|(_, c)| {
        let ends = *c == quote && !is_escaped;
        is_escaped = *c == '\\' && !is_escaped;
        ends
    });
    ends.map(|(at, _)| at + 1)
}
