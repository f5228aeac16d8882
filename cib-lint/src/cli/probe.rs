//! `--probe`: asks the fence devices of the running cluster.

use cib_model::text::quote_value;

use super::input::this_node;
use super::{CommandResult, parallel};
use crate::fencing::{Coverage, FencingReport};
use crate::linter::project::Project;
use crate::probe::cluster::Probe;
use crate::probe::report::ProbeReport;

/// Probes the fencing of each node from this one. The project must be the running cluster of this machine.
pub(super) fn run(project: &Project<'_>) -> CommandResult<ProbeReport> {
    if this_node::has_other_cib() {
        return Err("--probe needs the running cluster of this machine; unset CIB_file, CIB_shadow, CIB_server and CIB_port".into());
    }
    let name = this_node::name()
        .ok_or("--probe needs the name of this node, but `crm_node --name` fails")?;
    let probe = Probe::new(project.cluster, &name).ok_or_else(|| {
        let name = quote_value(&name);
        format!("--probe must run on a cluster node, and {name} is not one")
    })?;
    let results = parallel::with_count(probe.checks.len(), "checks done", |advance| {
        crate::probe::run(&probe.checks, advance)
    });
    Ok(probe.report(&results, &disputed_nodes(project)))
}

/// Returns the nodes that the fencing report calls unfenceable, or whose verdict a finding has made unknown.
fn disputed_nodes<'p>(project: &Project<'p>) -> Vec<&'p str> {
    let cluster = project.cluster;
    let report = FencingReport::of_project_for_display(project);
    let reported = report.iter().flat_map(|report| &report.nodes);
    let mut disputed = Vec::new();
    for reported in reported {
        let Some(node) = cluster.node(&reported.name) else {
            continue;
        };
        let is_unfenceable = matches!(
            reported.coverage,
            Coverage::Uncovered | Coverage::OnlyByItself
        );
        if is_unfenceable || reported.is_disputed(cluster) {
            disputed.push(&*node.name);
        }
    }
    disputed
}
