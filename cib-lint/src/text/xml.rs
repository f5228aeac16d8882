//! What the formats in XML have in common.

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

/// A text of a user as an attribute or an element can have it: two characters are nowhere in XML.
#[cfg(feature = "cli")]
pub(crate) fn shown(text: &str) -> String {
    escaped(&plain(text).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}"))
}

/// xmlwriter escapes quotes in attributes and `<` in texts, and no more: not even `]]>`, which is allowed nowhere.
pub(crate) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}
