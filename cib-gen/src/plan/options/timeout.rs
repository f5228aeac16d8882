//! Raises the fencing timeouts if the current ones are too short.

use cib_model::Version;
use cib_model::cluster::{DEFAULT_FENCING_TIMEOUT, delay_uses_up_timeout};
use cib_model::value::{Duration, Scalar as _};

use super::ClusterOption;
use crate::base::Base;
use crate::diagnostic::error::{Error, Problem};
use crate::plan::device::Device;
use crate::plan::devices::parameter::{DELAY, DELAY_MAX, Parameter};
use crate::plan::options;
use crate::spec::{Sbd, Spec};

pub(crate) const OPTION: &str = "fencing-timeout";
/// The minimum time for any agent action, as recommended by the metadata of `external/libvirt`.
const MIN_AGENT_TIME: Duration = Duration::from_seconds(20);

/// Gives slow devices their own timeouts, and raises the cluster's fencing timeout if that is still needed.
pub(in crate::plan) fn plan_options(
    spec: &Spec,
    base: Option<&Base<'_>>,
    version: Version,
    devices: &mut [Device],
) -> Result<Vec<ClusterOption>, Error> {
    let asked = spec.fencing_timeout.as_deref();
    let asked_time = asked.and_then(|asked| Duration::read(asked).ok());
    let known = base.and_then(|base| base.cluster.fencing_timeout());
    let limit = asked_time.or(known).unwrap_or(DEFAULT_FENCING_TIMEOUT);

    for device in devices.iter_mut() {
        let own = total_agent_wait_time(spec, device);
        let waits = if has_delay(device) {
            total_fencing_delay(spec, base, version, device)
        } else {
            Duration::ZERO
        };
        let needed = own.plus(waits);
        if own > Duration::ZERO && needed > limit {
            let seconds = needed.plus(MIN_AGENT_TIME).seconds_rounded_up().to_string();
            let mut names = vec!["pcmk_off_timeout", "pcmk_reboot_timeout"];
            // Keep a timeout that the specification sets explicitly.
            names.retain(|name| device.parameter(name).is_none());
            let limits = names
                .iter()
                .map(|name| Parameter::new(name, seconds.as_str()));
            device.parameters.extend(limits.collect::<Vec<_>>());
        }
    }

    let (needed, what) = required_timeout(spec, base, version, devices);
    if needed <= limit {
        return match asked {
            Some(asked) => options::plan_option(base, version, OPTION, asked),
            None => Ok(Vec::new()),
        };
    }

    match asked {
        Some(asked) => Err(Problem::FencingTimeout {
            value: asked.to_owned(),
            needed: format!("{}s", needed.seconds_rounded_up()),
            what,
        }
        .in_spec(None)),
        None => options::plan_option(
            base,
            version,
            OPTION,
            &format!("{}s", needed.seconds_rounded_up()),
        ),
    }
}

/// Returns the fencing timeout needed by devices without their own, and the reason for it.
fn required_timeout(
    spec: &Spec,
    base: Option<&Base<'_>>,
    version: Version,
    devices: &[Device],
) -> (Duration, &'static str) {
    let waiting = devices.iter().filter(|device| has_delay(device));
    let delays = waiting.map(|device| total_fencing_delay(spec, base, version, device));
    let delay = delays.max().unwrap_or(Duration::ZERO);
    let watchdog = match &spec.sbd {
        Some(sbd @ Sbd::Watchdog { .. }) => sbd.wait_time().unwrap_or(Duration::ZERO),
        _ => Duration::ZERO,
    };
    if watchdog > delay {
        (watchdog.plus(MIN_AGENT_TIME), "the watchdog")
    } else {
        (delay.plus(MIN_AGENT_TIME), "the delay and the agent")
    }
}

/// Returns the part of the fencing timeout that delays use up: the device's delay plus `priority-fencing-delay`.
fn total_fencing_delay(
    spec: &Spec,
    base: Option<&Base<'_>>,
    version: Version,
    device: &Device,
) -> Duration {
    if !delay_uses_up_timeout(version) {
        return Duration::ZERO;
    }
    let read = |delay: &str| Duration::read(delay).ok();
    let by_chance = device.parameter(DELAY_MAX).and_then(read);
    let mut own = spec
        .longest_delay()
        .max(by_chance.unwrap_or(Duration::ZERO));
    // A delay that is kept from the cluster is not in the specification.
    if let Some(fixed) = device.parameters.iter().find(|it| it.name == DELAY) {
        for target in &device.targets {
            own = own.max(fixed.base_delay_for_node(&target.node, version));
        }
    }
    let priority = spec.priority_delay.as_deref().and_then(read);
    let known = base.map(|base| base.cluster.priority_fencing_delay());
    own.plus(priority.or(known).unwrap_or(Duration::ZERO))
}

fn has_delay(device: &Device) -> bool {
    let mut delays = [DELAY, DELAY_MAX].into_iter();
    delays.any(|name| device.parameter(name).is_some())
}

/// Returns the time that an agent's own wait parameters add up to, as in fence-agents' `lib/fencing.py.py`.
///
/// `power_timeout` counts too: since 4.7.0, an agent run by the fencer has no limit of its own, so the fencer must wait
/// that long. SBD needs 20% more than `msgwait` (SUSE Linux Enterprise High Availability, "Storage protection and
/// SBD").
fn total_agent_wait_time(spec: &Spec, device: &Device) -> Duration {
    if device.agent == crate::spec::SBD_AGENT {
        let takes = spec.sbd.as_ref().and_then(Sbd::wait_time);
        let milliseconds = takes.map_or(0, Duration::milliseconds);
        return Duration::from_seconds(milliseconds.saturating_mul(6).div_ceil(5).div_ceil(1000));
    }
    if !device.agent.starts_with("fence_") {
        return Duration::ZERO;
    }

    let given = |name| device.parameter(name)?.parse::<u64>().ok();
    let seconds_of = |name| given(name).unwrap_or(0);
    let switches = if device.parameter("method") == Some("cycle") {
        1
    } else {
        2
    };
    let waits = seconds_of("power_wait").saturating_mul(switches);
    Duration::from_seconds(
        seconds_of("delay")
            .saturating_add(waits)
            .saturating_add(seconds_of("power_timeout")),
    )
}
