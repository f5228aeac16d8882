//! `fence-target-not-in-hostlist`: a fence device's target is missing from its `hostlist`

use cib_model::internal::{PlugSource, switched_machines};

use crate::host_lists::syntax_of;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-target-not-in-hostlist",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device's target is missing from its `hostlist`",
    why: "Pacemaker reads `pcmk_host_list` or `pcmk_host_map`, and considers the device able to fence the \
          node. The agent then searches for the node in its own `hostlist`, does not find it, and every \
          attempt fails.",
    remedy: "Add the node to `hostlist`, with its domain. Or remove `pcmk_host_list`: Pacemaker then asks the \
          agent for its list.",
    references: &[references::FENCING, references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "`node1` is missing in `hostlist`",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node2"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="«node1» node2"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Only `hostlist`",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-params">
      <nvpair id="f-hostlist" name="hostlist" value="node1"/>
      <nvpair id="f-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::KnownToModel);

fn check(cx: &mut Context<'_>) {
    for device in cx.cluster.fence_devices() {
        if !device.resource.is_of_cluster_glue() || cx.has_broken_list(device) {
            continue;
        }

        for machine in switched_machines(cx.cluster, device) {
            let PlugSource::NotListed(setting) = machine.source else {
                continue;
            };
            let (Some(target), Some(syntax)) =
                (device.target(machine.node), syntax_of(device, setting.name))
            else {
                continue;
            };
            if target.parameter == setting.name {
                continue;
            }

            let id = quote_value(device.id());
            let name = quote_value(target.name);
            let message = format!(
                "{id} cannot fence {name}: the node is in `{}` but missing from `{}`",
                target.parameter, setting.name
            );
            let entry = syntax.pair(target.name, target.plug.unwrap_or("DOMAIN"));
            cx.report(
                Finding::for_device(device, target.span, message)
                    .related(setting.value.span(), "the agent reads this list")
                    .corrected_by_other_value(&setting)
                    .help(format!(
                        "add {} to `{}`, or remove `{}`",
                        quote_value(&entry),
                        setting.name,
                        target.parameter
                    )),
            );
        }
    }
}
