//! A start tag as people write it.

use crate::xml::BLANKS;
use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::quoted;
use crate::xml::recovery::reader::Reader;
use crate::xml::recovery::words::{is_odd_blank, word};

/// How a start tag ends.
pub(super) enum End {
    /// The element has an end tag.
    Open,
    Empty,
    /// The text ends before.
    CutOff,
}

/// Reads a start tag up to its `>`. None where nobody can say what was meant.
pub(super) fn read(reader: &mut Reader<'_>) -> Option<End> {
    let start = reader.at;
    reader.at += 1;
    let name = word(reader.rest());
    if name == 0 {
        return None;
    }
    reader.at += name;
    // Behind a value without quotes, the next words may belong to it.
    let mut is_torn = false;
    loop {
        let has_blank = blanks(reader);
        match reader.rest().chars().next() {
            None => return Some(End::CutOff),
            Some('>') => {
                reader.at += 1;
                return Some(End::Open);
            }
            Some('/') => {
                reader.rest().strip_prefix("/>")?;
                reader.at += "/>".len();
                return Some(End::Empty);
            }
            Some('<') => {
                reader.found.note(Cause::OpenTag, start..start + 1 + name);
                return None;
            }
            Some(_) => {}
        }
        let start = reader.at;
        let length = word(reader.rest());
        if length == 0 {
            return None;
        }
        let name = start..start + length;
        if !has_blank {
            reader.found.replace(&(start..start), " ");
            reader.found.note(Cause::MissingBlank, name.clone());
        }
        reader.at += length;
        blanks(reader);
        if reader.rest().starts_with(['"', '\'']) {
            let quote = reader.at..reader.at + 1;
            let is_value = quoted::is_whole(reader.rest());
            let cause = if is_value {
                Cause::NoEquals
            } else {
                Cause::QuoteInValue
            };
            reader
                .found
                .note(cause, if is_value { name } else { quote });
            return None;
        }
        if !reader.rest().starts_with('=') {
            if !is_torn {
                reader.found.note(Cause::NoValue, name);
            }
            is_torn = true;
            continue;
        }
        reader.at += 1;
        blanks(reader);
        is_torn = !quoted::read(reader)?;
    }
}

/// Skips blanks, and says whether there were any.
fn blanks(reader: &mut Reader<'_>) -> bool {
    let start = reader.at;
    while let Some(c) = reader.rest().chars().next() {
        let place = reader.at..reader.at + c.len_utf8();
        if is_odd_blank(c) {
            reader.found.mend(Cause::OddBlank(c), place.clone(), " ");
        } else if !BLANKS.contains(&c) {
            break;
        }
        reader.at = place.end;
    }
    reader.at > start
}
