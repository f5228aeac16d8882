//! The dependency report for a terminal: one sentence for each dependency, and one for each gap in its constraints.

use std::io::{self, Write};

use super::{Need, NeedsReport, Order, Place};
use crate::text::sanitize::plain;
use crate::text::terminal::{Page, Style};

/// The width of the first column, including the space after it.
const STATUS_WIDTH: usize = 14;

/// Writes the report as a table for `width` columns, the gaps first. A name that is longer than a line is not broken.
pub fn table(
    report: &NeedsReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    if report.needs.is_empty() {
        return writeln!(out, "No dependencies between resources are known.");
    }

    let mut page = Page::new(color, width);
    let header = format!("{:STATUS_WIDTH$}DEPENDENCY", "STATUS");
    page.line(0, &header, Style::Strong);

    let ensured = report.needs.iter().filter(|need| need.is_met());
    for need in report.gaps().chain(ensured) {
        add_need(&mut page, need);
    }

    let all = report.needs.len();
    let gaps = report.gaps().count();
    let noun = if all == 1 {
        "dependency"
    } else {
        "dependencies"
    };
    let summary = format!(
        "constraints or groups enforce {} of {all} {noun}",
        all - gaps
    );
    let style = if gaps == 0 { Style::Good } else { Style::Bad };
    page.blank_line();
    page.paragraph(&summary, style);
    page.write(out)
}

/// Describes a dependency, and lists what can go wrong with it.
fn add_need(page: &mut Page, need: &Need) {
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
    let status = if need.is_met() {
        page.paint("enforced", Style::Good)
    } else {
        page.paint("NOT ENFORCED", Style::Bad)
    };
    page.row(&status, STATUS_WIDTH, &sentence, Style::Normal);
    let bullet = format!("{:STATUS_WIDTH$}- ", "");

    for gap in place.into_iter().chain(order) {
        page.row(&bullet, bullet.len(), &gap, Style::Normal);
    }
}
