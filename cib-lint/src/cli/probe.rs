//! `--probe`: asks the fence devices of the running cluster.

use cib_model::Cluster;
use cib_model::text::quote_value;

use super::input::this_node;
use super::{CommandResult, parallel};
use crate::probe::cluster::Probe;
use crate::probe::report::ProbeReport;

/// Probes the fencing of each node from this one. `cluster` must be the running cluster of this machine.
pub(super) fn run(cluster: &Cluster<'_>) -> CommandResult<ProbeReport> {
    if this_node::has_other_cib() {
        return Err("--probe needs the running cluster of this machine; unset CIB_file, CIB_shadow, CIB_server and CIB_port".into());
    }
    let name = this_node::name()
        .ok_or("--probe needs the name of this node, but `crm_node --name` fails")?;
    let probe = Probe::new(cluster, &name).ok_or_else(|| {
        let name = quote_value(&name);
        format!("--probe must run on a cluster node, and {name} is not one")
    })?;
    let results = parallel::with_count(probe.checks.len(), "checks done", |advance| {
        crate::probe::run(&probe.checks, advance)
    });
    Ok(probe.report(&results))
}
