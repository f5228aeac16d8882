//! Completes fixes with those of the findings that they uncover. Once both swapped bans are corrected, for example, the two
//! devices race, and one needs a delay.

use cib_model::SourceFile;
use cib_model::secrets::Secrets;

use super::attempt::{Attempt, FindingKey};
use super::candidate::{Candidate, candidates};
use super::overlap::partition_disjoint;
use super::verify::{FixVerifier, edits_of};

impl FixVerifier<'_, '_> {
    /// Returns the text with these fixes and the uncovered ones, and the latter. `None` unless this run may apply them, and
    /// the whole change passes the checks of a single fix.
    pub(super) fn complete(&self, fixes: &[Candidate<'_>]) -> Option<(SourceFile, Vec<Attempt>)> {
        if !self.budget.borrow_mut().pay_fixes() {
            return None;
        }

        let edits = edits_of(fixes, self.original)?;
        let text = self
            .original
            .try_edits(&edits, |trial| self.fixed_text(self.text, trial, &edits))?;
        let sources = [&[text], self.related].concat();
        let linter = self.original.linter;
        let review = linter.lint_findings_only(&sources);
        // A milder finding is no obstacle, and has its turn in a later round.
        let mildest = fixes.iter().map(|fix| fix.finding.severity).min()?;

        linter.with_original(&sources[0], self.related, |partly_fixed, translation| {
            let mut uncovered = candidates(&review, partly_fixed, self.least);
            uncovered.retain(|fix| {
                fix.finding.severity >= mildest
                    && !self.known.contains(&FindingKey::of(fix.finding))
            });
            let (uncovered, _) = partition_disjoint(uncovered);
            let edits = edits_of(&uncovered, partly_fixed).filter(|edits| !edits.is_empty())?;
            let result = partly_fixed.try_edits(&edits, |trial| {
                self.check(&self.original.compared_with(trial.copy), fixes)
                    .ok()?;
                self.fixed_text(translation.map(|it| (&sources[0], it)), trial, &edits)
            })?;

            let secrets = Secrets::of(&sources);
            let attempts = uncovered.iter().map(|fix| fix.attempt(None, &secrets));
            Some((result, attempts.collect()))
        })
    }
}
