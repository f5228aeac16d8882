//! `fence-delay-uses-up-timeout`: a fencing delay can leave no time to fence

use cib_model::Version;
use cib_model::cluster::{RequestedAction, delay_uses_up_timeout};

use crate::prelude::*;
use crate::shared::timeouts::TimeoutAdvice;

pub(crate) const RULE: Rule = Rule {
    id: "fence-delay-uses-up-timeout",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fencing delay can leave no time to fence",
    why: "Before Pacemaker 2.1.6, `pcmk_delay_base` and `pcmk_delay_max` are part of the fencing timeout. A \
          delay as long as the timeout leaves no time to fence: Pacemaker considers fencing failed, although \
          the device may still switch off the node later.",
    remedy: "Set `stonith-timeout`, or the timeout of the device, to more than the delay plus the time that the \
          device needs.",
    references: &[
        references::FENCING,
        "https://github.com/ClusterLabs/pacemaker/pull/3082",
    ],
    bad: &[Example::new(
        "A delay as long as the default timeout",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="fence-node1" class="stonith" type="fence_ipmilan">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="fence-node1-ip" name="ip" value="bmc.example.com"/>
        <nvpair id="fence-node1-pcmk_delay_base" name="pcmk_delay_base" value="«60s»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    good: &[Example::new(
        "A delay shorter than the timeout",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="fence-node1" class="stonith" type="fence_ipmilan">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
        <nvpair id="fence-node1-ip" name="ip" value="bmc.example.com"/>
        <nvpair id="fence-node1-pcmk_delay_max" name="pcmk_delay_max" value="15s"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    is_about_timeout: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !delay_uses_up_timeout(cluster.version) || cluster.fencing_enabled() == Some(false) {
        return;
    }
    // It is unknown how the delay counts against the timeout of a fencing level.
    if cluster.cib.fencing_levels().next().is_some() {
        return;
    }

    let mut advice = None;
    for device in cluster.fence_devices() {
        let Some(RequestedAction { timeout, limit, .. }) = cluster.uniform_requested_action(device)
        else {
            continue;
        };

        let delays = device.known_targets().iter().filter_map(|target| {
            let delay = cluster.fencing_delay(device, target.name);
            delay.map(|(base, most)| (most, base))
        });
        let (Some(timeout), Some((most, base))) = (timeout, delays.max()) else {
            continue;
        };

        let name = if most > base {
            "pcmk_delay_max"
        } else {
            "pcmk_delay_base"
        };
        let setting = device.parameter(name);
        let Some(setting) = setting.filter(|_| most >= timeout) else {
            continue;
        };

        let up_to = if most > base { "up to " } else { "" };
        // A random delay can be short enough, unless its fixed part is already too long.
        let (has, verb) = match (base >= timeout, most > timeout) {
            (true, true) => ("has", "exceeds"),
            (true, false) => ("has", "uses up"),
            (false, true) => ("may have", "can exceed"),
            (false, false) => ("may have", "can use up"),
        };
        let message = format!(
            "{} {has} no time left to fence: its delay of {up_to}{most} {verb} the {timeout} fencing timeout",
            quote_value(device.id()),
        );
        let finding =
            Finding::for_device(device, setting.value.span(), message).falls_short(timeout, most);
        let advice = advice.get_or_insert_with(|| TimeoutAdvice::new(cx));
        cx.report(advice.raise_limit(finding, Some(device), limit, advice.usual_limit));
    }
}
