//! `watchdog-timeout-with-sbd-disk`: `stonith-watchdog-timeout` is set, but SBD uses a disk

use cib_model::cluster::FenceDevice;
use cib_model::facts::FenceAgent;

use crate::finding::describe_option_removal;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "watchdog-timeout-with-sbd-disk",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`stonith-watchdog-timeout` is set, but SBD uses a disk",
    why: "With a shared disk, SBD keeps a node running as long as the node can read the disk, \
          even if it has lost the other nodes. With `stonith-watchdog-timeout`, the others assume \
          after that time that it has stopped, and start its resources while it still runs. The \
          option is for SBD without a disk. pcs refuses to set both.",
    remedy: "Remove `stonith-watchdog-timeout`: the device fences through the disk. `cib-lint --fix \
          --unsafe-fixes` removes the option. Or use SBD without a disk, and remove the device.",
    references: &[
        references::CLUSTER_OPTIONS,
        "https://manpages.debian.org/sbd.8",
    ],
    bad: &[Example::new(
        "`external/sbd` uses a disk",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-have-watchdog" name="have-watchdog" value="true"/>
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
      <nvpair id="opt-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="«-1»"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="sbd" class="stonith" type="external/sbd">
      <operations><op id="sbd-monitor" name="monitor" interval="60s"/></operations>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "SBD without a disk",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-have-watchdog" name="have-watchdog" value="true"/>
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
      <nvpair id="opt-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="10s"/>
    </cluster_property_set>
  </crm_config>
  <resources>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    defeats_other_devices: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some((_, setting)) = cluster.watchdog_timeout() else {
        return;
    };
    if setting.conditional || !cluster.has_watchdog() || cluster.fencing_enabled() == Some(false) {
        return;
    }

    let by_message = |device: &&FenceDevice<'_>| {
        device.known.is_some_and(FenceAgent::leaves_message)
            && cluster.is_stopped(&device.resource).is_none()
    };
    let Some(device) = cluster.fence_devices().iter().find(by_message) else {
        return;
    };

    let message = format!(
        "`{}` is set, but fence device {} uses an SBD disk: after the timeout, a lost node is considered down but may still be running",
        setting.name,
        quote_value(device.id())
    );
    cx.report(
        Finding::for_option(&setting, message)
            .related(device.span(), "uses SBD with a disk")
            .help(describe_option_removal(cluster, &setting))
            .fix_by_removing_option(cluster, &setting),
    );
}
