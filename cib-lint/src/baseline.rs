//! What was found before: only what is new is to be reported.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::render::TOOL;
use crate::report::{Report, ReportedFinding};
use crate::review::Review;

/// Findings that are known already, whatever has moved since.
#[derive(Debug, Default)]
pub struct Baseline {
    /// The messages of the findings that each rule has made about each object.
    known: BTreeMap<(String, String, String), Vec<String>>,
    /// Whether another version of this program made it, whose messages may differ.
    is_foreign: bool,
}

/// A text is not a report of this program.
#[derive(Debug, thiserror::Error)]
pub enum BaselineError {
    /// It is no JSON, or not of that shape.
    #[error("is not a JSON report of cib-lint: {0}")]
    Malformed(#[from] serde_json::Error),
    /// A later version of this program has made it.
    #[error("is a report in version {0} of the format, which this release of cib-lint cannot read")]
    TooNew(u32),
}

#[derive(Deserialize)]
struct SavedReport {
    schema: u32,
    tool: SavedTool,
    findings: Vec<SavedFinding>,
}

#[derive(Deserialize)]
struct SavedTool {
    version: String,
}

#[derive(Deserialize)]
struct SavedFinding {
    rule: String,
    subject: SavedSubject,
    message: String,
}

#[derive(Deserialize)]
struct SavedSubject {
    kind: String,
    id: String,
}

impl Baseline {
    /// What a saved JSON report has.
    pub fn from_json(text: &str) -> Result<Self, BaselineError> {
        let report: SavedReport = serde_json::from_str(text)?;
        if report.schema != 1 {
            return Err(BaselineError::TooNew(report.schema));
        }
        let mut baseline = Self {
            is_foreign: report.tool.version != TOOL.1,
            ..Self::default()
        };
        for SavedFinding {
            rule,
            subject,
            message,
        } in report.findings
        {
            // A rule may have had another name.
            let rule = cib_rules::find(&rule).map_or(rule, |rule| rule.id.to_owned());
            baseline.add(rule, subject.kind, subject.id, message);
        }
        Ok(baseline)
    }

    /// What is found in an earlier configuration.
    pub fn from_report(report: &Report) -> Self {
        let mut baseline = Self::default();
        for finding in report.findings() {
            let subject = &finding.subject;
            baseline.add(
                finding.rule.id.to_owned(),
                subject.kind.to_owned(),
                subject.id.clone(),
                finding.message.clone(),
            );
        }
        baseline
    }

    fn add(&mut self, rule: String, kind: String, id: String, message: String) {
        let known = self.known.entry((rule, kind, id)).or_default();
        known.push(message);
    }

    /// Takes what is known out of a review. Each known finding takes out one: a second mistake of the same kind is new.
    ///
    /// A finding is the same if its message names the same things. The rest of a message may tell how many others there are,
    /// and that changes with them.
    #[cold]
    pub fn apply(mut self, review: &mut Review) {
        for file in &mut review.report.files {
            let findings = std::mem::take(&mut file.findings);
            for finding in findings {
                if self.take(&finding) {
                    review.known += 1;
                } else {
                    file.findings.push(finding);
                }
            }
        }
    }

    fn take(&mut self, finding: &ReportedFinding) -> bool {
        let subject = &finding.subject;
        let key = (
            finding.rule.id.to_owned(),
            subject.kind.to_owned(),
            subject.id.clone(),
        );
        let Some(known) = self.known.get_mut(&key) else {
            return false;
        };
        let names = |message: &str| {
            message
                .split('`')
                .skip(1)
                .step_by(2)
                .map(str::to_owned)
                .collect::<Vec<_>>()
        };
        let own = names(&finding.message);
        let same = known.iter().position(|message| names(message) == own);
        let same = same.or_else(|| (self.is_foreign && !known.is_empty()).then_some(0));
        same.map(|at| known.swap_remove(at)).is_some()
    }
}
