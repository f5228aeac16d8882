//! What only cib-lint and cib-gen need. This module is not part of the API.

mod classify;

pub use classify::{classify, may_concern_core_check};

pub use crate::assumptions::{lower_if_filtered, lower_in_guide};
pub use crate::catalogue::{
    CHANGE_CAUSES_OUTAGE, CONSTRAINT_INSIDE_CLONE, DISK_OF_ANOTHER_CLUSTER,
    MACHINE_OF_ANOTHER_CLUSTER, MACHINE_OF_ANOTHER_NODE, declared_traits, ids,
};
pub use crate::context::Skip;
pub use crate::finding::activation::activation_steps;
pub use crate::finding::disturbance::{missing_members, risk_of_enabling_fencing};
pub use crate::finding::faults::Faults;
pub use crate::host_lists::doubt::{Doubt, DoubtKind, TargetEvidence};
pub use crate::host_lists::intent::{node_of_copy, node_of_domain, unlisted_nodes};
pub use crate::host_lists::reading::IntendedList;
use cib_model::internal::StableSort as _;

use crate::rule::Rule;
use crate::severity::Severity;
pub use crate::shared::absent_nodes::{
    FORGETS_NODES_SINCE, absent_node_advice, confirmation_advice, split_warning,
    wait_for_all_advice,
};
pub use crate::shared::failed_fencing::{
    Retry, earlier_failure_advice, failed_fencing_advice, retest_advice, retry_advice,
};
pub use crate::shared::failures::PROBE_ADVICE;
pub use crate::shared::quorum_advice::distribution_advice;
pub use crate::traits::{Classification, CoreCheck, Fact, FencingEffect, Impact, Traits, Words};

/// Returns the traits of a rule. A rule that declares none, such as a team's own check, has [`Traits::NOT_CORE`].
pub fn traits(rule: &Rule) -> &'static Traits {
    declared_traits(rule).unwrap_or(&Traits::NOT_CORE)
}

/// Returns the default severity of a rule and the others that its findings can have, from lowest to highest.
pub fn severities(rule: &Rule) -> Vec<Severity> {
    let mut severities = traits(rule).other_severities.to_vec();
    severities.push(rule.severity);
    severities.stable_sort();
    severities
}
