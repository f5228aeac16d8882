//! `fence-race`: two nodes can fence each other at once in a split

use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::{FenceDevice, NodeFencing, StepDevice};
use cib_model::internal::later_release_of_fence_parameter;
use cib_model::value::Duration;
use cib_model::{Cluster, facts};

use crate::assumptions::Premise;
use crate::prelude::*;
use crate::shared::corosync::two_node_fence_race;
use crate::shared::survivor::has_services_on_second;

pub(crate) const RULE: Rule = Rule {
    id: "fence-race",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two nodes can fence each other at the same time in a split",
    why: "When the two nodes lose contact, both are alive, and each fences the other at once. Without a delay, \
          both nodes go down, and the service with them. A node that starts again finds the same split and \
          fences again.",
    remedy: "Set `pcmk_delay_base` on the device that fences the more important node, `pcmk_delay_max` on a \
          device that fences both, or the cluster option `priority-fencing-delay`. With a quorum device, no \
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
    let cluster = cx.cluster;
    let Some(fencing) = two_node_fence_race(cx) else {
        return;
    };

    let [one, other] = fencing.each_ref().map(|fencing| &fencing.node);
    let [of_one, of_other] = fencing.each_ref().map(NodeFencing::tried_first);
    let (Some(of_one), Some(of_other)) = (of_one, of_other) else {
        return;
    };
    let (Some(first), Some(second)) = (
        undelayed_device(cluster, &fencing[0], &of_one),
        undelayed_device(cluster, &fencing[1], &of_other),
    ) else {
        return;
    };

    let mut devices = of_one.iter().chain(&of_other);
    let reason = if devices.all(|device| !may_avoid_race(cluster, device)) {
        "no fence device has a delay"
    } else {
        "without fencing levels, Pacemaker can choose devices that have no delay"
    };
    let message = format!(
        "the nodes {} and {} fence each other at once in a split: {reason}",
        quote_value(&one.name),
        quote_value(&other.name)
    );
    let mut finding = Finding::new(
        Subject::new("cluster", ""),
        first.device.map_or(first.span, FenceDevice::span),
        message,
    )
    .label(format!("fences {} without a delay", quote_value(&one.name)));
    if second.name == first.name {
        finding = advise_shared_delay(cluster, finding, first.name);
    } else {
        let (survivor, devices) = if has_services_on_second(cx, [&one.name, &other.name]) {
            (other, &of_other)
        } else {
            (one, &of_one)
        };
        finding = advise_own_delay(cluster, finding, &survivor.name, devices).related(
            second.device.map_or(second.span, FenceDevice::span),
            format!("fences {} without a delay", quote_value(&other.name)),
        );
    }

    let devices = [&of_one[..], &of_other[..]].concat();
    cx.report(finding.rests_on(cx, &[Premise::Undelayed(&devices), Premise::TwoNodes]));
}

/// The help for a release that has no suitable delay.
const UPGRADE_HELP: &str = "upgrade Pacemaker: this release has no delay for these fence devices";

/// Advises a random delay for the device that fences both nodes. A fixed one would delay both equally.
fn advise_shared_delay(cluster: &Cluster<'_>, finding: Finding, device: &str) -> Finding {
    if !release_reads(cluster, "pcmk_delay_max") {
        return finding.help(UPGRADE_HELP);
    }
    let alternative = if has_priority_delay(cluster) {
        ", or set `priority-fencing-delay`"
    } else {
        ""
    };
    let parameters = ChangeTarget::Parameters(device.to_owned());
    finding
        .help(format!(
            "set `pcmk_delay_max` of {} to `15s`{alternative}",
            quote_value(device)
        ))
        .fix_by(Change::set(parameters, "pcmk_delay_max", "15s"))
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
        ("pcmk_delay_base", "5s")
    } else if agents.all(|device| device.resource.reads("delay") == Some(true)) {
        ("delay", "5")
    } else if release_reads(cluster, "pcmk_delay_max") {
        ("pcmk_delay_max", "15s")
    } else {
        return finding.help(UPGRADE_HELP);
    };
    let alternative = if has_priority_delay(cluster) {
        "set `priority-fencing-delay`, or "
    } else {
        ""
    };
    let mut finding = finding.help(format!(
        "{alternative}set `{name}` on each device that fences the node that should survive, for example {}",
        quote_value(node)
    ));

    for device in devices
        .iter()
        .filter(|device| !may_avoid_race(cluster, device))
    {
        let parameters = ChangeTarget::Parameters(device.name.to_owned());
        finding = finding.fix_by(Change::set(parameters, name, value));
    }
    finding
}

fn release_reads(cluster: &Cluster<'_>, parameter: &str) -> bool {
    later_release_of_fence_parameter(parameter, cluster.version).is_none()
}

fn has_priority_delay(cluster: &Cluster<'_>) -> bool {
    facts::cluster_option("priority-fencing-delay")
        .is_some_and(|option| option.is_known_to(cluster.version))
}

/// Returns a device that can fence the node at once. All devices of a level run one after the other; without levels,
/// Pacemaker uses any one of them.
fn undelayed_device<'d, 'v, 'c>(
    cluster: &Cluster<'c>,
    fencing: &NodeFencing<'v, 'c>,
    devices: &[&'d StepDevice<'v, 'c>],
) -> Option<&'d StepDevice<'v, 'c>> {
    let is_level = fencing.steps.iter().any(|step| step.level.is_some());
    if is_level && devices.iter().any(|device| may_avoid_race(cluster, device)) {
        return None;
    }
    devices
        .iter()
        .copied()
        .find(|device| !device.is_heuristic() && !may_avoid_race(cluster, device))
}

/// Returns whether the device has a delay, or is not known to take part in a fence race.
fn may_avoid_race<'c>(cluster: &Cluster<'c>, device: &StepDevice<'_, 'c>) -> bool {
    let known = device.device.and_then(|device| device.known);
    device.delay.is_none_or(|(_, most)| most > Duration::ZERO)
        // `fence-delay-unreadable` reports a delay that Pacemaker cannot parse.
        || device.device.is_some_and(|device| cluster.has_unread_delay(device))
        || device.is_watchdog
        // A disk or cloud without a host list may not know both nodes.
        || device.can_fence.is_none()
        || known.is_some_and(|agent| agent.storage)
}
