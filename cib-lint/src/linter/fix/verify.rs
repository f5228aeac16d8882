//! Verifies fixes by comparing the findings before and after them.

use std::collections::BTreeMap;

use cib_model::xml::Root;
use cib_model::{Cib, SourceFile, parse};
use cib_rules::Severity;

use super::FixRejection;
use crate::linter::Linter;
use crate::report::ReportedFinding;

/// The properties of a text that are compared before and after a fix.
pub(super) struct Snapshot {
    root: Root,
    /// `admin_epoch`, `epoch` and `num_updates` as written.
    version: [Option<String>; 3],
    /// The number of findings and the highest severity for each rule.
    by_rule: BTreeMap<&'static str, (usize, Severity)>,
    /// The number of findings for each [`finding_key`].
    by_key: BTreeMap<String, usize>,
}

impl Snapshot {
    /// Lints the text and records its properties. Returns `None` if it is not well-formed.
    pub(super) fn new(
        source: &SourceFile,
        related: &[SourceFile],
        linter: &Linter,
    ) -> Option<Self> {
        let parsed = parse(source).ok()?;
        let mut snapshot = Self {
            root: parsed.root,
            version: version(&parsed.cib),
            by_rule: BTreeMap::new(),
            by_key: BTreeMap::new(),
        };
        for finding in linter.lint_beside(source, related).findings() {
            let of_rule = snapshot.by_rule.entry(finding.rule.id);
            let (found, worst) = of_rule.or_insert((0, finding.severity));
            *found += 1;
            *worst = finding.severity.max(*worst);
            *snapshot.by_key.entry(finding_key(finding)).or_default() += 1;
        }
        Some(snapshot)
    }

    /// Checks that the fixes removed these findings and caused no harm.
    ///
    /// More findings of a rule are harm, unless all of them are milder than everything that was fixed: a device that
    /// works again reveals its other problems.
    pub(super) fn verify(
        &self,
        after: &Self,
        fixed: &[&ReportedFinding],
    ) -> Result<(), FixRejection> {
        if (self.root, &self.version) != (after.root, &after.version) {
            return Err(FixRejection::OtherDocument);
        }
        let mildest = fixed.iter().map(|finding| finding.severity).min();
        for (rule, (found, worst)) in &after.by_rule {
            let before = self.by_rule.get(rule).map_or(0, |(found, _)| *found);
            if *found > before && Some(*worst) >= mildest {
                return Err(FixRejection::MoreFindings(rule));
            }
        }
        // A rule may report its next finding only once the first is gone, so compare keys rather than counts per rule.
        let is_gone = |finding: &&ReportedFinding| {
            let key = finding_key(finding);
            after.by_key.get(&key) < self.by_key.get(&key)
        };
        if fixed.iter().all(is_gone) {
            Ok(())
        } else {
            Err(FixRejection::NoEffect)
        }
    }
}

fn version(cib: &Cib<'_>) -> [Option<String>; 3] {
    [&cib.admin_epoch, &cib.epoch, &cib.num_updates]
        .map(|number| number.as_ref().map(|number| number.as_str().to_owned()))
}

/// Returns a key that identifies a finding regardless of its position.
fn finding_key(finding: &ReportedFinding) -> String {
    let ReportedFinding {
        rule,
        subject,
        message,
        ..
    } = finding;
    format!("{} {subject} {message}", rule.id)
}
