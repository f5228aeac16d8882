//! `watchdog-device-refused`: a watchdog fence device, or its reserved id, is misused

use crate::prelude::*;
use crate::shared::sbd_advice::enabling_advice;
use crate::shared::watchdog::watchdog_option;

pub(crate) const RULE: Rule = Rule {
    id: "watchdog-device-refused",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A watchdog fence device, or its reserved id, is misused",
    why: "`fence_watchdog` is built into Pacemaker, as a single device with the id `watchdog`, and only if \
          `stonith-watchdog-timeout` is set. Pacemaker rejects any other. In Pacemaker 2.1.5, it then aborts \
          and restarts until the node gives up: no device can fence.",
    remedy: "Give the `fence_watchdog` primitive the id `watchdog`, and no other device that id. \
          Run SBD on every node, and only then set `stonith-watchdog-timeout` to twice \
          `SBD_WATCHDOG_TIMEOUT`.",
    references: &[references::FENCING, references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "Another id",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="10s"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="«wd»" class="stonith" type="fence_watchdog">
      <instance_attributes id="wd-params">
        <nvpair id="wd-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints/>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The id `watchdog`",
        r#"<resources>
  <primitive id="watchdog" class="stonith" type="fence_watchdog">
    <instance_attributes id="watchdog-params">
      <nvpair id="watchdog-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails);

/// The id of the fencer's built-in watchdog device (`include/crm/fencing/internal.h`; tested with a live fencer).
const ID: &str = "watchdog";

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        let id = device.id();
        let (cause, help) = match (device.agent() == "fence_watchdog", id == ID) {
            (true, false) => (
                format!("a `fence_watchdog` device must be named `{ID}`"),
                "rename the device to `watchdog` (a cluster can have only one)".into(),
            ),
            (false, true) => (
                format!(
                    "it uses {}, but its name is reserved for `fence_watchdog`",
                    quote_value(device.agent())
                ),
                "rename the device to something other than `watchdog`".into(),
            ),
            (true, true) if cluster.knows_options() && !cluster.sets_watchdog_timeout() => (
                format!("{} is not set", watchdog_option(cluster)),
                enabling_advice(cx).with_remark("or remove the device"),
            ),
            _ => continue,
        };
        let message = format!("device {} cannot fence: {cause}", quote_value(id));
        cx.report(Finding::for_device(device, device.span(), message).help(help));
    }
}
