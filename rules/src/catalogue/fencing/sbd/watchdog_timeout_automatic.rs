//! `watchdog-timeout-automatic`: the watchdog timeout is negative or invalid

use cib_model::cluster::WatchdogTimeout;
use cib_model::internal::repeated_watchdog_timeout;
use cib_model::value::{Integer, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "watchdog-timeout-automatic",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The watchdog timeout is negative or invalid",
    why: "With a negative `stonith-watchdog-timeout`, a node uses twice its own \
          `SBD_WATCHDOG_TIMEOUT` for a lost node. If the lost node has a longer timeout, its \
          resources start elsewhere while it may still run. Nothing checks that the values are \
          equal. Without the variable, Pacemaker does not use the default of sbd: it turns watchdog \
          fencing off. An invalid time counts as negative, too.",
    remedy: "Set the option to twice the longest `SBD_WATCHDOG_TIMEOUT` of all nodes.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "A negative timeout",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-have-watchdog" name="have-watchdog" value="true"/>
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
      <nvpair id="opt-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="«-1»"/>
    </cluster_property_set>
  </crm_config>
  <resources>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A fixed timeout",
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
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::Unreliable)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some((WatchdogTimeout::Automatic, setting)) = cluster.watchdog_timeout() else {
        return;
    };
    if setting.conditional
        || repeated_watchdog_timeout(cluster).is_some()
        || !cluster.has_watchdog()
        || cluster.fencing_enabled() == Some(false)
    {
        return;
    }

    let value = setting.value.as_str();
    let (severity, effect) = if !cluster.has_watchdog_fencing() {
        let effect =
            ", but `SBD_WATCHDOG_TIMEOUT` is not set: Pacemaker turns watchdog fencing off";
        (Severity::Warning, effect)
    } else if Integer::read(value).is_ok() {
        let effect = ", so each node assumes that the others have the same `SBD_WATCHDOG_TIMEOUT`";
        (Severity::Info, effect)
    } else {
        (
            Severity::Warning,
            ", which is not a valid duration: Pacemaker treats it as `-1`",
        )
    };
    let message = format!("`{}` is {}{effect}", setting.name, quote_value(value));
    let mut finding = Finding::for_option(&setting, message).severity(severity);
    if !cluster.has_watchdog_fencing() {
        finding = finding.corrected_by(setting.value.span(), "10s");
    }
    cx.report(finding.help(format!(
        "set `{}` to twice the longest `SBD_WATCHDOG_TIMEOUT` on any node",
        setting.name
    )));
}
