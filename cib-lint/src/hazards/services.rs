//! Finds the services that a change stops or moves.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::diff::{Action, ActionKind, Effects};
use cib_model::internal::Phase;
use cib_model::text::{quote_value, truncated_list};
use cib_model::value::DateTime;
use cib_rules::internal::absent_node_advice;

use super::fenced_nodes::advice_without_quorum;
use super::{Hazard, HazardKind, MAX_NAMES};

/// Returns the services that stop or move. Fence devices are no services.
pub(super) fn find(
    effects: &Effects,
    phase: Phase,
    [old, new]: [&Cluster<'_>; 2],
    now: DateTime,
) -> Vec<Hazard> {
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
            // The fencing of that node is a hazard of its own.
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

    let mut hazards = Vec::new();
    for (kind, verb, services) in [
        (HazardKind::ServiceStops, "stops or interrupts", stopped),
        (HazardKind::ServiceMoves, "moves", moved),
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
            Some(instance) => Some(absent_node_advice(old, instance.node)),
            None => advice_without_quorum(old),
        };
        hazards.push(Hazard {
            help,
            ..kind.with_message(phase.qualify(&format!("Pacemaker {verb} {names}")) + &cause)
        });
    }
    hazards
}
