//! One mistake gives the same finding and verdict with each agent to which it applies, as crm and as pcs commands.

use std::fmt::Write as _;

use cib_lint::fencing::{Coverage, FencingCheck};
use cib_lint::{Config, Linter, Severity};
use cib_model::SourceFile;
use cib_model::secrets::masked_text;
use cib_tests::lint::ReportOnly as _;
use cib_tests::text::Assertions as _;

/// A device for the node `NODE` on the host `HOST`, for each agent that names a hypervisor.
const HYPERVISOR_AGENTS: [&str; 8] = [
    "external/libvirt hostlist=NODE hypervisor_uri=qemu+ssh://HOST/system",
    "external/xen0 hostlist=NODE dom0=HOST",
    "fence_virsh pcmk_host_list=NODE ip=HOST username=root identity_file=/root/key",
    "fence_virt pcmk_host_list=NODE ipaddr=192.0.2.NUMBER",
    "fence_vbox pcmk_host_list=NODE ip=HOST username=root identity_file=/root/key",
    "fence_ldom pcmk_host_list=NODE ip=HOST username=root identity_file=/root/key",
    "fence_zvmip pcmk_host_list=NODE ip=HOST username=root password_script=/root/password",
    "fence_pve pcmk_host_map=NODE:10INDEX ip=api pve_node=HOST password_script=/root/password",
];

/// A device for `NODE` that reads the file `FILE`, for each way to name one.
const FILE_AGENTS: [&str; 7] = [
    "external/libvirt hostlist=NODE hypervisor_uri=qemu+ssh://HOST/system?keyfile=FILE",
    "external/ipmi hostname=NODE ipaddr=bmcINDEX userid=fence passwd=FILE passwd_method=file",
    "fence_virsh pcmk_host_list=NODE ip=HOST username=root identity_file=FILE",
    "fence_xvm pcmk_host_list=NODE key_file=FILE",
    "fence_ipmilan pcmk_host_list=NODE ip=bmcINDEX password_script=FILE",
    "fence_vmware_rest pcmk_host_list=NODE ip=vc ssl=1 username=fence password_script=FILE",
    "fence_gce pcmk_host_list=NODE serviceaccount=FILE",
];

const RESERVATION_AGENTS: [&str; 2] = [
    "fence_scsi pcmk_host_list=NODE devices=FILE meta provides=unfencing",
    "fence_mpath pcmk_host_list=NODE key=INDEX devices=FILE meta provides=unfencing",
];

const SBD_AGENTS: [&str; 2] = [
    "fence_sbd pcmk_host_list=NODE devices=FILE",
    "external/sbd pcmk_host_list=NODE sbd_device=FILE",
];

const FILESYSTEM: &str = "device=/dev/mapper/data directory=/srv/data fstype=xfs";

/// Returns a cluster with a file system and one device for each node, in the syntax of crm and of pcs. The node
/// `nI` runs on `hv{hosts[I]}`.
fn cluster(device: &str, hosts: [usize; 3], file: &str) -> [SourceFile; 2] {
    let mut crm = "node 1: n1\nnode 2: n2\nnode 3: n3\n".to_owned();
    let mut pcs = "#!/bin/sh\nsystemctl enable sbd\npcs cluster setup shop n1 n2 n3\n".to_owned();
    for (index, host) in (1..).zip(hosts) {
        let device = device
            .replace("NODE", "nINDEX")
            .replace("HOST", "hvNUMBER")
            .replace("INDEX", &format!("{index}"))
            .replace("NUMBER", &format!("{host}"))
            .replace("FILE", file);
        let (agent, parameters) = device.split_once(' ').unwrap();
        writeln!(
            crm,
            "primitive f{index} stonith:{agent} params {parameters}"
        )
        .unwrap();
        writeln!(pcs, "pcs stonith create f{index} {device}").unwrap();
    }
    writeln!(
        crm,
        "primitive fs Filesystem params {FILESYSTEM}\nproperty stonith-enabled=true"
    )
    .unwrap();
    writeln!(
        pcs,
        "pcs resource create fs ocf:heartbeat:Filesystem {FILESYSTEM}"
    )
    .unwrap();
    [
        SourceFile::new("cluster.crm", crm),
        SourceFile::new("setup.sh", pcs),
    ]
}

fn warns(source: &SourceFile, rule: &str) -> bool {
    let report = Linter::new(Config::default()).report_only(std::slice::from_ref(source));
    let mut findings = report.findings();
    findings.any(|finding| finding.rule.id == rule && finding.severity > Severity::Info)
}

fn fenceable_nodes(source: SourceFile) -> usize {
    let report = FencingCheck::new(&[source], &Config::standard())
        .unwrap()
        .report;
    let nodes = report.nodes.iter();
    nodes
        .filter(|node| node.coverage == Coverage::Covered)
        .count()
}

#[test]
#[ignore = "slow: many combinations"]
fn hypervisor_is_failure_domain_for_each_agent() {
    let rule = "quorum-depends-on-one-hypervisor";
    for device in HYPERVISOR_AGENTS {
        for source in cluster(device, [1, 1, 2], "") {
            assert!(warns(&source, rule), "{}", source.text());
        }
        for source in cluster(device, [1, 2, 3], "") {
            assert!(!warns(&source, rule), "{}", source.text());
            assert!(
                warns(&source, "fence-shared-hypervisor"),
                "{}",
                source.text()
            );
        }
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn wrong_file_or_disk_disputes_each_agent() {
    for (devices, rule, wrong, right) in [
        (
            &FILE_AGENTS[..],
            "fence-file-on-cluster-storage",
            "/srv/data/key",
            "/root/key",
        ),
        (
            &RESERVATION_AGENTS,
            "shared-disk-not-fenced",
            "/dev/mapper/logs",
            "/dev/mapper/data",
        ),
        (
            &SBD_AGENTS,
            "sbd-disk-not-dedicated",
            "/dev/mapper/data",
            "/dev/mapper/sbd",
        ),
    ] {
        for device in devices {
            for (file, is_wrong, fenceable) in [(wrong, true, 0), (right, false, 3)] {
                for source in cluster(device, [1, 2, 3], file) {
                    let text = source.text().to_owned();
                    assert_eq!(warns(&source, rule), is_wrong, "{text}");
                    assert_eq!(fenceable_nodes(source), fenceable, "{text}");
                }
            }
        }
    }
}

#[test]
fn masks_password_in_place_of_command() {
    for source in cluster(FILE_AGENTS[4], [1, 2, 3], "Winter2026") {
        assert!(warns(&source, "fence-parameter-rejected"));
        masked_text(&source).assert_lacks("Winter");
    }
}

#[test]
fn reports_password_that_shell_expands() {
    let device = "fence_ipmilan pcmk_host_list=NODE ip=bmcINDEX password=FILE";
    let [crm, pcs] = cluster(device, [1, 2, 3], "\"Pa$$w0rd\"");
    assert!(warns(&pcs, "line-unreadable") && !warns(&crm, "line-unreadable"));
    let [_, pcs] = cluster(device, [1, 2, 3], "'Pa$$w0rd'");
    assert!(!warns(&pcs, "line-unreadable"));
}

#[test]
fn advises_delay_that_old_release_has() {
    for (device, expected) in [
        (HYPERVISOR_AGENTS[0], "`pcmk_delay_max="),
        (HYPERVISOR_AGENTS[2], "`delay="),
    ] {
        let [crm, _] = cluster(device, [1, 2, 3], "");
        let text = crm
            .text()
            .replace("node 3: n3\n", "")
            .replace("property ", "property dc-version=1.1.14 ");
        let report =
            Linter::new(Config::default()).report_only(&[SourceFile::new("cluster.crm", text)]);
        let race = report
            .findings()
            .find(|finding| finding.rule.id == "fence-race");
        let help = race.unwrap().help.as_deref().unwrap();
        help.assert_has(expected);
        help.assert_lacks("priority");
    }
}
