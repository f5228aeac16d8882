//! The contents of the drill's table, which the terminal and HTML formats share.

mod defaults;
pub(super) mod events;
mod groups;
mod lines;
mod notes;
mod placement;
mod summary;
mod verdict;

#[cfg(feature = "cli")]
pub(super) use verdict::{blame, outages};

use super::effect::Severity;
use super::{DrillReport, EventKind, PlayedEvent};
use crate::text::phrases::{line, name};
use crate::text::terminal::Style;

/// The maximum number of event lines in an overview. Beyond it, similar events are summarized.
const MAX_LINES: usize = 60;
/// The maximum number of present conditions to list.
const MAX_CONDITIONS: usize = 8;

const NOW: &str = "Placement now";
const PENDING: &str = "Placement after the pending actions";
const COLD_START: &str = "Placement after a cold start";
const NOW_AND_COLD_START: &str = "Placement now, and after a cold start";
const IF_RESTART_FAILS: &str = "If the failed resource cannot restart on its node";

/// The overview of all events.
pub(super) struct Overview {
    pub(super) title: String,
    #[cfg_attr(
        not(feature = "html"),
        expect(dead_code, reason = "only the HTML report ranks drills")
    )]
    pub(super) worst: Severity,
    /// The worst result, such as "an outage of db in 3 of 9 events".
    pub(super) verdict: Line,
    pub(super) sections: Vec<Section>,
    pub(super) notes: Vec<String>,
    /// Further notes, about the commands that show more.
    pub(super) commands: Vec<String>,
}

/// A placement, or the events of one severity.
pub(super) struct Section {
    pub(super) heading: Option<String>,
    /// The severity of the events. `None` for a placement.
    pub(super) severity: Option<Severity>,
    pub(super) rows: Vec<Row>,
}

/// An event and its effects, or a node and its resources. A row without a label is a remark.
pub(super) struct Row {
    pub(super) label: String,
    pub(super) lines: Vec<Line>,
}

/// One effect, list or remark.
pub(super) struct Line {
    pub(super) text: String,
    pub(super) style: Style,
    /// Whether the line continues a list item.
    pub(super) is_nested: bool,
}

/// The amount of detail in lists of names.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Detail {
    Short,
    Full,
}

impl Line {
    pub(super) fn new(text: impl Into<String>, style: Style) -> Self {
        Self {
            text: text.into(),
            style,
            is_nested: false,
        }
    }

    fn unknown(reason: &str) -> Self {
        let text = format!("not known, because {}", line(reason));
        Self::new(text, Severity::Unknown.style())
    }
}

impl Row {
    fn remark(line: Line) -> Self {
        Self {
            label: String::new(),
            lines: vec![line],
        }
    }
}

impl Section {
    fn placement(heading: &str, rows: Vec<Row>) -> Self {
        Self {
            heading: Some(heading.to_owned()),
            severity: None,
            rows,
        }
    }
}

impl DrillReport {
    /// Returns the states of the nodes in a placement. A cold start has other ones than a running cluster.
    fn node_states_after(&self, event: &PlayedEvent, is_present: bool) -> &[(String, String)] {
        if event.event == EventKind::Start && self.has_status && !is_present {
            return &[];
        }
        &self.conditions.node_states
    }
}

impl Overview {
    /// Lists the placement that the events start from, then the events, worst first.
    pub(super) fn new(report: &DrillReport) -> Self {
        let rows = events::rows(report, events::informative(report));
        let is_long = rows.iter().map(|it| it.row(Detail::Short).lines.len());
        let is_long = is_long.sum::<usize>() > MAX_LINES;
        let mut sections = current_placements(report);
        let shows_present = !sections.is_empty();
        sections.extend(pending_problems(report));

        for alike in rows.chunk_by(|one, other| one.severity == other.severity) {
            let severity = alike[0].severity;
            let heading = match severity {
                Severity::Outage => "Outages",
                Severity::Risk => "Not handled correctly",
                Severity::Unknown => "Not known",
                Severity::Harm => "Handled, with side effects",
                Severity::Handled => "Handled by the cluster",
            };
            sections.push(Section {
                heading: Some(heading.to_owned()),
                severity: Some(severity),
                rows: if is_long {
                    summary::rows(alike)
                } else {
                    alike.iter().map(|it| it.row(Detail::Short)).collect()
                },
            });
        }

        if let Some(start) = report.start() {
            let is_present = report.has_status
                && !shows_present
                && start.known
                && report.is_same_placement(&report.running, &start.placement);
            let states = report.node_states_after(start, is_present);
            let rows = placement::after(report, start, states, Detail::Short);
            let heading = if is_present {
                NOW_AND_COLD_START
            } else {
                COLD_START
            };
            let at = if shows_present { sections.len() } else { 0 };
            sections.insert(at, Section::placement(heading, rows));
        }
        sections.splice(..0, conditions(report));
        let (verdict, worst) = verdict::of(report, &rows);
        Self {
            title: match &report.cluster {
                Some(cluster) => format!("Fire drill of cluster {}", name(cluster)),
                None => "Fire drill of the cluster".to_owned(),
            },
            worst,
            verdict: Line::new(verdict, worst.style()),
            sections,
            notes: notes::of(report, &rows),
            commands: notes::commands(report, &rows),
        }
    }
}

/// Returns the sections for the events that the user requested, in full detail.
pub(super) fn requested(report: &DrillReport) -> Vec<Section> {
    let mut sections = Vec::new();
    if report.start().is_none() {
        sections.extend(conditions(report));
    }
    let mut others = Vec::new();
    for event in &report.events {
        let heading = match event.event {
            EventKind::Start => COLD_START,
            EventKind::Now if report.found.is_empty() => NOW,
            EventKind::Now => {
                let rows = placement::rows(
                    report,
                    &report.found,
                    &report.conditions.node_states,
                    Detail::Full,
                );
                sections.push(Section::placement(NOW, rows));
                PENDING
            }
            _ => {
                others.push(event);
                continue;
            }
        };
        let states = report.node_states_after(event, false);
        let rows = placement::after(report, event, states, Detail::Full);
        sections.push(Section::placement(heading, rows));
    }

    sections.extend(pending_problems(report));
    let rows = events::rows(report, others);
    if let Some(worst) = rows.first() {
        let is_failure = worst.kind == EventKind::ResourceFails;
        sections.push(Section {
            heading: is_failure.then(|| IF_RESTART_FAILS.to_owned()),
            severity: Some(worst.severity),
            rows: rows.iter().map(|it| it.row(Detail::Full)).collect(),
        });
    }
    sections
}

/// Returns the section that lists the present conditions, if there are any.
fn conditions(report: &DrillReport) -> Option<Section> {
    let shown = report.conditions.clauses.iter().take(MAX_CONDITIONS);
    let mut texts: Vec<_> = shown.map(|it| line(it)).collect();
    if let more @ 1.. = report.conditions.clauses.len() - texts.len() {
        texts.push(format!("and {more} more"));
    }

    let rows = texts
        .into_iter()
        .map(|text| Row::remark(Line::new(text, Style::Doubtful)));
    (!report.conditions.clauses.is_empty())
        .then(|| Section::placement("Present conditions", rows.collect()))
}

/// Returns the section about what the pending actions do not repair, if a placement cannot show that.
fn pending_problems(report: &DrillReport) -> Option<Section> {
    let mut lines = lines::of_effects(&report.pending_effects(), None, Detail::Short, true);
    if lines.is_empty() {
        return None;
    }
    if !report.pending.unfenceable.is_empty() {
        let text = "Pacemaker waits until you confirm it is off; the events assume that you have";
        lines.push(Line::new(text, Style::Normal));
    }
    Some(Section::placement(
        "Without a further failure",
        lines.into_iter().map(Row::remark).collect(),
    ))
}

/// Returns the placements from the status section, unless they equal that of a cold start.
fn current_placements(report: &DrillReport) -> Vec<Section> {
    let rows = |instances| {
        placement::rows(
            report,
            instances,
            &report.conditions.node_states,
            Detail::Short,
        )
    };
    let unknown = |reason| vec![Row::remark(Line::unknown(reason))];
    let differs = |start: &PlayedEvent| {
        let has_events = start.known && report.events.len() > 1;
        has_events && !report.is_same_placement(&report.running, &start.placement)
    };
    if let Some(doubt) = &report.doubt {
        vec![Section::placement(NOW, unknown(doubt))]
    } else if !report.found.is_empty() {
        let pending = report.unsettled.as_deref();
        vec![
            Section::placement(NOW, rows(&report.found)),
            Section::placement(
                PENDING,
                pending.map_or_else(|| rows(&report.running), unknown),
            ),
        ]
    } else if report.start().is_some_and(differs) {
        vec![Section::placement(NOW, rows(&report.running))]
    } else {
        Vec::new()
    }
}
