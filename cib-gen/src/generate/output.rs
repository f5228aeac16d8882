//! The result of generating a configuration.

use cib_model::text::Edit;

use crate::diagnostic::note::Note;
use crate::plan::Plan;

/// A generated configuration, with its plan and edits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Generated {
    /// The whole configuration, ready for `cibadmin --replace --xml-pipe`, unless the plan has [`Note::ActionPending`].
    pub document: String,
    /// The document with the version and status of the base, which `document` keeps too if the cluster has state.
    /// `--diff` compares this with the base.
    pub configuration: String,
    /// The text edits applied to the base, or empty if there is no base.
    pub edits: Vec<Edit>,
    /// The plan that the configuration implements.
    pub plan: Plan,
}

impl Generated {
    /// Returns the warning that the cluster is too busy for a replacement.
    pub(crate) fn pending_action(&self) -> Option<&Note> {
        self.plan
            .notes
            .iter()
            .find(|note| matches!(note, Note::ActionPending { .. }))
    }
}
