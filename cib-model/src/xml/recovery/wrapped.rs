//! Extracts the configuration from the output of `cibadmin --query --output-as=xml`, which embeds it as text.

use crate::text::{Edit, SourceFile, Span};
use crate::xml::recovery::copy::EditedCopy;
use crate::xml::root::configuration_in;

/// Returns a copy that contains only the embedded configuration, if there is one.
pub(super) fn unwrap(source: &SourceFile) -> Option<EditedCopy> {
    let configuration = configuration_in(source.text())?;
    let around = [
        0..configuration.start,
        configuration.end..source.text().len(),
    ];
    let edits = around.map(|range| Edit {
        span: Span::from_range(&range),
        text: String::new(),
    });
    Some(EditedCopy::new(source, &edits))
}
