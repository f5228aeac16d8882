//! The terminal format: errors and warnings with their source lines, the worst first, and then the infos in brief.

mod excerpt;

use std::io::{self, Write};

use cib_model::SourceFile;
use cib_model::internal::StableSort as _;
use cib_rules::{Safety, Severity};
use excerpt::Excerpts;

use super::change::{ChangeSummary, Changed};
use super::closing;
use super::common::core_rows;
use super::common::fix_line::fix_line;
use super::common::fleet;
use super::common::problems::{MAX_LISTED, Problem, by_urgency, entries, merge_similar, problems};
use super::common::result_line::result_line;
use super::common::summary::{profile_notes, suppressed_note};
use crate::linter::review::Review;
use crate::report::ReportedFinding;
use crate::report::hints::{DIFF, UNSAFE_FIXES};
use crate::report::not_checked::{Cause, lines};
use crate::system::terminal::wrap;
use crate::text::sanitize::plain;
use crate::text::terminal::Style;

/// The minimum line width. A narrower terminal wraps the lines itself.
const MIN_WIDTH: usize = 40;

/// The capabilities of the terminal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TerminalOptions {
    /// Whether to use colours.
    pub color: bool,
    /// The line width in columns.
    pub width: usize,
}

/// The form and the extent of the text report.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct TextOptions {
    /// The capabilities of the terminal.
    pub terminal: TerminalOptions,
    /// Whether every finding is shown on its own, and in full.
    pub is_verbose: bool,
    /// Whether only the findings are written.
    pub is_quiet: bool,
    /// Whether stderr has already said why files could not be read.
    pub omits_read_errors: bool,
}

impl From<TerminalOptions> for TextOptions {
    fn from(terminal: TerminalOptions) -> Self {
        Self {
            terminal,
            is_verbose: false,
            is_quiet: false,
            omits_read_errors: false,
        }
    }
}

/// Writes the report for a terminal, the worst first: each cause with its consequences, the number of accepted findings, the
/// results of the core checks, and what else was not checked. `sources` must be in the order of the report's files.
pub fn fancy_review(
    review: &Review,
    sources: &[SourceFile],
    options: TextOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    write_fancy(review, None, sources, options, out)
}

/// Like [`fancy_review`]. With the summary of a change, lists only its clusters, and ends with its headline.
pub(crate) fn write_fancy(
    review: &Review,
    change: Option<&ChangeSummary<'_>>,
    sources: &[SourceFile],
    mut options: TextOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    options.terminal.width = options.terminal.width.max(MIN_WIDTH);
    let problems = if options.is_verbose {
        entries(&review.report)
            .into_iter()
            .map(Problem::new)
            .collect()
    } else {
        merge_similar(problems(&review.report))
    };
    let view = TerminalView {
        problems: by_urgency(problems),
        changed: change.map(ChangeSummary::clusters),
        options,
    };

    if options.is_quiet {
        return view.write_findings(sources, out);
    }
    view.write_clusters(review, out)?;
    view.write_findings(sources, out)?;
    view.write_ending(review, out)?;
    // Scripts and people read this line alone, so it is not wrapped.
    change.map_or(Ok(()), |change| writeln!(out, "{}", change.last_line()))
}

/// A report as the terminal shows it.
struct TerminalView<'r> {
    problems: Vec<Problem<'r>>,
    /// With a baseline, the clusters to list, each with what the change does to it.
    changed: Option<Changed>,
    options: TextOptions,
}

impl TerminalView<'_> {
    /// Writes the notes, the core checks and the result.
    fn write_ending(&self, review: &Review, out: &mut dyn Write) -> io::Result<()> {
        let mut unread = review.unreported();
        unread.retain(|entry| !self.options.omits_read_errors || entry.cause != Cause::Input);
        let mut notes = lines::unread_lines(unread);
        notes.extend(review.regressions().map(ToString::to_string));
        notes.extend(suppressed_note(review));
        notes.extend(profile_notes(review));
        let rows = core_rows::rows(review);
        notes.extend(closing::notes(review, &rows, self.changed.as_ref()));
        for note in &notes {
            writeln!(out, "{}", self.wrap(0, note))?;
        }
        if !notes.is_empty() {
            writeln!(out)?;
        }

        for line in closing::check_lines(
            &rows,
            self.options.terminal.color,
            Some(self.options.terminal.width),
        ) {
            writeln!(out, "{line}")?;
        }
        if !rows.is_empty() {
            writeln!(out)?;
        }
        self.write_result(&result_line(review), out)
    }

    fn write_findings(&self, sources: &[SourceFile], out: &mut dyn Write) -> io::Result<()> {
        let excerpts = Excerpts::new(
            sources,
            self.options.terminal.color,
            self.options.terminal.width,
        );
        let (full, mut brief): (Vec<_>, Vec<_>) =
            self.problems.iter().partition(|it| !self.is_brief(it));
        for problem in full {
            self.write_in_full(problem, &excerpts, out)?;
        }

        brief.stable_sort_by_key(|it| (it.first.file, it.first.finding.primary.span));
        for info in &brief {
            self.write_briefly(info, out)?;
        }
        if !brief.is_empty() {
            writeln!(out)?;
        }
        Ok(())
    }

    fn is_brief(&self, problem: &Problem<'_>) -> bool {
        problem.severity == Severity::Info && !self.options.is_verbose
    }

    fn write_in_full(
        &self,
        problem: &Problem<'_>,
        excerpts: &Excerpts<'_>,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let finding = problem.first.finding;
        let label = format!("{}[{}]", problem.severity, finding.rule.id);
        let is_fixable = offered_fix(problem).is_some();
        let mark = if is_fixable { " [*]" } else { "" };
        let text = self.wrap(0, &format!("{label}:{mark} {}", problem.message()));
        writeln!(
            out,
            "{}",
            text.replacen(&label, &self.paint(problem.severity, &label), 1)
        )?;

        for line in excerpts.draw(problem.first.file, finding) {
            writeln!(out, "{line}")?;
        }

        for (label, note) in problem.notes() {
            writeln!(out, "{}", self.wrap(2, &format!("{label}: {note}")))?;
        }
        self.write_advice(finding, out)?;

        let suggestions = problem
            .members()
            .take(MAX_LISTED)
            .filter_map(|entry| entry.finding.suggestion.as_ref());
        let mut steps: Vec<_> = suggestions
            .map(|suggestion| (suggestion.command.as_deref(), suggestion.effect_summary()))
            .collect();
        steps.dedup();
        // An effect without a command would seem to belong to the command before it.
        steps.stable_sort_by_key(|(command, _)| command.is_some());

        for (command, effect) in steps {
            // Without a command, the effect is that of following the help.
            let label = if command.is_some() {
                "effect:"
            } else {
                "note: this change"
            };
            if let Some(command) = command {
                // A command is never wrapped, so that it can be copied.
                writeln!(out, "  run: {}", plain(command))?;
            }
            if let Some(effect) = effect {
                writeln!(out, "{}", self.wrap(2, &format!("{label} {effect}")))?;
            }
        }

        if !is_fixable && let Some(fix) = fix_line(finding) {
            writeln!(out, "{}", self.wrap(2, &format!("fix: {fix}")))?;
        }
        writeln!(out)
    }

    /// Writes the place, the message and the rule.
    fn write_briefly(&self, problem: &Problem<'_>, out: &mut dyn Write) -> io::Result<()> {
        let finding = problem.first.finding;
        let label = problem.severity.name();
        let text = format!(
            "{label}: {}:{}: {}{} [{}]",
            problem.first.file_name,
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
        let mut rows = fleet::rows_with_ids(review);
        let all = rows.len();
        if let Some(changed) = &self.changed {
            rows.retain(|(id, _)| changed.contains_key(id));
        }
        match rows.len() {
            0 => return Ok(()),
            listed if listed == all => writeln!(out, "{all} clusters, worst first")?,
            listed => writeln!(
                out,
                "{listed} of {all} clusters, worst first; the others are as before"
            )?,
        }

        for (id, [name, file, release, fencing, findings, first]) in rows {
            let news = self
                .changed
                .as_ref()
                .and_then(|changed| changed[&id].clone());
            let first = news.unwrap_or(first);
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

    /// Writes the result, and how to preview the fixes.
    fn write_result(&self, line: &str, out: &mut dyn Write) -> io::Result<()> {
        writeln!(out, "{}", self.wrap(0, line))?;

        let fixes: Vec<_> = self.problems.iter().filter_map(offered_fix).collect();
        let subject = match fixes.len() {
            0 => return Ok(()),
            1 => "1 finding has".to_owned(),
            number => format!("{number} findings have"),
        };
        let flags = if fixes.contains(&Safety::Unsafe) {
            format!("--{DIFF} --{UNSAFE_FIXES}")
        } else {
            format!("--{DIFF}")
        };
        let advice = format!("{subject} a fix [*]. Preview with `{flags}`, which changes nothing.");
        writeln!(out, "{}", self.wrap(0, &advice))
    }

    fn write_advice(&self, finding: &ReportedFinding, out: &mut dyn Write) -> io::Result<()> {
        let Some(list) = finding.advice_list() else {
            // The advice of a rule can have further lines.
            let mut lines = finding.advice().unwrap_or_default().lines();
            if let Some(line) = lines.next() {
                writeln!(out, "{}", self.wrap(2, &format!("help: {line}")))?;
            }
            return lines.try_for_each(|line| writeln!(out, "    {}", plain(line)));
        };

        let heading = format!("help: {}", list.introduction.unwrap_or_default());
        writeln!(out, "{}", self.wrap(2, heading.trim_end()))?;
        for (number, step) in (1..).zip(list.steps) {
            let label = format!("    {number}. ");
            let text = wrap(&plain(step), label.len(), self.options.terminal.width);
            writeln!(out, "{label}{text}")?;
        }
        match list.remark {
            Some(remark) => writeln!(out, "{}", self.wrap(4, remark)),
            None => Ok(()),
        }
    }

    /// Sanitizes and wraps a text, with a hanging indent.
    fn wrap(&self, indent: usize, text: &str) -> String {
        " ".repeat(indent) + &wrap(&plain(text), indent + 2, self.options.terminal.width)
    }

    fn paint(&self, severity: Severity, text: &str) -> String {
        let style = match severity {
            Severity::Error => Style::Bad,
            Severity::Warning => Style::Doubtful,
            Severity::Info => Style::Strong,
        };
        style.paint(text, self.options.terminal.color)
    }
}

/// Returns the safety of the fix that `--fix` would apply for an error or warning. The fixes of infos are not tried.
fn offered_fix(problem: &Problem<'_>) -> Option<Safety> {
    let mut safeties = Vec::new();
    for entry in problem.members() {
        if entry.finding.severity > Severity::Info && !entry.finding.is_fix_unverified {
            safeties.extend(entry.finding.fix.as_ref().map(|fix| fix.safety));
        }
    }
    [Safety::Unsafe, Safety::Safe]
        .into_iter()
        .find(|safety| safeties.contains(safety))
}
