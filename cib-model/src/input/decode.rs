//! Converts between the bytes of a file and its text, including decompression and character encodings.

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

#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::io::{self, Read as _};
use std::ops::Range;

use crate::corosync;
use crate::input::detect::{FileKind, is_translated};
use crate::libvirt::daemon;
#[cfg(feature = "compression")]
use crate::text::compression::UnpackError;
use crate::text::compression::{self, is_archive};
use crate::text::encoding::{is_binary, latin1};
use crate::text::{Compression, Encoding, Position, SourceFile, limits};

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
    /// No longer returned. Versions up to 0.1 rejected UTF-16 with this error.
    #[error("is encoded in UTF-16; convert it to UTF-8, for example with iconv -f UTF-16 -t UTF-8")]
    Utf16,
    /// No longer returned. Versions up to 0.1 used this for invalid UTF-8, which is now [`SourceError::Misencoded`].
    #[error("is not text in UTF-8 (byte {offset} is the first invalid one)")]
    NotUtf8 {
        /// The offset of the first invalid byte.
        offset: usize,
    },
    /// The bytes are invalid in the declared encoding, or in UTF-8 if none is declared.
    #[error("is not valid {encoding} at line {}, column {}; {}", .position.line, .position.column, encoding_advice(*.encoding))]
    Misencoded {
        /// The expected encoding.
        encoding: Encoding,
        /// The position of the first invalid byte.
        position: Position,
    },
    /// The XML declaration names an encoding that does not match the bytes.
    #[error("declares the wrong encoding at line {}, column {}; write `{encoding}` there", .position.line, .position.column)]
    Misdeclared {
        /// The actual encoding.
        encoding: Encoding,
        /// The position of the encoding name in the declaration.
        position: Position,
    },
    /// The file is XML in UTF-16 without a byte order mark or XML declaration. libxml2 would read it as UTF-8.
    #[error(
        "is in {encoding} without a byte order mark: Pacemaker cannot parse it; save it as UTF-8, for example with `iconv -f {encoding} -t UTF-8`"
    )]
    Unmarked {
        /// The actual encoding.
        encoding: Encoding,
    },
    /// The XML declaration names an encoding that does not exist, or an unsupported one while the text is not pure
    /// ASCII.
    #[error("declares an unknown encoding at line {}, column {}; save it as UTF-8 and write `UTF-8` there", .position.line, .position.column)]
    UnknownEncoding {
        /// The position of the encoding name in the declaration.
        position: Position,
    },
    /// The file contains NUL bytes, as programs and images do.
    #[error("is a binary file")]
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
}

/// Returns the advice for bytes that are invalid in `encoding`.
fn encoding_advice(encoding: Encoding) -> &'static str {
    if encoding.is_utf8() {
        "save it as UTF-8, for example with `iconv -f ISO-8859-1 -t UTF-8`"
    } else {
        "correct `encoding` in its first line, or save it as UTF-8"
    }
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

/// The error for a character that the file's encoding cannot represent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "U+{:04X} at line {}, column {} does not exist in {encoding}; save the file as UTF-8 first",
    *.character as u32, .position.line, .position.column
)]
#[non_exhaustive]
pub struct EncodingError {
    /// The character that cannot be encoded.
    pub character: char,
    /// The position of the character.
    pub position: Position,
    /// The target encoding.
    pub encoding: Encoding,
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

    /// Decodes the bytes of a file, which may be compressed. Supports UTF-8, UTF-16 and the encoding in the XML
    /// declaration.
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

        let (text, encoding) = decode(bytes)?;
        // Conversion to UTF-8 can make the text larger.
        if u32::try_from(text.len()).is_err() {
            return Err(SourceError::TooLarge);
        }

        let source = convert_mac_line_endings(Self::decoded(name, text, encoding, compression));
        if source.content().is_empty() {
            return Err(SourceError::Empty);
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

    /// Encodes the text in the [encoding](Self::encoding) of its file.
    ///
    /// ```
    /// use cib_model::SourceFile;
    ///
    /// let bytes = b"<?xml version='1.0' encoding='ISO-8859-1'?><cib><!-- \xe9 --></cib>";
    /// let source = SourceFile::from_bytes("cib.xml", bytes.to_vec())?;
    /// assert!(source.text().contains('é'));
    /// assert_eq!(&*source.to_bytes()?, bytes);
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    ///
    /// # Errors
    ///
    /// Returns an [`EncodingError`] for the first character that the encoding cannot represent.
    pub fn to_bytes(&self) -> Result<Cow<'_, [u8]>, EncodingError> {
        let encoding = self.encoding();
        encoding.encode(self.text()).map_err(|at| EncodingError {
            character: self.text()[at..].chars().next().unwrap_or_default(),
            position: self.position(u32::try_from(at).unwrap_or(u32::MAX)),
            encoding,
        })
    }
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

/// Detects the encoding as libxml2 does, and decodes the bytes.
///
/// A byte order mark or the zero bytes of UTF-16 take precedence over the XML declaration. The default is UTF-8.
fn decode(bytes: Vec<u8>) -> Result<(String, Encoding), SourceError> {
    if is_binary(&bytes) {
        return Err(SourceError::Binary);
    }

    let encoding = match Encoding::detect_from_start(&bytes) {
        Some(encoding) => encoding,
        None => declared_encoding(&bytes)?,
    };
    let text = encoding.decode(bytes).map_err(|valid| {
        let position = end_position(valid);
        SourceError::Misencoded { encoding, position }
    })?;
    // NUL characters indicate a binary file or UTF-32.
    if memchr::memchr(0, text.as_bytes()).is_some() {
        return Err(SourceError::Binary);
    }
    if encoding.is_utf16() && text.starts_with('<') && !text.starts_with("<?xml") {
        return Err(SourceError::Unmarked { encoding });
    }

    let matches_encoding = |name: &str| {
        let named = Encoding::from_name(name);
        // A shell that saves text as UTF-16 leaves a UTF-8 declaration unchanged, and libxml2 ignores it.
        named.is_some_and(|it| it == encoding || it.is_utf8())
            || name.eq_ignore_ascii_case("UTF-16")
    };
    if encoding.is_utf16()
        && let Some(name) = encoding_name_range(&text)
        && !matches_encoding(&text[name.clone()])
    {
        let position = end_position(text[..name.start].to_owned());
        return Err(SourceError::Misdeclared { encoding, position });
    }
    Ok((text, encoding))
}

/// Returns the encoding of ASCII-compatible bytes, according to their XML declaration if they have one.
fn declared_encoding(bytes: &[u8]) -> Result<Encoding, SourceError> {
    const MAX_DECLARATION_LENGTH: usize = 1000;
    let start = latin1(&bytes[..bytes.len().min(MAX_DECLARATION_LENGTH)]);
    let Some(range) = encoding_name_range(&start) else {
        return Ok(if ignores_encoding(bytes) {
            Encoding::LATIN1
        } else {
            Encoding::default()
        });
    };

    let name = &start[range.clone()];
    match Encoding::from_name(name) {
        // .NET declares UTF-16 even when it saves the text as UTF-8. Pacemaker accepts that.
        Some(_) if name.eq_ignore_ascii_case("UTF-16") => Ok(Encoding::default()),
        Some(encoding) if !encoding.is_utf16() => Ok(encoding),
        None if bytes.is_ascii() && is_code_page(name) => Ok(Encoding::default()),
        named => {
            let position = end_position(start[..range.start].to_owned());
            Err(match named {
                Some(_) => SourceError::Misdeclared {
                    encoding: Encoding::default(),
                    position,
                },
                None => SourceError::UnknownEncoding { position },
            })
        }
    }
}

/// Returns whether libxml2 may support an unknown encoding name through iconv, such as `CP850`, `IBM437` or `UTF_8`.
///
/// Any other name, such as `UFT-8`, makes Pacemaker reject the file.
fn is_code_page(name: &str) -> bool {
    const FAMILIES: [&str; 6] = ["CP", "IBM", "ISO", "KOI", "MAC", "UTF"];
    let name = name.to_ascii_uppercase();
    FAMILIES.iter().any(|family| name.starts_with(family))
}

/// Returns whether bytes that are not UTF-8 belong to a file format that ignores encodings.
///
/// `corosync -t` and the libvirt daemon accept any bytes in comments and values. Shells pass any bytes to crm and pcs.
fn ignores_encoding(bytes: &[u8]) -> bool {
    if bytes.starts_with(b"<") || std::str::from_utf8(bytes).is_ok() {
        return false;
    }
    let text = latin1(bytes);
    corosync::recognises(&text)
        || daemon::recognises(&text)
        || is_translated(&SourceFile::new("", text))
}

/// Returns the range of the encoding name in the XML declaration.
pub fn encoding_name_range(text: &str) -> Option<Range<usize>> {
    const KEY: &str = "encoding";
    let text_start = text.len() - text.trim_start_matches('\u{feff}').len();
    let declaration = text[text_start..].strip_prefix("<?xml")?;
    let declaration = declaration.split("?>").next()?;
    let start = text_start + "<?xml".len();
    let rest = declaration.split_once(KEY)?.1.trim_start();
    let rest = rest.strip_prefix('=')?.trim_start();
    let quote = rest.chars().next().filter(|c| matches!(c, '"' | '\''))?;
    let name = rest[1..].split(quote).next()?;
    let at = start + declaration.len() - rest.len() + 1;
    Some(at..at + name.len())
}

/// Returns the line and column at the end of `text`.
fn end_position(text: String) -> Position {
    SourceFile::new("", text).position(u32::MAX)
}
