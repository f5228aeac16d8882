//! `watchdog-timeout-below-sync-timeout`: the watchdog can expire before the quorum device votes

use cib_model::cluster::WatchdogTimeout;
use cib_model::corosync::Entry;
use cib_model::value::Duration;

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, effect_of_early_watchdog};

/// The default time in milliseconds that corosync waits for the quorum device (corosync.conf(5)).
const DEFAULT_SYNC_TIMEOUT: u64 = 30_000;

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
    remedy: "Set `SBD_WATCHDOG_TIMEOUT` on all nodes to more than `sync_timeout`, for example 35, and \
             `stonith-watchdog-timeout` to twice that value, with a longer `stonith-timeout`. Or make `sync_timeout` shorter.",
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
        let waits = entry.map_or(Some(DEFAULT_SYNC_TIMEOUT), Entry::number)?;
        let waits = Duration::from_milliseconds(waits);
        (given <= waits).then_some((conf, entry, waits))
    });
    let Some((conf, entry, waits)) = slow.filter(|_| !setting.conditional) else {
        return;
    };

    let message = format!(
        "the watchdog resets a node in less than {given}, but corosync waits up to {waits} for the quorum device"
    );

    // Each timeout must grow with the one before it, or the fencer gives up before the watchdog has acted.
    let seconds = waits.milliseconds().div_ceil(1000) + 5;
    let help = format!(
        "set `SBD_WATCHDOG_TIMEOUT` to {seconds}, `stonith-watchdog-timeout` to {}, and `stonith-timeout` to at least {}",
        seconds * 2,
        (seconds * 12).div_ceil(5)
    );
    let mut finding = Finding::for_option(&setting, message)
        .falls_short(given, waits)
        .help(help)
        .classified_as(CoreCheck::Quorum, effect_of_early_watchdog(cx.cluster));
    if let Some(entry) = entry {
        finding = finding.related_in(conf.file, entry.value_span, "the longer timeout");
    }
    cx.report(finding);
}
