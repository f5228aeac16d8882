//! Finds the findings that only one side of a comparison has.

use cib_rules::Severity;
use foldhash::{HashMap, HashSet};

use super::{Consequence, Kind};
use crate::linter::known::{Form, KnownFindings, Novelty};
use crate::linter::review::Review;
use crate::report::mistake::Renames;
use crate::report::objects::{FencingGaps, with_open_objects};
use crate::report::state::State;
use crate::report::{FileReport, ReportedFinding};

/// A finding without a counterpart.
pub(crate) struct Unmatched<'r> {
    pub(crate) finding: &'r ReportedFinding,
    pub(crate) novelty: Novelty,
    /// Whether it is in the first file, and not in a related one.
    pub(super) is_in_cib: bool,
}

/// Returns the findings of `review` that the `other` one lacks, or has only in a milder form or for other objects.
/// `renames` leads from the ids of the other side to those of this one. `gaps` are those of the other side, if its
/// nodes are known.
pub(crate) fn only_in<'r>(
    review: &'r Review,
    other: &Review,
    renames: &Renames,
    gaps: Option<FencingGaps>,
) -> Vec<Unmatched<'r>> {
    let mut known = KnownFindings::new(Form::Values);
    for file in &other.report.files {
        known.add_file(file);
    }
    known.rename(renames);
    known.set_gaps(gaps);

    let mut only = Vec::new();
    for (index, file) in review.report.files.iter().enumerate() {
        let results = known.compare(file);
        for (finding, novelty) in file.findings().zip(results) {
            if novelty != Novelty::Known {
                only.push(Unmatched {
                    finding,
                    novelty,
                    is_in_cib: index == 0,
                });
            }
        }
    }
    only
}

impl Unmatched<'_> {
    /// Returns the objects that the other side lacks, if the finding lists its own.
    pub(crate) fn objects(&self) -> &[String] {
        match &self.novelty {
            Novelty::NewFor(objects) => objects,
            _ => &[],
        }
    }

    /// Returns whether the other side has the finding for some of its objects.
    pub(crate) fn is_partly_known(&self) -> bool {
        let objects = self.objects();
        let all = self.finding.objects.affected.len();
        !objects.is_empty() && objects.len() < all
    }

    /// Describes the finding, with the objects that the other side lacks if it has the rest.
    pub(crate) fn describe(&self) -> Consequence {
        let mut described = describe_finding(self.finding);
        if let objects @ [first, ..] = self.objects()
            && self.is_partly_known()
        {
            let own = self.finding.objects.location_of(first);
            let message = own.map_or(&described.message, |location| &location.text);
            described.message = with_open_objects(message, "changed for", objects);
        }
        described
    }
}

fn kind(severity: Severity) -> Kind {
    match severity {
        Severity::Error => Kind::NewError,
        Severity::Warning => Kind::NewWarning,
        Severity::Info => Kind::NewInfo,
    }
}

pub(crate) fn describe_finding(finding: &ReportedFinding) -> Consequence {
    let subject = &finding.subject;
    Consequence {
        rule: Some(finding.rule.id),
        severity: Some(finding.severity),
        subject: Some(subject.id.clone()),
        nodes: Vec::from_iter((subject.kind == "node").then(|| subject.id.clone())),
        ..Consequence::new(kind(finding.severity), finding.message.clone())
    }
}

/// Gives the findings among these consequences their effective severity. `lint` reviews their side, with the causes and
/// verdicts that a comparison does not need otherwise.
pub(crate) fn raise_severities(consequences: &mut [Consequence], lint: impl FnOnce() -> Review) {
    let may_be_raised = |it: &Consequence| matches!(it.kind, Kind::NewWarning | Kind::NewInfo);
    if !consequences.iter().any(may_be_raised) {
        return;
    }

    let mut review = lint();
    // As with a baseline, a finding that both sides have does not raise its cause.
    let listed: HashSet<_> = consequences
        .iter()
        .filter_map(|it| it.rule.zip(it.subject.as_deref()))
        .collect();
    for finding in review
        .report
        .files
        .iter_mut()
        .flat_map(FileReport::findings_mut)
    {
        if !listed.contains(&(finding.rule.id, &*finding.subject.id)) {
            finding.state = State::Known;
        }
    }
    review.report.update_effective_severities();

    let mut raised = HashMap::default();
    for (finding, severity) in review.effective_severities() {
        if severity > finding.severity {
            raised.insert((finding.rule.id, &*finding.subject.id), severity);
        }
    }
    for consequence in consequences.iter_mut().filter(|it| may_be_raised(it)) {
        let finding = consequence.rule.zip(consequence.subject.as_deref());
        consequence.raised_severity = finding.and_then(|key| raised.get(&key).copied());
        consequence.kind = consequence.raised_severity.map_or(consequence.kind, kind);
    }
}

/// Removes the new errors that a review has accepted. `lint` makes that review.
pub(crate) fn remove_accepted(consequences: &mut Vec<Consequence>, lint: impl FnOnce() -> Review) {
    let is_error = |it: &Consequence| matches!(it.kind, Kind::NewError | Kind::StateError);
    if !consequences.iter().any(is_error) {
        return;
    }

    let review = lint();
    let matches = |finding: &ReportedFinding, it: &Consequence| {
        it.rule == Some(finding.rule.id) && it.subject.as_ref() == Some(&finding.subject.id)
    };
    consequences.retain(|it| {
        let mut alike = review
            .report
            .all_findings()
            .filter(|finding| matches(finding, it))
            .peekable();
        let is_accepted = alike.peek().is_some()
            && alike.all(|finding| matches!(finding.state, State::Accepted { .. }));
        !is_error(it) || !is_accepted
    });
}
