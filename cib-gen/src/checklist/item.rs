//! The parts of a checklist.

/// A group of checklist items under one heading.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Section {
    /// The section heading.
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
pub struct Verification {
    /// The shell command, ready to paste.
    pub command: String,
    /// The expected result, in words.
    pub prints: String,
}

/// The text of a file, or of a part of one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Content {
    /// The file's path, or a description of where the text belongs.
    pub place: String,
    /// The text to write.
    pub text: String,
}

impl Item {
    pub(super) fn new(text: impl Into<String>) -> Self {
        Self {
            says: text.into(),
            proof: None,
            file: None,
        }
    }

    pub(super) fn verified_by(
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

    pub(super) fn with_file(mut self, place: impl Into<String>, text: impl Into<String>) -> Self {
        self.file = Some(Content {
            place: place.into(),
            text: text.into(),
        });
        self
    }
}
