//! Finds what a change stops or moves, and its hidden side effects.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::diff::{Action, ActionKind, Effects};
use cib_model::internal::{Phase, predictions};
use cib_model::text::{quote_value, truncated_list};
use cib_model::value::DateTime;
use cib_rules::internal::absent_node_advice;

use super::fenced_nodes::advice_without_quorum;
use super::{Consequence, Evidence, Kind, MAX_NAMES};
use crate::compare::DiffReport;

/// Returns one consequence for all disruptive actions, now or after a maintenance.
pub(super) fn disruption(report: &DiffReport) -> Option<Consequence> {
    let later = report.after_maintenance.iter();
    let mut actions = report
        .actions
        .iter()
        .chain(later.clone().flat_map(|it| &it.actions));
    let mut on_nodes = report
        .fencing
        .iter()
        .chain(later.flat_map(|it| &it.fencing));
    let subject = match actions.find(|action| action.disruptive && !report.is_harmless(action)) {
        Some(action) => &action.resource,
        None => &on_nodes.next()?.node,
    };
    let message = format!("Pacemaker disrupts {}", quote_value(subject));
    Some(Consequence::new(Kind::Disruption, message))
}

pub(super) fn side_effects(report: &DiffReport) -> impl Iterator<Item = Consequence> {
    report.traps.iter().map(|trap| {
        Consequence::new(Kind::SideEffect, trap.message.clone())
            .about(Vec::from_iter(trap.node.clone()))
            .with_help(Some(trap.help.clone()))
    })
}

/// Returns the services that stop or move in each phase. Fence devices are no services.
pub(super) fn of_services(change: &Evidence<'_, '_, '_>) -> Vec<Consequence> {
    let mut all = Vec::new();
    if !change.needs(Kind::ServiceStops) && !change.needs(Kind::ServiceMoves) {
        return all;
    }
    for prediction in predictions(change.diff) {
        if let Ok(effects) = prediction.effects {
            all.extend(change.in_phase(prediction, |clusters| {
                in_phase(effects, prediction.phase, clusters, change.now())
            }));
        }
    }
    all
}

fn in_phase(
    effects: &Effects,
    phase: Phase,
    [old, new]: [&Cluster<'_>; 2],
    now: DateTime,
) -> Vec<Consequence> {
    // The recovery of a service that has failed everywhere is no harm.
    let instances = old.active_instances(now);
    let working: BTreeSet<_> = instances
        .iter()
        .filter(|instance| instance.failure.is_none())
        .map(|instance| instance.resource)
        .collect();
    let is_service = |id: &&str| {
        old.fence_device(id).is_none()
            && (working.contains(id) || instances.iter().all(|instance| instance.resource != *id))
    };
    let services_with = |is_wanted: &dyn Fn(&Action) -> bool| -> BTreeSet<&str> {
        effects
            .actions
            .iter()
            .filter(|action| is_wanted(action))
            // The fencing of that node is a consequence of its own.
            .filter(|action| {
                action
                    .from
                    .as_ref()
                    .is_none_or(|node| !effects.fenced.contains(node))
            })
            .map(|action| action.resource.as_str())
            .filter(is_service)
            .collect()
    };

    // A service that a lost node still seems to run stops everywhere, and starts only after the fencing.
    let mut stale = new.active_instances(now);
    stale.retain(|instance| {
        effects.fenced.iter().any(|node| node == instance.node)
            && instances.iter().all(|known| known.node != instance.node)
    });
    let is_stale = |action: &Action| {
        stale
            .iter()
            .any(|instance| instance.resource == action.resource)
    };

    let moved = services_with(&|action| {
        matches!(action.kind, ActionKind::Move | ActionKind::Migrate) && !is_stale(action)
    });
    let mut stopped = services_with(&|action| match action.kind {
        ActionKind::Stop => true,
        ActionKind::Move => is_stale(action),
        // A move also restarts what is ordered after the service.
        ActionKind::Restart | ActionKind::Demote => {
            !action.chain.iter().any(|id| moved.contains(id.as_str()))
        }
        _ => false,
    });
    stopped.extend(
        effects
            .outages
            .iter()
            .map(|outage| outage.resource.as_str())
            .filter(is_service),
    );

    let mut all = Vec::new();
    for (kind, verb, services) in [
        (Kind::ServiceStops, "stops or interrupts", stopped),
        (Kind::ServiceMoves, "moves", moved),
    ] {
        if services.is_empty() {
            continue;
        }

        let explained = effects.actions.iter().find(|action| {
            services.contains(action.resource.as_str()) && !action.reason.is_empty()
        });
        let lost = stale
            .iter()
            .find(|instance| services.contains(instance.resource));
        let cause = match (lost, explained) {
            (Some(instance), _) => format!(
                ", because the history of the lost node {} shows {} as active there too",
                quote_value(instance.node),
                quote_value(instance.resource)
            ),
            (None, Some(action)) => format!(" ({} {})", action.resource, action.reason),
            (None, None) => String::new(),
        };
        let names = truncated_list(services.into_iter().map(quote_value), MAX_NAMES);
        let help = match lost {
            Some(instance) => Some(absent_node_advice(old, instance.node).into_string()),
            None => advice_without_quorum(old),
        };
        let message = phase.qualify(&format!("Pacemaker {verb} {names}")) + &cause;
        all.push(Consequence::new(kind, message).with_help(help));
    }
    all
}
