//! The one advice for a timeout that is too short: a value that satisfies the whole chain and the profiles, and what to raise first.

use std::collections::BTreeMap;

use cib_model::Cluster;
use cib_model::analysis::{self, TimeoutChain, TimerOrigin, TimerValue};
use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Setting;
use cib_model::cluster::{FenceDevice, delay_uses_up_timeout};
use cib_model::facts::{self, Timer, Topic};
use cib_model::internal::TimeoutRepair;
use cib_model::text::{quote_value, truncated_list};
use cib_model::value::{Duration, Scalar as _, Timeout};

use crate::context::Context;
use crate::finding::Finding;
use crate::shared::profiles::Recommendations;

/// The time that Pacemaker gives a fence agent by default.
pub(crate) const USUAL_FENCING_TIME: Duration = Duration::from_seconds(60);
/// The maximum number of settings that a help lists.
const MAX_LISTED: usize = 5;

pub(crate) struct TimeoutAdvice<'c> {
    cluster: &'c Cluster<'c>,
    pub(crate) chain: TimeoutChain<'c>,
    /// The values that the profiles recommend, by the names of the chain.
    minimums: BTreeMap<String, Duration>,
    repair: TimeoutRepair<'c>,
    /// The lowest limit that leaves each device its usual time, even in a release that counts the delay against it.
    pub(crate) usual_limit: Duration,
}

impl<'c> TimeoutAdvice<'c> {
    pub(crate) fn new(cx: &Context<'c>) -> Self {
        let chain = analysis::timeout_chain(cx.cluster, cx.companions, cx.hosts);
        let minimums = recommended_timeouts(cx);
        Self {
            cluster: cx.cluster,
            repair: TimeoutRepair::new(&chain, &minimums),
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

    /// Puts the settings that must be raised first before the advice for a timeout.
    ///
    /// The order matters: Pacemaker shuts down if `SBD_WATCHDOG_TIMEOUT` exceeds `stonith-watchdog-timeout`.
    pub(crate) fn help(&self, name: &str, own: String) -> String {
        let dependents = self.repair.dependents(name).into_iter();
        // Unless it is set, `consensus` follows `token`.
        let dependents =
            dependents.filter(|it| it.timer != Timer::Consensus || it.origin == TimerOrigin::Set);
        let mut first: Vec<_> = self.dependents_in_missing_files(name);
        first.extend(
            dependents.map(|it| format!("{} to {}", it.name, in_own_unit(it.timer, it.value))),
        );
        if first.is_empty() {
            return own;
        }
        let first = truncated_list(first.into_iter(), MAX_LISTED);
        format!("first raise {first}; then {own}")
    }

    /// Describes the settings that depend on a timeout of SBD, but are in a file that was not passed.
    fn dependents_in_missing_files(&self, name: &str) -> Vec<String> {
        let Some(raised) = self.repair.setting(name) else {
            return Vec::new();
        };

        let needed = |longer, term| {
            let mut all = facts::inequalities().iter();
            let inequality = all.find(|it| it.longer == longer && it.sum == [term]);
            let percent = inequality.map_or(100, |it| it.percent);
            Duration::from_seconds((raised.value.milliseconds() * percent).div_ceil(100_000))
        };
        let lacks_cib = !self.cluster.knows_options();
        let mut found = Vec::new();
        match raised.timer {
            Timer::Watchdog if lacks_cib => found.push(format!(
                "`stonith-watchdog-timeout` to {} (if it is set)",
                needed(Timer::WatchdogWait, Timer::Watchdog)
            )),
            Timer::MessageWait if lacks_cib => found.push(format!(
                "`stonith-timeout` to {}",
                needed(Timer::DeviceFencing, Timer::Delivery)
            )),
            _ => {}
        }
        if raised.timer == Timer::MessageWait && self.chain.missing.contains(&"/etc/sysconfig/sbd")
        {
            found.push("`TimeoutStartSec` of `sbd.service` above the new delay (if `SBD_DELAY_START` is on)".to_owned());
        }
        found
    }

    /// Adds the changes that raise a timeout of the CIB and those that depend on it. They are a fix unless one of the
    /// dependents is in another file.
    pub(crate) fn add_changes(&self, finding: Finding, name: &str) -> Finding {
        let Some(own) = self.repair.setting(name).and_then(|it| self.change(it)) else {
            return finding;
        };
        let dependents = self.repair.dependents(name).into_iter();
        let changes: Vec<_> = dependents.map(|it| self.change(it)).collect();
        let is_complete = changes.iter().all(Option::is_some);
        let changes = changes.into_iter().flatten().chain([own]);
        changes.fold(finding, |finding, it| finding.fix_if(is_complete, it))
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
            Timer::ClusterFencing => {
                Some(set_limit(None, cluster.option("fencing-timeout"), value))
            }
            Timer::DeviceFencing => {
                let limit = cluster.uniform_requested_action(device()?)?.limit;
                Some(set_limit(device(), limit, value))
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
        let mut name = quote_value(limit_name(limit));
        if let Some(device) = device.filter(|_| is_own_limit(limit)) {
            name = format!("{name} of {}", quote_value(device.id()));
        }
        let value = self.value(&name, least);
        finding
            .help(format!("set {name} to at least {value}"))
            .fix_by(set_limit(device, limit, value))
    }
}

/// Returns the change that sets a parameter of a device to whole seconds, which is all that older releases and agents read.
pub(crate) fn set_seconds(device: &FenceDevice<'_>, name: &str, value: Duration) -> Change {
    let seconds = value.seconds_rounded_up();
    let parameters = ChangeTarget::Parameters(device.id().to_owned());
    Change::set(parameters, name, seconds.to_string())
}

fn set_limit(
    device: Option<&FenceDevice<'_>>,
    limit: Option<Setting<'_>>,
    value: Duration,
) -> Change {
    match device.filter(|_| is_own_limit(limit)) {
        Some(device) => set_seconds(device, limit_name(limit), value),
        None => Change::set(
            ChangeTarget::ClusterOptions,
            limit_name(limit),
            value.to_string(),
        ),
    }
}

fn limit_name(limit: Option<Setting<'_>>) -> &str {
    limit.map_or("stonith-timeout", |it| it.name)
}

fn is_own_limit(limit: Option<Setting<'_>>) -> bool {
    limit_name(limit).starts_with("pcmk_")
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
        "stonith-timeout" | "stonith-watchdog-timeout" => cluster
            .option(recommended)
            .map_or(recommended, |it| it.name),
        _ => return None,
    };
    Some(quote_value(name))
}

fn recommended_timeouts(cx: &Context<'_>) -> BTreeMap<String, Duration> {
    let mut timeouts = BTreeMap::new();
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
