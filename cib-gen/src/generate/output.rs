//! The result of generating a configuration.

use std::fmt;

use cib_model::SourceFile;
use cib_model::text::Edit;

use crate::plan::Plan;

/// A generated configuration, with its plan and edits.
#[derive(Clone)]
pub struct Generated {
    /// The whole configuration. It is safe for `cibadmin --replace --xml-pipe` only if it was reviewed for that format.
    pub document: String,
    /// The base with only the edits of the configuration. `document` differs from it only if the base has no node states.
    /// `--diff` compares this with the base.
    pub configuration: String,
    /// The text edits applied to the base, or empty if there is no base.
    pub edits: Vec<Edit>,
    /// The plan that the configuration implements.
    pub plan: Plan,
    /// `document` as it was generated. All steps read this file, so that it is parsed once.
    pub(crate) document_file: SourceFile,
    /// The same for `configuration`.
    pub(crate) configuration_file: SourceFile,
}

impl Generated {
    pub(crate) fn new(
        document: String,
        configuration: String,
        edits: Vec<Edit>,
        plan: Plan,
    ) -> Self {
        let document_file = SourceFile::new("the result", document.as_str());
        let configuration_file = if configuration == document {
            document_file.clone()
        } else {
            document_file.with_text(configuration.as_str())
        };
        Self {
            document,
            configuration,
            edits,
            plan,
            document_file,
            configuration_file,
        }
    }
}

impl PartialEq for Generated {
    fn eq(&self, other: &Self) -> bool {
        (&self.document, &self.configuration) == (&other.document, &other.configuration)
            && (&self.edits, &self.plan) == (&other.edits, &other.plan)
    }
}

impl Eq for Generated {}

/// Leaves out the texts, which can contain passwords.
impl fmt::Debug for Generated {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Generated")
            .field("plan", &self.plan)
            .finish_non_exhaustive()
    }
}
