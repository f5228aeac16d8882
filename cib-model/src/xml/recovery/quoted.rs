//! Scans attribute values, tolerating wrong or missing quotes and missing escapes.

use std::ops::Range;

use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::findings::Findings;
use crate::xml::recovery::reader::Reader;
use crate::xml::recovery::words::continues_tag;

/// Returns whether `c` looks like a quotation mark but is not valid as one in XML.
pub(super) fn is_typographic_quote(c: char) -> bool {
    matches!(
        c,
        '\u{2018}'..='\u{201f}' | '\u{2032}'..='\u{2036}' | '\u{2039}' | '\u{203a}' | '\u{301d}'..='\u{301f}'
        | '«' | '»' | '´' | '`' | '＂' | '＇' | 'ʺ' | 'ʼ'
    )
}

/// Scans an attribute value. Returns whether it was quoted, or `None` if its end cannot be determined.
pub(super) fn read(reader: &mut Reader<'_>) -> Option<bool> {
    let start = reader.at;
    match reader.rest().chars().next()? {
        quote @ ('"' | '\'') => read_ascii_quoted(reader, quote)?,
        quote if is_typographic_quote(quote) => read_typographic_quoted(reader, quote)?,
        '\\' if reader.rest().starts_with("\\\"") => {
            reader.found.report(Cause::Backslash, start..start + 1);
            let end = reader.rest()[2..].find('"')?;
            reader.at += 2 + end + 1;
        }
        _ => {
            let rest = reader.rest();
            let end = rest
                .find(|c: char| c.is_whitespace() || c == '>')
                .unwrap_or(rest.len());
            let end = rest[..end].trim_end_matches('/').len();
            reader.found.report(Cause::NoQuotes, start..start + end);
            reader.at += end;
            return Some(false);
        }
    }
    Some(true)
}

/// Returns whether `text` starts with a quoted value that is followed by another attribute or the end of the tag.
pub(super) fn is_complete_value(text: &str) -> bool {
    let quote = text.chars().next().unwrap_or_default();
    let value = text[quote.len_utf8()..].split_once(quote);
    value.is_some_and(|(value, after)| !value.contains(['<', '=']) && continues_tag(after))
}

/// Scans a value that starts with `"` or `'`.
fn read_ascii_quoted(reader: &mut Reader<'_>, quote: char) -> Option<()> {
    let open = reader.at..reader.at + 1;
    let rest = &reader.text[open.end..];
    let Some(length) = rest.find(quote) else {
        if try_close_with_typographic_quote(reader, quote, rest) {
            return Some(());
        }
        // No further tags follow, so the file is truncated.
        if !rest.contains(['<', '>']) {
            return reader.report_truncated();
        }
        reader.found.report(Cause::UnclosedQuote, open);
        return None;
    };

    let value = &rest[..length];
    let after = &rest[length + 1..];
    let is_apart =
        !after.starts_with(|c: char| c.is_alphanumeric() || is_name_punctuation_or_quote(c));
    let has_tag = value.contains('<');
    let is_complete_value = if has_tag {
        is_apart
            && !value.contains('\n')
            && !value.trim_end().ends_with('=')
            && continues_tag(after)
    } else {
        is_apart || (continues_tag(after) && !value.trim_end().ends_with('='))
    };
    if is_complete_value {
        escape(reader.text, open.end..open.end + length, &mut reader.found);
        reader.at = open.end + length + 1;
        return Some(());
    }
    if try_close_with_typographic_quote(reader, quote, value) {
        return Some(());
    }

    if has_tag || value.trim_end().ends_with('=') {
        reader.found.report(Cause::UnclosedQuote, open);
    } else {
        let close = open.end + length;
        reader.found.report(Cause::QuoteInValue, close..close + 1);
    }
    None
}

fn is_name_punctuation_or_quote(c: char) -> bool {
    matches!(c, '_' | '-' | '.' | ':' | '"' | '\'')
}

/// Scans a value that is closed by a typographic quote, as in `"value”`. Returns whether it is.
fn try_close_with_typographic_quote(reader: &mut Reader<'_>, quote: char, rest: &str) -> bool {
    let start = reader.at + 1;
    let line = rest.split(['<', '\n']).next().unwrap_or_default();
    let mut quotes = line
        .char_indices()
        .filter(|(_, c)| is_typographic_quote(*c));
    let close = quotes.find(|(at, c)| {
        let after = start + at + c.len_utf8();
        continues_tag(&reader.text[after..])
    });
    let Some((length, close)) = close else {
        return false;
    };

    let end = start + length;
    escape(reader.text, start..end, &mut reader.found);
    reader.at = end + close.len_utf8();
    let range = end..reader.at;
    let cause = Cause::TypographicQuote(close);
    reader
        .found
        .report_and_replace(cause, range, quote.encode_utf8(&mut [0; 4]));
    true
}

/// Scans `“value”` or `“value"`. The value ends at the first quote that is followed by another attribute or the end of
/// the tag.
fn read_typographic_quoted(reader: &mut Reader<'_>, quote: char) -> Option<()> {
    let open = reader.at..reader.at + quote.len_utf8();
    let rest = &reader.text[open.end..];
    let line = rest.split(['<', '\n']).next().unwrap_or_default();
    let mut quotes = line
        .char_indices()
        .filter(|(_, c)| is_typographic_quote(*c) || matches!(c, '"' | '\''));
    let close = quotes.find(|(at, c)| continues_tag(&rest[at + c.len_utf8()..]));
    reader
        .found
        .report_and_replace(Cause::TypographicQuote(quote), open.clone(), "\"");
    let (length, close) = close?;
    let value = open.end..open.end + length;
    if reader.text[value.clone()].contains('"') {
        reader.found.report(Cause::QuoteInValue, value);
        return None;
    }

    escape(reader.text, value.clone(), &mut reader.found);
    reader.at = value.end + close.len_utf8();
    let range = value.end..reader.at;
    if close == '"' {
        return Some(());
    }

    reader
        .found
        .report_and_replace(Cause::TypographicQuote(close), range, "\"");
    Some(())
}

/// Reports unescaped `&` and `<` in a range of `text`, and escapes them where that is unambiguous.
pub(super) fn escape(text: &str, range: Range<usize>, found: &mut Findings) {
    const KNOWN: [&str; 5] = ["amp", "lt", "gt", "quot", "apos"];
    let words = &text[range.clone()];
    // Two searches for one character are faster than one for two, and hardly any value has either.
    if !words.contains('&') && !words.contains('<') {
        return;
    }

    for (at, c) in words.match_indices(['&', '<']) {
        let start = range.start + at;
        let here = start..start + 1;
        if c == "<" {
            found.report_and_replace(Cause::LessThan, here, "&lt;");
            continue;
        }

        let rest = &words[at + 1..];
        let end = rest
            .find(|c: char| !c.is_ascii_alphanumeric() && c != '#')
            .unwrap_or(rest.len());
        let name = &rest[..end];
        let is_closed = !name.is_empty() && rest[end..].starts_with(';');
        let is_number = name
            .strip_prefix('#')
            .is_some_and(|number| !number.is_empty());
        if is_closed && (is_number || KNOWN.contains(&name)) {
            continue;
        }

        if is_closed {
            found.report(Cause::UndefinedEntity, start..start + 1 + end + 1);
        } else if is_number || KNOWN.iter().any(|known| name.starts_with(known)) {
            found.report(Cause::AmbiguousAmpersand, here);
        } else {
            found.report_and_replace(Cause::Ampersand, here, "&amp;");
        }
    }
}
