//! Recognizes the section headings of `pcs config`.

use crate::readers::pcs::config::nodes::NodeSetKind;
use crate::readers::pcs::config::relations::Relation;

/// A section of `pcs config` output.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers::pcs) enum Section {
    /// Information that is not from the CIB, but from the machine where pcs ran.
    Other,
    CorosyncNodes,
    Quorum,
    Nodes,
    /// Node attributes or node utilization.
    NodeSets(NodeSetKind),
    Resources,
    Levels,
    Locations,
    Relations(Relation),
    Alerts,
    ResourceDefaults,
    OperationDefaults,
    Options,
    Tags,
}

const HEADINGS: [(&str, Section); 23] = [
    ("Cluster Name", Section::Other),
    ("Corosync Nodes", Section::CorosyncNodes),
    ("Pacemaker Nodes", Section::Nodes),
    ("Resources", Section::Resources),
    ("Stonith Devices", Section::Resources),
    ("Fencing Levels", Section::Levels),
    ("Location Constraints", Section::Locations),
    ("Location Set Constraints", Section::Locations),
    ("Ordering Constraints", Section::Relations(Relation::Order)),
    ("Order Constraints", Section::Relations(Relation::Order)),
    ("Order Set Constraints", Section::Relations(Relation::Order)),
    (
        "Colocation Constraints",
        Section::Relations(Relation::Colocation),
    ),
    (
        "Colocation Set Constraints",
        Section::Relations(Relation::Colocation),
    ),
    ("Ticket Constraints", Section::Relations(Relation::Ticket)),
    (
        "Ticket Set Constraints",
        Section::Relations(Relation::Ticket),
    ),
    ("Alerts", Section::Alerts),
    ("Resources Defaults", Section::ResourceDefaults),
    ("Operations Defaults", Section::OperationDefaults),
    ("Cluster Properties", Section::Options),
    ("Tags", Section::Tags),
    ("Quorum", Section::Quorum),
    (
        "Node Attributes",
        Section::NodeSets(NodeSetKind::Attributes),
    ),
    (
        "Node Utilization",
        Section::NodeSets(NodeSetKind::Utilization),
    ),
];

impl Section {
    /// Returns the section if a line is a heading. Most headings must have nothing after the colon.
    pub(in crate::readers::pcs) fn from_heading(line: &str) -> Option<Self> {
        let (name, rest) = line.split_once(':')?;
        let (_, section) = HEADINGS.iter().find(|(known, _)| *known == name)?;
        let has_more = matches!(name, "Cluster Name" | "Cluster Properties");
        (has_more || rest.trim().is_empty()).then_some(*section)
    }
}
