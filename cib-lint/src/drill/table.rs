//! The drill report as a terminal table, with one row for each event.

pub(super) mod rows;

use std::io::{self, Write};

use rows::{Row, Rows};

use super::describe::members::legend;
use super::{DrillReport, NodeScores, NotFenced, PlayedEvent, Role};
use crate::text::phrases::{line, name, short_list};
use crate::text::terminal::{Style, wrap};

/// The minimum table width. A narrower table would split words.
const MIN_WIDTH: usize = 60;
/// The maximum table width. Longer lines are hard to follow.
const MAX_WIDTH: usize = 140;
/// The number of spaces between two columns.
const GAP: usize = 2;

/// The maximum number of nodes to list. The rest is counted.
const MAX_NODES: usize = 5;
const INFINITY: i32 = 1_000_000;
const MINUS_INFINITY: i32 = -INFINITY;

/// The heading above the rows for service failures.
pub(super) const FAILURES_HEADING: &str =
    "If a service fails and cannot start again on the same node:";
const STANDBY: &str = "`X returns` continues from `X fails`. Standby moves the same services as a node failure, unless it has its own row. The row of a group is for the failure of any member. A fence device has a row only if it stays stopped or affects a service.";
const BALANCE: &str = "Without stickiness, Pacemaker moves resources to even out their number on the nodes; fence devices count too. ";
const ASSUMED_SCORES: &str =
    "If the agents set the promotion scores 10 (promoted) and 5 (unpromoted):";
const DEFAULT_SCORES: &str = "With the default promotion scores of DRBD:";
const ASSUMED: &str = "the cluster keeps quorum, and replicas are in sync.";

/// Writes the report as a table for a terminal with `width` columns.
///
/// Colours only repeat information that is in the text.
pub fn table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let width = width.clamp(MIN_WIDTH, MAX_WIDTH);
    writeln!(out, "{}\n", Style::Strong.paint(&title(report), color))?;
    let rows = rows::all(report);
    write(&rows, color, width, out)?;
    writeln!(out)?;
    for line in legend(report, &rows).iter().flat_map(|it| wrap(it, width)) {
        writeln!(out, "{line}")?;
    }
    for line in wrap(&assumptions_note(report), width) {
        writeln!(out, "{}", Style::Faint.paint(&line, color))?;
    }
    Ok(())
}

pub(super) fn title(report: &DrillReport) -> String {
    match &report.cluster {
        Some(cluster) => format!("Fire drill of the cluster {}", name(cluster)),
        None => "Fire drill of the cluster".to_owned(),
    }
}

/// Returns the footnote with the initial state and the assumptions of the simulation.
pub(super) fn assumptions_note(report: &DrillReport) -> String {
    let has_events = report.events.len() > 1 && report.doubt.is_none() && !report.runs_nothing();
    let begins = match report.nodes.first() {
        Some(node) if has_events => {
            let from = if report.found.is_empty() {
                "the first row"
            } else {
                "the row `soon`"
            };
            format!(
                "Each failure starts from {from}. {STANDBY} `--event '{} fails'` shows the reasons. ",
                name(node)
            )
        }
        _ => String::new(),
    };
    let mut events = report.events.iter();
    let fencing = if events.any(|event| event.not_fenced.is_some()) {
        ""
    } else {
        "fencing works, "
    };
    let is_stuck = |event: &PlayedEvent| event.not_fenced == Some(NotFenced::Impossible);
    let why = if has_events && report.events.iter().any(is_stuck) {
        "`cib-lint fencing` shows why nothing can fence a node. "
    } else {
        ""
    };
    let how = if report.runs_nothing() {
        "For the whole drill, set `stonith-enabled=false` in a copy of the file. "
    } else {
        ""
    };
    let is_service = |name: &String| report.service(name).is_some_and(|it| !it.is_fence_device);
    let mut unforced = report
        .events
        .iter()
        .flat_map(|it| &it.assumed_outcome().unforced);
    let balance = if unforced.any(is_service) {
        BALANCE
    } else {
        ""
    };
    format!("{begins}{balance}{why}{how}Assumed: {fencing}{ASSUMED}")
}

/// Writes only the rows of the events.
pub fn event_table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let events: Vec<_> = report.events.iter().collect();
    let rows = rows::for_events(report, &events);
    write(&rows, color, width.clamp(MIN_WIDTH, MAX_WIDTH), out)
}

/// Writes the scores that decide where resources run.
pub fn scores_table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let width = width.clamp(MIN_WIDTH, MAX_WIDTH);
    let open = report.events.first().filter(|it| !it.possible.is_empty());
    if let Some(event) = open.filter(|_| !report.scores.is_empty()) {
        let scores = if event.likely_outcome().is_default {
            DEFAULT_SCORES
        } else {
            ASSUMED_SCORES
        };
        writeln!(out, "{}\n", wrap(scores, width).join("\n"))?;
    }
    for (at, scores) in report.scores.iter().enumerate() {
        if at > 0 {
            writeln!(out)?;
        }
        let resource = name(&scores.resource);
        if let Some(reason) = &scores.reason {
            let message = format!(
                "Why {resource} runs where it does is not known, because {}",
                line(reason)
            );
            writeln!(out, "{}", Style::Doubtful.paint(&message, color))?;
            continue;
        }
        let heading = if scores.is_down {
            format!("{resource} stays down")
        } else {
            format!("{resource} {}", describe_placement(&scores.nodes))
        };
        writeln!(out, "{}", Style::Strong.paint(&heading, color))?;
        let rows = score_rows(&scores.nodes);
        write_rows(
            &rows,
            first_column_width(rows.iter(), width),
            color,
            width,
            out,
        )?;
    }
    Ok(())
}

/// Returns the score rows. Nodes with the same role, score and reasons share a row.
fn score_rows(nodes: &[NodeScores]) -> Vec<Row> {
    let mut alike: Vec<(Vec<String>, Option<Role>, Vec<String>)> = Vec::new();
    for node in nodes {
        let reasons = explain_score(node);
        let mut known = alike.iter_mut();
        match known.find(|(known, role, _)| *known == reasons && *role == node.role) {
            Some((.., names)) => names.push(node.node.clone()),
            None => alike.push((reasons, node.role, vec![node.node.clone()])),
        }
    }
    let rows = alike.into_iter().map(|(reasons, _, names)| Row {
        label: short_list(&names, MAX_NODES),
        outcome: reasons.into_iter().map(|it| (it, Style::Normal)).collect(),
    });
    rows.collect()
}

/// Returns a phrase such as "is promoted on web1, and runs on web2".
fn describe_placement(nodes: &[NodeScores]) -> String {
    let with = |is: fn(Role) -> bool| {
        let there = nodes.iter().filter(|node| node.role.is_some_and(is));
        there.map(|node| node.node.clone()).collect::<Vec<_>>()
    };
    let promoted = with(|role| role == Role::Promoted);
    let others = with(|role| role != Role::Promoted);
    match (&promoted[..], &others[..]) {
        ([], []) => "runs nowhere".to_owned(),
        ([], others) => format!("runs on {}", short_list(others, MAX_NODES)),
        (promoted, []) => format!("is promoted on {}", short_list(promoted, MAX_NODES)),
        (promoted, others) => format!(
            "is promoted on {}, and runs on {}",
            short_list(promoted, MAX_NODES),
            short_list(others, MAX_NODES)
        ),
    }
}

/// Returns the score of a node and its components. An infinite score hides the finite components.
fn explain_score(node: &NodeScores) -> Vec<String> {
    let is_infinite = |score: i32| score.abs() >= INFINITY;
    let parts = node.parts.iter();
    let parts =
        parts.filter(|(_, score)| !is_infinite(node.score) || is_infinite(*score) || *score == 0);
    let parts: Vec<_> = parts.collect();
    let score = format_score(node.score);
    if parts.is_empty() {
        return vec![score];
    }
    let is_sum = parts
        .iter()
        .any(|(_, part)| ![0, node.score].contains(part));
    if !is_sum {
        let parts = parts.iter().map(|(words, _)| line(words));
        return vec![format!("{score}: {}", parts.collect::<Vec<_>>().join("; "))];
    }
    let parts = parts.iter().map(|(words, part)| match part {
        0 => line(words),
        1.. => format!("+{}: {}", format_score(*part), line(words)),
        _ => format!("{}: {}", format_score(*part), line(words)),
    });
    std::iter::once(score).chain(parts).collect()
}

/// Formats a score, with `INFINITY` and `-INFINITY` by name.
fn format_score(score: i32) -> String {
    match score {
        INFINITY.. => "INFINITY".to_owned(),
        ..=MINUS_INFINITY => "-INFINITY".to_owned(),
        _ => score.to_string(),
    }
}

/// Writes the table, with a heading above the rows for service failures.
fn write(rows: &Rows, color: bool, width: usize, out: &mut dyn Write) -> io::Result<()> {
    let all = rows.cluster_rows.iter().chain(&rows.service_rows);
    let first = first_column_width(all, width);
    write_rows(&rows.cluster_rows, first, color, width, out)?;
    if rows.service_rows.is_empty() {
        return Ok(());
    }
    if !rows.cluster_rows.is_empty() {
        writeln!(out)?;
    }
    writeln!(out, "{FAILURES_HEADING}\n")?;
    write_rows(&rows.service_rows, first, color, width, out)
}

fn first_column_width<'r>(rows: impl Iterator<Item = &'r Row>, width: usize) -> usize {
    let widths = rows.map(|row| row.label.chars().count());
    widths
        .filter(|it| *it <= width * 2 / 5)
        .max()
        .unwrap_or(GAP)
}

/// Writes rows in two columns. A label that is too long for the first column gets its own line.
fn write_rows(
    rows: &[Row],
    first: usize,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let second = width.saturating_sub(first + GAP);
    for row in rows {
        let mut label = &*row.label;
        if label.chars().count() > first || row.outcome.is_empty() {
            for line in wrap(std::mem::take(&mut label), width) {
                writeln!(out, "{}", Style::Strong.paint(&line, color))?;
            }
        }
        for (text, style) in &row.outcome {
            // Indent the continuation lines of a list item.
            let indent = if text.starts_with("- ") { GAP } else { 0 };
            for (at, line) in wrap(text, second - indent).iter().enumerate() {
                let label = std::mem::take(&mut label);
                let missing = first + GAP - label.chars().count() + if at > 0 { indent } else { 0 };
                let (label, line) = (Style::Strong.paint(label, color), style.paint(line, color));
                writeln!(out, "{label}{:missing$}{line}", "")?;
            }
        }
    }
    Ok(())
}
