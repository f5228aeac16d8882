//! Adds the result of a probe of the fence devices to a status report.

use crate::probe::report::{Outcome, ProbeReport};

#[cfg(feature = "cli")]
impl super::StatusReport {
    /// Like [`of_project`](Self::of_project), and also probes the fence devices from this node.
    pub(crate) fn with_probe(
        project: &crate::linter::project::Project<'_>,
        options: &super::StatusOptions,
        run: crate::probe::cluster::RunChecks<'_>,
    ) -> Result<Self, String> {
        let cluster = project.cluster;
        let mut verdicts =
            crate::linter::core_checks::verdict::FencingFindings::of_project(project).verdicts;
        let mut probe = crate::probe::cluster::probe(cluster, &mut verdicts, run)?;
        if let Some(history) = &options.fencing_history {
            probe.notes.extend(retry_notes(cluster, history, &verdicts));
        }

        let report = Self::with_verdicts(cluster, |_| verdicts, project.config, options);
        let mut report = report.map_err(|error| error.to_string())?;
        report.add_probe(probe);
        Ok(report)
    }

    /// Makes each failure of the probe a risk. A node that could not be checked prevents an all-clear.
    fn add_probe(&mut self, probe: ProbeReport) {
        self.risks.splice(..0, probe.failures());
        let unchecked = probe.nodes_with(Outcome::NotChecked);
        if !unchecked.is_empty() {
            let names = super::wording::names(&unchecked);
            let caveat = &mut self.health.caveat;
            *caveat = format!("{caveat}; the probe cannot check the fencing of {names}");
            if !crate::system::identity::is_root() {
                caveat.push_str(" without root: run it with sudo");
            }
            self.health.is_known = false;
        }
        self.probe = Some(probe);
    }
}

/// Says how to go on for each node that waits after a failed attempt, and whose devices answer. The verdicts of this report
/// do not know the history.
#[cfg(feature = "cli")]
fn retry_notes(
    cluster: &cib_model::Cluster<'_>,
    history: &cib_model::cluster::FencingHistory,
    verdicts: &[crate::linter::core_checks::verdict::NodeVerdict],
) -> Vec<String> {
    use cib_model::internal::{nodes_awaiting_fencing, relevant_failures};

    let mut notes = Vec::new();
    for node in nodes_awaiting_fencing(cluster) {
        let is_repaired = verdicts.iter().any(|verdict| {
            node.is_named(&verdict.node) && verdict.has_passed_probe && verdict.rules.is_empty()
        });
        if is_repaired && !relevant_failures(cluster, history, &node.name).is_empty() {
            notes.push(crate::probe::verdicts::retry_note(cluster, &node.name));
        }
    }
    notes
}

/// Returns the most serious failure of the probe, which no other alarm may hide.
pub(super) fn first_failure(report: &super::StatusReport) -> Option<String> {
    report.probe.as_ref()?.failures().into_iter().next()
}

/// Returns the name, description and value of each number of a probe.
pub(super) fn gauges(probe: &ProbeReport) -> [(&'static str, &'static str, Option<usize>); 3] {
    [
        (
            "probe_nodes_failed",
            "Nodes whose fencing failed the probe from this node.",
            Some(probe.nodes_with(Outcome::Failed).len()),
        ),
        (
            "probe_nodes_unchecked",
            "Nodes whose fencing cannot be probed.",
            Some(probe.nodes_with(Outcome::NotChecked).len()),
        ),
        (
            "probe_devices_failed",
            "Fence devices that failed the probe from this node.",
            Some(probe.failed_devices()),
        ),
    ]
}
