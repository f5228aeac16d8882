//! How every node is fenced, by whom, and what would stop that.

use super::attempt::{FencingStep, StepDevice, any, shooting};
use super::weakness::{Weakness, only_board};
use super::{Endpoint, FenceDevice};
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::input::Companions;

/// How one node is fenced.
#[derive(Debug, Clone)]
pub struct NodeFencing<'v, 'c> {
    /// The node.
    pub node: ClusterNode<'c>,
    /// The ways, in the order in which the fencer tries them: the levels of its topology. Without one, a single step
    /// with every device that can or might fence it. None for a guest node, which no device fences.
    pub steps: Vec<FencingStep<'v, 'c>>,
    /// What comes of them.
    pub verdict: FencingVerdict,
    /// What would stop it although the verdict is good, the worst first.
    pub weaknesses: Vec<Weakness<'v, 'c>>,
}

/// Whether a node is fenced when it has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[doc(alias = "Verdict")]
pub enum FencingVerdict {
    /// The cluster fences nobody.
    Disabled,
    /// Nothing can fence it: no device works, or those that do stop nothing.
    Uncovered,
    /// What can fence it may be used by the node itself alone, which it cannot when it has failed.
    OnlyByItself,
    /// At least one way works and stops the node, possibly on a condition: see [`Cluster::fencing_condition`].
    Covered,
    /// A guest node: the resource that it runs in is stopped.
    WithItsHost,
    /// No device can, but its own watchdog does (SBD).
    ByWatchdog,
    /// The document does not tell.
    Undecided,
}

impl FencingVerdict {
    /// Whether the node can be fenced, or `None` if the document does not tell. The lint, the fencing report, the drill
    /// and cib-gen all use this answer.
    pub fn can_be_fenced(self) -> Option<bool> {
        match self {
            Self::Covered | Self::WithItsHost | Self::ByWatchdog => Some(true),
            Self::Disabled | Self::Uncovered | Self::OnlyByItself => Some(false),
            Self::Undecided => None,
        }
    }
}

impl<'v, 'c> NodeFencing<'v, 'c> {
    /// The devices that stop the node first where it lives: those of the first level that may work and does not only
    /// find something out; without topology all that can fence the node, of which any may be taken. None where only
    /// an agent can tell.
    pub fn tried_first(&self) -> Option<Vec<&StepDevice<'v, 'c>>> {
        let mut devices = self.first_step().into_iter().flat_map(|step| &step.devices);
        let is_certain =
            devices.all(|device| device.can_fence.is_some() || device.is_usable().is_some());
        is_certain.then(|| self.expected_first())
    }

    fn first_step(&self) -> Option<&FencingStep<'v, 'c>> {
        shooting(&self.steps).find(|step| step.works() != Some(false))
    }

    /// The same where fencing works for sure: what only an agent can tell counts as said.
    pub(crate) fn expected_first(&self) -> Vec<&StepDevice<'v, 'c>> {
        let devices = self.first_step().into_iter().flat_map(|step| &step.devices);
        let devices = devices.filter(|device| device.is_usable() != Some(false));
        devices.collect()
    }
}

/// Whether one of the ways may stop the node if it is tried.
fn stops_by_any(steps: &[FencingStep<'_, '_>]) -> bool {
    any(steps.iter().map(FencingStep::stops)) != Some(false)
}

impl<'c> Cluster<'c> {
    /// How every node is fenced, in the order of [`Cluster::nodes`]. None where the nodes are not known.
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

    /// Returns how a node is fenced, if it cannot be fenced and `skip` is false for all its devices.
    ///
    /// Without levels, every device with unknown targets is a candidate for every node. To keep the work linear, the
    /// search ends at the first device that works or for which `skip` is true.
    pub fn unfenceable_unless(
        &self,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
        skip: impl Fn(&StepDevice<'_, 'c>) -> bool,
    ) -> Option<NodeFencing<'_, 'c>> {
        let ends_search = |device: &FenceDevice<'c>| {
            let device = self.step_device(device.id(), device.span(), Some(device), node, false);
            let works = device.is_usable() != Some(false)
                && !device.stops_nothing()
                && !device.connects_to(node, companions);
            works || skip(&device)
        };
        let has_no_levels = self
            .levels_for(node)
            .is_some_and(|levels| levels.is_empty());
        if self.fencing_enabled() != Some(false)
            && has_no_levels
            && self.candidates_for(&node.name).any(ends_search)
        {
            return None;
        }
        let fencing = self.fencing_with(node, companions);
        let mut devices = fencing.steps.iter().flat_map(|step| &step.devices);
        let is_unfenceable = fencing.verdict.can_be_fenced() == Some(false) && !devices.any(skip);
        is_unfenceable.then_some(fencing)
    }

    /// How this node is fenced.
    pub fn fencing_of(&self, node: &ClusterNode<'c>) -> NodeFencing<'_, 'c> {
        self.fencing_with(node, &Companions::default())
    }

    /// Returns how a node is fenced, and also uses its addresses from `corosync.conf`.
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
            self.verdict(steps.as_deref(), node, companions)
        };
        let steps = steps.unwrap_or_default();
        NodeFencing {
            node: node.clone(),
            weaknesses: self.weaknesses(node, &steps, companions),
            steps,
            verdict,
        }
    }

    /// The board of a node whose verdict is [`FencingVerdict::Covered`], with [`Weakness::OnlyOnboard`]. This takes less time than
    /// all of [`Cluster::fencing_of`].
    pub fn only_board_of(&self, node: &ClusterNode<'c>) -> Option<Endpoint<'c>> {
        let is_fenced = node.kind != NodeKind::Guest && self.fencing_enabled() != Some(false);
        // Without levels, each device of unknown targets is a way for each node, and none of them covers it.
        let has_way = self.devices_known_for(&node.name).next().is_some()
            || !self.levels_for(node)?.is_empty();
        if !is_fenced || !has_way {
            return None;
        }
        let steps = self.fencing_steps(node)?;
        let verdict = || self.verdict(Some(&steps), node, &Companions::default());
        only_board(&steps).filter(|_| verdict() == FencingVerdict::Covered)
    }

    fn verdict(
        &self,
        steps: Option<&[FencingStep<'_, 'c>]>,
        node: &ClusterNode<'c>,
        companions: &Companions<'_>,
    ) -> FencingVerdict {
        let Some(steps) = steps else {
            return FencingVerdict::Undecided;
        };
        let unsure = |step: &FencingStep<'_, '_>| step.only_pretends() && step.works().is_none();
        // A hypervisor that is the node itself fails with it.
        let steps: Vec<_> = steps
            .iter()
            .map(|step| step.without_host(node, companions))
            .collect();
        let steps = &steps[..];
        match any(shooting(steps).map(FencingStep::stops)) {
            Some(true) => FencingVerdict::Covered,
            None => FencingVerdict::Undecided,
            // A way behind one that may end the search.
            Some(false) if steps.iter().any(unsure) && stops_by_any(steps) => {
                FencingVerdict::Undecided
            }
            // Pacemaker does not wait for the watchdog after a device has reported success.
            Some(false)
                if self.is_fenced_by_watchdog(node)
                    && !steps.iter().any(FencingStep::only_pretends) =>
            {
                FencingVerdict::ByWatchdog
            }
            // Whether it can be fenced at all may not be known; that nobody else may do it is.
            Some(false)
                if any(shooting(steps).map(FencingStep::works_by_target)) != Some(false) =>
            {
                FencingVerdict::OnlyByItself
            }
            // The document may lack a device, or the option that enables watchdog fencing.
            Some(false) if !self.knows_resources() || !self.knows_options() => {
                FencingVerdict::Undecided
            }
            Some(false) => FencingVerdict::Uncovered,
        }
    }

    /// Whether the node's own watchdog stops it where no device does. A device of the agent `fence_watchdog` says for
    /// which nodes that is so; without one it is so for all.
    pub fn is_fenced_by_watchdog(&self, node: &ClusterNode<'_>) -> bool {
        if !self.has_watchdog_fencing() {
            return false;
        }
        let limited = self.watchdog_device();
        limited.is_none_or(|device| self.can_be_fenced_by(&node.name, device) != Some(false))
    }
}
