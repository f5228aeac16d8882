//! Decides for each node whether it can be fenced, and by which devices.

use super::attempt::{FencingStep, StepDevice, any, stopping_steps};
use super::weakness::{Weakness, required_bmc};
use super::{Endpoint, FenceDevice};
use crate::cib::gap::Gap;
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
#[doc(alias = "Verdict")]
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
        let devices = self.first_step().into_iter().flat_map(|step| &step.devices);
        let devices = devices.filter(|device| device.is_usable() != Some(false));
        devices.collect()
    }
}

/// Returns whether any step may stop the node if the fencer reaches it.
fn any_step_may_stop_target(steps: &[FencingStep<'_, '_>]) -> bool {
    any(steps.iter().map(FencingStep::stops_target)) != Some(false)
}

/// # Fencing: the verdict for a node
impl<'c> Cluster<'c> {
    /// Returns the fencing analysis of every node in the order of [`Cluster::nodes`], or `None` if the nodes are
    /// unknown.
    pub fn fencing(&self) -> Option<impl Iterator<Item = NodeFencing<'_, 'c>>> {
        let nodes = self.nodes()?.iter();
        Some(nodes.map(|node| self.fencing_of(node)))
    }

    /// Returns the nodes that cannot be fenced. This is faster than filtering [`Cluster::fencing`].
    pub fn unfenceable_nodes(
        &self,
        companions: &Companions<'_>,
    ) -> impl Iterator<Item = NodeFencing<'_, 'c>> {
        let nodes = self.nodes().unwrap_or_default().iter();
        nodes.filter_map(|node| self.unfenceable_unless(node, companions, |_| false))
    }

    /// Returns the fencing analysis of a node if it cannot be fenced and `skip` is false for all its devices.
    ///
    /// Without levels, every device with unknown targets is a candidate for every node. To keep the work linear, the
    /// search ends at the first device that works or for which `skip` is true.
    pub fn unfenceable_unless(
        &self,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
        skip: impl Fn(&StepDevice<'_, 'c>) -> bool,
    ) -> Option<NodeFencing<'_, 'c>> {
        if self.has_direct_device(node, companions, &skip) {
            return None;
        }
        let fencing = self.fencing_with(node, companions);
        let mut devices = fencing.steps.iter().flat_map(|step| &step.devices);
        let is_unfenceable = fencing.verdict.can_be_fenced() == Some(false) && !devices.any(skip);
        is_unfenceable.then_some(fencing)
    }

    /// Returns whether a node has no levels, and a device that may work or for which `skip` is true.
    fn has_direct_device(
        &self,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
        skip: impl Fn(&StepDevice<'_, 'c>) -> bool,
    ) -> bool {
        let ends_search = |device: &FenceDevice<'c>| {
            let device = self.step_device(device.id(), device.span(), Some(device), node, false);
            let works = device.is_usable() != Some(false)
                && !device.stops_nothing()
                && !device.connects_to(node, companions);
            works || skip(&device)
        };
        let levels = self.levels_for(node);
        self.fencing_enabled() != Some(false)
            && levels.is_some_and(|levels| levels.is_empty())
            && self.iter_possible_devices(&node.name).any(ends_search)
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
        let is_guest = node.kind == NodeKind::Guest;
        let steps = if is_guest {
            Some(Vec::new())
        } else {
            self.fencing_steps(node)
        };
        let verdict = if is_guest {
            FencingVerdict::WithItsHost
        } else if self.fencing_enabled() == Some(false) {
            FencingVerdict::Disabled
        } else {
            self.certain_verdict(steps.as_deref(), node, companions)
        };
        let steps = steps.unwrap_or_default();
        NodeFencing {
            node: node.clone(),
            weaknesses: self.weaknesses(node, &steps, companions),
            steps,
            verdict,
        }
    }

    /// Returns the BMC of a node that is [`FencingVerdict::Covered`] but has [`Weakness::OnlyOnboard`]. This is faster
    /// than [`Cluster::fencing_of`].
    pub fn required_bmc_of(&self, node: &ClusterNode<'c>) -> Option<Endpoint<'c>> {
        let is_fenced = node.kind != NodeKind::Guest && self.fencing_enabled() != Some(false);
        // Without levels, every device with unknown targets is a candidate for every node, but none of them covers it.
        let has_way = self.devices_known_to_target(&node.name).next().is_some()
            || !self.levels_for(node)?.is_empty();
        if !is_fenced || !has_way {
            return None;
        }
        let steps = self.fencing_steps(node)?;
        let verdict = || self.verdict(Some(&steps), node, &Companions::default());
        required_bmc(&steps).filter(|_| verdict() == FencingVerdict::Covered)
    }

    /// Like [`verdict`](Self::verdict), but undecided if a script may disable fencing, or skip a device.
    fn certain_verdict(
        &self,
        steps: Option<&[FencingStep<'_, 'c>]>,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
    ) -> FencingVerdict {
        let verdict = self.verdict(steps, node, companions);
        let is_open = self.parsed().has_gap(Gap::FenceDevices)
            || self
                .option("fencing-enabled")
                .is_some_and(|setting| setting.is_hidden());
        if is_open && verdict.can_be_fenced() == Some(true) {
            FencingVerdict::Undecided
        } else {
            verdict
        }
    }

    pub(super) fn verdict(
        &self,
        steps: Option<&[FencingStep<'_, 'c>]>,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
    ) -> FencingVerdict {
        let Some(steps) = steps else {
            return FencingVerdict::Undecided;
        };
        let unsure =
            |step: &FencingStep<'_, '_>| step.may_report_false_success() && step.works().is_none();
        // A hypervisor that is the node itself fails with it.
        let steps: Vec<_> = steps
            .iter()
            .map(|step| step.without_devices_hosted_on(node, companions))
            .collect();
        let steps = &steps[..];
        match any(stopping_steps(steps).map(FencingStep::stops_target)) {
            Some(true) => FencingVerdict::Covered,
            None => FencingVerdict::Undecided,
            // A working step follows one that may end fencing with a false success.
            Some(false) if steps.iter().any(unsure) && any_step_may_stop_target(steps) => {
                FencingVerdict::Undecided
            }
            // Pacemaker does not wait for the watchdog after a device has reported success.
            Some(false)
                if self.is_fenced_by_watchdog(node)
                    && !steps.iter().any(FencingStep::may_report_false_success) =>
            {
                FencingVerdict::ByWatchdog
            }
            // It may be unknown whether the devices can fence the node, but no other node may use them.
            Some(false)
                if any(stopping_steps(steps).map(FencingStep::works_with_self_fencing))
                    != Some(false) =>
            {
                FencingVerdict::OnlyByItself
            }
            // The document may lack a device, or the option that enables watchdog fencing.
            Some(false) if !self.knows_fence_devices() || !self.knows_options() => {
                FencingVerdict::Undecided
            }
            Some(false) => FencingVerdict::Uncovered,
        }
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
