//! What a text stands for: what a fix may not change, and what it has to.

use std::collections::BTreeMap;

use cib_model::xml::Root;
use cib_model::{Cib, SourceFile, parse};
use cib_rules::Severity;

use super::FixRejection;
use crate::linter::Linter;
use crate::report::ReportedFinding;

/// What counts of a text when it is compared with itself after a fix.
pub(super) struct Standing {
    root: Root,
    /// `admin_epoch`, `epoch` and `num_updates` as written.
    version: [Option<String>; 3],
    /// How many findings each rule has, and how bad the worst of them is.
    by_rule: BTreeMap<&'static str, (usize, Severity)>,
    /// How often each thing is found.
    by_words: BTreeMap<String, usize>,
}

impl Standing {
    /// None where the text is not well-formed.
    pub(super) fn of(source: &SourceFile, linter: &Linter) -> Option<Self> {
        let parsed = parse(source).ok()?;
        let mut standing = Self {
            root: parsed.root,
            version: version(&parsed.cib),
            by_rule: BTreeMap::new(),
            by_words: BTreeMap::new(),
        };
        for finding in linter.lint(source).findings() {
            let of_rule = standing.by_rule.entry(finding.rule.id);
            let (found, worst) = of_rule.or_insert((0, finding.severity));
            *found += 1;
            *worst = finding.severity.max(*worst);
            *standing.by_words.entry(words(finding)).or_default() += 1;
        }
        Some(standing)
    }

    /// Whether the fixes of these findings have done good and no harm. To find more is harm, unless all that the rule
    /// finds is milder than all that was fixed: a device that works again shows what else is wrong with it.
    pub(super) fn judge(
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
        // A rule may find the next of its kind only when the first is gone, so its number may stay.
        let is_gone = |finding: &&ReportedFinding| {
            let words = words(finding);
            after.by_words.get(&words) < self.by_words.get(&words)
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

/// What a finding says, wherever it stands.
fn words(finding: &ReportedFinding) -> String {
    let ReportedFinding {
        rule,
        subject,
        message,
        ..
    } = finding;
    format!("{} {subject} {message}", rule.id)
}
