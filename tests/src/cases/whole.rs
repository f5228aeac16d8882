//! Converts rule examples into documents that real tools accept.

use cib_model::cib::Attr;
use cib_model::{SourceFile, Span, parse};

/// Removes the `«»` markers, and returns the text and the span that they enclosed.
pub fn unmark(marked: &str) -> (String, Option<Span>) {
    let place = || {
        let (before, rest) = marked.split_once('«')?;
        let (inside, after) = rest.split_once('»')?;
        let start = u32::try_from(before.len()).ok()?;
        let end = start + u32::try_from(inside.len()).ok()?;
        Some((format!("{before}{inside}{after}"), Span::new(start, end)))
    };
    place().map_or_else(
        || (marked.to_owned(), None),
        |(text, span)| (text, Some(span)),
    )
}

/// Completes an example with the sections and attributes that the schema requires. Returns the document and its schema,
/// which defaults to the newest installed one.
///
/// # Panics
///
/// If the text is not well-formed.
pub fn whole_document(text: &str) -> (String, String) {
    let source = SourceFile::new("example.xml", text);
    let mut cib = parse(&source).unwrap().cib;
    for (attribute, value) in [
        (&mut cib.admin_epoch, "0"),
        (&mut cib.epoch, "1"),
        (&mut cib.num_updates, "0"),
    ] {
        *attribute = Some(Attr::new(value));
    }
    let newest = || Attr::new("pacemaker-3.9");
    let named = cib.validate_with.get_or_insert_with(newest);
    let schema = named.as_str().to_owned();
    let configuration = cib.configuration.get_or_insert_default();
    configuration.crm_config.get_or_insert_default();
    configuration.nodes.get_or_insert_default();
    configuration.resources.get_or_insert_default();
    configuration.constraints.get_or_insert_default();
    (cib.to_xml("cib"), schema)
}
