//! The bytes of a file to a text and back: unpacked, and in the encoding that the file has.

/// The largest archive on standard input, in bytes. One in a file is read as it is unpacked.
const ARCHIVE: usize = u32::MAX as usize;

/// How much is looked at to see whether the rest is worth reading.
const START: u16 = 4096;

/// The bytes of a file or a stream, as many as [`SourceFile::from_bytes`] needs: of a device or an image of a disk only the
/// start, and no more of a text than tells that it is too large.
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
/// What the reader says.
pub fn read_limited(mut reader: impl io::Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::with_capacity(START.into());
    reader.by_ref().take(START.into()).read_to_end(&mut bytes)?;
    let most = match SourceFile::from_bytes("", bytes.clone()) {
        Err(SourceError::Binary) => return Ok(bytes),
        Err(SourceError::Archive | SourceError::Damaged(_)) => ARCHIVE,
        _ => limits::TEXT,
    };
    let rest = (most + 1).saturating_sub(bytes.len());
    reader.take(rest as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::io::{self, Read as _};
use std::ops::Range;

use crate::corosync;
use crate::input::detect::FileKind;
use crate::input::translation::Translation;
use crate::libvirt::daemon;
use crate::text::compression::{self, UnpackError, is_archive};
use crate::text::encoding::{is_binary, latin1};
use crate::text::{Compression, Encoding, Position, SourceFile, limits};

/// Why bytes are not a text that a configuration could be read from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SourceError {
    /// There is nothing, or nothing but blanks.
    #[error("is empty")]
    Empty,
    /// Up to version 0.1 the answer to UTF-16, which is read now.
    #[error("is encoded in UTF-16; convert it to UTF-8, for example with iconv -f UTF-16 -t UTF-8")]
    Utf16,
    /// Up to version 0.1 the answer to bytes that are not UTF-8. Now it is [`SourceError::Misencoded`].
    #[error("is not text in UTF-8 (byte {offset} is the first invalid one)")]
    NotUtf8 {
        /// Offset in bytes.
        offset: usize,
    },
    /// The bytes are not valid in the encoding that the text has: the one that it declares, or UTF-8.
    #[error("is not valid {encoding} at line {}, column {}; {}", .position.line, .position.column, cure(*.encoding))]
    Misencoded {
        /// The encoding.
        encoding: Encoding,
        /// Where the first byte stands that is not valid.
        position: Position,
    },
    /// The XML declaration names an encoding that the text cannot have.
    #[error("declares the wrong encoding at line {}, column {}; write `{encoding}` there", .position.line, .position.column)]
    Misdeclared {
        /// The encoding that it has.
        encoding: Encoding,
        /// Where the declaration names the other one.
        position: Position,
    },
    /// XML in UTF-16 without a byte order mark and without an XML declaration, which libxml2 takes for UTF-8.
    #[error(
        "is in {encoding} without a byte order mark: Pacemaker cannot parse it; save it as UTF-8, for example with `iconv -f {encoding} -t UTF-8`"
    )]
    Unmarked {
        /// The encoding.
        encoding: Encoding,
    },
    /// The XML declaration names an encoding that does not exist, or one that is not read here in a text that is more than
    /// ASCII.
    #[error("declares an unknown encoding at line {}, column {}; save it as UTF-8 and write `UTF-8` there", .position.line, .position.column)]
    UnknownEncoding {
        /// Where the declaration names it.
        position: Position,
    },
    /// NUL bytes: a program or an image, not a text.
    #[error("is a binary file")]
    Binary,
    /// Several files in one, perhaps compressed: tar, ZIP, 7z.
    #[error("is an archive of several files; unpack it and name the files of one cluster")]
    Archive,
    /// Compressed data that does not unpack.
    #[error("is truncated or damaged: its {0} data cannot be unpacked; copy or save it again")]
    Damaged(Compression),
    /// Data in a format of compression that is not read here.
    #[error(
        "is compressed with {format}, which is not supported; unpack it first with `{unpacker}`"
    )]
    UnreadCompression {
        /// The format.
        format: &'static str,
        /// The program that unpacks it.
        unpacker: &'static str,
    },
    /// Compressed data that unpacks to more than any configuration has.
    #[error("unpacks to more than 128 MiB: a cluster configuration is much smaller")]
    UnpacksTooLarge,
    /// More bytes than any configuration has ([`limits::TEXT`]).
    #[error("is larger than 512 MiB: a cluster configuration is much smaller")]
    TooLarge,
}

/// What to do about bytes that are not valid in an encoding.
fn cure(encoding: Encoding) -> &'static str {
    if encoding.is_utf8() {
        "save it as UTF-8, for example with `iconv -f ISO-8859-1 -t UTF-8`"
    } else {
        "correct `encoding` in its first line, or save it as UTF-8"
    }
}

impl SourceError {
    fn of_packed(compression: Compression, error: UnpackError) -> Self {
        match error {
            UnpackError::Damaged => Self::Damaged(compression),
            UnpackError::Archive => Self::Archive,
            UnpackError::Binary => Self::Binary,
            UnpackError::TooLarge => Self::UnpacksTooLarge,
        }
    }
}

/// A text has a character that its encoding does not have.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "U+{:04X} at line {}, column {} does not exist in {encoding}; save the file as UTF-8 first",
    *.character as u32, .position.line, .position.column
)]
#[non_exhaustive]
pub struct EncodingError {
    /// The character.
    pub character: char,
    /// Where it stands.
    pub position: Position,
    /// The encoding of the text.
    pub encoding: Encoding,
}

impl SourceFile {
    /// A source from bytes of unknown origin: a text in UTF-8, UTF-16 or the encoding that its XML declaration names, which
    /// may be compressed.
    ///
    /// # Errors
    ///
    /// [`SourceError`] says why the bytes are no text.
    pub fn from_bytes(name: impl Into<String>, bytes: Vec<u8>) -> Result<Self, SourceError> {
        let compression = Compression::of(&bytes);
        if let Some((format, unpacker)) = compression::unread(&bytes) {
            return Err(SourceError::UnreadCompression { format, unpacker });
        }
        let bytes = match compression {
            Some(compression) => {
                let unpacked = compression.unpack(&bytes);
                unpacked.map_err(|error| SourceError::of_packed(compression, error))?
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
        // A text may take more bytes in UTF-8 than it had.
        if u32::try_from(text.len()).is_err() {
            return Err(SourceError::TooLarge);
        }
        let source = with_line_feeds(Self::decoded(name, text, encoding, compression));
        if source.content().is_empty() {
            return Err(SourceError::Empty);
        }
        Ok(source)
    }

    /// The text as bytes in the [encoding](Self::encoding) of its file.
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
    /// [`EncodingError`] names a character that does not exist there.
    pub fn to_bytes(&self) -> Result<Cow<'_, [u8]>, EncodingError> {
        let encoding = self.encoding();
        encoding.encode(self.text()).map_err(|at| EncodingError {
            character: self.text()[at..].chars().next().unwrap_or_default(),
            position: self.position(u32::try_from(at).unwrap_or(u32::MAX)),
            encoding,
        })
    }
}

/// Ends lines as today that end as those of old programs for the Mac. XML has no lines, and daemons read their settings as
/// one.
fn with_line_feeds(source: SourceFile) -> SourceFile {
    let (text, content) = (source.text(), source.content());
    let has = |byte| memchr::memchr(byte, text.as_bytes()).is_some();
    let is_one_line = has(b'\r') && !has(b'\n');
    if is_one_line && !content.starts_with('<') && FileKind::of_settings(content).is_none() {
        source.with_text(text.replace('\r', "\n"))
    } else {
        source
    }
}

/// The text of a file and its encoding, found as libxml2 finds it: a byte order mark or the zeros of UTF-16 come before
/// the XML declaration, and without all of them it is UTF-8.
fn decode(bytes: Vec<u8>) -> Result<(String, Encoding), SourceError> {
    if is_binary(&bytes) {
        return Err(SourceError::Binary);
    }
    let encoding = match Encoding::of_start(&bytes) {
        Some(encoding) => encoding,
        None => declared(&bytes)?,
    };
    let text = encoding.decode(bytes).map_err(|valid| {
        let position = end_of(valid);
        SourceError::Misencoded { encoding, position }
    })?;
    // A program, or UTF-32.
    if memchr::memchr(0, text.as_bytes()).is_some() {
        return Err(SourceError::Binary);
    }
    if encoding.is_utf16() && text.starts_with('<') && !text.starts_with("<?xml") {
        return Err(SourceError::Unmarked { encoding });
    }
    let is_true = |name: &str| {
        let named = Encoding::named(name);
        // UTF-8 is what a shell leaves there that saves a text in UTF-16, and libxml2 ignores it.
        named.is_some_and(|it| it == encoding || it.is_utf8())
            || name.eq_ignore_ascii_case("UTF-16")
    };
    if encoding.is_utf16()
        && let Some(name) = name_in_declaration(&text)
        && !is_true(&text[name.clone()])
    {
        let position = end_of(text[..name.start].to_owned());
        return Err(SourceError::Misdeclared { encoding, position });
    }
    Ok((text, encoding))
}

/// What the XML declaration says of a text in which ASCII is ASCII.
fn declared(bytes: &[u8]) -> Result<Encoding, SourceError> {
    const LONGEST: usize = 1000;
    let start = latin1(&bytes[..bytes.len().min(LONGEST)]);
    let Some(range) = name_in_declaration(&start) else {
        return Ok(if is_read_as_bytes(bytes) {
            Encoding::LATIN1
        } else {
            Encoding::default()
        });
    };
    let name = &start[range.clone()];
    match Encoding::named(name) {
        // What .NET writes into a text that it then saves as UTF-8. Pacemaker reads that.
        Some(_) if name.eq_ignore_ascii_case("UTF-16") => Ok(Encoding::default()),
        Some(encoding) if !encoding.is_utf16() => Ok(encoding),
        None if bytes.is_ascii() && is_code_page(name) => Ok(Encoding::default()),
        named => {
            let position = end_of(start[..range.start].to_owned());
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

/// Whether a name that is not known here is one that libxml2 may know, through iconv: `CP850`, `IBM437`, `UTF_8`. Any other,
/// such as `UFT-8`, keeps Pacemaker from reading the file.
fn is_code_page(name: &str) -> bool {
    const FAMILIES: [&str; 6] = ["CP", "IBM", "ISO", "KOI", "MAC", "UTF"];
    let name = name.to_ascii_uppercase();
    FAMILIES.iter().any(|family| name.starts_with(family))
}

/// Whether this is a file that its program reads as bytes, whatever letters they are: `corosync -t` takes an accent of any
/// encoding in a comment or a value, and so does libvirt's daemon. Shells pass any bytes to crm and pcs.
fn is_read_as_bytes(bytes: &[u8]) -> bool {
    if bytes.starts_with(b"<") || std::str::from_utf8(bytes).is_ok() {
        return false;
    }
    let text = latin1(bytes);
    corosync::recognises(&text)
        || daemon::recognises(&text)
        || Translation::reads(&SourceFile::new("", text))
}

/// Where an XML declaration names an encoding.
fn name_in_declaration(text: &str) -> Option<Range<usize>> {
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

/// The place behind a text.
fn end_of(text: String) -> Position {
    SourceFile::new("", text).position(u32::MAX)
}
