//! `fence-race`: two nodes can power each other off in a network split

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::{FenceDevice, StepDevice};
use cib_model::internal::{Quorum, RaceTarget, later_release_of_fence_parameter};
use cib_model::text::prose_list;
use cib_model::value::Duration;

use crate::assumptions::Premise;
use crate::prelude::*;
use crate::shared::corosync::fence_race;
use crate::shared::survivor::has_services_on_second;

pub(crate) const RULE: Rule = Rule {
    id: "fence-race",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two nodes can power each other off in a network split",
    why: "When the two nodes lose contact, both are alive, and each fences the other at once. Without a delay, \
          both nodes go down, and the service with them. A node that starts again finds the same split and \
          fences again.",
    remedy: "Set `pcmk_delay_base` on the device that fences the more important node, `pcmk_delay_max` on a \
          device that fences both, or `priority-fencing-delay` if the total priorities of the nodes differ. \
          With a quorum device, no \
          delay is needed: pass corosync.conf too, and this rule finds nothing.",
    references: &[references::FENCING, references::VOTEQUORUM],
    bad: &[Example::new(
        "One device for both nodes, without a delay",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="«f»" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A random delay of up to 15 seconds",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
        <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="15s"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    needs_working_devices: true,
    defeats_other_devices: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let Some(race) = fence_race(cx).filter(|race| race.delay == Duration::ZERO) else {
        return;
    };

    let [one, other] = &race.targets;
    let devices: Vec<_> = one.tried_first.iter().chain(&other.tried_first).collect();
    let is_undelayed =
        |device: &&StepDevice<'_, '_>| device.delay == Some((Duration::ZERO, Duration::ZERO));
    let has_equal_priorities = cx.cluster.split_of_two().is_none();
    let reason = if has_equal_priorities {
        "both nodes have the same total `priority`, so `priority-fencing-delay` protects neither"
    } else if devices.iter().all(is_undelayed) {
        "no fencing delay is set"
    } else {
        "without fencing levels, Pacemaker may pick fence devices that have no delay"
    };
    let message = format!(
        "{reason}: in a network split, {} and {} can power each other off",
        quote_value(&one.node.name),
        quote_value(&other.node.name)
    );

    let span = |target: &RaceTarget<'_, '_>| {
        let first = &target.racing[0];
        first.device.map_or(first.span, FenceDevice::span)
    };
    let label = |target: &RaceTarget<'_, '_>| {
        format!("fences {} without a delay", quote_value(&target.node.name))
    };
    let mut finding = Finding::new(Subject::new("cluster", ""), span(one), message)
        .label(label(one))
        .affects([one, other].map(|target| Affected::fencing_of(cx.cluster, &target.node.name)));
    if span(other) != span(one) {
        finding = finding.related(span(other), label(other));
    }

    let mut finding = advise_delays(cx, finding, [one, other]);
    let votes = Quorum::new(cx.cluster, cx.companions);
    if votes.is_assumed()
        && !votes.is_ignored()
        && let Some(help) = &mut finding.help
    {
        help.push_str("; if you use a quorum device instead, pass corosync.conf too");
    }
    cx.report(finding.rests_on(cx, &[Premise::Undelayed(&devices), Premise::TwoNodes]));
}

/// Advises a delay for each device that fences the more important node at once.
fn advise_delays<'c>(
    cx: &Context<'c>,
    mut finding: Finding,
    [one, other]: [&RaceTarget<'_, 'c>; 2],
) -> Finding {
    let is_shared = |device: &&StepDevice<'_, '_>| {
        let uses = |target: &RaceTarget<'_, '_>| {
            let mut used = target.tried_first.iter();
            used.any(|used| used.name == device.name)
        };
        uses(one) && uses(other)
    };
    let has_own_device = !one.racing.iter().all(|device| is_shared(&device));
    // A delay for the other node would only meet the one that a further device has already.
    let has_delay = |target: &RaceTarget<'_, '_>| {
        let mut own = target
            .tried_first
            .iter()
            .filter(|device| !is_shared(device));
        own.any(|device| {
            device
                .delay
                .is_some_and(|(least, _)| least > Duration::ZERO)
        })
    };
    let survivor = match [one, other].map(has_delay) {
        [true, false] => one,
        [false, true] => other,
        _ if has_own_device && has_services_on_second(cx, [&one.node.name, &other.node.name]) => {
            other
        }
        _ => one,
    };

    let (shared, own): (Vec<_>, Vec<_>) = survivor.racing.iter().partition(is_shared);
    if !shared.is_empty() {
        finding = advise_shared_delay(cx.cluster, finding, &shared);
    }
    if own.is_empty() {
        return finding;
    }

    let of_shared = finding.help.take();
    finding = advise_own_delay(cx.cluster, finding, &survivor.node.name, &own);
    if let (Some(help), Some(of_shared)) = (&mut finding.help, of_shared)
        && *help != of_shared
    {
        *help = of_shared.and(help.clone());
    }
    finding
}

/// The help for a release that has no suitable delay.
const UPGRADE_HELP: &str =
    "upgrade Pacemaker: this release does not support a delay on your fence devices";

/// Advises a random delay for the device that fences both nodes. A fixed one would delay both equally.
fn advise_shared_delay(
    cluster: &Cluster<'_>,
    finding: Finding,
    devices: &[&StepDevice<'_, '_>],
) -> Finding {
    if !release_reads(cluster, "pcmk_delay_max") {
        return finding.help(UPGRADE_HELP);
    }
    set_delay(finding, devices, "pcmk_delay_max", "15s", "")
}

/// Advises a delay for the devices that fence `node`, with the best parameter that the release has.
fn advise_own_delay<'c>(
    cluster: &Cluster<'c>,
    finding: Finding,
    node: &str,
    devices: &[&StepDevice<'_, 'c>],
) -> Finding {
    let mut agents = devices.iter().filter_map(|step| step.device);
    let (name, value) = if release_reads(cluster, "pcmk_delay_base") {
        ("pcmk_delay_base", "10s")
    } else if agents.all(|device| device.resource.reads("delay") == Some(true)) {
        ("delay", "10")
    } else if release_reads(cluster, "pcmk_delay_max") {
        ("pcmk_delay_max", "15s")
    } else {
        return finding.help(UPGRADE_HELP);
    };
    let purpose = format!(" so that {} survives", quote_value(node));
    set_delay(finding, devices, name, value, &purpose)
}

/// Adds the help and the fix that set a parameter of these devices.
fn set_delay(
    finding: Finding,
    devices: &[&StepDevice<'_, '_>],
    name: &str,
    value: &str,
    purpose: &str,
) -> Finding {
    let ids = prose_list(devices.iter().map(|device| quote_value(device.name)), "and");
    let mut finding = finding.help(format!("set `{name}={value}` on {ids}{purpose}"));
    for device in devices {
        let parameters = ChangeTarget::Parameters(device.name.to_owned());
        finding = finding.fix_by(Change::set(parameters, name, value));
    }
    finding
}

fn release_reads(cluster: &Cluster<'_>, parameter: &str) -> bool {
    later_release_of_fence_parameter(parameter, cluster.version).is_none()
}
