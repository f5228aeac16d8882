//! The report for a terminal: a table with a block for each node, and a summary below.

use std::io::{self, Write};

mod layout;

use layout::{Block, Cell, Widths, wrap_words};

use super::labels::{self, CONDITION, FINDING, NOT_FENCED};
use super::{Coverage, Device, FencedNode, FencingReport, Split, Way};
use crate::text::terminal::Style;

/// The captions of the columns, in their order.
const CAPTIONS: [&str; 7] = [
    "NODE",
    "LEVEL",
    "DEVICE",
    "RUNS ON",
    "THROUGH",
    "DELAY",
    "WEAK POINTS",
];
/// In fewer columns than this words would be torn apart.
const NARROWEST: usize = 72;
/// In more the eye loses the line.
const WIDEST: usize = 160;
/// The most findings of the lint below the table.
const MAX_FINDINGS: usize = 8;
/// The column of the levels.
const LEVEL: usize = 1;

/// Writes the report as a table for a terminal of that many columns.
///
/// Colours only repeat what the text says.
pub fn table(
    report: &FencingReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let width = width.clamp(NARROWEST, WIDEST);
    let blocks: Vec<Block> = report.nodes.iter().map(block).collect();
    let has_levels = report
        .nodes
        .iter()
        .flat_map(|node| &node.ways)
        .any(|way| way.level.is_some());
    let mut captions = CAPTIONS;
    if !has_levels {
        captions[LEVEL] = "";
    }
    let widths = Widths::fit(&captions, &blocks, width);
    writeln!(
        out,
        "{}\n",
        Style::Strong.paint(&labels::title(report), color)
    )?;
    widths.captions(&captions, color, out)?;
    let mut was_tall = false;
    for (at, block) in blocks.iter().enumerate() {
        let is_tall = widths.height(block) > 1;
        if at > 0 && (was_tall || is_tall) {
            writeln!(out)?;
        }
        widths.block(block, color, out)?;
        was_tall = is_tall;
    }
    writeln!(out)?;
    write_findings(report, color, width, out)?;
    let split = report.split.as_ref().map(Split::words);
    for words in labels::idle(&report.idle).into_iter().chain(split) {
        for line in wrap_words(&words, width) {
            writeln!(out, "{line}")?;
        }
    }
    let style = match report.tally() {
        tally if tally.not_fenced > 0 => Style::Bad,
        tally if tally.undecided > 0 => Style::Doubtful,
        _ => Style::Good,
    };
    for line in wrap_words(&labels::summary(report), width) {
        writeln!(out, "{}", style.paint(&line, color))?;
    }
    Ok(())
}

/// Writes the findings of the lint about the devices.
fn write_findings(
    report: &FencingReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let findings = labels::findings(report);
    if findings.is_empty() {
        return Ok(());
    }
    for finding in findings.iter().take(MAX_FINDINGS) {
        let lines = wrap_words(&labels::line(finding), width - 2);
        let text = format!("! {}", lines.join("\n  "));
        writeln!(out, "{}", Style::Doubtful.paint(&text, color))?;
    }
    if findings.len() > MAX_FINDINGS {
        writeln!(
            out,
            "! and {} more: run cib-lint to see all",
            findings.len() - MAX_FINDINGS
        )?;
    }
    writeln!(out)
}

fn block(node: &FencedNode) -> Block {
    let rows = node.ways.iter().flat_map(rows).collect();
    let is_gap = node.coverage.is_gap();
    // Weak points matter only for nodes that can be fenced. Conditions and findings have their own lines.
    let stops = node
        .weaknesses
        .iter()
        .filter(|weakness| !is_gap && ![CONDITION, FINDING].contains(&weakness.kind))
        .map(|weakness| Cell::styled(labels::line(&weakness.text), Style::Doubtful));
    Block {
        name: Cell::styled(
            labels::name(&node.name),
            if is_gap { Style::Bad } else { Style::Strong },
        ),
        banner: banner(node),
        rows,
        stops: stops.collect(),
    }
}

/// The text before the devices of the node.
fn banner(node: &FencedNode) -> Vec<Cell> {
    let why = node.why();
    match node.coverage {
        coverage if coverage.is_gap() => vec![
            Cell::styled(NOT_FENCED, Style::Alarm),
            Cell::styled(why, Style::Bad),
        ],
        Coverage::Covered => {
            let condition = node
                .condition()
                .map(|text| format!("{why}, {}", labels::line(text)));
            condition.map(Cell::plain).into_iter().collect()
        }
        Coverage::Undecided => vec![Cell::styled(why, Style::Doubtful)],
        _ => vec![Cell::plain(why)],
    }
}

/// The rows of a way: level, device, where it runs, through what, after what delay.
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
        let through = device.endpoint.as_ref().map(super::Endpoint::words);
        let delay = match device.delay {
            _ if device.agent.is_none() => String::new(),
            Some(delay) => delay.words().unwrap_or_else(|| "none".to_owned()),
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

/// Where the device runs, or why it cannot be used.
fn runs_on(device: &Device) -> Cell {
    match device.problem() {
        Some(problem) => Cell::styled(format!("✗ {problem}"), Style::Bad),
        None => Cell::plain(device.runs_on_words()),
    }
}
