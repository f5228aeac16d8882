//! Ranks rules by the consequence of their findings.

use cib_rules::{Area, Category, Rule};

/// The consequence of a finding, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Consequence {
    Rejected,
    DataAtRisk,
    NoFailover,
    Interruption,
    Other,
    Deviation,
}

impl Consequence {
    pub(super) fn of(rule: &Rule) -> Self {
        match (rule.category, rule.area) {
            _ if rule.requires_profile() => Self::Deviation,
            (Category::Schema, _) => Self::Rejected,
            (Category::Safety, _) => Self::DataAtRisk,
            // Maintenance, standby, and what a manual move has left.
            (Category::State, _)
            | (
                Category::Availability,
                Area::Fencing | Area::FencingTopology | Area::Quorum | Area::Location,
            ) if rule.area != Area::Corosync => Self::NoFailover,
            (Category::Availability, _) => Self::Interruption,
            _ => Self::Other,
        }
    }
}
