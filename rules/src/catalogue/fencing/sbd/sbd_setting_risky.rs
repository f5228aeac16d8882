//! `sbd-setting-risky`: a setting makes SBD unreliable

use cib_model::Cluster;
use cib_model::host::{SbdConfig, UnitTimeout, Word};
use cib_model::input::{HostFiles, OnHost};
use cib_model::internal::{DiskName, sbd_disks};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "sbd-setting-risky",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A setting makes SBD unreliable",
    why: "SBD needs a watchdog to stop a node that hangs. Without its Pacemaker integration, an outage of the disks \
          resets all nodes at once, and without disks it watches nothing. A name such as `/dev/sdb` can refer to another \
          disk after the next boot. DRBD does not replicate a message to a node that is disconnected.",
    remedy: "Use a watchdog, set `SBD_PACEMAKER=yes`, and use shared disks, each with its path in `/dev/disk/by-id`.",
    references: &[references::SBD, references::TRENTO],
    bad: &[
        Example::with_files(
            "No watchdog",
            "",
            &[(
                "sbd",
                "SBD_DEVICE=/dev/mapper/sbd
SBD_WATCHDOG_DEV=«/dev/null»
",
            )],
        ),
        Example::new(
            "The disk of the fence device is on DRBD",
            r#"<resources>
  <primitive id="f" class="stonith" type="fence_sbd">
    <instance_attributes id="f-params">
      <nvpair id="f-devices" name="devices" value="«/dev/drbd1»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::with_files(
        "The default watchdog",
        "",
        &[(
            "sbd",
            "SBD_DEVICE=/dev/mapper/sbd
SBD_WATCHDOG_DEV=/dev/watchdog
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::SbdFails)
};

fn check(cx: &mut Context<'_>) {
    let mut found = Vec::new();
    if !cx.hosts.sbd.is_empty() && cx.cluster.uses_sbd(cx.hosts) {
        found.extend(
            cx.hosts
                .sbd
                .iter()
                .flat_map(|config| findings(cx.cluster, config)),
        );
        found.extend(watchdog_rivals(cx.hosts));
    }
    for disk in sbd_disks(cx.cluster, cx.hosts) {
        if disk.path.starts_with("/dev/drbd") {
            let message =
                "the SBD disk is on DRBD: fencing messages will not reach a disconnected node";
            found.push(
                Finding::for_disk(&disk, message)
                    .help("move SBD to a disk that all nodes share")
                    .edits_sbd(cx.cluster, "SBD_DEVICE"),
            );
        }
    }
    cx.report_distinct(found);
}

fn findings(cluster: &Cluster<'_>, config: &OnHost<'_, SbdConfig<'_>>) -> Vec<Finding> {
    let devices = config.devices();
    let at = |(name, variable), word: Word<'_>, message: &str, help| {
        Finding::on_host(name, (config.file, word.span), message)
            .help(help)
            .edits_sbd(cluster, variable)
    };
    let watchdog = config.watchdog_off().map(|word| {
        let message =
            "sbd runs without a watchdog: a hung node is considered fenced, but may resume running";
        at(
            ("watchdog", "SBD_WATCHDOG_DEV"),
            word,
            message,
            "set `SBD_WATCHDOG_DEV=/dev/watchdog`, and remove `SBD_WATCHDOG` and any `-W` options",
        )
    });
    let pacemaker = config.pacemaker_off().map(|word| {
        let mut message = if devices.is_empty() {
            "sbd has no disk and does not watch Pacemaker: a node that loses quorum keeps running"
        } else {
            "sbd does not watch Pacemaker: if its disks become unavailable, it resets every node"
        }
        .to_owned();
        // The default of the variable is `yes`, unless the distribution builds sbd with another.
        if config.value("SBD_SYNC_RESOURCE_STARTUP").is_none() {
            message.push_str(", and sbd 1.5.2 and later usually refuse to start");
        }
        let finding = at(
            ("pacemaker", "SBD_PACEMAKER"),
            word,
            &message,
            "set `SBD_PACEMAKER=yes`, and remove any `-P` options",
        );
        if devices.is_empty() {
            finding.certain()
        } else {
            finding
        }
    });
    let corosync = config.corosync_off().map(|word| {
        let message = "sbd does not watch corosync: if corosync hangs, the node keeps running";
        at(
            ("corosync", "SBD_OPTS"),
            word,
            message,
            "remove every `-c` from sbd's options",
        )
    });
    let debug = config.debug_mode().map(|word| {
        at(
            ("debug", "SBD_OPTS"),
            word,
            "sbd runs in debug mode, so it may fail to stop the node",
            "remove `-Z` from sbd's options",
        )
    });
    let unstable = devices
        .iter()
        .find(|word| DiskName::parse(word.text).is_some_and(|name| name.is_unstable()))
        .map(|word| {
            let message = format!(
                "the SBD disk {} may get a different name after a reboot",
                quote_value(word.text)
            );
            at(
                ("device", "SBD_DEVICE"),
                *word,
                &message,
                "use the disk's stable path under `/dev/disk/by-id`",
            )
            .classified_as(CoreCheck::Fencing, FencingEffect::Unreliable)
        });
    let clean = config
        .clean_start()
        .filter(|_| !devices.is_empty())
        .map(|word| {
            let message = "a fenced node will not rejoin until you clear its SBD slot";
            at(
                ("start-mode", "SBD_STARTMODE"),
                word,
                message,
                "set `SBD_STARTMODE=always` if nodes should rejoin automatically",
            )
            .severity(Severity::Info)
        });
    [watchdog, pacemaker, corosync, debug, unstable, clean]
        .into_iter()
        .flatten()
        .collect()
}

/// Finds the other users of the watchdog, which only one process can open.
fn watchdog_rivals(hosts: &HostFiles<'_>) -> Vec<Finding> {
    let daemons = hosts
        .unit_states
        .iter()
        .filter(|it| it.unit == "watchdog.service" && it.state.text == "enabled");
    let daemons = daemons.map(|unit| {
        (
            unit.file,
            unit.state.span,
            "the watchdog daemon",
            "disable `watchdog.service`",
        )
    });
    let manager = hosts
        .units_named("system.conf")
        .filter_map(|unit| {
            unit.settings("[Manager]", &["RuntimeWatchdogSec"])
                .next_back()
        })
        .filter(|it| matches!(it.1.timeout(), Some(UnitTimeout::After(_))));
    let manager = manager.map(|(file, setting)| {
        (
            file.file,
            setting.value.span,
            "systemd",
            "remove `RuntimeWatchdogSec`",
        )
    });
    let found = daemons.chain(manager).map(|(file, span, rival, help)| {
        Finding::on_host(
            "watchdog",
            (file, span),
            format!("{rival} already holds a watchdog device open, so sbd cannot use the same one"),
        )
        .help(help)
    });
    found.collect()
}
