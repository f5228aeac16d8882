//! The report for a terminal: one row for each event.

pub(super) mod rows;

use std::io::{self, Write};

use rows::{Row, Rows};

use super::describe::members::legend;
use super::{DrillReport, NodeScores, NotFenced, PlayedEvent, Role};
use crate::text::phrases::{line, name, short_list};
use crate::text::terminal::{Style, wrap};

/// In fewer columns than this words would be torn apart.
const NARROWEST: usize = 60;
/// In more the eye loses the line.
const WIDEST: usize = 140;
/// What is between two columns.
const GAP: usize = 2;

/// More nodes are counted.
const MOST_NODES: usize = 5;
const INFINITY: i32 = 1_000_000;
const MINUS_INFINITY: i32 = -INFINITY;

/// What stands above the rows for services.
pub(super) const FAILURES: &str = "If a service fails and cannot start again on the same node:";
const STANDBY: &str = "`X returns` continues from `X fails`. Standby moves the same services as a node failure, unless it has its own row. The row of a group is for the failure of any member. A fence device has a row only if it stays stopped or affects a service.";
const BALANCE: &str = "Without stickiness, Pacemaker moves resources to even out their number on the nodes; fence devices count too. ";
const ASSUMED_SCORES: &str =
    "If the agents set the promotion scores 10 (promoted) and 5 (unpromoted):";
const DEFAULT_SCORES: &str = "With the default promotion scores of DRBD:";
const ASSUMED: &str = "the cluster keeps quorum, and replicas are in sync.";

/// Writes the report as a table for a terminal of that many columns.
///
/// Colours only repeat what the text says.
pub fn table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let width = width.clamp(NARROWEST, WIDEST);
    writeln!(out, "{}\n", Style::Strong.paint(&title(report), color))?;
    let rows = rows::all(report);
    write(&rows, color, width, out)?;
    writeln!(out)?;
    for line in legend(report, &rows).iter().flat_map(|it| wrap(it, width)) {
        writeln!(out, "{line}")?;
    }
    for line in wrap(&assumed(report), width) {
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

/// What each row begins with, and what has to be true for the rows to be.
pub(super) fn assumed(report: &DrillReport) -> String {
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
    let mut unforced = report.events.iter().flat_map(|it| &it.assumed().unforced);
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
    let rows = rows::of(report, &events);
    write(&rows, color, width.clamp(NARROWEST, WIDEST), out)
}

/// Writes the scores that decide where resources run.
pub fn scores_table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let width = width.clamp(NARROWEST, WIDEST);
    let open = report.events.first().filter(|it| !it.possible.is_empty());
    if let Some(event) = open.filter(|_| !report.scores.is_empty()) {
        let scores = if event.likely().is_default {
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
            let says = format!(
                "Why {resource} runs where it does is not known, because {}",
                line(reason)
            );
            writeln!(out, "{}", Style::Doubtful.paint(&says, color))?;
            continue;
        }
        let heading = if scores.is_down {
            format!("{resource} stays down")
        } else {
            format!("{resource} {}", runs(&scores.nodes))
        };
        writeln!(out, "{}", Style::Strong.paint(&heading, color))?;
        let rows = of_scores(&scores.nodes);
        write_rows(&rows, first_column(rows.iter(), width), color, width, out)?;
    }
    Ok(())
}

/// A row for the nodes with the same score for the same reasons.
fn of_scores(nodes: &[NodeScores]) -> Vec<Row> {
    let mut alike: Vec<(Vec<String>, Option<Role>, Vec<String>)> = Vec::new();
    for node in nodes {
        let because = because(node);
        let mut known = alike.iter_mut();
        match known.find(|(known, role, _)| *known == because && *role == node.role) {
            Some((.., names)) => names.push(node.node.clone()),
            None => alike.push((because, node.role, vec![node.node.clone()])),
        }
    }
    let rows = alike.into_iter().map(|(because, _, names)| Row {
        what: short_list(&names, MOST_NODES),
        follows: because.into_iter().map(|it| (it, Style::Normal)).collect(),
    });
    rows.collect()
}

/// "runs on web2, promoted on web1"
fn runs(nodes: &[NodeScores]) -> String {
    let with = |is: fn(Role) -> bool| {
        let there = nodes.iter().filter(|node| node.role.is_some_and(is));
        there.map(|node| node.node.clone()).collect::<Vec<_>>()
    };
    let promoted = with(|role| role == Role::Promoted);
    let others = with(|role| role != Role::Promoted);
    match (&promoted[..], &others[..]) {
        ([], []) => "runs nowhere".to_owned(),
        ([], others) => format!("runs on {}", short_list(others, MOST_NODES)),
        (promoted, []) => format!("is promoted on {}", short_list(promoted, MOST_NODES)),
        (promoted, others) => format!(
            "is promoted on {}, and runs on {}",
            short_list(promoted, MOST_NODES),
            short_list(others, MOST_NODES)
        ),
    }
}

/// The score of a node, and what it is made of. Beside an infinity nothing else counts.
fn because(node: &NodeScores) -> Vec<String> {
    let is_infinite = |score: i32| score.abs() >= INFINITY;
    let parts = node.parts.iter();
    let parts =
        parts.filter(|(_, score)| !is_infinite(node.score) || is_infinite(*score) || *score == 0);
    let parts: Vec<_> = parts.collect();
    let score = score_words(node.score);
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
        1.. => format!("+{}: {}", score_words(*part), line(words)),
        _ => format!("{}: {}", score_words(*part), line(words)),
    });
    std::iter::once(score).chain(parts).collect()
}

/// The infinities by their name.
fn score_words(score: i32) -> String {
    match score {
        INFINITY.. => "INFINITY".to_owned(),
        ..=MINUS_INFINITY => "-INFINITY".to_owned(),
        _ => score.to_string(),
    }
}

/// Writes the table, with a line above the rows for services.
fn write(rows: &Rows, color: bool, width: usize, out: &mut dyn Write) -> io::Result<()> {
    let all = rows.of_cluster.iter().chain(&rows.of_services);
    let first = first_column(all, width);
    write_rows(&rows.of_cluster, first, color, width, out)?;
    if rows.of_services.is_empty() {
        return Ok(());
    }
    if !rows.of_cluster.is_empty() {
        writeln!(out)?;
    }
    writeln!(out, "{FAILURES}\n")?;
    write_rows(&rows.of_services, first, color, width, out)
}

fn first_column<'r>(rows: impl Iterator<Item = &'r Row>, width: usize) -> usize {
    let widths = rows.map(|row| row.what.chars().count());
    widths
        .filter(|it| *it <= width * 2 / 5)
        .max()
        .unwrap_or(GAP)
}

/// Writes rows in two columns. A first column that is too long stands above the second.
fn write_rows(
    rows: &[Row],
    first: usize,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let second = width.saturating_sub(first + GAP);
    for row in rows {
        let mut what = &*row.what;
        if what.chars().count() > first || row.follows.is_empty() {
            for line in wrap(std::mem::take(&mut what), width) {
                writeln!(out, "{}", Style::Strong.paint(&line, color))?;
            }
        }
        for (text, style) in &row.follows {
            // The lines of an item of a list stand behind its dash.
            let indent = if text.starts_with("- ") { GAP } else { 0 };
            for (at, line) in wrap(text, second - indent).iter().enumerate() {
                let what = std::mem::take(&mut what);
                let missing = first + GAP - what.chars().count() + if at > 0 { indent } else { 0 };
                let (what, line) = (Style::Strong.paint(what, color), style.paint(line, color));
                writeln!(out, "{what}{:missing$}{line}", "")?;
            }
        }
    }
    Ok(())
}
