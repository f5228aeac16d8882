//! Computes how long the failover after the loss of a node takes if every step uses its whole timeout.

use super::TimeoutChain;
use crate::cluster::{Cluster, ClusterNode, ClusterResource, FencingVerdict, NodeKind, read};
use crate::facts::Timer;
use crate::input::Companions;
use crate::value::Duration;

/// The longest time of each phase of a failover. `None` means unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failover {
    /// The time until the other nodes have a new membership and quorum.
    pub detection: Option<Duration>,
    /// The time to fence the slowest node, if only its last device succeeds. It does not include retries.
    pub fencing: Option<Duration>,
    /// The time for the longest sequence of starts and promotions.
    pub recovery: Option<Duration>,
}

/// Returns the worst case of a failover.
pub fn worst_failover<'c>(
    cluster: &Cluster<'c>,
    chain: &TimeoutChain<'c>,
    companions: &Companions<'_>,
) -> Failover {
    let time = |timer| chain.longest(timer).map(|it| it.value);
    let membership = time(Timer::Token)
        .zip(time(Timer::Consensus))
        .map(|(token, consensus)| token.plus(consensus));
    let members = cluster
        .nodes()
        .unwrap_or_default()
        .iter()
        .filter(|it| it.kind == NodeKind::Member);
    let watchdog = time(Timer::WatchdogWait);
    let fencing = members
        .map(|node| fencing_time(cluster, node, watchdog, companions))
        .collect::<Option<Vec<_>>>()
        .and_then(|it| it.into_iter().max())
        .filter(|_| !gives_up_before_delivery(chain));
    let pause = read::<Duration>(cluster.option("transition-delay")).unwrap_or(Duration::ZERO);
    let recovery = cluster.knows_constraints().then(|| {
        cluster
            .start_order()
            .longest_path(|it| recovery_time(cluster, it))
    });
    Failover {
        detection: membership
            .map(|it| it.plus(time(Timer::QuorumDevice).unwrap_or(Duration::ZERO))),
        fencing,
        recovery: recovery.flatten().map(|it| it.plus(pause)),
    }
}

/// Returns whether fencing times out before SBD has delivered its message, so that it never ends.
fn gives_up_before_delivery(chain: &TimeoutChain<'_>) -> bool {
    chain.links().iter().any(|link| {
        let mut terms = link.terms.iter();
        terms.any(|term| term.timer == Timer::Delivery && link.longer.value < term.value)
    })
}

fn fencing_time<'c>(
    cluster: &Cluster<'c>,
    node: &ClusterNode<'c>,
    watchdog: Option<Duration>,
    companions: &Companions<'_>,
) -> Option<Duration> {
    let fencing = cluster.fencing_with(node, companions);
    match fencing.verdict {
        FencingVerdict::Disabled => return Some(Duration::ZERO),
        FencingVerdict::ByWatchdog => return watchdog,
        FencingVerdict::Uncovered | FencingVerdict::OnlyByItself => return None,
        _ => {}
    }
    let mut devices = fencing
        .steps
        .iter()
        .flat_map(|step| &step.devices)
        .filter(|it| it.is_usable() != Some(false))
        .peekable();
    if fencing.verdict == FencingVerdict::Undecided && devices.peek().is_none() {
        return None;
    }
    devices.try_fold(cluster.priority_fencing_delay(), |sum, device| {
        let time = if device.is_watchdog {
            watchdog?
        } else {
            device.delay?.1.plus(device.timeout?)
        };
        Some(sum.plus(time))
    })
}

/// Returns the time until a top-level resource is back. The instances of a clone run already, and only need promotion.
fn recovery_time<'c>(cluster: &Cluster<'c>, resource: &ClusterResource<'c>) -> Option<Duration> {
    let action = match (resource.is_clone(), cluster.is_promotable(resource)) {
        (false, _) => "start",
        (true, Some(false)) => return Some(Duration::ZERO),
        (true, _) => "promote",
    };
    let mut primitives = cluster
        .primitives_within(resource)
        .into_iter()
        .filter_map(|it| cluster.resolved(it))
        .filter(|it| it.class() != "stonith" && cluster.is_stopped(it).is_none());
    primitives.try_fold(Duration::ZERO, |sum, primitive| {
        Some(sum.plus(cluster.action_timeout(primitive, action)?.0))
    })
}
