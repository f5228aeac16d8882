//! The parts of a checklist.

/// Items that belong together.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Section {
    /// Its heading.
    pub title: String,
    /// The items, in the order in which to do them.
    pub items: Vec<Item>,
}

/// A requirement or a test.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Item {
    /// The requirement, in one or more sentences.
    pub says: String,
    /// A command that checks it.
    pub proof: Option<Verification>,
    /// A file to create or change.
    pub file: Option<Content>,
}

/// A command and its expected result.
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(alias = "Proof")]
pub struct Verification {
    /// For a shell, ready to paste.
    pub command: String,
    /// The expected result, in words.
    pub prints: String,
}

/// The text of a file, or of a part of one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Content {
    /// Its path or place.
    pub place: String,
    /// The text itself.
    pub text: String,
}

impl Item {
    pub(super) fn says(text: impl Into<String>) -> Self {
        Self {
            says: text.into(),
            proof: None,
            file: None,
        }
    }

    pub(super) fn shown_by(
        mut self,
        command: impl Into<String>,
        prints: impl Into<String>,
    ) -> Self {
        self.proof = Some(Verification {
            command: command.into(),
            prints: prints.into(),
        });
        self
    }

    pub(super) fn with(mut self, place: impl Into<String>, text: impl Into<String>) -> Self {
        self.file = Some(Content {
            place: place.into(),
            text: text.into(),
        });
        self
    }
}
