//! Lints for the tests that look only at findings.

use cib_lint::{LintOptions, Linter, Report, SourceFile};

/// A quicker lint than [`Linter::review`], without causes and verdicts.
pub trait ReportOnly {
    /// Returns the findings with their suggestions.
    fn report_only(&self, sources: &[SourceFile]) -> Report;
}

impl ReportOnly for Linter {
    fn report_only(&self, sources: &[SourceFile]) -> Report {
        self.lint(sources, None, LintOptions::SUGGESTIONS).report
    }
}
