//! Looks up the ids that tags and constraints refer to.

use std::collections::BTreeSet;

use crate::cluster::Cluster;
use crate::text::hash::HashSet;

/// # Ids and references
impl<'c> Cluster<'c> {
    /// Returns the ids of all configured elements, including nodes. An `id` that only refers to another element does
    /// not count.
    pub fn configured_ids(&self) -> BTreeSet<String> {
        self.parsed.configured_ids()
    }

    /// Returns whether [`Cluster::configured_ids`] contains this id.
    pub fn is_configured_id(&self, id: &str) -> bool {
        // Fast path: most callers look for a resource.
        self.resource(id).is_some()
            || self
                .configured_ids
                .get_or_init(|| self.parsed.configured_ids())
                .contains(id)
    }

    /// Returns the ids of the resources, templates and tags that constraints refer to.
    pub fn named_in_constraints(&self) -> HashSet<&'c str> {
        let named = self.cib.constraint_refs().into_iter();
        named.map(|named| named.name.as_str()).collect()
    }
}
