//! The dependency report for a terminal: one sentence for each dependency, and one for each gap in its constraints.

use std::io::{self, Write};

use super::{Need, NeedsReport, Order, Place};
use crate::text::sanitize::plain;
use crate::text::terminal::{Style, wrap_unbroken};

/// The width of the first column, including the space after it.
const STATUS_WIDTH: usize = 13;

/// Writes the report as a table for 80 columns. Colours only repeat information that is in the text.
pub fn table(report: &NeedsReport, color: bool, out: &mut dyn Write) -> io::Result<()> {
    table_with_width(report, color, 80, out)
}

/// Writes the report as a table for `width` columns, the gaps first. A name that is longer than a line is not broken.
pub fn table_with_width(
    report: &NeedsReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    if report.needs.is_empty() {
        return writeln!(out, "No dependencies between resources are known.");
    }
    let header = format!("{:STATUS_WIDTH$}DEPENDENCY", "STATUS");
    writeln!(out, "{}", Style::Strong.paint(&header, color))?;
    let ensured = report.needs.iter().filter(|need| need.is_met());
    for need in report.gaps().chain(ensured) {
        let (style, mut status) = if need.is_met() {
            (Style::Good, "ensured")
        } else {
            (Style::Bad, "NOT ENSURED")
        };
        for line in lines(need, width.saturating_sub(STATUS_WIDTH)) {
            let padding = " ".repeat(STATUS_WIDTH - status.len());
            let status = style.paint(std::mem::take(&mut status), color);
            writeln!(out, "{status}{padding}{line}")?;
        }
    }
    let (all, gaps) = (report.needs.len(), report.gaps().count());
    let noun = if all == 1 {
        "dependency"
    } else {
        "dependencies"
    };
    let summary = format!(
        "constraints or groups ensure {} of {all} {noun}",
        all - gaps
    );
    let style = if gaps == 0 { Style::Good } else { Style::Bad };
    writeln!(out)?;
    for line in wrap_unbroken(summary.split(' '), width) {
        writeln!(out, "{}", style.paint(&line, color))?;
    }
    Ok(())
}

/// Describes a dependency, and lists what can go wrong with it.
fn lines(need: &Need, width: usize) -> Vec<String> {
    let resource = format!("`{}`", plain(&need.resource));
    let provider = format!("`{}`", plain(&need.provider));
    let role = if need.promoted { "the promoted " } else { "" };
    let sentence = format!(
        "{resource} needs {} from {role}{provider}",
        plain(&need.text)
    );
    let place = match need.place {
        Place::Ensured => None,
        Place::AnyRole => Some(format!(
            "{resource} can run where {provider} is not promoted"
        )),
        Place::Missing => Some(format!("{resource} can run on a node without {provider}")),
    };
    let order = match need.order {
        Order::Ensured => None,
        Order::BeforePromotion => Some(format!(
            "{resource} can start before {provider} is promoted"
        )),
        Order::Reversed => Some(format!(
            "{resource} starts before {provider}: the order is reversed"
        )),
        Order::NotInMigration => Some(format!("{provider} can stop while {resource} migrates")),
        Order::Missing => Some(format!("{resource} can start before {provider}")),
    };
    let mut lines = wrap_unbroken(sentence.split(' '), width);
    for gap in place.into_iter().chain(order) {
        let wrapped = wrap_unbroken(gap.split(' '), width.saturating_sub(2));
        let bullets = std::iter::once("- ").chain(std::iter::repeat("  "));
        lines.extend(
            bullets
                .zip(wrapped)
                .map(|(bullet, line)| format!("{bullet}{line}")),
        );
    }
    lines
}
