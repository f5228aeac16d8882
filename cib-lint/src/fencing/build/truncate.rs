//! Decides which lists of the nodes that can run a device must be complete. Complete lists for all devices are
//! quadratic in the number of nodes.

use std::collections::BTreeSet;

use foldhash::HashMap;

use crate::fencing::FencedNode;

/// How completely to list the nodes that can run a device.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ListDetail {
    /// List all nodes.
    Whole,
    /// If all other nodes can run the device, list only enough of them to show that.
    Short,
}

/// Returns the indexes of the nodes whose lists a picture needs in full.
///
/// A picture has one box for a shared device, and counts the nodes that can run it from the list of its first target.
/// If that target can run the device too, a short list is enough to show that all nodes can.
pub(in crate::fencing) fn nodes_needing_full_lists(nodes: &[FencedNode]) -> BTreeSet<usize> {
    let mut firsts = HashMap::default();
    let mut counted = BTreeSet::new();
    for (at, node) in nodes.iter().enumerate() {
        for device in node.ways.iter().flat_map(|way| &way.devices) {
            let (first, runs_there) = *firsts
                .entry(&device.name)
                .or_insert((at, device.runs_on_target));
            if first != at && runs_there != Some(true) {
                counted.insert(first);
            }
        }
    }
    counted
}
