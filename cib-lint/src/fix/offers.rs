//! Corrects the fixes that a report offers, by what `--fix` would do with them.

use cib_model::input::FileKind;
use cib_model::text::Language;
use cib_model::{Cluster, SourceFile};
use cib_rules::{Safety, Severity};
use foldhash::HashMap;

use super::attempt::{Attempt, FindingKey, FixRejection};
use super::files::{load, related_files};
use super::rounds::Rounds;
use crate::linter::analysis::LoadedFile;
use crate::linter::review::Review;
use crate::linter::{Detail, Linter};
use crate::report::effect::Effect;
use crate::report::suggestion::Suggestion;
use crate::report::{FileReport, ReportedFinding};

impl Linter {
    /// Counts the unsafe fixes that remain after the safe ones. `None` if that needs over a quarter of a budget.
    #[cfg(feature = "cli")]
    pub(crate) fn count_unsafe_fixes<'f>(
        &self,
        fixed: &super::Fixed,
        files: impl IntoIterator<Item = &'f SourceFile>,
    ) -> Option<usize> {
        let source = &fixed.source;
        let related = related_files(source, files);
        let file = load(source, &related, self);
        let budget = |cluster: &Cluster<'_>| self.budget(cluster, 0).half().half();
        let rounds = Rounds::new(self, &file, &related, Safety::Unsafe);
        let more = rounds.limited_to(Severity::Info, &budget).run();

        let count = |refused: &[(Attempt, FixRejection)], wanted| {
            refused
                .iter()
                .filter(|(_, reason)| *reason == wanted)
                .count()
        };
        if count(&more.refused, FixRejection::NotVerified) > 0 {
            return None;
        }
        let by_hand = |refused| count(refused, FixRejection::NotLiteral);
        Some(more.applied.len() + by_hand(&more.refused).saturating_sub(by_hand(&fixed.refused)))
    }

    /// Tries the fixes that the output shows for one file of a review. `None` if it shows none.
    /// `loaded` is the CIB of the `cluster`, if an earlier step has kept it.
    pub(crate) fn refused_fixes(
        &self,
        review: &Review,
        file: usize,
        source: &SourceFile,
        cluster: &[SourceFile],
        loaded: Option<&LoadedFile>,
        detail: Detail,
    ) -> Option<Refusals> {
        let file = review.report.files.get(file)?;
        file.findings()
            .filter(|finding| detail.shows_fix(finding.severity))
            .find(|finding| {
                finding
                    .fix
                    .as_ref()
                    .is_some_and(|fix| fix.safety != Safety::Manual)
            })?;
        let mildest = if detail.shows_fix(Severity::Info) {
            Severity::Info
        } else {
            Severity::Warning
        };

        let related = related_files(source, cluster);
        // The rounds need the fixed file first, because findings refer to the others by their position.
        let is_first_cib =
            std::ptr::eq(source, cluster.first()?) && FileKind::is_read_as_cib(source);
        let unfixed = match loaded {
            Some(file) if is_first_cib => file.clone(),
            _ => load(source, &related, self),
        };
        let verify = |mildest, work| {
            let budget = |cluster: &Cluster<'_>| self.budget(cluster, work);
            let rounds = Rounds::new(self, &unfixed, &related, Safety::Unsafe);
            Refusals::new(&rounds.limited_to(mildest, &budget).run().refused)
        };
        let cluster = review.cluster(file.cluster?);
        let mut refusals = verify(mildest, cluster.work);

        // The fixes of errors have priority over the previews of manual edits, so they also get the budget of those.
        let unverified: Vec<_> = file
            .findings()
            .filter(|finding| finding.severity == Severity::Error)
            .map(FindingKey::of)
            .filter(|key| refusals.is_unverified(key))
            .collect();
        if !unverified.is_empty() && cluster.work_for_manual_edits > 0 {
            let mut of_errors = verify(
                Severity::Error,
                cluster.work - cluster.work_for_manual_edits,
            );
            for key in unverified {
                refusals.0.remove(&key);
                refusals.0.extend(of_errors.0.remove_entry(&key));
            }
        }
        Some(refusals)
    }
}

/// The findings whose fixes were not applied, each with the reason, and the services that the fix would stop.
pub(crate) struct Refusals(HashMap<FindingKey, (FixRejection, Option<Box<Effect>>)>);

impl Refusals {
    pub(super) fn new(refused: &[(Attempt, FixRejection)]) -> Self {
        Self(
            refused
                .iter()
                .map(|(attempt, reason)| {
                    (attempt.finding.clone(), (*reason, attempt.outage.clone()))
                })
                .collect(),
        )
    }

    fn is_unverified(&self, finding: &FindingKey) -> bool {
        matches!(self.0.get(finding), Some((FixRejection::NotVerified, _)))
    }

    pub(crate) fn mark(&self, file: &mut FileReport) {
        for finding in file.findings_mut().filter(|finding| finding.fix.is_some()) {
            let Some((reason, outage)) = self.0.get(&FindingKey::of(finding)) else {
                continue;
            };
            match (reason, &mut finding.fix) {
                (FixRejection::Disruptive, _) | (_, None) => {}
                (FixRejection::NotVerified, _) => finding.is_fix_unverified = true,
                (_, Some(fix)) => {
                    fix.safety = Safety::Manual;
                    if let Some(outage) = outage {
                        warn_of_outage(finding, outage);
                    }
                }
            }
        }
    }
}

/// Adds the outage to a help that has no command, and so no preview. The user can still make the edit by hand.
fn warn_of_outage(finding: &mut ReportedFinding, outage: &Effect) {
    if finding.suggestion.is_some() {
        return;
    }
    if let Some(help) = finding.help_with_steps() {
        let suggestion = Suggestion::new(help, None, Language::Xml, Some(outage.clone()));
        finding.set_help(Some(suggestion.help()));
        finding.suggestion = Some(Box::new(suggestion));
    }
}
