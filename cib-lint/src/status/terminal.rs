//! Writes a status report for a terminal.

use std::io::{self, Write};

use super::history::MAX_DETAILED;
use super::wording::readable_time;
use super::{Incident, Problem, State, StatusReport, Step, Verdict};
use crate::text::phrases::{name, short_comma_list, unquoted};
use crate::text::sanitize::plain;
use crate::text::terminal::{Page, Style, pad, visible_width, words_and_code, wrap_unbroken};

/// The widest name that has its state on the same line.
const MAX_NAME_WIDTH: usize = 24;
/// The maximum number of names in a shared row.
const MAX_NAMES: usize = 20;
/// The column of the texts beside "Why:", "Next:" and "At risk:".
const LIST_COLUMN: usize = 10;

/// Writes the report as text, in lines of at most `width` columns where names and commands allow it.
pub fn text(
    report: &StatusReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut page = Page::new(color, width);
    if report.history.is_some() {
        add_history(&mut page, report);
    }
    let style = if report.has_alarm() {
        Style::Bad
    } else if Verdict::of(Ok(report)) == Verdict::Ok {
        Style::Good
    } else {
        Style::Doubtful
    };
    // Scripts and pagers show the first line alone, so it is not wrapped.
    page.line(0, &unquoted(&report.headline()), style);
    let problems = report.blocks();
    let rows = problems.iter().flat_map(|problem| {
        let others = problem
            .consequence_rows()
            .map(|(names, first)| (short_comma_list(&names, MAX_NAMES), first.state));
        others.chain([(problem.subject().to_owned(), problem.state)])
    });

    let mut names = 0;
    let mut states = 0;
    for (subject, state) in rows {
        let width = subject.chars().count();
        if width <= MAX_NAME_WIDTH {
            names = names.max(width);
        }
        states = states.max(state.label(false).len());
    }

    for problem in &problems {
        page.blank_line();
        add_problem(&mut page, problem, (names, states));
    }

    page.blank_line();
    for (heading, lines) in report.lists() {
        let mut label = page.paint(&pad(&format!("{heading}:"), LIST_COLUMN), Style::Strong);
        for line in lines {
            add_row(&mut page, &std::mem::take(&mut label), LIST_COLUMN, line);
        }
    }
    page.write(out)
}

/// Adds a label, and a wrapped text that starts at `column`. A command in backticks is not broken, so that it can be copied.
fn add_row(page: &mut Page, label: &str, column: usize, text: &str) {
    let width = page.width.saturating_sub(column).max(30);
    let lines = wrap_unbroken(words_and_code(&unquoted(text)), width);
    page.lines(&pad(label, column), column, &lines, Style::Normal);
}

fn add_problem(page: &mut Page, problem: &Problem, (names, states): (usize, usize)) {
    let column = names + states + 4;
    let add_state = |page: &mut Page, mut subject: &str, state: State, message: &str| {
        if visible_width(subject) > names {
            add_row(page, "", 0, std::mem::take(&mut subject));
        }
        let is_alarm = problem.alarm && !matches!(state, State::Unmanaged | State::Stopped);
        let style = if is_alarm {
            Style::Bad
        } else {
            Style::Doubtful
        };
        let state = page.paint(&pad(&problem.label(state, is_alarm), states), style);
        add_row(
            page,
            &format!("{subject:names$}  {state}  "),
            column,
            message,
        );
    };
    add_state(
        page,
        &name(problem.subject()),
        problem.state,
        &problem.message,
    );

    for line in &problem.log {
        add_row(page, "", column, &format!("log: {}", line.describe()));
    }

    if let Some(step) = &problem.step {
        add_step(page, step, column);
    }

    for (subjects, first) in problem.consequence_rows() {
        let subjects = short_comma_list(&subjects, MAX_NAMES);
        add_state(page, &subjects, first.state, &first.message);
    }
}

fn add_step(page: &mut Page, step: &Step, column: usize) {
    let advice = unquoted(&step.advice);
    match &step.commands[..] {
        [] => add_row(page, "", column, &step.advice),
        [only] if column + visible_width(&advice) + 2 + only.chars().count() <= page.width => {
            let command = page.paint(&plain(only), Style::Strong);
            page.line(column, &format!("{advice}: {command}"), Style::Normal);
        }
        commands => {
            add_row(page, "", column, &format!("{}:", step.advice));
            for command in commands {
                page.line(column + 2, &plain(command), Style::Strong);
            }
        }
    }
    if let Some(effect) = &step.effect {
        add_row(page, "", column, effect);
    }
}

fn add_history(page: &mut Page, report: &StatusReport) {
    const COLUMN: usize = 21;
    let add_summary = |page: &mut Page, incident: &Incident| {
        let time = incident
            .headline_time()
            .map_or_else(|| "time not known".to_owned(), readable_time);
        add_row(
            page,
            &page.paint(&time, Style::Strong),
            COLUMN,
            &incident.summary,
        );
    };
    let incidents = &report.incidents;
    page.line(0, "History (UTC)", Style::Strong);
    if incidents.is_empty() {
        page.line(0, "the scheduler inputs show no incident", Style::Normal);
    }
    let has_overview = incidents.len() > 2;
    if has_overview {
        for incident in incidents {
            add_summary(page, incident);
        }
    }
    let skipped = if report.is_verbose {
        0
    } else {
        incidents.len().saturating_sub(MAX_DETAILED)
    };
    if skipped > 0 {
        page.blank_line();
        page.paragraph(
            &format!("The last {MAX_DETAILED} in detail; for others, add --until or --verbose."),
            Style::Faint,
        );
    }

    for incident in &incidents[skipped..] {
        if incident.rows.is_empty() && has_overview {
            continue;
        }
        page.blank_line();
        add_summary(page, incident);
        for row in &incident.rows {
            add_row(page, &format!("  {}", row.label), 12, &row.text);
        }
    }

    page.blank_line();
    page.line(0, "At the end of this history", Style::Strong);
}
