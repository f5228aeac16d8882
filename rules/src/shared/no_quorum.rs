//! Classifies risky values of `no-quorum-policy`, so that at most one of the rules about them reports a cluster.

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Setting;
use cib_model::cluster::NoQuorumPolicy;
use cib_model::internal::{dlm, voting_members};

use crate::context::Context;
use crate::shared::single_node::has_one_vote;

/// A risky combination of the policy, fencing and the cluster size. Each has its own rule.
#[derive(Clone, Copy)]
pub(crate) enum QuorumRisk {
    /// `ignore`, with at most two nodes or an unknown number of them.
    Ignored,
    /// `ignore`, with more than two nodes.
    IgnoredInLargerCluster { members: usize },
    /// `ignore`, with fencing disabled.
    IgnoredWithoutFencing,
    /// `freeze`, with fencing disabled.
    FrozenWithoutFencing,
    /// `fence`, with fencing disabled.
    FencesWithoutFencing,
}

/// Returns the risk of the policy in effect, if it has one, and the setting of the policy.
pub(crate) fn quorum_risk<'c>(cx: &Context<'c>) -> Option<(QuorumRisk, Setting<'c>)> {
    let cluster = cx.cluster;
    let (policy, setting) = cluster.no_quorum_policy_at(cx.now)?;
    let is_unfenced = cluster.fencing_enabled() == Some(false);
    let members = voting_members(cluster).map_or(0, |members| members.len());
    let risk = match policy {
        NoQuorumPolicy::Ignore if !is_unfenced && members > 2 => {
            QuorumRisk::IgnoredInLargerCluster { members }
        }
        // A single vote is always a majority.
        _ if has_one_vote(cx) => return None,
        NoQuorumPolicy::Ignore if is_unfenced => QuorumRisk::IgnoredWithoutFencing,
        // Before corosync 2, two nodes had no alternative.
        NoQuorumPolicy::Ignore if !cluster.is_before_corosync_2() => QuorumRisk::Ignored,
        NoQuorumPolicy::Freeze if is_unfenced && !setting.conditional => {
            QuorumRisk::FrozenWithoutFencing
        }
        NoQuorumPolicy::Fence if is_unfenced => QuorumRisk::FencesWithoutFencing,
        _ => return None,
    };
    Some((risk, setting))
}

/// Returns the advice and the change that replace the policy `ignore`.
pub(crate) fn replace_ignore<'c>(cluster: &'c Cluster<'c>) -> (&'static str, Change) {
    let options = ChangeTarget::ClusterOptions;
    let name = "no-quorum-policy";
    match dlm(cluster) {
        Some(_) => (
            "set `no-quorum-policy=freeze` for DLM",
            Change::set(options, name, "freeze"),
        ),
        None => ("remove `no-quorum-policy`", Change::unset(options, name)),
    }
}
