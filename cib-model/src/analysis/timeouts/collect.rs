//! Reads the value of each timer from the CIB, `corosync.conf` and the host files.

use super::{TimeoutChain, TimerOrigin, TimerValue};
use crate::cib::{Attr, Setting};
use crate::cluster::options::effective_option_name;
use crate::cluster::{Cluster, FenceDevice, ResolvedPrimitive, WatchdogTimeout};
use crate::corosync::Entry;
use crate::facts::{FenceAgent, Timer};
use crate::host::{SbdConfig, StartDelay, UnitSetting, UnitTimeout, unit_name};
use crate::input::{Companions, FileId, HostFiles, OnHost};
use crate::text::sort::StableSort as _;
use crate::text::{Span, quote_value};
use crate::value::Duration;

/// The default of `quorum.device.sync_timeout` in milliseconds (corosync-qdevice(8)).
const SYNC_TIMEOUT: u64 = 30_000;
/// The default of `power_timeout` in `fence_sbd`.
const SBD_POWER_TIMEOUT: Duration = Duration::from_seconds(30);
/// The default of `DefaultTimeoutStartSec` (systemd-system.conf(5)).
const UNIT_START_TIMEOUT: Duration = Duration::from_seconds(90);
/// `TimeoutStopSec` in the packaged `pacemaker.service`, which the guides for slow resources leave as it is.
const PACKAGED_STOP_TIMEOUT: Duration = Duration::from_seconds(1800);

type Location = Option<(FileId, Span)>;

struct Collector<'v, 'c> {
    cluster: &'v Cluster<'c>,
    chain: TimeoutChain<'c>,
}

pub(super) fn chain<'c>(
    cluster: &Cluster<'c>,
    companions: &Companions<'_>,
    hosts: &HostFiles<'_>,
) -> TimeoutChain<'c> {
    let mut collector = Collector {
        cluster,
        chain: TimeoutChain {
            values: Vec::new(),
            missing: Vec::new(),
            latent: Vec::new(),
        },
    };
    collector.corosync(companions);
    if cluster.uses_sbd(hosts) {
        collector.sbd(hosts);
    }
    if cluster.fencing_enabled() != Some(false) {
        collector.watchdog_fencing();
        let msgwait = collector.chain.longest(Timer::MessageWait).cloned();
        for device in cluster
            .fence_devices()
            .iter()
            .filter(|it| cluster.is_stopped(&it.resource).is_none())
        {
            collector.fence_device(device, msgwait.as_ref());
        }
    }
    collector.units(hosts);
    collector.chain.values.stable_sort_by_key(|it| it.timer);
    collector.chain
}

impl<'c> Collector<'_, 'c> {
    /// Adds a value, which is a default if it has no location.
    fn add(
        &mut self,
        timer: Timer,
        name: impl Into<String>,
        value: Duration,
        location: Location,
    ) -> &mut TimerValue<'c> {
        let origin = if location.is_some() {
            TimerOrigin::Set
        } else {
            TimerOrigin::Default
        };
        let values = &mut self.chain.values;
        let name = name.into();
        let at = values.len();
        values.push(TimerValue {
            timer,
            name,
            value,
            resource: None,
            origin,
            location,
        });
        &mut values[at]
    }

    fn corosync(&mut self, companions: &Companions<'_>) {
        let confs = companions
            .corosync
            .iter()
            .filter(|it| it.is_whole())
            .filter(|it| !it.value("totem.token").is_some_and(Entry::is_hidden));
        let Some(conf) = confs.max_by_key(|it| it.token()) else {
            return self.chain.missing.push("corosync.conf");
        };

        let location = |name| conf.value(name).map(|it| (conf.file, it.value_span));
        let token = conf.token();
        let consensus = conf
            .timeout("totem.consensus")
            .unwrap_or(token.saturating_mul(12) / 10);
        let time = Duration::from_milliseconds;
        self.add(
            Timer::Token,
            "`token`",
            time(token),
            location("totem.token"),
        );
        self.add(
            Timer::Consensus,
            "`consensus`",
            time(consensus),
            location("totem.consensus"),
        );
        let key = "quorum.device.sync_timeout";
        let sync = conf.value(key).map_or(Some(SYNC_TIMEOUT), Entry::number);
        if let Some((_, sync)) = conf.quorum_device().zip(sync) {
            self.add(
                Timer::QuorumDevice,
                "`sync_timeout` of the quorum device",
                time(sync),
                location(key),
            );
        }
    }

    fn sbd(&mut self, hosts: &HostFiles<'_>) {
        for header in &hosts.sbd_headers {
            let timers = [
                (
                    Timer::DiskWatchdog,
                    "the watchdog timeout of the SBD disk",
                    header.watchdog,
                ),
                (Timer::MessageWait, "`msgwait`", header.msgwait),
            ];

            for (timer, name, value) in timers {
                if let Some((value, span)) = value {
                    self.add(timer, name, value, Some((header.file, span)));
                }
            }
        }

        if hosts.sbd.is_empty() {
            self.chain.missing.push("/etc/sysconfig/sbd");
        }
        let has_disk = self.cluster.sbd_fence_devices().next().is_some()
            || hosts.sbd.iter().any(|it| !it.devices().is_empty());
        if has_disk && hosts.sbd_headers.is_empty() {
            self.chain.missing.push("the output of `sbd dump`");
        }
        let msgwait = self.chain.longest(Timer::MessageWait).map(|it| it.value);

        for config in &hosts.sbd {
            self.sbd_node(config, msgwait, hosts);
        }
    }

    fn sbd_node(
        &mut self,
        config: &OnHost<'_, SbdConfig<'_>>,
        msgwait: Option<Duration>,
        hosts: &HostFiles<'_>,
    ) {
        const VARIABLE: &str = "`SBD_WATCHDOG_TIMEOUT`";
        let start = Some((config.file, config.start));
        let mut automatic = msgwait;
        if config.devices().is_empty() {
            automatic = config.watchdog_timeout().map(|(timeout, setting)| {
                let location = setting.map(|it| (config.file, it.span));
                let name = if setting.is_none() || setting == config.value("SBD_WATCHDOG_TIMEOUT") {
                    VARIABLE
                } else {
                    "`-1` in `SBD_OPTS`"
                };
                self.add(Timer::Watchdog, name, timeout, location).location = location.or(start);
                timeout.plus(timeout)
            });
        }

        let variable = config
            .timeout_variable()
            .filter(|_| self.cluster.sets_watchdog_timeout());
        for (timer, name, value) in [
            (Timer::WatchdogVariable, VARIABLE, variable),
            (
                Timer::Crashdump,
                "`-C` in `SBD_OPTS`",
                config.crashdump_timeout(),
            ),
        ] {
            if let Some((value, span)) = value {
                self.add(timer, name, value, Some((config.file, span)));
            }
        }

        let (name, delay) = match (config.start_delay(), automatic) {
            (Some(StartDelay::Fixed(delay)), _) => ("`SBD_DELAY_START`", delay),
            (Some(StartDelay::Automatic), Some(delay)) => {
                ("the delay of `SBD_DELAY_START=yes`", delay)
            }
            _ => return,
        };
        let location = config
            .value("SBD_DELAY_START")
            .map(|it| (config.file, it.span));
        self.add(Timer::StartDelay, name, delay, location).location = location.or(start);
        let first = self.chain.values.len();
        self.sbd_start(config.host, location, hosts);
        if delay == Duration::ZERO {
            self.chain.latent.extend(self.chain.values.drain(first..));
        }
    }

    /// Adds the start timeout of `sbd.service` for the hosts that have this SBD configuration. A default is located at
    /// their `delay`.
    fn sbd_start(&mut self, host: &str, delay: Location, hosts: &HostFiles<'_>) {
        // The units of a host without its own SBD file count for every other one.
        let applies = |other: &str| other == host || hosts.sbd.iter().all(|it| it.host != other);
        let manager = hosts.units_named("system.conf").find(|it| applies(it.host));
        let default = manager.and_then(|it| it.timeout("[Manager]", &["DefaultTimeoutStartSec"]));
        let units = hosts
            .units_named("sbd.service")
            .filter(|it| applies(it.host));
        let mut timeouts: Vec<_> = units.map(|it| it.start_timeout().or(default)).collect();
        let is_known = !timeouts.is_empty() || hosts.units_named("sbd.service").next().is_some();
        if timeouts.is_empty() {
            timeouts.push(default);
        }

        for timeout in timeouts {
            if timeout.is_some() {
                self.unit_timeout(Timer::SbdStart, "sbd.service", timeout);
            } else {
                let value = self.add(
                    Timer::SbdStart,
                    "`TimeoutStartSec` of `sbd.service`",
                    UNIT_START_TIMEOUT,
                    None,
                );
                value.location = delay;
                value.origin = if is_known {
                    TimerOrigin::Default
                } else {
                    TimerOrigin::Assumed
                };
            }
        }
    }

    fn unit_timeout(
        &mut self,
        timer: Timer,
        unit: &str,
        timeout: Option<(UnitTimeout, FileId, &UnitSetting<'_>)>,
    ) -> Option<&mut TimerValue<'c>> {
        let (UnitTimeout::After(value), file, setting) = timeout? else {
            return None;
        };
        let name = format!("`{}` of {}", setting.key.text, quote_value(unit));
        Some(self.add(timer, name, value, Some((file, setting.value.span))))
    }

    fn watchdog_fencing(&mut self) {
        let cluster = self.cluster;
        let wait = cluster
            .watchdog_timeout()
            .filter(|(_, it)| !it.conditional && cluster.has_watchdog_fencing());
        let Some((wait, setting)) = wait else {
            return;
        };

        let wait = match (wait, self.chain.longest(Timer::WatchdogVariable)) {
            (WatchdogTimeout::Fixed(wait), _) => wait,
            (WatchdogTimeout::Automatic, Some(watchdog)) => watchdog.value.plus(watchdog.value),
            (WatchdogTimeout::Automatic, None) => return,
        };
        self.add(
            Timer::WatchdogWait,
            quote_value(setting.name),
            wait,
            in_cib(Some(setting)),
        );
        if let Some(timeout) = cluster.fencing_timeout() {
            let option = cluster.option("fencing-timeout");
            let name = effective_option_name(cluster, "fencing-timeout");
            self.add(
                Timer::ClusterFencing,
                quote_value(name),
                timeout,
                in_cib(option),
            );
        }
    }

    fn fence_device(&mut self, device: &FenceDevice<'c>, msgwait: Option<&TimerValue<'c>>) {
        let cluster = self.cluster;
        let first = self.chain.values.len();
        let own = |name: &str| format!("{} of {}", quote_value(name), quote_value(device.id()));
        let place = Some((FileId::Cib, device.span()));
        if let Some(requested) = cluster.uniform_requested_action(device)
            && let Some(timeout) = requested.timeout
        {
            let name = requested.limit.map_or_else(
                || effective_option_name(cluster, "fencing-timeout"),
                |it| it.name,
            );
            let name = if name.starts_with("pcmk_") {
                own(name)
            } else {
                quote_value(name)
            };
            let location = in_cib(requested.limit);
            self.add(Timer::DeviceFencing, name, timeout, location)
                .location = location.or(place);
        }
        let limits_itself = cluster.agent_limits_itself(device);
        let power = cluster
            .agent_seconds(device, "power_timeout")
            .filter(|_| device.agent().starts_with("fence_"));
        if let Some((seconds, setting)) = power.filter(|it| it.0 > 0) {
            let timer = if limits_itself {
                Timer::AgentLimit
            } else {
                Timer::Power
            };
            self.add(
                timer,
                own(setting.name),
                Duration::from_seconds(seconds),
                in_cib(Some(setting)),
            );
        } else if limits_itself
            && device.agent() == "fence_sbd"
            && device.parameter("power_timeout").is_none()
        {
            self.add(
                Timer::AgentLimit,
                own("power_timeout"),
                SBD_POWER_TIMEOUT,
                None,
            )
            .location = place;
        }
        if let Some(msgwait) =
            msgwait.filter(|_| device.known.is_some_and(FenceAgent::leaves_message))
        {
            self.add(
                Timer::Delivery,
                "`msgwait`",
                msgwait.value,
                msgwait.location,
            );
            let nodes = cluster
                .nodes()
                .unwrap_or_default()
                .iter()
                .map(|it| &*it.name)
                .chain([""]);
            let delay = nodes
                .filter_map(|node| cluster.fencing_delay(device, node))
                .map(|it| it.1)
                .max();
            if let Some(delay) = delay.filter(|it| *it > Duration::ZERO) {
                self.add(Timer::FenceDelay, "the fencing delay", delay, place);
            }
        }

        for value in &mut self.chain.values[first..] {
            value.resource = Some(device.resource.id());
        }
    }

    fn units(&mut self, hosts: &HostFiles<'_>) {
        if hosts.units.is_empty() {
            return;
        }

        let cluster = self.cluster;
        for primitive in cluster
            .primitives()
            .iter()
            .filter(|it| matches!(it.class(), "systemd" | "service"))
        {
            let first = self.chain.values.len();
            let name = unit_name(primitive.agent().map_or("", Attr::as_str));
            for unit in hosts.units_named(&name) {
                self.unit_timeout(Timer::UnitStart, &name, unit.start_timeout());
                self.unit_timeout(Timer::UnitStop, &name, unit.stop_timeout());
            }

            if self.chain.values.len() > first {
                self.operation(Timer::StartOperation, primitive, "start");
                self.operation(Timer::StopOperation, primitive, "stop");
            }

            for value in &mut self.chain.values[first..] {
                value.resource = Some(primitive.id());
            }
        }

        let mut is_changed = false;
        for unit in hosts.units_named("pacemaker.service") {
            let timeout = unit
                .stop_timeout()
                .filter(|it| it.0 != UnitTimeout::After(PACKAGED_STOP_TIMEOUT));
            is_changed |= self
                .unit_timeout(Timer::PacemakerStop, &unit.name, timeout)
                .is_some();
        }

        let resources = cluster
            .primitives()
            .iter()
            .filter(|it| is_changed && it.class() != "stonith");
        if let Some(slowest) =
            resources.max_by_key(|it| cluster.action_timeout(it, "stop").map(|it| it.0))
        {
            self.operation(Timer::LongestStop, slowest, "stop");
        }
    }

    fn operation(&mut self, timer: Timer, primitive: &ResolvedPrimitive<'c>, action: &str) {
        if let Some((timeout, span)) = self.cluster.action_timeout(primitive, action) {
            let name = format!("the {action} timeout of {}", quote_value(primitive.id()));
            let location = span.map(|it| (FileId::Cib, it));
            self.add(timer, name, timeout, location).location =
                location.or(Some((FileId::Cib, primitive.span())));
        }
    }
}

fn in_cib(setting: Option<Setting<'_>>) -> Location {
    setting.map(|it| (FileId::Cib, it.value.span()))
}
