//! Limits how much of an archive is unpacked.

use std::cell::Cell;
use std::io::{self, Read, Seek, SeekFrom};

use crate::input::archive::Gap;

/// How much was read of an archive and of those in it.
pub(super) struct Meter {
    most: u64,
    packed: Cell<u64>,
    unpacked: Cell<u64>,
}

impl Meter {
    /// No log is so monotonous that it shrinks to one part of so many.
    const DENSEST: u64 = 1000;
    /// A small file may shrink to anything: this is looked at after one part of so many of the limit.
    const SMALL: u64 = 16;

    pub(super) fn new(most: u64) -> Self {
        Self {
            most,
            packed: Cell::new(0),
            unpacked: Cell::new(0),
        }
    }

    /// Returns how many bytes may be unpacked.
    pub(super) fn most(&self) -> u64 {
        self.most
    }

    /// Why no more is read.
    pub(super) fn excess(&self) -> Option<Gap> {
        let (packed, unpacked) = (self.packed.get(), self.unpacked.get());
        if unpacked >= self.most {
            Some(Gap::Endless)
        } else if unpacked > self.most / Self::SMALL && unpacked / Self::DENSEST > packed {
            Some(Gap::Dense)
        } else {
            None
        }
    }
}

/// Counts what is read of a packed file.
pub(super) struct Counted<'m, R> {
    pub(super) inner: R,
    pub(super) meter: &'m Meter,
}

impl<R: Read> Read for Counted<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.inner.read(buffer)?;
        let count = &self.meter.packed;
        count.set(count.get().saturating_add(read as u64));
        Ok(read)
    }
}

impl<R: Seek> Seek for Counted<'_, R> {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.inner.seek(position)
    }
}

/// A reader of unpacked data that fails when the limit is reached.
pub(super) struct Metered<'m, R> {
    pub(super) inner: R,
    pub(super) meter: &'m Meter,
}

impl<R: Read> Read for Metered<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.meter.excess().is_some() {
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
    fn what_shrinks_too_well_is_not_unpacked_to_the_limit() {
        let meter = Meter::new(64 << 20);
        for (packed, unpacked, gap) in [
            (1 << 10, 2 << 20, None),
            (1 << 10, 5 << 20, Some(Gap::Dense)),
            (1 << 20, 5 << 20, None),
            (1 << 20, 64 << 20, Some(Gap::Endless)),
        ] {
            meter.packed.set(packed);
            meter.unpacked.set(unpacked);
            assert_eq!(meter.excess(), gap, "{packed} {unpacked}");
        }
    }
}
