//! Finds nodes that can be fenced only through their own BMC.

use crate::cluster::fencing::Endpoint;
use crate::cluster::{Cluster, ClusterNode};
use crate::text::hash::HashMap;

/// # Fencing: dependence on a BMC
impl<'c> Cluster<'c> {
    /// Returns the nodes that [depend on a BMC](Self::required_bmc_of) and have no watchdog, each with that BMC, in
    /// document order.
    ///
    /// A BMC that several nodes depend on cannot be built into each of them, so these nodes are omitted.
    pub fn nodes_dependent_on_own_bmc(&self) -> Vec<(&ClusterNode<'c>, Endpoint<'c>)> {
        let most = self.devices.len();
        let mut boards = Vec::with_capacity(most);
        let mut is_shared: HashMap<String, bool> = HashMap::default();
        is_shared.reserve(most);

        let mut is_any_shared = false;
        for node in self.nodes().unwrap_or_default() {
            // If the first device uses a shared BMC, the node's other devices need not be checked.
            let begins_with_shared = is_any_shared
                && self
                    .first_endpoint_for(node)
                    .is_some_and(|it| is_shared.get(&it.host) == Some(&true));
            if !begins_with_shared
                && !self.is_fenced_by_watchdog(node)
                && let Some(board) = self.required_bmc_of(node)
            {
                let known = is_shared.entry(board.host.clone());
                is_any_shared |= *known.and_modify(|it| *it = true).or_default();
                boards.push((node, board));
            }
        }

        if is_any_shared {
            boards.retain(|(_, board)| is_shared.get(&board.host) == Some(&false));
        }
        boards
    }
}
