//! Fingerprints that identify a finding across runs, even if lines move or messages change.

use std::collections::BTreeMap;

use cib_model::SourceFile;
use cib_rules::Subject;
use foldhash::HashMap;

use super::line_hash::{self, LineHashes};
use crate::report::ReportedFinding;
use crate::text::stable_hash::{fnv1a, hash};

/// The name of the fingerprint algorithm. A changed algorithm needs a new name.
const NAME: &str = "ruleAndSubject/v1";

/// Computes the fingerprints of the findings in one file.
pub(crate) struct Fingerprints {
    subjects: SubjectFingerprints,
    lines: Option<LineHashes>,
}

impl Fingerprints {
    pub(crate) fn new(source: Option<&SourceFile>) -> Self {
        Self {
            subjects: SubjectFingerprints::default(),
            lines: source.map(LineHashes::new),
        }
    }

    /// Returns the fingerprints of the next finding, by algorithm name.
    pub(crate) fn next(&mut self, finding: &ReportedFinding) -> BTreeMap<&'static str, String> {
        let subject = self
            .subjects
            .next(finding.rule.original_id(), &finding.subject);
        let lines = self.lines.as_ref();
        let line = lines.and_then(|lines| lines.line(finding.primary.start.line));
        let line = line.map(|hash| (line_hash::NAME, hash.to_owned()));
        std::iter::once((NAME, subject)).chain(line).collect()
    }
}

/// Computes fingerprints from rule and subject, with a counter for repeated pairs.
#[derive(Default)]
pub(crate) struct SubjectFingerprints {
    before: HashMap<u64, u64>,
    /// The file name, for formats that put the findings of all files into one list.
    file: Option<String>,
}

impl SubjectFingerprints {
    pub(crate) fn for_file(name: &str) -> Self {
        Self {
            file: Some(name.to_owned()),
            ..Self::default()
        }
    }

    /// Returns the fingerprint of the next finding: a hash of its rule, its subject, and the number of earlier findings
    /// with both.
    pub(crate) fn next(&mut self, rule: &str, subject: &Subject) -> String {
        let parts = [rule, subject.kind, &subject.id].into_iter();
        let base = hash(parts.chain(self.file.as_deref()));
        let before = self.before.entry(base).or_default();
        let fingerprint = fnv1a(base, &before.to_le_bytes());
        *before += 1;
        format!("{fingerprint:016x}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_findings_get_distinct_fingerprints() {
        let subject = Subject::new("primitive", "vip");
        let mut today = SubjectFingerprints::default();
        let first = today.next("a-rule", &subject);
        let second = today.next("a-rule", &subject);
        assert_ne!(first, second);
        assert_ne!(first, today.next("another-rule", &subject));
        assert_eq!(
            first,
            SubjectFingerprints::default().next("a-rule", &subject)
        );
    }
}
