//! Describes where an agent may promote its resource instead at the start.

use super::label::join_with_or;
use super::node_event::MAX_NAMES;
use crate::drill::{DrillReport, PlayedEvent};
use crate::text::phrases::{name, short_list};

/// Returns a sentence for each service that could be promoted on another node, because the configuration does not
/// decide.
pub(in crate::drill) fn alternative_promotions(
    report: &DrillReport,
    event: &PlayedEvent,
) -> Vec<String> {
    let mut seen: Vec<&str> = Vec::new();
    let mut words = Vec::new();
    for (resource, nodes) in &event.alternatives {
        let mut services = report.services.iter();
        let service = services.find(|it| it.resources.contains(resource));
        let service = service.map_or(&**resource, |it| &it.name);
        if seen.contains(&service) {
            continue;
        }
        seen.push(service);
        let then = |resources: &[String], runs: &str, run: &str| {
            let services = collapse_to_services(report, resources);
            match &services[..] {
                [] => String::new(),
                [one] => format!("; then {} {runs}", name(one)),
                many => format!("; then {} {run}", short_list(many, MAX_NAMES)),
            }
        };
        let rescued = then(event.rescued_by(resource), "runs", "run");
        let stranded = then(event.stranded_by(resource), "RUNS NOWHERE", "RUN NOWHERE");
        let nodes: Vec<_> = nodes.iter().map(String::as_str).collect();
        words.push(format!(
            "{} may be promoted on {} instead (its agent chooses){rescued}{stranded}",
            name(service),
            join_with_or(&nodes)
        ));
    }
    words
}

/// Replaces these resources by the name of their service wherever the list has all its members.
fn collapse_to_services(report: &DrillReport, resources: &[String]) -> Vec<String> {
    let services = report.services.iter();
    let named = services.flat_map(|service| {
        let own = service.resources.iter();
        let own: Vec<_> = own.filter(|it| resources.contains(it)).collect();
        if own.len() == service.resources.len() && !own.is_empty() {
            vec![service.name.clone()]
        } else {
            own.into_iter().cloned().collect()
        }
    });
    named.collect()
}
