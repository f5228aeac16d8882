//! The summary of a change in Markdown, for a pull request: one section for each cluster that it touches.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use cib_rules::Severity;

use super::common::core_rows::Row;
use super::common::problems::{Problem, by_urgency, problems};
use super::common::repository_path;
use crate::change::{Predictions, ReviewedChange};
use crate::compare::DiffReport;
use crate::compare::markdown::{in_brief, labelled};
use crate::linter::core_checks::CoreResult;
use crate::linter::review::{FileInfo, Gate, Past, Review};
use crate::report::core_outcome::Status;
use crate::report::not_checked::{Cause, NotChecked};
use crate::report::outcome::Outcome;
use crate::text::markdown::inline;
use crate::text::phrases::count;

/// The maximum number of clusters that the heading describes.
const MAX_IN_HEADING: usize = 4;

/// Writes whether a change passes the gate, and for its cluster the core checks before and after, the new findings, and what
/// applying it does.
pub fn markdown_change(change: &ReviewedChange, gate: Gate, out: &mut dyn Write) -> io::Result<()> {
    change_summary(
        &change.review,
        &change.predictions,
        change.review.outcome(gate),
        out,
    )
}

/// Like [`markdown_change`], for any number of clusters.
pub(crate) fn change_summary(
    review: &Review,
    predictions: &Predictions,
    outcome: Outcome,
    out: &mut dyn Write,
) -> io::Result<()> {
    // The key is the main file of a cluster. Settings and unreadable files have none.
    let mut findings: BTreeMap<Option<usize>, Vec<Problem<'_>>> = BTreeMap::new();
    for problem in by_urgency(problems(&review.report, &review.file_infos)) {
        let clusters = problem.first.clusters(&review.file_infos);
        for main_file in &clusters {
            findings
                .entry(Some(*main_file))
                .or_default()
                .push(problem.clone());
        }
        if clusters.is_empty() {
            findings.entry(None).or_default().push(problem);
        }
    }
    let mut entries: BTreeMap<Option<usize>, Vec<&NotChecked>> = BTreeMap::new();
    for entry in review.unreported() {
        if entry.cause.severity() > Severity::Info {
            entries.entry(entry.main_file).or_default().push(entry);
        }
    }

    let results = review.core_checks();
    let mut sections = Vec::new();
    for results in results.chunk_by(|one, next| one.file == next.file) {
        let main_file = results[0].file;
        let section = Section {
            review,
            results,
            problems: findings.remove(&Some(main_file)).unwrap_or_default(),
            entries: entries.remove(&Some(main_file)).unwrap_or_default(),
            prediction: predictions.get(&main_file),
        };
        if section.is_touched() {
            sections.push(section);
        }
    }

    let problems: Vec<_> = findings.into_values().flatten().collect();
    let entries: Vec<_> = entries.into_values().flatten().collect();
    let has_others = !problems.is_empty() || !entries.is_empty();
    writeln!(
        out,
        "### cib-lint: {}",
        inline(&heading(review, outcome, &sections, has_others))
    )?;
    for section in &sections {
        section.write(out)?;
    }
    if has_others {
        writeln!(out, "\n#### Other files")?;
        write_findings(&problems, &entries, None, out)?;
    }
    Ok(())
}

/// Returns a text such as "failed. `db` gets worse; `web` restarts 1 service".
fn heading(
    review: &Review,
    outcome: Outcome,
    sections: &[Section<'_>],
    has_others: bool,
) -> String {
    let has_failing_check = sections
        .iter()
        .flat_map(|section| section.results)
        .any(|result| result.outcome.status == Status::Failed);
    let result = match outcome {
        Outcome::Failed => "failed",
        Outcome::Incomplete => "incomplete",
        _ if review.regressions().next().is_some() => "does not fail, but has a warning",
        Outcome::Passed if !has_failing_check && review.report.worst() <= Some(Severity::Info) => {
            "passed"
        }
        _ => "does not fail",
    };

    let mut clauses: Vec<_> = sections
        .iter()
        .take(MAX_IN_HEADING)
        .map(Section::in_brief)
        .collect();
    if sections.len() > MAX_IN_HEADING {
        clauses.push(format!(
            "{} changed",
            count(sections.len() - MAX_IN_HEADING, "more cluster")
        ));
    }
    if has_others {
        clauses.push("see \"Other files\"".to_owned());
    }
    if clauses.is_empty() {
        clauses.push("Nothing is new".to_owned());
    }
    format!("{result}. {}", clauses.join("; "))
}

/// One cluster.
struct Section<'r> {
    review: &'r Review,
    /// The four core checks.
    results: &'r [CoreResult],
    problems: Vec<Problem<'r>>,
    /// The warnings about the change, and the input that could not be read.
    entries: Vec<&'r NotChecked>,
    prediction: Option<&'r DiffReport>,
}

impl Section<'_> {
    fn file_info(&self) -> &FileInfo {
        &self.review.file_infos[self.results[0].file]
    }

    fn file(&self) -> &str {
        repository_path(&self.review.report.files[self.results[0].file].name, None)
    }

    /// Returns what the baseline says about the cluster, if it has it.
    fn past(&self) -> Option<&Past> {
        self.file_info().past.as_ref().filter(|past| past.is_paired)
    }

    fn before(&self, result: &CoreResult) -> Option<Status> {
        self.past()?.status(result.check)
    }

    fn has_changed(&self, result: &CoreResult) -> bool {
        // JSON has one name for both ways in which a check is not made.
        self.before(result)
            .is_some_and(|before| before.name() != result.outcome.status.name())
    }

    fn is_touched(&self) -> bool {
        self.prediction.is_some()
            || !self.problems.is_empty()
            || !self.entries.is_empty()
            || self
                .file_info()
                .past
                .as_ref()
                .is_some_and(|past| !past.is_paired || past.solved > 0)
            || self.results.iter().any(|result| self.has_changed(result))
    }

    fn in_brief(&self) -> String {
        let identity = &self.file_info().identity;
        let name = identity
            .name()
            .map_or_else(|| identity.title(self.file()), str::to_owned);
        let has_alarm = self
            .problems
            .iter()
            .any(|problem| problem.severity > Severity::Info);
        let has_failure = self
            .results
            .iter()
            .any(|result| result.outcome.status == Status::Failed && self.has_changed(result));
        let actions = self.prediction.iter().flat_map(|report| &report.actions);
        let disturbed: BTreeSet<_> = actions
            .filter(|action| action.disruptive)
            .map(|action| &action.resource)
            .collect();

        let predicate = match self.past() {
            None if self.file_info().past.is_none() => "has no baseline".to_owned(),
            None if has_alarm => "is new, and has problems".to_owned(),
            None => "is new".to_owned(),
            Some(_) if has_alarm || has_failure => "gets worse".to_owned(),
            Some(_) if !self.entries.is_empty() => "may get worse".to_owned(),
            Some(_) if !disturbed.is_empty() => {
                format!(
                    "stops, restarts or moves {}",
                    count(disturbed.len(), "resource")
                )
            }
            Some(past) if past.solved > 0 => format!("solves {}", count(past.solved, "finding")),
            Some(_)
                if self
                    .prediction
                    .is_some_and(|report| report.known && !report.has_changes()) =>
            {
                "keeps its settings".to_owned()
            }
            Some(_) => "changes".to_owned(),
        };
        format!("`{name}` {predicate}")
    }

    fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        let identity = &self.file_info().identity;
        let mut title = identity.title(self.file());
        if let Some(name) = identity.name() {
            title = format!("{name} ({title})");
        }
        writeln!(out, "\n#### {}", inline(&title))?;
        self.write_checks(out)?;
        write_findings(&self.problems, &self.entries, Some(self.file()), out)?;
        let Some(past) = self.past() else {
            return Ok(());
        };

        if past.solved > 0 {
            labelled("Solved", &[count(past.solved, "finding")], out)?;
        }
        match self.prediction {
            Some(report) => in_brief(report, out),
            None if past.is_saved => {
                let reason = "not predicted, because the baseline is a saved report".to_owned();
                labelled("When you apply this", &[reason], out)
            }
            None => Ok(()),
        }
    }

    /// Writes the checks that have another result than before, or do not pass.
    fn write_checks(&self, out: &mut dyn Write) -> io::Result<()> {
        let is_fine = |result: &CoreResult| {
            matches!(
                result.outcome.status,
                Status::Passed | Status::NotApplicable
            )
        };
        let shown = self
            .results
            .iter()
            .filter(|result| self.has_changed(result) || !is_fine(result));
        let shown: Vec<_> = shown.collect();
        if shown.is_empty() {
            let has_all = self
                .results
                .iter()
                .all(|result| result.outcome.status == Status::Passed);
            let checks = if has_all {
                "The four checks"
            } else {
                "The checks that apply"
            };
            let history = if self.before(&self.results[0]).is_some() {
                ", as before"
            } else {
                ""
            };
            return writeln!(out, "\n{checks} pass{history}.");
        }

        writeln!(out, "\n| check | before | after | |\n|---|---|---|---|")?;
        for result in shown {
            let row = Row::of_result(result);
            let before = self.before(result).map_or("", Status::label);
            let mut after = result.outcome.status.label().to_owned();
            if self.has_changed(result) {
                after = format!("**{after}**");
            }
            writeln!(
                out,
                "| {} | {before} | {after} | {} |",
                row.name,
                inline(&row.text())
            )?;
        }
        Ok(())
    }
}

/// Writes the new findings and the warnings. A place in the `main_file` needs only its line.
fn write_findings(
    problems: &[Problem<'_>],
    entries: &[&NotChecked],
    main_file: Option<&str>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut lines = Vec::new();
    for problem in problems {
        let finding = problem.first.finding;
        let mut place = format!("line {}", finding.primary.start.line);
        let file = repository_path(problem.first.file_name, None);
        if Some(file) != main_file {
            place = format!("{file}, {place}");
        }
        let mut line = format!(
            "{}, {place}: {} ({})",
            problem.severity,
            problem.text("; "),
            finding.rule.id
        );
        if let Some(help) = &finding.help {
            line = format!("{line}. Help: {help}");
        }
        lines.push(line);
    }
    labelled("New", &lines, out)?;

    let (warnings, unread): (Vec<&NotChecked>, Vec<_>) = entries
        .iter()
        .partition(|entry| entry.cause == Cause::Regression);
    let warnings: Vec<_> = warnings
        .iter()
        .map(|entry| entry.message_and_help())
        .collect();
    labelled("Warning", &warnings, out)?;
    let unread: Vec<_> = unread.iter().map(ToString::to_string).collect();
    labelled("Not read", &unread, out)
}
