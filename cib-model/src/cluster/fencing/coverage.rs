//! Decides for each node whether it can be fenced, and by which devices.

use super::attempt::{FencingStep, StepDevice, stopping_steps};
use super::logic::any;
use super::weakness::Weakness;
use crate::cib::gap::has_uncertain_devices;
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::input::Companions;

/// The fencing analysis of one node: its steps, verdict and weaknesses.
#[derive(Debug, Clone)]
pub struct NodeFencing<'v, 'c> {
    /// The node.
    pub node: ClusterNode<'c>,
    /// The topology levels, in the order in which the fencer tries them.
    ///
    /// Without a topology, there is a single step with every device that may fence the node. Empty for a guest node,
    /// which no device fences.
    pub steps: Vec<FencingStep<'v, 'c>>,
    /// Whether the node can be fenced.
    pub verdict: FencingVerdict,
    /// Conditions that could prevent fencing despite a positive verdict, the worst first.
    pub weaknesses: Vec<Weakness<'v, 'c>>,
}

/// The verdict on whether a failed node can be fenced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FencingVerdict {
    /// Fencing is disabled for the whole cluster.
    Disabled,
    /// The node cannot be fenced: no device works, or those that work leave it running.
    Uncovered,
    /// Only the node itself may use the devices that fence it, which is useless once it has failed.
    OnlyByItself,
    /// At least one step works and stops the node, possibly on a condition: see [`Cluster::fencing_condition`].
    Covered,
    /// The node is a guest node, which is fenced by stopping its container resource.
    WithItsHost,
    /// No device can fence the node, but its own watchdog does (SBD).
    ByWatchdog,
    /// The document does not have enough information.
    Undecided,
}

impl FencingVerdict {
    /// Returns whether the node can be fenced, or `None` if that is unknown. `Some(true)` is no all-clear: see
    /// [`Cluster::fencing_of`].
    pub fn can_be_fenced(self) -> Option<bool> {
        match self {
            Self::Covered | Self::WithItsHost | Self::ByWatchdog => Some(true),
            Self::Disabled | Self::Uncovered | Self::OnlyByItself => Some(false),
            Self::Undecided => None,
        }
    }
}

impl<'v, 'c> NodeFencing<'v, 'c> {
    /// Returns the devices that the fencer tries first to stop a running node, or `None` if that depends on querying an
    /// agent.
    ///
    /// These are the devices of the first level that may work and is not only a heuristic. Without a topology, they are
    /// all devices that can fence the node, and the fencer may pick any.
    pub fn tried_first(&self) -> Option<Vec<&StepDevice<'v, 'c>>> {
        let mut devices = self.first_step().into_iter().flat_map(|step| &step.devices);
        let is_certain =
            devices.all(|device| device.can_fence.is_some() || device.is_usable().is_some());
        is_certain.then(|| self.assumed_first_devices())
    }

    fn first_step(&self) -> Option<&FencingStep<'v, 'c>> {
        stopping_steps(&self.steps).find(|step| step.works() != Some(false))
    }

    /// Like [`NodeFencing::tried_first`], but assumes that devices with unknown targets can fence the node.
    pub(crate) fn assumed_first_devices(&self) -> Vec<&StepDevice<'v, 'c>> {
        let devices = self
            .first_step()
            .into_iter()
            .flat_map(|step| &step.devices)
            .filter(|device| device.is_usable() != Some(false));
        devices.collect()
    }
}

/// # Fencing: the verdict for a node
impl<'c> Cluster<'c> {
    /// Returns the fencing analysis of every node in the order of [`Cluster::nodes`], or `None` if the nodes are
    /// unknown.
    pub fn fencing(&self) -> Option<impl Iterator<Item = NodeFencing<'_, 'c>>> {
        let nodes = self.nodes()?.iter();
        Some(nodes.map(|node| self.fencing_of(node)))
    }

    /// Analyzes which devices Pacemaker would use to fence a node.
    ///
    /// This ignores the mistakes that only rules find, such as swapped domains, a local `hypervisor_uri` or a slow
    /// watchdog. For the answer of `cib-lint fencing`, call `cib_lint::fencing::FencingCheck::new`.
    pub fn fencing_of(&self, node: &ClusterNode<'c>) -> NodeFencing<'_, 'c> {
        self.fencing_with(node, &Companions::default())
    }

    /// Like [`Cluster::fencing_of`], but also uses the node's addresses from `corosync.conf`.
    pub fn fencing_with(
        &self,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
    ) -> NodeFencing<'_, 'c> {
        let (steps, verdict) = if node.kind == NodeKind::Guest {
            (None, FencingVerdict::WithItsHost)
        } else if self.fencing_enabled() == Some(false) {
            (self.fencing_steps(node), FencingVerdict::Disabled)
        } else {
            let steps = self.fencing_steps(node);
            let verdict = self.certain_verdict(steps.as_deref(), node, companions);
            (steps, verdict)
        };

        let steps = steps.unwrap_or_default();
        NodeFencing {
            node: node.clone(),
            weaknesses: self.weaknesses(node, &steps, companions),
            steps,
            verdict,
        }
    }

    /// Like [`verdict`](Self::verdict), but undecided if a script may disable fencing, or skip a device.
    fn certain_verdict(
        &self,
        steps: Option<&[FencingStep<'_, 'c>]>,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
    ) -> FencingVerdict {
        let verdict = self.verdict(steps, node, companions);
        let is_open = has_uncertain_devices(self.parsed())
            || self
                .option("fencing-enabled")
                .is_some_and(|setting| setting.is_hidden());
        if is_open && verdict.can_be_fenced() == Some(true) {
            FencingVerdict::Undecided
        } else {
            verdict
        }
    }

    /// Decides whether these steps fence a failed node, if fencing is enabled. They are `None` if the topology is unknown.
    pub(super) fn verdict(
        &self,
        steps: Option<&[FencingStep<'_, 'c>]>,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
    ) -> FencingVerdict {
        let Some(steps) = steps else {
            return FencingVerdict::Undecided;
        };

        // A hypervisor that is the node itself fails with it.
        let steps: Vec<_> = steps
            .iter()
            .map(|step| step.without_devices_hosted_on(node, companions))
            .collect();

        // The usual case: the fencer reaches a step that stops the node.
        match any(stopping_steps(&steps).map(FencingStep::stops_target)) {
            Some(true) => return FencingVerdict::Covered,
            None => return FencingVerdict::Undecided,
            Some(false) => {}
        }

        // Level 2 would work, but level 1 may end the fencing with a false success first.
        let may_end_early = steps
            .iter()
            .any(|step| step.may_report_false_success() && step.works().is_none());
        if may_end_early && steps.iter().any(|step| step.stops_target() != Some(false)) {
            return FencingVerdict::Undecided;
        }

        // Pacemaker does not wait for the watchdog after a device has reported success.
        if self.is_fenced_by_watchdog(node)
            && !steps.iter().any(FencingStep::may_report_false_success)
        {
            return FencingVerdict::ByWatchdog;
        }

        // `fence-a` is banned from all nodes but `a`.
        if stopping_steps(&steps).any(|step| step.works_with_self_fencing() != Some(false)) {
            return FencingVerdict::OnlyByItself;
        }

        // A fragment may lack a device, or the option that enables watchdog fencing.
        if !self.knows_fence_devices() || !self.knows_options() {
            return FencingVerdict::Undecided;
        }

        FencingVerdict::Uncovered
    }

    /// Returns whether the node's own watchdog fences it if no device does.
    ///
    /// A `fence_watchdog` device limits watchdog fencing to its targets. Without one, it applies to all nodes.
    pub fn is_fenced_by_watchdog(&self, node: &ClusterNode<'_>) -> bool {
        if !self.has_watchdog_fencing() {
            return false;
        }
        let limited = self.watchdog_device();
        limited.is_none_or(|device| self.can_be_fenced_by(&node.name, device) != Some(false))
    }
}

/// Returns whether only a node itself may use its devices, whether or not fencing is enabled.
pub fn depends_on_itself<'c>(
    cluster: &Cluster<'c>,
    fencing: &NodeFencing<'_, 'c>,
    companions: &Companions<'_>,
) -> bool {
    let verdict = match fencing.verdict {
        FencingVerdict::Disabled => {
            cluster.verdict(Some(&fencing.steps), &fencing.node, companions)
        }
        verdict => verdict,
    };
    verdict == FencingVerdict::OnlyByItself
}
