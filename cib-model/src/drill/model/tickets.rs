//! Which resources need a ticket that the cluster does not have.

use super::Plan;
use super::resources::Places;
use crate::cib::{Attr, Ticket, TicketState};
use crate::cluster::Cluster;
use crate::value::{Boolean, Role, Scalar as _};

/// Whether the site has a ticket, in standby or not. One of which the status section says nothing is not granted.
pub(in crate::drill) fn is_granted(cluster: &Cluster<'_>, ticket: &Ticket<'_>) -> bool {
    state(cluster, ticket).is_some_and(|it| is(it.granted.as_ref()))
}

fn state<'v>(cluster: &'v Cluster<'_>, ticket: &Ticket<'_>) -> Option<&'v TicketState<'v>> {
    let name = ticket.ticket.as_ref().map_or("", Attr::as_str);
    let states = cluster.cib.status.iter().flat_map(|it| &it.tickets);
    let mut states = states.flat_map(|it| &it.states);
    states.find(|it| it.id.as_ref().is_some_and(|id| id.as_str() == name))
}

fn is(attr: Option<&Attr<'_, Boolean>>) -> bool {
    attr.is_some_and(|it| it.get() == Ok(true))
}

/// Finds who lacks a ticket. One in standby counts as if the site did not have it.
pub(super) fn add<'v>(plan: &mut Plan<'v>, cluster: &'v Cluster<'_>, places: &Places) {
    for ticket in cluster.cib.tickets() {
        let state = state(cluster, ticket);
        if state.is_some_and(|it| is(it.granted.as_ref()) && !is(it.standby.as_ref())) {
            continue;
        }
        // Without the ticket, promoted instances are only demoted, unless more is asked for.
        let policy = ticket.loss_policy.as_ref().map(Attr::as_str);
        let is_strict = policy == Some("stop");
        for (name, role) in subjects(cluster, ticket) {
            let Some(meant) = cluster.meaning_of(name) else {
                continue;
            };
            for resource in meant.resources() {
                for unit in places.get(&resource.at()).into_iter().flatten() {
                    let only_promotion = role == Some(Role::Promoted) && !is_strict;
                    plan.tickets.push((*unit, ticket, only_promotion));
                }
            }
        }
    }
}

/// The names in the constraint, each with its role.
fn subjects<'v>(cluster: &'v Cluster<'_>, ticket: &'v Ticket<'_>) -> Vec<(&'v str, Option<Role>)> {
    let read = |role: &Option<Attr<'_, Role>>| Role::read(role.as_ref()?.as_str()).ok();
    let own = ticket.rsc.iter();
    let mut subjects: Vec<_> = own
        .map(|name| (name.as_str(), read(&ticket.rsc_role)))
        .collect();
    for set in &ticket.resource_sets {
        let set = cluster.resource_set(set);
        let names = set.references.iter().filter_map(|it| it.id.as_ref());
        subjects.extend(names.map(|name| (name.as_str(), read(&set.role))));
    }
    subjects
}
