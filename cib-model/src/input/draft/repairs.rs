//! What had to be repaired in a damaged text, told once.

use crate::text::{Span, SyntaxError};

/// A kind of damage that copying does to a text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Repair {
    /// A line went on in the next one without a backslash.
    Joined,
    Quotes,
    Dashes,
    /// No-break spaces.
    Blanks,
    /// Several commands were on one line.
    Folded,
    /// Every line began with the same mark.
    Marks,
    /// `&quot;` and the like.
    Entities,
    /// Lines that are no part of the configuration.
    Skipped,
}

/// The repairs of a file: how often each, and where the first was.
#[derive(Debug, Default)]
pub(crate) struct Repairs(Vec<(Repair, usize, Span)>);

impl Repairs {
    pub(crate) fn note(&mut self, repair: Repair, place: Span) {
        match self.0.iter_mut().find(|(known, ..)| *known == repair) {
            Some((_, count, _)) => *count += 1,
            None => self.0.push((repair, 1, place)),
        }
    }

    /// One note for all of them. `save` is the command that gives the original.
    pub(crate) fn flaw(mut self, save: &str) -> Option<SyntaxError> {
        self.0.sort_unstable_by_key(|(repair, ..)| *repair);
        let span = self.0.iter().map(|(.., place)| *place).min()?;
        let told = self.0.iter().map(|(repair, count, _)| repair.told(*count));
        let told: Vec<_> = told.collect();
        Some(SyntaxError {
            message: format!(
                "this text is damaged or has other text in it: {}",
                told.join(", ")
            ),
            help: format!("check the original: save it with `{save}`"),
            span,
        })
    }
}

impl Repair {
    fn told(self, count: usize) -> String {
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
