//! Verifies a set of fixes in a trial.

use std::cell::RefCell;

use cib_model::change::Impact;
use cib_model::diff::{Diff, PropertyKind, changes_between};
use cib_model::input::Translation;
use cib_model::internal::{
    Budget, FailoverCheck, StableSort as _, has_too_many_instances, literal_edit,
};
use cib_model::text::{Edit, apply_edits};
use cib_model::xml::Root;
use cib_model::{Cluster, SourceFile, Span};
use cib_rules::internal::FencingEffect;
use cib_rules::{Category, Safety, Severity};
use foldhash::{HashMap, HashSet};

use super::attempt::{FindingKey, FixRejection, Rejection};
use super::candidate::{Candidate, Purpose};
use super::files::load;
use crate::compare::consequences::gates::{ChangeGate, Reaction};
use crate::hazards::ChangeReview;
use crate::linter::analysis::{Analysis, LoadedFile, OwnedCluster};
use crate::linter::diagnostic::Diagnostic;
use crate::linter::trial::Trial;
use crate::report::effect::{Effect, are_limited_to_operations};

/// Returns the effect of all rounds, if they end with this configuration.
type TotalEffect<'e> = &'e dyn Fn(&OwnedCluster) -> Option<Effect>;

pub(super) struct FixVerifier<'v> {
    pub(super) file: &'v LoadedFile,
    /// The analysis of that file.
    pub(super) original: Analysis<'v>,
    pub(super) related: &'v [SourceFile],
    pub(super) budget: &'v RefCell<Budget>,
    /// The lowest safety that this run applies.
    pub(super) least: Safety,
    /// The findings that had a fix at the start of the round.
    pub(super) known: HashSet<FindingKey>,
    /// Is set if the fixes must not act on the cluster.
    pub(super) total_effect: Option<TotalEffect<'v>>,
}

impl FixVerifier<'_> {
    /// Returns the file with these fixes, if they pass the checks.
    pub(super) fn try_apply(&self, fixes: &[Candidate<'_>]) -> Result<LoadedFile, Rejection> {
        let edits = edits_of(fixes, self.original).ok_or(FixRejection::Misplaced)?;
        let copy = self
            .original
            .edited(&edits)
            .ok_or(FixRejection::Malformed)?;
        self.check(&copy, fixes)?;
        let file = self.fixed_file(self.file, copy, &edits);
        Ok(file.ok_or(FixRejection::NotLiteral)?)
    }

    /// Checks a copy in which these fixes are applied.
    pub(super) fn check(
        &self,
        copy: &OwnedCluster,
        fixes: &[Candidate<'_>],
    ) -> Result<(), Rejection> {
        let trial = &self.original.trial(copy);
        let clusters @ [old, new] = trial.clusters();
        if root_and_version(old) != root_and_version(new) {
            return Err(FixRejection::OtherDocument.into());
        }

        if has_too_many_instances(new) {
            return Err(FixRejection::NotVerified.into());
        }

        // One comparison serves the effect and the hazards. The latter need more of it, unless they will not be reviewed.
        let findings = self.check_findings(trial, fixes);
        let serves_hazards = findings.is_ok()
            && self.file.translation().is_none()
            && !are_limited_to_operations(&changes_between(old, new));
        let diff = trial.compare(if serves_hazards {
            FailoverCheck::AllChanges
        } else {
            FailoverCheck::Constraints
        });
        let effect = diff
            .as_ref()
            .map(|diff| Effect::of(&FailoverCheck::Constraints.narrow(diff, clusters), clusters));

        let purpose = fixes[0].purpose;
        let checked = if let Some(harm) = trial.immediate_harm(effect.as_ref()) {
            Err(FixRejection::Harmful.with_effect(Some(harm.to_string())))
        } else if findings.is_err() || effect.as_ref().is_some_and(only_changes_operations) {
            findings
        } else {
            self.check_hazards(copy, diff.filter(|_| serves_hazards), purpose)
        };
        checked.map_err(|rejection| Rejection {
            outage: effect
                .as_ref()
                .and_then(Effect::of_stopped_services)
                .map(Box::new),
            ..rejection
        })?;
        self.check_disruption(copy, effect, purpose)
    }

    /// Checks that the fixes remove their findings, cause only milder ones, and suspend nothing.
    fn check_findings(&self, trial: &Trial<'_>, fixes: &[Candidate<'_>]) -> Result<(), Rejection> {
        let mut rules: Vec<_> = fixes.iter().map(|fix| fix.finding.rule).collect();
        rules.stable_sort_by_key(|rule| rule.id);
        rules.dedup_by_key(|rule| rule.id);
        let before = self.original.findings(&rules);
        let resolved = findings_of(fixes, &before);

        let mildest = resolved.iter().copied().map(Diagnostic::severity).min();
        let fixed_elsewhere: HashSet<_> = resolved
            .iter()
            .filter(|found| !is_edited(found))
            .map(|found| &found.finding.subject.id)
            .collect();
        let is_caused = |new: &Diagnostic| match fixes[0].purpose {
            // Only a device that claims success, or stops the wrong machine, is worse than one that fails.
            Purpose::Revival => new.core.classification.effect == FencingEffect::FalseSuccess,
            // A resource with a wrong colocation and a wrong order gets the second finding once the first is fixed.
            _ if new.finding.fix.is_some() && fixed_elsewhere.contains(&new.finding.subject.id) => {
                false
            }
            _ if completes_corrected_option(new, fixes, trial.copy.cluster) => false,
            // Nobody reads a fix before it is applied, so it may not trade its finding for an equal one.
            Purpose::Repair | Purpose::Tidying => Some(new.severity()) >= mildest,
        };
        if let Some(new) = trial.further_finding(is_caused) {
            let effect = format!("leads to: {}", new.finding.message);
            return Err(FixRejection::MoreFindings(new.rule.id).with_effect(Some(effect)));
        }

        // The setting may be years old, and has never had an effect.
        if trial.suspends_something() {
            let effect = "would stop a resource or end its management, which is your decision";
            return Err(FixRejection::Harmful.with_effect(Some(effect.to_owned())));
        }

        // A rule may report its next finding only once the first is gone, so its total says nothing.
        let after = trial.copy.findings(&rules);
        let old = count_by_content(&before);
        let new = count_by_content(&after);
        if resolved
            .into_iter()
            .map(content)
            .any(|content| new.get(&content) >= old.get(&content))
        {
            return Err(FixRejection::NoEffect.into());
        }
        Ok(())
    }

    /// Runs the review that cib-gen's merges pass. `diff` is as in [`ChangeReview::of_fix`].
    fn check_hazards(
        &self,
        copy: &OwnedCluster,
        diff: Option<Diff>,
        purpose: Purpose,
    ) -> Result<(), Rejection> {
        let linter = self.original.linter;
        let files = match self.file.translation() {
            None => [self.file.clone(), self.file.with_cib(copy.clone())],
            // The review reads XML, and takes a translation to be all that the cluster has.
            Some(_) => [self.original.cluster, copy.cluster()]
                .map(|cluster| load(cluster.parsed().source, self.related, linter)),
        };
        let gate = ChangeGate::Fix {
            revives_device: purpose == Purpose::Revival,
        };
        // A fragment cannot be reviewed. The result then says that its effect is unknown.
        let Ok(review) = ChangeReview::of_fix(files.each_ref(), self.related, diff, gate, linter)
        else {
            return Ok(());
        };

        let first = |wanted| review.hazards.iter().find(|it| it.reaction(gate) == wanted);
        if let Some(harm) = first(Reaction::Fail) {
            let effect = format!("is your decision: {}", harm.message);
            return Err(FixRejection::Harmful.with_effect(Some(effect)));
        }

        let cluster = self.original.cluster;
        let is_whole =
            cluster.knows_options() && cluster.knows_resources() && cluster.knows_constraints();
        if let Some(unknown) = first(Reaction::Doubt)
            && is_whole
            && can_act_on_service(cluster, copy.cluster())
        {
            let effect = format!(
                "was not verified: {}; try it with `crm_simulate`",
                unknown.message
            );
            return Err(FixRejection::EffectUnknown.with_effect(Some(effect)));
        }
        Ok(())
    }

    /// Checks that the user has allowed the actions on services.
    fn check_disruption(
        &self,
        copy: &OwnedCluster,
        effect: Option<Effect>,
        purpose: Purpose,
    ) -> Result<(), Rejection> {
        if purpose == Purpose::Tidying
            && let Some(effect) = effect
            && effect.is_disruptive
        {
            return Err(FixRejection::NotSelected.with_effect(effect.summary));
        }
        if let Some(total_effect) = self.total_effect
            && let Some(effect) = total_effect(copy)
            && effect.is_disruptive
        {
            return Err(FixRejection::Disruptive.with_effect(effect.summary));
        }
        Ok(())
    }

    /// Returns the user's file with the edits that have made `copy`, or `None` if that would not mean the same.
    pub(super) fn fixed_file(
        &self,
        file: &LoadedFile,
        copy: OwnedCluster,
        edits: &[Edit],
    ) -> Option<LoadedFile> {
        let Some(translation) = file.translation() else {
            return Some(file.with_cib(copy));
        };

        let source = &file.source;
        let edits = literal_edits(source, translation, edits)?;
        let text = source.with_text(apply_edits(source.text(), &edits));
        let fixed = load(&text, self.related, self.original.linter);
        let is_same = fixed.translation()?.unread().len() <= translation.unread().len()
            && changes_between(copy.cluster(), fixed.owned_cluster()?.cluster()).is_empty();
        is_same.then_some(fixed)
    }
}

/// Returns the sorted edits of fixes for a cluster, or `None` if they overlap or lie outside its text.
pub(super) fn edits_of(fixes: &[Candidate<'_>], original: Analysis<'_>) -> Option<Vec<Edit>> {
    let mut edits: Vec<Edit> = fixes
        .iter()
        .flat_map(|candidate| candidate.fix.edits.clone())
        .collect();
    edits.stable_sort_by_key(|edit| edit.span);
    are_valid_edits(&edits, original.cluster.parsed().source.text()).then_some(edits)
}

/// Returns whether a finding only says how to complete an option whose name the fixes correct. For example,
/// `priority_fencing_delay` has no effect, and under its correct name it still needs a `priority`.
fn completes_corrected_option(
    new: &Diagnostic,
    fixes: &[Candidate<'_>],
    result: &Cluster<'_>,
) -> bool {
    let name = &new.finding.subject.id;
    let mut edits = fixes.iter().flat_map(|candidate| &candidate.fix.edits);
    new.rule.category == Category::Correctness
        && new.severity() < Severity::Error
        && new.finding.fix.is_some()
        && result.option(name).is_some()
        && edits.any(|edit| edit.text == *name)
}

/// Returns whether fixes only add or adjust operations, and cause no action. Most do, and cannot weaken fencing or a failover.
fn only_changes_operations(effect: &Effect) -> bool {
    effect.is_limited_to_operations && effect.summary.is_none() && effect.reason.is_none()
}

/// Returns whether a change is of a kind that can start, stop or move a service.
fn can_act_on_service(old: &Cluster<'_>, new: &Cluster<'_>) -> bool {
    changes_between(old, new).iter().any(|change| {
        let is_service =
            old.resource(&change.id).is_some() && old.fence_device(&change.id).is_none();
        let mut properties = change.properties.iter();
        (is_service && properties.any(|changed| changed.property != PropertyKind::Operation))
            || !Impact::of_difference(old, change).is_empty()
    })
}

/// Maps the edits of a translation to its text.
pub(super) fn literal_edits(
    source: &SourceFile,
    translation: &Translation,
    edits: &[Edit],
) -> Option<Vec<Edit>> {
    let mut edits = edits
        .iter()
        .map(|edit| literal_edit(source, translation, edit))
        .collect::<Option<Vec<_>>>()?;
    edits.stable_sort_by_key(|edit| edit.span);
    // In a loop, the fixes for several resources edit one word.
    edits.dedup();
    are_valid_edits(&edits, source.text()).then_some(edits)
}

/// Returns the findings that offer these fixes, as their rules report them: with secrets, and with their own severity.
fn findings_of<'f>(fixes: &[Candidate<'_>], all: &'f [Diagnostic]) -> Vec<&'f Diagnostic> {
    let keys: HashSet<_> = fixes
        .iter()
        .map(|it| (it.finding.rule.id, &it.fix.title, spans(&it.fix.edits)))
        .collect();
    let is_fixed = |Diagnostic { rule, finding, .. }: &&Diagnostic| {
        finding
            .fix
            .as_ref()
            .is_some_and(|fix| keys.contains(&(rule.id, &fix.title, spans(&fix.edits))))
    };
    all.iter().filter(is_fixed).collect()
}

/// Returns whether the fix of a finding changes the text that the finding points at.
fn is_edited(found: &Diagnostic) -> bool {
    let span = found.finding.primary.span;
    found
        .correction()
        .iter()
        .any(|edit| edit.span.start() <= span.end() && span.start() <= edit.span.end())
}

fn spans(edits: &[Edit]) -> Vec<Span> {
    edits.iter().map(|edit| edit.span).collect()
}

/// The rule, the subject and the message of a finding, which stay the same when other text is edited.
type Content<'f> = ((&'f str, &'f str, &'f str), &'f str);

fn content(found: &Diagnostic) -> Content<'_> {
    (found.rule_and_subject(), &found.finding.message)
}

fn count_by_content(findings: &[Diagnostic]) -> HashMap<Content<'_>, usize> {
    let mut counts = HashMap::default();
    for finding in findings {
        *counts.entry(content(finding)).or_default() += 1;
    }
    counts
}

fn root_and_version<'c>(cluster: &'c Cluster<'_>) -> (Root, [Option<&'c str>; 3]) {
    let cib = cluster.cib;
    let version = [&cib.admin_epoch, &cib.epoch, &cib.num_updates]
        .map(|number| Some(number.as_ref()?.as_str()));
    (cluster.parsed().root, version)
}

/// Returns whether the edits are sorted, disjoint and within the text.
fn are_valid_edits(edits: &[Edit], text: &str) -> bool {
    let mut done = 0;
    edits.iter().all(|edit| {
        let range = edit.span.range();
        let is_valid = done <= range.start && text.get(range.clone()).is_some();
        done = range.end;
        is_valid
    })
}
