//! Values that the text does not tell.

use crate::input::draft::Phrase;
use crate::text::Span;
use crate::value::placeholder::HIDDEN;
pub(crate) use crate::value::placeholder::{filled_in_length, is_unknown, placeholder_length};

/// The value of a name that somebody chose. One that is hidden, or that a template or a person has yet to fill in, is not
/// known, and nothing is said about it.
pub(crate) fn value(written: &Phrase) -> Phrase {
    if is_unknown(written.text()) || is_redacted(written.text()) {
        Phrase::nowhere(HIDDEN)
    } else {
        written.clone()
    }
}

/// Returns whether a person has masked a value before sharing the text: `xxxx`, `[REDACTED]`.
fn is_redacted(value: &str) -> bool {
    const SHORTEST: usize = 3;
    let is_run = |sign: u8| {
        value.len() >= SHORTEST && value.bytes().all(|it| it.eq_ignore_ascii_case(&sign))
    };
    is_run(b'x')
        || is_run(b'.')
        || value
            .trim_matches(['[', ']', '*'])
            .eq_ignore_ascii_case("redacted")
}

/// The value of an attribute of an element, where no value stands for an unknown one.
pub(crate) fn attribute(written: &Phrase) -> Phrase {
    if is_unknown(written.text()) {
        Phrase::nowhere(written.text())
    } else {
        written.clone()
    }
}

/// A word that the text implies.
pub(in crate::input) fn implied(word: &str, place: Span) -> Phrase {
    Phrase::instead(word, place)
}
