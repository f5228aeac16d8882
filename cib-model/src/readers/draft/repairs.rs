//! Records the repairs made to a pasted text, so that they are reported in one message.

use crate::text::{Span, SyntaxError};

/// A kind of copy-and-paste damage that the readers repair.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Repair {
    /// A line continued on the next line without a backslash.
    Joined,
    Quotes,
    Dashes,
    /// No-break spaces were used instead of ordinary spaces.
    Blanks,
    /// Several commands were on one line.
    Folded,
    /// Lines began with a prefix such as `> ` or a line number.
    Marks,
    /// The text had HTML entities such as `&quot;`.
    Entities,
    /// Lines were not part of the configuration.
    Skipped,
}

/// The repairs made to a file: the count and first span of each kind.
#[derive(Debug, Default)]
pub(crate) struct Repairs(Vec<(Repair, usize, Span)>);

impl Repairs {
    pub(crate) fn note(&mut self, repair: Repair, span: Span) {
        match self.0.iter_mut().find(|(known, ..)| *known == repair) {
            Some((_, count, _)) => *count += 1,
            None => self.0.push((repair, 1, span)),
        }
    }

    /// Removes the repairs of one kind from the summary.
    pub(crate) fn forget(&mut self, repair: Repair) {
        self.0.retain(|(known, ..)| *known != repair);
    }

    /// Returns whether lines were joined or skipped. Unlike the other repairs, that is a guess which can change values.
    pub(crate) fn has_guessed_lines(&self) -> bool {
        let mut repairs = self.0.iter();
        repairs.any(|(repair, ..)| matches!(repair, Repair::Joined | Repair::Skipped))
    }

    /// Summarizes all repairs in one diagnostic. `save` is the command that exports an undamaged text.
    pub(crate) fn into_error(mut self, save: &str) -> Option<SyntaxError> {
        self.0.sort_unstable_by_key(|(repair, ..)| *repair);
        let span = self.0.iter().map(|(.., span)| *span).min()?;
        let descriptions: Vec<_> = self
            .0
            .iter()
            .map(|(repair, count, _)| repair.describe(*count))
            .collect();
        Some(SyntaxError::new(
            span,
            format!(
                "this text is damaged or has other text in it: {}",
                descriptions.join(", ")
            ),
            format!("check the original: save it with `{save}`"),
        ))
    }
}

impl Repair {
    fn describe(self, count: usize) -> String {
        let (lines, were) = if count == 1 {
            ("line", "was")
        } else {
            ("lines", "were")
        };
        match self {
            Self::Joined => format!("{count} {lines} {were} joined with the line before"),
            Self::Quotes => format!("{count} {lines} with typographic quotes"),
            Self::Dashes => format!("{count} {lines} with a dash in the place of `-`"),
            Self::Blanks => format!("{count} {lines} with no-break spaces"),
            Self::Folded => format!("{count} {lines} with several commands"),
            Self::Marks => format!("{count} {lines} with the same mark before the text"),
            Self::Entities => format!("{count} {lines} with HTML escapes"),
            Self::Skipped => format!("{count} {lines} {were} skipped"),
        }
    }
}
