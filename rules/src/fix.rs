//! Automatic fixes for findings.

use std::fmt;

use cib_model::cib::Edits;
use cib_model::text::Edit;

/// Text edits that resolve a finding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fix {
    /// The description of the fix: imperative, lower case, no full stop.
    pub title: String,
    /// Whether the fix can change the behaviour of the cluster.
    pub safety: Safety,
    /// The text edits, sorted and without overlap.
    pub edits: Vec<Edit>,
    /// Whether the title says where the fix applies. Otherwise the id of the edited resource is appended.
    pub(crate) has_place_in_title: bool,
}

/// The risk of applying a fix, which decides whether it is applied automatically.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize,
)]
#[serde(rename_all = "lowercase")]
pub enum Safety {
    /// The user has to decide: the fix is shown but never applied.
    Manual,
    /// The cluster may behave differently afterwards.
    Unsafe,
    /// The cluster behaves as before: only the spelling changes. The linter verifies this, and makes the fix unsafe if
    /// applying it would act on a service.
    Safe,
}

impl Fix {
    /// Creates a fix from a title and text edits.
    pub fn new(safety: Safety, title: impl Into<String>, edits: Edits<'_>) -> Self {
        Self {
            title: title.into(),
            safety,
            edits: edits.finish(),
            has_place_in_title: false,
        }
    }

    /// Declares that the title already says where the fix applies.
    #[must_use]
    pub(crate) fn with_place_in_title(mut self) -> Self {
        self.has_place_in_title = true;
        self
    }
}

impl Safety {
    /// Returns the name in lower case.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Manual => "manual",
            Self::Unsafe => "unsafe",
            Self::Safe => "safe",
        }
    }
}

impl fmt::Display for Safety {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
