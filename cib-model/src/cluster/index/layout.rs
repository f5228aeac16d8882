//! The indexes that depend only on the parsed CIB, so that a caller can build them in advance.

use crate::cib::{Cib, ScopedRule, ScopedSet};
use crate::cluster::constraints::locations::Locations;
use crate::cluster::fencing::Topology;
use crate::cluster::resources::tree::ResourceTree;

/// Prebuilt indexes of a CIB's resources, attribute sets, location constraints and fencing levels, for
/// [`Cluster::with_layout`](crate::cluster::Cluster::with_layout).
#[derive(Debug)]
pub(crate) struct Layout<'c> {
    pub(in crate::cluster) scoped_sets: Vec<ScopedSet<'c>>,
    pub(in crate::cluster) scoped_rules: Vec<ScopedRule<'c>>,
    pub(in crate::cluster) tree: ResourceTree<'c>,
    pub(in crate::cluster) locations: Locations<'c>,
    pub(in crate::cluster) topology: Topology<'c>,
}

impl<'c> Layout<'c> {
    /// Builds the indexes for a CIB.
    pub(crate) fn of(cib: &'c Cib<'c>) -> Self {
        let scoped_sets = cib.scoped_sets();
        Self {
            scoped_rules: cib.scoped_rules_in(&scoped_sets),
            scoped_sets,
            tree: ResourceTree::new(cib),
            locations: Locations::new(cib),
            topology: Topology::new(cib),
        }
    }
}
