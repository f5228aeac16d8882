//! Handles values that are redacted, placeholders, or only implied.

use crate::input::draft::SpannedText;
use crate::text::Span;
use crate::value::placeholder::HIDDEN;
pub(crate) use crate::value::placeholder::{
    is_unknown, placeholder_length, placeholder_or_command_length,
};

/// Returns the value for an nvpair. A redacted value or placeholder becomes [`HIDDEN`] without a span, so rules ignore
/// it.
pub(crate) fn nvpair_value(written: &SpannedText) -> SpannedText {
    if is_unknown(written.text()) || is_redacted(written.text()) {
        SpannedText::synthetic(HIDDEN)
    } else {
        written.clone()
    }
}

/// Returns whether the user redacted a value before sharing the text: `xxxx`, `[REDACTED]`.
fn is_redacted(value: &str) -> bool {
    const MIN_LENGTH: usize = 3;
    let is_run = |sign: u8| {
        value.len() >= MIN_LENGTH && value.bytes().all(|it| it.eq_ignore_ascii_case(&sign))
    };
    is_run(b'x')
        || is_run(b'.')
        || value
            .trim_matches(['[', ']', '*'])
            .eq_ignore_ascii_case("redacted")
}

/// Returns the value for an XML attribute. Attributes have no marker for unknown values, so a placeholder only loses
/// its span.
pub(crate) fn attribute_value(written: &SpannedText) -> SpannedText {
    if is_unknown(written.text()) {
        SpannedText::synthetic(written.text())
    } else {
        written.clone()
    }
}

/// Creates a word that the source only implies at `span`.
pub(in crate::input) fn implied(word: &str, span: Span) -> SpannedText {
    SpannedText::replaced(word, span)
}
