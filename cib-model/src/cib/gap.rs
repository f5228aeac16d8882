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
    /// There may be other resources, but no other fence devices.
    Services,
    /// There may be other constraints.
    Constraints,
    /// pcs has printed only the first set of parameters, meta-attributes and utilization of each resource. Further sets
    /// are rare, so checks assume that there are none. Only a comparison must allow for them.
    Sets,
    /// Like [`Self::Sets`], for the sets of cluster options.
    OptionSets,
    /// The members of an order set are in alphabetical order, as pcs 0.11.6 to 0.12.2 print them whatever their order is.
    SetOrder,
    /// The real ids may differ from those in the input, so references may appear to dangle.
    Ids,
    /// The schema version is unknown.
    Schema,
    /// The nodes may have further attributes, and the cluster ACLs. Only pcs 0.9 prints attributes, and not always all.
    NodeAttributes,
    /// The nodes may have utilization.
    NodeCapacities,
    /// The commands that create fence devices may not run, or the devices may differ from those in the input.
    FenceDevices,
    /// The configuration has only some statements of its text, so its fence devices do not show what the nodes are.
    Alternative,
    /// pcs adds the operations of an agent that is not known. One plain monitor stands for them.
    AgentOperations,
    /// The statements are steps of a guide, whose reader may skip or undo them.
    Steps,
    /// The text sets up its cluster and never enables SBD, so SBD runs only if something else has enabled it.
    Sbd,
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

/// Returns whether the input is the output of `pcs config` or a similar query.
#[cfg(feature = "simulation")]
pub(crate) fn is_pcs_output(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::NodeAttributes)
}

/// Returns what checks assume about the parts that the input cannot show, as a clause.
pub fn assumption(parsed: &super::Parsed<'_>) -> Option<&'static str> {
    (parsed.has_gap(Gap::Sets) || parsed.has_gap(Gap::OptionSets))
        .then_some("there is no second set of options or parameters (pcs prints only the first)")
}

/// Returns whether the cluster may lack a fence device that the input has.
pub fn has_uncertain_devices(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::FenceDevices)
}

/// Returns whether the input may have changed the order within an order set.
pub fn hides_set_order(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::SetOrder)
}

/// Returns whether the input may omit attributes of its nodes.
pub fn hides_node_attributes(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::NodeAttributes)
}

/// Returns whether the input omits the utilization of its nodes.
pub fn hides_capacities(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::NodeCapacities)
}

/// Returns whether pcs adds the operations of an unknown agent to a resource of the input.
pub fn hides_agent_operations(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::AgentOperations)
}

/// Returns whether the input is a guide, and not the whole output of a cluster within one.
pub fn is_guide(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::Steps)
}

/// Returns whether the input sets up a cluster without enabling SBD.
pub fn never_enables_sbd(parsed: &super::Parsed<'_>) -> bool {
    parsed.has_gap(Gap::Sbd)
}
