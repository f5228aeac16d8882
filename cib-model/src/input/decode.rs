//! Converts between the bytes of a file and its text, including decompression and character encodings.

#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::io::{self, Read as _};

use crate::input::detect::{FileKind, is_translated};
#[cfg(feature = "compression")]
use crate::text::compression::UnpackError;
use crate::text::compression::{self, is_archive};
use crate::text::{Compression, Encoding, Position, SourceFile, limits};

/// The maximum size of an archive on standard input, in bytes. An archive in a file is streamed instead.
const MAX_ARCHIVE_SIZE: usize = u32::MAX as usize;

/// The number of bytes that are inspected to decide whether the rest is worth reading.
const PROBE_SIZE: u16 = 4096;

/// Reads as many bytes from a file or stream as [`SourceFile::from_bytes`] needs.
///
/// Binary input, such as a device or disk image, is cut after its first bytes. Text is cut just past the size limit.
///
/// ```
/// use std::io;
///
/// use cib_model::SourceFile;
/// use cib_model::input::{SourceError, read_limited};
///
/// let bytes = read_limited(io::repeat(0))?;
/// assert_eq!(SourceFile::from_bytes("/dev/zero", bytes).unwrap_err(), SourceError::Binary);
/// # Ok::<(), io::Error>(())
/// ```
///
/// # Errors
///
/// Returns any I/O error from `reader`.
pub fn read_limited(mut reader: impl io::Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::with_capacity(PROBE_SIZE.into());
    reader
        .by_ref()
        .take(PROBE_SIZE.into())
        .read_to_end(&mut bytes)?;
    let limit = match SourceFile::from_bytes("", bytes.clone()) {
        Err(SourceError::Binary) => return Ok(bytes),
        Err(SourceError::Archive | SourceError::Damaged(_)) => MAX_ARCHIVE_SIZE,
        _ => limits::TEXT,
    };
    let rest = (limit + 1).saturating_sub(bytes.len());
    reader.take(rest as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// A file that cannot be decoded as text: "cib.xml is empty".
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{name} {reason}")]
#[non_exhaustive]
pub struct DecodeError {
    /// The name of the file.
    pub name: String,
    /// The reason why it cannot be decoded.
    pub reason: SourceError,
}

/// The reason why the bytes of a file cannot be decoded as text. The message follows the name of the file, which
/// [`SourceFile::decode`] adds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SourceError {
    /// The file is empty or contains only whitespace.
    #[error("is empty")]
    Empty,
    /// The file has bytes that are invalid in its encoding.
    #[error("is not valid {encoding} at line {}, column {}; save it as UTF-8", .position.line, .position.column)]
    Misencoded {
        /// The name of the expected encoding.
        encoding: &'static str,
        /// The position of the first invalid byte.
        position: Position,
    },
    /// The file contains NUL characters, as programs, images and UTF-16 without a byte order mark do.
    #[error("is a binary file: it has NUL bytes; if it is UTF-16 text, save it as UTF-8")]
    Binary,
    /// The file is an archive (tar, ZIP or 7z), possibly compressed.
    #[error("is an archive of several files; unpack it and name the files of one cluster")]
    Archive,
    /// The compressed data is truncated or corrupt.
    #[error("is truncated or damaged: its {0} data cannot be unpacked; copy or save it again")]
    Damaged(Compression),
    /// The compression format is not supported.
    #[error(
        "is compressed with {format}, which is not supported; unpack it first with `{unpacker}`"
    )]
    UnreadCompression {
        /// The name of the compression format.
        format: &'static str,
        /// The command that decompresses the format.
        unpacker: &'static str,
    },
    /// The decompressed data is larger than [`limits::UNPACKED`].
    #[error("unpacks to more than 128 MiB: a cluster configuration is much smaller")]
    UnpacksTooLarge,
    /// The file is larger than [`limits::TEXT`].
    #[error("is larger than 512 MiB: a cluster configuration is much smaller")]
    TooLarge,
    /// The file has crm or pcs text, and is larger than [`limits::COMMANDS`].
    #[error(
        "is larger than the 2 MiB that crm or pcs text may have; check the output of `cibadmin --query` instead"
    )]
    TooManyCommands,
}

impl SourceError {
    #[cfg(feature = "compression")]
    fn from_unpack_error(compression: Compression, error: UnpackError) -> Self {
        match error {
            UnpackError::Damaged => Self::Damaged(compression),
            UnpackError::Archive => Self::Archive,
            UnpackError::Binary => Self::Binary,
            UnpackError::TooLarge => Self::UnpacksTooLarge,
        }
    }
}

/// The reason why a file cannot be rewritten.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum EncodingError {
    /// The file has invalid bytes, or others that its text does not show, such as classic Mac line endings.
    #[error("some of its bytes would be lost; save it as UTF-8 with Unix line endings first")]
    Lossy,
    /// The new text adds a character that may not be written correctly.
    #[error("the new text adds a character that is not ASCII; save the file as UTF-8 first")]
    NotAscii,
}

/// Decodes any bytes, even a log with binary data. The result has no encoding, so that it can be cut into other files.
pub fn decode_lossy(name: impl Into<String>, bytes: &[u8]) -> SourceFile {
    let (text, has_invalid_bytes) = Encoding::of(bytes).decode(bytes);
    let mut source = SourceFile::new(name, text);
    let hash = || BuildHasherDefault::<DefaultHasher>::new().hash_one(bytes);
    source.damaged_hash = has_invalid_bytes.then(hash);
    source
}

impl SourceFile {
    /// Decodes the bytes of a file like [`from_bytes`](Self::from_bytes), with an error that names the file.
    ///
    /// ```
    /// let error = cib_model::SourceFile::decode("cib.xml", Vec::new()).unwrap_err();
    /// assert_eq!(error.to_string(), "cib.xml is empty");
    /// ```
    pub fn decode(name: impl Into<String>, bytes: Vec<u8>) -> Result<Self, DecodeError> {
        let name = name.into();
        Self::from_bytes(name.as_str(), bytes).map_err(|reason| DecodeError { name, reason })
    }

    /// Decodes the bytes of a file, which may be compressed. The encoding is that of the byte order mark, else that
    /// of the XML declaration, else UTF-8.
    ///
    /// Invalid bytes are an error only in XML. Other text gets U+FFFD for them: see [`invalid_bytes`](Self::invalid_bytes).
    ///
    /// # Errors
    ///
    /// Returns a [`SourceError`] if the bytes cannot be decoded as text.
    pub fn from_bytes(name: impl Into<String>, bytes: Vec<u8>) -> Result<Self, SourceError> {
        let compression = Compression::of(&bytes);
        if let Some((format, unpacker)) = compression::unsupported_format(&bytes) {
            return Err(SourceError::UnreadCompression { format, unpacker });
        }

        let bytes = match compression {
            #[cfg(not(feature = "compression"))]
            Some(compression) => {
                let format = compression.name();
                let unpacker = compression.unpacker();
                return Err(SourceError::UnreadCompression { format, unpacker });
            }
            #[cfg(feature = "compression")]
            Some(compression) => {
                let unpacked = compression.unpack(&bytes);
                unpacked.map_err(|error| SourceError::from_unpack_error(compression, error))?
            }
            None => bytes,
        };
        if is_archive(&bytes) {
            return Err(SourceError::Archive);
        }
        if bytes.len() > limits::TEXT {
            return Err(SourceError::TooLarge);
        }

        let mut source = convert_mac_line_endings(decode_lossy(name, &bytes));
        // Conversion to UTF-8 can make the text larger.
        if u32::try_from(source.text().len()).is_err() {
            return Err(SourceError::TooLarge);
        }
        if source.text().contains('\0') {
            return Err(SourceError::Binary);
        }
        if source.content().is_empty() {
            return Err(SourceError::Empty);
        }

        if source.text().len() > limits::COMMANDS && has_commands(&source) {
            return Err(SourceError::TooManyCommands);
        }

        let encoding = Encoding::of(&bytes);
        // Whether a text is well-formed also depends on its encoding.
        source.free_xml_tree();
        source.encoding = Some(encoding);
        source.compression = compression;
        source.is_lossy = encoding.encode(source.text()) != bytes;
        if let Some(error) = source.invalid_bytes()
            && is_xml(&source)
        {
            return Err(error.reason);
        }

        // A text without a name is decoded only to see what kind of file it is.
        if !source.name().is_empty() {
            log::debug!(
                "{}: {} bytes of text, {}, {}",
                source.name(),
                source.text().len(),
                encoding.name(),
                compression.map_or("not compressed", Compression::name)
            );
        }
        Ok(source)
    }

    /// Encodes an edited text for this file. Everything that was not edited keeps its bytes.
    ///
    /// ```
    /// use cib_model::SourceFile;
    ///
    /// let bytes = b"<?xml version='1.0' encoding='ISO-8859-1'?><cib><!-- \xe9 --></cib>";
    /// let source = SourceFile::from_bytes("cib.xml", bytes.to_vec())?;
    /// assert_eq!(&*source.encode(source.text())?, bytes);
    /// assert!(source.encode(&source.text().replace('é', "€")).is_err());
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn encode<'t>(&self, text: &'t str) -> Result<Cow<'t, [u8]>, EncodingError> {
        if self.damaged_hash.is_some() || self.is_lossy {
            return Err(EncodingError::Lossy);
        }

        // Libraries differ on the other encodings: for `encoding_rs`, ISO-8859-1 has `€`. And a new U+FFFD comes from
        // a related file with invalid bytes.
        let encoding = self.encoding.unwrap_or(Encoding::UTF_8);
        let is_unicode = encoding == Encoding::UTF_8 || encoding.is_utf16();
        let is_doubtful =
            |c: &char| *c == char::REPLACEMENT_CHARACTER || (!is_unicode && !c.is_ascii());
        let mut old = self.text().chars();
        let mut doubtful = text.chars().filter(is_doubtful);
        if !doubtful.all(|new| old.any(|old| old == new)) {
            return Err(EncodingError::NotAscii);
        }
        Ok(encoding.encode(text))
    }
}

/// Returns whether a text is XML, even after a prompt or a message. A script or guide that quotes XML is not.
fn is_xml(source: &SourceFile) -> bool {
    let mut lines = source.content().lines();
    lines.any(|line| line.trim_start().starts_with('<')) && !is_translated(source)
}

/// Returns whether a large text is for the crm and pcs readers. They get it in pieces, which need little memory.
fn has_commands(source: &SourceFile) -> bool {
    const PIECE: usize = 256 << 10;
    const WORDS: [&str; 5] = ["crm", "pcs", "ha_cluster", "primitive", "property"];

    // A piece from the middle of XML or JSON could look like anything.
    let text = source.content();
    if text.starts_with(['<', '{']) || text.contains("<cib") {
        return false;
    }
    text.as_bytes().chunks(PIECE).any(|bytes| {
        let piece = String::from_utf8_lossy(bytes);
        WORDS.iter().any(|word| piece.contains(word))
            && is_translated(&SourceFile::new(source.name(), piece))
    })
}

/// Converts classic Mac line endings (CR only) to LF.
///
/// XML is left alone because it is not line-based, and daemon settings because the daemons would read them as one line.
fn convert_mac_line_endings(source: SourceFile) -> SourceFile {
    let text = source.text();
    let content = source.content();
    let has = |byte| memchr::memchr(byte, text.as_bytes()).is_some();
    let is_one_line = has(b'\r') && !has(b'\n');
    if is_one_line && !content.starts_with('<') && FileKind::of_settings(content).is_none() {
        source.with_text(text.replace('\r', "\n"))
    } else {
        source
    }
}
