//! The notes and warnings of the summary. A note, a finding and a weakness about the same thing are one entry.

use cib_lint::fencing::{Coverage, FencingReport};
use cib_model::secrets::Secrets;
use cib_rules::internal::ids;

use crate::cli::message::Messages;
use crate::diagnostic::note::Note;
use crate::diagnostic::text::quoted_list;
use crate::plan::Plan;
use crate::review::Reviewed;

/// A message and its remedy.
type Risk = (String, &'static str);

/// Prints the notes, the findings, and what the failure of a hypervisor does. `has_table` says whether the changes were listed.
pub(super) fn print(
    reviewed: &Reviewed,
    has_table: bool,
    secrets: &Secrets<'_>,
    messages: &mut Messages,
) {
    let plan = &reviewed.generated.plan;
    let has_finding = |rule| reviewed.findings.iter().any(|finding| finding.rule == rule);
    for note in &plan.notes {
        match note {
            Note::FencingWasOff { .. } if has_table => {}
            Note::NoMajorityWithout { .. }
                if has_finding(ids::QUORUM_DEPENDS_ON_ONE_HYPERVISOR) => {}
            Note::FencingBroken { reason, .. }
                if reviewed
                    .findings
                    .iter()
                    .any(|finding| reason.ends_with(&format!("({})", finding.rule)))
                    && has_table => {}
            _ => messages.note(note, secrets),
        }
    }

    // These risks replace the finding, because their remedy is in the terms of the specification.
    let is_warning = has_finding(ids::FENCE_SHARED_HYPERVISOR);
    let risks = match &reviewed.fencing {
        Some(report) if has_table || is_warning => host_risks(report, plan),
        _ => Vec::new(),
    };
    for finding in &reviewed.findings {
        if finding.rule != ids::FENCE_SHARED_HYPERVISOR || risks.is_empty() {
            messages.finding(finding);
        }
    }
    for (mut message, help) in risks {
        secrets.hide_in_message(&mut message);
        if is_warning {
            messages.warning(&format!("{message} ({})", ids::FENCE_SHARED_HYPERVISOR));
        } else {
            messages.remark(&message);
        }
        messages.help(help);
    }
}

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
fn host_risks(report: &FencingReport, plan: &Plan) -> Vec<Risk> {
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
            "distribute the nodes over several hosts, and give each a `second-level`",
        )];
    }

    let mut risks = Vec::new();
    if !fixed.is_empty() {
        let their = if fixed.len() == 1 { "its" } else { "their" };
        let nodes = quoted_list(&fixed);
        risks.push((
            format!("{nodes} cannot be fenced if {their} hypervisor fails"),
            "in a specification, give each hypervisor a `second-level`: its BMC or outlet",
        ));
    }
    if !migrating.is_empty() {
        let nodes = quoted_list(&migrating);
        risks.push((
            format!("{nodes} cannot be fenced unless every listed hypervisor answers"),
            "for virtual machines, add `[sbd]`",
        ));
    }
    risks
}
