//! Summarizes similar events, so that the table of a large cluster stays short.

use std::collections::BTreeSet;

use super::events::EventRow;
use super::groups::group_by;
use super::{Detail, Line, Row, lines};
use crate::drill::EventKind;
use crate::drill::effect::{Kind, Place, Severity, Subject};
use crate::text::phrases::{count, short_list};
use crate::text::terminal::Style;

/// The maximum number of similar rows to show in full if the cluster handles the events.
const MAX_HANDLED_ROWS: usize = 2;
/// The maximum number of similar rows to show in full for the other severities.
const MAX_OTHER_ROWS: usize = 8;
/// The maximum number of nodes or resources that a summary names.
const MAX_SUBJECTS: usize = 20;
/// The maximum number of reasons for unknown outcomes that a summary gives.
const MAX_REASONS: usize = 2;

/// Returns the rows for events of one severity. Events are similar if they differ only in harmless changes and names.
pub(super) fn rows(rows: &[EventRow<'_>]) -> Vec<Row> {
    let groups = group_by(rows, |row| {
        let kinds = row
            .outcome
            .certain
            .iter()
            .map(|it| it.kind)
            .filter(|it| !it.is_change() || it.severity() != Severity::Handled);
        (row.kind, kinds.collect::<BTreeSet<_>>())
    });
    let rows = groups.into_iter().flat_map(|(_, similar)| {
        let max = match similar[0].severity {
            Severity::Harm | Severity::Handled => MAX_HANDLED_ROWS,
            _ => MAX_OTHER_ROWS,
        };
        if similar.len() > max {
            vec![summarize(&similar)]
        } else {
            let row = |row: &&EventRow<'_>| {
                if row.is_abbreviated() {
                    summarize(&[*row])
                } else {
                    row.row(Detail::Short)
                }
            };
            similar.iter().map(row).collect()
        }
    });
    rows.collect()
}

fn summarize(rows: &[&EventRow<'_>]) -> Row {
    let effects = rows.iter().flat_map(|it| &it.outcome.certain);
    let kinds: BTreeSet<_> = effects.map(|it| it.kind).collect();
    let kinds = kinds.into_iter().filter(|it| *it != Kind::OutageCause);
    let mut lines: Vec<_> = kinds.map(|it| effect_line(rows, it)).collect();
    if let Some(first) = lines.first_mut()
        && rows
            .iter()
            .all(|it| it.assumption() == rows[0].assumption())
    {
        first.text.insert_str(0, rows[0].assumption());
    }
    let doubts = group_by(rows, |it| it.outcome.doubt)
        .into_iter()
        .filter_map(|(_, rows)| lines::doubt(&rows[0].outcome));
    lines.extend(doubts.take(MAX_REASONS));
    if lines.is_empty() {
        lines.push(lines::nothing_moves());
    }
    let (noun, subjects) = match rows[0].kind {
        EventKind::ResourceFails => ("resource failure", "failing"),
        EventKind::ResourceKeepsFailing => ("repeated failure", "failing"),
        EventKind::StartFailsOnce => ("failed start", "failing"),
        EventKind::NodeReturns => ("node return", "nodes"),
        EventKind::NodeStandby => ("standby event", "nodes"),
        EventKind::HypervisorFails => ("hypervisor failure", "hosts"),
        _ => ("node failure", "nodes"),
    };
    if rows[0].severity != Severity::Handled {
        let names = group_by(rows.iter().flat_map(|it| &it.subjects), |it| **it);
        let names: Vec<_> = names.iter().map(|it| it.0.to_owned()).collect();
        let text = format!("{subjects}: {}", short_list(&names, MAX_SUBJECTS));
        lines.push(Line::new(text, Style::Normal));
    }
    Row {
        label: count(rows.iter().map(|it| it.events).sum(), noun),
        lines,
    }
}

/// Returns a line such as "at most 12 resources move to other nodes".
fn effect_line(rows: &[&EventRow<'_>], kind: Kind) -> Line {
    let mut places = BTreeSet::new();
    let mut fewest = usize::MAX;
    let mut most = 0;
    for row in rows {
        let effects = row.outcome.certain.iter().filter(|it| it.kind == kind);
        places.extend(effects.clone().map(|it| it.place));
        let resources: BTreeSet<_> = effects.map(|it| it.resource).collect();
        (fewest, most) = (fewest.min(resources.len()), most.max(resources.len()));
    }

    let place = match places.first() {
        Some(place) if places.len() == 1 && (kind.is_change() || kind == Kind::FencingCause) => {
            *place
        }
        _ => Place::Unnamed,
    };
    let noun = match kind {
        Kind::Fences | Kind::DeviceStops => "device",
        Kind::GroupStays => "group",
        Kind::HealthyFenced => "node",
        _ => "resource",
    };
    let limit = if fewest < most { "at most " } else { "" };
    let subject = Subject {
        text: format!("{limit}{}", count(most, noun)),
        is_plural: most > 1,
    };
    let text = kind.describe(&subject, place, Some("the same node"), true);
    Line::new(text, kind.severity().style())
}
