//! Converts between bytes and text, with `encoding_rs`.

use std::borrow::Cow;

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE};

/// The character encoding of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Encoding(pub(crate) &'static encoding_rs::Encoding);

impl Encoding {
    pub(crate) const UTF_8: Self = Self(UTF_8);

    /// Returns the encoding of the byte order mark, else that of the XML declaration, else UTF-8.
    pub(crate) fn of(bytes: &[u8]) -> Self {
        if let Some((encoding, _)) = encoding_rs::Encoding::for_bom(bytes) {
            return Self(encoding);
        }
        // `output_encoding` is UTF-8 for the labels that the library knows but cannot decode, such as ISO-2022-KR.
        Self(xmldecl::parse(bytes).map_or(UTF_8, encoding_rs::Encoding::output_encoding))
    }

    /// Returns the name of the encoding, as used in an XML declaration.
    pub(crate) fn name(self) -> &'static str {
        self.0.name()
    }

    /// Returns whether the encoding is UTF-16, in either byte order.
    pub fn is_utf16(self) -> bool {
        self.0 == UTF_16LE || self.0 == UTF_16BE
    }

    /// Returns the text with its byte order mark, and whether U+FFFD stands for invalid bytes in it.
    pub(crate) fn decode(self, bytes: &[u8]) -> (Cow<'_, str>, bool) {
        self.0.decode_without_bom_handling(bytes)
    }

    /// Encodes a text. A character that the encoding lacks becomes a reference such as `&#9733;`.
    pub(crate) fn encode(self, text: &str) -> Cow<'_, [u8]> {
        // The library has no encoder for UTF-16.
        if self.0 == UTF_16LE {
            text.encode_utf16().flat_map(u16::to_le_bytes).collect()
        } else if self.0 == UTF_16BE {
            text.encode_utf16().flat_map(u16::to_be_bytes).collect()
        } else {
            self.0.encode(text).0
        }
    }
}
