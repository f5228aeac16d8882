//! `reset-method-reboot`: `reset_method=reboot` can succeed without a reboot

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "reset-method-reboot",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`reset_method=reboot` can succeed without a reboot",
    why: "The agent runs `virsh reboot`, which only asks the init process of the guest, and \
          returns 0 even if the guest does not react. Some containers ignore the request \
          completely. A node that hangs still runs, and Pacemaker starts its resources on another \
          node.",
    remedy: "Remove `reset_method`: the default, `power_cycle`, destroys the domain and starts it again. \
          `cib-lint --fix --unsafe-fixes` writes this default.",
    references: &[references::EXTERNAL_LIBVIRT],
    bad: &[Example::new(
        "A reboot instead of a power cycle",
        r#"<resources>
  <primitive id="fence-node1" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node1-params">
      <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      <nvpair id="fence-node1-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
      <nvpair id="fence-node1-reset_method" name="reset_method" value="«reboot»"/>
    </instance_attributes>
    <operations><op id="fence-node1-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
  <primitive id="fence-node2" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-node2-params">
      <nvpair id="fence-node2-hostlist" name="hostlist" value="node2"/>
      <nvpair id="fence-node2-hypervisor_uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <operations><op id="fence-node2-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A parameter of another agent",
        r#"<resources>
  <primitive id="f" class="stonith" type="external/ipmi">
    <instance_attributes id="f-params">
      <nvpair id="f-hostname" name="hostname" value="node1"/>
      <nvpair id="f-ipaddr" name="ipaddr" value="bmc"/>
      <nvpair id="f-reset_method" name="reset_method" value="reboot"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    for (device, setting) in cx.cluster.devices_with("external/libvirt", "reset_method") {
        if setting.value.as_str() != "reboot" {
            continue;
        }
        let id = quote_value(device.id());
        let message = format!(
            "{id} has `reset_method` set to `reboot`, so it reports success even if the node never reboots"
        );
        let mut edits = cx.cluster.edits();
        edits.set(setting.value, "power_cycle");
        cx.report(
            Finding::for_device(device, setting.value.span(), message)
                .help("set `reset_method` to `power_cycle` (the default), which always powers the domain off")
                .fix(Fix::new(Safety::Unsafe, "set `reset_method` to `power_cycle`", edits)),
        );
    }
}
