//! Nodes that can be fenced only through their own management boards.

use crate::cluster::fencing::Endpoint;
use crate::cluster::{Cluster, ClusterNode};
use crate::text::hash::HashMap;

impl<'c> Cluster<'c> {
    /// The nodes that have an [only board](Self::only_board_of) and no watchdog, each with that board, in the order of the
    /// document. A board that is the only one of several nodes is not in each of them: these are left out.
    pub fn own_boards(&self) -> Vec<(&ClusterNode<'c>, Endpoint<'c>)> {
        let most = self.devices.len();
        let mut boards = Vec::with_capacity(most);
        let mut is_shared: HashMap<String, bool> = HashMap::default();
        is_shared.reserve(most);
        let mut is_any_shared = false;
        for node in self.nodes().unwrap_or_default() {
            // The other devices of such a node need not be looked at.
            let begins_with_shared = is_any_shared
                && self
                    .first_endpoint_for(node)
                    .is_some_and(|it| is_shared.get(&it.host) == Some(&true));
            if !begins_with_shared
                && !self.is_fenced_by_watchdog(node)
                && let Some(board) = self.only_board_of(node)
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
