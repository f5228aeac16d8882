//! Finds the entries of a specification by node and by domain. A migrating guest has one for each hypervisor.

use foldhash::{HashMap, HashSet};

use super::Guest;
use super::hypervisor::uri::connection_key;

/// The positions of the guests in a specification. Node names are in lower case.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct GuestIndex {
    /// For each hypervisor, the first one with an equivalent URI.
    pub(super) connections: Vec<usize>,
    /// The first hypervisor with each [`connection_key`].
    by_connection_key: HashMap<String, usize>,
    by_node: HashMap<String, Vec<usize>>,
    /// The nodes of each connection.
    placed: HashSet<(usize, String)>,
    by_domain: HashMap<(usize, String), usize>,
}

impl GuestIndex {
    /// Records the URI of the next hypervisor.
    pub(super) fn add_connection(&mut self, uri: &str) {
        let first = self.by_connection_key.entry(connection_key(uri));
        self.connections
            .push(*first.or_insert(self.connections.len()));
    }

    pub(super) fn insert(&mut self, position: usize, guest: &Guest) {
        let (connection, node) = self.key(guest);
        self.by_domain
            .insert((connection, guest.domain.clone()), position);
        self.by_node.entry(node.clone()).or_default().push(position);
        self.placed.insert((connection, node));
    }

    /// Indexes the guests again after their order has changed.
    pub(super) fn rebuild(&mut self, guests: &[Guest]) {
        *self = Self {
            connections: std::mem::take(&mut self.connections),
            by_connection_key: std::mem::take(&mut self.by_connection_key),
            ..Self::default()
        };
        for (position, guest) in guests.iter().enumerate() {
            self.insert(position, guest);
        }
    }

    pub(super) fn positions_of(&self, node: &str) -> &[usize] {
        let positions = self.by_node.get(&node.to_ascii_lowercase());
        positions.map_or(&[], Vec::as_slice)
    }

    /// Returns whether the hypervisor of a guest already has its node.
    pub(super) fn is_placed(&self, guest: &Guest) -> bool {
        self.placed.contains(&self.key(guest))
    }

    /// Returns the entry that already has the domain of a guest on its hypervisor.
    pub(super) fn owner_of_domain(&self, guest: &Guest) -> Option<usize> {
        let key = (self.connections[guest.hypervisor], guest.domain.clone());
        self.by_domain.get(&key).copied()
    }

    fn key(&self, guest: &Guest) -> (usize, String) {
        (
            self.connections[guest.hypervisor],
            guest.node.to_ascii_lowercase(),
        )
    }
}
