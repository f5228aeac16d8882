//! What makes a finding the same as one of yesterday, although lines have moved and words have changed.

use std::collections::BTreeMap;

use cib_model::SourceFile;
use cib_rules::Subject;

use super::line_hash::{self, LineHashes};
use crate::report::ReportedFinding;
use crate::text::stable_hash::{fnv1a, hash};

/// The name of the way in which fingerprints are made. Another way needs another name.
const NAME: &str = "ruleAndSubject/v1";

/// What makes the fingerprints of the findings of one file.
pub(crate) struct Fingerprints {
    subjects: Subjects,
    lines: Option<LineHashes>,
}

impl Fingerprints {
    pub(crate) fn new(source: Option<&SourceFile>) -> Self {
        Self {
            subjects: Subjects::default(),
            lines: source.map(LineHashes::of),
        }
    }

    /// The fingerprints of the next finding, by their names.
    pub(crate) fn next(&mut self, finding: &ReportedFinding) -> BTreeMap<&'static str, String> {
        let subject = self.subjects.next(finding.rule.id, &finding.subject);
        let lines = self.lines.as_ref();
        let line = lines.and_then(|lines| lines.line(finding.primary.start.line));
        let line = line.map(|hash| (line_hash::NAME, hash.to_owned()));
        std::iter::once((NAME, subject)).chain(line).collect()
    }
}

/// How many findings of a rule about a subject there were so far.
#[derive(Default)]
pub(crate) struct Subjects {
    before: BTreeMap<u64, u64>,
    /// Tells the findings of different files apart, where one list has them all.
    file: Option<String>,
}

impl Subjects {
    pub(crate) fn of_file(name: &str) -> Self {
        Self {
            file: Some(name.to_owned()),
            ..Self::default()
        }
    }

    /// The fingerprint of the next finding: of its rule, its subject, and how many such there were before it.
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
    fn findings_about_one_subject_are_told_apart() {
        let subject = Subject::new("primitive", "vip");
        let mut today = Subjects::default();
        let first = today.next("a-rule", &subject);
        let second = today.next("a-rule", &subject);
        assert_ne!(first, second);
        assert_ne!(first, today.next("another-rule", &subject));
        assert_eq!(first, Subjects::default().next("a-rule", &subject));
    }
}
