//! How much of a lint its caller needs. Trials take most of the time, so each caller asks only for what it uses.

use cib_rules::Severity;

/// The steps of [`Linter::lint`](super::Linter::lint) that follow the rules. Start with one of the constants.
#[derive(Debug, Clone, Copy)]
pub struct LintOptions {
    /// Whether to find out which findings follow from others.
    pub(super) links_causes: bool,
    /// Whether each node gets a verdict, and the core checks their answers.
    pub(super) judges_nodes: bool,
    /// Whether the suggestions are tried at once. A [`Run`](crate::run::Run) does that later, for the findings that its baseline leaves open.
    pub(super) tries_suggestions: bool,
    pub(super) detail: Detail,
}

impl LintOptions {
    /// Only the findings of the rules.
    pub(crate) const FINDINGS: Self = Self {
        links_causes: false,
        judges_nodes: false,
        tries_suggestions: false,
        detail: Detail::Advice,
    };

    /// The findings, with the command and the effect of each suggestion in its help.
    pub const SUGGESTIONS: Self = Self {
        tries_suggestions: true,
        detail: Detail::All,
        ..Self::FINDINGS
    };

    /// The findings with their causes, and the verdicts on the nodes.
    pub(crate) const VERDICTS: Self = Self {
        links_causes: true,
        judges_nodes: true,
        ..Self::FINDINGS
    };

    pub(crate) fn with_detail(self, detail: Detail) -> Self {
        Self { detail, ..self }
    }
}

/// What the caller shows of each finding, from the least to the most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// The location, the severity and the message.
    Brief,
    /// Also the help as the rule wrote it, and what a baseline compares.
    Advice,
    /// Also the commands and fixes of warnings and errors. The terminal abbreviates infos and consequences.
    Terminal,
    /// All commands, but no fix.
    Commands,
    /// All commands and fixes.
    All,
}

impl Detail {
    /// Returns whether findings keep the changes that their rules propose, for a preview or for `--fix`.
    pub(super) fn keeps_proposals(self) -> bool {
        self > Self::Advice
    }

    /// Returns whether the suggestion of a finding with this severity is shown.
    pub(super) fn shows_suggestion(self, severity: Severity) -> bool {
        self > Self::Terminal || (self == Self::Terminal && severity > Severity::Info)
    }

    /// Returns whether the fix of a finding with this severity is shown.
    pub(crate) fn shows_fix(self, severity: Severity) -> bool {
        self != Self::Commands && self.shows_suggestion(severity)
    }
}
