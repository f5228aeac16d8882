//! The footer of the picture: why a node cannot be fenced, weak points, the result of a split, and the legend.

use crate::fencing::graph::Graph;
use crate::fencing::{FencedNode, FencingReport, Weakness, labels};
use crate::picture::{Canvas, TextStyle, to_i64};

/// The distance between two lines of text.
const LINE_HEIGHT: i64 = 20;
/// The height above the first line of a section, including its caption.
const SECTION_HEADER_HEIGHT: i64 = 50;
/// The maximum number of entries in a section.
const MAX_ENTRIES: usize = 12;

/// The footer: sections that each have a caption and lines.
#[derive(Debug)]
pub(super) struct Footer {
    sections: Vec<(&'static str, Vec<Line>)>,
    max_width: i64,
}

#[derive(Debug)]
enum Line {
    /// A name in the warning colour, which can be empty, and a text with its indentation.
    Text(String, i64, String),
    /// A legend entry: the CSS class of an edge, and its meaning.
    Legend(&'static str, &'static str),
}

impl Footer {
    pub(super) fn new(report: &FencingReport, graph: &Graph<'_>, max_width: i64) -> Self {
        let split = report.split.iter();
        let split = split.map(|split| (String::new(), split.describe()));
        let idle = report
            .idle
            .iter()
            .map(|device| (labels::name(&device.name), device.describe()));
        let sections = [
            (
                "WHY FENCING FAILS",
                wrap(by_text(report, obstacle), max_width),
            ),
            ("UNUSED FENCE DEVICES", wrap(idle.collect(), max_width)),
            ("WEAK POINTS", wrap(by_text(report, weaknesses), max_width)),
            ("SPLIT", wrap(split.collect(), max_width)),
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
            Line::Text(name, indent, words) => {
                if !name.is_empty() {
                    canvas.text(TextStyle::RISK, [x, y], self.max_width / 2, name);
                }
                let max_width = self.max_width - indent;
                canvas.text(TextStyle::PLAIN, [x + indent, y], max_width, words);
            }
            Line::Legend(class, words) => {
                canvas.path(class, format_args!("M{x} {}h56", y - 4));
                canvas.text(TextStyle::FAINT, [x + 72, y], self.max_width - 72, words);
            }
        }
    }
}

fn obstacle(node: &FencedNode) -> Vec<String> {
    let reason = node
        .coverage
        .is_gap()
        .then(|| node.describe_coverage().to_owned());
    Vec::from_iter(reason)
}

fn weaknesses(node: &FencedNode) -> Vec<String> {
    if node.coverage.is_gap() {
        return Vec::new();
    }
    node.weaknesses.iter().map(Weakness::sentence).collect()
}

/// Returns each distinct text, after the nodes that have it.
fn by_text(report: &FencingReport, texts: fn(&FencedNode) -> Vec<String>) -> Vec<(String, String)> {
    let mut found: Vec<(String, Vec<String>)> = Vec::new();
    for node in &report.nodes {
        for text in texts(node) {
            match found.iter_mut().find(|(known, _)| *known == text) {
                Some((_, nodes)) => nodes.push(node.name.clone()),
                None => found.push((text, vec![node.name.clone()])),
            }
        }
    }

    let entries = found.iter().map(|(text, nodes)| {
        let affected = if nodes.len() > 1 && nodes.len() == report.nodes.len() {
            "every node".to_owned()
        } else {
            labels::short_list(nodes, 6)
        };
        (affected, labels::unquoted_line(text))
    });
    entries.collect()
}

/// Wraps the text of each entry beside its name. Entries after the first [`MAX_ENTRIES`] are only counted.
fn wrap(mut entries: Vec<(String, String)>, max_width: i64) -> Vec<Line> {
    if entries.len() > MAX_ENTRIES {
        let omitted = entries.split_off(MAX_ENTRIES).len();
        entries.push((String::new(), format!("and {omitted} more")));
    }
    let lines = entries.into_iter().flat_map(|(mut name, text)| {
        let indent = if name.is_empty() {
            0
        } else {
            TextStyle::RISK.width(&name).min(max_width / 2) + 14
        };
        let lines = TextStyle::PLAIN.wrap(&text, max_width - indent).into_iter();
        lines.map(move |words| Line::Text(std::mem::take(&mut name), indent, words))
    });
    lines.collect()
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
        (is_drawn(None), "line unsure", "not known"),
    ];
    let drawn = lines.into_iter().filter(|(drawn, ..)| *drawn);
    drawn
        .map(|(_, class, words)| Line::Legend(class, words))
        .collect()
}
