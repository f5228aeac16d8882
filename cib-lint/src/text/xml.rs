//! Helpers for the XML output formats.

#[cfg(feature = "cli")]
use xmlwriter::{Indent, Options, XmlWriter};

#[cfg(feature = "cli")]
use super::sanitize::plain;

#[cfg(feature = "cli")]
pub(crate) fn writer() -> XmlWriter {
    let mut writer = XmlWriter::new(Options {
        indent: Indent::Spaces(2),
        ..Options::default()
    });
    writer.write_declaration();
    writer
}

/// Sanitizes and escapes untrusted text for XML. Also replaces U+FFFE and U+FFFF, which XML forbids.
#[cfg(feature = "cli")]
pub(crate) fn sanitize(text: &str) -> String {
    escaped(&plain(text).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}"))
}

/// Escapes `&`, `<` and `>`. xmlwriter only escapes quotes in attributes and `<` in text, and would let the forbidden
/// `]]>` through.
pub(crate) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}
