//! Detects, decodes and encodes character encodings.

use std::borrow::Cow;
use std::fmt;

use encoding_rs::{EncoderResult, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

/// The character encoding of a file. The default is UTF-8.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Encoding(Kind);

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Kind {
    #[default]
    Utf8,
    Utf16Le,
    Utf16Be,
    /// US-ASCII. Browsers and `encoding_rs` treat it as windows-1252, but Pacemaker does not.
    Ascii,
    /// ISO-8859-1. Browsers and `encoding_rs` treat it as windows-1252, but Pacemaker does not.
    Latin1,
    Other(&'static encoding_rs::Encoding),
}

impl Encoding {
    /// Returns the name of the encoding, as used in an XML declaration.
    pub fn name(self) -> &'static str {
        match self.0 {
            Kind::Utf8 => "UTF-8",
            Kind::Utf16Le => "UTF-16LE",
            Kind::Utf16Be => "UTF-16BE",
            Kind::Ascii => "US-ASCII",
            Kind::Latin1 => "ISO-8859-1",
            Kind::Other(encoding) => encoding.name(),
        }
    }

    /// ISO-8859-1, in which every byte is a valid character.
    pub(crate) const LATIN1: Self = Self(Kind::Latin1);

    /// Returns whether the encoding is UTF-8.
    pub fn is_utf8(self) -> bool {
        self.0 == Kind::Utf8
    }

    /// Detects the encoding from a byte order mark, or from the zero bytes that UTF-16 has between ASCII characters.
    pub(crate) fn detect_from_start(bytes: &[u8]) -> Option<Self> {
        let is_text = |byte: u8| matches!(byte, b' '..=b'~' | b'\t' | b'\r' | b'\n');
        let kind = match *bytes {
            [0xef, 0xbb, 0xbf, ..] => Kind::Utf8,
            [0xff, 0xfe, ..] => Kind::Utf16Le,
            [0xfe, 0xff, ..] => Kind::Utf16Be,
            [a, 0, b, 0, ..] if is_text(a) && is_text(b) => Kind::Utf16Le,
            [0, a, 0, b, ..] if is_text(a) && is_text(b) => Kind::Utf16Be,
            _ => return None,
        };
        Some(Self(kind))
    }

    /// Returns the encoding for a name in an XML declaration.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        let encoding = encoding_rs::Encoding::for_label_no_replacement(name.as_bytes())?;
        let name = name.trim().to_ascii_lowercase();
        let kind = if encoding == UTF_8 {
            Kind::Utf8
        } else if encoding == UTF_16LE {
            Kind::Utf16Le
        } else if encoding == UTF_16BE {
            Kind::Utf16Be
        } else if encoding != WINDOWS_1252 || name.contains("1252") {
            Kind::Other(encoding)
        } else if name.contains("ascii") || name.starts_with("ansi") {
            Kind::Ascii
        } else {
            Kind::Latin1
        };
        Some(Self(kind))
    }

    pub(crate) fn is_utf16(self) -> bool {
        matches!(self.0, Kind::Utf16Le | Kind::Utf16Be)
    }

    /// Decodes bytes. On invalid input, the error contains the text before the first invalid byte.
    pub(crate) fn decode(self, bytes: Vec<u8>) -> Result<String, String> {
        match self.0 {
            Kind::Utf8 => String::from_utf8(bytes).map_err(|error| {
                let valid = error.utf8_error().valid_up_to();
                let mut bytes = error.into_bytes();
                bytes.truncate(valid);
                String::from_utf8(bytes).unwrap_or_default()
            }),
            Kind::Ascii => match bytes.iter().position(|byte| !byte.is_ascii()) {
                None => Ok(latin1(&bytes)),
                Some(bad) => Err(latin1(&bytes[..bad])),
            },
            Kind::Latin1 => Ok(latin1(&bytes)),
            Kind::Utf16Le => decode_with(UTF_16LE, &bytes),
            Kind::Utf16Be => decode_with(UTF_16BE, &bytes),
            Kind::Other(encoding) => decode_with(encoding, &bytes),
        }
    }

    /// Encodes a text. The error is the offset of the first character that the encoding cannot represent.
    pub(crate) fn encode(self, text: &str) -> Result<Cow<'_, [u8]>, usize> {
        let single_bytes = |last: char| {
            let bytes = text.char_indices().map(|(at, character)| {
                let byte = u8::try_from(character).ok();
                byte.filter(|_| character <= last).ok_or(at)
            });
            bytes.collect::<Result<Vec<u8>, usize>>().map(Cow::Owned)
        };
        let units = text.encode_utf16();
        match self.0 {
            Kind::Utf8 => Ok(Cow::Borrowed(text.as_bytes())),
            Kind::Utf16Le => Ok(units.flat_map(u16::to_le_bytes).collect()),
            Kind::Utf16Be => Ok(units.flat_map(u16::to_be_bytes).collect()),
            Kind::Ascii => single_bytes('\u{7f}'),
            Kind::Latin1 => single_bytes('\u{ff}'),
            Kind::Other(encoding) => encode_with(encoding, text).map(Cow::Owned),
        }
    }
}

impl fmt::Display for Encoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Returns whether the first bytes of a file indicate binary data: they contain NUL and are not UTF-16.
pub(crate) fn is_binary(start: &[u8]) -> bool {
    let is_utf16 = || Encoding::detect_from_start(start).is_some_and(Encoding::is_utf16);
    memchr::memchr(0, start).is_some() && !is_utf16()
}

/// Decodes bytes as ISO-8859-1, where each byte is the code point of its character.
pub(crate) fn latin1(bytes: &[u8]) -> String {
    bytes.iter().copied().map(char::from).collect()
}

fn decode_with(encoding: &'static encoding_rs::Encoding, bytes: &[u8]) -> Result<String, String> {
    let mut decoder = encoding.new_decoder_without_bom_handling();
    let needed = decoder.max_utf8_buffer_length_without_replacement(bytes.len());
    let mut text = String::with_capacity(needed.unwrap_or_default());
    let (result, _) = decoder.decode_to_string_without_replacement(bytes, &mut text, true);
    match result {
        encoding_rs::DecoderResult::InputEmpty => Ok(text),
        _ => Err(text),
    }
}

fn encode_with(encoding: &'static encoding_rs::Encoding, text: &str) -> Result<Vec<u8>, usize> {
    let mut encoder = encoding.new_encoder();
    let needed = encoder.max_buffer_length_from_utf8_without_replacement(text.len());
    let mut bytes = Vec::with_capacity(needed.unwrap_or_default());
    let (result, read) =
        encoder.encode_from_utf8_to_vec_without_replacement(text, &mut bytes, true);
    match result {
        EncoderResult::Unmappable(character) => Err(read - character.len_utf8()),
        _ => Ok(bytes),
    }
}
