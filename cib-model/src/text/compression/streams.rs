//! Decompresses all streams of a bzip2, gzip or zstd file.
//!
//! The library decoders either stop after the first stream or reject the zero bytes with which `tar` pads its output.

use std::io::{self, BufRead, ErrorKind, Read};

use bzip2::bufread::BzDecoder;
use flate2::bufread::GzDecoder;
use ruzstd::decoding::errors::{FrameDecoderError, ReadFrameHeaderError};
use ruzstd::decoding::{BlockDecodingStrategy, FrameDecoder};

/// A decoder for one stream of a compressed file.
pub(super) trait StreamDecoder<R>: Read + Sized {
    /// Starts to decode the stream at the current position.
    fn open(packed: R) -> io::Result<State<R, Self>>;

    /// Returns the rest of the file, after the stream was read to its end.
    fn close(self) -> io::Result<R>;
}

/// Whether a reader is inside a compressed stream or between two streams.
pub(super) enum State<R, S> {
    Between(R),
    Within(S),
}

/// A reader that decompresses and concatenates all streams of a file.
pub(super) struct MultiStreamReader<R, S> {
    /// The current state, or `None` after an error.
    state: Option<State<R, S>>,
}

impl<R: BufRead, S: StreamDecoder<R>> MultiStreamReader<R, S> {
    pub(super) fn new(packed: R) -> Self {
        Self {
            state: S::open(packed).ok(),
        }
    }
}

impl<R: BufRead, S: StreamDecoder<R>> Read for MultiStreamReader<R, S> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            match self.state.take().ok_or(ErrorKind::InvalidData)? {
                State::Within(mut stream) => {
                    let read = stream.read(buffer)?;
                    if read > 0 || buffer.is_empty() {
                        self.state = Some(State::Within(stream));
                        return Ok(read);
                    }
                    self.state = Some(State::Between(stream.close()?));
                }
                State::Between(mut packed) => {
                    if !skip_padding(&mut packed)? {
                        self.state = Some(State::Between(packed));
                        return Ok(0);
                    }
                    self.state = Some(S::open(packed)?);
                }
            }
        }
    }
}

/// Skips zero bytes, and returns whether other data follows.
fn skip_padding(packed: &mut impl BufRead) -> io::Result<bool> {
    loop {
        let bytes = packed.fill_buf()?;
        let zeros = bytes.iter().take_while(|byte| **byte == 0).count();
        if zeros == 0 {
            return Ok(!bytes.is_empty());
        }
        packed.consume(zeros);
    }
}

impl<R: BufRead> StreamDecoder<R> for BzDecoder<R> {
    fn open(packed: R) -> io::Result<State<R, Self>> {
        Ok(State::Within(Self::new(packed)))
    }

    fn close(self) -> io::Result<R> {
        Ok(self.into_inner())
    }
}

impl<R: BufRead> StreamDecoder<R> for GzDecoder<R> {
    fn open(packed: R) -> io::Result<State<R, Self>> {
        Ok(State::Within(Self::new(packed)))
    }

    fn close(self) -> io::Result<R> {
        Ok(self.into_inner())
    }
}

/// A decoder for one zstd frame.
pub(super) struct ZstdDecoder<R> {
    decoder: FrameDecoder,
    packed: R,
}

impl<R: Read> Read for ZstdDecoder<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.decoder.can_collect() == 0 && !self.decoder.is_finished() {
            let one_block = BlockDecodingStrategy::UptoBlocks(1);
            let decoded = self.decoder.decode_blocks(&mut self.packed, one_block);
            decoded.map_err(io::Error::other)?;
        }
        self.decoder.read(buffer)
    }
}

impl<R: BufRead> StreamDecoder<R> for ZstdDecoder<R> {
    fn open(mut packed: R) -> io::Result<State<R, Self>> {
        let mut decoder = FrameDecoder::new();
        match decoder.init(&mut packed) {
            Ok(()) => Ok(State::Within(Self { decoder, packed })),
            Err(FrameDecoderError::ReadFrameHeaderError(ReadFrameHeaderError::SkipFrame {
                length,
                ..
            })) => {
                let length = u64::from(length);
                if io::copy(&mut packed.by_ref().take(length), &mut io::sink())? < length {
                    return Err(ErrorKind::UnexpectedEof.into());
                }
                Ok(State::Between(packed))
            }
            Err(error) => Err(io::Error::other(error)),
        }
    }

    fn close(self) -> io::Result<R> {
        // The library computes the checksum, but does not compare it.
        let stored = self.decoder.get_checksum_from_data();
        if stored.is_some() && stored != self.decoder.get_calculated_checksum() {
            return Err(ErrorKind::InvalidData.into());
        }
        Ok(self.packed)
    }
}
