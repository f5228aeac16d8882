//! Counts the findings of a baseline that no longer occur.

use cib_model::internal::in_key_order;
use cib_rules::Severity;
use foldhash::HashMap;

use super::Baseline;
use crate::linter::review::Review;
use crate::report::state::State;

/// Returns how many fewer findings each rule has, in total for each cluster of the baseline. A finding that only changes, that
/// is accepted, or whose resource is removed, is not solved.
///
/// `clusters` has the baseline's cluster for each file of the review, to which the baseline is not applied yet.
pub(super) fn count(
    baseline: &Baseline,
    review: &Review,
    clusters: &[Option<usize>],
) -> HashMap<usize, usize> {
    let mut solved = HashMap::default();
    if !review.is_complete() {
        return solved;
    }

    // For each cluster and rule: the number of findings, and their lowest severity.
    let mut surplus = HashMap::default();
    for (index, cluster) in baseline.clusters.iter().enumerate() {
        for finding in cluster.findings.unmatched() {
            if cluster.removed.contains(&finding.id) {
                continue;
            }
            let (count, mildest) = surplus
                .entry((Some(index), finding.original_rule()))
                .or_insert((0_usize, Severity::Error));
            *count += 1;
            if let Some(extent) = &finding.extent {
                *mildest = extent.severity.min(*mildest);
            }
        }
    }

    let files = review.report.files.iter().enumerate();
    let findings = files
        .flat_map(|(index, file)| {
            file.all_findings
                .iter()
                .map(move |finding| (index, finding))
        })
        .filter(|(_, finding)| matches!(finding.state, State::Open | State::Accepted { .. }));
    let mut worst_new: HashMap<_, Severity> = HashMap::default();
    for (file, finding) in findings {
        let cluster = clusters.get(file).copied().flatten();
        if let Some((count, _)) = surplus.get_mut(&(cluster, finding.rule.original_id())) {
            *count = count.saturating_sub(1);
        }
        if !surplus.contains_key(&(cluster, finding.rule.original_id())) {
            let worst = worst_new
                .entry((cluster, finding.rule.area))
                .or_insert(finding.severity);
            *worst = finding.severity.max(*worst);
        }
    }

    // This run says nothing about the rules and files that it leaves out.
    let mut areas: HashMap<_, _> = review
        .report
        .rules
        .iter()
        .map(|rule| (rule.original_id(), rule.area))
        .collect();
    for finding in review.report.all_findings() {
        if finding.state == State::Ignored {
            areas.remove(finding.rule.original_id());
        }
    }
    let mut files = vec![0; baseline.clusters.len()];
    for cluster in clusters.iter().flatten() {
        files[*cluster] += 1;
    }
    // A new finding can hide one that is no more severe, as disabled fencing ends a fence race.
    surplus.retain(|&(cluster, rule), (_, severity)| {
        cluster.is_some_and(|index| files[index] >= baseline.clusters[index].files.len())
            && areas
                .get(rule)
                .is_some_and(|area| worst_new.get(&(cluster, *area)) < Some(&*severity))
    });
    for ((cluster, _), (count, _)) in in_key_order(surplus) {
        *solved.entry(cluster.unwrap_or_default()).or_default() += count;
    }
    solved
}
