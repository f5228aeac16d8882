//! The value of an attribute as people write it.

use std::ops::Range;

use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::findings::Findings;
use crate::xml::recovery::reader::Reader;
use crate::xml::recovery::words::goes_on;

/// Quotes that are none in XML.
pub(super) fn is_quote(c: char) -> bool {
    matches!(
        c,
        '\u{2018}'..='\u{201f}' | '\u{2032}'..='\u{2036}' | '\u{2039}' | '\u{203a}' | '\u{301d}'..='\u{301f}'
        | '«' | '»' | '´' | '`' | '＂' | '＇' | 'ʺ' | 'ʼ'
    )
}

/// Reads a value with its quotes. Whether it has some; None where nobody can say where it ends.
pub(super) fn read(reader: &mut Reader<'_>) -> Option<bool> {
    let start = reader.at;
    match reader.rest().chars().next()? {
        quote @ ('"' | '\'') => plain(reader, quote)?,
        quote if is_quote(quote) => typographic(reader, quote)?,
        '\\' if reader.rest().starts_with("\\\"") => {
            reader.found.note(Cause::Backslash, start..start + 1);
            let end = reader.rest()[2..].find('"')?;
            reader.at += 2 + end + 1;
        }
        _ => {
            let rest = reader.rest();
            let end = rest
                .find(|c: char| c.is_whitespace() || c == '>')
                .unwrap_or(rest.len());
            let end = rest[..end].trim_end_matches('/').len();
            reader.found.note(Cause::NoQuotes, start..start + end);
            reader.at += end;
            return Some(false);
        }
    }
    Some(true)
}

/// Whether a text starts with a value in quotes, behind which a tag goes on.
pub(super) fn is_whole(text: &str) -> bool {
    let quote = text.chars().next().unwrap_or_default();
    let value = text[quote.len_utf8()..].split_once(quote);
    value.is_some_and(|(value, behind)| !value.contains(['<', '=']) && goes_on(behind))
}

/// A value that starts with a quote of XML.
fn plain(reader: &mut Reader<'_>, quote: char) -> Option<()> {
    let open = reader.at..reader.at + 1;
    let rest = &reader.text[open.end..];
    let Some(length) = rest.find(quote) else {
        if closed_by_typographic(reader, quote, rest) {
            return Some(());
        }
        // Nothing follows that could belong to anything else.
        if !rest.contains(['<', '>']) {
            return reader.cut_off();
        }
        reader.found.note(Cause::OpenQuote, open);
        return None;
    };
    let value = &rest[..length];
    let behind = &rest[length + 1..];
    let is_apart = !behind.starts_with(|c: char| c.is_alphanumeric() || is_mark(c));
    let has_tag = value.contains('<');
    let is_whole = if has_tag {
        is_apart && !value.contains('\n') && !value.trim_end().ends_with('=') && goes_on(behind)
    } else {
        is_apart || goes_on(behind) && !value.trim_end().ends_with('=')
    };
    if is_whole {
        escape(reader.text, open.end..open.end + length, &mut reader.found);
        reader.at = open.end + length + 1;
        return Some(());
    }
    if closed_by_typographic(reader, quote, value) {
        return Some(());
    }
    if has_tag || value.trim_end().ends_with('=') {
        reader.found.note(Cause::OpenQuote, open);
    } else {
        let close = open.end + length;
        reader.found.note(Cause::QuoteInValue, close..close + 1);
    }
    None
}

fn is_mark(c: char) -> bool {
    matches!(c, '_' | '-' | '.' | ':' | '"' | '\'')
}

/// `"value”`: reads up to a typographic quote behind which the tag goes on. Whether there is one.
fn closed_by_typographic(reader: &mut Reader<'_>, quote: char, rest: &str) -> bool {
    let start = reader.at + 1;
    let line = rest.split(['<', '\n']).next().unwrap_or_default();
    let mut quotes = line.char_indices().filter(|(_, c)| is_quote(*c));
    let close = quotes.find(|(at, c)| {
        let behind = start + at + c.len_utf8();
        goes_on(&reader.text[behind..])
    });
    let Some((length, close)) = close else {
        return false;
    };
    let end = start + length;
    escape(reader.text, start..end, &mut reader.found);
    reader.at = end + close.len_utf8();
    let place = end..reader.at;
    let cause = Cause::TypographicQuote(close);
    reader
        .found
        .mend(cause, place, quote.encode_utf8(&mut [0; 4]));
    true
}

/// `“value”`, or `“value"`: the value ends at the first quote behind which the tag goes on.
fn typographic(reader: &mut Reader<'_>, quote: char) -> Option<()> {
    let open = reader.at..reader.at + quote.len_utf8();
    let rest = &reader.text[open.end..];
    let line = rest.split(['<', '\n']).next().unwrap_or_default();
    let mut quotes = line
        .char_indices()
        .filter(|(_, c)| is_quote(*c) || matches!(c, '"' | '\''));
    let close = quotes.find(|(at, c)| goes_on(&rest[at + c.len_utf8()..]));
    reader
        .found
        .mend(Cause::TypographicQuote(quote), open.clone(), "\"");
    let (length, close) = close?;
    let value = open.end..open.end + length;
    if reader.text[value.clone()].contains('"') {
        reader.found.note(Cause::QuoteInValue, value);
        return None;
    }
    escape(reader.text, value.clone(), &mut reader.found);
    reader.at = value.end + close.len_utf8();
    let place = value.end..reader.at;
    if close == '"' {
        return Some(());
    }
    reader
        .found
        .mend(Cause::TypographicQuote(close), place, "\"");
    Some(())
}

/// Escapes what has to be escaped in some bytes of a text.
pub(super) fn escape(text: &str, place: Range<usize>, found: &mut Findings) {
    const KNOWN: [&str; 5] = ["amp", "lt", "gt", "quot", "apos"];
    let words = &text[place.clone()];
    // Two searches for one character are faster than one for two, and hardly any value has either.
    if !words.contains('&') && !words.contains('<') {
        return;
    }
    for (at, c) in words.match_indices(['&', '<']) {
        let start = place.start + at;
        let here = start..start + 1;
        if c == "<" {
            found.mend(Cause::LessThan, here, "&lt;");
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
            found.note(Cause::ForeignEntity, start..start + 1 + end + 1);
        } else if is_number || KNOWN.iter().any(|known| name.starts_with(known)) {
            found.note(Cause::UnclearAmpersand, here);
        } else {
            found.mend(Cause::Ampersand, here, "&amp;");
        }
    }
}
