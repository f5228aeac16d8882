//! States the findings that decide a core check as one short fact, and lists their causes.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::iter::successors;

use cib_model::internal::StableSort as _;
use cib_rules::internal::{CoreCheck, Fact, FencingEffect, ids, traits};
use foldhash::{HashMap, HashSet};

use crate::report::ReportedFinding;
use crate::report::core_outcome::{CoreCause, CoreOutcome};
use crate::report::core_reason::Reason;
use crate::report::core_status::Status;
use crate::report::not_checked::unjudged::list;
use crate::text::phrases::as_clause;

/// Returns an outcome with this status, which the `deciding` findings explain. For a pass, they are its risks. `all` also
/// has their causes.
pub(super) fn explained(
    mut outcome: CoreOutcome,
    (check, status): (CoreCheck, Status),
    mut deciding: Vec<&ReportedFinding>,
    all: &[&ReportedFinding],
) -> CoreOutcome {
    deciding.stable_sort_by_key(|finding| {
        (
            finding.state.rank(),
            finding.core.is_later,
            Reverse(finding.core.node_harm),
            // A finding about a device says why its node cannot be fenced.
            finding.core.classification.effect == FencingEffect::NodeUnfenced
                && finding.cause.is_none(),
            Reverse(finding.original_severity),
        )
    });
    let Some(first) = deciding.first() else {
        return outcome;
    };
    if outcome.status != status {
        outcome = Reason::Explained.into();
        outcome.status = status;
    }

    let by_id: HashMap<_, _> = all.iter().map(|finding| (finding.id, *finding)).collect();
    // If the cause is accepted, the report shows the consequence on its own.
    let cause_of = |finding: &&ReportedFinding| {
        let cause = *by_id.get(&finding.cause?)?;
        (cause.state.rank() <= finding.state.rank()).then_some(cause)
    };

    // The model's other reasons say more than a rule can, because they name all nodes: "`a` and `b` cannot be fenced".
    if outcome.basis.reason == (Reason::QuorumNeedsNodes { is_reset: false }) {
        outcome.basis.reason = Reason::Explained;
    }
    let fact = fact_of(first, check, status);
    let mut devices = BTreeSet::new();
    let mut seen = HashSet::default();
    for &finding in &deciding {
        let is_stated = match outcome.basis.reason {
            Reason::Explained => fact_of(finding, check, status) == fact,
            Reason::FencingDisabled => finding.rule.id == ids::FENCING_DISABLED,
            _ => finding.core.node_harm.is_some() || finding.rule == first.rule,
        };
        if is_stated && let Some(concerned) = &finding.core.concerned {
            devices.extend(concerned.devices.iter().cloned());
        }

        let root = successors(Some(finding), cause_of)
            .last()
            .unwrap_or(finding);
        for concerned in finding.core.concerned.iter().chain(&root.core.concerned) {
            outcome.basis.concerned.add(concerned);
        }
        if seen.is_empty() && status != Status::Passed {
            outcome.help.clone_from(&root.core.help);
        }
        if seen.insert(root.id) {
            let (id, rule) = (root.id, root.rule.id);
            outcome.basis.causes.push(CoreCause {
                id,
                rule,
                is_stated,
            });
        }
    }

    if outcome.basis.reason == Reason::Explained {
        let clause = match (fact, devices.len()) {
            (Fact::Clause(clause), _) => as_clause(clause),
            (Fact::OfDevices(..), 0) => as_clause(first.rule.summary),
            (Fact::OfDevices(words, _), 1) | (Fact::OfDevices(_, words), _) => {
                format!("{} {words}", list(&devices))
            }
        };
        let when = if first.core.is_later {
            "at a later time, "
        } else {
            ""
        };
        outcome.basis.fact = Some(format!("{when}{clause}"));
        outcome.write_reason();
    }
    outcome
}

fn fact_of(finding: &ReportedFinding, check: CoreCheck, status: Status) -> Fact {
    let is_own_check = finding.core.classification.core_check == Some(check);
    if is_own_check && let Some(fact) = traits(finding.rule).fact {
        return fact;
    }
    if finding.core.classification.effect != FencingEffect::DeviceFails {
        return Fact::Clause(finding.rule.summary);
    }
    let words = match (check, status) {
        (CoreCheck::Connections, Status::Failed) if is_own_check => "cannot connect",
        (CoreCheck::Connections, Status::Failed) => "would connect to the wrong host",
        (CoreCheck::Connections, _) => "may be unable to connect",
        (CoreCheck::Fencing, Status::Passed) => "may fail, but every node can be fenced",
        _ => return Fact::Clause(finding.rule.summary),
    };
    Fact::OfDevices(words, words)
}
