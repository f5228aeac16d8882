//! The fixes that a round can choose from, and their order.

use cib_model::secrets::Secrets;
use cib_model::{Cluster, SourceFile};
use cib_rules::{Fix, Safety, Severity};
use foldhash::HashMap;

use super::attempt::{Attempt, FindingKey};
use crate::linter::analysis::{Analysis, LoadedFile};
use crate::linter::review::Review;
use crate::linter::{Detail, LintOptions, Linter};
use crate::report::ReportedFinding;
use crate::report::suggestion::Document;

/// A finding with its fix.
#[derive(Clone, Copy)]
pub(super) struct Candidate<'r> {
    pub(super) finding: &'r ReportedFinding,
    /// The fix as its rule wrote it. For crm and pcs text, it edits the translation.
    pub(super) fix: &'r Fix,
    pub(super) purpose: Purpose,
    /// Whether another fix removes the setting that this one makes up for, such as a delay that needs a longer timeout.
    may_become_needless: bool,
}

/// What a fix achieves, which decides what it may cost. Fixes are applied in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Purpose {
    /// It repairs a broken fence device or the name of an agent, and so lets other rules see what was wrong all along.
    Revival,
    Repair,
    /// It fixes an info that the user has not asked for by name, which is not worth an action on a service.
    Tidying,
}

/// Returns the findings with all their proposals, whatever the output shows.
pub(super) fn lint_for_fixes(linter: &Linter, sources: &[SourceFile], file: &LoadedFile) -> Review {
    linter.lint(
        sources,
        Some(file),
        LintOptions::FINDINGS.with_detail(Detail::All),
    )
}

/// Returns the fixes for the first file that have a safety of `least` or higher.
pub(super) fn candidates<'r>(
    review: &'r Review,
    original: Analysis<'_>,
    least: Safety,
) -> Vec<Candidate<'r>> {
    let selected = &original.linter.config().selected;
    let mut candidates = Vec::new();
    for finding in review.report.files[0].findings() {
        let Some(proposal) = &finding.proposal else {
            continue;
        };
        let (Document::Xml | Document::Translated, Some(fix)) = (proposal.document, &proposal.fix)
        else {
            continue;
        };
        if fix.safety < least || fix.safety == Safety::Manual {
            continue;
        }

        let is_named = selected
            .iter()
            .any(|selector| selector.names_directly(finding.rule));
        let purpose = if finding.severity == Severity::Info && !is_named {
            Purpose::Tidying
        } else if finding.core.classification.effect.disputes_fencing()
            || corrects_agent(original.cluster, finding, fix)
        {
            Purpose::Revival
        } else {
            Purpose::Repair
        };
        candidates.push(Candidate {
            finding,
            fix,
            purpose,
            may_become_needless: false,
        });
    }
    mark_needless(&mut candidates);
    candidates
}

fn mark_needless(candidates: &mut [Candidate<'_>]) {
    let mut removals = HashMap::default();
    for candidate in candidates.iter() {
        if let [edit] = &candidate.fix.edits[..]
            && edit.text.is_empty()
        {
            removals.insert(candidate.finding.primary.span, edit.span);
        }
    }
    for candidate in candidates {
        if let Some(removed) = removals.get(&candidate.finding.primary.span) {
            candidate.may_become_needless = !candidate
                .fix
                .edits
                .iter()
                .any(|edit| removed.contains(edit.span));
        }
    }
}

/// Returns whether a fix changes the class, provider or type of a primitive whose agent is unknown.
fn corrects_agent(cluster: &Cluster<'_>, finding: &ReportedFinding, fix: &Fix) -> bool {
    let Some(resource) = cluster
        .resource(&finding.subject.id)
        .and_then(|it| cluster.resolved(it))
    else {
        return false;
    };

    let element = resource.primitive.place.whole;
    let start_tag = cluster
        .parsed()
        .source
        .slice(element)
        .split('>')
        .next()
        .unwrap_or_default();
    let start_tag = element.part(&(0..start_tag.trim_end_matches('/').len()));
    resource.known_agent().is_none() && fix.edits.iter().all(|edit| start_tag.contains(edit.span))
}

impl Candidate<'_> {
    /// Returns the key by which fixes are ordered, and grouped into batches.
    ///
    /// Corrections come before additions: they can change what has to be added, as `promotable` does for monitors.
    pub(super) fn turn(&self) -> impl Ord + use<> {
        (self.may_become_needless, self.purpose, self.only_adds())
    }

    /// Returns whether the fix only adds elements. Adding the first child replaces the `/>` of its parent.
    fn only_adds(&self) -> bool {
        self.fix
            .edits
            .iter()
            .all(|edit| edit.text.starts_with('>') || edit.span.is_empty())
    }

    pub(super) fn attempt(&self, effect: Option<String>, secrets: &Secrets<'_>) -> Attempt {
        let masked = |mut text| {
            secrets.hide_in_message(&mut text);
            text
        };
        let edit = self
            .finding
            .fix
            .as_ref()
            .and_then(|fix| fix.shown_edits().next());
        Attempt {
            edited_line: edit
                .map_or(&self.finding.primary, |(place, _)| place)
                .start
                .line,
            rule: self.finding.rule,
            title: masked(self.fix.title.clone()),
            line: self.finding.primary.start.line,
            effect: effect.map(masked),
            command: None,
            finding: FindingKey::of(self.finding),
            outage: None,
        }
    }
}
