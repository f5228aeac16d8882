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
    /// The nodes may have further attributes, and the cluster ACLs. Only pcs 0.9 prints attributes, and not always all.
    NodeAttributes,
    /// The nodes may have utilization.
    NodeCapacities,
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

/// Returns whether the input may omit attributes of its nodes.
pub fn hides_node_attributes(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::NodeAttributes)
}

/// Returns whether the input omits the utilization of its nodes.
pub fn hides_capacities(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::NodeCapacities)
}
