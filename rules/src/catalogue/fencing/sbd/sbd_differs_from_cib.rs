//! `sbd-differs-from-cib`: the SBD settings do not match the cluster configuration

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::host::SbdConfig;
use cib_model::input::{FileId, OnHost};

use crate::prelude::*;
use crate::shared::sbd_advice::enabling_advice;
use crate::shared::watchdog::watchdog_option;

pub(crate) const RULE: Rule = Rule {
    id: "sbd-differs-from-cib",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The SBD settings do not match the cluster configuration",
    why: "With disks, SBD needs a fence device that writes to the same disks. Without disks, it needs \
          `stonith-watchdog-timeout` instead. If the two sides do not match, fencing fails, or it reports success \
          although the node never reads the message.",
    remedy: "With disks, configure `fence_sbd` for the disks in `SBD_DEVICE`. Without disks, set \
          `stonith-watchdog-timeout`.",
    references: &[references::SBD, references::SBD_TIMEOUTS],
    bad: &[Example::with_files(
        "SBD has no disk",
        CIB,
        &[(
            "sbd",
            "«SBD_PACEMAKER»=yes
",
        )],
    )],
    good: &[Example::with_files(
        "SBD watches the disk of the fence device",
        CIB,
        &[(
            "sbd",
            "SBD_DEVICE=/dev/mapper/sbd1
SBD_PACEMAKER=yes
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::SbdFails)
};

const CIB: &str = r#"<resources>
  <primitive id="fence-sbd" class="stonith" type="fence_sbd">
    <instance_attributes id="fence-sbd-parameters">
      <nvpair id="fence-sbd-devices" name="devices" value="/dev/mapper/sbd1"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

type Config<'c> = OnHost<'c, SbdConfig<'c>>;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let hosts = cx.hosts;
    if hosts.sbd.is_empty() || !cluster.uses_sbd(hosts) || cluster.fencing_enabled() == Some(false)
    {
        return;
    }

    let mut found = Vec::new();
    for config in &hosts.sbd {
        found.extend(
            cluster
                .sbd_fence_devices()
                .filter_map(|device| other_disks(cluster, config, device)),
        );
        if cluster.knows_fence_devices()
            && cluster.knows_options()
            && cluster.sbd_fence_devices().next().is_none()
        {
            found.extend(without_fence_device(cx, config));
        }
    }
    cx.report_distinct(found);
}

fn other_disks<'c>(
    cluster: &Cluster<'c>,
    config: &Config<'_>,
    device: &FenceDevice<'c>,
) -> Option<Finding> {
    let disks = config.devices();
    let id = quote_value(device.id());
    if disks.is_empty() {
        let message = format!(
            "{id} fences through a disk, but `SBD_DEVICE` is not set: a node that uses this file will never see the fencing message"
        );
        let finding = Finding::on_host("SBD_DEVICE", (config.file, config.start), message)
            .involves([device.id()]);
        return Some(
            finding
                .related_in(FileId::Cib, device.span(), "needs a disk")
                .help("list the fence device's disks in `SBD_DEVICE`")
                .edits_sbd(cluster, "SBD_DEVICE"),
        );
    }

    let parameter = ["devices", "sbd_device"]
        .iter()
        .find_map(|it| cluster.literal_parameter(&device.resource, it))?;
    let written: BTreeSet<_> = parameter
        .value
        .as_str()
        .split([',', ';', ' '])
        .filter(|it| !it.is_empty())
        .collect();
    let watched: BTreeSet<_> = disks
        .iter()
        .flat_map(|it| it.split(|c| c == ',' || c == ' '))
        .map(|it| it.text)
        .collect();
    if written == watched || disks.iter().any(|it| it.is_unknown()) {
        return None;
    }

    let message = format!(
        "fence device {id} and `SBD_DEVICE` list different disks: a node can miss its fencing message"
    );
    // Paths of different kinds can be links to the same disks.
    let may_be_links =
        written.len() == watched.len() && naming_schemes(&written) != naming_schemes(&watched);
    let finding = Finding::for_device(device, parameter.value.span(), message)
        .severity(if may_be_links {
            Severity::Info
        } else {
            Severity::Warning
        })
        .related_in(config.file, disks.first()?.span, "SBD watches these disks");
    Some(
        finding
            .help(format!(
                "use the same disk paths in `SBD_DEVICE` and in the device's `{}`",
                parameter.name
            ))
            .edits_sbd(cluster, "SBD_DEVICE"),
    )
}

/// Returns the folder of each path, and for `/dev/disk/by-id` also the kind of id.
fn naming_schemes<'p>(paths: &BTreeSet<&'p str>) -> BTreeSet<(&'p str, &'p str)> {
    let scheme = |path: &&'p str| {
        let (folder, name) = path.rsplit_once('/').unwrap_or_default();
        (
            folder,
            name.split_once('-')
                .filter(|_| folder.ends_with("by-id"))
                .unwrap_or_default()
                .0,
        )
    };
    paths.iter().map(scheme).collect()
}

fn without_fence_device(cx: &Context<'_>, config: &Config<'_>) -> Option<Finding> {
    let cluster = cx.cluster;
    let has_others = !cluster.fence_devices().is_empty();
    let name = watchdog_option(cluster);
    let (span, message, help) = match (config.devices().first(), cluster.sets_watchdog_timeout()) {
        (Some(disk), true) => (
            disk.span,
            format!("sbd has a disk, but the cluster relies on {name}: a node that can read the disk may keep running"),
            format!("add a `fence_sbd` device, and remove {name}").into(),
        ),
        (Some(disk), false) => (
            disk.span,
            "sbd has a disk, but no fence device writes to it: the cluster does not fence through SBD".to_owned(),
            "add a `fence_sbd` device for the disks in `SBD_DEVICE`".into(),
        ),
        (None, false) if !has_others => (
            config.start,
            format!("sbd has no disk, and {name} is not set: the cluster never considers a lost node fenced"),
            enabling_advice(cx),
        ),
        (None, _) => return None,
    };
    let option = cluster
        .sets_watchdog_timeout()
        .then_some("stonith-watchdog-timeout");
    Some(
        Finding::on_host("SBD_DEVICE", (config.file, span), message)
            .involves(option)
            .help(help),
    )
}
