//! The four core checks as four rows of text, for any number of clusters.

use std::collections::BTreeSet;

use cib_model::internal::StableSort as _;
use cib_model::text::truncated_list;
use cib_rules::internal::CoreCheck;
use foldhash::HashMap;

use crate::linter::core_checks::CoreResult;
use crate::linter::review::Review;
use crate::report::core_outcome::{CoreOutcome, Words};
use crate::report::core_reason::Reason;
use crate::report::core_status::Status;
use crate::report::state::State;
use crate::text::sanitize::plain;

/// The maximum number of files that a row names.
const MAX_FILES: usize = 2;
/// The maximum number of lines or rules in one list.
const MAX_CAUSES: usize = 3;

/// A check has passed only if it has passed wherever it applies.
const WORST_FIRST: [Status; 5] = [
    Status::Failed,
    Status::NotChecked,
    Status::NotSelected,
    Status::Passed,
    Status::NotApplicable,
];

/// The worst result of one check.
pub(crate) struct Row {
    pub(crate) name: &'static str,
    pub(crate) outcome: CoreOutcome,
    /// Whether the check fails in a cluster in which a baseline does not show that.
    pub(crate) is_new_failure: bool,
    /// The fact, and where to look or what to do.
    pub(crate) text: String,
}

/// Returns the four rows. The check of an upgrade asks other questions, and has none.
pub(crate) fn rows(review: &Review) -> Vec<Row> {
    rows_of(review, &review.core_checks())
}

/// Like [`rows`], for some of the results.
pub(crate) fn rows_of(review: &Review, results: &[CoreResult]) -> Vec<Row> {
    if !review.upgrades.is_empty()
        && results
            .iter()
            .all(|result| result.outcome.status == Status::NotSelected)
    {
        return Vec::new();
    }
    CoreCheck::ALL
        .into_iter()
        .filter_map(|check| row(review, check, results))
        .collect()
}

fn row(review: &Review, check: CoreCheck, results: &[CoreResult]) -> Option<Row> {
    // Beside a cluster, a template or a lone related file counts only if it fails the check.
    let clusters = review
        .clusters
        .iter()
        .filter(|cluster| !cluster.is_only_a_part())
        .count();
    let is_cluster = |result: &CoreResult| !review.cluster(result.cluster).is_only_a_part();
    let own = results.iter().filter(|result| {
        result.check == check
            && (clusters == 0 || is_cluster(result) || result.outcome.status == Status::Failed)
    });
    let status = WORST_FIRST
        .into_iter()
        .find(|status| own.clone().any(|result| result.outcome.status == *status))?;
    let mut worst: Vec<_> = own
        .filter(|result| result.outcome.status == status)
        .collect();

    let failed_before = |result: &&CoreResult| {
        let past = review.cluster(result.cluster).past.as_ref();
        past.is_none_or(|past| {
            past.is_paired && past.status(check).is_none_or(|old| old == Status::Failed)
        })
    };
    // The row quotes the first, and a new failure matters most.
    worst.stable_sort_by_key(failed_before);

    if worst.iter().any(|result| result.outcome.is_at_risk()) {
        worst.retain(|result| result.outcome.is_at_risk());
    }
    let mut outcome = worst[0].outcome.clone();
    let is_plain_pass = status == Status::Passed && !outcome.is_at_risk();
    if is_plain_pass {
        outcome = common_pass(&worst);
    }

    // The row of quorum states the same assumption.
    let with_aid = Reason::OnlyPolicy {
        is_ignored: false,
        aid: outcome.basis.assumed_aid,
    };
    if results.len() == CoreCheck::ALL.len()
        && results
            .iter()
            .any(|result| result.outcome.basis.reason == with_aid)
    {
        outcome.basis.assumed_aid = None;
    }

    let mut text = describe(review, &outcome);
    if clusters > 1 && is_cluster(worst[0]) {
        let worst: Vec<_> = worst.iter().filter(|result| is_cluster(result)).collect();
        let share = format!("in {} of {clusters} clusters", worst.len());
        let files = worst
            .iter()
            .map(|result| review.cluster_title(result.cluster));
        let place = if !is_plain_pass && worst.iter().any(|result| result.outcome != outcome) {
            format!(
                "{share}, such as {}",
                review.cluster_title(worst[0].cluster)
            )
        } else if worst.len() == clusters {
            share
        } else if is_plain_pass {
            "wherever it applies".to_owned()
        } else {
            format!("{share} ({})", truncated_list(files, MAX_FILES))
        };
        text = format!("{place}: {text}");
    }
    Some(Row {
        name: Words::of(check).id,
        outcome,
        is_new_failure: status == Status::Failed && !worst.iter().all(failed_before),
        text: plain(&text).into_owned(),
    })
}

/// Returns the evidence that several passes have in common, and the first conditions.
fn common_pass(results: &[&CoreResult]) -> CoreOutcome {
    let mut common = results[0].outcome.clone();
    for CoreResult { check, outcome, .. } in results {
        if common.evidence != outcome.evidence {
            common.evidence = Some(Words::of(*check).claim.to_owned());
        }
        if common.basis.conditions().next().is_none() {
            common.basis = outcome.basis.clone();
        }
    }
    common
}

/// Returns the text of a row. It has a remedy only if there is no finding to give one.
fn describe(review: &Review, outcome: &CoreOutcome) -> String {
    let basis = &outcome.basis;
    let fact = match basis.fact.as_ref().or(outcome.reason.as_ref()) {
        Some(fact) if !basis.causes.is_empty() => {
            format!("{fact} ({})", locate_causes(review, outcome))
        }
        _ => outcome
            .evidence
            .clone()
            .unwrap_or_else(|| outcome.details()),
    };
    let clauses: Vec<_> = [fact].into_iter().chain(basis.conditions()).collect();
    clauses.join("; ")
}

/// Says where the causes are, or why they are hidden: "line 8; see also line 29", "accepted: fencing-disabled".
fn locate_causes(review: &Review, outcome: &CoreOutcome) -> String {
    let causes: HashMap<_, _> = outcome
        .basis
        .causes
        .iter()
        .map(|cause| (cause.id, cause))
        .collect();
    let (mut stated, mut others, mut hidden) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for file in &review.report.files {
        for finding in &file.all_findings {
            match (causes.get(&finding.id), &finding.state) {
                (None, _) => continue,
                (Some(cause), State::Open | State::Unlisted) if cause.is_stated => {
                    stated.insert((&file.name, finding.primary.start.line))
                }
                (_, State::Open | State::Unlisted) => {
                    others.insert((&file.name, finding.primary.start.line))
                }
                (_, State::Accepted { .. }) => hidden.insert(("accepted", finding.rule.id)),
                (_, State::Known) => hidden.insert(("in the baseline", finding.rule.id)),
                (_, State::Ignored) => hidden.insert(("ignored", finding.rule.id)),
            };
        }
    }

    let list_lines = |lines: &BTreeSet<(&String, u32)>| {
        let mut previous = None;
        let places =
            lines.iter().map(
                |(file, line)| match (review.report.files.len(), lines.len()) {
                    _ if previous.replace(file) == Some(file) => line.to_string(),
                    (1, 1) => format!("line {line}"),
                    (1, _) => format!("lines {line}"),
                    _ => format!("{file}:{line}"),
                },
            );
        (!lines.is_empty()).then(|| truncated_list(places, MAX_CAUSES))
    };
    let mut parts = Vec::from_iter(list_lines(&stated));
    for alike in Vec::from_iter(hidden).chunk_by(|one, next| one.0 == next.0) {
        let rules = truncated_list(alike.iter().map(|(_, rule)| rule), MAX_CAUSES);
        parts.push(format!("{}: {rules}", alike[0].0));
    }
    let see = if parts.is_empty() { "see" } else { "see also" };
    parts.extend(list_lines(&(&others - &stated)).map(|lines| format!("{see} {lines}")));
    parts.join("; ")
}
