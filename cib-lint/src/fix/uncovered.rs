//! Completes fixes with those of the findings that they uncover. Once both swapped bans are corrected, for example, the two
//! devices race, and one needs a delay.

use cib_model::secrets::Secrets;

use super::attempt::{Attempt, FindingKey};
use super::candidate::{Candidate, candidates, lint_for_fixes};
use super::files::with_related;
use super::overlap::partition_disjoint;
use super::verify::{FixVerifier, edits_of};
use crate::linter::analysis::LoadedFile;

impl FixVerifier<'_> {
    /// Returns the file with these fixes and the uncovered ones, and the latter. `None` unless this run may apply them, and
    /// the whole change passes the checks of a single fix.
    pub(super) fn complete(&self, fixes: &[Candidate<'_>]) -> Option<(LoadedFile, Vec<Attempt>)> {
        if !self.budget.borrow_mut().pay_fixes() {
            return None;
        }

        let edits = edits_of(fixes, self.original)?;
        let file = self.fixed_file(self.file, self.original.edited(&edits)?, &edits)?;
        let sources = with_related(&file.source, self.related);
        let linter = self.original.linter;
        let review = lint_for_fixes(linter, &sources, &file);
        // A milder finding is no obstacle, and has its turn in a later round.
        let mildest = fixes.iter().map(|fix| fix.finding.severity).min()?;

        let partly_fixed = file.analysis(linter)?;
        let mut uncovered = candidates(&review, partly_fixed, self.least);
        uncovered.retain(|fix| {
            fix.finding.severity >= mildest && !self.known.contains(&FindingKey::of(fix.finding))
        });
        let (uncovered, _) = partition_disjoint(uncovered);
        let edits = edits_of(&uncovered, partly_fixed).filter(|edits| !edits.is_empty())?;
        let copy = partly_fixed.edited(&edits)?;
        self.check(&copy, fixes).ok()?;
        let result = self.fixed_file(&file, copy, &edits)?;

        let secrets = Secrets::of(&sources);
        let attempts = uncovered.iter().map(|fix| fix.attempt(None, &secrets));
        Some((result, attempts.collect()))
    }
}
