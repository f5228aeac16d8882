//! Both gates tell a known mistake from a further, different or worse one, without reading its message.

use serde_json::Value;

use super::reword_messages;
use super::verdicts::{CLUSTER, change};
use crate::support::sandbox::Sandbox;

const NOW: &str = "--now=2027-01-05T12:00:00Z";

/// Returns the exit status of `diff`, of the old files as a baseline, and of their report with other messages.
fn gates(sandbox: &Sandbox) -> [i32; 3] {
    let old = sandbox.run(&[NOW, "old", "--output=json:old.json"]);
    assert_eq!(old.code, 1, "{old:?}");
    reword_messages(sandbox, "old.json");
    [
        &["diff", "--fail-on=regression", "old"][..],
        &["--baseline=old"],
        &["--baseline=old.json"],
    ]
    .map(|command| sandbox.run(&[command, &["new", NOW]].concat()).code)
}

/// Adds lines to the cluster, with another text for `@` on each side.
fn edit(lines: &str, old: &str, new: &str) -> Sandbox {
    let [old, new] = [old, new].map(|text| format!("{CLUSTER}{}\n", lines.replace('@', text)));
    change(&old, &new)
}

const ADDRESS: &str =
    "primitive ip2 IPaddr2 params ip=192.0.2.99 @ op monitor interval=10s timeout=20s";
const SERVICE: &str = "primitive app systemd:app @ op monitor interval=60s timeout=100s";

#[test]
#[ignore = "slow: many combinations"]
fn worse_mistake_fails_and_milder_one_passes() {
    for (lines, milder, worse) in [
        (SERVICE, "params b=1", "params a=1 b=1"),
        (SERVICE, "params a=1", "params a=1 b=1"),
        (
            "primitive app systemd:app meta @ op monitor interval=60s\nclone apps app",
            "interleave=true",
            "interleave=true clone-max=2",
        ),
        (
            "primitive fs Filesystem params fstype=xfs @ op monitor interval=20s",
            "directory=/srv",
            "",
        ),
        (
            "primitive xvm stonith:fence_xvm params pcmk_host_list=a pcmk_delay_base=60 pcmk_reboot_timeout=@",
            "40",
            "20",
        ),
        (
            "primitive ipmi stonith:fence_ipmilan params pcmk_host_list=a pcmk_reboot_timeout=30 power_wait=@",
            "40",
            "80",
        ),
        (
            "property night: rule date lt @ stonith-enabled=false",
            "2027-01-06",
            "2027-02-06",
        ),
    ] {
        assert_eq!(gates(&edit(lines, milder, worse)), [1; 3], "{lines}");
        assert_eq!(gates(&edit(lines, worse, milder)), [0; 3], "{lines}");
    }
}

#[test]
fn different_mistake_on_the_same_object_fails() {
    for (lines, old, new) in [
        (ADDRESS, "cidr_netmsk=24", "cidr_netmask=24 nics=eth0"),
        (
            SERVICE,
            "meta migration-threshold=many",
            "meta resource-stickiness=many",
        ),
        (
            "property night: rule date @ 2027-01-06 stonith-enabled=false",
            "lt",
            "gt",
        ),
        (
            "primitive db pgsql params rep_mode=sync @ op monitor interval=30s",
            "master_ip=192.0.2.9",
            "node_list=a",
        ),
    ] {
        assert_eq!(gates(&edit(lines, old, new)), [1; 3], "{lines}");
    }
}

#[test]
fn same_mistake_in_other_circumstances_passes() {
    for (lines, old, new) in [
        (
            "property migration-threshold=3\nrsc_defaults migration-threshold=@",
            "5",
            "3",
        ),
        ("property stonith-enabled=@", "no", "false"),
        (
            "primitive app systemd:app op monitor interval=@ timout=5",
            "10s",
            "20s",
        ),
    ] {
        assert_eq!(gates(&edit(lines, old, new)), [0; 3], "{lines}");
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn recurring_window_may_only_shrink() {
    let rule = "property night: rule date spec @ stonith-enabled=false";
    for longer in ["weekdays=7 hours=1-5", "weekdays=6-7 hours=1-2"] {
        let shorter = "weekdays=7 hours=1-2";
        assert_eq!(gates(&edit(rule, longer, shorter)), [0; 3], "{longer}");
        // A report does not save recurring windows.
        assert_eq!(gates(&edit(rule, shorter, longer)), [1, 1, 0], "{longer}");
    }
}

#[test]
fn values_are_compared_across_syntaxes() {
    let sandbox = Sandbox::new(&[]);
    sandbox.write(
        "old.crm",
        "primitive app systemd:app op stop timeout=24h op monitor interval=60s\n",
    );
    for (timeout, status) in [("1440min", 0), ("48h", 1)] {
        sandbox.write(
            "new.sh",
            format!("pcs resource create app systemd:app op stop timeout={timeout}\n"),
        );
        let ran = sandbox.run(&["--select=stop-timeout-long", "--baseline=old.crm", "new.sh"]);
        assert_eq!(ran.code, status, "{ran:?}");
    }
}

#[test]
fn mistake_on_a_second_host_is_new() {
    let sandbox = edit(
        "primitive fs Filesystem params device=/dev/vg/srv directory=/srv fstype=xfs",
        "",
        "",
    );
    for host in ["old/a", "new/a", "new/b"] {
        sandbox.write(
            &format!("{host}/etc/fstab"),
            "/dev/vg/srv /srv xfs defaults 0 0\n",
        );
    }
    assert_eq!(gates(&sandbox), [1; 3]);
    let ran = sandbox.run(&["--baseline=old", "new"]);
    assert!(
        ran.stdout.contains("`a`") && ran.stdout.contains("`b`") && ran.stdout.lines().count() == 1,
        "{ran:?}"
    );
    assert_eq!(sandbox.run(&["--baseline=new", "old"]).code, 0);
}

#[test]
fn reworded_report_without_values_shows_a_further_fault() {
    let lines = "primitive app systemd:app meta @ op monitor interval=60s\nclone apps app";
    let sandbox = edit(lines, "interleave=true", "interleave=true clone-max=2");
    let mut report: Value =
        serde_json::from_str(&sandbox.run(&["--format=json", "old"]).stdout).unwrap();
    for finding in report["findings"].as_array_mut().unwrap() {
        finding.as_object_mut().unwrap().remove("mistake");
        finding["message"] = format!("in other words, {}", finding["message"]).into();
    }
    sandbox.write("old.json", report.to_string());
    let statuses = ["old", "new"].map(|side| sandbox.run(&["--baseline=old.json", side]).code);
    assert_eq!(statuses, [0, 1]);
}

#[test]
fn both_gates_mention_a_standby() {
    // Without stickiness, `diff` would fail for a failback.
    let old = format!("{CLUSTER}rsc_defaults resource-stickiness=100\n");
    let sandbox = change(
        &old,
        &old.replace("node 3: c", "node 3: c attributes standby=on"),
    );
    for (command, status) in [
        (&["--baseline"][..], 1),
        (&["diff", "--fail-on=regression"], 0),
    ] {
        let ran = sandbox.run(&[command, &["old", "new"]].concat());
        assert_eq!(ran.code, status, "{ran:?}");
        ran.assert_stdout_has("[node-in-standby]");
    }
}
