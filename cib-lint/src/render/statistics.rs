//! The number of findings of each rule.

use std::cmp::Reverse;
use std::io::{self, Write};

use cib_model::internal::{StableSort as _, in_key_order};
use cib_rules::Safety;
use foldhash::HashMap;

use super::common::result_line::result_line;
use super::common::summary::suppressed_note;
use crate::linter::review::Review;

/// Writes the table of [`statistics`], and the totals.
pub(crate) fn statistics_review(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    let report = &review.report;
    if report.files.is_empty() {
        return Ok(());
    }
    statistics(review, out)?;
    if report.worst().is_some() {
        writeln!(out)?;
    }
    writeln!(out, "{}", result_line(review))?;
    suppressed_note(review)
        .iter()
        .try_for_each(|note| writeln!(out, "{note}"))
}

/// Writes a row for each rule and severity, the most frequent first. Writes nothing if there are no findings.
pub(crate) fn statistics(review: &Review, out: &mut dyn Write) -> io::Result<()> {
    let mut counts: HashMap<_, (usize, usize)> = HashMap::default();
    for finding in review.report.findings() {
        let key = (Reverse(finding.effective_severity), finding.rule.id);
        let (all, fixable) = counts.entry(key).or_default();
        *all += 1;
        let fix = finding.fix.as_ref();
        *fixable += usize::from(fix.is_some_and(|fix| fix.safety != Safety::Manual));
    }

    if counts.is_empty() {
        return Ok(());
    }

    let mut rows = in_key_order(counts);
    rows.stable_sort_by_key(|(_, (all, _))| Reverse(*all));
    writeln!(out, "COUNT  FIXABLE  SEVERITY  RULE")?;

    for ((Reverse(severity), rule), (all, fixable)) in rows {
        writeln!(out, "{all:5}  {fixable:7}  {:8}  {rule}", severity.name())?;
    }
    Ok(())
}
