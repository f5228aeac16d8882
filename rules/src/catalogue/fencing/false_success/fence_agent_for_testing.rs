//! `fence-agent-for-testing`: a fence device uses an agent meant only for testing

use cib_model::cib::Attr;

use crate::prelude::*;
use crate::shared::sbd_advice::sbd_method;

pub(crate) const RULE: Rule = Rule {
    id: "fence-agent-for-testing",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device uses an agent meant only for testing",
    why: "Some of these agents reach the node over ssh. This fails when the node hangs, and the cluster waits. \
          Others wait for the administrator, or do nothing and report success: the resources then start \
          elsewhere while the node still writes to their data.",
    remedy: "Fence through something that works without the node: its hypervisor, its BMC, its power \
          supply, or SBD with a watchdog.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Fencing over ssh",
        r#"<resources>
  <primitive id="f" class="stonith" type="«external/ssh»">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Fencing through the hypervisor",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let is_for_tests = device.known.is_some_and(|agent| agent.testing);
        if !is_for_tests || cluster.is_stopped(&device.resource).is_some() {
            continue;
        }

        let span = device.resource.agent().map_or(device.span(), Attr::span);
        let id = quote_value(device.id());
        let agent = quote_value(device.agent());
        let message = format!(
            "{id} uses {agent}, which is meant only for testing and cannot reliably fence a node"
        );
        let finding = Finding::for_device(device, span, message).help(format!(
            "fence through the hypervisor, a BMC, a power supply, or {}",
            sbd_method(cx)
        ));

        // After a success, the fencer tries no real device.
        let mode = cluster.first_parameter(device, &["mode", "type"]);
        let only_pretends = matches!(device.agent(), "fence_dummy" | "null")
            && mode.is_none_or(|mode| mode.value.as_str() != "fail");
        cx.report(if only_pretends {
            finding.classified_as(CoreCheck::Fencing, FencingEffect::FalseSuccess)
        } else {
            finding
        });
    }
}
