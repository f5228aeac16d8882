//! Finds the hazards that show only when a node fails, or the cluster splits.

use cib_model::Cluster;
use cib_model::internal::{cannot_join, lost_failover, predictions, unknown_failures};
use cib_model::text::{quote_value, truncated_list};
use cib_rules::internal::{absent_node_advice, ids};

use super::{Hazard, HazardKind, MAX_NAMES, RACE_RULES};
use crate::compare::build::Comparison;
use crate::compare::quorum::QuorumChange;
use crate::fencing::{FencingReport, Outcome};

/// Returns the hazards to fencing, quorum and failover.
pub(super) fn find(comparison: &Comparison, old: &Cluster<'_>) -> Vec<Hazard> {
    let mut hazards = weaker_fencing(comparison);
    // A node that cannot join needs no device, but its entry must go first.
    let mut gaps = comparison.fencing.iter().flat_map(|(_, new)| new.gaps());
    if let Some(leftover) = gaps.find(|node| cannot_join(old, &node.name))
        && let Some(lost) = hazards
            .iter_mut()
            .find(|it| it.kind == HazardKind::FencingLost)
    {
        lost.help = Some(absent_node_advice(old, &leftover.name));
    }

    if let Some(change) = &comparison.quorum {
        let kind = match change {
            QuorumChange::Lost { .. } => HazardKind::QuorumLost,
            QuorumChange::Unknown => HazardKind::QuorumUnknown,
        };
        let mut hazard = kind.with_message(change.to_string());
        if let QuorumChange::Lost { offline, .. } = change {
            hazard.help = match offline.first() {
                Some(node) => Some(absent_node_advice(old, node)),
                None => comparison.advice_for_votes.clone(),
            };
        }
        hazards.push(hazard);

        // Nodes without quorum neither fence nor recover anything, and no device or constraint changes that.
        if kind == HazardKind::QuorumLost {
            hazards.retain(|hazard| hazard.kind != HazardKind::FencingLost);
            return hazards;
        }
    }

    hazards.extend(predictions(&comparison.diff).find_map(|prediction| {
        let (service, node) = lost_failover(prediction.events)?;
        let message = format!(
            "{} no longer survives the failure of {}",
            quote_value(service),
            quote_value(node)
        );
        Some(HazardKind::FailoverLost.with_message(prediction.phase.qualify(&message)))
    }));
    if let Some(reason) = unknown_failures(&comparison.diff) {
        let message = format!("the failover is not checked, because {reason}");
        hazards.push(HazardKind::Unpredicted.with_message(message));
    }
    hazards
}

fn weaker_fencing(comparison: &Comparison) -> Vec<Hazard> {
    let new_survivor = comparison
        .fencing
        .as_ref()
        .and_then(|(_, new)| survivor(new));

    let mut hazards = Vec::new();
    for consequence in &comparison.report.worse {
        let kind = match (consequence.kind, consequence.rule) {
            ("fencing", _) => HazardKind::FencingLost,
            ("fallback", _) => HazardKind::FallbackLost,
            // The rule also reports a race that starts only when someone repairs or enables a device.
            (_, Some(ids::FENCE_RACE)) if new_survivor.is_some() => continue,
            (_, Some(rule)) if RACE_RULES.contains(&rule) => HazardKind::FenceRace,
            _ => continue,
        };
        hazards.push(kind.with_message(consequence.message.clone()));
    }

    let Some((old, new)) = &comparison.fencing else {
        return hazards;
    };

    // Lost fencing and a race already imply this.
    if !hazards.iter().any(|hazard| hazard.kind.is_harm()) {
        hazards.extend(changed_survivor(old, new));
    }

    for retarget in &comparison.report.retargets {
        hazards.push(HazardKind::MachineChanges.with_message(retarget.message.clone()));
    }
    hazards
}

fn changed_survivor(old: &FencingReport, new: &FencingReport) -> Option<Hazard> {
    let before = survivor(old)?;
    let after = match new.split.as_ref()?.outcome {
        Outcome::Either => "either node".to_owned(),
        _ => survivor(new)?,
    };
    (before != after).then(|| {
        HazardKind::SurvivorChanges
            .with_message(format!("{after} now survives a split (before: {before})"))
    })
}

/// Names the nodes that the delays protect in a split.
fn survivor(report: &FencingReport) -> Option<String> {
    let split = report.split.as_ref()?;
    let half = match split.outcome {
        Outcome::FirstWins => &split.halves[0],
        Outcome::SecondWins => &split.halves[1],
        _ => return None,
    };
    Some(truncated_list(
        half.nodes.iter().map(|node| quote_value(node)),
        MAX_NAMES,
    ))
}
