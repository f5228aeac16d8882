//! The remarks below the drill's table.

use cib_model::text::{prose_list, truncated_list};

use super::events::EventRow;
use crate::drill::effect::Kind;
use crate::drill::{AssumedQuorum, DrillReport, EventKind, Role};
use crate::text::phrases::name;

/// The maximum number of services to name that can run on only one node.
const MAX_CONFINED: usize = 5;

/// Returns the assumptions and next steps that apply to these rows.
pub(super) fn of(report: &DrillReport, rows: &[EventRow<'_>]) -> Vec<String> {
    let mut notes = Vec::new();
    let has = |kind| rows.iter().any(|it| it.outcome.has(kind));
    let has_event = |kind| rows.iter().any(|it| it.kind == kind);
    let has_replicas = report.assumed.promotion_scores
        && report.running.iter().any(|it| it.role == Role::Promoted);
    let assumptions = [
        (
            report.assumed.node_attributes,
            "no node is in standby or maintenance (`pcs config` does not show that)",
        ),
        (
            has_event(EventKind::NodeFails) && report.assumed.quorum.is_some(),
            match report.assumed.quorum {
                Some(AssumedQuorum::EqualVotes) => "each node has one vote",
                Some(AssumedQuorum::EqualVotesAndTie) => {
                    "each node has one vote, quorum survives the loss of a hypervisor with half of them"
                }
                _ if has(Kind::NoQuorum) => "quorum holds in the other events",
                _ => "quorum holds",
            },
        ),
        (has(Kind::Fences) || has(Kind::Fenced), "fencing succeeds"),
        (has_replicas && !rows.is_empty(), "replicas are in sync"),
    ];
    let mut assumptions: Vec<_> = assumptions
        .iter()
        .filter(|it| it.0)
        .map(|it| it.1)
        .collect();
    assumptions.extend(report.assumed.sets);
    if !assumptions.is_empty() {
        notes.push(format!("Assumes that {}.", prose_list(assumptions, "and")));
    }
    notes.extend(super::defaults::notes(report));
    if !report.confined.is_empty() {
        let confined = report
            .confined
            .iter()
            .map(|(service, node)| format!("{} ({})", name(service), name(node)));
        notes.push(format!(
            "Allowed on only one node: {}.",
            truncated_list(confined, MAX_CONFINED)
        ));
    }
    if has(Kind::Rebalances) {
        let advice = "Set `resource-stickiness` to prevent the moves marked \"no stickiness\".";
        notes.push(advice.to_owned());
    }
    if report.runs_nothing() {
        let advice = "To simulate failures, set `stonith-enabled=false` in a copy of the file.";
        notes.push(advice.to_owned());
    }
    if report.doubt.is_some() {
        let advice = "To simulate failures, use `cibadmin --query --scope configuration`.";
        notes.push(advice.to_owned());
    }
    notes
}

/// Returns the sentences about the commands of cib-lint that show more.
pub(super) fn commands(report: &DrillReport, rows: &[EventRow<'_>]) -> Vec<String> {
    let has = |kind| rows.iter().any(|it| it.outcome.has(kind));
    let hints = [
        (
            report.conditions.has_failures,
            "`cib-lint status` shows the recorded failures, and how to clean them up.",
        ),
        (
            has(Kind::Apart) || report.start().is_some_and(|it| !it.apart.is_empty()),
            "`cib-lint --select area:colocation` names the missing colocations.",
        ),
        (
            has(Kind::Unfenceable) || has(Kind::FencingDisputed),
            "`cib-lint fencing` shows why a node cannot be fenced.",
        ),
    ];
    let hints = hints.iter().filter(|it| it.0).map(|it| it.1.to_owned());
    let detail = rows.first().map(|worst| {
        let event = &worst.example;
        format!("To see one event in detail: `cib-lint drill --event '{event}' FILE`")
    });
    hints.chain(detail).collect()
}
