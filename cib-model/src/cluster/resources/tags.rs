//! What tags may name, and which of them count in constraints.

use std::collections::{BTreeSet, HashSet};

use crate::cluster::Cluster;

impl<'c> Cluster<'c> {
    /// The ids of what is configured, nodes included: not those by which an element refers to another.
    pub fn configured_ids(&self) -> BTreeSet<String> {
        self.parsed.configured_ids()
    }

    /// Whether anything that is configured has that id: whether [`Cluster::configured_ids`] has it.
    pub fn is_configured_id(&self, id: &str) -> bool {
        // Most who ask mean a resource.
        self.resource(id).is_some()
            || self
                .configured_ids
                .get_or_init(|| self.parsed.configured_ids())
                .contains(id)
    }

    /// The names of resources, templates and tags that constraints mention.
    pub fn named_in_constraints(&self) -> HashSet<&'c str> {
        let named = self.cib.named_by_constraints().into_iter();
        named.map(|named| named.name.as_str()).collect()
    }
}
