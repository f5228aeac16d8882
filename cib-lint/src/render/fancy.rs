//! The terminal format: errors and warnings with their source lines, the worst first, and then the infos in brief.

mod excerpt;

use std::io::{self, Write};

use cib_model::SourceFile;
use cib_rules::Severity;
use excerpt::Excerpts;

use super::closing::{self, Line};
use super::common::fleet;
use super::common::problems::{MAX_LISTED, Problem, by_urgency, entries, merge_similar, problems};
use super::common::summary::{Totals, profile_notes, suppressed_note};
use crate::linter::suppress::review::{Origin, Review};
use crate::report::core_checks::Status;
use crate::report::not_checked::lines;
use crate::report::{Report, ReportedFix, hints};
use crate::text::sanitize::plain;
use crate::text::terminal::{Style, words_and_code, wrap_unbroken};

/// The minimum line width. A narrower terminal wraps the lines itself.
const MIN_WIDTH: usize = 40;

/// The capabilities of the terminal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[doc(alias = "Look")]
pub struct TerminalOptions {
    /// Whether to use colours.
    pub color: bool,
    /// The line width in columns.
    pub width: usize,
}

/// Writes the findings, the worst first, and a summary. `sources` must be in the order of the report's files.
pub fn fancy(
    report: &Report,
    sources: &[SourceFile],
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    let view = TerminalView::new(report, &[], look, false);
    view.write_findings(sources, out)?;
    view.write_summary(&view.totals.in_report(report), Vec::new(), out)
}

/// Writes the open findings like [`fancy`], each cause with its consequences, the number of accepted findings, the
/// results of the core checks, and what else was not checked.
pub fn fancy_review(
    review: &Review,
    sources: &[SourceFile],
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    TerminalView::new(&review.report, &review.origins, look, false).write(review, sources, out)
}

/// A report as the terminal shows it.
pub(crate) struct TerminalView<'r> {
    report: &'r Report,
    problems: Vec<Problem<'r>>,
    totals: Totals,
    look: TerminalOptions,
    /// Whether every finding is shown on its own, and in full.
    is_verbose: bool,
}

impl<'r> TerminalView<'r> {
    pub(crate) fn new(
        report: &'r Report,
        origins: &'r [Origin],
        mut look: TerminalOptions,
        is_verbose: bool,
    ) -> Self {
        look.width = look.width.max(MIN_WIDTH);
        let problems = if is_verbose {
            entries(report, origins)
                .into_iter()
                .map(Problem::new)
                .collect()
        } else {
            problems(report, origins)
        };
        Self {
            report,
            totals: Totals::of(&problems),
            problems: by_urgency(if is_verbose {
                problems
            } else {
                merge_similar(problems)
            }),
            look,
            is_verbose,
        }
    }

    /// Writes the findings and the summary.
    pub(crate) fn write(
        &self,
        review: &Review,
        sources: &[SourceFile],
        out: &mut dyn Write,
    ) -> io::Result<()> {
        self.write_clusters(review, out)?;
        self.write_findings(sources, out)?;
        let mut notes = lines::unread_lines(review.unreported());
        notes.extend(suppressed_note(review));
        notes.extend(profile_notes(review));
        self.write_summary(&self.totals.verdict(review), notes, out)?;
        self.write_closing_lines(&closing::lines(review), out)
    }

    pub(crate) fn write_findings(
        &self,
        sources: &[SourceFile],
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let excerpts = Excerpts::new(sources, self.look.color, self.look.width);
        let (full, mut brief): (Vec<_>, Vec<_>) =
            self.problems.iter().partition(|it| !self.is_brief(it));
        for problem in full {
            self.write_in_full(problem, &excerpts, out)?;
        }

        brief.sort_by_key(|it| (it.first.file, it.first.finding.primary.span));
        for infos in brief.chunk_by(|a, b| a.first.file == b.first.file) {
            if self.report.files.len() > 1 {
                writeln!(out, "{}:", plain(infos[0].first.file_name))?;
            }
            infos
                .iter()
                .try_for_each(|it| self.write_briefly(it, out))?;
            writeln!(out)?;
        }
        Ok(())
    }

    fn is_brief(&self, problem: &Problem<'_>) -> bool {
        problem.severity == Severity::Info && !self.is_verbose
    }

    fn write_in_full(
        &self,
        problem: &Problem<'_>,
        excerpts: &Excerpts<'_>,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let finding = problem.first.finding;
        let label = format!("{}[{}]", problem.severity, finding.rule.id);
        let text = self.wrap(0, &format!("{label}: {}", problem.message()));
        writeln!(
            out,
            "{}",
            text.replacen(&label, &self.paint(problem.severity, &label), 1)
        )?;

        for line in excerpts.draw(problem.first.file, finding) {
            writeln!(out, "{line}")?;
        }

        // A report without its review has no suggestions. A command is then a further line of the help.
        let mut lines = problem.first.advice().unwrap_or_default().lines();
        let help = lines.next().map(|line| ("help", line.to_owned()));
        for (label, note) in problem.notes().into_iter().chain(help) {
            writeln!(out, "{}", self.wrap(2, &format!("{label}: {note}")))?;
        }
        for line in lines {
            writeln!(out, "    {}", plain(line))?;
        }

        let suggestions = problem
            .members()
            .take(MAX_LISTED)
            .filter_map(|entry| entry.suggestion);
        let mut steps: Vec<_> = suggestions
            .map(|suggestion| (suggestion.command.as_deref(), suggestion.effect_summary()))
            .collect();
        steps.dedup();
        // An effect without a command would seem to belong to the command before it.
        steps.sort_by_key(|(command, _)| command.is_some());

        for (command, effect) in steps {
            if let Some(command) = command {
                // A command is never wrapped, so that it can be copied.
                writeln!(out, "  run: {}", plain(command))?;
            }
            if let Some(effect) = effect {
                writeln!(out, "{}", self.wrap(2, &format!("effect: {effect}")))?;
            }
        }

        if let Some(ReportedFix { title, safety, .. }) = &finding.fix {
            writeln!(out, "{}", self.wrap(2, &format!("fix: {title} ({safety})")))?;
        }
        writeln!(out)
    }

    /// Writes the line number, the message and the rule.
    fn write_briefly(&self, problem: &Problem<'_>, out: &mut dyn Write) -> io::Result<()> {
        let finding = problem.first.finding;
        let label = problem.severity.name();
        let text = format!(
            "{label}: line {}: {}{} [{}]",
            finding.primary.start.line,
            problem.message(),
            problem.remainder(),
            finding.rule.id
        );
        writeln!(
            out,
            "{}",
            self.wrap(0, &text)
                .replacen(label, &self.paint(problem.severity, label), 1)
        )
    }

    fn write_clusters(&self, review: &Review, out: &mut dyn Write) -> io::Result<()> {
        let rows = fleet::rows(review);
        if rows.is_empty() {
            return Ok(());
        }

        writeln!(out, "{} clusters, worst first", rows.len())?;
        for [name, file, release, fencing, findings, first] in rows {
            writeln!(
                out,
                "{}",
                self.wrap(
                    2,
                    &format!("{name} ({file}): {findings}; release {release}; fencing: {fencing}")
                )
            )?;
            if !first.is_empty() {
                writeln!(out, "{}", self.wrap(6, &first))?;
            }
        }
        writeln!(out)
    }

    fn write_summary(
        &self,
        verdict: &str,
        mut notes: Vec<String>,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        if self.report.files.is_empty() {
            return Ok(());
        }

        if let [first, _, ..] = &self.problems[..]
            && first.severity > Severity::Info
        {
            let line = first.first.finding.primary.start.line;
            let place = match self.report.files.len() {
                1 => format!("line {line}"),
                _ => format!("{}:{line}", first.first.file_name),
            };
            notes.insert(0, format!("fix first: {place}: {}", first.message()));
        }
        let findings = self.report.findings().count();
        if self.problems.iter().filter(|it| !self.is_brief(it)).count() < findings {
            notes.push(hints::verbose());
        }
        notes.extend(hints::fixable(self.report));
        notes.extend(
            self.problems
                .first()
                .map(|it| hints::explain(it.first.finding.rule)),
        );

        for note in &notes {
            writeln!(out, "{}", self.wrap(0, note))?;
        }

        if !notes.is_empty() {
            writeln!(out)?;
        }
        writeln!(out, "{}", self.wrap(0, verdict))
    }

    /// Writes a table with the labels on the left.
    fn write_closing_lines(&self, lines: &[Line], out: &mut dyn Write) -> io::Result<()> {
        let label_width = lines
            .iter()
            .map(|line| line.label.len())
            .max()
            .unwrap_or_default();
        let indent = " ".repeat(label_width + 4);

        for Line {
            status,
            label,
            text,
        } in lines
        {
            let style = match status {
                Status::Failed => Style::Bad,
                Status::Passed => Style::Good,
                Status::NotChecked => Style::Doubtful,
                Status::NotApplicable | Status::NotSelected => Style::Faint,
            };
            let label = style.paint(&format!("{label:label_width$}"), self.look.color);
            let text = wrap_unbroken(words_and_code(&plain(text)), self.look.width - indent.len());
            writeln!(out, "  {label}  {}", text.join(&format!("\n{indent}")))?;
        }
        Ok(())
    }

    /// Sanitizes and wraps a text, with a hanging indent. Text in backticks is not broken, because it may be a command.
    fn wrap(&self, indent: usize, text: &str) -> String {
        let lines = wrap_unbroken(words_and_code(&plain(text)), self.look.width - indent - 2);
        let indent = " ".repeat(indent);
        format!("{indent}{}", lines.join(&format!("\n{indent}  ")))
    }

    fn paint(&self, severity: Severity, text: &str) -> String {
        let style = match severity {
            Severity::Error => Style::Bad,
            Severity::Warning => Style::Doubtful,
            Severity::Info => Style::Strong,
        };
        style.paint(text, self.look.color)
    }
}
