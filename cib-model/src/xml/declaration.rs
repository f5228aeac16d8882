//! Checks the encoding in the XML declaration against the file.

use std::ops::Range;

use crate::text::{Encoding, SourceFile, Span};

/// A reason why libxml2 rejects or misreads the bytes of a well-formed text.
#[derive(Debug, Clone, Copy, thiserror::Error)]
pub(super) enum EncodingProblem {
    #[error("the file has bytes that are invalid in its encoding")]
    InvalidBytes,
    #[error("the file declares an unknown encoding")]
    Unknown,
    #[error("the file is not in the encoding that it declares")]
    Wrong,
    #[error("the file declares ASCII, but has other characters")]
    NotAscii,
}

pub(super) const ENCODING_HELP: &str =
    "save the file as UTF-8, with `encoding=\"UTF-8\"` in its declaration";

/// Returns the problem with the encoding of a file. A text that was not decoded from bytes has none.
pub(super) fn encoding_problem(source: &SourceFile) -> Option<(EncodingProblem, Span)> {
    if let Some(at) = source.invalid_offsets().next() {
        return Some((EncodingProblem::InvalidBytes, Span::new(at, at)));
    }

    let actual = source.encoding()?;
    let text = source.text();
    let range = declared_value(text, "encoding")?;
    let label = text[range.clone()].to_ascii_uppercase();
    let is_ascii = || source.content().is_ascii();
    let declared = encoding_rs::Encoding::for_label_no_replacement(label.as_bytes()).map(Encoding);
    let problem = match declared {
        None if is_code_page(&label) && is_ascii() => return None,
        None => EncodingProblem::Unknown,
        // A shell that saves text as UTF-16 leaves `UTF-8` in the declaration, and .NET does the opposite. Pacemaker 2
        // reads both.
        Some(declared) if declared == Encoding::UTF_8 || label == "UTF-16" => return None,
        Some(declared) if declared != actual && (declared.is_utf16() || actual.is_utf16()) => {
            EncodingProblem::Wrong
        }
        // libxml2 prefers the declaration to the mark of UTF-8.
        Some(declared) if declared != actual && !is_ascii() => EncodingProblem::Wrong,
        // `encoding_rs` reads ASCII as windows-1252.
        Some(_) if (label.contains("ASCII") || label.starts_with("ANSI")) && !is_ascii() => {
            EncodingProblem::NotAscii
        }
        Some(_) => return None,
    };
    Some((problem, Span::from_range(&range)))
}

/// Returns whether libxml2 may support a label through iconv, such as `CP850` or `UTF_8`, but not `UFT-8` or `ISO-8895-1`.
fn is_code_page(label: &str) -> bool {
    const FAMILIES: [&str; 9] = [
        "CP", "IBM", "ISO2022", "ISO646", "ISO8859", "ISOIR", "KOI", "MAC", "UTF",
    ];
    let label = label.replace(['-', '_'], "");
    FAMILIES.iter().any(|family| label.starts_with(family))
}

/// Returns the span of the first character that libxml2 decodes as another one.
///
/// `encoding_rs` follows the web browsers. They read ISO-8859-1, -9 and -11 as the Windows code pages that have letters
/// for the bytes 0x80 to 0x9F, and the yen sign and overline of Shift JIS as `\` and `~`.
pub fn ambiguous_character(source: &SourceFile) -> Option<Span> {
    let encoding = source.encoding()?;
    let text = source.text();
    let label = text[declared_value(text, "encoding")?].to_ascii_uppercase();
    if label.contains("WINDOWS") || label.contains("CP") || label.starts_with("MS") {
        return None;
    }

    let (at, found) = if encoding.0 == encoding_rs::SHIFT_JIS {
        text.match_indices(['\\', '~']).next()?
    } else if encoding.name().starts_with("windows-") {
        let mut letters = text.match_indices(|c: char| !c.is_ascii());
        letters.find(|(_, letter)| matches!(*encoding.encode(letter), [0x80..=0x9f]))?
    } else {
        return None;
    };
    Some(Span::from_range(&(at..at + found.len())))
}

/// Returns the range of a value in the XML declaration. `key` is `version` or `encoding`.
pub fn declared_value(text: &str, key: &str) -> Option<Range<usize>> {
    let declaration = text.trim_start_matches('\u{feff}').strip_prefix("<?xml")?;
    let start = text.len() - declaration.len();
    let declaration = declaration.split("?>").next()?;
    let rest = declaration.split_once(key)?.1.trim_start();
    let rest = rest.strip_prefix('=')?.trim_start();
    let quote = rest.chars().next().filter(|c| matches!(c, '"' | '\''))?;
    let value = rest[1..].split(quote).next()?;
    let at = start + declaration.len() - rest.len() + 1;
    Some(at..at + value.len())
}
