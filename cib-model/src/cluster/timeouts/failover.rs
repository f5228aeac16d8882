//! Computes how long the failover after the loss of a node takes if every step uses its whole timeout.

use super::TimeoutChain;
use crate::cluster::{
    Cluster, ClusterNode, ClusterResource, FencingVerdict, NodeKind, ResolvedPrimitive, read,
};
use crate::facts::Timer;
use crate::input::Companions;
use crate::text::Span;
use crate::value::{Duration, Scalar as _, Timeout};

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

impl<'c> Cluster<'c> {
    /// Returns the worst case of a failover.
    pub fn worst_failover(
        &self,
        chain: &TimeoutChain<'c>,
        companions: &Companions<'_>,
    ) -> Failover {
        let time = |timer| chain.longest(timer).map(|it| it.value);
        let membership = time(Timer::Token)
            .zip(time(Timer::Consensus))
            .map(|(token, consensus)| token.plus(consensus));
        let members = self
            .nodes()
            .unwrap_or_default()
            .iter()
            .filter(|it| it.kind == NodeKind::Member);
        let watchdog = time(Timer::WatchdogWait);
        let fencing = members.map(|node| self.fencing_time(node, watchdog, companions));
        let fencing = fencing
            .collect::<Option<Vec<_>>>()
            .and_then(|it| it.into_iter().max());
        let pause = read::<Duration>(self.option("transition-delay")).unwrap_or(Duration::ZERO);
        let recovery = self
            .knows_constraints()
            .then(|| self.start_order().longest_path(|it| self.recovery_time(it)));
        Failover {
            detection: membership
                .map(|it| it.plus(time(Timer::QuorumDevice).unwrap_or(Duration::ZERO))),
            fencing,
            recovery: recovery.flatten().map(|it| it.plus(pause)),
        }
    }

    /// Returns the timeout of an action that does not recur, and the span of its setting unless it is Pacemaker's default. Returns
    /// `None` if it depends on a rule.
    pub(in crate::cluster) fn action_timeout(
        &self,
        of: &ResolvedPrimitive<'c>,
        action: &str,
    ) -> Option<(Duration, Option<Span>)> {
        let operation = self
            .operations(of)
            .into_iter()
            .find(|it| it.action() == action);
        let Some(own) = operation.and_then(|it| self.operation_value(it, "timeout")) else {
            return self
                .default_timeout()
                .map(|(timeout, setting)| (timeout, setting.map(|it| it.value.span())));
        };
        let timeout = Timeout::read(own.text).ok().filter(|_| !own.conditional)?;
        Some((timeout, Some(own.span)))
    }

    fn fencing_time(
        &self,
        node: &ClusterNode<'c>,
        watchdog: Option<Duration>,
        companions: &Companions<'_>,
    ) -> Option<Duration> {
        let fencing = self.fencing_with(node, companions);
        match fencing.verdict {
            FencingVerdict::Disabled => return Some(Duration::ZERO),
            FencingVerdict::ByWatchdog => return watchdog,
            FencingVerdict::Uncovered | FencingVerdict::OnlyByItself => return None,
            _ => {}
        }
        let devices = fencing.steps.iter().flat_map(|step| &step.devices);
        let mut devices = devices.filter(|it| it.is_usable() != Some(false));
        devices.try_fold(self.priority_fencing_delay(), |sum, device| {
            let time = if device.is_watchdog {
                watchdog?
            } else {
                device.delay?.1.plus(device.timeout?)
            };
            Some(sum.plus(time))
        })
    }

    /// Returns the time until a top-level resource is back. The instances of a clone run already, and only need promotion.
    fn recovery_time(&self, resource: &ClusterResource<'c>) -> Option<Duration> {
        let action = match (resource.is_clone(), self.is_promotable(resource)) {
            (false, _) => "start",
            (true, Some(false)) => return Some(Duration::ZERO),
            (true, _) => "promote",
        };
        let primitives = self
            .primitives_within(resource)
            .into_iter()
            .filter_map(|it| self.resolved(it));
        let mut primitives =
            primitives.filter(|it| it.class() != "stonith" && self.is_stopped(it).is_none());
        primitives.try_fold(Duration::ZERO, |sum, primitive| {
            Some(sum.plus(self.action_timeout(primitive, action)?.0))
        })
    }
}
