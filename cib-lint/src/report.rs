//! The files and findings of a lint. A [`Report`] has a [`FileReport`] for each file, and that has its [`ReportedFinding`]s.

pub(crate) mod action;
mod causes;
pub(crate) mod core_outcome;
pub(crate) mod core_reason;
pub(crate) mod core_role;
pub(crate) mod core_status;
pub(crate) mod effect;
mod file;
pub(crate) mod finding;
mod fingerprints;
mod fix;
pub(crate) mod gate;
#[cfg(feature = "html")]
pub(crate) mod hints;
pub(crate) mod identity;
pub(crate) mod ids;
mod location;
pub(crate) mod mistake;
pub(crate) mod not_checked;
pub(crate) mod objects;
pub(crate) mod outcome;
pub(crate) mod period;
pub(crate) mod profile_hint;
pub(crate) mod state;
pub(crate) mod suggestion;

use cib_model::internal::StableSort as _;
use cib_rules::internal::{CHANGE_CAUSES_OUTAGE, MACHINE_OF_ANOTHER_NODE};
use cib_rules::{Rule, Severity};
pub use file::FileReport;
pub use finding::ReportedFinding;
pub use fix::ReportedFix;
use ids::ClusterId;
pub use location::Location;
use state::State;

/// The findings for one or several files.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Report {
    /// The files, in the order in which they were linted.
    pub files: Vec<FileReport>,
    /// The rules that ran.
    pub rules: Vec<&'static Rule>,
}

/// The number of findings for each severity.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Counts {
    /// The number of errors.
    pub errors: usize,
    /// The number of warnings.
    pub warnings: usize,
    /// The number of findings of severity `info`.
    pub infos: usize,
}

impl Counts {
    pub(crate) fn of(severities: impl Iterator<Item = Severity>) -> Self {
        let mut counts = Self::default();
        for severity in severities {
            match severity {
                Severity::Error => counts.errors += 1,
                Severity::Warning => counts.warnings += 1,
                Severity::Info => counts.infos += 1,
            }
        }
        counts
    }
}

impl Report {
    /// Returns the open findings of all files.
    pub fn findings(&self) -> impl Iterator<Item = &ReportedFinding> {
        self.files.iter().flat_map(FileReport::findings)
    }

    /// Returns the findings of all files, whatever their state.
    pub(crate) fn all_findings(&self) -> impl Iterator<Item = &ReportedFinding> {
        self.files.iter().flat_map(|file| &file.all_findings)
    }

    /// Returns each finding that an allow accepts, with its file and the reason. Those of one cluster stay together, although
    /// its files may not. The predicted harms of a change come last.
    pub(crate) fn accepted(&self) -> Vec<(&FileReport, &ReportedFinding, &str)> {
        let mut accepted = Vec::new();
        for file in &self.files {
            for finding in &file.all_findings {
                if let State::Accepted {
                    reason, position, ..
                } = &finding.state
                {
                    let key = (is_about_change(finding.rule), file.cluster, *position);
                    accepted.push((key, (file, finding, reason.as_str())));
                }
            }
        }
        accepted.stable_sort_by_key(|(key, _)| *key);
        accepted.into_iter().map(|(_, entry)| entry).collect()
    }

    /// Returns the highest severity among the findings, or `None` if there are none.
    pub fn worst(&self) -> Option<Severity> {
        self.findings().map(|finding| finding.severity).max()
    }

    /// Counts the findings by severity.
    pub fn counts(&self) -> Counts {
        Counts::of(self.findings().map(|finding| finding.severity))
    }

    /// Returns the files of one cluster.
    pub(crate) fn files_of(&self, cluster: ClusterId) -> impl Iterator<Item = &FileReport> {
        self.files
            .iter()
            .filter(move |file| file.cluster == Some(cluster))
    }

    /// Adds the files of another report.
    pub(crate) fn append(&mut self, other: Self) {
        let known: foldhash::HashSet<_> = self.rules.iter().map(|rule| rule.id).collect();
        let rules = other.rules.into_iter();
        self.rules
            .extend(rules.filter(|rule| !known.contains(rule.id)));
        self.files.extend(other.files);
    }
}

/// Returns whether a rule reports only while a change is reviewed.
pub(crate) fn is_about_change(rule: &Rule) -> bool {
    [CHANGE_CAUSES_OUTAGE, MACHINE_OF_ANOTHER_NODE].contains(&rule)
}
