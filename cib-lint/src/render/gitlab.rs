//! A code quality report for GitLab, whose merge requests show the new issues.
//!
//! <https://docs.gitlab.com/ci/testing/code_quality/#code-quality-report-format>

use std::io::{self, Write};
use std::path::Path;

use cib_rules::{Severity, Subject};
use foldhash::HashMap;
use serde::Serialize;

use super::common::fingerprint::SubjectFingerprints;
use super::common::fragments;
use super::common::problems::problems;
use super::common::repository_path;
use crate::linter::review::Review;
use crate::text::json::write_pretty;

#[derive(Serialize)]
struct Issue<'a> {
    description: String,
    check_name: &'static str,
    fingerprint: String,
    severity: &'static str,
    location: Location<'a>,
}

#[derive(Serialize)]
struct Location<'a> {
    path: &'a str,
    lines: Lines,
}

#[derive(Serialize)]
struct Lines {
    begin: u32,
}

fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "critical",
        Severity::Warning => "major",
        Severity::Info => "info",
    }
}

/// Writes GitLab's code quality JSON: each cause with its consequences, and an issue for each part that was not checked.
/// Absolute paths below the `root` of the repository become relative.
pub fn gitlab_review(review: &Review, root: Option<&Path>, out: &mut dyn Write) -> io::Result<()> {
    let not_checked = fragments::skipped(review);
    let mut issues = Vec::new();
    let mut subjects: HashMap<&str, SubjectFingerprints> = HashMap::default();
    for problem in problems(&review.report) {
        let name = problem.first.file_name;
        let finding = problem.first.finding;
        let subjects = subjects
            .entry(name)
            .or_insert_with(|| SubjectFingerprints::for_file(name));
        let help = finding.help.iter().map(|help| format!(" ({help})"));
        issues.push(Issue {
            description: problem.text("; ") + &help.collect::<String>(),
            check_name: finding.rule.id,
            fingerprint: subjects.next(finding.rule.id, &finding.subject),
            severity: level(problem.severity),
            location: Location {
                path: repository_path(name, root),
                lines: Lines {
                    begin: finding.primary.start.line,
                },
            },
        });
    }

    for entry in &not_checked {
        let subjects = subjects
            .entry(&entry.file)
            .or_insert_with(|| SubjectFingerprints::for_file(&entry.file));
        issues.push(Issue {
            description: entry.text(),
            check_name: entry.cause.rule_id(),
            fingerprint: subjects
                .next(entry.cause.rule_id(), &Subject::new(entry.cause.name(), "")),
            severity: level(entry.cause.severity()),
            location: Location {
                path: repository_path(&entry.file, root),
                lines: Lines {
                    begin: entry.position.map_or(1, |it| it.line),
                },
            },
        });
    }

    write_pretty(&issues, out)
}
