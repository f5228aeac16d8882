//! What comes out.

use cib_model::text::Edit;

use crate::plan::Plan;

/// What was generated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Generated {
    /// The whole configuration, ready for `cibadmin --replace --xml-pipe`.
    pub document: String,
    /// The document without the changes of version and status that every merge makes: what `--diff` compares with the
    /// base.
    pub configuration: String,
    /// What was changed of the base; nothing where there is none.
    pub edits: Vec<Edit>,
    /// What was planned.
    pub plan: Plan,
}
