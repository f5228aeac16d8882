//! The parts of the view that need nothing but the model, so that a caller can compute them in advance.

use super::fencing::Topology;
use super::locations::Locations;
use super::tree::Tree;
use crate::cib::Cib;
use crate::held::{HeldRule, HeldSet};

/// What is where in a configuration: for [`Cluster::with_layout`](super::Cluster::with_layout).
#[derive(Debug)]
pub struct Layout<'c> {
    pub(super) held_sets: Vec<HeldSet<'c>>,
    pub(super) held_rules: Vec<HeldRule<'c>>,
    pub(super) tree: Tree<'c>,
    pub(super) locations: Locations<'c>,
    pub(super) topology: Topology<'c>,
}

impl<'c> Layout<'c> {
    /// That of this configuration.
    pub fn of(cib: &'c Cib<'c>) -> Self {
        let held_sets = cib.held_sets();
        Self {
            held_rules: cib.held_rules_in(&held_sets),
            held_sets,
            tree: Tree::new(cib),
            locations: Locations::new(cib),
            topology: Topology::new(cib),
        }
    }
}
