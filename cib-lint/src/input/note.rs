//! Messages about the input that arise before any rule runs.

use std::fmt;

use crate::report::not_checked::{Cause, NotChecked};

/// A message about the input.
#[derive(Debug, Clone)]
pub(crate) enum Note {
    /// A message about which of several files was checked.
    Choice(String),
    /// An entry for the record of what was not checked.
    NotChecked(NotChecked),
    /// An entry about a node whose CIB has another version than the checked one.
    OtherVersion(NotChecked),
    /// An entry about this number of copies of a checked file.
    #[cfg(feature = "cli")]
    Copies(NotChecked, usize),
}

impl Note {
    /// Creates a note about a file that could not be read.
    pub(crate) fn unreadable(file: &str, message: impl fmt::Display) -> Self {
        Self::NotChecked(NotChecked::new(Cause::Input, file, message))
    }

    /// Creates a note about a file that was left out on purpose.
    pub(crate) fn skipped(file: &str, message: impl fmt::Display) -> Self {
        Self::NotChecked(NotChecked::new(Cause::Skipped, file, message))
    }

    pub(crate) fn entry(&self) -> Option<&NotChecked> {
        match self {
            Self::Choice(_) => None,
            Self::NotChecked(entry) | Self::OtherVersion(entry) => Some(entry),
            #[cfg(feature = "cli")]
            Self::Copies(entry, _) => Some(entry),
        }
    }

    #[cfg(feature = "cli")]
    pub(crate) fn is_skipped(&self) -> bool {
        matches!(self, Self::NotChecked(entry) | Self::Copies(entry, _) if entry.cause == Cause::Skipped)
    }

    /// Returns the number of files that the note is about, if they are not checked.
    #[cfg(feature = "cli")]
    pub(crate) fn unchecked_files(&self) -> usize {
        match self {
            Self::Copies(_, count) => *count,
            _ => self.entry().into_iter().count(),
        }
    }

    #[cfg(feature = "cli")]
    pub(crate) fn is_assumption(&self) -> bool {
        self.entry().is_some_and(|it| it.cause == Cause::Assumed)
    }

    pub(crate) fn is_unread(&self) -> bool {
        self.entry().is_some_and(|it| it.cause.is_unread())
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Choice(message) => f.write_str(message),
            Self::NotChecked(entry) | Self::OtherVersion(entry) => entry.fmt(f),
            #[cfg(feature = "cli")]
            Self::Copies(entry, _) => entry.fmt(f),
        }
    }
}
