//! Puts working fencing before each help that lets both sides of a split continue, such as "set `two_node: 1`".
//!
//! A rule cannot do that itself: only the verdicts show whether the devices work.

use cib_model::Cluster;
use cib_model::internal::cannot_join;
use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_rules::finding::{Finding, Help};
use cib_rules::internal::{
    CoreCheck, missing_members, risk_of_enabling_fencing, split_warning, traits,
};

use super::analysis::Analysis;
use super::cluster_findings::ClusterFindings;
use super::core_checks::verdict::{Fenceability, Judge, NodeVerdict};

/// The maximum number of nodes that the step names.
const MAX_NAMED: usize = 3;
/// The maximum number of nodes that are judged: each can have all devices, which would take quadratic time.
const MAX_JUDGED: usize = 32;

/// Adds the first step to each help that needs one.
pub(super) fn put_fencing_first(original: Analysis<'_>, found: &mut ClusterFindings) {
    if !found.iter_mut().any(|found| found.finding.needs_fencing) {
        return;
    }
    let verdicts = verdicts(original, found);
    let cluster = original.cluster;
    // With its new quorum, this side fences the nodes that it cannot see.
    let warning = split_warning(cluster, &missing_members(cluster)).map(Help::from);
    let steps = match (warning, first_step(cluster, &verdicts)) {
        (Some(warning), Some(step)) => warning.join("; next, ", step),
        (Some(warning), None) => warning,
        (None, Some(step)) => Help::first(step),
        (None, None) => return,
    };

    let waiting = found.iter_mut().filter(|found| found.finding.needs_fencing);
    for Finding { help, .. } in waiting.map(|found| &mut found.finding) {
        *help = help.take().map(|help| help.after(steps.clone()));
    }
}

/// Returns the verdicts on the first nodes. Not every run answers the core checks, which have them all.
fn verdicts(original: Analysis<'_>, found: &mut ClusterFindings) -> Vec<NodeVerdict> {
    let cluster = original.cluster;
    let companions = &original.related.companions;
    let mut judge = Judge::new(cluster, companions, &original.linter.config);
    for found in found.iter_mut() {
        judge.add(found.rule, &found.finding, found.core.classification);
    }

    let nodes = cluster.fencing_nodes().unwrap_or_default().iter();
    nodes
        .take(MAX_JUDGED)
        .map(|node| judge.verdict(&cluster.fencing_with(node, companions)))
        .collect()
}

/// Returns the step after which fencing decides a split, or `None` if it already would.
fn first_step(cluster: &Cluster<'_>, verdicts: &[NodeVerdict]) -> Option<String> {
    if cluster.fencing_enabled() == Some(false) {
        let step = "enable fencing with a working device for every node";
        return Some(match risk_of_enabling_fencing(cluster) {
            Some(risk) => format!("{step} ({risk})"),
            None => step.to_owned(),
        });
    }

    let mut broken = Vec::new();
    let mut is_in_doubt =
        !(1..MAX_JUDGED).contains(&verdicts.len()) || cluster.fencing_enabled().is_none();
    for node in verdicts {
        if !has_device_problem(node) || cannot_join(cluster, &node.node) {
            continue;
        }
        // If the model is undecided, the verdict can be `Broken` because of the votes.
        if node.verdict == Fenceability::Broken && !node.is_decided_by_quorum {
            broken.push(quote_value(&node.node));
        } else {
            is_in_doubt = true;
        }
    }

    let names = match broken.len() {
        0 => return is_in_doubt.then(|| "make sure that fencing works".to_owned()),
        1..=MAX_NAMED => prose_list(broken, "and"),
        _ => truncated_list(broken.into_iter(), MAX_NAMED),
    };
    Some(format!("make fencing work for {names}"))
}

/// Returns whether the devices of a node fail or may fail, whatever the votes are.
fn has_device_problem(node: &NodeVerdict) -> bool {
    if matches!(node.verdict, Fenceability::Fenceable | Fenceability::Unused) {
        return false;
    }
    if node.model.can_be_fenced() != Some(true) {
        return true;
    }
    // A corosync that does not start also breaks every node.
    let mut rules = node.rules.iter().filter_map(|id| cib_rules::find(id));
    !node.is_decided_by_quorum
        && rules.any(|rule| traits(rule).core_check != Some(CoreCheck::Quorum))
}
