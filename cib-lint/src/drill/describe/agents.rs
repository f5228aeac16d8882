//! What agents may decide otherwise at the start, in words.

use super::label::any_of;
use super::node_event::MOST_NAMES;
use crate::drill::{DrillReport, PlayedEvent};
use crate::text::phrases::{name, short_list};

/// What could be promoted elsewhere: where the configuration does not decide, the words do not either.
pub(in crate::drill) fn choices(report: &DrillReport, event: &PlayedEvent) -> Vec<String> {
    let mut told: Vec<&str> = Vec::new();
    let mut words = Vec::new();
    for (resource, nodes) in &event.alternatives {
        let mut services = report.services.iter();
        let service = services.find(|it| it.resources.contains(resource));
        let service = service.map_or(&**resource, |it| &it.name);
        if told.contains(&service) {
            continue;
        }
        told.push(service);
        let then = |resources: &[String], runs: &str, run: &str| {
            let services = told_as_services(report, resources);
            match &services[..] {
                [] => String::new(),
                [one] => format!("; then {} {runs}", name(one)),
                many => format!("; then {} {run}", short_list(many, MOST_NAMES)),
            }
        };
        let rescued = then(event.rescued_by(resource), "runs", "run");
        let stranded = then(event.stranded_by(resource), "RUNS NOWHERE", "RUN NOWHERE");
        let nodes: Vec<_> = nodes.iter().map(String::as_str).collect();
        words.push(format!(
            "{} may be promoted on {} instead (its agent chooses){rescued}{stranded}",
            name(service),
            any_of(&nodes)
        ));
    }
    words
}

/// The services of which these are all resources, and the rest of these by themselves.
fn told_as_services(report: &DrillReport, resources: &[String]) -> Vec<String> {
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
