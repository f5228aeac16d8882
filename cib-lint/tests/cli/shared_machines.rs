//! Two clusters of one run that fence the same machine get a warning.

use crate::support::fleet::{cib, corosync};
use crate::support::sandbox::Sandbox;

const RULE: &str = "machine-of-another-cluster";
const HOST: &str = "kvm1.example.net";

/// Returns `blue` as a copy of `red` that still fences its domains.
fn copied() -> String {
    cib("blue").replace("vm-blue", "vm-red")
}

fn fleet(red: &str, blue: &str) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    sandbox.add_cluster("fleet/red", red);
    sandbox.add_cluster("fleet/blue", blue);
    sandbox
}

fn count(sandbox: &Sandbox) -> usize {
    sandbox.lines_of(RULE, &["fleet"]).len()
}

/// Returns a cluster whose first node has a device with this agent and these parameters.
fn with_device(name: &str, device: &str) -> String {
    let device = device.replace("NODE", &format!("{name}1"));
    format!("node 1: {name}1\nnode 2: {name}2\nprimitive st stonith:{device}\n")
}

#[test]
fn copied_cluster_fails_and_names_both_files() {
    let sandbox = fleet(&cib("red"), &copied());
    let lines = sandbox.lines_of(RULE, &["fleet"]);
    assert_eq!(lines.len(), 4, "{lines:?}");
    assert_eq!(
        lines[0],
        "fleet/blue/cib.crm:3:11: warning[machine-of-another-cluster] `blue1` of `fleet/blue/cib.crm` and `red1` of \
         `fleet/red/cib.crm` are both fenced through domain `vm-red1` on `kvm1.example.net`: one cluster can power off a \
         node of the other"
    );
    assert_eq!(sandbox.run(&["fleet"]).code, 1);
    assert_eq!(sandbox.run(&["fleet/blue"]).code, 0);
    assert_eq!(fleet(&cib("red"), &cib("blue")).run(&["fleet"]).code, 0);
}

#[test]
fn compares_address_port_and_plug() {
    let pdu = "fence_apc params ip=pdu1 pcmk_host_map=NODE:1";
    let bmc = "fence_ipmilan params ip=10.1.0.1 pcmk_host_list=NODE";
    let virsh = "fence_virsh params ip=kvm1 pcmk_host_map=NODE:vm";
    let libvirt =
        format!("external/libvirt params hypervisor_uri=qemu+ssh://{HOST}/system hostlist=NODE:vm");
    for (red, blue, findings) in [
        (pdu, pdu, 2),
        (pdu, &*pdu.replace(":1", ":2"), 0),
        (pdu, &*pdu.replace("pdu1", "pdu2"), 0),
        (bmc, bmc, 2),
        (bmc, &*format!("{bmc} ipport=623"), 2),
        (bmc, &*format!("{bmc} ipport=6231"), 0),
        (virsh, &*libvirt, 2),
        (&*libvirt, &*libvirt.replace(".net", ".org"), 0),
        (&*libvirt, &*libvirt.replace(".net", ".net:2222"), 0),
    ] {
        let sandbox = fleet(&with_device("red", red), &with_device("blue", blue));
        assert_eq!(count(&sandbox), findings, "{red} and {blue}");
    }
}

#[test]
fn ignores_addresses_that_repeat_at_every_site() {
    for host in [
        "localhost",
        "127.0.0.1",
        "192.168.122.1",
        "10.0.3.1",
        "[fe80::1]",
        "",
    ] {
        let [red, blue] = [cib("red"), copied()].map(|cib| cib.replace(HOST, host));
        assert_eq!(count(&fleet(&red, &blue)), 0, "{host}");
    }
    let xvm = "fence_xvm params multicast_address=225.0.0.12 pcmk_host_map=NODE:vm";
    assert_eq!(
        count(&fleet(&with_device("red", xvm), &with_device("blue", xvm))),
        0
    );
}

#[test]
fn ignores_placeholders() {
    for parameters in [
        "ip=\"{{ bmc }}\"",
        "ip=CHANGEME",
        "ip=10.0.x.x",
        "ip=****",
        "ip=bmc ipport=****",
    ] {
        let device = format!("fence_ipmilan params {parameters} pcmk_host_list=NODE");
        let sandbox = fleet(&with_device("red", &device), &with_device("blue", &device));
        assert_eq!(count(&sandbox), 0, "{parameters}");
    }
}

#[test]
fn ignores_listed_guests_of_the_other_cluster() {
    let all = format!(
        "external/libvirt params hypervisor_uri=qemu+ssh://{HOST}/system hostlist=red1,red2,blue1,blue2"
    );
    assert_eq!(
        count(&fleet(
            &with_device("red", &all),
            &with_device("blue", &all)
        )),
        0
    );
}

#[test]
fn tells_two_exports_from_two_clusters() {
    let (red, conf) = (cib("red"), corosync("red"));
    let unnamed = red.replace(" cluster-name=red", "");
    for (other_cib, other_conf, findings) in [
        (&red, &conf, 0),
        (&unnamed, &String::new(), 0),
        (
            &red.replace("red2", "red3").replace("vm-red3", "vm-red2"),
            &String::new(),
            0,
        ),
        (&red, &conf.replace("192.0.2.", "ring-red"), 0),
        (&red, &conf.replace("192.0.2.", "198.51.100."), 4),
        (
            &red,
            &conf.replace("cluster_name: red", "cluster_name: lab"),
            4,
        ),
        (
            &red.replace("cluster-name=red", "cluster-name=lab"),
            &String::new(),
            4,
        ),
        (
            &copied().replace("cluster-name=blue", "cluster-name=red"),
            &String::new(),
            4,
        ),
    ] {
        let sandbox = Sandbox::new(&[]);
        sandbox.add_cluster("fleet/red", &red);
        sandbox.write("fleet/other/cib.crm", other_cib);
        if !other_conf.is_empty() {
            sandbox.write("fleet/other/corosync.conf", other_conf);
        }
        assert_eq!(count(&sandbox), findings, "{other_cib}{other_conf}");
    }
}

#[test]
fn each_cluster_accepts_its_own_findings() {
    let comment = format!("# cib-lint: allow({RULE}) another site\nprimitive fence-a");
    let sandbox = fleet(
        &cib("red").replace("primitive fence-a", &comment),
        &copied(),
    );
    let entry = format!("[[allow]]\nrule = '{RULE}'\nsubject = '*'\nreason = 'another site'\n");
    sandbox.write("fleet/blue/cib-lint.toml", entry);
    let lines = sandbox.lines_of(RULE, &["fleet"]);
    assert!(
        matches!(&lines[..], [line] if line.contains("] `red2` ")),
        "{lines:?}"
    );

    // A run without the other cluster cannot tell whether they are needed.
    for path in ["fleet", "fleet/red", "fleet/blue"] {
        assert!(sandbox.lines_of("allow-without-effect", &[path]).is_empty());
    }
    assert!(
        sandbox
            .lines_of(RULE, &["--ignore", RULE, "fleet"])
            .is_empty()
    );
}

#[test]
fn baseline_knows_only_the_old_findings() {
    let half = cib("blue").replace("vm-blue1", "vm-red1");
    let sandbox = fleet(&cib("red"), &half);
    sandbox.add_cluster("old/red", &cib("red"));
    sandbox.add_cluster("old/blue", &half);
    sandbox.write(
        "saved.json",
        sandbox.run(&["--format=json", "fleet"]).stdout,
    );
    for (blue, findings) in [(&half, 0), (&copied(), 2)] {
        sandbox.add_cluster("fleet/blue", blue);
        for baseline in ["--baseline=old", "--baseline=saved.json"] {
            let lines = sandbox.lines_of(RULE, &[baseline, "fleet"]);
            assert_eq!(lines.len(), findings, "{baseline}: {lines:?}");
        }
    }
}

#[test]
fn init_accepts_the_findings_of_each_cluster() {
    let sandbox = fleet(&cib("red"), &copied());
    assert_eq!(sandbox.run(&["init", "fleet"]).code, 0);
    for name in ["red", "blue"] {
        let written = sandbox.read(&format!("fleet/{name}/cib-lint.toml"));
        assert_eq!(written.matches(RULE).count(), 2, "{written}");
    }
}

#[test]
fn half_edited_copy_is_another_cluster() {
    let sandbox = fleet(&cib("red"), &cib("red"));
    std::fs::remove_file(sandbox.path("fleet/red/corosync.conf")).unwrap();
    assert_eq!(count(&sandbox), 4);
}

#[test]
fn diff_fails_only_for_a_newly_shared_machine() {
    let restarted = copied().replace("base=10s", "base=12s");
    for (old, new, status) in [
        (None, copied(), 1),
        (Some(cib("blue")), copied(), 1),
        (None, cib("blue"), 0),
        (Some(copied()), restarted, 0),
    ] {
        let sandbox = fleet(&cib("red"), &new);
        sandbox.add_cluster("old/red", &cib("red"));
        if let Some(old) = &old {
            sandbox.add_cluster("old/blue", old);
        }
        let diff = || sandbox.run(&["diff", "--fail-on=regression", "old", "fleet"]);
        let result = diff();
        assert_eq!(
            (result.code, result.stdout.contains(RULE)),
            (status, status == 1),
            "{result:?}"
        );

        sandbox.write("fleet/blue/cib-lint.toml", format!("ignore = ['{RULE}']"));
        assert_eq!(diff().code, 0);
    }
}

#[test]
fn bmc_behind_an_agent_for_guests_is_that_of_the_hypervisor() {
    for (agent, findings) in [
        ("fence_vmware_rest", 0),
        ("fence_rhevm", 0),
        ("fence_xvm", 0),
        ("fence_powerman", 2),
    ] {
        let [red, blue] = ["red", "blue"].map(|name| {
            let first = with_device(name, &format!("{agent} params ip=manager pcmk_host_map=NODE:vm-NODE"));
            format!(
                "{first}primitive bmc stonith:fence_ipmilan params ip=10.1.0.1 pcmk_host_list={name}1\nfencing_topology {name}1: st bmc\n"
            )
        });
        assert_eq!(count(&fleet(&red, &blue)), findings, "{agent}");
    }
}
