//! Finds what an administrator may have forgotten to enable again after maintenance.

use cib_model::value::Role;

use crate::status::Cause;
use crate::status::causes::Investigator;
use crate::status::diagnosis::Diagnosis;
use crate::status::outages::{Outages, intended_causes};
use crate::status::snapshot::{Service, Snapshot};
use crate::status::wording::{names, names_are};

/// Describes the services that a disabled resource keeps down, or a cluster in which all are disabled.
pub(super) fn stopped_services(
    investigator: &Investigator<'_, '_>,
    groups: &[Vec<Diagnosis<'_>>],
) -> Option<String> {
    let outages = Outages::count(investigator, groups);
    if !outages.side_effects.is_empty() {
        let services = &investigator.snapshot.services;
        let ids: Vec<_> = outages
            .side_effects
            .iter()
            .map(|index| services[*index].id())
            .collect();
        return Some(format!(
            "{} down only because {}",
            names_are(&ids),
            intended_causes(&outages.side_effect_roots)
        ));
    }

    // The passive site of a geo cluster is meant to run nothing.
    let is_passive = groups
        .iter()
        .any(|group| group[0].explanation.cause == Cause::Ticket);
    let runs_nothing = outages.total > 0 && outages.stopped == outages.total;
    (runs_nothing && !is_passive).then(|| "the cluster provides no service".to_owned())
}

/// Describes the running services whose monitors are disabled, as `pcs resource unmanage --monitor` leaves them.
pub(super) fn monitors(snapshot: &Snapshot<'_>) -> Option<String> {
    let ids: Vec<_> = snapshot
        .services
        .iter()
        .filter(|service| has_disabled_monitor(snapshot, service))
        .map(Service::id)
        .collect();
    if ids.is_empty() {
        return None;
    }

    Some(format!(
        "the monitoring of {} is disabled (`enabled=false` or `interval=0`), so Pacemaker would not notice a failure",
        names(ids)
    ))
}

/// Returns whether an instance has monitors for its role, none of which recurs.
fn has_disabled_monitor<'v>(snapshot: &Snapshot<'v>, service: &Service<'v>) -> bool {
    let Some(primitive) = service.primitive else {
        return false;
    };

    let mut monitors = snapshot.cluster.operations(primitive);
    monitors.retain(|operation| {
        operation.action() == "monitor" && operation.for_role() != Some(Role::Stopped)
    });

    snapshot.working(service).any(|instance| {
        // A monitor without a role does not run for a promoted instance.
        let is_promoted = instance.role == Role::Promoted;
        let mut of_role = monitors
            .iter()
            .filter(|monitor| (monitor.for_role() == Some(Role::Promoted)) == is_promoted)
            .peekable();
        of_role.peek().is_some() && of_role.all(|monitor| !monitor.is_recurring_monitor())
    })
}
