//! Decides whether two findings of one rule about one object are the same.

use cib_rules::Severity;

use super::wording::Wording;
use crate::linter::review::FileInfo;
use crate::report::{ReportedFinding, objects};

/// The data by which a baseline recognizes a finding.
#[derive(Debug, Clone)]
pub(super) struct KnownFinding {
    /// See [`FileInfo::fingerprint`]. Reports of version 0.1.0 have none.
    pub(super) fingerprint: Option<String>,
    /// The length of the offending value in bytes.
    pub(super) length: Option<u32>,
    pub(super) wording: Wording,
    /// `None` in a report of a version that did not list the affected objects, which matches as it did then.
    pub(super) extent: Option<Extent>,
}

/// How bad a finding is, and for which objects.
#[derive(Debug, Clone)]
pub(super) struct Extent {
    pub(super) severity: Severity,
    /// The id and the degree of each.
    pub(super) objects: Vec<(String, u64)>,
}

impl Extent {
    fn total_degree(&self) -> u128 {
        self.objects
            .iter()
            .map(|(_, degree)| u128::from(*degree))
            .sum()
    }
}

impl KnownFinding {
    pub(super) fn new(finding: &ReportedFinding, file_info: Option<&FileInfo>) -> Self {
        Self {
            fingerprint: file_info.and_then(|it| it.fingerprint(finding)),
            length: Some(finding.primary.span.len()),
            wording: Wording::parse(&finding.message),
            extent: file_info.map(|file_info| {
                let objects = objects::affected(finding, file_info.records.of(finding));
                Extent {
                    severity: finding.severity,
                    objects: objects
                        .iter()
                        .map(|(object, degree)| (object.id.clone(), *degree))
                        .collect(),
                }
            }),
        }
    }

    /// Returns whether a current finding is more severe than this one, or has more objects.
    pub(super) fn is_milder_than(&self, current: &Self) -> bool {
        self.extent
            .as_ref()
            .zip(current.extent.as_ref())
            .is_some_and(|(known, current)| {
                known.severity < current.severity
                    || known.total_degree() < current.total_degree()
                    || known.objects.len() < current.objects.len()
            })
    }

    pub(super) fn is_identical(&self, current: &Self) -> bool {
        self.has_same_value(current) != Some(false) && self.wording == current.wording
    }

    /// Returns whether a current finding matches this one. `is_fresh` means that no message can have been reworded.
    pub(super) fn matches(&self, current: &Self, is_fresh: bool) -> bool {
        // The periods of a saved report have passed, and are not compared.
        if is_fresh && !self.wording.covers_period(&current.wording) {
            return false;
        }

        let same_value = self.has_same_value(current);
        // A span such as the id of a resource stays the same when another parameter is missing. Only the message shows that.
        if is_fresh || self.wording.has_same_sentence(&current.wording) {
            return same_value != Some(false) && self.wording.has_same_values(&current.wording);
        }
        same_value.unwrap_or_else(|| {
            self.length.is_none_or(|it| Some(it) == current.length)
                || self.wording.has_same_values(&current.wording)
        })
    }

    /// Compares the fingerprints. Returns `None` if one is missing, or if they come from files with different syntax.
    fn has_same_value(&self, current: &Self) -> Option<bool> {
        let (syntax, hash) = self.fingerprint.as_ref()?.split_once(':')?;
        let (current_syntax, current_hash) = current.fingerprint.as_ref()?.split_once(':')?;
        (syntax == current_syntax).then_some(hash == current_hash)
    }
}
