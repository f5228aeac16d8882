//! Whether a device can be used against a node at all, whatever it is told and however long it takes.

use super::attempt::all;
use super::{Connection, FenceDevice, WATCHDOG};
use crate::cib::FencingLevel;
use crate::cluster::{Cluster, ClusterNode};

/// What [`StepDevice`](super::StepDevice) has under the same names.
pub(super) struct Fitness {
    pub(super) is_watchdog: bool,
    pub(super) can_fence: Option<bool>,
    pub(super) is_stopped: bool,
    pub(super) connection: Connection,
    pub(super) usable: [Option<bool>; 2],
}

impl Fitness {
    /// Whether it is known not to work when the node is gone.
    pub(super) fn fails(&self) -> bool {
        self.usable[1] == Some(false)
    }
}

impl<'c> Cluster<'c> {
    /// Whether one of these levels of a node has a device that is known not to work when the node is gone. This takes less time
    /// than [`Cluster::fencing_steps`].
    pub fn has_failing_level(
        &self,
        node: &ClusterNode<'c>,
        levels: &[&'c FencingLevel<'c>],
    ) -> bool {
        let mut names = levels.iter().flat_map(|level| level.device_names());
        names.any(|(name, _)| self.fitness(name, self.fence_device(name), node).fails())
    }

    /// `device` is the one of that name, if there is one.
    pub(super) fn fitness(
        &self,
        name: &str,
        device: Option<&FenceDevice<'c>>,
        node: &ClusterNode<'c>,
    ) -> Fitness {
        let Some(device) = device else {
            let is_watchdog = name == WATCHDOG && self.has_watchdog_fencing();
            let is_known = is_watchdog || self.knows_resources();
            return Fitness {
                is_watchdog,
                can_fence: Some(is_watchdog),
                is_stopped: false,
                connection: Connection::Possible,
                usable: [is_known.then_some(is_watchdog); 2],
            };
        };
        let can_fence = self.can_be_fenced_by(&node.name, device);
        let is_stopped = self.is_stopped(&device.resource).is_some();
        let connection = self.connection(device);
        let reaches = match connection {
            Connection::Refused => Some(false),
            Connection::OfOneUser => None,
            Connection::Possible | Connection::Pretended => Some(true),
        };
        let is_presumed = can_fence.is_none() && self.target_condition(device).is_some();
        let is_target = can_fence.or(is_presumed.then_some(true));
        let able = all([Some(!is_stopped), is_target, reaches]);
        Fitness {
            is_watchdog: false,
            can_fence,
            is_stopped,
            connection,
            usable: self.may_be_used_by(device, node).map(|by| all([able, by])),
        }
    }
}
