//! Describes what the failure of a hypervisor does to the fencing, with a remedy in the terms of the specification.

use cib_lint::fencing::{Coverage, FencingReport};

use crate::diagnostic::text::quoted_prose_list;
use crate::plan::Plan;

/// A message and its remedy.
type Risk = (String, &'static str);

fn shared_host_risk(report: &FencingReport) -> Option<String> {
    let covered = report
        .nodes
        .iter()
        .filter(|node| node.coverage == Coverage::Covered);
    let mut weaknesses = covered.flat_map(|node| &node.weaknesses);
    let shared = weaknesses.find(|weakness| weakness.is_shared_endpoint())?;
    let host = shared.endpoint.as_ref()?.host.as_ref()?;
    Some(format!(
        "all fencing depends on `{host}`: if it cannot be reached, no node can be fenced"
    ))
}

/// Describes which guests cannot be fenced after a hypervisor has failed.
pub(super) fn host_risks(report: &FencingReport, plan: &Plan) -> Vec<Risk> {
    let mut fixed = Vec::new();
    let mut migrating = Vec::new();
    for node in &report.nodes {
        let mut weaknesses = node.weaknesses.iter();
        if !weaknesses.any(|it| it.needs_own_hypervisor() || it.is_shared_endpoint()) {
            continue;
        }

        if plan
            .devices
            .iter()
            .any(|device| device.is_for_migration && device.has_target(&node.name))
        {
            migrating.push(node.name.clone());
        } else {
            fixed.push(node.name.clone());
        }
    }

    if migrating.is_empty()
        && let Some(risk) = shared_host_risk(report)
    {
        return vec![(
            risk,
            "spread the nodes across several hypervisors, and give each a backup fence device (`second-level` in a specification)",
        )];
    }

    let mut risks = Vec::new();
    if !fixed.is_empty() {
        let their = if fixed.len() == 1 { "its" } else { "their" };
        let nodes = quoted_prose_list(&fixed);
        risks.push((
            format!("{nodes} cannot be fenced if {their} hypervisor fails"),
            "in a specification, give each hypervisor a `second-level` device, such as its BMC or power outlet",
        ));
    }
    if !migrating.is_empty() {
        let nodes = quoted_prose_list(&migrating);
        risks.push((
            format!("{nodes} cannot be fenced unless every listed hypervisor answers"),
            "for virtual machines, add `[sbd]`",
        ));
    }
    risks
}
