//! `sbd-not-running`: a fence device needs SBD, but SBD is not running

use cib_model::cib::Attr;
use cib_model::facts::FenceAgent;
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "sbd-not-running",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device needs SBD, but SBD is not running",
    why: "`external/sbd` and `fence_sbd` write a message to a disk and report success after a \
          time, whether it was read or not. The SBD daemon on the node must read it and stop the \
          node. `have-watchdog` shows whether SBD runs on the node that coordinates the cluster. \
          A node without SBD may count as fenced and still write data.",
    remedy: "Enable SBD on every node and restart the cluster, or use other fence devices.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "SBD does not run",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
      <nvpair id="opt-have-watchdog" name="have-watchdog" value="false"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="stonith-sbd" class="stonith" type="«external/sbd»">
      <operations><op id="stonith-sbd-monitor" name="monitor" interval="600s"/></operations>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "SBD runs",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
      <nvpair id="opt-have-watchdog" name="have-watchdog" value="true"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="stonith-sbd" class="stonith" type="external/sbd">
      <operations><op id="stonith-sbd-monitor" name="monitor" interval="600s"/></operations>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(watchdog) = cluster.option("have-watchdog") else {
        return;
    };

    let none = Boolean::read(watchdog.value.as_str()) == Ok(false);
    if !none || watchdog.conditional || cluster.fencing_enabled() != Some(true) {
        return;
    }

    for device in cluster.fence_devices() {
        let by_message = device.known.is_some_and(FenceAgent::leaves_message);
        if !by_message || cluster.is_stopped(&device.resource).is_some() {
            continue;
        }

        let span = device.resource.agent().map_or(device.span(), Attr::span);
        let message = format!(
            "{} fences by writing a message to disk, but SBD is not running to read it",
            quote_value(device.id())
        );
        cx.report(
            Finding::for_device(device, span, message)
                .related(watchdog.value.span(), "SBD is not running")
                .help("enable SBD on every node and restart the cluster"),
        );
    }
}
