//! Follows the fencer through the devices and levels of a node, with the scores of the scheduler.

use crate::cluster::{Cluster, Delay, Device, Node};
use crate::scheduler::Transition;

/// The time that passes before a successful fencing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Wait {
    /// The number of devices in the level that have the fixed delay.
    Fixed(usize),
    Random,
}

/// Returns the wait until one of the `executors` has fenced `target`. Returns `None` if they cannot, or if they may switch
/// another machine.
pub(crate) fn fence(
    cluster: &Cluster,
    scores: &Transition,
    executors: &[Node],
    target: Node,
) -> Option<Wait> {
    let succeeds = |device: &Device| {
        let has_executor = executors
            .iter()
            .any(|node| scores.allows(&device.id, *node));
        has_executor && device.accepts(target) && !device.has_bad_address
    };

    let mut attempts: Vec<Vec<&Device>> = Vec::new();
    for level in cluster.levels.iter().filter(|level| level.target == target) {
        attempts.push(level.devices.iter().map(|id| cluster.device(id)).collect());
    }
    // Without levels, the fencer takes any one device.
    if attempts.is_empty() {
        attempts.extend(cluster.devices.iter().map(|device| vec![device]));
    }

    let mut devices = attempts.iter().flatten();
    if devices.any(|device| succeeds(device) && device.switches(target) != target) {
        return None;
    }
    let mut attempts = attempts.iter();
    let first = attempts.find(|devices| devices.iter().all(|device| succeeds(device)))?;
    Some(wait(first, target))
}

fn wait(devices: &[&Device], target: Node) -> Wait {
    let mut delayed = 0;
    for device in devices {
        match device.delay {
            Delay::Random => return Wait::Random,
            Delay::Fixed => delayed += 1,
            Delay::FixedFor(node) if node == target => delayed += 1,
            Delay::FixedFor(_) | Delay::None => {}
        }
    }
    Wait::Fixed(delayed)
}
