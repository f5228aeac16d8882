//! The summary of a change: a headline, and one section for each cluster that it touches. Markdown has it all, for a pull request.

mod headline;

#[cfg(feature = "cli")]
use std::collections::BTreeMap;
use std::io::{self, Write};

use cib_model::internal::{StableSort as _, values_in_key_order};
use cib_model::text::prose_list;
use cib_rules::Severity;
use foldhash::HashMap;

use super::common::problems::{Problem, by_urgency, problems};
use super::common::repository_path;
use super::markdown::help_in_one_line;
use crate::change::Predictions;
use crate::compare::DiffReport;
use crate::compare::markdown::{folded_changes, labelled, labelled_markup};
use crate::linter::core_checks::CoreResult;
use crate::linter::review::{ClusterResult, Past, Review};
use crate::report::core_outcome::Words;
use crate::report::core_status::Status;
use crate::report::gate::Gate;
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked, Topic};
use crate::report::outcome::Outcome;
use crate::run::ReviewedChange;
use crate::text::markdown::{MAX_COMMENT_BYTES, inline, shorten};
use crate::text::phrases::{count, first_clause};
#[cfg(feature = "cli")]
use crate::text::sanitize::plain;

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

/// The clusters of a [`ChangeSummary`], each with what the change does to it.
#[cfg(feature = "cli")]
pub(crate) type Changed = BTreeMap<ClusterId, Option<String>>;

/// What a change does to each cluster that it touches.
pub(crate) struct ChangeSummary<'r> {
    /// A text such as "passed: `web`: restarts `vip`".
    headline: String,
    /// The clusters that have changed, have something new, or decide the exit status. The worst is first.
    sections: Vec<Section<'r>>,
    /// The findings and entries of settings and unreadable files, which have no cluster.
    problems: Vec<Problem<'r>>,
    entries: Vec<&'r NotChecked>,
}

impl<'r> ChangeSummary<'r> {
    pub(crate) fn new(review: &'r Review, predictions: &'r Predictions, outcome: Outcome) -> Self {
        let mut findings: HashMap<Option<ClusterId>, Vec<Problem<'_>>> = HashMap::default();
        for problem in by_urgency(problems(&review.report)) {
            let clusters = problem.first.clusters();
            for id in clusters {
                findings.entry(Some(*id)).or_default().push(problem.clone());
            }
            if clusters.is_empty() {
                findings.entry(None).or_default().push(problem);
            }
        }
        let mut entries: HashMap<Option<ClusterId>, Vec<&NotChecked>> = HashMap::default();
        for entry in review.unreported() {
            if entry.cause.severity() > Severity::Info || is_gap(entry) {
                entries.entry(entry.cluster).or_default().push(entry);
            }
        }

        let results = review.core_checks();
        let mut sections = Vec::new();
        for results in results.chunk_by(|one, next| one.cluster == next.cluster) {
            let id = results[0].cluster;
            let own = entries.remove(&Some(id)).unwrap_or_default().into_iter();
            let (omissions, own) = own.partition(|entry| is_gap(entry));
            let is_strict = outcome == Outcome::Incomplete && review.main_file(id).gate.strict;
            let section = Section {
                review,
                results: results.to_vec(),
                problems: findings.remove(&Some(id)).unwrap_or_default(),
                entries: own,
                omissions,
                prediction: predictions.get(&id),
                undecided: is_strict
                    .then(|| first_undecided(review, results))
                    .flatten(),
            };
            if section.is_touched() {
                sections.push(section);
            }
        }

        let problems: Vec<_> = values_in_key_order(findings).flatten().collect();
        let entries: Vec<_> = values_in_key_order(entries).flatten().collect();
        sections.stable_sort_by_cached_key(|section| section.news().0);
        Self {
            headline: headline::headline(review, outcome, &results, &sections, &problems, &entries),
            sections,
            problems,
            entries,
        }
    }

    /// Returns the headline as the last line of a report, such as "Passed: `web`: restarts `vip`".
    #[cfg(feature = "cli")]
    pub(crate) fn last_line(&self) -> String {
        // In Markdown, "is incomplete" follows the name of the program.
        let (first, rest) = self.headline.trim_start_matches("is ").split_at(1);
        first.to_uppercase() + &plain(rest)
    }

    #[cfg(feature = "cli")]
    pub(crate) fn clusters(&self) -> Changed {
        let sections = self.sections.iter();
        sections
            .map(|section| (section.results[0].cluster, section.news().1))
            .collect()
    }
}

/// Names the first check of a cluster that was not decided, as in "the quorum check".
fn first_undecided(review: &Review, results: &[CoreResult]) -> Option<String> {
    if let Some(result) = results
        .iter()
        .find(|result| result.outcome.status == Status::NotChecked)
    {
        return Some(format!("the {} check", Words::of(result.check).id));
    }
    let mut entries = review.not_checked.iter();
    let entry =
        entries.find(|entry| entry.cluster == Some(results[0].cluster) && entry.is_undecided())?;
    Some(match entry.cause {
        Cause::Check => first_clause(&entry.message).to_owned(),
        _ => "a rule that has given up".to_owned(),
    })
}

/// Like [`markdown_change`], for any number of clusters.
pub(crate) fn change_summary(
    review: &Review,
    predictions: &Predictions,
    outcome: Outcome,
    out: &mut dyn Write,
) -> io::Result<()> {
    let ChangeSummary {
        headline,
        sections,
        problems,
        entries,
    } = ChangeSummary::new(review, predictions, outcome);
    writeln!(out, "### cib-lint {}", inline(&headline))?;

    let mut others = Vec::new();
    if !problems.is_empty() || !entries.is_empty() {
        writeln!(others, "\n#### Other files")?;
        write_findings(&problems, &entries, None, &mut others)?;
    }
    let expiring = review
        .not_checked
        .iter()
        .filter(|entry| entry.topic == Topic::Expiry);
    labelled(
        "Soon",
        &Vec::from_iter(expiring.map(ToString::to_string)),
        &mut others,
    )?;
    shorten(&mut others, MAX_COMMENT_BYTES / 4);
    write_sections(&sections, MAX_COMMENT_BYTES - others.len(), out)?;
    out.write_all(&others)
}

/// Returns whether the summary lists an entry under "Not checked".
fn is_gap(entry: &NotChecked) -> bool {
    entry.omission().is_some() || entry.is_about_prediction()
}

/// Writes as many sections as fit into `room` bytes, and counts the others. Changed settings get the room that is left.
fn write_sections(
    sections: &[Section<'_>],
    mut room: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut texts = Vec::new();
    for section in sections {
        let mut text = Vec::new();
        section.write(&mut text)?;
        shorten(&mut text, MAX_COMMENT_BYTES / 2);
        if text.len() > room {
            break;
        }
        room -= text.len();
        texts.push(text);
    }

    for (section, text) in sections.iter().zip(&texts) {
        out.write_all(text)?;
        let mut settings = Vec::new();
        if let Some(report) = section.prediction {
            folded_changes(report, &mut settings)?;
        }
        if settings.len() <= room {
            room -= settings.len();
            out.write_all(&settings)?;
        }
    }
    if texts.len() < sections.len() {
        let omitted = count(sections.len() - texts.len(), "more cluster");
        writeln!(
            out,
            "\n{omitted} changed; the text and JSON formats have all findings."
        )?;
    }
    Ok(())
}

/// One cluster.
struct Section<'r> {
    review: &'r Review,
    /// The four core checks.
    results: Vec<CoreResult>,
    problems: Vec<Problem<'r>>,
    /// The cautions about the change, and the input that could not be read.
    entries: Vec<&'r NotChecked>,
    /// The entries about effects that are not predicted.
    omissions: Vec<&'r NotChecked>,
    prediction: Option<&'r DiffReport>,
    /// The check that makes the run incomplete, because of `--strict`.
    undecided: Option<String>,
}

impl Section<'_> {
    fn cluster(&self) -> &ClusterResult {
        self.review.cluster(self.results[0].cluster)
    }

    fn file(&self) -> &str {
        repository_path(&self.review.main_file(self.results[0].cluster).name, None)
    }

    /// Returns what the baseline says about the cluster, if it has it.
    fn past(&self) -> Option<&Past> {
        self.cluster().past.as_ref().filter(|past| past.is_paired)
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
            || self.undecided.is_some()
            || !self.problems.is_empty()
            || !self.entries.is_empty()
            || self
                .cluster()
                .past
                .as_ref()
                .is_some_and(|past| !past.is_paired || past.solved > 0)
            || self.results.iter().any(|result| self.has_changed(result))
    }

    fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        let identity = &self.cluster().identity;
        let mut title = identity.title(self.file());
        if let Some(name) = identity.name() {
            title = format!("{name} ({title})");
        }
        writeln!(out, "\n#### {}", inline(&title))?;
        let entries = [&self.entries[..], &self.omissions].concat();
        write_findings(&self.problems, &entries, Some(self.file()), out)?;
        self.write_checks(out)?;
        let Some(past) = self.past() else {
            return Ok(());
        };

        if past.solved > 0 {
            labelled("Solved", &[count(past.solved, "finding")], out)?;
        }
        self.prediction
            .map_or(Ok(()), |report| report.write_brief(out))
    }

    /// Writes the checks that have another result than before, and names the others that do not pass.
    fn write_checks(&self, out: &mut dyn Write) -> io::Result<()> {
        let mut changed = Vec::new();
        let mut open = Vec::new();
        for result in &self.results {
            let (name, now) = (Words::of(result.check).id, result.outcome.label());
            match self.before(result) {
                Some(before) if self.has_changed(result) => {
                    changed.push(format!("| {name} | {} | **{now}** |", before.label()));
                }
                _ if matches!(
                    result.outcome.status,
                    Status::Passed | Status::NotApplicable
                ) => {}
                _ => open.push(format!("{name} {now}")),
            }
        }

        if !changed.is_empty() {
            writeln!(
                out,
                "\n| check | before | after |\n|---|---|---|\n{}",
                changed.join("\n")
            )?;
        }
        if open.is_empty() {
            return Ok(());
        }
        let label = if self.before(&self.results[0]).is_some() {
            "As before"
        } else {
            "Checks"
        };
        labelled(label, &[prose_list(open, "and")], out)
    }
}

/// Writes the new findings, the cautions, and what was not read or checked. A place in the `main_file` needs only its line.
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
        let mut line = inline(&format!(
            "{}, {place}: {} ({})",
            problem.severity,
            problem.text("; "),
            finding.rule.id
        ));
        if let Some(help) = help_in_one_line(finding) {
            line = format!("{line}. Help: {help}");
        }
        lines.push(line);
    }
    labelled_markup("New", &lines, out)?;

    let (mut cautions, mut unread, mut omitted) = (Vec::new(), Vec::new(), Vec::new());
    for entry in entries {
        let text = entry.message_and_help();
        match (is_gap(entry), entry.position) {
            (true, Some(position)) => omitted.push(format!("line {}: {text}", position.line)),
            (true, None) => omitted.push(text),
            (false, _) if entry.cause == Cause::Regression => cautions.push(text),
            (false, _) => unread.push(entry.to_string()),
        }
    }
    labelled("Caution", &cautions, out)?;
    labelled("Not read", &unread, out)?;
    labelled("Not checked", &omitted, out)
}
