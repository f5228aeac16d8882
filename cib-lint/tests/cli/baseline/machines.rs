//! Fencing that switches another machine reaches the headline, and the machine of another node fails both gates.

use cib_tests::text::Assertions as _;

use super::summary::{accept_as_printed, headline};
use super::verdicts::{CLUSTER, change, diff, review};
use crate::support::sandbox::Sandbox;

const RULE: &str = "machine-of-another-node";

fn swapped() -> String {
    let parked = CLUSTER.replace("ip=192.0.2.1 ", "ip=parked ");
    let half = parked.replace("ip=192.0.2.2 ", "ip=192.0.2.1 ");
    half.replace("ip=parked ", "ip=192.0.2.2 ")
}

/// Returns the exit statuses of `--baseline`, `diff --fail-on regression` and a plain `diff`.
pub(super) fn gates(sandbox: &Sandbox) -> [i32; 3] {
    [
        review(sandbox, "text"),
        diff(sandbox),
        sandbox.run(&["diff", "old", "new"]),
    ]
    .map(|ran| ran.code)
}

#[test]
fn other_machine_is_a_warning_and_a_disruption() {
    let custom = CLUSTER.replace("fence_redfish", "fence_company");
    for (old, from, to) in [
        (CLUSTER, "ip=192.0.2.1 ", "ip=192.0.2.9 "),
        (CLUSTER, "ip=192.0.2.1 ", "ip=192.0.2.1 ipport=8443 "),
        (&custom, "ip=192.0.2.1 ", "ip=192.0.2.9 "),
    ] {
        let sandbox = change(old, &old.replace(from, to));
        let text = headline(&sandbox);
        assert!(
            text.ends_with("a caution: `demo`: `a` is now fenced through another machine"),
            "{to}: {text}"
        );
        assert_eq!(gates(&sandbox), [0, 0, 1], "{to}");
    }
}

#[test]
fn swap_fails_until_its_entry_accepts_it() {
    let sandbox = change(CLUSTER, &swapped());
    assert_eq!(gates(&sandbox), [1, 1, 1]);
    assert_eq!(
        headline(&sandbox),
        "failed: `demo`: `a` is now fenced through BMC `192.0.2.2`, which was the machine of `b`; \
         `b` also gets another node's machine"
    );
    let report = diff(&sandbox).stdout;
    report.assert_has(RULE);
    report.assert_has("[[allow]]");

    assert_eq!(accept_as_printed(&sandbox), 0);
    assert_eq!(gates(&sandbox), [0, 0, 0]);
    assert_eq!(
        headline(&sandbox),
        "passed with a caution: `demo`: `a` and `b` are now fenced through other machines"
    );
    // The entry is needed only during the review.
    sandbox
        .run(&["new"])
        .assert_stdout_lacks("allow-without-effect");
}

#[test]
fn entry_accepts_no_other_swap() {
    let sandbox = change(CLUSTER, &swapped());
    let entry = format!("[[allow]]\nrule = '{RULE}'\nsubject = 'c'\nreason = 'recabled'\n");
    sandbox.write("cib-lint.toml", entry);
    assert_eq!(gates(&sandbox), [1, 1, 1]);
}

#[test]
fn outage_does_not_hide_another_machine() {
    let pinned = format!("{CLUSTER}colocation together inf: job vip\n");
    let new = pinned
        .replace("ip=192.0.2.1 ", "ip=192.0.2.9 ")
        .replace("2.10", "2.10 meta target-role=Stopped");
    assert_eq!(
        headline(&change(&pinned, &new)),
        "failed: `demo`: takes down `job`; `a` is now fenced through another machine"
    );
}

#[test]
fn correcting_a_reported_target_is_no_regression() {
    let shared = CLUSTER.replace("ip=192.0.2.2 ", "ip=192.0.2.1 ");
    let sandbox = change(&shared, CLUSTER);
    assert_eq!(gates(&sandbox), [0, 0, 1]);
    assert_eq!(
        headline(&sandbox),
        "passed: `demo`: `b` is now fenced through another machine; solves 1 finding"
    );
}

#[test]
fn other_changes_of_a_device_pass_all_gates() {
    let second_level = "primitive pdu stonith:fence_apc params ip=pdu username=f password_script=/etc/pw \
        pcmk_host_map=a:1 op monitor interval=60\nlocation ban-pdu pdu -inf: a\nfencing_topology a: fence-a pdu\n";
    for new in [
        CLUSTER.replace("/etc/pw", "/etc/new"),
        CLUSTER.replace("username=f", "username=g"),
        CLUSTER.replace("username=f", "username=f pcmk_reboot_timeout=120s"),
        CLUSTER.replace("fence-a", "power-a"),
        format!("{CLUSTER}{second_level}"),
    ] {
        let sandbox = change(CLUSTER, &new);
        assert_eq!(gates(&sandbox), [0, 0, 0], "{new}");
        assert_eq!(headline(&sandbox), "passed: no services are affected");
    }
}

#[test]
fn further_disk_is_no_other_machine() {
    let with_disks = |disks: &str| {
        format!(
            "{CLUSTER}primitive sbd stonith:fence_sbd params devices={disks} pcmk_host_list=a op monitor interval=60\n"
        )
    };
    let old = with_disks("/dev/disk/by-id/one");
    for (disks, is_other) in [
        ("/dev/disk/by-id/one,/dev/disk/by-id/two", false),
        ("/dev/disk/by-id/two", true),
    ] {
        let text = headline(&change(&old, &with_disks(disks)));
        assert_eq!(
            text.contains("`a` is now fenced through another disk"),
            is_other,
            "{text}"
        );
    }
}

#[test]
fn unfencing_and_a_stopped_device_are_disruptions() {
    let disks = format!(
        "{CLUSTER}primitive scsi stonith:fence_scsi params devices=/dev/disk/by-id/one pcmk_host_list=\"a b c\" \
         meta provides=unfencing op monitor interval=60\n"
    );
    let spare = format!("{CLUSTER}primitive dump stonith:fence_kdump params pcmk_host_list=a\n");
    for (old, new) in [
        (
            &disks,
            disks.replace("pcmk_host_list=\"", "power_timeout=40 pcmk_host_list=\""),
        ),
        (&spare, CLUSTER.to_owned()),
    ] {
        let ran = change(old, &new).run(&["diff", "--fail-on=disruption", "old", "new"]);
        assert_eq!(ran.code, 1, "{ran:?}");
    }
}
