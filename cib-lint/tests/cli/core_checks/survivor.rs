//! The survivor of a failure needs its votes, and must stay alive.

use cib_tests::text::Assertions as _;

use crate::support::small_cluster::{checks, files, nodes, reports, verdicts, with_bmcs};

const DEVICE: &str =
    "device {\nmodel: net\nvotes: 1\nnet {\nhost: 192.0.2.9\nalgorithm: ffsplit\n}\n}";
const WATCHDOG: &str = "have-watchdog=true stonith-watchdog-timeout=10s";

#[test]
fn daemon_that_does_not_start_gives_no_vote() {
    let cib = with_bmcs(2, "");
    assert_eq!(checks(&files(&cib, 2, DEVICE)), ["passed"; 4]);
    for (right, wrong) in [
        ("votes: 1", ""),
        ("votes: 1", "votes: 2"),
        ("ffsplit", "fsplit"),
        ("192.0.2.9", "192.0.2.9:5403"),
        ("device {", "two_node: 1\ndevice {"),
    ] {
        let sandbox = files(&cib, 2, &DEVICE.replace(right, wrong));
        assert_eq!(verdicts(&sandbox), ["broken"; 2], "{wrong}");
        assert_eq!(
            checks(&sandbox),
            ["failed", "passed", "passed", "failed"],
            "{wrong}"
        );
    }
}

#[test]
fn sbd_without_disk_resets_the_survivor() {
    let sandbox = files(&with_bmcs(2, "have-watchdog=true"), 2, "two_node: 1");
    assert_eq!(verdicts(&sandbox), ["unknown"; 2]);
    assert_eq!(checks(&sandbox)[3], "not-checked");
    assert!(reports(&sandbox, "fence-race"));

    sandbox.write("sbd", "SBD_WATCHDOG_TIMEOUT=5\n");
    assert_eq!(verdicts(&sandbox), ["broken"; 2]);
    // A reload would add the quorum device while sbd still has its short timeout.
    let text = sandbox
        .run(&["--format=json", "cib.crm", "corosync.conf", "sbd"])
        .stdout;
    text.assert_has("or more on every node); then copy corosync.conf to all nodes, and restart");

    sandbox.write("sbd", "SBD_DEVICE=/dev/mapper/sbd\n");
    assert_eq!(verdicts(&sandbox), ["fenceable"; 2]);
}

#[test]
fn sbd_does_not_ignore_lost_quorum() {
    let cib = nodes(2, &format!("{WATCHDOG} no-quorum-policy=ignore"));
    assert_eq!(
        verdicts(&files(&cib, 2, "auto_tie_breaker: 1")),
        ["broken", "fenceable"]
    );
}

#[test]
fn assumed_quorum_device_is_not_stated_as_a_fact() {
    let states_device = |cib: &str, paths: &[&str]| {
        let arguments = [&["--format=text"], paths].concat();
        let text = files(cib, 2, DEVICE).run(&arguments).stdout;
        text.contains("the quorum device decides")
    };
    assert!(states_device(
        &with_bmcs(2, ""),
        &["cib.crm", "corosync.conf"]
    ));
    assert!(!states_device(&nodes(2, WATCHDOG), &["cib.crm"]));
}

#[test]
fn repeated_watchdog_timeout_fences_no_node() {
    let cib = nodes(3, WATCHDOG);
    assert_eq!(verdicts(&files(&cib, 3, "")), ["fenceable"; 3]);
    let twice = cib + "property more: stonith-watchdog-timeout=20s\n";
    assert_eq!(verdicts(&files(&twice, 3, "")), ["broken"; 3]);
}

#[test]
fn equal_priorities_leave_a_race() {
    let services = "primitive a ocf:pacemaker:Stateful\nprimitive b ocf:pacemaker:Stateful\nrsc_defaults priority=1\n";
    for (layout, has_race) in [
        ("", true),
        ("group g a b\nclone c g", true),
        ("group g a b meta target-role=Stopped", true),
        ("group g a b", false),
        ("clone c a meta promotable=true\nclone d b", false),
    ] {
        for mode in ["false", "true"] {
            let base = with_bmcs(
                2,
                &format!("priority-fencing-delay=15s maintenance-mode={mode}"),
            );
            let sandbox = files(&format!("{base}{services}{layout}\n"), 2, "two_node: 1");
            assert_eq!(reports(&sandbox, "fence-race"), has_race, "{layout} {mode}");
        }
    }
}

#[test]
fn watchdog_must_outlast_the_quorum_device() {
    let cib = nodes(2, WATCHDOG);
    assert_eq!(verdicts(&files(&cib, 2, DEVICE)), ["broken"; 2]);
    let quick = DEVICE.replace("votes: 1", "votes: 1\ntimeout: 2000\nsync_timeout: 4000");
    assert_eq!(verdicts(&files(&cib, 2, &quick)), ["fenceable"; 2]);
}

#[test]
fn what_corosync_may_refuse_is_not_checked() {
    for quorum in [
        "two_node: ******",
        "two_node: 1\n}\ntotem {\ntoken: ******",
        "two_node: 1\n}\ntotem {\ntransport: udpu\nsecauth: on",
    ] {
        let results = checks(&files(&with_bmcs(2, ""), 2, quorum));
        assert_eq!(
            results,
            ["passed", "passed", "passed", "not-checked"],
            "{quorum}"
        );
    }
}

#[test]
fn stray_word_does_not_make_a_template() {
    for (line, result) in [
        ("TODO", "failed"),
        ("@QUORUM@", "not-checked"),
        ("NODES", "not-checked"),
    ] {
        assert_eq!(
            checks(&files(&with_bmcs(3, ""), 3, line))[3],
            result,
            "{line}"
        );
    }
}
