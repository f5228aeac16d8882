//! Combines the two conditions of a recovery: the other nodes may fence a lost node, and have a device that works.

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeFencing, NodeKind};
use cib_model::input::Companions;
use cib_model::internal::{
    Quorum, has_unresolved_failure, never_enables_sbd, nodes_awaiting_fencing,
};
use cib_rules::Rule;
use cib_rules::finding::Finding;
use cib_rules::internal::{Classification, Impact, traits};
use foldhash::HashMap;

use super::faults::Faults;
use super::scopes::Scope;
use super::{Fenceability, NodeVerdict, doubt};
use crate::linter::Config;
use crate::linter::config::FencerAnswer;
use crate::report::core_outcome::CoreOutcome;
use crate::report::core_reason::Reason;
use crate::report::core_role::NodeHarm;

/// The votes and the findings of a cluster, from which the verdict on each node follows.
///
/// Call `add` for every finding, then `verdict` for every node, and only then `harm_of`.
pub(in crate::linter) struct Judge<'v, 'c> {
    cluster: &'v Cluster<'c>,
    pub(in crate::linter) quorum: Quorum<'v, 'c>,
    pub(super) faults: Faults<'v, 'c>,
    /// The ids of the rules whose findings can explain a loss of quorum.
    quorum_rules: Vec<&'static str>,
    /// The impact of the most certain of these findings.
    quorum_impact: Impact,
    /// Also counts the voters of `corosync.conf`, which the CIB may not list yet.
    has_several_members: bool,
    /// Whether there is one node, and no remote node or further voter.
    is_single_node: bool,
    /// The worst verdict so far that the findings of a rule about a scope are responsible for.
    harms: HashMap<(Scope, &'static str), NodeHarm>,
    /// The worst verdict so far that the votes are responsible for.
    harm_of_votes: Option<NodeHarm>,
    /// For each device with an uncleared start failure, a node on which it failed. Empty unless the status is checked.
    failed_starts: HashMap<&'c str, &'c str>,
    /// The nodes that wait to be fenced, if the fencer has not told whether its attempts fail.
    waiting_without_history: Vec<&'v str>,
}

impl<'v, 'c> Judge<'v, 'c> {
    pub(in crate::linter) fn new(
        cluster: &'v Cluster<'c>,
        companions: &Companions<'_>,
        config: &Config,
    ) -> Self {
        let quorum = Quorum::new(cluster, companions);
        let listed = cluster.members().map_or(0, |members| members.len());
        let has_several_members = listed.max(quorum.voting_nodes()) > 1;
        Self {
            cluster,
            has_several_members,
            is_single_node: cluster.has_one_node() && !has_several_members,
            quorum,
            faults: Faults::new(cluster),
            quorum_rules: Vec::new(),
            quorum_impact: Impact::Warns,
            harms: HashMap::default(),
            harm_of_votes: None,
            failed_starts: if config.checks_status() {
                failed_starts(cluster)
            } else {
                HashMap::default()
            },
            waiting_without_history: match config.fencer {
                FencerAnswer::Unreadable => {
                    let waiting = nodes_awaiting_fencing(cluster).into_iter();
                    waiting.map(|node| &*node.name).collect()
                }
                FencerAnswer::NotAsked | FencerAnswer::History(_) => Vec::new(),
            },
        }
    }

    /// Records a finding.
    pub(in crate::linter) fn add(
        &mut self,
        rule: &Rule,
        finding: &Finding,
        classification: Classification,
    ) {
        self.faults.add(rule, finding, classification);
        if explains_lost_quorum(rule, classification) {
            self.quorum_impact = self.quorum_impact.max(classification.impact);
            if !self.quorum_rules.contains(&rule.id) {
                self.quorum_rules.push(rule.id);
            }
        }
    }

    /// Returns the verdict on a node, and remembers which findings are responsible for it.
    pub(in crate::linter) fn verdict(&mut self, fencing: &NodeFencing<'_, '_>) -> NodeVerdict {
        let result = self.decide(fencing);
        let harm = match result.verdict {
            // The only node of a cluster needs no fencing.
            _ if self.is_single_node => return result,
            Fenceability::Broken => NodeHarm::Broken,
            Fenceability::Disputed => NodeHarm::Disputed,
            _ => return result,
        };

        if result.is_decided_by_quorum {
            self.harm_of_votes = self.harm_of_votes.max(Some(harm));
        } else {
            for fault in self.faults.behind(&result, fencing) {
                let worst = self.harms.entry(fault).or_insert(harm);
                *worst = harm.max(*worst);
            }
        }
        // `decide` skips the votes if the devices already break the node. Blame them too, because repairing the
        // devices would not help a node that has the deciding vote.
        if self.has_vote(fencing)
            && self.quorum.may_act_without(&[&fencing.node.name]) == Some(false)
        {
            self.harm_of_votes = Some(NodeHarm::Broken);
        }
        result
    }

    /// Returns the worst of the verdicts so far that a finding is responsible for.
    pub(in crate::linter) fn harm_of(
        &self,
        rule: &Rule,
        finding: &Finding,
        classification: Classification,
    ) -> Option<NodeHarm> {
        let scopes = self
            .faults
            .scopes(rule, finding, classification)
            .into_iter();
        let by_devices = scopes
            .filter_map(|scope| self.harms.get(&(scope, rule.id)).copied())
            .max();
        // An uncertain finding is responsible for lost votes only if nothing certain explains them.
        if explains_lost_quorum(rule, classification) && classification.impact == self.quorum_impact
        {
            return by_devices.max(self.harm_of_votes);
        }
        by_devices
    }

    /// Remote nodes have no vote, and a single node leaves nobody behind.
    fn has_vote(&self, fencing: &NodeFencing<'_, '_>) -> bool {
        fencing.node.kind == NodeKind::Member && self.has_several_members
    }

    /// Judges the devices first. Unless they already break the node, the votes can then make the verdict worse.
    fn decide(&self, fencing: &NodeFencing<'_, '_>) -> NodeVerdict {
        let mut result = self.faults.verdict(fencing);
        let may_work = matches!(
            result.verdict,
            Fenceability::Fenceable | Fenceability::Unknown
        );
        if may_work && has_unresolved_failure(self.cluster, &fencing.node.name) {
            // A failure since the node was lost has a finding, which has broken the node.
            result.verdict = Fenceability::Disputed;
            result.has_failed_earlier = true;
        } else if may_work && self.cluster.is_filtered() {
            result.verdict = Fenceability::Unknown;
            result.doubt = Some(CoreOutcome::from(Reason::Filtered).into());
        } else if result.verdict == Fenceability::Unknown {
            result.doubt = Some(doubt::about_devices(self.cluster, fencing).into());
        } else if result.verdict == Fenceability::Fenceable && self.may_lack_sbd(fencing) {
            result.verdict = Fenceability::Unknown;
            result.doubt = Some(Box::new(Reason::SbdNotEnabled.into()));
        } else if result.verdict == Fenceability::Fenceable
            && let Some(doubt) = self.doubt_from_status(fencing)
        {
            result.verdict = Fenceability::Unknown;
            result.doubt = Some(doubt.into());
        }
        if !self.has_vote(fencing) || result.verdict == Fenceability::Broken {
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
                result.doubt = Some(doubt::about_votes(&self.quorum).into());
                return result;
            }
        };
        result.verdict = verdict;
        result.is_decided_by_quorum = true;
        result.has_failed_earlier = false;
        result.rules.clone_from(&self.quorum_rules);
        result.rules.sort_unstable();
        result
    }

    /// Returns a doubt if the node's fencing may be failing now, or if every way to fence it needs a device that has failed
    /// to start.
    fn doubt_from_status(&self, fencing: &NodeFencing<'_, '_>) -> Option<CoreOutcome> {
        let node = &*fencing.node.name;
        if self.waiting_without_history.contains(&node) {
            return Some(CoreOutcome::about_nodes(
                Reason::HistoryUnread,
                [node.to_owned()].into(),
            ));
        }

        let devices = fencing.steps.iter().flat_map(|step| &step.devices);
        let failed: Vec<_> = devices
            .map(|device| device.name)
            .filter(|id| self.failed_starts.contains_key(id))
            .collect();
        let first = failed.first()?;
        if self.faults.has_fallback(fencing, &failed) {
            return None;
        }
        Some(doubt::about_failed_start(first, self.failed_starts[first]))
    }

    /// Returns whether the node's fencing needs SBD, which the script that sets up the cluster never enables.
    fn may_lack_sbd(&self, fencing: &NodeFencing<'_, '_>) -> bool {
        if !never_enables_sbd(self.cluster.parsed()) {
            return false;
        }
        // Without SBD, pcs refuses this option and Pacemaker shuts down for it, whichever devices exist.
        if self.cluster.sets_watchdog_timeout() {
            return true;
        }

        let devices: Vec<_> = self
            .cluster
            .sbd_fence_devices()
            .map(FenceDevice::id)
            .collect();
        let mut tried = fencing.steps.iter().flat_map(|step| &step.devices);
        tried.any(|device| devices.contains(&device.name))
            && !self.faults.has_fallback(fencing, &devices)
    }

    /// Returns whether these verdicts on all nodes show that the cluster makes up for its broken devices.
    pub(in crate::linter) fn no_node_lacks_device(&self, verdicts: &[NodeVerdict]) -> bool {
        let has_broken_devices =
            |node: &NodeVerdict| node.verdict == Fenceability::Broken && !node.is_decided_by_quorum;
        self.cluster.nodes().is_some()
            && self.cluster.knows_fence_devices()
            && !verdicts.iter().any(has_broken_devices)
    }
}

fn explains_lost_quorum(rule: &Rule, classification: Classification) -> bool {
    traits(rule).explains_lost_quorum && classification.impact != Impact::Warns
}

/// Returns each fence device with an uncleared start failure, and a node on which it failed.
pub(in crate::linter) fn failed_starts<'c>(cluster: &Cluster<'c>) -> HashMap<&'c str, &'c str> {
    let mut failed = HashMap::default();
    for history in cluster.histories() {
        if cluster.fence_device(history.id).is_some()
            && cluster
                .failures_of(&history, cluster.now())
                .iter()
                .any(|failure| failure.task == "start")
        {
            failed.insert(history.id, history.node.name);
        }
    }
    failed
}
