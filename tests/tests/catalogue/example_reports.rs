//! Lints each example with its own rule, once for all tests.

use std::sync::LazyLock;

use cib_lint::{Report, ReportedFinding};
use cib_model::SourceFile;
use cib_rules::{ALL, Example};
use cib_tests::cases::{self, unmark};
use cib_tests::lint::ReportOnly as _;

use crate::examples::linter;

/// Returns the files of an example, without the marks.
pub(crate) fn sources(example: &Example) -> Vec<SourceFile> {
    example
        .texts()
        .map(|(name, text)| SourceFile::new(name, unmark(text).0))
        .collect()
}

/// Returns the findings of all bad examples. Another test shows that the good ones have none.
pub(crate) fn findings() -> impl Iterator<Item = (&'static Example, &'static ReportedFinding)> {
    static REPORTS: LazyLock<Vec<(&Example, Report)>> = LazyLock::new(|| {
        let mut reports = Vec::new();
        for rule in ALL {
            for example in cases::bad(rule) {
                reports.push((
                    example,
                    linter(&[rule], example).report_only(&sources(example)),
                ));
            }
        }
        reports
    });
    REPORTS
        .iter()
        .flat_map(|(example, report)| report.findings().map(|finding| (*example, finding)))
}
