//! Lints and fixes a text in turn, until no fix is left.

use std::cell::{OnceCell, RefCell};

use cib_model::internal::{Budget, is_editable};
use cib_model::secrets::Secrets;
use cib_model::{Cluster, SourceFile};
use cib_rules::{Safety, Severity};

use super::attempt::{Attempt, FindingKey, FixRejection};
use super::bisection::Decisions;
use super::candidate::{Candidate, candidates, lint_for_fixes};
use super::files::with_related;
use super::overlap::partition_disjoint;
use super::verify::FixVerifier;
use crate::linter::Linter;
use crate::linter::analysis::{LoadedFile, OwnedCluster};
use crate::linter::review::Review;
use crate::report::effect::Effect;

/// The maximum number of rounds of linting and fixing.
const MAX_ROUNDS: usize = 10;

/// Returns the budget of all rounds, for the unfixed cluster.
type InitialBudget<'b> = &'b dyn Fn(&Cluster<'_>) -> Budget;

/// What stays the same in all rounds.
pub(super) struct Rounds<'r> {
    linter: &'r Linter,
    /// It was read as the first file, followed by the `related` ones.
    unfixed: &'r LoadedFile,
    related: &'r [SourceFile],
    least: Safety,
    /// The mildest severity whose fixes are tried.
    mildest: Severity,
    initial_budget: InitialBudget<'r>,
    /// What is left of it. The first round sets it, because it has the cluster.
    budget: OnceCell<RefCell<Budget>>,
}

pub(super) struct Outcome {
    pub(super) file: LoadedFile,
    pub(super) applied: Vec<Attempt>,
    pub(super) refused: Vec<(Attempt, FixRejection)>,
}

impl<'r> Rounds<'r> {
    pub(super) fn new(
        linter: &'r Linter,
        unfixed: &'r LoadedFile,
        related: &'r [SourceFile],
        least: Safety,
    ) -> Self {
        Self {
            linter,
            unfixed,
            related,
            least,
            mildest: Severity::Info,
            initial_budget: &|_| Budget::UNLIMITED,
            budget: OnceCell::new(),
        }
    }

    /// Tries only the fixes of findings with at least this severity, and only within a budget.
    pub(super) fn limited_to(self, mildest: Severity, initial_budget: InitialBudget<'r>) -> Self {
        Self {
            mildest,
            initial_budget,
            ..self
        }
    }

    pub(super) fn run(&self) -> Outcome {
        let mut outcome = Outcome {
            file: self.unfixed.clone(),
            applied: Vec::new(),
            refused: Vec::new(),
        };

        for round in 0..=MAX_ROUNDS {
            let files = with_related(&outcome.file.source, self.related);
            let review = lint_for_fixes(self.linter, &files, &outcome.file);
            let decisions = self.try_fixes(&review, &outcome.file);
            let Decisions {
                accepted,
                uncovered,
                refused,
                result,
            } = decisions.unwrap_or_default();

            // A fix that is refused now can pass after the others, so only the last round counts.
            let secrets = Secrets::of(&files);
            outcome.refused = refused
                .into_iter()
                .map(|(fix, rejection)| {
                    let mut attempt = fix.attempt(rejection.effect, &secrets);
                    attempt.outage = rejection.outage.map(|it| Box::new(it.redacted(&secrets)));
                    (attempt, rejection.reason)
                })
                .collect();

            let Some(result) = result else {
                break;
            };

            let attempts = accepted
                .iter()
                .map(|fix| fix.attempt(None, &secrets))
                .chain(uncovered);
            if round == MAX_ROUNDS {
                log::debug!("limit: fixes remain after {MAX_ROUNDS} rounds");
                outcome
                    .refused
                    .extend(attempts.map(|attempt| (attempt, FixRejection::Endless)));
            } else {
                outcome.applied.extend(attempts);
                outcome.file = result;
            }
        }

        if !outcome.applied.is_empty()
            && self
                .unfixed
                .source
                .encode(outcome.file.source.text())
                .is_err()
        {
            outcome.file = self.unfixed.clone();
            for attempt in outcome.applied.drain(..) {
                outcome.refused.push((attempt, FixRejection::Encoding));
            }
        }
        outcome
    }

    /// Tries batches of fixes that have one purpose and do not overlap, until some are accepted. `None` if the file cannot
    /// be fixed.
    fn try_fixes<'f>(&self, review: &'f Review, file: &LoadedFile) -> Option<Decisions<'f>> {
        let original = file.analysis(self.linter)?;
        let mut open = candidates(review, original, self.least);
        open.retain(|fix| fix.finding.severity >= self.mildest);
        let translation = file.translation();
        if open.is_empty() || translation.is_some_and(|it| !is_editable(&file.source, it)) {
            return None;
        }

        // Each round can be harmless while their sum is not.
        let total_effect = |result: &OwnedCluster| self.total_effect(result);
        let verifier = FixVerifier {
            file,
            original,
            related: self.related,
            budget: self
                .budget
                .get_or_init(|| RefCell::new((self.initial_budget)(original.cluster))),
            least: self.least,
            known: open.iter().map(|fix| FindingKey::of(fix.finding)).collect(),
            total_effect: (self.least == Safety::Safe).then_some(&total_effect),
        };

        let mut decisions = Decisions::default();
        verifier.screen(&mut open, &mut decisions);

        while decisions.result.is_none() {
            let Some(first) = open.iter().map(Candidate::turn).min() else {
                break;
            };

            let alike = open.extract_if(.., |fix| fix.turn() == first).collect();
            let (batch, later) = partition_disjoint(alike);
            open.extend(later);
            verifier.bisect(&batch, &mut decisions);
        }
        Some(decisions)
    }

    /// Returns what a cluster that runs with the unfixed text does if it gets this configuration.
    pub(super) fn total_effect(&self, result: &OwnedCluster) -> Option<Effect> {
        self.unfixed.analysis(self.linter)?.trial(result).effect()
    }
}
