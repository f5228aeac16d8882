//! A list of rules for a terminal.

use std::fmt::Write as _;

use cib_rules::Rule;
use cib_rules::internal::traits;

use super::severity_list;
use super::terminal::paint_severity;
use crate::report::hints::FIX;
use crate::text::phrases::count;
use crate::text::terminal::{Style, wrap_unbroken};

/// The width of the list on a terminal that is at least as wide. Summaries end where the columns do.
const WIDTH: usize = 80;
const INDENT: &str = "    ";
const CAPTIONS: [&str; 4] = ["RULE", "SEVERITY", "CATEGORY", "AREA"];
const FIX_MARK: &str = "*";

/// Returns a table of rules with a header. Each summary is indented below its row.
pub(crate) fn list(rules: &[&'static Rule], color: bool, width: usize) -> String {
    let width = width.clamp(40, WIDTH);
    let rows: Vec<_> = rules.iter().map(|rule| cells(rule)).collect();
    let mut widths = CAPTIONS.map(str::len);
    for row in &rows {
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = cell.len().max(*width);
        }
    }

    // A longer id shifts only its own row, whose area is usually not the longest.
    let rest = widths[1..].iter().sum::<usize>() + widths.len() - 1;
    widths[0] = widths[0].min(WIDTH.saturating_sub(rest));
    let is_tight = widths.iter().sum::<usize>() + 2 * (widths.len() - 1) > width;
    let [ids, severities, categories, _] = widths.map(|it| it + if is_tight { 1 } else { 2 });
    let [id, severity, category, area] = CAPTIONS;
    let header = format!("{id:ids$}{severity:severities$}{category:categories$}{area}");

    let mut text = Style::Strong.paint(&header, color) + "\n";
    // Writing to a string does not fail.
    for (rule, [id, severity, category, area]) in rules.iter().zip(&rows) {
        let id = Style::Strong.paint(&format!("{:ids$}", format!("{id} ")), color);
        let severity = format!("{severity:severities$}");
        let severity = paint_severity(rule.severity, &severity, color);
        let _ = writeln!(text, "{id}{severity}{category:categories$}{area}");
        let profile = rule.requires_profile().then_some("(only with --profile)");
        let varies = !traits(rule).other_severities.is_empty();
        let range = varies.then(|| format!("(severity varies: {})", severity_list(rule)));
        let notes = profile.into_iter().chain(range.as_deref());
        let words = rule.summary.split(' ').chain(notes);
        for line in wrap_unbroken(words, width - INDENT.len()) {
            text.extend([INDENT, &line, "\n"]);
        }
    }

    let _ = write!(text, "\n{}", count(rules.len(), "rule"));
    match rows
        .iter()
        .filter(|[id, ..]| id.ends_with(FIX_MARK))
        .count()
    {
        0 => {}
        fixable => {
            let _ = write!(
                text,
                ", {fixable} that --{FIX} can often correct ({FIX_MARK})"
            );
        }
    }
    text + "\nrun `cib-lint explain RULE` to learn more about a rule\n"
}

fn cells(rule: &'static Rule) -> [String; 4] {
    let id = if traits(rule).has_fix {
        format!("{} {FIX_MARK}", rule.id)
    } else {
        rule.id.to_owned()
    };
    let severity = rule.severity;
    let category = rule.category;
    let area = rule.area;
    [
        id,
        severity.to_string(),
        category.to_string(),
        area.to_string(),
    ]
}
