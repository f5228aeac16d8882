//! Combines the two conditions of a recovery: the other nodes may fence a lost node, and have a device that works.

use cib_model::Cluster;
use cib_model::cluster::{NodeFencing, NodeKind};
use cib_model::input::Companions;
use cib_model::internal::Quorum;
use cib_rules::Rule;
use cib_rules::finding::Finding;
use cib_rules::internal::{Impact, Meaning, traits};

use super::faults::Faults;
use super::{Fenceability, NodeVerdict};

/// The votes and the findings of a cluster, from which the verdict on each node follows.
pub(in crate::linter) struct Judge<'v, 'c> {
    cluster: &'v Cluster<'c>,
    pub(in crate::linter) quorum: Quorum<'v, 'c>,
    pub(super) faults: Faults<'v, 'c>,
    /// The ids of the rules whose findings can explain a loss of quorum.
    quorum_rules: Vec<&'static str>,
    has_several_members: bool,
}

impl<'v, 'c> Judge<'v, 'c> {
    pub(in crate::linter) fn new(cluster: &'v Cluster<'c>, companions: &Companions<'_>) -> Self {
        let quorum = Quorum::new(cluster, companions);
        let listed = cluster.members().map_or(0, |members| members.len());
        Self {
            cluster,
            has_several_members: listed.max(quorum.voting_nodes()) > 1,
            quorum,
            faults: Faults::new(cluster),
            quorum_rules: Vec::new(),
        }
    }

    /// Records a finding.
    pub(in crate::linter) fn add(&mut self, rule: &Rule, finding: &Finding, meaning: Meaning) {
        self.faults.add(rule, finding, meaning);
        if traits(rule).explains_lost_quorum
            && meaning.impact != Impact::Warns
            && !self.quorum_rules.contains(&rule.id)
        {
            self.quorum_rules.push(rule.id);
        }
    }

    /// Returns the verdict on a node.
    pub(in crate::linter) fn verdict(&self, fencing: &NodeFencing<'_, '_>) -> NodeVerdict {
        let mut result = self.faults.verdict(fencing);

        // Remote nodes have no vote, and a single node leaves nobody behind.
        let has_vote = fencing.node.kind == NodeKind::Member && self.has_several_members;
        if !has_vote || result.verdict == Fenceability::Broken {
            return result;
        }

        let verdict = match self.quorum.may_act_without(&[&fencing.node.name]) {
            Some(true) => return result,
            Some(false) => Fenceability::Broken,
            None if result.verdict == Fenceability::Disputed => return result,
            // A node of `corosync.conf` that the CIB lacks decides.
            None if self.cluster.nodes().is_some()
                && self.quorum.absent_nodes().next().is_some() =>
            {
                Fenceability::Disputed
            }
            // A variable or a rule decides `no-quorum-policy`, or sbd may lack a disk.
            None => {
                result.verdict = Fenceability::Unknown;
                return result;
            }
        };
        result.verdict = verdict;
        result.is_decided_by_quorum = true;
        result.rules.clone_from(&self.quorum_rules);
        result.rules.sort_unstable();
        result
    }

    /// Returns whether these verdicts on all nodes show that the cluster makes up for its broken devices.
    pub(in crate::linter) fn proves_fallbacks(&self, verdicts: &[NodeVerdict]) -> bool {
        let has_broken_devices =
            |node: &NodeVerdict| node.verdict == Fenceability::Broken && !node.is_decided_by_quorum;
        self.cluster.nodes().is_some()
            && self.cluster.knows_fence_devices()
            && !verdicts.iter().any(has_broken_devices)
    }
}
