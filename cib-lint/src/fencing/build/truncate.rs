//! Which lists of the members that can run a device are needed whole: all of them take the square of the nodes.

use std::collections::{BTreeMap, BTreeSet};

use crate::fencing::FencedNode;

/// How much of the members that can run a device is listed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::fencing) enum Lists {
    /// All of them.
    Whole,
    /// Of all other members only so many as tell that it is all.
    Short,
}

/// The places of the nodes whose lists a picture needs whole. It has one box for a device of several nodes, and counts who can run
/// that by what the first of them says. If this one can run it too, a short list says that all can.
pub(in crate::fencing) fn counted_in_pictures(nodes: &[FencedNode]) -> BTreeSet<usize> {
    let mut firsts = BTreeMap::new();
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
