//! Writes a status report for a terminal.

use std::io::{self, Write};

use super::wording::readable_time;
use super::{Event, EventKind, Problem, State, StatusReport, Step};
use crate::text::phrases::{name, short_comma_list};
use crate::text::sanitize::plain;
use crate::text::terminal::{Style, wrap_unbroken};

/// The widest name that has its state on the same line.
const MAX_NAME_WIDTH: usize = 24;
/// The maximum number of names in a shared row.
const MAX_NAMES: usize = 20;

/// Writes the report as text, in lines of at most `width` columns where names and commands allow it.
pub fn text(
    report: &StatusReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut terminal = Terminal { color, width, out };
    if let Some(events) = &report.history {
        terminal.history(events)?;
    }
    let style = if report.has_alarm() {
        Style::Bad
    } else {
        Style::Good
    };
    // Scripts and pagers show the first line alone, so it is not wrapped.
    writeln!(
        terminal.out,
        "{}",
        style.paint(&unquoted(&report.summary), color)
    )?;
    let rows = report.problems.iter().flat_map(|problem| {
        let others = problem
            .consequences
            .iter()
            .map(|it| (&*it.resource, it.state));
        others.chain([(problem.subject(), problem.state)])
    });
    let (mut names, mut states) = (0, 0);
    for (subject, state) in rows {
        names = Some(columns(subject))
            .filter(|it| *it <= MAX_NAME_WIDTH)
            .map_or(names, |it| it.max(names));
        states = states.max(state.label(false).len());
    }
    for problem in &report.problems {
        writeln!(terminal.out)?;
        terminal.problem(problem, (names, states))?;
    }
    writeln!(terminal.out)?;
    terminal.list("Why:      ", &report.placement)?;
    terminal.list("Next:     ", &report.next.messages)?;
    terminal.list("At risk:  ", &report.risks)
}

fn columns(text: &str) -> usize {
    text.chars().count()
}

/// Returns a text without the backticks around single names. Commands keep them.
pub(super) fn unquoted(text: &str) -> String {
    let text = plain(text);
    let parts = text.split('`').enumerate().map(|(at, part)| {
        if at % 2 == 1 && part.contains(' ') {
            format!("`{part}`")
        } else {
            part.to_owned()
        }
    });
    parts.collect()
}

/// Splits a text into words. A command in backticks is one word, so that it can be copied.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    text.split(move |c| {
        is_quoted ^= c == '`';
        c == ' ' && !is_quoted
    })
}

struct Terminal<'o> {
    color: bool,
    width: usize,
    out: &'o mut dyn Write,
}

impl Terminal<'_> {
    /// Writes a wrapped text. `head` is `indent` columns wide, and precedes its first line.
    fn paragraph(&mut self, head: &str, indent: usize, text: &str) -> io::Result<()> {
        let text = unquoted(text);
        let lines = wrap_unbroken(words(&text), self.width.saturating_sub(indent).max(30));
        for (number, line) in lines.iter().enumerate() {
            let head = if number == 0 { head } else { "" };
            writeln!(self.out, "{head:indent$}{line}")?;
        }
        Ok(())
    }

    fn list(&mut self, heading: &str, lines: &[String]) -> io::Result<()> {
        let painted = Style::Strong.paint(heading, self.color);
        for (number, line) in lines.iter().enumerate() {
            self.paragraph(if number == 0 { &painted } else { "" }, heading.len(), line)?;
        }
        Ok(())
    }

    fn problem(&mut self, problem: &Problem, widths: (usize, usize)) -> io::Result<()> {
        let is_alarm = |state| problem.alarm && !matches!(state, State::Unmanaged | State::Stopped);
        let state = (problem.state, is_alarm(problem.state));
        self.row(&name(problem.subject()), state, &problem.message, widths)?;
        if let Some(step) = &problem.step {
            self.step(step, widths.0 + widths.1 + 4)?;
        }
        for (names, first) in problem.consequence_rows() {
            let names = short_comma_list(&names, MAX_NAMES);
            let state = (first.state, is_alarm(first.state));
            self.row(&names, state, &first.message, widths)?;
        }
        Ok(())
    }

    fn row(
        &mut self,
        subject: &str,
        (state, is_alarm): (State, bool),
        message: &str,
        (names, states): (usize, usize),
    ) -> io::Result<()> {
        let is_long = columns(subject) > names;
        if is_long {
            self.paragraph("", 0, subject)?;
        }
        let style = if is_alarm {
            Style::Bad
        } else {
            Style::Doubtful
        };
        let state = style.paint(&format!("{:states$}", state.label(is_alarm)), self.color);
        let head = format!("{:names$}  {state}  ", if is_long { "" } else { subject });
        self.paragraph(&head, names + states + 4, message)
    }

    fn step(&mut self, step: &Step, indent: usize) -> io::Result<()> {
        let advice = unquoted(&step.advice);
        let paint = |command: &str| Style::Strong.paint(&plain(command), self.color);
        let commands: Vec<_> = step.commands.iter().map(|it| paint(it)).collect();
        match &step.commands[..] {
            [] => self.paragraph("", indent, &step.advice)?,
            [only] if indent + columns(&advice) + 2 + columns(only) <= self.width => {
                writeln!(self.out, "{:indent$}{advice}: {}", "", commands[0])?;
            }
            _ => {
                self.paragraph("", indent, &format!("{}:", step.advice))?;
                for command in commands {
                    writeln!(self.out, "{:indent$}  {command}", "")?;
                }
            }
        }
        step.effect
            .iter()
            .try_for_each(|it| self.paragraph("", indent, it))
    }

    fn history(&mut self, events: &[Event]) -> io::Result<()> {
        writeln!(
            self.out,
            "{}",
            Style::Strong.paint("History (UTC)", self.color)
        )?;
        if events.is_empty() {
            writeln!(self.out, "nothing has changed between the scheduler inputs")?;
        }
        let mut last = None;
        for event in events {
            let time = event
                .time
                .as_deref()
                .map_or_else(|| "time not known".to_owned(), readable_time);
            let shown = if last.as_ref() == Some(&time) {
                ""
            } else {
                &time
            };
            let style = match event.kind {
                EventKind::Failure | EventKind::Lost | EventKind::Fenced | EventKind::Quorum => {
                    Style::Bad
                }
                EventKind::Configuration => Style::Doubtful,
                _ => Style::Normal,
            };
            let kind = style.paint(&format!("{:8}", event.kind.label()), self.color);
            self.paragraph(&format!("{shown:19}  {kind}  "), 31, &event.message)?;
            last = Some(time);
        }
        writeln!(
            self.out,
            "\n{}",
            Style::Strong.paint("At the end of this history", self.color)
        )
    }
}
