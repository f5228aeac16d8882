//! The timeouts of all layers of a cluster, and the inequalities between them.

use crate::facts::INEQUALITIES;
use crate::value::Duration;

/// A timeout or delay. The variants are in the order of the layers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Timer {
    /// The time after which corosync considers a node lost.
    Token,
    /// The time that corosync waits for the other nodes to agree on a new membership.
    Consensus,
    /// The time that corosync waits for the vote of the quorum device.
    QuorumDevice,
    /// The watchdog timeout of SBD without a disk.
    Watchdog,
    /// `SBD_WATCHDOG_TIMEOUT`, which Pacemaker reads even if sbd uses another timeout.
    WatchdogVariable,
    /// The watchdog timeout on an SBD disk.
    DiskWatchdog,
    /// The watchdog timeout while a fenced node writes a crash dump.
    Crashdump,
    /// `msgwait` on an SBD disk.
    MessageWait,
    /// The time that a fence device needs to deliver its message: the longest `msgwait`.
    Delivery,
    /// `stonith-watchdog-timeout`: the time that the cluster waits for a node's watchdog.
    WatchdogWait,
    /// The longest delay of a fence device.
    FenceDelay,
    /// `power_timeout` of an agent that gives up after it.
    AgentLimit,
    /// `power_timeout` of an agent that Pacemaker runs without limits. It still shows how long the device may take.
    Power,
    /// The timeout of one fence device.
    DeviceFencing,
    /// `stonith-timeout`, in a cluster that watchdogs fence.
    ClusterFencing,
    /// The time that sbd waits at boot.
    StartDelay,
    /// The time that systemd waits for sbd to start.
    SbdStart,
    /// The time that systemd waits for the unit of a resource to start.
    UnitStart,
    /// The time that systemd waits for the unit of a resource to stop.
    UnitStop,
    /// The start timeout of a resource that is a systemd unit.
    StartOperation,
    /// The stop timeout of a resource that is a systemd unit.
    StopOperation,
    /// The longest stop timeout of all resources.
    LongestStop,
    /// The time that systemd waits for Pacemaker to stop.
    PacemakerStop,
}

/// A requirement that one timeout is long enough for others.
#[derive(Debug)]
#[non_exhaustive]
pub struct Inequality {
    /// The stable name, in kebab case.
    pub id: &'static str,
    /// The timeout that must be long enough.
    pub longer: Timer,
    /// The percentage of the sum that `longer` must reach.
    pub percent: u64,
    /// Whether `longer` must exceed that value.
    pub is_strict: bool,
    /// The terms of the sum that must be known.
    pub sum: &'static [Timer],
    /// The terms that count as zero if they are unknown.
    pub optional: &'static [Timer],
    /// The time that may be missing without harm in most clusters.
    pub tolerance: Duration,
    /// The percentage that a suggested value adds to the required one.
    pub(crate) margin: u64,
    /// How certain the harm is.
    pub harm: Harm,
    /// What happens if `longer` is too short: lower case, no full stop.
    pub consequence: &'static str,
    /// The URL of the source.
    pub source: &'static str,
    /// The id of the rule that reports a violation, if there is a specific one.
    pub rule: Option<&'static str>,
}

/// How certain it is that a timeout which is too short does harm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Harm {
    /// The cluster stops.
    Outage,
    /// The cluster handles a failure wrongly.
    Risk,
    /// The cluster handles a failure wrongly in unusual circumstances.
    Advice,
}

/// Returns all inequalities, from the lowest layer to the highest.
pub fn inequalities() -> &'static [Inequality] {
    INEQUALITIES
}
