//! The one advice for a timeout that is too short: a value that satisfies the whole chain and the profiles, and what to raise first.

use cib_model::Cluster;
use cib_model::analysis::{self, TimeoutChain, TimerOrigin, TimerValue};
use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Setting;
use cib_model::cluster::{FenceDevice, delay_uses_up_timeout};
use cib_model::facts::{self, Timer, Topic};
use cib_model::internal::{TimeoutRepair, effective_option_name, has_diskless_sbd};
use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_model::value::{Duration, Scalar as _, Timeout};
use foldhash::HashMap;

use crate::context::Context;
use crate::finding::Finding;
use crate::finding::Help;
use crate::shared::corosync::corosync_confs;
use crate::shared::profiles::Recommendations;
use crate::shared::watchdog::{
    DEFAULT_SYNC_TIMEOUT, RESTART_EACH_NODE, WATCHDOG_VARIABLE, WatchdogTimes, watchdog_option,
};

/// The time that Pacemaker gives a fence agent by default.
pub(crate) const USUAL_FENCING_TIME: Duration = Duration::from_seconds(60);
/// The maximum number of settings that a help lists.
const MAX_LISTED: usize = 5;

pub(crate) struct TimeoutAdvice<'c> {
    cluster: &'c Cluster<'c>,
    pub(crate) chain: TimeoutChain<'c>,
    /// The values that the profiles recommend, by the names of the chain.
    minimums: HashMap<String, Duration>,
    repair: TimeoutRepair<'c>,
    /// The lowest limit that leaves each device its usual time, even in a release that counts the delay against it.
    pub(crate) usual_limit: Duration,
}

impl<'c> TimeoutAdvice<'c> {
    pub(crate) fn new(cx: &Context<'c>) -> Self {
        let chain = analysis::timeout_chain(cx.cluster, cx.companions, cx.hosts);
        let minimums = recommended_timeouts(cx);
        let mut least = minimums.clone();
        for (name, value) in minimums_for_quorum_device(cx, &chain) {
            let known = least.entry(name).or_insert(value);
            *known = value.max(*known);
        }
        Self {
            cluster: cx.cluster,
            repair: TimeoutRepair::new(&chain, &least),
            chain,
            minimums,
            usual_limit: USUAL_FENCING_TIME.plus(counted_delay(cx.cluster)),
        }
    }

    /// Returns the value for the timeout with this name in messages, given that it must be at least `least`.
    pub(crate) fn value(&self, name: &str, least: Duration) -> Duration {
        let for_chain = self.repair.setting(name).map(|setting| setting.value);
        let others = for_chain
            .into_iter()
            .chain(self.minimums.get(name).copied());
        others.fold(least, Duration::max)
    }

    /// Returns the value that the chain needs for a timeout, if that is more than a profile recommends.
    pub(crate) fn above_recommended(&self, name: &str) -> Option<Duration> {
        let needed = self.repair.setting(name)?.value;
        (needed > *self.minimums.get(name)?).then_some(needed)
    }

    /// Returns whether a timeout is long enough for the chain, and can be raised without raising another.
    pub(crate) fn is_independent(&self, name: &str) -> bool {
        let mut links = self.chain.links().into_iter();
        links.all(|link| link.holds() || link.longer.name != name)
            && self.repair.dependents(name).is_empty()
    }

    /// Returns the one plan for a watchdog that expires while corosync waits this long for the quorum device.
    pub(crate) fn watchdog_plan(&self, sync_timeout: Duration) -> Help {
        let raised = |timer, least| {
            let names = self.chain.values.iter().filter(|it| it.timer == timer);
            names.fold(least, |least, it| self.value(&it.name, least))
        };
        let usual = WatchdogTimes::outlasting(sync_timeout);
        // The chain raises only an option that is set, and another node may have a longer timeout.
        let longest = self.chain.longest(Timer::Watchdog);
        let wait = longest.map_or(usual.wait, |it| usual.wait.max(it.value.plus(it.value)));
        let times = WatchdogTimes {
            watchdog: usual.watchdog,
            wait: raised(Timer::WatchdogWait, wait),
            limit: raised(Timer::ClusterFencing, usual.limit.max(wait)),
        };
        let setting = match self.shortest_watchdog() {
            // Only the options are too short, which needs no restart.
            Some(shortest) if shortest.value > sync_timeout => {
                let options = prose_list(times.options_to_raise(self.cluster), "and");
                return format!("set {options}").into();
            }
            Some(shortest) => &shortest.name,
            None => WATCHDOG_VARIABLE,
        };
        let mut plan = times.raising_steps(self.cluster, setting);

        // A delay of sbd that is on must keep up with the wait, and systemd with that delay.
        let mut on_nodes = self.repair.dependents(&watchdog_option(self.cluster));
        on_nodes.retain(|it| matches!(it.timer, Timer::StartDelay | Timer::SbdStart));
        if !on_nodes.is_empty() {
            let settings = on_nodes
                .iter()
                .map(|it| format!("{} to {}", it.name, it.value));
            plan = plan.and(format!("raise {} there", prose_list(settings, "and")));
        }
        plan.join("; finally, ", RESTART_EACH_NODE)
    }

    /// Returns the shortest watchdog timeout of the nodes without an SBD disk.
    pub(crate) fn shortest_watchdog(&self) -> Option<&TimerValue<'c>> {
        let values = self.chain.values.iter();
        let watchdogs = values.filter(|it| it.timer == Timer::Watchdog);
        watchdogs.min_by_key(|it| it.value)
    }

    /// Puts the settings that must be raised first before the advice for a timeout.
    pub(crate) fn help(&self, name: &str, own: impl Into<Help>) -> Help {
        let first = self.first_steps(name);
        if first.is_empty() {
            return own.into();
        }
        let first = truncated_list(first.into_iter(), MAX_LISTED);
        Help::first(format!("raise {first}")).then(own)
    }

    /// Returns whether other settings must be raised before this timeout. A command for it alone would skip them.
    pub(crate) fn has_first_steps(&self, name: &str) -> bool {
        !self.first_steps(name).is_empty()
    }

    fn first_steps(&self, name: &str) -> Vec<String> {
        let dependents = self.repair.dependents(name).into_iter();
        // Unless it is set, `consensus` follows `token`.
        let dependents =
            dependents.filter(|it| it.timer != Timer::Consensus || it.origin == TimerOrigin::Set);
        let mut first: Vec<_> = self.missing_dependents(name);
        first.extend(
            dependents.map(|it| format!("{} to {}", it.name, in_own_unit(it.timer, it.value))),
        );
        first
    }

    /// Describes the settings that depend on a timeout of SBD, but that the chain lacks, such as those in a file that was not passed.
    fn missing_dependents(&self, name: &str) -> Vec<String> {
        let Some(raised) = self.repair.setting(name) else {
            return Vec::new();
        };

        let needed = |longer, term| {
            let mut all = facts::inequalities().iter();
            let inequality = all.find(|it| it.longer == longer && it.sum == [term]);
            let percent = inequality.map_or(100, |it| it.percent);
            Duration::from_seconds((raised.value.milliseconds() * percent).div_ceil(100_000))
        };
        let cluster = self.cluster;
        let limit = needed(Timer::DeviceFencing, Timer::Delivery);
        // The chain has no fence devices while fencing is disabled.
        let lacks_limit = !cluster.knows_options()
            || (cluster.fencing_enabled() == Some(false)
                && cluster.fencing_timeout() < Some(limit));
        let mut found = Vec::new();
        if raised.timer == Timer::MessageWait && lacks_limit {
            found.push(format!(
                "{} to {limit}",
                quote_value(limit_name(cluster, None))
            ));
        }
        if raised.timer == Timer::MessageWait && self.chain.missing.contains(&"/etc/sysconfig/sbd")
        {
            found.push("`TimeoutStartSec` of `sbd.service` above the new delay (if `SBD_DELAY_START` is on)".to_owned());
        }
        found
    }

    /// Adds the fix that raises a timeout of the CIB and those that depend on it, unless one of them is in another file.
    pub(crate) fn add_changes(&self, finding: Finding, name: &str) -> Finding {
        let Some(own) = self.repair.setting(name) else {
            return finding;
        };
        let raised = self.repair.dependents(name).into_iter().chain([own]);
        let changes: Option<Vec<_>> = raised.map(|it| self.change(it)).collect();
        finding.fix_by_all(changes.unwrap_or_default())
    }

    fn change(&self, raised: &TimerValue<'c>) -> Option<Change> {
        let cluster = self.cluster;
        let value = raised.value;
        let device = || cluster.fence_device(raised.resource?);
        match raised.timer {
            Timer::WatchdogWait => {
                let (_, setting) = cluster.watchdog_timeout()?;
                let options = ChangeTarget::ClusterOptions;
                // crmsh 5.1 rejects a unit in this option.
                let seconds = value.seconds_rounded_up();
                Some(Change::set(options, setting.name, seconds.to_string()))
            }
            Timer::ClusterFencing => Some(set_limit(
                cluster,
                None,
                cluster.option("fencing-timeout"),
                value,
            )),
            Timer::DeviceFencing => {
                let limit = cluster.uniform_requested_action(device()?)?.limit;
                Some(set_limit(cluster, device(), limit, value))
            }
            Timer::AgentLimit => Some(set_seconds(device()?, "power_timeout", value)),
            _ => None,
        }
    }

    /// Advises to raise the `limit` for a fencing action of a device to at least `least`. `None` is the default of the cluster.
    pub(crate) fn raise_limit(
        &self,
        finding: Finding,
        device: Option<&FenceDevice<'c>>,
        limit: Option<Setting<'c>>,
        least: Duration,
    ) -> Finding {
        let mut name = quote_value(limit_name(self.cluster, limit));
        if let Some(device) = device.filter(|_| is_own_limit(limit)) {
            name = format!("{name} of {}", quote_value(device.id()));
        }
        let value = self.value(&name, least);
        finding
            .help(format!("set {name} to at least {value}"))
            .fix_by(set_limit(self.cluster, device, limit, value))
    }
}

/// Returns the change that sets a parameter of a device to whole seconds, which is all that older releases and agents read.
pub(crate) fn set_seconds(device: &FenceDevice<'_>, name: &str, value: Duration) -> Change {
    let seconds = value.seconds_rounded_up();
    let parameters = ChangeTarget::Parameters(device.id().to_owned());
    Change::set(parameters, name, seconds.to_string())
}

fn set_limit<'c>(
    cluster: &Cluster<'c>,
    device: Option<&FenceDevice<'_>>,
    limit: Option<Setting<'c>>,
    value: Duration,
) -> Change {
    let name = limit_name(cluster, limit);
    match device.filter(|_| is_own_limit(limit)) {
        Some(device) => set_seconds(device, name, value),
        None => Change::set(ChangeTarget::ClusterOptions, name, value.to_string()),
    }
}

fn limit_name<'c>(cluster: &Cluster<'c>, limit: Option<Setting<'c>>) -> &'c str {
    limit.map_or_else(
        || effective_option_name(cluster, "fencing-timeout"),
        |it| it.name,
    )
}

fn is_own_limit(limit: Option<Setting<'_>>) -> bool {
    limit.is_some_and(|it| it.name.starts_with("pcmk_"))
}

/// Returns the values of the [`WatchdogTimes`] by their names in the chain, if the watchdog does not outlast the quorum device.
fn minimums_for_quorum_device(
    cx: &Context<'_>,
    chain: &TimeoutChain<'_>,
) -> Vec<(String, Duration)> {
    // Another help gives a pair with diskless sbd a quorum device. A lower value would undo its plan.
    let gets_device = has_diskless_sbd(cx.cluster) == Some(true)
        && corosync_confs(cx)
            .iter()
            .any(|conf| conf.members().len() == 2);
    let sync = match chain.longest(Timer::QuorumDevice) {
        Some(sync) => sync.value,
        None if gets_device => DEFAULT_SYNC_TIMEOUT,
        None => return Vec::new(),
    };
    let is_too_short = |it: &TimerValue<'_>| {
        matches!(it.timer, Timer::Watchdog | Timer::WatchdogWait) && it.value <= sync
    };
    if !chain.values.iter().any(is_too_short) {
        return Vec::new();
    }

    let times = WatchdogTimes::outlasting(sync);
    let minimum = |it: &TimerValue<'_>| {
        let value = match it.timer {
            Timer::Watchdog => times.watchdog,
            Timer::WatchdogWait => times.wait,
            Timer::ClusterFencing => times.limit,
            _ => return None,
        };
        Some((it.name.clone(), value))
    };
    chain.values.iter().filter_map(minimum).collect()
}

/// Returns the longest delay of a device, if the release counts it against the timeout.
fn counted_delay(cluster: &Cluster<'_>) -> Duration {
    if !delay_uses_up_timeout(cluster.version) {
        return Duration::ZERO;
    }
    let delays = cluster.fence_devices().iter().flat_map(|device| {
        let targets = device.known_targets().iter();
        targets.filter_map(move |target| cluster.fencing_delay(device, target.name))
    });
    delays.map(|(_, most)| most).max().unwrap_or(Duration::ZERO)
}

/// Formats a value as its setting needs it: corosync reads milliseconds, and an agent seconds without a unit.
pub(crate) fn in_own_unit(timer: Timer, value: Duration) -> String {
    match timer {
        Timer::Token | Timer::Consensus => value.milliseconds().to_string(),
        Timer::AgentLimit => value.seconds_rounded_up().to_string(),
        _ => value.to_string(),
    }
}

/// Returns the name in the chain of a setting that a profile recommends, if it is one of its timeouts.
pub(crate) fn chain_name(cluster: &Cluster<'_>, recommended: &'static str) -> Option<String> {
    let name = match recommended {
        "totem.token" => "token",
        "totem.consensus" => "consensus",
        "stonith-timeout" | "stonith-watchdog-timeout" => {
            effective_option_name(cluster, recommended)
        }
        _ => return None,
    };
    Some(quote_value(name))
}

fn recommended_timeouts(cx: &Context<'_>) -> HashMap<String, Duration> {
    let mut timeouts = HashMap::default();
    let Some(recommendations) = Recommendations::new(cx) else {
        return timeouts;
    };
    for topic in [Topic::Option, Topic::Corosync] {
        for advice in recommendations.for_topic(topic) {
            let value = advice.wanted_value().and_then(|text| match topic {
                Topic::Corosync => text.parse().ok().map(Duration::from_milliseconds),
                _ => Timeout::read(&text).ok(),
            });
            timeouts.extend(chain_name(cx.cluster, advice.row.name).zip(value));
        }
    }
    timeouts
}
