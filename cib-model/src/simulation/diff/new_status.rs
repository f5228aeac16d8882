//! Corrects the outages of a prediction with the status of the new export.
//!
//! A prediction starts from the old status. If a node was offline then, a ban on the other node seems to stop a service that
//! has long been running on the first. If the node has gone offline since, the same ban only seems to move the service.

use std::collections::{BTreeMap, BTreeSet};

use super::new_nodes::{absent_nodes, join};
use super::normal_operation::{has_maintenance, lacks_nodes, without_maintenance, without_standby};
use super::outages::{judge_copy, working_in_copy};
use super::phases::{Phase, predictions};
use super::{
    Action, ActionKind, Diff, DiffOptions, Effects, EventChange, Harm, Outage, TrapKind, freshness,
    sections,
};
use crate::cib::Parsed;
use crate::cluster::Cluster;
use crate::text::hash::HashMap;

/// The nodes on which each service runs, or is promoted.
type Places = BTreeMap<String, Vec<String>>;

/// What the status of the new export adds to a prediction.
#[derive(Debug, Default)]
pub struct NewStatus {
    /// The services whose predicted outage it rules out.
    pub running: Vec<String>,
    /// The services that should work after the change, but do not with this status. The change need not be the reason, so these
    /// are no outages.
    pub down: Vec<String>,
    /// Whether it differs from the old status, but is not known to be newer. It then corrects no outage.
    pub may_be_older: bool,
}

/// If the status of `new` is newer, removes the outages of the services that run there and keep running. Adds those of the
/// services that only the old configuration keeps running there.
pub fn apply_new_status(
    diff: &mut Diff,
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    options: &DiffOptions,
) -> NewStatus {
    let has_other_status = !new.node_statuses().is_empty() && new.cib.status != old.cib.status;
    if !has_other_status || diff.changes.is_empty() {
        return NewStatus::default();
    }

    let is_fresh = has_fresh_status(old, new);
    let mut running = Places::new();
    if is_fresh {
        running = contradicted_outages(diff, new, options);
        for effects in diff.effects_mut() {
            effects
                .outages
                .retain(|outage| !(is_unwanted(outage) && running.contains_key(&outage.resource)));
            correct_actions(effects, &running);
        }
    }

    let mut down = BTreeSet::new();
    let is_edited = diff.changes.iter().any(|change| !change.is_state);
    if is_edited {
        down = down_with_new_status(old, new, options);
    }
    if is_fresh
        && (is_edited || !running.is_empty())
        && let Some(second) = from_new_status(old, new, options)
    {
        add_missed_effects(diff, &second, &running);
        if is_edited {
            down = &down - &add_missed_outages(diff, &second);
        }
    }
    NewStatus {
        running: running.into_keys().collect(),
        down: down.into_iter().collect(),
        may_be_older: !is_fresh,
    }
}

/// Returns the services that work before and after the change with the old status, but not with the new one.
fn down_with_new_status(
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    options: &DiffOptions,
) -> BTreeSet<String> {
    let working = |parsed: &Parsed<'_>, cluster| {
        working_in_copy(&without_maintenance(parsed), cluster, options)
    };
    let before = working(old.parsed(), old);
    let predicted = working(&sections::apply(old.parsed(), new.parsed()), new);
    match (before, predicted, working(new.parsed(), new)) {
        (Some(before), Some(predicted), Some(now)) => &(&before & &predicted) - &now,
        _ => BTreeSet::new(),
    }
}

/// Returns whether the new file is a later export than the old one. Any real status is better than none.
pub(super) fn has_fresh_status(old: &Cluster<'_>, new: &Cluster<'_>) -> bool {
    !new.node_statuses().is_empty()
        && !freshness::is_simulated(new.cib)
        && (old.node_statuses().is_empty() || freshness::is_newer(new.cib, old.cib))
}

/// Returns whether a service stops or loses its promotion, although the change does not ask for that.
pub(super) fn is_unwanted(outage: &Outage) -> bool {
    !outage.is_requested && !matches!(outage.harm, Harm::Separated(_))
}

/// Returns the services with a predicted outage that the new status shows as working, now and in each later phase.
fn contradicted_outages(diff: &Diff, new: &Cluster<'_>, options: &DiffOptions) -> Places {
    let mut phases = HashMap::default();
    for prediction in predictions(diff) {
        let outages = prediction.effects.iter().flat_map(|all| &all.outages);
        for outage in outages.filter(|outage| is_unwanted(outage)) {
            phases.insert(outage.resource.as_str(), prediction.phase);
        }
    }
    if phases.is_empty() {
        return Places::new();
    }

    let lasting = |parsed| {
        judge_copy(parsed, new, options, |judgement| {
            judgement.lasting_services()
        })
        .unwrap_or_default()
    };
    let mut running = lasting(new.parsed());
    running.retain(|id, _| phases.contains_key(id.as_str()));

    let managed = has_maintenance(new).then(|| without_maintenance(new.parsed()));
    if let Some(managed) = &managed {
        let later = lasting(managed);
        running.retain(|id, _| later.contains_key(id));
    }

    // An export that still lacks a node does not show what happens when that node returns.
    let needs_all_nodes = |id: &str| phases[id] == Phase::WithAllNodes;
    if lacks_nodes(new) && running.keys().any(|id| needs_all_nodes(id)) {
        let mut complete = without_standby(new.parsed());
        for node in absent_nodes(new) {
            join(&mut complete.cib, node);
        }
        let working = working_in_copy(&complete, new, options);
        let working = working.unwrap_or_default();
        running.retain(|id, _| !needs_all_nodes(id) || working.contains(id));
    }
    running
}

/// Replaces the stops and demotions of the `running` services with the moves that lead to their new nodes.
fn correct_actions(effects: &mut Effects, running: &Places) {
    let mut corrected = Vec::new();
    for mut action in std::mem::take(&mut effects.actions) {
        let Some(nodes) = running.get(&action.resource) else {
            corrected.push(action);
            continue;
        };
        action.is_outage = false;
        let stays = nodes.iter().any(|node| action.from.as_ref() == Some(node));
        match (action.kind, &nodes[..]) {
            (ActionKind::Stop | ActionKind::Demote, _) if stays => {}
            (ActionKind::Stop, [node]) => corrected.push(Action {
                kind: ActionKind::Move,
                to: Some(node.clone()),
                ..action
            }),
            (ActionKind::Demote, [node]) => {
                let promotion = Action {
                    kind: ActionKind::Promote,
                    from: Some(node.clone()),
                    to: Some(node.clone()),
                    ..action.clone()
                };
                corrected.extend([action, promotion]);
            }
            _ => corrected.push(action),
        }
    }
    effects.actions = corrected;
}

/// Predicts the same change from the new status.
fn from_new_status(old: &Cluster<'_>, new: &Cluster<'_>, options: &DiffOptions) -> Option<Diff> {
    let mut cib = old.cib.clone();
    cib.status.clone_from(&new.cib.status);
    cib.have_quorum.clone_from(&new.cib.have_quorum);
    cib.dc_uuid.clone_from(&new.cib.dc_uuid);
    Diff::new(&old.parsed().with_cib(cib), new.parsed(), options).ok()
}

/// Adds the outages that only the `second` prediction has, each with its actions. Returns their services.
fn add_missed_outages(diff: &mut Diff, second: &Diff) -> BTreeSet<String> {
    let effects = predictions(diff).flat_map(|prediction| prediction.effects);
    let outages = effects.flat_map(|effects| &effects.outages);
    let known: BTreeSet<_> = outages
        .filter(|outage| !matches!(outage.harm, Harm::Separated(_)))
        .map(|outage| outage.resource.clone())
        .collect();

    let mut added = BTreeSet::new();
    for prediction in predictions(second) {
        // With all nodes back, the new status makes no difference.
        let (Ok(found), Phase::Now | Phase::AfterMaintenance) =
            (prediction.effects, prediction.phase)
        else {
            continue;
        };
        let has_phase = diff.effects_in(prediction.phase).is_some();
        let phase = if has_phase {
            prediction.phase
        } else {
            Phase::Now
        };
        let Some(effects) = diff.effects_in(phase) else {
            continue;
        };

        for outage in found.outages.iter().filter(|outage| is_unwanted(outage)) {
            let id = &outage.resource;
            if known.contains(id) || !added.insert(id.clone()) {
                continue;
            }
            effects.outages.push(outage.clone());
            effects.actions.retain(|action| action.resource != *id);
            let actions = found.actions.iter().filter(|action| action.resource == *id);
            effects.actions.extend(actions.cloned());
        }
    }
    added
}

/// Adds what the first prediction could not see in a service that it took to be stopped: a restart, or a lost failover.
fn add_missed_effects(diff: &mut Diff, second: &Diff, running: &Places) {
    let mut missed = Vec::new();
    for event in predictions(second).flat_map(|prediction| prediction.events) {
        let mut known = predictions(diff).flat_map(|prediction| prediction.events);
        let is_alike = |other: &EventChange| {
            (other.is_worse, &other.resource, &other.harm)
                == (event.is_worse, &event.resource, &event.harm)
        };
        if running.contains_key(&event.resource) && !known.any(is_alike) {
            missed.push(event.clone());
        }
    }
    diff.events.append(&mut missed);

    let (Ok(effects), Ok(second)) = (&mut diff.effects, &second.effects) else {
        return;
    };
    let mut restarts = second.actions.clone();
    restarts.retain(|action| {
        let mut known = effects.actions.iter();
        matches!(action.kind, ActionKind::Restart | ActionKind::Reload)
            && running.contains_key(&action.resource)
            && known.all(|other| other.resource != action.resource)
    });
    effects.actions.append(&mut restarts);

    // With `loss-policy=fence`, a ticket that only the old status lacks also seems to cost the node.
    let spared: Vec<_> = effects
        .fenced
        .extract_if(.., |node| {
            !second.fenced.contains(node) && running.values().flatten().any(|own| own == node)
        })
        .collect();
    effects
        .fencing_reasons
        .retain(|(node, _)| !spared.contains(node));
    diff.traps.retain(|trap| {
        let is_spared = trap.node.as_ref().is_some_and(|node| spared.contains(node));
        !(trap.kind == TrapKind::NodeFenced && is_spared)
    });
}
