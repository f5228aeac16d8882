//! Explains how to accept a new finding about a state that is usually planned, such as a standby.
//!
//! The help of these rules is for an audit, which finds a state that was forgotten. A change asks for it.

use cib_model::internal::is_drbd_constraint;
use cib_model::value::DateTime;
use cib_rules::Severity;
use cib_rules::internal::ids;

use crate::linter::allow::describe_entry;
use crate::report::{FileReport, ReportedFinding};

const RULES: [&str; 6] = [
    ids::ALL_RESOURCES_STOPPED,
    ids::LOCATION_LEFT_BY_MOVE,
    ids::MAINTENANCE_MODE_LEFT_ON,
    ids::NODE_IN_MAINTENANCE,
    ids::NODE_IN_STANDBY,
    ids::RESOURCE_UNMANAGED,
];

/// Extends the help of the open findings in a file.
pub(super) fn offer_allows(file: &mut FileReport, now: Option<DateTime>) {
    for finding in file.findings_mut() {
        let Some(help) = finding
            .help_with_steps()
            .filter(|_| may_be_planned(finding))
        else {
            continue;
        };
        // The help of the rule stays last, because a preview appends its command.
        let entry = describe_entry(finding.rule, &finding.subject.id, now);
        let help = help.introduced_by(&format!("to accept this, add {entry};"));

        if let Some(proposal) = &mut finding.proposal {
            proposal.advice = Some(help.clone());
        }
        finding.set_help(Some(help));
    }
}

fn may_be_planned(finding: &ReportedFinding) -> bool {
    // DRBD writes its constraint after a failure.
    RULES.contains(&finding.rule.id)
        && finding.severity > Severity::Info
        && !is_drbd_constraint(&finding.subject.id)
}
