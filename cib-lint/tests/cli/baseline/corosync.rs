//! A change of `corosync.conf` that a reload cannot apply reaches the headline, and is a disruption.

use cib_tests::text::Assertions as _;

use super::machines::gates;
use super::summary::headline;
use super::verdicts::{CLUSTER, COROSYNC, change, review};
use crate::support::sandbox::Sandbox;

fn edit(cluster: &str, old: &str, new: &str) -> Sandbox {
    assert_ne!(old, new);
    let sandbox = change(cluster, cluster);
    sandbox.write("old/corosync.conf", old);
    sandbox.write("new/corosync.conf", new);
    sandbox
}

fn with(section: &str, settings: &str) -> String {
    COROSYNC.replace(
        &format!("{section} {{\n"),
        &format!("{section} {{\n {settings}\n"),
    )
}

#[test]
#[ignore = "slow: many combinations"]
fn setting_that_needs_a_stop_or_restart_is_a_warning_and_a_disruption() {
    let stop = (
        "stop of the whole cluster",
        "on all nodes while the whole cluster is stopped",
    );
    let restart = (
        "restart of the whole cluster",
        "restart the whole cluster, which stops all services",
    );
    let in_turn = (
        "restart of the cluster software on each node",
        "on one node after another",
    );
    for (new, setting, (need, steps)) in [
        (
            COROSYNC.replace("aes256", "aes128"),
            "totem.crypto_cipher",
            stop,
        ),
        (
            with("totem", "keyfile: /etc/corosync/new"),
            "totem.keyfile",
            stop,
        ),
        (
            with("totem", "interface {\n linknumber: 0\n mcastport: 5500\n }"),
            "totem.interface.mcastport",
            stop,
        ),
        (
            COROSYNC.replace("100.3", "100.9"),
            "nodelist.node.ring0_addr",
            stop,
        ),
        (
            with("quorum", "wait_for_all: 1"),
            "quorum.wait_for_all",
            restart,
        ),
        (
            format!("{COROSYNC}system {{\n sched_rr: no\n}}\n"),
            "system.sched_rr",
            in_turn,
        ),
    ] {
        let sandbox = edit(CLUSTER, COROSYNC, &new);
        assert_eq!(
            headline(&sandbox),
            format!("passed with a caution: `demo`: changing `{setting}` needs a {need}")
        );
        assert!(
            review(&sandbox, "markdown").stdout.contains(steps),
            "{setting}"
        );
        assert_eq!(gates(&sandbox), [0, 0, 1], "{setting}");
        let report = sandbox
            .run(&["diff", "--format=markdown", "old", "new"])
            .stdout;
        report.assert_has(steps);
        report.assert_lacks("no resource starts");
    }
}

#[test]
fn comments_order_defaults_and_what_a_reload_applies_are_silent() {
    let (rest, quorum) = COROSYNC.split_at(COROSYNC.find("quorum {").unwrap());
    let node = " node {\n name: d\n nodeid: 4\n ring0_addr: 198.51.100.4\n }\n}\nquorum";
    let second_link = (1..=3).fold(
        with("totem", "interface {\n linknumber: 1\n mcastport: 5500\n }"),
        |conf, id| {
            conf.replace(
                &format!("100.{id}\n"),
                &format!("100.{id}\n ring1_addr: 203.0.113.{id}\n"),
            )
        },
    );
    for other in [
        format!("# The votes come first.\n{quorum}{rest}"),
        with("totem", "token: 5000"),
        with(
            "totem",
            "transport: knet\n ip_version: ipv6-4\n interface {\n linknumber: 0\n mcastport: 5405\n }",
        ),
        COROSYNC.replace("crypto_cipher: aes256\n crypto_hash: sha256", "secauth: on"),
        with("quorum", "wait_for_all: 0\n last_man_standing: 0"),
        with("quorum", "two_node: 1"),
        COROSYNC.replace("}\nquorum", node),
        format!("{COROSYNC}system {{\n sched_rr: yes\n}}\n"),
        second_link,
    ] {
        for (old, new) in [(COROSYNC, &*other), (&other, COROSYNC)] {
            let ran = edit(CLUSTER, old, new).run(&["diff", "--fail-on=disruption", "old", "new"]);
            assert!(
                ran.code == 0 && !ran.stdout.contains("Warning"),
                "{new}: {ran:?}"
            );
        }
    }
}

#[test]
fn quorum_device_needs_a_restart_only_with_diskless_sbd() {
    let device = with(
        "quorum",
        "device {\n model: net\n net {\n host: arbiter\n algorithm: lms\n }\n }",
    );
    let diskless = CLUSTER.replace(
        "cluster-name",
        "have-watchdog=true stonith-watchdog-timeout=10 cluster-name",
    );
    for (cluster, code) in [(CLUSTER, 0), (&diskless, 1)] {
        let ran = edit(cluster, COROSYNC, &device).run(&[
            "diff",
            "--format=markdown",
            "--fail-on=disruption",
            "old",
            "new",
        ]);
        assert_eq!(
            (ran.code, ran.stdout.contains("can reset every node")),
            (code, code == 1),
            "{ran:?}"
        );
    }
}

#[test]
fn network_of_an_interface_counts_only_without_a_nodelist() {
    let listed = with(
        "totem",
        "interface {\n ringnumber: 0\n bindnetaddr: 198.51.100.0\n }",
    );
    let unlisted = format!(
        "{}quorum {{\n provider: corosync_votequorum\n expected_votes: 3\n}}\n",
        &listed[..listed.find("nodelist").unwrap()]
    );
    for (old, needs_stop) in [(listed, false), (unlisted, true)] {
        let new = old.replace("198.51.100.0", "203.0.113.0");
        let ran = edit(CLUSTER, &old, &new).run(&["diff", "--format=markdown", "old", "new"]);
        assert_eq!(
            ran.stdout.contains("needs a stop of the whole cluster"),
            needs_stop,
            "{ran:?}"
        );
    }
}
