//! Words the result of a core check from the findings that decide it: a fact, its rule, and its remedy.

use std::cmp::Reverse;
use std::iter::successors;

use cib_model::internal::StableSort as _;
use cib_rules::internal::FencingEffect;
use foldhash::{HashMap, HashSet};

use super::verdict::list_rules;
use crate::report::core_outcome::{Basis, CoreOutcome, Status};
use crate::report::record::{Record, State};
use crate::text::phrases::{count, first_clause};

/// Returns an outcome with this status, which the `deciding` findings explain. `all` also has their causes.
pub(super) fn explained(
    of_model: CoreOutcome,
    status: Status,
    deciding: &[&Record],
    all: &[&Record],
) -> CoreOutcome {
    let causes = root_causes(deciding, all);
    let [first, others @ ..] = &causes[..] else {
        return of_model;
    };
    let Some(statement) = &first.statement else {
        return of_model;
    };

    // Only the model names all nodes that are affected: "`a` and `b` cannot be fenced".
    let summary = of_model.reason.as_deref().map(first_clause);
    let message = &*statement.message;
    let repeats = |summary: &str| {
        let has_one_name = summary.matches('`').count() == 2;
        message.starts_with(summary)
            || (has_one_name && first.classification.effect == FencingEffect::NodeUnfenced)
    };
    let fact = match summary {
        _ if of_model.status != status => message.to_owned(),
        Some(summary) if !repeats(summary) => {
            let joint = if others.is_empty() {
                ":"
            } else {
                "; one cause:"
            };
            format!("{summary}{joint} {}", without_consequence(message))
        }
        _ => without_consequence(message).to_owned(),
    };

    let mut steps = Vec::from_iter(statement.help.clone());
    if !others.is_empty() {
        let rules = list_rules(others.iter().map(|record| &record.rule.id));
        steps.push(format!(
            "also correct {} ({rules})",
            count(others.len(), "more finding")
        ));
    }

    let mut basis = if of_model.status == status {
        of_model.basis
    } else {
        Basis::default()
    };
    add_causes(&mut basis, deciding, &causes);
    CoreOutcome {
        status,
        reason: Some(format!("{} {}", shortened(&fact), reference(first))),
        // "did you mean `a`?"
        help: (!steps.is_empty()).then(|| steps.join("; ").replace("?; also", "? Also")),
        evidence: None,
        basis,
    }
}

/// Adds to a pass the first of its risks, and counts the others.
pub(super) fn with_risks(mut pass: CoreOutcome, risks: &[&Record], all: &[&Record]) -> CoreOutcome {
    let causes = root_causes(risks, all);
    add_causes(&mut pass.basis, risks, &causes);
    if let [first, others @ ..] = &causes[..]
        && let Some(statement) = &first.statement
    {
        let mut parts = vec![format!(
            "{} {}",
            shortened(without_consequence(&statement.message)),
            reference(first)
        )];
        if !others.is_empty() {
            parts.push(count(others.len(), "more risk"));
        }
        parts.extend(pass.reason);
        pass.reason = Some(parts.join("; "));
    }
    pass
}

fn add_causes(basis: &mut Basis, deciding: &[&Record], causes: &[&Record]) {
    basis.causes = causes
        .iter()
        .map(|cause| (cause.id, cause.rule.id))
        .collect();
    let records = deciding.iter().chain(causes);
    for concerned in records.filter_map(|record| record.concerned.as_deref()) {
        basis.concerned.add(concerned);
    }
}

/// Replaces each finding with the one whose correction removes it, and sorts them by what to correct first.
fn root_causes<'r>(findings: &[&'r Record], all: &[&'r Record]) -> Vec<&'r Record> {
    let by_id: HashMap<_, _> = all.iter().map(|record| (record.id, *record)).collect();
    // If the cause is accepted, the report shows the consequence on its own.
    let cause_of = |record: &&Record| {
        let cause = *by_id.get(&record.cause?)?;
        (cause.state <= record.state).then_some(cause)
    };

    let mut findings = findings.to_vec();
    findings.stable_sort_by_key(|record| {
        (
            record.state,
            record.is_later,
            Reverse(record.node_harm),
            // A finding about a device says why its node cannot be fenced.
            record.classification.effect == FencingEffect::NodeUnfenced && record.cause.is_none(),
            Reverse(record.severity),
        )
    });

    let mut seen = HashSet::default();
    let roots = findings
        .into_iter()
        .filter_map(|record| successors(Some(record), cause_of).last());
    roots.filter(|root| seen.insert(root.id)).collect()
}

/// Leaves out the kind of a device, which is obvious in these lines.
fn shortened(fact: &str) -> String {
    fact.replace("the fence device `", "`")
}

/// Shortens "`f` is disabled: no node can use it" to its first clause. The rest stays if it has a name or a period.
fn without_consequence(message: &str) -> &str {
    let first = first_clause(message);
    // "`f` cannot fence: no node is allowed to use it" has its consequence first.
    if message[first.len()..].contains(['`', '(']) || first.contains("cannot fence") {
        return message;
    }
    first
}

/// Returns the rule of a finding in brackets, and why the report does not show the finding.
fn reference(record: &Record) -> String {
    let state = match record.state {
        State::Open => "",
        State::Accepted => ", accepted",
        State::Known => ", known from the baseline",
        State::Ignored => ", ignored",
    };
    format!("[{}{state}]", record.rule.id)
}
