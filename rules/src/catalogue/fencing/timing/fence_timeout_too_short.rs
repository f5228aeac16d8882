//! `fence-timeout-too-short`: a fence device may need more time than its timeout allows

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{FenceDevice, RequestedAction};
use cib_model::internal::values_in_key_order;
use cib_model::value::{Duration, Scalar as _, Timeout};
use foldhash::HashMap;

use crate::prelude::*;
use crate::shared::timeouts::{TimeoutAdvice, USUAL_FENCING_TIME, set_seconds};

pub(crate) const RULE: Rule = Rule {
    id: "fence-timeout-too-short",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device may need more time than its timeout allows",
    why: "Agents from the fence-agents package wait for `delay` before they start, for `power_wait` after each \
          switch, and with `disable_timeout=no` up to `power_timeout` for the new state. \
          `fence_kdump` waits up to `timeout` for the crash. Pacemaker does not \
          know this. It stops the agent after `pcmk_reboot_timeout` or `pcmk_off_timeout`, by default after \
          `stonith-timeout` (60 seconds), and considers fencing failed. Delays of Pacemaker itself, such as \
          `pcmk_delay_max`, are not part of this time. No agent finishes reliably within 5 seconds.",
    remedy: "Set `pcmk_reboot_timeout`, `pcmk_off_timeout` or `stonith-timeout` to the sum of these waits plus \
          some seconds. For a delay, use `pcmk_delay_base`.",
    references: &[
        references::FENCING,
        "https://github.com/ClusterLabs/fence-agents/issues/526",
    ],
    bad: &[Example::new(
        "`delay` is part of the timeout",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="f-ip" name="ip" value="bmc.example.com"/>
        <nvpair id="f-delay" name="delay" value="«90»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`pcmk_delay_max` is not part of the timeout",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="f-ip" name="ip" value="bmc.example.com"/>
        <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="90s"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    has_fix: true,
    is_about_timeout: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut by_limit: HashMap<_, Finding> = HashMap::default();
    let mut advice = None;
    for device in cluster.fence_devices() {
        if let Some((finding, limit)) = check_minimum_timeout(cluster, device) {
            // A cluster option is reported once, not for every device.
            let span = finding.primary.span;
            let affected = Affected::from(Subject::new("primitive", device.id()))
                .alone_at(device.span(), finding.message.clone());
            let finding = if let Some(first) = by_limit.remove(&span) {
                first.related(device.span(), "has the same timeout")
            } else {
                let advice = advice.get_or_insert_with(|| TimeoutAdvice::new(cx));
                advice.raise_limit(finding, Some(device), Some(limit), advice.usual_limit)
            };
            by_limit.insert(span, finding.affects([affected]));
            continue;
        }
        if !device.agent().starts_with("fence_") {
            continue;
        }

        let found = [
            check_agent_delays(cluster, device),
            check_login_timeout(cluster, device),
        ];

        for finding in found.into_iter().flatten() {
            cx.report(finding);
        }
    }

    for finding in values_in_key_order(by_limit) {
        cx.report(finding);
    }
}

/// Returns a finding if the timeout is too short for any agent. `external/libvirt`, for example, sleeps 2 seconds
/// during a reset, which takes about 5 seconds on an idle host.
fn check_minimum_timeout<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Option<(Finding, Setting<'c>)> {
    const MINIMUM: Duration = Duration::from_seconds(5);
    let requested = cluster.uniform_requested_action(device)?;
    let timeout = requested.timeout?;
    let setting = requested.limit?;
    let is_real = device
        .known
        .is_none_or(|agent| !agent.testing && !agent.heuristic);
    // `fence-timeout-unit` reports a value that Pacemaker reads differently.
    let is_as_written = Timeout::read(setting.value.as_str()) == Ok(timeout);
    let is_short = Duration::ZERO < timeout && timeout <= MINIMUM;
    (is_short && is_real && is_as_written).then(|| {
        let message = format!(
            "`{}` gives {} only {timeout} to fence a node: Pacemaker will stop the agent before it finishes",
            setting.name,
            quote_value(device.id())
        );
        (Finding::for_device(device, setting.value.span(), message), setting)
    })
}

/// Returns a finding if the agent's delays add up to more than the device's timeout.
fn check_agent_delays<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<Finding> {
    let delay = cluster.agent_seconds(device, "delay");
    let wait = cluster.agent_seconds(device, "power_wait");
    let timeout = match device.agent() {
        "fence_kdump" => cluster.agent_seconds(device, "timeout"),
        _ if cluster.agent_limits_itself(device) => cluster.agent_seconds(device, "power_timeout"),
        _ => None,
    };
    delay.or(wait).or(timeout)?;
    let requested = cluster.uniform_requested_action(device)?;
    let limit = requested.timeout?;
    let method = device.parameter("method");
    let cycles = method.is_some_and(|method| method.value.as_str() == "cycle");
    let switches = if requested.action == "reboot" && !cycles {
        2
    } else {
        1
    };
    let of = |part: Option<(u64, _)>| part.map_or(0, |(seconds, _)| seconds);
    let waits = of(delay).saturating_add(of(wait).saturating_mul(switches));
    let most = waits.saturating_add(of(timeout));
    let limit_seconds = limit.milliseconds() / 1000;
    let (severity, verb, takes) = if waits >= limit_seconds.max(1) {
        (Severity::Error, "spends", waits)
    } else if timeout.is_some() && most > limit_seconds {
        (Severity::Warning, "may spend", most)
    } else {
        return None;
    };
    let parts = [delay, wait, timeout];
    let longest = parts
        .into_iter()
        .flatten()
        .max_by_key(|(seconds, _)| *seconds);
    let (_, longest) = longest?;
    let own = requested
        .limit
        .filter(|limit| limit.name.starts_with("pcmk_"));
    let place = own.unwrap_or(longest);
    let message = format!(
        "{} {verb} {takes}s waiting, but Pacemaker stops its agent after {limit}",
        quote_value(device.id())
    );
    let name = format!("pcmk_{}_timeout", timeout_action(&requested));
    let needed = Duration::from_seconds(most).plus(USUAL_FENCING_TIME);
    let mut finding = Finding::for_device(device, place.value.span(), message)
        .falls_short(limit, Duration::from_seconds(takes))
        .severity(severity)
        .help(format!(
            "set `{name}` to {needed} so that the agent has time to fence"
        ))
        .fix_by(set_seconds(device, &name, needed));
    // An agent that only may wait too long usually finishes in time.
    if severity == Severity::Warning {
        finding = finding.classified_as(CoreCheck::Fencing, FencingEffect::None);
    }

    for (related, words) in [
        (Some(longest), "the longest wait"),
        (requested.limit, "the timeout"),
    ] {
        let other = related.filter(|related| related.value.span() != place.value.span());
        if let Some(other) = other {
            finding = finding.related(other.value.span(), words);
        }
    }
    Some(finding)
}

/// Returns `off` or `reboot`: the action whose `pcmk_*_timeout` applies.
fn timeout_action(requested: &RequestedAction<'_>) -> &'static str {
    let named = requested.limit.map_or("", |limit| limit.name);
    if named == "pcmk_off_timeout" || requested.action == "off" {
        "off"
    } else {
        "reboot"
    }
}

/// Returns a finding if `login_timeout` is at least as long as the monitor timeout.
fn check_login_timeout<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<Finding> {
    let (login, place) = cluster.agent_seconds(device, "login_timeout")?;
    let monitor = device.parameter("pcmk_monitor_timeout")?;
    let limit = cluster.device_timeout(monitor.value.as_str())?;
    let is_limited = cluster.agent_limits_itself(device);
    if !is_limited || Duration::from_seconds(login) < limit || monitor.conditional {
        return None;
    }

    let message = format!(
        "{} may wait {login}s for a prompt when it logs in, but its monitor times out after {limit}",
        quote_value(device.id())
    );
    Some(
        Finding::for_device(device, monitor.value.span(), message)
            .involves(["login_timeout"])
            .falls_short(limit, Duration::from_seconds(login))
            .not_core()
            .related(place.value.span(), "the longest wait")
            .help(format!("set `pcmk_monitor_timeout` to more than {login}s"))
            .fix_by(set_seconds(
                device,
                "pcmk_monitor_timeout",
                Duration::from_seconds(login.saturating_mul(2)),
            )),
    )
}
