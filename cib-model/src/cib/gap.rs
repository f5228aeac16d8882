//! What a text leaves open although it speaks of it.

/// Something of which a document may not have all.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Gap {
    /// There may be other nodes.
    Nodes,
    /// Cluster options that are not there may have any value.
    Options,
    /// There may be other resources.
    Resources,
    /// There may be other constraints.
    Constraints,
    /// Resources may have other sets of parameters, beside the one that is there.
    Sets,
    /// Elements may have other ids than they are given, so that references to them lead nowhere.
    Ids,
    /// The configuration may be of any schema.
    Schema,
}

impl Gap {
    /// The gaps of a document that has some elements from anywhere in a configuration.
    pub(crate) const OF_EXCERPT: [Self; 4] = [
        Self::Nodes,
        Self::Options,
        Self::Resources,
        Self::Constraints,
    ];
}
