//! The sections of `pcs config`.

use crate::input::pcs::config::nodes::Of;
use crate::input::pcs::config::relations::Relation;

/// What the lines below a heading are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input::pcs) enum Section {
    /// Not from the configuration: corosync, or the machine where pcs ran.
    Other,
    Nodes,
    /// What nodes have.
    OfNodes(Of),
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
    ("Corosync Nodes", Section::Other),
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
    ("Quorum", Section::Other),
    ("Node Attributes", Section::OfNodes(Of::Attributes)),
    ("Node Utilization", Section::OfNodes(Of::Utilization)),
];

impl Section {
    /// The section that a line begins. Behind most headings there is nothing.
    pub(in crate::input::pcs) fn of(line: &str) -> Option<Self> {
        let (name, rest) = line.split_once(':')?;
        let (_, section) = HEADINGS.iter().find(|(known, _)| *known == name)?;
        let has_more = matches!(name, "Cluster Name" | "Cluster Properties");
        (has_more || rest.trim().is_empty()).then_some(*section)
    }
}
