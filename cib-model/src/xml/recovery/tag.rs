//! Scans start tags, tolerating common mistakes.

use crate::text::spaces::is_special_space;
use crate::xml::XML_WHITESPACE;
use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::quoted;
use crate::xml::recovery::reader::Reader;
use crate::xml::recovery::words::name_length;

/// The way in which a start tag ends.
pub(super) enum TagEnd {
    /// With `>`, so that an end tag must follow.
    Open,
    Empty,
    /// The text ends inside the tag.
    Truncated,
}

/// Scans a start tag up to its `>`. Returns `None` if its meaning cannot be determined.
pub(super) fn read(reader: &mut Reader<'_>) -> Option<TagEnd> {
    let start = reader.at;
    reader.at += 1;
    let name = name_length(reader.rest());
    if name == 0 {
        return None;
    }

    reader.at += name;
    // Words after an unquoted value may be part of that value.
    let mut follows_unquoted_value = false;
    loop {
        let has_blank = skip_whitespace(reader);
        match reader.rest().chars().next() {
            None => return Some(TagEnd::Truncated),
            Some('>') => {
                reader.at += 1;
                return Some(TagEnd::Open);
            }
            Some('/') => {
                reader.rest().strip_prefix("/>")?;
                reader.at += "/>".len();
                return Some(TagEnd::Empty);
            }
            Some('<') => {
                reader
                    .found
                    .report(Cause::UnclosedTag, start..start + 1 + name);
                return None;
            }
            Some(_) => {}
        }
        let start = reader.at;
        let length = name_length(reader.rest());
        if length == 0 {
            return None;
        }

        let name = start..start + length;
        if !has_blank {
            reader.found.replace(&(start..start), " ");
            reader.found.report(Cause::MissingSpace, name.clone());
        }
        reader.at += length;
        skip_whitespace(reader);
        if reader.rest().starts_with(['"', '\'']) {
            let quote = reader.at..reader.at + 1;
            let is_value = quoted::is_complete_value(reader.rest());
            let cause = if is_value {
                Cause::NoEquals
            } else {
                Cause::QuoteInValue
            };
            reader
                .found
                .report(cause, if is_value { name } else { quote });
            return None;
        }
        if !reader.rest().starts_with('=') {
            if !follows_unquoted_value {
                reader.found.report(Cause::NoValue, name);
            }
            follows_unquoted_value = true;
            continue;
        }

        reader.at += 1;
        skip_whitespace(reader);
        follows_unquoted_value = !quoted::read(reader)?;
    }
}

/// Skips whitespace, correcting special spaces. Returns whether there was any.
fn skip_whitespace(reader: &mut Reader<'_>) -> bool {
    let start = reader.at;
    while let Some(c) = reader.rest().chars().next() {
        let range = reader.at..reader.at + c.len_utf8();
        if is_special_space(c) {
            reader
                .found
                .report_and_replace(Cause::SpecialSpace(c), range.clone(), " ");
        } else if !XML_WHITESPACE.contains(&c) {
            break;
        }
        reader.at = range.end;
    }
    reader.at > start
}
