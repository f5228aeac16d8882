//! `watchdog-timeout-without-watchdog`: `stonith-watchdog-timeout` is set, but SBD is not running

use cib_model::cluster::WatchdogTimeout;
use cib_model::value::{Boolean, Scalar as _};

use crate::finding::describe_option_removal;
use crate::prelude::*;
use crate::shared::sbd_advice::sbd_needs_disk;

pub(crate) const RULE: Rule = Rule {
    id: "watchdog-timeout-without-watchdog",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`stonith-watchdog-timeout` is set, but SBD is not running",
    why: "With a positive `stonith-watchdog-timeout` (`fencing-watchdog-timeout` since Pacemaker \
          3.0.2), the cluster expects SBD to stop a lost node in that time. On a node without \
          SBD, Pacemaker ends with a fatal error when it reads such a value, and cannot start \
          again while it is set. The cluster itself writes to `have-watchdog` whether SBD runs.",
    remedy: "Remove the option, as `cib-lint --fix --unsafe-fixes` does. To use SBD, enable it on every node, \
          restart the cluster software there, and only then set the option again.",
    references: &[
        references::CLUSTER_OPTIONS,
        "https://github.com/ClusterLabs/crmsh/issues/1922",
    ],
    bad: &[Example::new(
        "SBD does not run",
        r#"<crm_config>
  <cluster_property_set id="options">
    <nvpair id="have-watchdog" name="have-watchdog" value="false"/>
    <nvpair id="stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="«10s»"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "SBD runs",
        r#"<crm_config>
  <cluster_property_set id="options">
    <nvpair id="have-watchdog" name="have-watchdog" value="true"/>
    <nvpair id="stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="10s"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::NodeUnfenced)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // Only fixed timeouts matter: without SBD, a negative value means zero.
    let Some((WatchdogTimeout::Fixed(_), setting)) = cluster.watchdog_timeout() else {
        return;
    };
    let Some(watchdog) = cluster.option("have-watchdog") else {
        return;
    };

    let none = Boolean::read(watchdog.value.as_str()) == Ok(false);
    // A `fence_watchdog` device lists the nodes that have a watchdog, and the other nodes ignore the option.
    let mut devices = cluster.fence_devices().iter();
    let some = devices.any(|device| device.agent() == "fence_watchdog");
    if !none || some || setting.conditional {
        return;
    }

    let message = format!(
        "`{}` is set, but SBD is not running: Pacemaker shuts down on every node that reads this option",
        setting.name
    );
    let later = if sbd_needs_disk(cx) {
        "two nodes without a quorum device can use SBD only with a shared disk"
    } else {
        "to use SBD, set the option again only after sbd runs on every node"
    };
    cx.report(
        Finding::for_option(&setting, message)
            .related(watchdog.value.span(), "SBD is not running")
            .help(format!(
                "{}; {later}",
                describe_option_removal(cluster, &setting)
            ))
            .fix_by_removing_option(cluster, &setting),
    );
}
