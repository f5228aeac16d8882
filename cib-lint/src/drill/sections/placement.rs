//! Formats a placement with one row for each node.

use super::events::join_with_or;
use super::groups::group_by;
use super::{Detail, Line, Row, lines};
use crate::drill::effect::{Kind, Place, Subject};
use crate::drill::locations::{Locations, ServicePart, split_service};
use crate::drill::outcome::harms;
use crate::drill::{DrillReport, PlacedInstance, PlayedEvent, Role, Scores};
use crate::text::phrases::{count, line, name, short_comma_list, short_list};
use crate::text::terminal::Style;

/// The maximum number of nodes in a short placement. With more, it only counts the resources.
const MAX_NODES: usize = 8;
/// The maximum number of names in a short row.
const MAX_NAMES: usize = 20;
/// The maximum number of alternative promotions, or of separated resources, in a short placement.
const MAX_CHOICES: usize = 3;

/// Returns the rows for the placement after a cold start or the pending actions, with remarks on it.
pub(super) fn after(
    report: &DrillReport,
    event: &PlayedEvent,
    states: &[(String, String)],
    detail: Detail,
) -> Vec<Row> {
    if let Some(reason) = &event.reason {
        return vec![Row::remark(Line::unknown(reason))];
    }

    let mut rows = rows(report, &event.placement, states, detail);
    let mut remarks: Vec<_> = report.unstarted.iter().map(why_not_started).collect();
    let limit = if detail == Detail::Short {
        MAX_CHOICES
    } else {
        usize::MAX
    };
    remarks.extend(event.apart.iter().take(limit).map(|separation| {
        let subject = Subject {
            text: name(&separation.resource),
            is_plural: false,
        };
        let text = Kind::Apart.describe(
            &subject,
            Place::Without(&separation.needs, separation.promoted),
            None,
            true,
        );
        Line::new(text, Style::Bad)
    }));

    let mut effects = harms::without_failure(report, event);
    // Such an option has a row of its own.
    effects.retain(|it| it.kind != Kind::OutageCause || report.idle_by.is_none());
    remarks.extend(lines::of_effects(&effects, None, detail, true));
    let choices = group_by(&event.alternatives, |(resource, _)| {
        report.service(resource).map_or(resource, |it| &it.name)
    });
    for (at, (service, members)) in choices.iter().enumerate() {
        if detail == Detail::Short && at == MAX_CHOICES {
            let more = count(choices.len() - at, "more clone");
            remarks.push(Line::new(
                format!("the agents also choose for {more}"),
                Style::Normal,
            ));
            break;
        }
        remarks.extend(alternative_promotion(report, event, service, members[0]));
    }

    rows.extend(remarks.into_iter().map(Row::remark));
    rows
}

/// Returns the rows for a placement: the resources that do not run, and then those of each node. `states` has the
/// nodes that are unavailable, each with the reason.
pub(super) fn rows(
    report: &DrillReport,
    placement: &[PlacedInstance],
    states: &[(String, String)],
    detail: Detail,
) -> Vec<Row> {
    let places = Locations::new(placement);
    let mut found = ServicesByNode {
        on_nodes: vec![(Vec::new(), Vec::new()); report.all_nodes().count()],
        ..ServicesByNode::default()
    };

    for service in &report.services {
        for part in split_service(service, &places, &places) {
            if part.after.is_empty() {
                found.add_stopped(report, &part);
            } else if service.is_fence_device {
                found.with_devices.extend(part.after.iter().map(|it| it.0));
            } else {
                found.add_running(report, &part);
            }
        }
    }

    let blocked = placement.iter().filter(|it| it.is_blocked);
    found.blocked = blocked
        .filter_map(|it| Some(format!("{} on {}", it.resource, it.machine()?)))
        .collect();
    found.rows(report, states, detail)
}

/// Explains why a service does not start, if the reason is the same on all nodes. Otherwise refers to `--why`.
fn why_not_started(scores: &Scores) -> Line {
    let service = name(&scores.resource);
    let mut reasons = scores.nodes.iter().map(|node| node.obstacle.as_ref());
    let first = reasons.next().flatten();
    let text = match first.filter(|_| reasons.all(|it| it == first)) {
        Some(reason) => format!("{service} does not start: {}", line(reason)),
        None => format!("`cib-lint drill --why {service}` shows why it does not start"),
    };
    Line::new(text, Style::Normal)
}

/// Describes where the agent may promote a service instead, and the consequences for other services.
fn alternative_promotion(
    report: &DrillReport,
    event: &PlayedEvent,
    service: &str,
    (resource, nodes): &(String, Vec<String>),
) -> Vec<Line> {
    let nodes = join_with_or(&nodes.iter().map(String::as_str).collect::<Vec<_>>());
    let text = format!("the agent may promote {} on {nodes} instead", name(service));
    let mut lines = vec![Line::new(text, Style::Normal)];
    for (resources, result, style) in [
        (event.rescued_by(resource), "would run", Style::Normal),
        (
            event.stranded_by(resource),
            "would stay down",
            Style::Doubtful,
        ),
    ] {
        if !resources.is_empty() {
            let resources: Vec<_> = resources.iter().map(String::as_str).collect();
            let names = report
                .collapse_to_services(&resources)
                .into_iter()
                .map(str::to_owned);
            let names = short_list(&names.collect::<Vec<_>>(), MAX_NAMES);
            lines.push(Line {
                is_nested: true,
                ..Line::new(format!("then {names} {result}"), style)
            });
        }
    }
    lines
}

/// Service names, grouped by where they run.
#[derive(Default)]
struct ServicesByNode<'r> {
    nowhere: Vec<String>,
    blocked: Vec<String>,
    stopped_devices: Vec<String>,
    disabled: Vec<String>,
    everywhere: Vec<String>,
    /// The nodes on which fence devices run.
    with_devices: Vec<&'r str>,
    /// For each node: the services promoted there, and the other services.
    on_nodes: Vec<(Vec<String>, Vec<String>)>,
}

impl ServicesByNode<'_> {
    fn add_stopped(&mut self, report: &DrillReport, part: &ServicePart<'_, '_>) {
        let is_disabled = |it: &&str| report.disabled.iter().any(|known| known == it);
        let list = if part.resources.iter().all(is_disabled) {
            &mut self.disabled
        } else if part.service.is_fence_device {
            &mut self.stopped_devices
        } else {
            &mut self.nowhere
        };
        list.extend(part.names.iter().map(|&it| it.to_owned()));
    }

    /// Adds a running service. A clone on all of three or more nodes is listed once, and again on each node where it is
    /// promoted, unless it is promoted everywhere.
    fn add_running(&mut self, report: &DrillReport, part: &ServicePart<'_, '_>) {
        let promoted = |it: &str| format!("{it} (promoted)");
        let roles: Vec<_> = report
            .all_nodes()
            .map(|node| {
                let there = part.after.iter().filter(|(at, _)| at == node);
                there.map(|(_, role)| *role).max()
            })
            .collect();
        let names = || part.names.iter().copied();
        let is_everywhere = part.service.is_clone && roles.len() > 2 && !roles.contains(&None);
        if is_everywhere && roles.iter().all(|it| *it == Some(Role::Promoted)) {
            self.everywhere.extend(names().map(promoted));
            return;
        }

        if is_everywhere {
            self.everywhere.extend(names().map(str::to_owned));
        }

        for (role, (first, others)) in roles.iter().zip(&mut self.on_nodes) {
            match role {
                Some(Role::Promoted) => first.extend(names().map(promoted)),
                Some(_) if !is_everywhere => others.extend(names().map(str::to_owned)),
                _ => {}
            }
        }
    }

    fn rows(self, report: &DrillReport, states: &[(String, String)], detail: Detail) -> Vec<Row> {
        let mut rows = Vec::new();
        let mut add = |label: &str, names: &[String], style| {
            let max = if detail == Detail::Full {
                names.len()
            } else {
                MAX_NAMES
            };
            if !names.is_empty() {
                rows.push(Row {
                    label: name(label),
                    lines: vec![Line::new(short_comma_list(names, max), style)],
                });
            }
        };
        add("DOWN", &self.nowhere, Style::Bad);
        if report.lacks_fencing && !self.nowhere.is_empty() {
            let why = "fencing is enabled, but there is no fence device";
            add("reason", &[why.to_owned()], Style::Bad);
        }
        if let Some(option) = report.idle_by.as_ref().filter(|_| !self.nowhere.is_empty()) {
            add("reason", &[format!("`{option}` is `true`")], Style::Bad);
        }
        add("BLOCKED", &self.blocked, Style::Bad);
        add("stopped devices", &self.stopped_devices, Style::Doubtful);
        add("disabled", &self.disabled, Style::Normal);
        add("every node", &self.everywhere, Style::Normal);
        if detail == Detail::Short && report.all_nodes().count() > MAX_NODES {
            let counts = self.on_nodes.iter().map(|it| it.0.len() + it.1.len());
            let most = counts.clone().max().unwrap_or(0);
            let text = format!(
                "{}, at most {most} per node",
                count(counts.sum(), "resource")
            );
            add(
                &count(report.all_nodes().count(), "node"),
                &[text],
                Style::Normal,
            );
            let hint = "`cib-lint drill --event start` (or `now`) lists the resources of each node";
            rows.push(Row::remark(Line::new(hint, Style::Faint)));
            return rows;
        }

        for (node, (mut services, others)) in report.all_nodes().zip(self.on_nodes) {
            services.extend(others);
            let state = states.iter().find(|(name, _)| name == node);
            if services.is_empty() {
                match state {
                    Some((_, state)) => services.push(format!("({state})")),
                    None if !self.everywhere.is_empty() => {}
                    None if self.with_devices.contains(&&**node) => {
                        services.push("(only fence devices)".to_owned());
                    }
                    None => services.push("(idle)".to_owned()),
                }
            }
            add(node, &services, Style::Normal);
        }
        rows
    }
}
