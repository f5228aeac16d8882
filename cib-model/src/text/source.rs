//! Source files, and the conversion between byte offsets and lines and columns.

use std::any::Any;
use std::fmt::{self, Debug};
use std::ops::Range;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use crate::text::compression::Compression;
use crate::text::encoding::Encoding;
use crate::text::span::Span;

/// The text of an input file, with the name that is shown in findings.
///
/// A clone shares the text and what has been computed from it, such as its XML tree.
#[derive(Clone)]
pub struct SourceFile {
    name: String,
    shared: Arc<Shared>,
    /// `None` if the text was not decoded from a file of its own.
    pub(crate) encoding: Option<Encoding>,
    pub(crate) compression: Option<Compression>,
    /// Set if U+FFFD in the text stands for bytes that are invalid in the encoding. It is a hash of all bytes, because
    /// different files then have the same text.
    pub(crate) damaged_hash: Option<u64>,
    /// Whether encoding the text of the file gives other bytes than were read.
    pub(crate) is_lossy: bool,
    /// The major, minor and patch number of the program that reads the file.
    reader_release: Option<[u16; 3]>,
    /// Set if the text is joined from several files.
    pub(crate) play: Option<Arc<dyn JoinedFiles>>,
}

/// A text, and the results that depend on no other file and no setting. Each is computed on first use.
#[derive(Default)]
struct Shared {
    text: String,
    index: OnceLock<LineIndex>,
    hidden: OnceLock<HiddenRanges>,
    #[cfg(feature = "readers")]
    is_translated: OnceLock<bool>,
    /// The commands that were found when the text was recognized, until its translation takes them.
    #[cfg(feature = "readers")]
    commands: Mutex<Option<Box<dyn Any + Send>>>,
    xml_tree: Mutex<Option<XmlTree>>,
}

/// Stands for the tree of `xml`, which is a higher layer.
pub(crate) type XmlTree = Arc<dyn Any + Send + Sync>;

/// Leaves out the text, which can contain passwords.
impl Debug for SourceFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SourceFile")
            .field("name", &self.name)
            .field("bytes", &self.text().len())
            .finish_non_exhaustive()
    }
}

/// Stands for the `Play` of the readers, which are a higher layer and an optional feature.
pub(crate) trait JoinedFiles: Any + Debug + Send + Sync + RefUnwindSafe {}

/// The byte ranges of a source file that must not be shown. Both lists are sorted.
#[derive(Debug, Clone)]
pub(crate) struct HiddenRanges {
    pub(crate) secrets: Vec<Range<usize>>,
    /// The parts of a script or guide that are not configuration. Unlike secrets, their words can still appear in
    /// messages.
    pub(crate) withheld: Vec<Range<usize>>,
}

/// An index for fast line and column lookups, even if the whole file is one long line.
#[derive(Debug, Clone)]
struct LineIndex {
    line_starts: Vec<u32>,
    /// The number of UTF-8 continuation bytes before each block.
    continuations: Vec<u32>,
}

/// The size in bytes of a block in [`LineIndex::continuations`].
const BLOCK_SIZE: usize = 1024;

/// A line and column in a source file. Both start at 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// The line number.
    pub line: u32,
    /// The column, counted in characters, not in bytes.
    pub column: u32,
}

/// Returns the same text under another name.
pub fn renamed(source: &SourceFile, name: String) -> SourceFile {
    SourceFile {
        damaged_hash: source.damaged_hash,
        encoding: source.encoding,
        play: source.play.clone(),
        ..SourceFile::new(name, source.text())
    }
}

impl SourceFile {
    /// Creates a source file from text that is already decoded.
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Self {
        Self {
            name: name.into(),
            shared: Arc::new(Shared {
                text: text.into(),
                ..Shared::default()
            }),
            encoding: None,
            compression: None,
            damaged_hash: None,
            is_lossy: false,
            reader_release: None,
            play: None,
        }
    }

    /// Returns a source file with new text and the same name, encoding and compression.
    #[must_use]
    pub fn with_text(&self, text: impl Into<String>) -> Self {
        let text = text.into();
        Self {
            encoding: self.encoding,
            compression: self.compression,
            damaged_hash: self.damaged_hash,
            is_lossy: self.is_lossy,
            reader_release: self.reader_release,
            // The spans of a play are valid only for its own text.
            play: self.play.clone().filter(|_| text == self.text()),
            ..Self::new(self.name(), text)
        }
    }

    /// Returns the name that is shown in findings: a path, or a label such as `<stdin>`.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the whole text, including any byte order mark.
    #[inline]
    pub fn text(&self) -> &str {
        &self.shared.text
    }

    /// Returns the encoding of the original file, if the text was decoded from one.
    pub fn encoding(&self) -> Option<Encoding> {
        self.encoding
    }

    /// Returns the compression format of the original file, if it was compressed.
    pub fn compression(&self) -> Option<Compression> {
        self.compression
    }

    /// Records the release of the program that reads this file on its node, as major, minor and patch number.
    pub fn set_reader_release(&mut self, release: [u16; 3]) {
        self.reader_release = Some(release);
    }

    /// Returns the release of the program that reads this file on its node, if it was recorded.
    pub(crate) fn reader_release(&self) -> Option<[u16; 3]> {
        self.reader_release
    }

    /// Returns the text without a byte order mark and leading whitespace.
    pub fn content(&self) -> &str {
        content(self.text())
    }

    /// Returns the byte ranges that must not be shown. They are computed with `find` on first use, and cached.
    pub(crate) fn hidden_or_init(&self, find: impl FnOnce(&Self) -> HiddenRanges) -> &HiddenRanges {
        self.shared.hidden.get_or_init(|| find(self))
    }

    /// Returns the cache for whether the text has crm or pcs syntax. Finding that out means reading all of it.
    #[cfg(feature = "readers")]
    pub(crate) fn is_translated(&self) -> &OnceLock<bool> {
        &self.shared.is_translated
    }

    /// Returns the cache for the XML tree.
    pub(crate) fn xml_tree(&self) -> MutexGuard<'_, Option<XmlTree>> {
        let tree = self.shared.xml_tree.lock();
        tree.unwrap_or_else(PoisonError::into_inner)
    }

    /// Stores the commands of the text for its translation, and returns those that were stored before.
    #[cfg(feature = "readers")]
    pub(crate) fn replace_commands<T: Any + Send>(&self, commands: Option<T>) -> Option<T> {
        let mut stored = self
            .shared
            .commands
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let earlier = stored.take();
        *stored = commands.map(|commands| Box::new(commands) as _);
        Some(*earlier?.downcast().ok()?)
    }

    /// Frees the XML tree that parsing has cached, which is about as large as the text. Call this if you keep many files
    /// that you will not parse again.
    pub fn free_xml_tree(&self) {
        *self.xml_tree() = None;
    }

    /// Returns the text at `span`, or an empty string if the span is out of bounds.
    pub fn slice(&self, span: Span) -> &str {
        self.text().get(span.range()).unwrap_or_default()
    }

    /// Returns the line and column of a byte offset. An offset past the end is clamped to the end.
    pub fn position(&self, offset: u32) -> Position {
        let offset = self.floor_to_character(offset as usize);
        let line = self.line_index_at(offset);
        let start = self.line_start(line);
        let mark = if start == 0 && self.text().starts_with('\u{feff}') {
            usize::from(offset > 0)
        } else {
            0
        };
        let characters =
            (offset - start) - (self.continuations(offset) - self.continuations(start));
        Position {
            line: saturate(line + 1),
            column: saturate(characters - mark + 1),
        }
    }

    /// Returns the byte offset of a line and column, the inverse of [`SourceFile::position`]. A column past the end of
    /// its line is clamped.
    pub fn offset(&self, position: Position) -> u32 {
        let line = (position.line as usize).saturating_sub(1);
        let line = self.line_span(saturate(self.line_start(line)));
        let text = self.slice(line);
        let mark = usize::from(line.start() == 0 && text.starts_with('\u{feff}'));
        let skip = (position.column as usize).saturating_sub(1) + mark;
        let within = text
            .char_indices()
            .nth(skip)
            .map_or(text.len(), |(at, _)| at);
        line.start() + saturate(within)
    }

    /// Returns the span of the line that contains `offset`, without its line ending.
    pub fn line_span(&self, offset: u32) -> Span {
        let offset = self.floor_to_character(offset as usize);
        let number = self.line_index_at(offset);
        let start = self.line_start(number);
        let line = self.text().get(start..self.line_start(number + 1));
        let line = line.unwrap_or_default();
        let line = line.strip_suffix('\n').unwrap_or(line);
        let line = line.strip_suffix('\r').unwrap_or(line);
        Span::from_range(&(start..start + line.len()))
    }

    fn floor_to_character(&self, offset: usize) -> usize {
        let mut offset = offset.min(self.text().len());
        while !self.text().is_char_boundary(offset) {
            offset -= 1;
        }
        offset
    }

    fn line_index_at(&self, offset: usize) -> usize {
        let after = self
            .line_starts()
            .partition_point(|&start| start as usize <= offset);
        after.saturating_sub(1)
    }

    fn line_start(&self, line: usize) -> usize {
        self.line_starts()
            .get(line)
            .map_or(self.text().len(), |&start| start as usize)
    }

    fn line_starts(&self) -> &[u32] {
        &self.index().line_starts
    }

    /// Returns the number of UTF-8 continuation bytes before `offset`.
    fn continuations(&self, offset: usize) -> usize {
        let block = offset / BLOCK_SIZE;
        let Some(before) = self.index().continuations.get(block).copied() else {
            return 0;
        };
        let rest = self
            .text()
            .as_bytes()
            .get(block * BLOCK_SIZE..offset)
            .unwrap_or_default();
        before as usize + count_continuations(rest)
    }

    fn index(&self) -> &LineIndex {
        self.shared.index.get_or_init(|| {
            let bytes = self.text().as_bytes();
            let ends = memchr::memchr_iter(b'\n', bytes);
            let starts = ends.map(|at| saturate(at + 1));
            let mut continuations = Vec::new();
            // ASCII text has no continuation bytes, so the table stays empty.
            if !bytes.is_ascii() {
                let mut before = 0;
                continuations.extend(bytes.chunks(BLOCK_SIZE).map(|block| {
                    let here = before;
                    before += count_continuations(block);
                    saturate(here)
                }));
                continuations.push(saturate(before));
            }
            LineIndex {
                line_starts: std::iter::once(0).chain(starts).collect(),
                continuations,
            }
        })
    }
}

/// Counts the UTF-8 continuation bytes, which have the form `10xxxxxx`.
fn count_continuations(bytes: &[u8]) -> usize {
    bytes
        .iter()
        .filter(|byte| **byte & 0b1100_0000 == 0b1000_0000)
        .count()
}

fn content(text: &str) -> &str {
    text.strip_prefix('\u{feff}').unwrap_or(text).trim_start()
}

fn saturate(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_count_characters() {
        let source = SourceFile::new("t", "é<a/>\n<b/>\r\n");
        assert_eq!(source.position(2), Position { line: 1, column: 2 });
        assert_eq!(source.position(7), Position { line: 2, column: 1 });
        assert_eq!(source.offset(Position { line: 2, column: 1 }), 7);
        assert_eq!(
            source.position(1),
            Position { line: 1, column: 1 },
            "inside é"
        );
        assert_eq!(source.position(999), Position { line: 3, column: 1 });
        assert_eq!(source.slice(source.line_span(8)), "<b/>");
    }

    #[test]
    fn computes_columns_in_long_lines() {
        let text = "é".repeat(3000) + "\n" + &"aé".repeat(2000);
        let source = SourceFile::new("t", text.clone());
        for (at, (offset, _)) in text.char_indices().enumerate().step_by(97) {
            let column = if at <= 3000 { at + 1 } else { at - 3000 };
            let found = source.position(u32::try_from(offset).unwrap());
            assert_eq!(found.column as usize, column, "{offset}");
        }
    }

    #[test]
    fn bom_does_not_count_as_column() {
        let source = SourceFile::new("t", "\u{feff}<a/>");
        assert_eq!(source.position(3), Position { line: 1, column: 1 });
        assert_eq!(source.offset(Position { line: 1, column: 1 }), 3);
        assert_eq!(source.content(), "<a/>");
    }

    #[test]
    fn does_not_scan_for_secrets_unless_needed() {
        let log = SourceFile::new("t", "Jun 01 10:12:13 a pacemakerd: <abort>\n");
        assert!(crate::xml::XmlRecovery::of(&log).rest().is_none());
        assert!(log.shared.hidden.get().is_none(), "a log may be large");
    }
}
