//! The result of generating a configuration.

use std::fmt;

use cib_model::text::Edit;

use crate::plan::Plan;

/// A generated configuration, with its plan and edits.
#[derive(Clone, PartialEq, Eq)]
pub struct Generated {
    /// The whole configuration. It is safe for `cibadmin --replace --xml-pipe` only if it was reviewed for that format.
    pub document: String,
    /// The document with the version and status of the base, which `document` keeps too if the cluster has state.
    /// `--diff` compares this with the base.
    pub configuration: String,
    /// The text edits applied to the base, or empty if there is no base.
    pub edits: Vec<Edit>,
    /// The plan that the configuration implements.
    pub plan: Plan,
}

/// Leaves out the texts, which can contain passwords.
impl fmt::Debug for Generated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Generated")
            .field("plan", &self.plan)
            .finish_non_exhaustive()
    }
}
