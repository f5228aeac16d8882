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
    /// The nodes may have attributes and utilization, and the cluster ACLs. `pcs config` omits all three.
    NodeValues,
    /// The commands that create fence devices may not run.
    FenceDevices,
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

/// Returns whether the input lists nodes, but not their attributes and utilization.
pub fn hides_node_values(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::NodeValues)
}
