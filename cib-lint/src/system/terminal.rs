//! Fits messages to the terminal.

use crate::text::terminal::{words_and_code, wrap_unbroken};

/// The minimum width of wrapped text. A narrower terminal wraps the lines itself.
const MIN_TEXT_WIDTH: usize = 10;

/// Returns the width of the terminal, which `COLUMNS` overrides.
pub fn width() -> Option<usize> {
    let columns = std::env::var("COLUMNS")
        .ok()
        .and_then(|text| text.parse().ok());
    let measured = || terminal_size::terminal_size().map(|(width, _)| width.0);
    columns
        .filter(|columns| *columns > 0)
        .or_else(measured)
        .map(usize::from)
}

/// Wraps a text, and indents all lines but the first. Text in backticks is not broken, because it may be a command.
pub fn wrap(text: &str, indent: usize, width: usize) -> String {
    let width = width.saturating_sub(indent).max(MIN_TEXT_WIDTH);
    wrap_unbroken(words_and_code(text), width).join(&format!("\n{:indent$}", ""))
}
