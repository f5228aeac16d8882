//! The options for one pass of the rules over a CIB.

use cib_model::text::Language;

use crate::report::suggestion::Document;

/// What the rules run on, and what the caller needs besides their findings.
#[derive(Clone, Copy)]
pub(super) struct PassOptions {
    /// Whether to find out which findings follow from others.
    pub(super) links_causes: bool,
    pub(super) answers_core_checks: bool,
    /// Whether the help gets no commands.
    pub(super) omits_commands: bool,
    pub(super) document: Document,
    /// The syntax of the user's file.
    pub(super) language: Language,
}

impl PassOptions {
    pub(super) const ONLY_FINDINGS: Self = Self {
        links_causes: false,
        answers_core_checks: false,
        omits_commands: false,
        document: Document::Xml,
        language: Language::Xml,
    };

    pub(super) const REVIEW: Self = Self {
        links_causes: true,
        answers_core_checks: true,
        ..Self::ONLY_FINDINGS
    };
}
