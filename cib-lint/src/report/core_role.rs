//! The part that a finding has in the verdicts on the nodes, and in the core checks.

use cib_rules::Rule;
use cib_rules::internal::{Classification, FencingEffect, ids};

use super::core_reason::Concerned;

/// The worst verdict on a node that a finding is responsible for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NodeHarm {
    Disputed,
    Broken,
}

/// What a finding means for the core checks.
#[derive(Debug, Clone)]
pub(crate) struct CoreRole {
    pub(crate) classification: Classification,
    /// Whether all nodes were judged with this finding, and none lacks a working device. The votes can still break one.
    pub(crate) no_node_lacks_device: bool,
    pub(crate) node_harm: Option<NodeHarm>,
    /// The nodes and devices of a finding about a core check.
    pub(crate) concerned: Option<Box<Concerned>>,
    /// The help that a core check repeats, without a command. Only findings about a check, and causes, have it.
    pub(crate) help: Option<String>,
    /// Whether the finding applies only in a later period.
    pub(crate) is_later: bool,
}

impl CoreRole {
    pub(crate) const NONE: Self = Self {
        classification: Classification::NOT_CORE,
        no_node_lacks_device: false,
        node_harm: None,
        concerned: None,
        help: None,
        is_later: false,
    };

    /// Returns whether a finding of this rule has any effect on fencing, so that it should be corrected before fencing is
    /// enabled.
    pub(crate) fn breaks_fencing(&self, rule: &Rule) -> bool {
        self.classification.effect != FencingEffect::None && rule.id != ids::FENCING_DISABLED
    }
}
