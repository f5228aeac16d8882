//! Repairs what libyaml, and so Ansible, accepts although our parser does not.
//!
//! libyaml ignores the indentation within quotes and brackets, and allows a tab after a colon.

use std::ops::Range;

use saphyr_parser::Parser;

use super::Offsets;
use super::scalar::unquote;
use crate::readers::draft::SpannedText;

/// The limit for the bytes that are parsed, because each repair starts again.
const MAX_PARSED_BYTES: usize = 1 << 22;
/// More than the indentation of any key.
const INDENT: usize = 64;

/// Returns a text without these errors, or `None` if it has another one.
pub(super) fn repair(source: &SpannedText) -> Option<SpannedText> {
    let mut repaired = source.replace(":\t", ": ");
    let mut parsed_bytes = 0;
    let mut last_error = None;
    loop {
        let text = repaired.text();
        let content = text.trim_start_matches('\u{feff}');
        let Some(error) = Parser::new_from_str(content).find_map(Result::err) else {
            return Some(repaired);
        };

        parsed_bytes += text.len();
        if parsed_bytes > MAX_PARSED_BYTES || last_error.as_ref() == Some(&error) {
            return None;
        }

        let at = Offsets::new(text, content).of(*error.marker());
        let lines = match error.info() {
            "invalid indentation in quoted scalar" => at..at + 1 + unquote(&text[at..]).len(),
            "invalid indentation" | "invalid indentation in flow construct" => {
                text[..at].rfind('\n')?..at
            }
            _ => return None,
        };
        repaired = indent(&repaired, lines);
        last_error = Some(error);
    }
}

/// Indents the line after each line break in a range.
fn indent(source: &SpannedText, range: Range<usize>) -> SpannedText {
    let mut indented = SpannedText::default();
    let mut copied = 0;
    for (offset, _) in source.text()[range.clone()].match_indices('\n') {
        let start = range.start + offset + 1;
        indented.push(&source.slice(copied..start));
        let span = source.slice(start..start).span();
        indented.push(&SpannedText::replaced(" ".repeat(INDENT), span));
        copied = start;
    }
    indented.push(&source.slice(copied..source.text().len()));
    indented
}
