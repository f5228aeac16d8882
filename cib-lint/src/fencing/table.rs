//! The fencing report as a terminal table, with a block for each node and a summary below.

mod layout;

use layout::{Block, Cell, Widths, add_lines};

use super::labels::{self, CONDITION, FINDING, NOT_FENCED, UNLISTED, VERDICT};
use super::{Coverage, Device, FencedNode, FencingReport, Split, Timeouts, Way};
use crate::text::terminal::{Page, Style};

/// The captions of the columns, in their order.
const CAPTIONS: [&str; 7] = [
    "NODE",
    "LEVEL",
    "DEVICE",
    "USABLE FROM",
    "THROUGH",
    "DELAY",
    "WEAK POINTS",
];
/// The captions of a table without any device.
const STATUS_CAPTIONS: [&str; 7] = ["NODE", "STATUS", "REASON", "", "", "", "WEAK POINTS"];
/// The minimum table width. A narrower table would split words.
const MIN_WIDTH: usize = 72;
/// The maximum table width. Longer lines are hard to follow.
const MAX_WIDTH: usize = 160;
/// The maximum number of lint findings below the table.
const MAX_FINDINGS: usize = 8;
/// The index of the `LEVEL` column.
const LEVEL: usize = 1;

/// Returns all that comes before the verdict.
pub(super) fn details(
    report: &FencingReport,
    timeouts: Option<&Timeouts>,
    color: bool,
    width: usize,
) -> Page {
    let width = width.clamp(MIN_WIDTH, MAX_WIDTH);
    let mut page = Page::new(color, width);
    page.line(0, &labels::title(report), Style::Strong);
    page.blank_line();
    if report.nodes.iter().any(is_only_disabled) {
        page.paragraph("Fencing is disabled in the whole cluster.", Style::Bad);
        page.blank_line();
    }
    let is_blank = |node: &FencedNode| is_only_disabled(node) && node.is_without_device();
    if !report.nodes.iter().all(is_blank) {
        add_table(&mut page, report);
    }

    if let Some(timeouts) = timeouts {
        timeouts.add_to(&mut page);
    }
    add_findings(&mut page, report);

    let mut sentences = labels::list_conditions(report);
    sentences.extend(labels::describe_unused(&report.idle));
    sentences.extend(report.split.as_ref().map(Split::describe));
    for sentence in sentences {
        page.paragraph(&sentence, Style::Normal);
    }
    page
}

/// Returns whether the only thing to say of a node is that the whole cluster has no fencing.
fn is_only_disabled(node: &FencedNode) -> bool {
    node.coverage == Coverage::Disabled && node.weaknesses.iter().all(|it| it.kind != VERDICT)
}

fn add_table(page: &mut Page, report: &FencingReport) {
    let mut blocks: Vec<Block> = report.nodes.iter().map(block).collect();
    let mut ways = report.nodes.iter().flat_map(|node| &node.ways);
    let mut captions = CAPTIONS;
    if blocks.iter().all(|block| block.rows.is_empty()) {
        captions = STATUS_CAPTIONS;
        blocks.iter_mut().for_each(Block::move_banner_into_columns);
    } else if ways.all(|way| way.level.is_none()) {
        captions[LEVEL] = "";
    }
    let widths = Widths::fit(&captions, &blocks, page.width);
    add_lines(page, widths.captions(&captions));

    let mut was_tall = false;
    for (at, block) in blocks.iter().enumerate() {
        let lines = widths.lines(block);
        let is_tall = lines.len() > 1;
        if at > 0 && (was_tall || is_tall) {
            page.blank_line();
        }
        add_lines(page, lines);
        was_tall = is_tall;
    }
    page.blank_line();
}

pub(super) fn verdict_style(report: &FencingReport, timeouts: Option<&Timeouts>) -> Style {
    match report.tally() {
        tally if tally.not_fenced > 0 => Style::Bad,
        tally if tally.undecided > 0 || timeouts.is_some_and(Timeouts::is_broken) => {
            Style::Doubtful
        }
        _ => Style::Good,
    }
}

/// Adds the findings of the lint about the devices.
fn add_findings(page: &mut Page, report: &FencingReport) {
    let findings = labels::findings(report);
    let marker = page.paint("! ", Style::Doubtful);
    for finding in findings.iter().take(MAX_FINDINGS) {
        page.item(&marker, 2, &labels::line(finding), Style::Doubtful);
    }
    if findings.len() > MAX_FINDINGS {
        let more = findings.len() - MAX_FINDINGS;
        let text = format!("! and {more} more: run cib-lint to see all");
        page.line(0, &text, Style::Normal);
    }
    if !findings.is_empty() {
        page.blank_line();
    }
}

fn block(node: &FencedNode) -> Block {
    let rows = node.ways.iter().flat_map(rows).collect();
    let is_gap = node.coverage.is_gap();
    // Weak points matter only for nodes that can be fenced. Conditions and findings have their own lines.
    let weak_points = node
        .weaknesses
        .iter()
        .filter(|weakness| {
            !is_gap && ![CONDITION, FINDING, UNLISTED, VERDICT].contains(&weakness.kind)
        })
        .map(|weakness| Cell::styled(labels::line(&weakness.text), Style::Doubtful));
    Block {
        name: Cell::styled(
            labels::name(&node.name),
            if is_gap { Style::Bad } else { Style::Strong },
        ),
        banner: banner(node),
        rows,
        weak_points: weak_points.collect(),
    }
}

/// Returns the status text that precedes the devices of a node.
fn banner(node: &FencedNode) -> Vec<Cell> {
    let why = node.describe_coverage();
    match node.coverage {
        _ if is_only_disabled(node) => Vec::new(),
        coverage if coverage.is_gap() => vec![
            Cell::styled(NOT_FENCED, Style::Alarm),
            Cell::styled(why, Style::Bad),
        ],
        Coverage::Covered => Vec::new(),
        Coverage::Undecided => vec![Cell::styled(why, Style::Doubtful)],
        _ => vec![Cell::plain(why)],
    }
}

/// Returns one row for each device of a way: level, name, where it runs, endpoint and delay.
fn rows(way: &Way) -> impl Iterator<Item = [Cell; 5]> {
    way.devices.iter().enumerate().map(move |(at, device)| {
        let level = match way.level {
            Some(level) if at == 0 => level.to_string(),
            // All devices of a level have to succeed.
            Some(_) => "and".to_owned(),
            None if at == 0 => String::new(),
            None => "or".to_owned(),
        };
        let style = match device.problem() {
            Some(_) => Style::Bad,
            None => Style::Normal,
        };
        let through = device.endpoint.as_ref().map(super::Endpoint::describe);
        let delay = match device.delay {
            _ if device.agent.is_none() => String::new(),
            Some(delay) => delay.describe().unwrap_or_else(|| "none".to_owned()),
            None => "?".to_owned(),
        };
        [
            Cell::plain(level),
            Cell::styled(labels::name(&device.name), style),
            runs_on(device),
            Cell::plain(through.unwrap_or_default()),
            Cell::plain(delay),
        ]
    })
}

/// Returns the `USABLE FROM` cell: the nodes that may use the device, or why it cannot be used.
fn runs_on(device: &Device) -> Cell {
    match device.problem() {
        Some(problem) => Cell::styled(format!("✗ {problem}"), Style::Bad),
        None => Cell::plain(device.describe_runs_on()),
    }
}
