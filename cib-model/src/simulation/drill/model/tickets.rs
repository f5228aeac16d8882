//! Finds the resources that depend on a ticket which the cluster does not have.

use super::Model;
use super::resources::UnitMap;
use crate::cib::{Attr, Ticket, TicketState};
use crate::cluster::Cluster;
use crate::value::{Boolean, Role, Scalar as _};

/// Returns whether a ticket is granted, even if it is in standby. A ticket missing from the status section is not
/// granted.
pub(in crate::simulation::drill) fn is_granted(cluster: &Cluster<'_>, ticket: &Ticket<'_>) -> bool {
    ticket_state(cluster, ticket).is_some_and(|it| is_true(it.granted.as_ref()))
}

fn ticket_state<'v>(cluster: &'v Cluster<'_>, ticket: &Ticket<'_>) -> Option<&'v TicketState<'v>> {
    let name = ticket.ticket.as_ref().map_or("", Attr::as_str);
    let states = cluster.cib.status.iter().flat_map(|it| &it.tickets);
    let mut states = states.flat_map(|it| &it.states);
    states.find(|it| it.id.as_ref().is_some_and(|id| id.as_str() == name))
}

fn is_true(attr: Option<&Attr<'_, Boolean>>) -> bool {
    attr.is_some_and(|it| it.get() == Ok(true))
}

/// Records the resources whose ticket is missing. A ticket in standby counts as missing.
pub(super) fn add_missing_tickets<'v>(
    model: &mut Model<'v>,
    cluster: &'v Cluster<'_>,
    unit_map: &UnitMap,
) {
    for ticket in cluster.cib.tickets() {
        let ticket_state = ticket_state(cluster, ticket);
        if ticket_state
            .is_some_and(|it| is_true(it.granted.as_ref()) && !is_true(it.standby.as_ref()))
        {
            continue;
        }

        // Losing the ticket only demotes promoted instances, unless `loss-policy` is `stop`.
        let policy = ticket.loss_policy.as_ref().map(Attr::as_str);
        let is_strict = policy == Some("stop");
        for (name, role) in ticket_resources(cluster, ticket) {
            let Some(meant) = cluster.resolve_constraint_target(name) else {
                continue;
            };

            for resource in meant.resources() {
                for unit in unit_map.get(&resource.at()).into_iter().flatten() {
                    let only_promotion = role == Some(Role::Promoted) && !is_strict;
                    let unit = if only_promotion {
                        model.role_holder(*unit)
                    } else {
                        *unit
                    };
                    model.tickets.push((unit, ticket, only_promotion));
                }
            }
        }
    }
}

/// Returns the resource names in a ticket constraint, each with its role.
fn ticket_resources<'v>(
    cluster: &'v Cluster<'_>,
    ticket: &'v Ticket<'_>,
) -> Vec<(&'v str, Option<Role>)> {
    let read = |role: &Option<Attr<'_, Role>>| Role::read(role.as_ref()?.as_str()).ok();
    let own = ticket.rsc.iter();
    let mut ticket_resources: Vec<_> = own
        .map(|name| (name.as_str(), read(&ticket.rsc_role)))
        .collect();
    for set in &ticket.resource_sets {
        let set = cluster.resource_set(set);
        let names = set.references.iter().filter_map(|it| it.id.as_ref());
        ticket_resources.extend(names.map(|name| (name.as_str(), read(&set.role))));
    }
    ticket_resources
}
