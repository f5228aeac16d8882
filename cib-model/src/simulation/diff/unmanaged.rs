//! Finds the services and nodes that a change leaves unmanaged or in maintenance mode.

use super::Change;
use super::outages::old_ids;
use crate::simulation::drill::judgement::Judgement;

/// What Pacemaker manages before a change, but not afterwards.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Unmanaged {
    /// The primitives, and the bundles without one.
    pub services: Vec<String>,
    /// The nodes that enter maintenance mode.
    pub nodes: Vec<String>,
}

pub(super) fn find([before, after]: &[Judgement<'_, '_, '_>; 2], changes: &[Change]) -> Unmanaged {
    let old_ids = old_ids(changes);
    let mut unmanaged = Unmanaged::default();
    for id in after.services() {
        if before.manages(old_ids.get(id).copied().unwrap_or(id)) && !after.manages(id) {
            unmanaged.services.push(id.to_owned());
        }
    }
    let known = before.nodes_in_maintenance();
    for node in after.nodes_in_maintenance() {
        if !known.contains(&node) {
            unmanaged.nodes.push(node.to_owned());
        }
    }
    unmanaged
}
