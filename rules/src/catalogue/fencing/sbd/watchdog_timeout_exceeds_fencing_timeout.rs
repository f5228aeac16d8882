//! `watchdog-timeout-exceeds-fencing-timeout`: the watchdog timeout is longer than the fencing timeout

use cib_model::Version;
use cib_model::cluster::WatchdogTimeout;

use crate::prelude::*;
use crate::shared::timeouts::TimeoutAdvice;

pub(crate) const RULE: Rule = Rule {
    id: "watchdog-timeout-exceeds-fencing-timeout",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The watchdog timeout is longer than the fencing timeout",
    why: "The cluster considers a node stopped by its watchdog after `stonith-watchdog-timeout`. \
          Before Pacemaker 2.1.8, fencing gives up after `stonith-timeout`, so a longer wait \
          always fails. Pacemaker 2.1.8 and later wait long enough, but log a warning each time.",
    remedy: "Make `stonith-timeout` longer than `stonith-watchdog-timeout`.",
    references: &[
        references::CLUSTER_OPTIONS,
        "https://github.com/ClusterLabs/pacemaker/pull/3385",
    ],
    bad: &[Example::new(
        "Longer than the default `stonith-timeout`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-have-watchdog" name="have-watchdog" value="true"/>
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
      <nvpair id="opt-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="«120s»"/>
    </cluster_property_set>
  </crm_config>
  <resources>
  </resources>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    good: &[Example::new(
        "Shorter than `stonith-timeout`",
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
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::SbdFails)
};

/// The first release that waits for the watchdog even if the fencing timeout is shorter.
const WAITS_FOR_WATCHDOG_SINCE: Version = Version::new(2, 1, 8);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some((WatchdogTimeout::Fixed(wait), setting)) = cluster.watchdog_timeout() else {
        return;
    };
    let Some(limit) = cluster.fencing_timeout().filter(|limit| *limit < wait) else {
        return;
    };

    let on = cluster.has_watchdog() && cluster.fencing_enabled() == Some(true);
    if !on || setting.conditional {
        return;
    }

    let (severity, then) = if cluster.version < WAITS_FOR_WATCHDOG_SINCE {
        (Severity::Warning, "Pacemaker gives up after")
    } else {
        (Severity::Info, "the fencing timeout is only")
    };
    let message = format!("watchdog fencing takes {wait}, but {then} {limit}");
    let option = cluster.option("fencing-timeout");
    let finding = Finding::for_option(&setting, message)
        .falls_short(limit, wait)
        .severity(severity);
    let mut finding = TimeoutAdvice::new(cx).raise_limit(finding, None, option, wait);
    if let Some(option) = option {
        finding = finding.related(option.value.span(), "the shorter timeout");
    }
    cx.report(finding);
}
