//! Records the repairs made to a pasted text, so that they are reported in one message.

use std::collections::BTreeMap;

use crate::text::sort::StableSort as _;
use crate::text::syntax_error::ErrorKind;
use crate::text::{Span, SyntaxError};

/// A kind of copy-and-paste damage whose repair restores the original text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Repair {
    /// A line continued on the next line without a backslash.
    Joined,
    /// Several commands were on one line.
    Folded,
    /// Lines began with a prefix such as `> ` or a line number.
    Marks,
    /// The text had HTML entities such as `&quot;`.
    Entities,
    /// Lines were not part of the configuration.
    Skipped,
}

/// A kind of damage that can change the meaning: the cluster may get another configuration than the one that is checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Alteration {
    Quote,
    Dash,
    /// A no-break space, or another special or invisible one.
    Space,
    /// An HTML entity in a setting.
    Entity,
    /// A line that looks like configuration, but belongs to no command.
    SkippedLine,
    /// A line break that may be inside a setting.
    BrokenName,
}

/// The repairs made to a file.
#[derive(Debug, Default)]
pub(crate) struct Repairs {
    /// The count and first span of each kind.
    counts: Vec<(Repair, usize, Span)>,
    alterations: BTreeMap<Span, Alteration>,
}

impl Repairs {
    pub(crate) fn note(&mut self, repair: Repair, span: Span) {
        match self.counts.iter_mut().find(|(known, ..)| *known == repair) {
            Some((_, count, _)) => *count += 1,
            None => self.counts.push((repair, 1, span)),
        }
    }

    /// Records an alteration, if one was found.
    pub(crate) fn note_alteration(&mut self, found: Option<(Span, Alteration)>) {
        self.alterations.extend(found);
    }

    /// Removes the alterations of one kind.
    pub(crate) fn forget_alteration(&mut self, alteration: Alteration) {
        self.alterations.retain(|_, known| *known != alteration);
    }

    /// Removes the repairs of one kind from the summary.
    pub(crate) fn forget(&mut self, repair: Repair) {
        self.counts.retain(|(known, ..)| *known != repair);
    }

    /// Returns whether lines were altered, joined or skipped. Unlike the other repairs, that is a guess which can change values.
    pub(crate) fn has_guessed_lines(&self) -> bool {
        let mut repairs = self.counts.iter();
        !self.alterations.is_empty()
            || repairs.any(|(repair, ..)| matches!(repair, Repair::Joined | Repair::Skipped))
    }

    /// Returns the diagnostic for the first alteration, with the number of the others.
    pub(crate) fn alteration_error(&self) -> Option<SyntaxError> {
        let (span, alteration) = self.alterations.first_key_value()?;
        let mut error = alteration.error(*span);
        let others = match self.alterations.len() - 1 {
            0 => String::new(),
            1 => " (and 1 more damaged place)".to_owned(),
            count => format!(" (and {count} more damaged places)"),
        };
        error.message.push_str(&others);
        Some(error)
    }

    /// Returns one diagnostic: for the alterations, or else for all repairs. `save` is the command that exports an
    /// undamaged text.
    pub(crate) fn into_error(mut self, save: &str) -> Option<SyntaxError> {
        if let Some(error) = self.alteration_error() {
            return Some(error);
        }

        self.counts.stable_sort_by_key(|(repair, ..)| *repair);
        let span = self.counts.iter().map(|(.., span)| *span).min()?;
        let descriptions: Vec<_> = self
            .counts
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
            Self::Folded => format!("{count} {lines} with several commands"),
            Self::Marks => format!("{count} {lines} with the same mark before the text"),
            Self::Entities => format!("{count} {lines} with HTML escapes"),
            Self::Skipped => format!("{count} {lines} {were} skipped"),
        }
    }
}

impl Alteration {
    /// Returns the diagnostic. It quotes nothing, because the character can be a part of a password.
    pub(crate) fn error(self, span: Span) -> SyntaxError {
        let (message, help) = match self {
            Self::Quote => (
                "typographic quote instead of a straight one: crm and pcs keep it in the value",
                "replace the typographic quotes with `\"` or `'`",
            ),
            Self::Dash => (
                "typographic dash instead of `-`: the command fails, or sets another value",
                "replace the dash with `-`, or quote the value if the dash is intended",
            ),
            Self::Space => (
                "no-break or invisible space: the command fails, or sets another value",
                "replace the character with an ordinary space, or remove it",
            ),
            Self::Entity => (
                "this line has HTML escapes such as `&quot;`: the command fails, or sets another value",
                "replace each escape with its character, such as `&quot;` with `\"`",
            ),
            Self::BrokenName => (
                "this line may begin in the middle of a setting: it was read as a new word",
                "join the line to the one before",
            ),
            Self::SkippedLine => (
                "this line looks like configuration, but belongs to no command: it was skipped",
                "join the line to its command, or make it a comment with `#`",
            ),
        };
        SyntaxError::new(span, message, help).with_kind(ErrorKind::Alteration)
    }
}
