//! Limits how much of an archive is unpacked.

use std::cell::Cell;
use std::io::{self, Read, Seek, SeekFrom};

use crate::input::archive::Omission;

/// Counts the compressed and unpacked bytes of an archive, including nested archives.
pub(super) struct ByteCounter {
    limit: u64,
    packed: Cell<u64>,
    unpacked: Cell<u64>,
}

impl ByteCounter {
    /// The maximum compression ratio. No real log compresses better.
    const MAX_RATIO: u64 = 1000;
    /// A small file can have any ratio, so the ratio is checked only after unpacking the limit divided by this number.
    const RATIO_CHECK_DIVISOR: u64 = 16;

    pub(super) fn new(limit: u64) -> Self {
        Self {
            limit,
            packed: Cell::new(0),
            unpacked: Cell::new(0),
        }
    }

    /// Returns how many bytes may be unpacked.
    pub(super) fn limit(&self) -> u64 {
        self.limit
    }

    /// Returns the limit that has been exceeded, if any.
    pub(super) fn exceeded_limit(&self) -> Option<Omission> {
        let packed = self.packed.get();
        let unpacked = self.unpacked.get();
        if unpacked >= self.limit {
            Some(Omission::UnpackLimit)
        } else if unpacked > self.limit / Self::RATIO_CHECK_DIVISOR
            && unpacked / Self::MAX_RATIO > packed
        {
            Some(Omission::CompressionRatio)
        } else {
            None
        }
    }
}

/// A reader that counts the compressed bytes.
pub(super) struct CountingReader<'m, R> {
    pub(super) inner: R,
    pub(super) meter: &'m ByteCounter,
}

impl<R: Read> Read for CountingReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.inner.read(buffer)?;
        let count = &self.meter.packed;
        count.set(count.get().saturating_add(read as u64));
        Ok(read)
    }
}

impl<R: Seek> Seek for CountingReader<'_, R> {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.inner.seek(position)
    }
}

/// A reader of unpacked data that fails when the limit is reached.
pub(super) struct LimitedReader<'m, R> {
    pub(super) inner: R,
    pub(super) meter: &'m ByteCounter,
}

impl<R: Read> Read for LimitedReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.meter.exceeded_limit().is_some() {
            return Err(io::Error::other("the archive unpacks to too much data"));
        }
        let read = self.inner.read(buffer)?;
        let count = &self.meter.unpacked;
        count.set(count.get().saturating_add(read as u64));
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stops_early_at_excessive_compression_ratio() {
        let meter = ByteCounter::new(64 << 20);
        for (packed, unpacked, omission) in [
            (1 << 10, 2 << 20, None),
            (1 << 10, 5 << 20, Some(Omission::CompressionRatio)),
            (1 << 20, 5 << 20, None),
            (1 << 20, 64 << 20, Some(Omission::UnpackLimit)),
        ] {
            meter.packed.set(packed);
            meter.unpacked.set(unpacked);
            assert_eq!(meter.exceeded_limit(), omission, "{packed} {unpacked}");
        }
    }
}
