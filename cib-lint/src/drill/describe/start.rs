//! Formats a placement as table lines, one for each node.

use super::placement_index::{Locations, ServicePart, split_service};
use crate::drill::{DrillReport, PlacedInstance, Role, Scores};
use crate::text::phrases::{count, name, short_comma_list};
use crate::text::terminal::Style;

/// The maximum numbers of nodes and services to list. The rest is counted.
const MAX_NODES: usize = 16;
const MAX_NAMES: usize = 20;

/// Returns the table lines for a placement.
pub(in crate::drill) fn lines(
    report: &DrillReport,
    placement: &[PlacedInstance],
) -> Vec<(String, Style)> {
    let places = Locations::new(placement);
    let mut found = ServicesByNode {
        on_nodes: vec![(Vec::new(), Vec::new()); report.nodes.len()],
        ..ServicesByNode::default()
    };
    for service in &report.services {
        for part in split_service(service, &places, &places) {
            if part.after.is_empty() {
                found.add_stopped(report, &part);
            } else if service.is_fence_device {
                found
                    .with_devices
                    .extend(part.after.iter().map(|(node, _)| (*node).to_owned()));
            } else {
                found.add_running(report, &part);
            }
        }
    }
    found.lines(report)
}

/// Explains why a service does not start, if the reason is the same on all nodes. Otherwise refers to `--why`.
pub(in crate::drill) fn explain_not_started(scores: &Scores) -> (String, Style) {
    let service = name(&scores.resource);
    let mut reasons = scores.nodes.iter().map(|node| {
        let decisive = node.parts.first().filter(|(_, score)| *score <= 0);
        decisive.map(|(words, _)| words)
    });
    let first = reasons.next().flatten();
    let words = match first.filter(|_| reasons.all(|it| it == first)) {
        Some(reason) => format!(
            "{service} does not start: {}",
            crate::text::phrases::line(reason)
        ),
        None => format!("`--why {service}` shows why it does not start"),
    };
    (words, Style::Normal)
}

/// Service names, grouped by where they run.
#[derive(Default)]
struct ServicesByNode {
    nowhere: Vec<String>,
    unmonitored: Vec<String>,
    disabled: Vec<String>,
    everywhere: Vec<String>,
    /// The nodes on which fence devices run.
    with_devices: Vec<String>,
    /// For each node: the services promoted there, and the other services.
    on_nodes: Vec<(Vec<String>, Vec<String>)>,
}

impl ServicesByNode {
    fn add_stopped(&mut self, report: &DrillReport, part: &ServicePart<'_>) {
        let is_disabled = |it: &&str| report.disabled.iter().any(|known| known == it);
        let list = if part.resources.iter().all(is_disabled) {
            &mut self.disabled
        } else if part.service.is_fence_device {
            &mut self.unmonitored
        } else {
            &mut self.nowhere
        };
        list.extend(part.names.iter().map(|&it| it.to_owned()));
    }

    /// Adds a running service. A clone on all of three or more nodes is listed once, and again on each node where it is
    /// promoted, unless it is promoted everywhere.
    fn add_running(&mut self, report: &DrillReport, part: &ServicePart<'_>) {
        let promoted = |it: &str| format!("{it} (promoted)");
        let roles = report.nodes.iter().map(|node| {
            let there = part.after.iter().filter(|(at, _)| at == node);
            there.map(|(_, role)| *role).max()
        });
        let roles: Vec<_> = roles.collect();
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

    fn lines(self, report: &DrillReport) -> Vec<(String, Style)> {
        let mut lines = Vec::new();
        let mut line = |who: &str, names: &[String], style| {
            if !names.is_empty() {
                lines.push((
                    format!("{who}: {}", short_comma_list(names, MAX_NAMES)),
                    style,
                ));
            }
        };
        line("RUNS NOWHERE", &self.nowhere, Style::Bad);
        if report.lacks_fencing && !self.nowhere.is_empty() {
            let why = ["fencing is enabled, but there is no fence device".to_owned()];
            line("the reason", &why, Style::Bad);
        }
        if let Some(option) = report.idle_by.clone().filter(|_| !self.nowhere.is_empty()) {
            line("the reason", &[format!("the option {option}")], Style::Bad);
        }
        line(
            "fence devices that run nowhere",
            &self.unmonitored,
            Style::Doubtful,
        );
        line("disabled", &self.disabled, Style::Normal);
        line("every node", &self.everywhere, Style::Normal);
        let nodes = report.nodes.iter().zip(self.on_nodes).take(MAX_NODES);
        for (node, (mut services, others)) in nodes {
            services.extend(others);
            if services.is_empty() && self.everywhere.is_empty() {
                let idle = if self.with_devices.contains(node) {
                    "only fence devices"
                } else {
                    "nothing"
                };
                services.push(idle.to_owned());
            }
            line(&name(node), &services, Style::Normal);
        }
        let more = report.nodes.len().saturating_sub(MAX_NODES);
        if more > 0 {
            lines.push((format!("and {}", count(more, "more node")), Style::Normal));
        }
        lines
    }
}
