//! What `cibadmin --query --output-as=xml` prints: the configuration as text in another document.

use crate::text::{Edit, SourceFile, Span};
use crate::xml::recovery::copy::Copy;
use crate::xml::root::configuration_in;

/// The configuration alone.
pub(super) fn unwrap(source: &SourceFile) -> Option<Copy> {
    let configuration = configuration_in(source.text())?;
    let around = [
        0..configuration.start,
        configuration.end..source.text().len(),
    ];
    let edits = around.map(|place| Edit {
        span: Span::from_range(&place),
        text: String::new(),
    });
    Some(Copy::new(source, &edits))
}
