//! `fence-delays-equal`: both nodes have the same fencing delay

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::internal::RaceTarget;
use cib_model::value::Duration;

use crate::assumptions::Premise;
use crate::prelude::*;
use crate::shared::corosync::fence_race;
use crate::shared::survivor::has_services_on_second;

pub(crate) const RULE: Rule = Rule {
    id: "fence-delays-equal",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Both nodes have the same fencing delay",
    why: "In a split, a delay protects one of the two nodes only if the delays differ. Two nodes that wait \
          equally long still fence each other at the same moment, and both go down.",
    remedy: "Keep the delay on the device that fences the more important node, and remove the other delay. If one \
          device fences both nodes, use `pcmk_delay_max`, or `pcmk_delay_base=\"node1:10s;node2:0s\"`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "The same delay for both nodes",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
        <nvpair id="f-pcmk_delay_base" name="pcmk_delay_base" value="«10s»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A delay for one of the nodes",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
        <nvpair id="f-pcmk_delay_base" name="pcmk_delay_base" value="node1:10s;node2:0s"/>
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
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(race) = fence_race(cx).filter(|race| race.delay > Duration::ZERO) else {
        return;
    };

    let [one, other] = &race.targets;
    let (of_one, of_other) = (delays(cluster, one), delays(cluster, other));
    let (Some((first, first_delay)), Some((second, second_delay))) =
        (of_one.first(), of_other.first())
    else {
        return;
    };

    // `fence-delay-above-limit` reports a delay that Pacemaker shortens.
    if cluster.cut_delay(first).is_some() || cluster.cut_delay(second).is_some() {
        return;
    }

    let names = [&*one.node.name, &*other.node.name];
    let message = format!(
        "{} and {} have the same {} fencing delay: in a network split, they can still power each other off",
        quote_value(names[0]),
        quote_value(names[1]),
        race.delay
    );
    let span = second_delay.value.span();
    let mut finding = Finding::new(Subject::new("cluster", ""), span, message)
        .affects(names.map(|node| Affected::fencing_of(cluster, node)))
        .help("keep the delay only on the device that fences the more important node");
    if first.id() != second.id() {
        finding = finding.related(first_delay.value.span(), "the same delay");
    }

    if first.id() != second.id() && one.tried_first.len() == 1 && other.tried_first.len() == 1 {
        let (device, delay) = if has_services_on_second(cx, names) {
            (first.id(), first_delay.name)
        } else {
            (second.id(), second_delay.name)
        };
        let help = format!(
            "remove `{delay}` from the device that fences the less important node (for example, {})",
            quote_value(device)
        );
        let parameters = ChangeTarget::Parameters(device.to_owned());
        finding = finding.help(help).fix_by(Change::unset(parameters, delay));
    }
    cx.report(finding.rests_on(cx, &[Premise::TwoNodes]));
}

/// Returns the devices that delay the fencing of a node in the race, each with its parameter.
fn delays<'v, 'c>(
    cluster: &Cluster<'c>,
    target: &RaceTarget<'v, 'c>,
) -> Vec<(&'v FenceDevice<'c>, Setting<'c>)> {
    let delay = |device| cluster.first_parameter(device, &["pcmk_delay_base", "delay"]);
    let devices = target.racing.iter().filter_map(|racing| racing.device);
    devices
        .filter_map(|device| Some((device, delay(device)?)))
        .collect()
}
