//! `priority-fencing-delay-too-short`: `priority-fencing-delay` is too short to be reliable

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::value::Duration;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "priority-fencing-delay-too-short",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`priority-fencing-delay` is too short to be reliable",
    why: "Pacemaker adds this delay to the delay of the fence device before it fences the more \
          important node. If a device already waits as long, the less important node can still \
          fence first, and the wrong node is lost. According to Pacemaker's documentation, twice \
          the longest `pcmk_delay_base` or `pcmk_delay_max` is safe.",
    remedy: "Set `priority-fencing-delay` to at least twice the longest delay of a fence device, \
          or remove the delays of the devices.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "As long as a random delay",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="priority-fencing-delay" name="priority-fencing-delay" value="«15s»"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params"><nvpair id="f-delay" name="pcmk_delay_max" value="15s"/></instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Twice as long",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="priority-fencing-delay" name="priority-fencing-delay" value="30s"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_ipmilan">
      <instance_attributes id="f-params"><nvpair id="f-delay" name="pcmk_delay_max" value="15s"/></instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let delay = cluster.priority_fencing_delay();
    let Some(setting) = cluster.option("priority-fencing-delay") else {
        return;
    };

    let on = delay > Duration::ZERO && !setting.conditional;
    if !on || cluster.fencing_enabled() != Some(true) {
        return;
    }
    let Some((device, (least, longest))) = longest_delay(cluster) else {
        return;
    };

    // A random delay almost never reaches its limit.
    let may_lose = delay < longest || (delay == longest && least == longest);
    let (severity, then) = if may_lose {
        (
            Severity::Warning,
            "the less important node may be the one that survives",
        )
    } else if delay.milliseconds() < longest.milliseconds().saturating_mul(2) {
        (
            Severity::Info,
            "to be safe, the priority delay must be at least twice the device's",
        )
    } else {
        return;
    };
    let needed = longest.plus(longest);
    let message = format!(
        "`priority-fencing-delay` is {delay}, but {} already waits up to {longest}: {then}",
        quote_value(device.id())
    );
    cx.report(
        Finding::for_option(&setting, message)
            .severity(severity)
            .related(device.span(), format!("waits up to {longest}"))
            .help(format!(
                "set `priority-fencing-delay` to at least {needed}, twice the longest fence device delay"
            ))
            .fix_by_setting(cluster, &setting, &needed.to_string()),
    );
}

/// Returns the device with the longest delay in a two-node cluster, and its delay range.
fn longest_delay<'d, 'c>(
    cluster: &'d Cluster<'c>,
) -> Option<(&'d FenceDevice<'c>, (Duration, Duration))> {
    let members = cluster.two_members()?;
    let devices = cluster.fence_devices().iter().flat_map(|device| {
        let targets = members
            .iter()
            .filter(|node| device.can_fence(&node.name) != Some(false));
        targets.filter_map(move |node| Some((device, cluster.fencing_delay(device, &node.name)?)))
    });
    devices.max_by_key(|(_, (_, most))| *most)
}
