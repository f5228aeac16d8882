//! `watchdog-timeout-below-sync-timeout`: the watchdog can expire before the quorum device votes

use cib_model::cluster::WatchdogTimeout;
use cib_model::value::Duration;

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, effect_of_early_watchdog};
use crate::shared::timeouts::TimeoutAdvice;
use crate::shared::watchdog::DEFAULT_SYNC_TIMEOUT;

pub(crate) const RULE: Rule = Rule {
    id: "watchdog-timeout-below-sync-timeout",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The watchdog can expire before the quorum device votes",
    why: "When a node is lost, corosync waits for the vote of the quorum device, up to `sync_timeout` (30s by default). \
          If the watchdog timeout is shorter, SBD can reset the remaining nodes in the meantime: the loss of one \
          node stops the cluster. crmsh therefore sets a longer watchdog timeout when it adds a quorum device.",
    remedy: "The watchdog timeout must exceed `sync_timeout`. For 35 seconds, first set `stonith-timeout` to 84 and \
             `stonith-watchdog-timeout` to 70. Then set `SBD_WATCHDOG_TIMEOUT=35` on every node, and restart the cluster \
             software on each. Or make `sync_timeout` shorter.",
    references: &[references::QDEVICE, references::SBD_TIMEOUTS],
    bad: &[Example::with_files(
        "10 seconds, and a quorum device with the default timeout",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-watchdog" name="stonith-watchdog-timeout" value="«10s»"/>
  </cluster_property_set>
</crm_config>
"#,
        &[("corosync.conf", CONF_WITH_QDEVICE)],
    )],
    good: &[Example::with_files(
        "Longer than the quorum device can take",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-watchdog" name="stonith-watchdog-timeout" value="70s"/>
  </cluster_property_set>
</crm_config>
"#,
        &[("corosync.conf", CONF_WITH_QDEVICE)],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

const CONF_WITH_QDEVICE: &str = "quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    net {
      host: qnetd.example.com
    }
  }
}
";

fn check(cx: &mut Context<'_>) {
    let Some((WatchdogTimeout::Fixed(given), setting)) = cx.cluster.watchdog_timeout() else {
        return;
    };

    // SBD's watchdog timeout must be shorter than this option, so the option is an upper bound for it.
    let slow = corosync_confs(cx).into_iter().find_map(|conf| {
        conf.quorum_device()?;
        let entry = conf.value("quorum.device.sync_timeout");
        let waits = match entry {
            Some(entry) => Duration::from_milliseconds(entry.number()?),
            None => DEFAULT_SYNC_TIMEOUT,
        };
        (given <= waits).then_some((conf, entry, waits))
    });
    let Some((conf, entry, waits)) = slow.filter(|_| !setting.conditional) else {
        return;
    };

    let message = format!(
        "the watchdog resets a node in less than {given}, but corosync waits up to {waits} for the quorum device"
    );

    let mut finding = Finding::for_option(&setting, message)
        .falls_short(given, waits)
        .help(TimeoutAdvice::new(cx).watchdog_plan(waits))
        .classified_as(CoreCheck::Quorum, effect_of_early_watchdog(cx.cluster));
    if let Some(entry) = entry {
        finding = finding.related_in(conf.file, entry.value_span, "the longer timeout");
    }
    cx.report(finding);
}
