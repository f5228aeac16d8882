//! `host-check-unanswered`: a fence agent does not support its `pcmk_host_check`

use cib_model::facts::FenceAction;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "host-check-unanswered",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence agent does not support its `pcmk_host_check`",
    why: "With `dynamic-list`, Pacemaker asks the agent for a list of its targets; with `status`, it asks for \
          the status of the node. An agent without this action fails, and Pacemaker does not use the device.",
    remedy: "List the nodes in `pcmk_host_list` or `pcmk_host_map`, and remove `pcmk_host_check`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`fence_ipmilan` cannot list its targets",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-pcmk_host_check" name="pcmk_host_check" value="«dynamic-list»"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "`fence_xvm` can list its targets",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_check" name="pcmk_host_check" value="dynamic-list"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let Some(agent) = device.resource.agent() else {
            continue;
        };
        let Some(setting) = device.parameter("pcmk_host_check") else {
            continue;
        };

        let (action, other) = match setting.value.as_str().to_ascii_lowercase().as_str() {
            "dynamic-list" => (FenceAction::List, "pcmk_list_action"),
            "status" => (FenceAction::Status, "pcmk_status_action"),
            _ => continue,
        };
        let is_replaced = device.parameter(other).is_some();
        if setting.conditional || !device.lacks(action) || is_replaced {
            continue;
        }

        let id = quote_value(device.id());
        let check = quote_value(setting.value.as_str());
        let message = format!(
            "{id} cannot fence any node: {} does not support the {check} host check",
            quote_value(agent.as_str())
        );
        cx.report(
            Finding::for_device(device, setting.value.span(), message)
                .help("list the nodes in `pcmk_host_list` or `pcmk_host_map`, and remove `pcmk_host_check`"),
        );
    }
}
