//! The errors in a settings file, each with its line and column.

use std::ops::Range;

use cib_model::internal::special_space_in_toml;
use cib_model::{SourceFile, Span};
use toml::de::DeTable;

use crate::text::sanitize::plain;

/// An error in a settings file, or in a file that it names. An invalid setting is printed as `file:line:column: message`.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct SettingsError(pub(super) String);

/// Converts an error of the TOML parser, and replaces serde's terms with those of TOML.
pub(super) fn toml_error(source: &SourceFile, error: &toml::de::Error) -> SettingsError {
    let range = error.span().unwrap_or_default();
    if let Some(message) = special_space_in_toml(source.text(), range.start)
        && DeTable::parse(source.text()).is_err()
    {
        return invalid_setting(source, &range, &message);
    }

    // Below a header such as `[[allow]]`, the key belongs to that table.
    if source.text().get(range.clone()) == Some("extend") {
        return invalid_setting(
            source,
            &range,
            "write `extend` once, at the top of the file",
        );
    }

    let message = error
        .message()
        .replace("invalid type: map", "invalid type: table")
        .replace("expected a map", "expected a table")
        .replace("expected a sequence", "expected an array");
    invalid_setting(source, &range, &message)
}

pub(super) fn span(range: &Range<usize>) -> Span {
    let at = |byte: usize| u32::try_from(byte).unwrap_or(u32::MAX);
    Span::new(at(range.start), at(range.end))
}

pub(super) fn invalid_setting(
    source: &SourceFile,
    range: &Range<usize>,
    message: &str,
) -> SettingsError {
    let start = source.position(span(range).start());
    SettingsError(format!(
        "{}:{}:{}: {}",
        plain(source.name()),
        start.line,
        start.column,
        plain(message.trim_end())
    ))
}
