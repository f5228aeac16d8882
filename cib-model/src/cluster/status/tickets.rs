//! Finds the ticket constraints whose ticket this site cannot use.

use crate::cib::{Attr, Ticket, TicketState};
use crate::cluster::{Cluster, ClusterResource};
use crate::value::{Boolean, DateTime, Role};

/// A resource that needs a ticket which is not granted, or is in standby.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct MissingTicket<'v, 'c> {
    /// The resource that the constraint names.
    pub resource: &'v ClusterResource<'c>,
    /// The constraint.
    pub constraint: &'c Ticket<'c>,
    /// The name of the ticket.
    pub ticket: &'c str,
    /// Whether the ticket is granted, but in standby.
    pub is_in_standby: bool,
    /// Whether the resource needs the ticket only to be promoted.
    pub is_for_promotion: bool,
}

fn is_true(attr: Option<&Attr<'_, Boolean>>) -> bool {
    attr.is_some_and(|it| it.get() == Ok(true))
}

/// Returns whether booth has recorded that another site holds a ticket, with a lease that lasts beyond `now`.
pub fn is_held_by_other_site(cluster: &Cluster<'_>, ticket: &str, now: DateTime) -> bool {
    let tickets = cluster.cib.status.iter().flat_map(|status| &status.tickets);
    let mut states = tickets.flat_map(|tickets| &tickets.states);
    let Some(state) = states.find(|state| state.id.as_ref().map(Attr::as_str) == Some(ticket))
    else {
        return false;
    };
    let number = |name: &str| {
        let mut attributes = state.extra.attributes.iter();
        let attribute = attributes.find(|attribute| attribute.name == name)?;
        attribute.value.as_str().parse::<i64>().ok()
    };
    // The owner is the id of a site. Without one, booth writes 0 or -1.
    !is_true(state.granted.as_ref())
        && number("owner").is_some_and(|owner| !matches!(owner, 0 | -1))
        && number("expires").is_some_and(|expires| expires > now.epoch_seconds())
}

/// # Status: tickets
impl<'c> Cluster<'c> {
    /// Returns the state of each ticket that is granted to this site.
    pub fn granted_tickets(&self) -> impl Iterator<Item = &'c TicketState<'c>> + use<'c> {
        let tickets = self.cib.status.iter().flat_map(|it| &it.tickets);
        let states = tickets.flat_map(|it| &it.states);
        states.filter(|it| is_true(it.granted.as_ref()))
    }

    /// Returns each resource that lacks a ticket, in the order of the constraints.
    pub fn missing_tickets(&self) -> Vec<MissingTicket<'_, 'c>> {
        let mut missing = Vec::new();
        for constraint in self.cib.tickets() {
            let ticket = constraint.ticket.as_ref().map_or("", Attr::as_str);
            let mut granted = self.granted_tickets();
            let state = granted.find(|it| it.id.as_ref().map(Attr::as_str) == Some(ticket));
            if state.is_some_and(|it| !is_true(it.standby.as_ref())) {
                continue;
            }

            let sets = constraint.resource_sets.iter();
            let in_sets = sets.map(|it| self.resource_set(it)).flat_map(|set| {
                let names = set.references.iter().filter_map(|it| it.id.as_ref());
                names.map(move |name| (name, &set.role))
            });
            let own = constraint.rsc.iter().map(|it| (it, &constraint.rsc_role));
            let stops = constraint.loss_policy.as_ref().map(Attr::as_str) == Some("stop");

            for (name, role) in own.chain(in_sets) {
                let role = role.as_ref().and_then(|it| it.get().ok());
                let target = self.resolve_constraint_target(name.as_str());
                let resources = target.iter().flat_map(|it| it.resources().iter().copied());
                missing.extend(resources.map(|resource| MissingTicket {
                    resource,
                    constraint,
                    ticket,
                    is_in_standby: state.is_some(),
                    is_for_promotion: role == Some(Role::Promoted) && !stops,
                }));
            }
        }
        missing
    }
}
