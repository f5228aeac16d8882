//! Finds the fixes of a batch that must be rejected, with few trials.

use cib_model::change::Commands;
use cib_model::text::Language;
use cib_rules::Safety;
use cib_rules::internal::traits;

use super::attempt::{Attempt, FixRejection, Rejection};
use super::candidate::{Candidate, Purpose};
use super::verify::{FixVerifier, literal_edits};
use crate::linter::analysis::LoadedFile;
use crate::report::effect::Effect;

/// The decisions of one round.
#[derive(Default)]
pub(super) struct Decisions<'f> {
    pub(super) accepted: Vec<Candidate<'f>>,
    /// The fixes of the findings that the accepted ones uncover, and without which they would not pass.
    pub(super) uncovered: Vec<Attempt>,
    pub(super) refused: Vec<(Candidate<'f>, Rejection)>,
    /// The file after all accepted fixes. The next round starts from its analysis.
    pub(super) result: Option<LoadedFile>,
}

impl FixVerifier<'_> {
    /// Refuses the fixes for which no trial is needed. Bisection would take two for each.
    pub(super) fn screen<'f>(&self, fixes: &mut Vec<Candidate<'f>>, decisions: &mut Decisions<'f>) {
        let commands = Commands::new(self.original.cluster, Language::Xml);
        let rejection = |candidate: &Candidate<'_>| {
            let edits = &candidate.fix.edits;
            if candidate.purpose == Purpose::Tidying && candidate.fix.safety == Safety::Unsafe {
                let changes = commands.changes_by(edits);
                let effect =
                    Effect::implied(changes.iter().filter_map(|change| commands.impact(change)));
                if effect.is_disruptive {
                    return Some(FixRejection::NotSelected.with_effect(effect.summary));
                }
            }

            literal_edits(&self.file.source, self.file.translation()?, edits)
                .is_none()
                .then(|| FixRejection::NotLiteral.into())
        };

        for candidate in std::mem::take(fixes) {
            match rejection(&candidate) {
                Some(rejection) => decisions.refused.push((candidate, rejection)),
                None => fixes.push(candidate),
            }
        }
    }

    /// Accepts fixes with one purpose if they pass together. Otherwise tries each half in turn.
    pub(super) fn bisect<'f>(&self, fixes: &[Candidate<'f>], decisions: &mut Decisions<'f>) {
        if !self.budget.borrow_mut().pay_fixes() {
            let rejected = fixes
                .iter()
                .map(|fix| (*fix, FixRejection::NotVerified.into()));
            return decisions.refused.extend(rejected);
        }

        let together = [&decisions.accepted, fixes].concat();
        let rejection = match self.try_with_uncovered(&together) {
            Ok((result, uncovered)) => {
                decisions.accepted = together;
                decisions.uncovered = uncovered;
                decisions.result = Some(result);
                return;
            }
            Err(rejection) => rejection,
        };

        let (first, second): (Vec<_>, Vec<_>) = if needs_working_devices(&rejection) {
            // Correcting one of two swapped bans would pass, but only because the other device stays broken.
            fixes
                .iter()
                .partition(|fix| fix.finding.rule == fixes[0].finding.rule)
        } else {
            let (first, second) = fixes.split_at((fixes.len() / 2).max(1));
            (first.to_vec(), second.to_vec())
        };
        if second.is_empty() {
            return decisions
                .refused
                .extend(fixes.iter().map(|fix| (*fix, rejection.clone())));
        }
        self.bisect(&first, decisions);
        self.bisect(&second, decisions);
    }

    /// Tries fixes on their own. If they cause further findings, tries them together with the fixes of those.
    fn try_with_uncovered(
        &self,
        fixes: &[Candidate<'_>],
    ) -> Result<(LoadedFile, Vec<Attempt>), Rejection> {
        match self.try_apply(fixes) {
            Ok(result) => Ok((result, Vec::new())),
            Err(rejection) if matches!(rejection.reason, FixRejection::MoreFindings(_)) => {
                self.complete(fixes).ok_or(rejection)
            }
            Err(rejection) => Err(rejection),
        }
    }
}

/// Returns whether fixes were rejected for a problem that shows only while all fence devices work, such as a fence race.
fn needs_working_devices(rejection: &Rejection) -> bool {
    let FixRejection::MoreFindings(id) = rejection.reason else {
        return false;
    };
    cib_rules::find(id).is_some_and(|rule| traits(rule).needs_working_devices)
}
