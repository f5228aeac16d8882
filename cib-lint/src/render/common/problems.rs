//! The problems of a report: each cause once, with its consequences. The formats for people show these.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::iter;

use cib_model::internal::StableSort as _;
use cib_model::text::truncated_list;
use cib_rules::Severity;
use cib_rules::internal::ids;
use foldhash::HashMap;

use super::consequence::Consequence;
use super::group::{merge_by_key, names, wording};
#[cfg(feature = "cli")]
use crate::report::effect::Effect;
use crate::report::ids::ClusterId;
use crate::report::{Report, ReportedFinding};
use crate::text::phrases::{count, first_clause};

/// The maximum number of objects that a problem lists.
pub(crate) const MAX_LISTED: usize = 5;
/// The maximum number of kinds of consequences that a problem describes.
const MAX_EFFECTS: usize = 2;
/// The labels of the notes that relate a cause and its consequences.
pub(crate) const CAUSE: &str = "cause";
const LEADS_TO: &str = "leads to";

/// An open finding, with its file and the root of its causes.
#[derive(Clone, Copy)]
pub(crate) struct Entry<'r> {
    /// The index of the file in the report.
    pub(crate) file: usize,
    pub(crate) file_name: &'r str,
    cluster: Option<ClusterId>,
    pub(crate) finding: &'r ReportedFinding,
    /// The index of the entry that this one follows from, directly or not. That entry has no cause itself.
    pub(crate) cause: Option<usize>,
}

/// Returns the open findings of a report, in order.
pub(crate) fn entries(report: &Report) -> Vec<Entry<'_>> {
    let causes = report.cause_positions();
    let mut entries = Vec::new();
    for (index, file) in report.files.iter().enumerate() {
        for finding in file.findings() {
            entries.push(Entry {
                file: index,
                file_name: &file.name,
                cluster: file.cluster,
                finding,
                cause: iter::successors(causes[entries.len()], |cause| causes[*cause]).last(),
            });
        }
    }
    entries
}

impl<'r> Entry<'r> {
    /// Returns the clusters that have the finding. A finding about the settings has none.
    pub(crate) fn clusters(&self) -> &[ClusterId] {
        match &self.finding.shared {
            Some(shared) => &shared.clusters,
            None => self.cluster.as_slice(),
        }
    }

    /// Returns the name of the subject if the message has it, else the first name in the message.
    fn object(&self) -> Option<&'r str> {
        let subject = names(self.finding).find(|it| *it == self.finding.subject.id);
        subject.or(names(self.finding).next())
    }

    /// Returns a text that is the same for findings that differ only in their object. `None` if the message names none.
    fn wording(&self) -> Option<(Option<&'r str>, String)> {
        let object = self.object()?;
        let text = match self.finding.plural {
            Some(_) => wording("", self.finding.advice(), |_| true),
            None => wording(&self.finding.message, self.finding.advice(), |name| {
                name == object
            }),
        };
        Some((self.finding.plural.as_deref(), text))
    }

    /// Returns the first name in the message that differs from the other's, else the object.
    fn distinguishing_name(&self, other: &Self) -> &'r str {
        let mut pairs = names(self.finding).zip(names(other.finding));
        let differing = pairs.find_map(|(own, other)| (own != other).then_some(own));
        differing.or(self.object()).unwrap_or_default()
    }
}

/// A finding that is shown in full, and the findings that it stands for.
#[derive(Clone)]
pub(crate) struct Problem<'r> {
    pub(crate) first: Entry<'r>,
    /// The findings of the same rule for other objects.
    pub(crate) others: Vec<Entry<'r>>,
    pub(crate) consequences: Vec<Entry<'r>>,
    /// The highest severity among all these findings.
    pub(crate) severity: Severity,
}

/// Returns each finding that follows from no other, with its consequences, in report order.
pub(crate) fn causes(report: &Report) -> Vec<Problem<'_>> {
    let entries = entries(report);
    let mut problems: Vec<_> = entries.iter().copied().map(Problem::new).collect();
    for (at, entry) in entries.into_iter().enumerate() {
        match entry.cause {
            Some(cause) if entry.finding.effective_severity <= problems[cause].severity => {
                problems[cause].consequences.push(entry);
            }
            // A cause that the user has made milder must not hide its consequence.
            _ => problems[at].first.cause = None,
        }
    }
    problems.retain(|it| it.first.cause.is_none());
    problems
}

/// Returns the problems in report order. One setting that affects several objects is one problem.
pub(crate) fn problems<'r>(report: &'r Report) -> Vec<Problem<'r>> {
    let setting = |Problem { first, .. }: &Problem<'r>| {
        let ReportedFinding { rule, primary, .. } = first.finding;
        Some((
            first.file,
            first.finding.shared.as_deref(),
            primary.span,
            rule.id,
            first.wording()?,
        ))
    };
    merge_by_key(causes(report), 2, setting, Problem::merge)
}

/// Also merges the problems that are alike, but in different places.
#[cfg(feature = "cli")]
pub(crate) fn merge_similar<'r>(problems: Vec<Problem<'r>>) -> Vec<Problem<'r>> {
    /// The list of a group shows only one name for each finding, so findings that differ in more are merged only if
    /// there are many.
    const MIN_LOOSE_GROUP: usize = 50;
    let kind = |it: &Problem<'r>| {
        (
            it.first.finding.rule.id,
            it.severity,
            it.first.finding.shared.as_deref(),
        )
    };
    // A group shows only the effect of its first suggestion, which must not hide the outage of another.
    let stops_service = |it: &Problem<'r>| {
        let effect = it.first.finding.predicted_effect();
        effect.and_then(Effect::of_stopped_services).is_some()
    };
    let problems = merge_by_key(
        problems,
        2,
        |it| Some((kind(it), stops_service(it), it.first.wording()?)),
        Problem::merge,
    );
    let loose = |problem: &Problem<'r>| {
        let finding = problem.first.finding;
        names(finding).next().map(|_| {
            (
                kind(problem),
                stops_service(problem),
                wording(&finding.message, problem.first.finding.advice(), |_| true),
            )
        })
    };
    let problems = merge_by_key(problems, MIN_LOOSE_GROUP, loose, Problem::merge);
    // Infos are brief, so one for each rule is enough.
    let infos = |it: &Problem<'r>| (it.severity == Severity::Info).then(|| kind(it));
    merge_by_key(problems, 2, infos, Problem::merge)
}

/// Sorts the problems by [urgency](Problem::urgency), then those that fail a core check first. Problems about the same value
/// stay together, and broken fence devices come before the advice to enable fencing.
pub(crate) fn by_urgency(mut problems: Vec<Problem<'_>>) -> Vec<Problem<'_>> {
    problems.stable_sort_by_cached_key(|problem| {
        let fails_a_check = problem.first.finding.fails_a_check();
        (problem.urgency(), !fails_a_check)
    });
    let value = |problem: &Problem<'_>| {
        (
            problem.first.file,
            problem.first.finding.primary.span,
            problem.severity == Severity::Info,
        )
    };

    let mut first = HashMap::default();
    for (at, problem) in problems.iter().enumerate() {
        first.entry(value(problem)).or_insert(at);
    }

    problems.stable_sort_by_cached_key(|problem| first[&value(problem)]);
    if let Some(at) = problems
        .iter()
        .position(|problem| problem.first.finding.rule.id == ids::FENCING_DISABLED)
    {
        problems[at..].stable_sort_by_key(|problem| !problem.breaks_fencing());
    }
    problems
}

impl<'r> Problem<'r> {
    pub(crate) fn new(first: Entry<'r>) -> Self {
        Self {
            first,
            others: Vec::new(),
            consequences: Vec::new(),
            severity: first.finding.effective_severity,
        }
    }

    /// Returns the sort key: the severity, then the consequence. A deviation from a profile comes after other warnings.
    pub(crate) fn urgency(&self) -> (Reverse<Severity>, Consequence) {
        let worst = self
            .members()
            .chain(&self.consequences)
            .filter(|it| it.finding.direct_severity() == self.severity);
        let consequence = worst
            .map(|entry| match entry.finding.rule.id {
                // The root of a hand-typed document matters less than its fencing.
                ids::SCHEMA_MISSING => Consequence::Interruption,
                _ => Consequence::of(entry.finding.rule),
            })
            .min();
        (
            Reverse(self.severity),
            consequence.unwrap_or(Consequence::Other),
        )
    }

    fn breaks_fencing(&self) -> bool {
        let entries = self.members().chain(&self.consequences);
        let mut findings = entries.map(|entry| entry.finding);
        self.first.finding.subject.kind != "option"
            && findings.any(|finding| finding.core.breaks_fencing(finding.rule))
    }

    fn merge(&mut self, other: Self) {
        self.others.extend(other.members());
        self.consequences.extend(other.consequences);
        self.severity = self.severity.max(other.severity);
    }

    /// Returns the first finding and the others of its rule.
    pub(crate) fn members(&self) -> impl Iterator<Item = &Entry<'r>> {
        iter::once(&self.first).chain(&self.others)
    }

    /// Returns the message for all members, if their rule has one.
    fn plural(&self) -> Option<&'r str> {
        let plural = &self.first.finding.plural;
        let is_shared =
            !self.others.is_empty() && self.others.iter().all(|it| it.finding.plural == *plural);
        plural.as_deref().filter(|_| is_shared)
    }

    /// Returns the message, such as "3 fence devices are disabled".
    pub(crate) fn message(&self) -> Cow<'r, str> {
        match self.plural() {
            Some(plural) => format!("{} {plural}", self.others.len() + 1).into(),
            None => self.first.finding.message.as_str().into(),
        }
    }

    /// Returns a note on the members that the message leaves out, such as " (and 2 similar findings)". It may be empty.
    pub(crate) fn remainder(&self) -> String {
        match self.others.len() {
            more @ 1.. if self.plural().is_none() => {
                format!(" (and {})", count(more, "similar finding"))
            }
            _ => String::new(),
        }
    }

    /// Returns a heading that names the worst consequence, and the lines that follow it, starting with the cause. If no
    /// consequence is as severe as the problem, returns the message and its [notes](Self::notes).
    pub(crate) fn by_consequence(&self) -> (String, Vec<(&'static str, String)>) {
        let message = self.message().into_owned();
        let mut notes = self.notes();
        let is_severe = |entry: &Entry<'_>| entry.finding.direct_severity() == self.severity;
        if self.unnamed_consequences().any(is_severe)
            && let Some(worst) = notes.iter().position(|(label, _)| *label == LEADS_TO)
        {
            let (_, heading) = notes.remove(worst);
            notes.insert(0, (CAUSE, message));
            return (heading, notes);
        }
        (message, notes)
    }

    /// Returns the lines that follow the message, each with its label: the affected objects, the consequences, and the
    /// clusters.
    pub(crate) fn notes(&self) -> Vec<(&'static str, String)> {
        let objects = self.others.first().map(|second| {
            let first = self
                .plural()
                .map(|_| format!("`{}`", self.first.distinguishing_name(second)));
            let label = if first.is_some() { "affects" } else { "also" };
            let others = self.others.iter().map(|it| self.describe_other(it));
            let names: Vec<_> = first.into_iter().chain(others).collect();
            (label, truncated_list(names.into_iter(), MAX_LISTED))
        });
        let effects = self.effects().into_iter().map(|it| (LEADS_TO, it));
        let clusters = self
            .first
            .finding
            .shared
            .as_ref()
            .map(|shared| ("in", shared.titles.clone()));
        objects.into_iter().chain(effects).chain(clusters).collect()
    }

    /// Returns the name of another member, and its place unless that is on the same line: "`db` (line 31)".
    fn describe_other(&self, other: &Entry<'_>) -> String {
        let name = other.distinguishing_name(&self.first);
        let line = other.finding.primary.start.line;
        if other.file != self.first.file {
            format!("`{name}` ({}:{line})", other.file_name)
        } else if line == self.first.finding.primary.start.line {
            format!("`{name}`")
        } else {
            format!("`{name}` (line {line})")
        }
    }

    /// Returns the consequences, except those with which the message starts.
    fn unnamed_consequences(&self) -> impl Iterator<Item = &Entry<'r>> {
        let start = first_clause(&self.first.finding.message);
        let consequences = self.consequences.iter();
        consequences.filter(move |entry| first_clause(&entry.finding.message) != start)
    }

    /// Describes the consequences: one text for each rule, the worst first.
    fn effects(&self) -> Vec<String> {
        let rule = |it: &Self| Some(it.first.finding.rule.id);
        let effects = by_urgency(merge_by_key(
            self.unnamed_consequences()
                .copied()
                .map(Self::new)
                .collect(),
            2,
            rule,
            Self::merge,
        ));
        let (shown, rest) = effects.split_at(effects.len().min(MAX_EFFECTS));
        let mut texts: Vec<_> = shown
            .iter()
            .map(|it| it.message().into_owned() + &it.remainder())
            .collect();
        if let (Some(last), more @ 1..) = (
            texts.last_mut(),
            rest.iter().flat_map(Self::members).count(),
        ) {
            *last = format!("{last}; and {}", count(more, "other finding"));
        }
        texts
    }

    /// Returns the message followed by the notes, for formats that have one text for each finding.
    pub(crate) fn text(&self, separator: &str) -> String {
        let notes = self
            .notes()
            .into_iter()
            .map(|(label, note)| format!("{separator}{label}: {note}"));
        iter::once(self.message().into_owned())
            .chain(notes)
            .collect()
    }
}
