//! Gaps: parts of a configuration that the input may describe incompletely.

/// A part of the configuration that may be incomplete in the input, so that rules cannot rely on it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Gap {
    /// There may be other nodes.
    Nodes,
    /// Cluster options that the input lacks may have any value.
    Options,
    /// There may be other resources.
    Resources,
    /// There may be other constraints.
    Constraints,
    /// Resources may have further parameter sets besides the one in the input.
    Sets,
    /// The real ids may differ from those in the input, so references may appear to dangle.
    Ids,
    /// The schema version is unknown.
    Schema,
}

impl Gap {
    /// The gaps of an excerpt, which contains only selected elements of a configuration.
    pub(crate) const OF_EXCERPT: [Self; 4] = [
        Self::Nodes,
        Self::Options,
        Self::Resources,
        Self::Constraints,
    ];
}
