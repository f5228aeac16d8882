//! The scores that decide where resources run, as a terminal table.

use std::io::{self, Write};

use super::{add_paragraph, add_rows, label_width, new_page};
use crate::drill::effect::Kind;
use crate::drill::outcome::Outcome;
use crate::drill::sections::{Line, Row};
use crate::drill::{DrillReport, NodeScores, Role};
use crate::text::phrases::{count, line, name, short_list};
use crate::text::terminal::Style;

/// The maximum number of resources to explain.
const MAX_RESOURCES: usize = 10;
/// The maximum number of nodes to list. The rest is counted.
const MAX_NODES: usize = 5;
const INFINITY: i32 = 1_000_000;
const MINUS_INFINITY: i32 = -INFINITY;

const ASSUMED_SCORES: &str =
    "If the agents set the promotion scores 10 (promoted) and 5 (unpromoted):";
const AFTER_CONFIRMATION: &str = "Only once the node counts as fenced:";
const DEFAULT_SCORES: &str = "With the default promotion scores of DRBD:";

/// Writes the scores that decide where resources run.
pub fn scores_table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut page = new_page(color, width);
    let open = report.events.first().filter(|it| !it.possible.is_empty());
    if let Some(event) = open.filter(|_| !report.scores.is_empty()) {
        let scores = if event.likely_outcome().is_default {
            DEFAULT_SCORES
        } else {
            ASSUMED_SCORES
        };
        add_paragraph(&mut page, scores, Style::Normal);
        page.blank_line();
    }

    if let Some(event) = report.events.first()
        && !report.scores.is_empty()
        && Outcome::new(report, event).has(Kind::Unfenceable)
    {
        add_paragraph(&mut page, AFTER_CONFIRMATION, Style::Normal);
        page.blank_line();
    }

    for (at, scores) in report.scores.iter().take(MAX_RESOURCES).enumerate() {
        if at > 0 {
            page.blank_line();
        }
        let resource = name(&scores.resource);
        if let Some(reason) = &scores.reason {
            let message = format!(
                "Why {resource} runs where it does is not known, because {}",
                line(reason)
            );
            add_paragraph(&mut page, &message, Style::Doubtful);
            continue;
        }

        let heading = if scores.is_down {
            format!("{resource} stays down")
        } else {
            format!("{resource} {}", describe_placement(&scores.nodes))
        };
        add_paragraph(&mut page, &heading, Style::Strong);
        let rows = score_rows(&scores.nodes);
        let labels = label_width(&page, rows.iter());
        add_rows(&mut page, &rows, 0, labels);
    }

    if let Some(next) = report.scores.get(MAX_RESOURCES) {
        let more = count(report.scores.len() - MAX_RESOURCES, "more resource");
        let next = name(&next.resource);
        page.blank_line();
        let hint = format!("Not shown: the scores of {more}. To see one, add `--why {next}`.");
        add_paragraph(&mut page, &hint, Style::Faint);
    }
    page.write(out)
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
        lines: reasons
            .into_iter()
            .map(|it| Line::new(it, Style::Normal))
            .collect(),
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
    let parts: Vec<_> = node
        .parts
        .iter()
        .filter(|(_, score)| !is_infinite(node.score) || is_infinite(*score) || *score == 0)
        .collect();
    let score = format_score(node.score);
    if parts.is_empty() {
        return vec![score];
    }

    let is_sum = parts
        .iter()
        .any(|(_, part)| ![0, node.score].contains(part));
    if !is_sum {
        let mut lines: Vec<_> = parts.iter().map(|(words, _)| line(words)).collect();
        lines[0].insert_str(0, &format!("{score}: "));
        return lines;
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
