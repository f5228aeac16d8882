//! The parts of the view that need nothing but the model, so that a caller can compute them in advance.

use crate::cib::{Cib, ScopedRule, ScopedSet};
use crate::cluster::constraints::locations::Locations;
use crate::cluster::fencing::Topology;
use crate::cluster::resources::tree::Tree;

/// What is where in a configuration: for [`Cluster::with_layout`](crate::cluster::Cluster::with_layout).
#[derive(Debug)]
pub struct Layout<'c> {
    pub(in crate::cluster) held_sets: Vec<ScopedSet<'c>>,
    pub(in crate::cluster) held_rules: Vec<ScopedRule<'c>>,
    pub(in crate::cluster) tree: Tree<'c>,
    pub(in crate::cluster) locations: Locations<'c>,
    pub(in crate::cluster) topology: Topology<'c>,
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
