//! Finds the parts of a guide that are not steps for its reader: optional sections, and commented-out blocks.

use super::copies::UnpushedCopy;
use super::session::{Lead, is_call, is_hash_a_prompt};
use super::stale_pushes::StalePush;
use super::{Block, BlockKind, Contents, Format, Part};
use crate::text::Span;

/// The words of a heading whose section the reader need not follow.
const OPTIONAL_HEADINGS: [&str; 11] = [
    "optional",
    "not done",
    "not covered",
    "not needed",
    "troubleshooting",
    "appendix",
    "for production",
    "in production",
    "if you",
    "for reference",
    "next steps",
];

/// Returns the spans of the examples. `blocks` are in document order.
pub(super) fn find(blocks: &[Block], format: Format) -> Vec<Span> {
    let mut spans = sections(blocks, format, |title| {
        OPTIONAL_HEADINGS.iter().any(|words| title.contains(words))
    });
    spans.extend(commented_blocks(blocks));
    spans
}

/// Returns the spans of the sections whose heading, in lower case, is wanted.
pub(super) fn sections(blocks: &[Block], format: Format, is_wanted: fn(&str) -> bool) -> Vec<Span> {
    let mut headings = Headings {
        format,
        underlines: Vec::new(),
    };

    // The level and start of each such section that has not ended yet.
    let (mut open, mut sections): (Vec<(usize, u32)>, _) = (Vec::new(), Vec::new());
    for block in blocks.iter().filter(|block| block.kind == BlockKind::Prose) {
        let mut lines = block.text.text().split_inclusive('\n').peekable();
        let mut at = 0;
        while let Some(line) = lines.next() {
            let next = lines.peek().map_or("", |next| next.trim_end());
            if let Some(level) = headings.level(line.trim_end(), next) {
                let start = block.text.slice(at..at + 1).span().start();
                while let Some((_, first)) = open.pop_if(|(outer, _)| *outer >= level) {
                    sections.push(Span::new(first, start.max(first)));
                }
                if is_wanted(&line.to_lowercase()) {
                    open.push((level, start));
                }
            }
            at += line.len();
        }
    }

    let spans = blocks.iter().map(|block| block.text.span());
    let end = spans.fold(Span::NONE, Span::union).end();
    sections.extend(
        open.into_iter()
            .map(|(_, start)| Span::new(start, end.max(start))),
    );
    sections
}

/// Recognizes the headings of a guide.
struct Headings {
    format: Format,
    /// The characters that have underlined a heading. The first is that of the outermost level.
    underlines: Vec<char>,
}

impl Headings {
    /// Returns the level of a line if it is a heading. `next` is the line after it.
    fn level(&mut self, line: &str, next: &str) -> Option<usize> {
        if let Some((_, tag)) = line.split_once("<h")
            && let Some(level) = tag.chars().next().and_then(|digit| digit.to_digit(10))
        {
            return Some(level as usize);
        }

        let sign = if self.format == Format::AsciiDoc {
            '='
        } else {
            '#'
        };
        let title = line.trim_start_matches(sign);
        if title.len() < line.len() && title.starts_with(' ') && !is_call(title) {
            return Some(line.len() - title.len());
        }

        let underline = next.chars().next().filter(|sign| "=-~^".contains(*sign))?;
        if line.is_empty() || next.len() < "---".len() || next.chars().any(|c| c != underline) {
            return None;
        }

        if !self.underlines.contains(&underline) {
            self.underlines.push(underline);
        }
        self.underlines
            .iter()
            .position(|known| *known == underline)
            .map(|at| at + 1)
    }
}

/// Returns the code blocks in which `#` looks like a root prompt, although the guide has none elsewhere.
fn commented_blocks(blocks: &[Block]) -> Vec<Span> {
    let code = blocks.iter().filter(|block| block.kind == BlockKind::Code);
    let (with_hash, others): (Vec<_>, Vec<_>) =
        code.partition(|block| is_hash_a_prompt(block.text.text(), block.kind));
    let mut lines = others.iter().flat_map(|block| block.text.text().lines());
    if !lines.any(|line| is_call(&line[Lead::of(line, false).length..])) {
        return Vec::new();
    }
    // A prompt is followed by a space.
    let is_comment = |block: &&&Block| {
        let text = block.text.text();
        with_hash.len() == 1 || text.contains("#pcs ") || text.contains("#crm ")
    };
    let comments = with_hash.iter().filter(is_comment);
    comments.map(|block| block.text.span()).collect()
}

impl Contents {
    /// Returns whether a statement is in an optional section or a commented-out block.
    pub(in crate::readers) fn is_example(&self, statement: Span) -> bool {
        let mut examples = self.examples.iter();
        examples.any(|example| contains(*example, statement))
    }

    /// A section with the first statement or the set-up is the subject of the guide, whatever its heading says.
    pub(super) fn keep_first_steps(&mut self) {
        let setup = self.setups().next().map(|call| call.span);
        let first = setup.or(self.parts.first().map(Part::span));
        if let Some(first) = first {
            self.examples.retain(|example| !contains(*example, first));
        }
    }

    /// Returns the indexes of the parts that the cluster does not get, in order. If there is nothing else, the text is
    /// about them, and the list is empty.
    pub(in crate::readers) fn unapplied_parts(
        &self,
        copies: &[UnpushedCopy],
        pushes: &[StalePush],
    ) -> Vec<usize> {
        let mut indexes: Vec<_> = copies.iter().flat_map(|copy| copy.parts.clone()).collect();
        let forced = pushes.iter().filter(|push| push.is_forced);
        indexes.extend(forced.flat_map(|push| &push.parts));

        for (index, part) in self.parts.iter().enumerate() {
            if self.is_example(part.span()) {
                indexes.push(index);
            }
        }

        indexes.sort_unstable();
        indexes.dedup();
        if indexes.len() == self.parts.len() {
            indexes.clear();
        }
        indexes
    }

    /// Removes the parts with these indexes, which are in order.
    pub(in crate::readers) fn remove_parts(&mut self, indexes: &[usize]) {
        let all = self
            .parts
            .drain(..)
            .zip(self.conditions.drain(..))
            .enumerate();
        let kept = all.filter(|(index, _)| indexes.binary_search(index).is_err());
        (self.parts, self.conditions) = kept.map(|(_, part)| part).unzip();
    }
}

pub(super) fn contains(example: Span, statement: Span) -> bool {
    (example.start()..example.end()).contains(&statement.start())
}
