//! Verifies fixes in a trial, and uses bisection to find those that must be rejected.

use cib_model::text::Edit;
use cib_model::xml::Root;
use cib_model::{Cluster, SourceFile, Span};
use foldhash::{HashMap, HashSet};

use super::{Attempt, Candidate, FixRejection};
use crate::linter::Diagnostics;
use crate::linter::diagnostic::Diagnostic;
use crate::linter::trial::{Harm, Original, Trial};

/// A reason, with the value for [`Attempt::effect`].
type Rejection = (FixRejection, Option<String>);

pub(super) struct FixVerifier<'r, 'c> {
    original: Original<'r, 'c>,
    /// The text before all rounds and its related files, if the fixes must not act on the cluster that runs with it.
    undisturbed: Option<(&'r SourceFile, &'r [SourceFile])>,
    pub(super) accepted: Vec<Candidate<'r>>,
    /// The text after all accepted fixes.
    pub(super) result: Option<SourceFile>,
    pub(super) refused: Vec<(Attempt, FixRejection)>,
}

impl<'r, 'c> FixVerifier<'r, 'c> {
    pub(super) fn new(
        original: Original<'r, 'c>,
        undisturbed: Option<(&'r SourceFile, &'r [SourceFile])>,
    ) -> Self {
        Self {
            original,
            undisturbed,
            accepted: Vec::new(),
            result: None,
            refused: Vec::new(),
        }
    }

    /// Accepts the fixes if they pass together. Otherwise tries each half in turn.
    pub(super) fn bisect(&mut self, fixes: &[Candidate<'r>]) {
        let together = [&self.accepted, fixes].concat();
        match (self.try_apply(&together), fixes) {
            (Ok(result), _) => {
                self.accepted = together;
                self.result = Some(result);
            }
            (Err(_), []) => {}
            (Err((reason, effect)), [one]) => self.refused.push((
                Attempt {
                    effect,
                    ..one.attempt()
                },
                reason,
            )),
            (Err(_), _) => {
                let (first, second) = fixes.split_at(fixes.len() / 2);
                self.bisect(first);
                self.bisect(second);
            }
        }
    }

    fn try_apply(&self, fixes: &[Candidate<'r>]) -> Result<SourceFile, Rejection> {
        let edits = fixes.iter().flat_map(|candidate| &candidate.fix.edits);
        let mut edits: Vec<Edit> = edits.cloned().collect();
        edits.sort_by_key(|edit| edit.span);
        if !are_valid_edits(&edits, self.original.cluster.parsed().source.text()) {
            return Err((FixRejection::Misplaced, None));
        }
        let result = self
            .original
            .try_edits(&edits, |trial| Some(self.verify(trial, fixes)));
        result.unwrap_or(Err((FixRejection::Malformed, None)))
    }

    fn verify(
        &self,
        trial: &Trial<'_, '_, '_>,
        fixes: &[Candidate<'r>],
    ) -> Result<SourceFile, Rejection> {
        if root_and_version(self.original.cluster) != root_and_version(trial.copy) {
            return Err((FixRejection::OtherDocument, None));
        }
        let mut rules: Vec<_> = fixes.iter().map(|fix| fix.finding.rule).collect();
        rules.sort_by_key(|rule| rule.id);
        rules.dedup_by_key(|rule| rule.id);
        let before = self.original.findings(&rules);
        let resolved = findings_of(fixes, &before);

        // Nobody reads a fix before it is applied, so it may not trade its finding for an equal one. Milder ones are fine:
        // a device that works again reveals its other problems.
        let mildest = resolved.iter().copied().map(Diagnostic::severity).min();
        match trial.harm(trial.effect().as_ref(), |new| Some(new) >= mildest) {
            Some(Harm::Findings(rule)) => return Err((FixRejection::MoreFindings(rule), None)),
            Some(harm) => {
                let mut phrase = harm.to_string();
                self.original.cluster.secrets().hide_in_message(&mut phrase);
                return Err((FixRejection::Harmful, Some(phrase)));
            }
            None => {}
        }
        // The setting may be years old, and has never had an effect.
        if trial.suspends_something() {
            let effect = "would stop a resource or end its management, which is your decision";
            return Err((FixRejection::Harmful, Some(effect.to_owned())));
        }
        // A rule may report its next finding only once the first is gone, so its total says nothing.
        let after = trial.findings(&rules);
        let (old, new) = (count_by_content(&before), count_by_content(&after));
        if resolved
            .into_iter()
            .map(content)
            .any(|content| new.get(&content) >= old.get(&content))
        {
            return Err((FixRejection::NoEffect, None));
        }
        let result = trial.copy.parsed().source;
        if let Some((unfixed, related)) = self.undisturbed
            && let Some(effect) = self
                .original
                .linter
                .effect_between(unfixed, result, related)
            && effect.is_disruptive
            && effect.summary.is_some()
        {
            return Err((FixRejection::Disruptive, effect.summary));
        }
        Ok(result.with_text(result.text()))
    }
}

/// Returns the findings that offer these fixes, as their rules report them: with secrets, and with their own severity.
fn findings_of<'f>(fixes: &[Candidate<'_>], all: &'f Diagnostics) -> Vec<&'f Diagnostic> {
    let keys: HashSet<_> = fixes
        .iter()
        .map(|it| {
            (
                it.finding.rule.id,
                it.finding.primary.span,
                spans(&it.fix.edits),
            )
        })
        .collect();
    let is_fixed = |Diagnostic { finding, record }: &&Diagnostic| {
        finding.fix.as_ref().is_some_and(|fix| {
            keys.contains(&(record.rule.id, finding.primary.span, spans(&fix.edits)))
        })
    };
    all.iter().filter(is_fixed).collect()
}

fn spans(edits: &[Edit]) -> Vec<Span> {
    edits.iter().map(|edit| edit.span).collect()
}

/// The rule, the subject and the message of a finding, which stay the same when other text is edited.
type Content<'f> = ((&'f str, &'f str, &'f str), &'f str);

fn content(found: &Diagnostic) -> Content<'_> {
    (found.problem(), &found.finding.message)
}

fn count_by_content(findings: &Diagnostics) -> HashMap<Content<'_>, usize> {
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
