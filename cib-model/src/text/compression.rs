//! Detects compressed data by its content, and decompresses it in memory.

#[cfg(feature = "compression")]
mod streams;

use std::fmt;
#[cfg(feature = "compression")]
use std::io::{BufReader, ErrorKind, Read};

#[cfg(feature = "compression")]
use bzip2::bufread::BzDecoder;
#[cfg(feature = "compression")]
use flate2::bufread::GzDecoder;
#[cfg(feature = "compression")]
use streams::{MultiStreamReader, ZstdDecoder};

#[cfg(feature = "compression")]
use crate::text::encoding::Encoding;
#[cfg(feature = "compression")]
use crate::text::limits;

/// A supported compression format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Compression {
    /// The bzip2 format, in which Pacemaker's scheduler saves its inputs.
    Bzip2,
    /// The gzip format.
    Gzip,
    /// The xz format.
    Xz,
    /// The Zstandard format.
    Zstd,
}

/// The reason why compressed data cannot be decompressed into a text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg(feature = "compression")]
pub(crate) enum UnpackError {
    /// The data is truncated or corrupt.
    Damaged,
    /// The data is an archive of several files.
    Archive,
    /// The data is not text.
    Binary,
    /// The data exceeds the size or memory limit.
    TooLarge,
}

/// The number of bytes that are inspected to decide whether the rest is worth decompressing.
#[cfg(feature = "compression")]
const PROBE_SIZE: usize = 4096;

impl Compression {
    /// Detects the format from the magic bytes. Returns `None` for uncompressed data and unsupported formats.
    pub fn of(bytes: &[u8]) -> Option<Self> {
        let is_bzip2 = |rest: &[u8]| {
            // The block size digit is followed by the magic number of a block, or by the end marker of an empty stream.
            matches!(rest.first(), Some(b'1'..=b'9'))
                && (rest[1..].starts_with(b"1AY&SY") || rest[1..].starts_with(b"\x17rE8P\x90"))
        };
        if bytes.strip_prefix(b"BZh").is_some_and(is_bzip2) {
            Some(Self::Bzip2)
        } else if bytes.starts_with(b"\x1f\x8b\x08") {
            Some(Self::Gzip)
        } else if bytes.starts_with(b"\xfd7zXZ\0") {
            Some(Self::Xz)
        } else if bytes.starts_with(b"\x28\xb5\x2f\xfd") || bytes.starts_with(b"P*M\x18") {
            // `pzstd` starts with a skippable frame.
            Some(Self::Zstd)
        } else {
            None
        }
    }

    /// Returns the command that decompresses this format.
    ///
    /// ```
    /// assert_eq!(cib_model::text::Compression::Gzip.unpacker(), "gunzip");
    /// ```
    pub fn unpacker(self) -> &'static str {
        match self {
            Self::Bzip2 => "bunzip2",
            Self::Gzip => "gunzip",
            Self::Xz => "unxz",
            Self::Zstd => "unzstd",
        }
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Bzip2 => "bzip2",
            Self::Gzip => "gzip",
            Self::Xz => "xz",
            Self::Zstd => "zstd",
        }
    }
}

#[cfg(feature = "compression")]
impl Compression {
    /// Decompresses all streams of a file and concatenates them, as the command-line tools do.
    pub(crate) fn unpack(self, packed: &[u8]) -> Result<Vec<u8>, UnpackError> {
        self.unpack_up_to(limits::UNPACKED, packed)
    }

    /// Decompresses at most `length` bytes. Returns fewer if the data is truncated or corrupt.
    ///
    /// ```
    /// use cib_model::text::Compression;
    ///
    /// let packed = b"\x1f\x8b\x08\0\0\0\0\0\0\x03\xb3I\xceL\xd2\xb7\x03\0";
    /// assert_eq!(Compression::Gzip.unpack_start(4, packed), b"<cib");
    /// assert_eq!(Compression::Gzip.unpack_start(99, &packed[..5]), b"");
    /// ```
    pub fn unpack_start(self, length: usize, packed: &[u8]) -> Vec<u8> {
        let mut start = Vec::new();
        // Ignore errors, and keep the bytes that were read before them.
        let _ = self
            .reader(packed)
            .take(length as u64)
            .read_to_end(&mut start);
        start
    }

    /// Returns a streaming decompressor, for archives that may not fit into memory.
    ///
    /// ```
    /// use std::io::Read as _;
    ///
    /// let packed = b"\x1f\x8b\x08\0\0\0\0\0\0\x03\xb3I\xceL\xd2\xb7\x03\0";
    /// let mut start = [0; 4];
    /// cib_model::text::Compression::Gzip.reader(&packed[..]).read_exact(&mut start)?;
    /// assert_eq!(&start, b"<cib");
    /// # Ok::<(), std::io::Error>(())
    /// ```
    pub fn reader<'r>(self, packed: impl Read + 'r) -> Box<dyn Read + 'r> {
        // Boxed, so that each decoder is compiled only once.
        let packed: Box<dyn Read + 'r> = Box::new(packed);
        match self {
            Self::Bzip2 => Box::new(MultiStreamReader::<_, BzDecoder<_>>::new(BufReader::new(
                packed,
            ))),
            Self::Gzip => Box::new(MultiStreamReader::<_, GzDecoder<_>>::new(BufReader::new(
                packed,
            ))),
            Self::Zstd => Box::new(MultiStreamReader::<_, ZstdDecoder<_>>::new(BufReader::new(
                packed,
            ))),
            Self::Xz => Box::new(lzma_rust2::XzReader::new_mem_limit(
                packed,
                true,
                limits::XZ_MEMORY,
            )),
        }
    }

    fn unpack_up_to(self, limit: usize, packed: &[u8]) -> Result<Vec<u8>, UnpackError> {
        let mut reader = self.reader(packed);
        let mut unpacked = Vec::new();
        let mut read_up_to = |size: usize, unpacked: &mut Vec<u8>| {
            let rest = (size - unpacked.len()) as u64;
            let read = reader.by_ref().take(rest).read_to_end(unpacked);
            read.map_err(|error| match error.kind() {
                ErrorKind::OutOfMemory => UnpackError::TooLarge,
                _ => UnpackError::Damaged,
            })
        };
        read_up_to(PROBE_SIZE, &mut unpacked)?;
        if is_archive(&unpacked) {
            return Err(UnpackError::Archive);
        }
        if Encoding::of(&unpacked).decode(&unpacked).0.contains('\0') {
            return Err(UnpackError::Binary);
        }

        read_up_to(limit + 1, &mut unpacked)?;
        if unpacked.len() > limit {
            return Err(UnpackError::TooLarge);
        }
        Ok(unpacked)
    }
}

impl fmt::Display for Compression {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Detects an unsupported compression format, and returns its name and the command that decompresses it.
pub(crate) fn unsupported_format(bytes: &[u8]) -> Option<(&'static str, &'static str)> {
    const FORMATS: [(&[u8], &str, &str); 2] = [
        (b"\x04\x22\x4d\x18", "lz4", "unlz4"),
        (b"LZIP", "lzip", "lzip -d"),
    ];
    let format = FORMATS.iter().find(|(start, ..)| bytes.starts_with(start));
    format.map(|(_, name, unpacker)| (*name, *unpacker))
}

/// Returns whether the bytes are a tar, ZIP or 7z archive.
pub(crate) fn is_archive(bytes: &[u8]) -> bool {
    const TAR_MAGIC_OFFSET: usize = 257;
    let is_tar = bytes
        .get(TAR_MAGIC_OFFSET..)
        .is_some_and(|rest| rest.starts_with(b"ustar"));
    is_tar || bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"7z\xbc\xaf\x27\x1c")
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    fn bzip2(text: &[u8]) -> Vec<u8> {
        let mut writer = bzip2::write::BzEncoder::new(Vec::new(), bzip2::Compression::best());
        writer.write_all(text).unwrap();
        writer.finish().unwrap()
    }

    fn gzip(text: &[u8]) -> Vec<u8> {
        let mut writer = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
        writer.write_all(text).unwrap();
        writer.finish().unwrap()
    }

    /// `<cib/>`, compressed with `xz`.
    const XZ: &[u8] = b"\xfd7zXZ\x00\x00\x04\xe6\xd6\xb4F\x02\x00!\x01\x16\x00\x00\x00t/\xe5\xa3\x01\x00\x05<cib/>\x00\x00\x00C\
        \xae\xe7\x8e\xe7\xfd\xcf\xdd\x00\x01\x1e\x06\xc1/\xa4\x1d\x1f\xb6\xf3}\x01\x00\x00\x00\x00\x04YZ";

    /// `<cib/>`, compressed with `zstd`.
    const ZSTD: &[u8] =
        b"\x28\xb5\x2f\xfd\x04\x58\x31\x00\x00\x3c\x63\x69\x62\x2f\x3e\x46\x39\x66\x56";

    fn unpack(bytes: &[u8]) -> Result<Vec<u8>, UnpackError> {
        Compression::of(bytes).unwrap().unpack(bytes)
    }

    #[test]
    fn concatenates_all_streams() {
        for packed in [
            bzip2(b"<cib/>"),
            gzip(b"<cib/>"),
            XZ.to_vec(),
            ZSTD.to_vec(),
        ] {
            assert_eq!(unpack(&packed).unwrap(), b"<cib/>");
            let twice = packed.repeat(2);
            assert_eq!(unpack(&twice).unwrap(), b"<cib/><cib/>");
        }
        assert_eq!(unpack(&bzip2(b"")).unwrap(), b"");
    }

    #[test]
    fn ignores_zero_padding_but_not_other_trailing_data() {
        for packed in [bzip2(b"<cib/>"), gzip(b"<cib/>"), ZSTD.to_vec()] {
            assert_eq!(unpack(&[&*packed, &[0; 999]].concat()).unwrap(), b"<cib/>");
            let trailing = [&*packed, &[0; 9], b"more"].concat();
            assert_eq!(unpack(&trailing), Err(UnpackError::Damaged));
        }
    }

    #[test]
    fn skips_skippable_zstd_frames() {
        let packed = [b"P*M\x18\x02\0\0\0ab", ZSTD].concat();
        assert_eq!(unpack(&packed).unwrap(), b"<cib/>");
    }

    #[test]
    fn rejects_truncated_or_corrupt_data() {
        for packed in [
            bzip2(b"<cib/>"),
            gzip(b"<cib/>"),
            XZ.to_vec(),
            ZSTD.to_vec(),
        ] {
            let kind = Compression::of(&packed).unwrap();
            for end in 10..packed.len() {
                let damaged = Err(UnpackError::Damaged);
                assert_eq!(kind.unpack(&packed[..end]), damaged, "{kind} {end}");
            }
        }
        let mut packed = gzip(b"<cib/>");
        packed[14] ^= 0xff;
        assert_eq!(unpack(&packed), Err(UnpackError::Damaged));
    }

    #[test]
    fn corrupt_byte_never_yields_different_text() {
        for packed in [
            bzip2(b"<cib/>"),
            gzip(b"<cib/>"),
            XZ.to_vec(),
            ZSTD.to_vec(),
        ] {
            let kind = Compression::of(&packed).unwrap();
            for at in 0..packed.len() {
                for change in [1, 0x10, 0x80, 0xff] {
                    let mut changed = packed.clone();
                    changed[at] ^= change;
                    if let Ok(text) = kind.unpack(&changed) {
                        assert_eq!(text, b"<cib/>", "{kind} {at} {change}");
                    }
                }
            }
        }
    }

    #[test]
    fn enforces_decompressed_size_limit() {
        let limit = 3 * PROBE_SIZE;
        for pack in [bzip2, gzip] {
            let unpack = |size| {
                let packed = pack(&vec![b' '; size]);
                let kind = Compression::of(&packed).unwrap();
                kind.unpack_up_to(limit, &packed).map(|text| text.len())
            };
            assert_eq!(unpack(limit), Ok(limit));
            assert_eq!(unpack(limit + 1), Err(UnpackError::TooLarge));
        }
    }

    #[test]
    fn stops_early_on_archive_or_binary_data() {
        let mut tar = vec![0; PROBE_SIZE];
        tar[257..262].copy_from_slice(b"ustar");
        assert_eq!(unpack(&gzip(&tar)), Err(UnpackError::Archive));
        // Corrupt the end: the error would be `Damaged` if decompression got that far.
        let mut image = gzip(&[&[0; 2 * PROBE_SIZE], &*b"x".repeat(1 << 20)].concat());
        image.truncate(image.len() - 8);
        assert_eq!(unpack(&image), Err(UnpackError::Binary));
    }
}
