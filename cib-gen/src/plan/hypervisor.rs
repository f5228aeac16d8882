//! Checks that no hypervisor is also a cluster node, because both would fail together.

use std::net::IpAddr;

use foldhash::HashSet;

use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::spec::{Guest, Spec};

/// Rejects a hypervisor with a node's name. Returns a note for each whose name differs only by a DNS domain.
pub(super) fn check_hypervisors_are_not_nodes(
    spec: &Spec,
    membership: &Membership<'_, '_>,
) -> Result<Vec<Note>, Error> {
    let guests = spec.distinct_guests().map(|guest| guest.node.clone());
    let names: Vec<_> = guests.chain(membership.nodes()).collect();
    let mut checked = HashSet::default();
    let mut notes = Vec::new();
    for guest in spec
        .guests
        .iter()
        .filter(|guest| checked.insert(guest.hypervisor))
    {
        let note = check_hypervisor(guest, spec, &names)?;
        notes.extend(note.filter(|note| !notes.contains(note)));
    }
    Ok(notes)
}

fn check_hypervisor(guest: &Guest, spec: &Spec, names: &[String]) -> Result<Option<Note>, Error> {
    let host = spec.hypervisor_of(guest).host().trim_end_matches('.');
    if let Some(node) = names.iter().find(|node| node.eq_ignore_ascii_case(host)) {
        let problem = Problem::HypervisorIsNode {
            guest: guest.node.clone(),
            node: node.clone(),
        };
        return Err(problem.in_spec(guest.span));
    }
    let alike = names
        .iter()
        .find(|node| is_short_host_name_of(node, host) || is_short_host_name_of(host, node));
    Ok(alike.map(|node| Note::HypervisorMayBeNode {
        host: host.to_owned(),
        node: node.clone(),
    }))
}

/// Whether `short` is the first label of the host name `long`, as `a` is of `a.example.org`. Never true for an IP
/// address.
fn is_short_host_name_of(short: &str, long: &str) -> bool {
    let Some((label, _)) = long.split_once('.') else {
        return false;
    };
    label.eq_ignore_ascii_case(short) && long.parse::<IpAddr>().is_err()
}
