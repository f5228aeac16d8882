//! The footer of the picture: weak points, the result of a split, and the legend.

use super::canvas::{Canvas, TextStyle};
use super::to_i64;
use crate::fencing::graph::Graph;
use crate::fencing::{FencingReport, labels};

/// The distance between two lines of text.
const LINE_HEIGHT: i64 = 20;
/// The height above the first line of a section, including its caption.
const SECTION_HEADER_HEIGHT: i64 = 50;
/// The maximum number of lines in a section.
const MAX_LINES: usize = 12;

/// The footer: sections that each have a caption and lines.
#[derive(Debug)]
pub(super) struct Footer {
    sections: Vec<(&'static str, Vec<Line>)>,
    max_width: i64,
}

#[derive(Debug)]
enum Line {
    /// A name in the warning colour, and its problem.
    Risk(String, String),
    Plain(String),
    /// A legend entry: the CSS class of an edge, and its meaning.
    Legend(&'static str, &'static str),
}

impl Footer {
    pub(super) fn new(report: &FencingReport, graph: &Graph<'_>, max_width: i64) -> Self {
        let split = report.split.as_ref().map(|split| {
            let lines = TextStyle::PLAIN
                .wrap(&split.describe(), max_width)
                .into_iter();
            lines.map(Line::Plain).collect()
        });
        let idle = report.idle.iter();
        let idle = idle.map(|device| Line::Risk(labels::name(&device.name), device.describe()));
        let sections = [
            ("UNUSED FENCE DEVICES", truncate_lines(idle.collect())),
            ("WEAK POINTS", weaknesses(report)),
            ("SPLIT", split.unwrap_or_default()),
            ("LINES", legend(graph)),
        ];
        let sections = sections.into_iter().filter(|(_, lines)| !lines.is_empty());
        Self {
            sections: sections.collect(),
            max_width,
        }
    }

    pub(super) fn height(&self) -> i64 {
        let sections = self.sections.iter();
        sections
            .map(|(_, lines)| SECTION_HEADER_HEIGHT + LINE_HEIGHT * to_i64(lines.len()))
            .sum()
    }

    pub(super) fn draw(&self, canvas: &mut Canvas, x: i64, top: i64) {
        let mut y = top;
        for (caption, lines) in &self.sections {
            canvas.path("rule", format_args!("M{x} {}h{}", y + 20, self.max_width));
            y += SECTION_HEADER_HEIGHT - 6;
            canvas.text(TextStyle::CAPTION, [x, y], self.max_width, caption);
            y += 6;
            for line in lines {
                y += LINE_HEIGHT;
                self.line(canvas, line, x, y - 3);
            }
        }
    }

    fn line(&self, canvas: &mut Canvas, line: &Line, x: i64, y: i64) {
        match line {
            Line::Plain(words) => canvas.text(TextStyle::PLAIN, [x, y], self.max_width, words),
            Line::Risk(name, matter) => {
                let max_width = self.max_width / 2;
                canvas.text(TextStyle::RISK, [x, y], max_width, name);
                let start = TextStyle::RISK.width(name).min(max_width) + 14;
                canvas.text(
                    TextStyle::PLAIN,
                    [x + start, y],
                    self.max_width - start,
                    matter,
                );
            }
            Line::Legend(class, words) => {
                canvas.path(class, format_args!("M{x} {}h56", y - 4));
                canvas.text(TextStyle::FAINT, [x + 72, y], self.max_width - 72, words);
            }
        }
    }
}

/// Returns one line for each distinct weakness, with the nodes that have it.
fn weaknesses(report: &FencingReport) -> Vec<Line> {
    let mut found: Vec<(&str, Vec<String>)> = Vec::new();
    for node in report.nodes.iter().filter(|node| !node.coverage.is_gap()) {
        for weakness in &node.weaknesses {
            let text = weakness.text.as_str();
            match found.iter_mut().find(|(known, _)| *known == text) {
                Some((_, nodes)) => nodes.push(node.name.clone()),
                None => found.push((text, vec![node.name.clone()])),
            }
        }
    }
    let lines = found.iter().map(|(text, nodes)| {
        let affected = if nodes.len() > 1 && nodes.len() == report.nodes.len() {
            "every node".to_owned()
        } else {
            labels::short_list(nodes, 6)
        };
        Line::Risk(affected, labels::line(text))
    });
    truncate_lines(lines.collect())
}

/// Keeps the first [`MAX_LINES`] lines, and adds the number of omitted ones.
fn truncate_lines(mut lines: Vec<Line>) -> Vec<Line> {
    let left_out = lines.len().saturating_sub(MAX_LINES);
    lines.truncate(MAX_LINES);
    if left_out > 0 {
        lines.push(Line::Plain(format!("and {left_out} more")));
    }
    lines
}

/// Returns the legend for the edge styles that occur in the graph.
fn legend(graph: &Graph<'_>) -> Vec<Line> {
    let is_drawn = |usable: Option<bool>| graph.edges.iter().any(|edge| edge.usable == usable);
    let deepest = graph.edges.iter().map(|edge| edge.way).max().unwrap_or(0);
    let lines = [
        (deepest > 0, "line", "tried first"),
        (deepest > 0, "line second", "tried if the first fails"),
        (deepest > 1, "line later", "tried if both fail"),
        (is_drawn(Some(false)), "line dead", "cannot be used"),
        (
            is_drawn(None),
            "line unsure",
            "the configuration does not tell",
        ),
    ];
    let drawn = lines.into_iter().filter(|(drawn, ..)| *drawn);
    drawn
        .map(|(_, class, words)| Line::Legend(class, words))
        .collect()
}
