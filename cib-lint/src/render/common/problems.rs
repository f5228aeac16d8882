//! The problems of a report: each cause once, with its consequences. The formats for people show these.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::iter;

use cib_model::internal::StableSort as _;
use cib_model::text::truncated_list;
use cib_rules::internal::ids;
use cib_rules::{Safety, Severity};
use foldhash::HashMap;

use super::consequence::Consequence;
use super::group::{merge_by_key, names, wording};
use crate::linter::review::{FileInfo, Review};
#[cfg(feature = "cli")]
use crate::report::effect::Effect;
use crate::report::record::{Record, SharedBy};
use crate::report::suggestion::Suggestion;
use crate::report::{Counts, Report, ReportedFinding};
use crate::text::phrases::{count, first_clause};

/// The maximum number of objects that a problem lists.
pub(crate) const MAX_LISTED: usize = 5;
/// The maximum number of kinds of consequences that a problem describes.
const MAX_EFFECTS: usize = 2;
/// The labels of the notes that relate a cause and its consequences.
pub(crate) const CAUSE: &str = "cause";
const LEADS_TO: &str = "leads to";

/// A finding, with its file.
#[derive(Clone, Copy)]
pub(crate) struct Entry<'r> {
    /// The index of the file in the report.
    pub(crate) file: usize,
    pub(crate) file_name: &'r str,
    pub(crate) finding: &'r ReportedFinding,
    /// The index of the entry that this one follows from, directly or not. That entry has no cause itself.
    pub(crate) cause: Option<usize>,
    /// The severity without the consequences. It is an error if the finding leaves a node broken.
    direct_severity: Severity,
    /// The worst severity of the finding and its open consequences, unless the user has set one.
    pub(crate) severity: Severity,
    pub(crate) is_fix_unverified: bool,
    plural: Option<&'r str>,
    pub(crate) record: Option<&'r Record>,
    pub(crate) suggestion: Option<&'r Suggestion>,
    shared: Option<&'r SharedBy>,
}

impl Review {
    /// Returns each open finding with the severity that the reports show. A warning counts as an error if it leaves a
    /// node broken, and a cause has the severity of its worst consequence.
    pub fn effective_severities(&self) -> Vec<(&ReportedFinding, Severity)> {
        let entries = entries(&self.report, &self.file_infos).into_iter();
        entries
            .map(|entry| (entry.finding, entry.severity))
            .collect()
    }

    /// Removes the infos that neither fail the run nor cause a worse finding.
    #[cfg(feature = "cli")]
    pub(crate) fn hide_infos(&mut self) {
        let is_shown = |entry: &Entry<'_>| {
            entry.severity > Severity::Info
                || self.gate_of(entry.file).fail_on == Some(Severity::Info)
        };
        let shown: Vec<_> = entries(&self.report, &self.file_infos)
            .iter()
            .map(is_shown)
            .collect();
        let mut shown = shown.into_iter();
        for file in &mut self.report.files {
            file.findings.retain(|_| shown.next() == Some(true));
        }
    }

    /// Counts the open findings by their [effective severity](Self::effective_severities).
    pub fn effective_counts(&self) -> Counts {
        Counts::of(
            self.effective_severities()
                .into_iter()
                .map(|(_, severity)| severity),
        )
    }
}

/// Returns the findings of a report in order. A finding has no cause if that is not in the report, because it is accepted.
pub(crate) fn entries<'r>(report: &'r Report, file_infos: &'r [FileInfo]) -> Vec<Entry<'r>> {
    let mut entries = Vec::new();
    let mut causes = Vec::new();
    let mut index = HashMap::default();
    for (at, file) in report.files.iter().enumerate() {
        for finding in &file.findings {
            let records = file_infos.get(at).map(|file_info| &file_info.records);
            let record = records.and_then(|records| records.of(finding));
            let severity = records.map_or(finding.severity, |records| records.severity_of(finding));
            if let Some(record) = record {
                index.entry(record.id).or_insert(entries.len());
            }
            causes.push(record.and_then(|record| record.cause));
            entries.push(Entry {
                file: at,
                file_name: &file.name,
                finding,
                cause: None,
                direct_severity: severity,
                severity,
                is_fix_unverified: record.is_some_and(|record| record.is_fix_unverified),
                record,
                suggestion: record.and_then(|record| record.suggestion.as_deref()),
                shared: record.and_then(|record| record.shared.as_deref()),
                plural: record.and_then(|record| record.plural.as_deref()),
            });
        }
    }

    let cause_of = |at: &usize| index.get(&causes[*at]?).copied();
    for at in 0..entries.len() {
        for cause in iter::successors(cause_of(&at), cause_of) {
            entries[at].cause = Some(cause);
            let record = entries[cause].record;
            if !record.is_some_and(|record| record.has_own_severity) {
                entries[cause].severity = entries[cause].severity.max(entries[at].direct_severity);
            }
        }
    }

    // One setting can give a finding for each of several objects, of which only one is recorded as the cause.
    let setting = |entry: &Entry<'r>| {
        (
            entry.file,
            entry.finding.primary.span,
            entry.finding.rule.id,
        )
    };
    let raised = entries
        .iter()
        .filter(|entry| entry.severity > entry.direct_severity);
    let raised: HashMap<_, _> = raised
        .map(|entry| (setting(entry), entry.severity))
        .collect();
    for entry in &mut entries {
        entry.severity = raised
            .get(&setting(entry))
            .copied()
            .unwrap_or(entry.severity);
    }
    entries
}

/// Returns the report with the [severity](Entry::severity) that all formats show for each finding.
pub(crate) fn with_effective_severities<'r>(
    report: &'r Report,
    file_infos: &[FileInfo],
) -> Cow<'r, Report> {
    let mut records = file_infos
        .iter()
        .flat_map(|file_info| file_info.records.iter());
    if records.all(|record| record.cause.is_none() && !record.is_raised_to_error()) {
        return Cow::Borrowed(report);
    }

    let mut copy = report.clone();
    let findings = copy.files.iter_mut().flat_map(|file| &mut file.findings);
    for (finding, entry) in findings.zip(entries(report, file_infos)) {
        finding.severity = entry.severity;
    }
    Cow::Owned(copy)
}

impl<'r> Entry<'r> {
    /// Returns the main file of each cluster that has the finding. A finding about the settings has none.
    pub(crate) fn clusters(&self, file_infos: &[FileInfo]) -> Vec<usize> {
        match self.shared {
            Some(shared) => shared.clusters.clone(),
            None => Vec::from_iter(
                file_infos
                    .get(self.file)
                    .map(|file_info| file_info.main_file),
            ),
        }
    }

    /// Returns whether the edits of the fix may not have been tried. For an unsafe one, a report without its review does not tell.
    pub(crate) fn has_untried_edits(&self) -> bool {
        let is_unsafe = self
            .finding
            .fix
            .as_ref()
            .is_some_and(|fix| fix.safety == Safety::Unsafe);
        self.is_fix_unverified || (is_unsafe && self.record.is_none())
    }

    /// Returns the help without the command and the effect of its suggestion.
    pub(crate) fn advice(&self) -> Option<&'r str> {
        match self.suggestion {
            Some(suggestion) => Some(&suggestion.advice),
            None => self.finding.help.as_deref(),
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
        let text = match self.plural {
            Some(_) => wording("", self.advice(), |_| true),
            None => wording(&self.finding.message, self.advice(), |name| name == object),
        };
        Some((self.plural, text))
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
pub(crate) fn causes<'r>(report: &'r Report, file_infos: &'r [FileInfo]) -> Vec<Problem<'r>> {
    let entries = entries(report, file_infos);
    let mut problems: Vec<_> = entries.iter().copied().map(Problem::new).collect();
    for (at, entry) in entries.into_iter().enumerate() {
        match entry.cause {
            Some(cause) if entry.severity <= problems[cause].severity => {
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
pub(crate) fn problems<'r>(report: &'r Report, file_infos: &'r [FileInfo]) -> Vec<Problem<'r>> {
    let setting = |Problem { first, .. }: &Problem<'r>| {
        let ReportedFinding { rule, primary, .. } = first.finding;
        Some((
            first.file,
            first.shared,
            primary.span,
            rule.id,
            first.wording()?,
        ))
    };
    merge_by_key(causes(report, file_infos), 2, setting, Problem::merge)
}

/// Also merges the problems that are alike, but in different places.
#[cfg(feature = "cli")]
pub(crate) fn merge_similar<'r>(problems: Vec<Problem<'r>>) -> Vec<Problem<'r>> {
    /// The list of a group shows only one name for each finding, so findings that differ in more are merged only if
    /// there are many.
    const MIN_LOOSE_GROUP: usize = 50;
    let kind = |it: &Problem<'r>| (it.first.finding.rule.id, it.severity, it.first.shared);
    // A group shows only the effect of its first suggestion, which must not hide the outage of another.
    let stops_service = |it: &Problem<'r>| {
        let effect = it.first.suggestion.and_then(|it| it.effect.as_ref());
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
                wording(&finding.message, problem.first.advice(), |_| true),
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
    problems.sort_by_cached_key(|problem| {
        let fails_a_check = problem.first.record.is_some_and(Record::fails_a_check);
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

    problems.sort_by_cached_key(|problem| first[&value(problem)]);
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
            severity: first.severity,
        }
    }

    /// Returns the sort key: the severity, then the consequence. A deviation from a profile comes after other warnings.
    pub(crate) fn urgency(&self) -> (Reverse<Severity>, Consequence) {
        let worst = self
            .members()
            .chain(&self.consequences)
            .filter(|it| it.direct_severity == self.severity);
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
        let mut records = entries.filter_map(|entry| entry.record);
        self.first.finding.subject.kind != "option" && records.any(Record::breaks_fencing)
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
        let is_shared =
            !self.others.is_empty() && self.others.iter().all(|it| it.plural == self.first.plural);
        self.first.plural.filter(|_| is_shared)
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
        let is_severe = |entry: &Entry<'_>| entry.direct_severity == self.severity;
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
            .shared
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
