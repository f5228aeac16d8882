//! `needed-service-disabled`: a service that the cluster needs at boot is disabled

use std::collections::BTreeMap;

use cib_model::host::UnitState;
use cib_model::input::OnHost;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "needed-service-disabled",
    area: Area::Nodes,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A service that the cluster needs at boot is disabled",
    why: "The cluster relies on services that it does not start: sbd, the client of the quorum device, iSCSI and \
          multipath for its disks, and the service that waits for the network. A running node does not show that one is \
          disabled. After the next boot or fencing, the node cannot rejoin, or it runs without fencing or without the \
          vote of the quorum device.",
    remedy: "Enable the service on all nodes.",
    references: &[
        references::SBD,
        references::QDEVICE,
        references::SYSTEMD_UNIT,
    ],
    bad: &[Example::with_files(
        "The cluster fences through SBD, which is disabled",
        CIB,
        &[(
            "unit-files.txt",
            "pacemaker.service  enabled
sbd.service        «disabled»
",
        )],
    )],
    good: &[Example::with_files(
        "SBD is enabled",
        CIB,
        &[(
            "unit-files.txt",
            "pacemaker.service  enabled
sbd.service        enabled
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_uncertain_warnings: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::SbdFails)
};

const CIB: &str = r#"<resources>
  <primitive id="fence-sbd" class="stonith" type="external/sbd"/>
</resources>
"#;

/// The parts of a device path that show an iSCSI disk. `6001405` starts the ids that the Linux target assigns.
const ISCSI_MARKERS: [&str; 3] = ["-iscsi-", "6001405", "LIO-ORG"];
const MULTIPATH_MARKERS: [&str; 3] = ["/mapper/mpath", "dm-uuid-mpath", "/mapper/36"];

/// The unit states of one host, by the name of the service without `.service`.
type States<'c> = BTreeMap<&'c str, &'c OnHost<'c, UnitState<'c>>>;

fn check(cx: &mut Context<'_>) {
    let mut by_host: BTreeMap<_, States<'_>> = BTreeMap::new();
    for state in &cx.hosts.unit_states {
        if let Some(name) = state.unit.strip_suffix(".service") {
            by_host.entry(state.host).or_default().insert(name, state);
        }
    }

    let mut found = Vec::new();
    for states in by_host.values() {
        let managed = cx.cluster.managed_units();
        for (name, consequence) in needed(cx, states) {
            let disabled = states
                .get(name)
                .filter(|it| matches!(it.state.text, "disabled" | "masked"));
            if let Some(service) = disabled.filter(|it| !managed.contains_key(&it.unit)) {
                let message = format!(
                    "{} is {}: after a boot, {consequence}",
                    quote_value(&service.unit),
                    service.state.text
                );
                let finding =
                    Finding::on_host(&service.unit, (service.file, service.state.span), message)
                        .help(format!(
                            "enable {} on all nodes",
                            quote_value(&service.unit)
                        ));
                found.push(match name {
                    "sbd" => finding,
                    "corosync-qdevice" => {
                        finding.classified_as(CoreCheck::Quorum, FencingEffect::None)
                    }
                    _ => finding.not_core(),
                });
            }
        }
    }
    cx.report_distinct(found);
}

/// Returns the services that must be enabled on a host, each with what happens otherwise.
fn needed(cx: &Context<'_>, states: &States<'_>) -> Vec<(&'static str, &'static str)> {
    let cluster = cx.cluster;
    let hosts = cx.hosts;
    let is_enabled = |name: &str| {
        states
            .get(name)
            .is_some_and(|it| it.state.text.starts_with("enabled"))
    };
    // Many clusters are started by hand after a boot. pcs and crmsh then start the client of the quorum device too.
    let starts = is_enabled("pacemaker") || is_enabled("corosync");
    let sbd_disks = hosts
        .sbd
        .iter()
        .filter(|_| cluster.uses_sbd(hosts))
        .flat_map(|it| it.devices())
        .map(|it| it.text);
    let parameters = cluster
        .primitives()
        .iter()
        .flat_map(|it| ["device", "devices"].map(|name| it.parameter(name)));
    let disks: Vec<_> = sbd_disks
        .chain(parameters.flatten().map(|it| it.value.as_str()))
        .collect();
    let has_disk = |markers: &[&str]| {
        disks
            .iter()
            .any(|disk| markers.iter().any(|it| disk.contains(it)))
    };
    let logs_in = ["iscsi", "iscsid", "open-iscsi", "iscsi-starter"]
        .into_iter()
        .any(is_enabled)
        || cluster
            .primitives()
            .iter()
            .any(|it| it.is_agent("ocf", None, "iscsi"));
    let has_quorum_device = cx
        .companions
        .corosync
        .iter()
        .any(|it| it.quorum_device().is_some());
    let waits = states
        .keys()
        .any(|it| it.ends_with("-wait-online") && is_enabled(it));
    let too_early = "corosync can start before its network is up";
    let all = [
        ("sbd", cluster.uses_sbd(hosts), "the node runs without SBD"),
        (
            "pacemaker",
            is_enabled("corosync"),
            "the node joins corosync, but runs no resources",
        ),
        (
            "corosync-qdevice",
            starts && has_quorum_device,
            "the node lacks the vote of the quorum device",
        ),
        (
            "iscsi",
            !logs_in && has_disk(&ISCSI_MARKERS),
            "the cluster's iSCSI disks are missing",
        ),
        (
            "open-iscsi",
            !logs_in && has_disk(&ISCSI_MARKERS),
            "the cluster's iSCSI disks are missing",
        ),
        (
            "multipathd",
            has_disk(&MULTIPATH_MARKERS),
            "the cluster's multipath devices are missing",
        ),
        (
            "NetworkManager-wait-online",
            starts && !waits && is_enabled("NetworkManager"),
            too_early,
        ),
        (
            "systemd-networkd-wait-online",
            starts && !waits && is_enabled("systemd-networkd"),
            too_early,
        ),
    ];
    all.into_iter()
        .filter(|it| it.1)
        .map(|(name, _, consequence)| (name, consequence))
        .collect()
}
