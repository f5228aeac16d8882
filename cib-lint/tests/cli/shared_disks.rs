//! Two clusters of one run that mount the same disk get a warning.

use crate::support::fleet::{cib, corosync};
use crate::support::sandbox::Sandbox;

const RULE: &str = "disk-of-another-cluster";
const DISK: &str = "/dev/disk/by-id/wwn-0x6001405aaaa0001b";
const OTHER_DISK: &str = "/dev/disk/by-id/wwn-0x6001405aaaa0002c";

/// Returns a cluster that mounts a device. `rest` continues the parameters of the mount.
fn mounting(name: &str, device: &str, rest: &str) -> String {
    let mount = format!(
        "primitive fs ocf:heartbeat:Filesystem op monitor interval=20s timeout=60s op start timeout=60s op stop timeout=60s params device={device} directory=/srv/data fstype=xfs"
    );
    format!("{}{mount} {rest}\n", cib(name))
}

fn fleet(blue: &str) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    sandbox.add_cluster("fleet/red", &mounting("red", DISK, ""));
    sandbox.add_cluster("fleet/blue", blue);
    sandbox
}

fn count(sandbox: &Sandbox) -> usize {
    sandbox.lines_of(RULE, &["fleet"]).len()
}

#[test]
fn copied_mount_fails_and_names_both_files() {
    let sandbox = fleet(&mounting("blue", DISK, ""));
    let lines = sandbox.lines_of(RULE, &["fleet"]);
    assert_eq!(lines.len(), 2, "{lines:?}");
    assert_eq!(
        lines[0],
        format!(
            "fleet/blue/cib.crm:8:130: warning[{RULE}] `fs` of `fleet/blue/cib.crm` and `fs` of `fleet/red/cib.crm` both mount \
             disk `{DISK}`: two clusters that write to it can corrupt its data"
        )
    );
    assert_eq!(sandbox.run(&["fleet"]).code, 1);
    assert_eq!(sandbox.run(&["fleet/blue"]).code, 0);
    assert_eq!(
        fleet(&mounting("blue", OTHER_DISK, ""))
            .run(&["fleet"])
            .code,
        0
    );
}

#[test]
fn compares_only_world_wide_ids() {
    for (red, blue, findings) in [
        (DISK, "/dev/mapper/36001405aaaa0001b", 2),
        (DISK, "/dev/disk/by-id/scsi-36001405AAAA0001B", 2),
        (DISK, &*format!("{DISK}-part1"), 2),
        (&*format!("{DISK}-part2"), &*format!("{DISK}-part1"), 0),
        ("/dev/sdb", "/dev/sdb", 0),
        ("/dev/mapper/mpatha", "/dev/mapper/mpatha", 0),
        ("/dev/vg/data", "/dev/vg/data", 0),
        (
            "/dev/disk/by-id/wwn-0xXXXX",
            "/dev/disk/by-id/wwn-0xXXXX",
            0,
        ),
    ] {
        let sandbox = fleet(&mounting("blue", blue, ""));
        sandbox.add_cluster("fleet/red", &mounting("red", red, ""));
        assert_eq!(count(&sandbox), findings, "{red} and {blue}");
    }
}

#[test]
fn ignores_stopped_read_only_and_ticketed_mounts() {
    const JOB: &str = "\nprimitive job systemd:job";
    for (rest, findings) in [
        ("meta target-role=Stopped", 0),
        ("\ngroup g fs meta target-role=Stopped", 0),
        ("\nproperty stop-all-resources=true", 0),
        (
            &*format!("{JOB} meta target-role=Stopped\ngroup g job fs"),
            0,
        ),
        (
            &*format!("{JOB} meta target-role=Stopped\ngroup g fs job"),
            2,
        ),
        ("options=noatime,ro", 0),
        ("options=\"errors=remount-ro\"", 2),
        ("\nrsc_ticket t site: fs", 0),
        ("\ngroup g fs\nrsc_ticket t site: g", 0),
        (
            &*format!("{JOB}\nrsc_ticket t site: job\norder o Mandatory: job fs"),
            0,
        ),
        (
            &*format!("{JOB}\nrsc_ticket t site: job\norder o Optional: job fs"),
            2,
        ),
        (&*format!("{JOB}\nrsc_ticket t site: job"), 2),
    ] {
        assert_eq!(
            count(&fleet(&mounting("blue", DISK, rest))),
            findings,
            "{rest}"
        );
    }
}

#[test]
fn ignores_addresses() {
    let address =
        "\nprimitive vip ocf:heartbeat:IPaddr2 params ip=192.0.2.130 op monitor interval=10s";
    let sandbox = fleet(&mounting("blue", OTHER_DISK, address));
    sandbox.add_cluster("fleet/red", &mounting("red", DISK, address));
    let result = sandbox.run(&["fleet"]);
    assert_eq!(result.code, 0, "{result:?}");
}

#[test]
fn tells_two_exports_from_two_clusters() {
    let without = |text: String, words: &[&str]| {
        let lines = text.split_inclusive('\n');
        let kept = lines.filter(|line| !words.iter().any(|word| line.contains(word)));
        kept.collect::<String>()
    };
    let [red, blue] = ["red", "blue"].map(|name| mounting(name, DISK, ""));
    for (other, conf, findings) in [
        (red.clone(), Some("red"), 0),
        (without(red.clone(), &["fence-"]), None, 0),
        (without(red, &["fence-", "node ", "property"]), None, 0),
        (without(blue, &["fence-", "property"]), None, 2),
    ] {
        let sandbox = Sandbox::new(&[]);
        sandbox.add_cluster("fleet/red", &mounting("red", DISK, ""));
        sandbox.write("fleet/other/cib.crm", &other);
        if let Some(name) = conf {
            sandbox.write("fleet/other/corosync.conf", corosync(name));
        }
        assert_eq!(count(&sandbox), findings, "{other}");
    }
}

#[test]
fn change_fails_only_for_a_newly_shared_disk() {
    let shared = mounting("blue", DISK, "");
    let stopped = mounting("blue", DISK, "meta target-role=Stopped");
    for (old, status) in [(&cib("blue"), 1), (&stopped, 1), (&shared, 0)] {
        let sandbox = fleet(&shared);
        sandbox.add_cluster("old/red", &mounting("red", DISK, ""));
        sandbox.add_cluster("old/blue", old);
        sandbox.write(
            "saved.json",
            sandbox
                .run(&["--format=json", "old"])
                .stdout
                .replace("old/", "fleet/"),
        );
        for arguments in [
            &["--baseline=old", "fleet"][..],
            &["--baseline=saved.json", "fleet"],
            &["diff", "--fail-on=regression", "old", "fleet"],
        ] {
            let result = sandbox.run(arguments);
            assert_eq!(
                (result.code, result.stdout.contains(RULE)),
                (status, status == 1),
                "{arguments:?}: {result:?}"
            );
        }
    }
}

#[test]
fn each_cluster_accepts_its_own_finding() {
    let sandbox = fleet(&mounting("blue", DISK, ""));
    let entry = format!("[[allow]]\nrule = '{RULE}'\nsubject = 'fs'\nreason = 'a replica'\n");
    sandbox.write("fleet/blue/cib-lint.toml", entry);
    let lines = sandbox.lines_of(RULE, &["fleet"]);
    assert!(
        matches!(&lines[..], [line] if line.starts_with("fleet/red/")),
        "{lines:?}"
    );
    assert!(
        sandbox
            .lines_of("allow-without-effect", &["fleet"])
            .is_empty()
    );
}
