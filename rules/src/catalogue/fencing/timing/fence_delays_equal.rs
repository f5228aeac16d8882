//! `fence-delays-equal`: two nodes wait equally long before they fence each other

use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::NodeFencing;
use cib_model::value::Duration;

use crate::assumptions::Premise;
use crate::prelude::*;
use crate::shared::corosync::two_node_fence_race;
use crate::shared::survivor::has_services_on_second;

pub(crate) const RULE: Rule = Rule {
    id: "fence-delays-equal",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two nodes wait equally long before they fence each other",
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
    let Some(fencing) = two_node_fence_race(cx) else {
        return;
    };

    let [one, other] = fencing.each_ref().map(|fencing| &fencing.node);
    let [of_one, of_other] = fencing.each_ref().map(sole_first_device);
    let (Some((first, (base, most))), Some((second, same))) = (of_one, of_other) else {
        return;
    };
    if same != (base, most) || most != base || base == Duration::ZERO {
        return;
    }

    let delay_of = |id| {
        let device = cluster.fence_device(id)?;
        let base = cluster.device_parameter(device, "pcmk_delay_base");
        base.or_else(|| cluster.device_parameter(device, "delay"))
    };
    let Some(place) = delay_of(second) else {
        return;
    };

    // `fence-delay-above-limit` reports a delay that Pacemaker shortens.
    let is_cut = |id| {
        let device = cluster.fence_device(id);
        device.is_some_and(|device| cluster.cut_delay(device).is_some())
    };
    if is_cut(first) || is_cut(second) {
        return;
    }

    let message = format!(
        "the nodes {} and {} both wait {base} before they fence each other: in a split, both go down",
        quote_value(&one.name),
        quote_value(&other.name)
    );
    let mut finding = Finding::new(Subject::new("cluster", ""), place.value.span(), message)
        .help("keep the delay only on the device that fences the more important node");
    if first != second
        && let Some(earlier) = delay_of(first)
    {
        let (device, delay) = if has_services_on_second(cx, [&one.name, &other.name]) {
            (first, earlier.name)
        } else {
            (second, place.name)
        };
        let help = format!(
            "remove `{delay}` from the device that fences the less important node, for example from {}",
            quote_value(device)
        );
        let parameters = ChangeTarget::Parameters(device.to_owned());
        finding = finding
            .related(earlier.value.span(), "the same delay")
            .help(help)
            .fix_by(Change::unset(parameters, delay));
    }
    cx.report(finding.rests_on(cx, &[Premise::TwoNodes]));
}

/// Returns the id and delay range of the device that is tried first, if there is exactly one.
fn sole_first_device<'c>(fencing: &NodeFencing<'_, 'c>) -> Option<(&'c str, (Duration, Duration))> {
    match fencing.tried_first()?.as_slice() {
        [shot] => Some((shot.device?.id(), shot.delay?)),
        _ => None,
    }
}
