//! One file of a report, with its findings.

use cib_model::SourceFile;
use cib_model::internal::StableSort as _;
use cib_model::secrets::Secrets;

use super::finding::ReportedFinding;
use super::fingerprints::ValueFingerprints;
use super::gate::Gate;
use super::ids::ClusterId;
use super::state::State;

/// The findings for one file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileReport {
    /// The name of the source.
    pub name: String,
    /// The findings in every [`State`]. Most code needs only the open [`findings`](Self::findings).
    pub(crate) all_findings: Vec<ReportedFinding>,
    /// The cluster that the file belongs to. `None` for a settings file.
    pub(crate) cluster: Option<ClusterId>,
    /// The conditions under which the command fails for this file, from its flags and settings.
    pub(crate) gate: Gate,
    /// Whether the file is a part of an Ansible play. Each cluster that uses it has its own `FileReport`.
    pub(crate) is_of_play: bool,
    pub(crate) fingerprints: ValueFingerprints,
}

impl FileReport {
    pub(crate) fn new(name: &str, cluster: Option<ClusterId>) -> Self {
        Self {
            name: name.to_owned(),
            all_findings: Vec::new(),
            cluster,
            gate: Gate::default(),
            is_of_play: false,
            fingerprints: ValueFingerprints::default(),
        }
    }

    /// Creates a further file of the same cluster.
    pub(crate) fn sibling(&self, name: &str) -> Self {
        Self {
            gate: self.gate,
            ..Self::new(name, self.cluster)
        }
    }

    /// Returns the open findings, sorted by span, then by rule.
    pub fn findings(&self) -> impl Iterator<Item = &ReportedFinding> + Clone {
        self.all_findings.iter().filter(|finding| finding.is_open())
    }

    pub(crate) fn findings_mut(&mut self) -> impl Iterator<Item = &mut ReportedFinding> {
        self.all_findings
            .iter_mut()
            .filter(|finding| finding.is_open())
    }

    pub(crate) fn has_findings(&self) -> bool {
        self.findings().next().is_some()
    }

    /// Computes the fingerprints of the values that the findings point at. `source` is the text of this file.
    pub(crate) fn compute_fingerprints(&mut self, source: &SourceFile, secrets: &Secrets<'_>) {
        let findings = self
            .all_findings
            .iter()
            .filter(|finding| finding.state != State::Ignored);
        let spans = findings.map(|finding| finding.primary.span).collect();
        self.fingerprints.compute(spans, source, secrets);
    }

    /// Restores the order after findings were added or moved. No report locates an ignored finding, so those keep the order
    /// of their rules.
    pub(crate) fn sort(&mut self) {
        self.all_findings.stable_sort_by_cached_key(|finding| {
            (finding.state != State::Ignored).then_some((finding.primary.span, finding.rule.id))
        });
    }
}
