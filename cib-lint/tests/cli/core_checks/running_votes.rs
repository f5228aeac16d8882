//! The worst votes decide: those of the running corosync, and of each copy of `corosync.conf`.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

pub(super) const TWO_NODE: &str = "two_node: 1";
const DEVICE: &str = "device {\nmodel: net\nvotes: 1\nnet {\nhost: 192.0.2.9\n}\n}";
pub(super) const PAIR: &str = "1 1 n1 (local)\n2 1 n2";

fn cib() -> String {
    crate::support::running_cib::running(
        "primitive vip Dummy op monitor interval=10s\n",
        &[("n1", "vip"), ("n2", "sbd")],
    )
}

fn corosync_conf(quorum: &str) -> String {
    let [n1, n2] = [1, 2]
        .map(|id| format!("node {{\nring0_addr: 192.0.2.{id}\nname: n{id}\nnodeid: {id}\n}}\n"));
    format!(
        "totem {{\nversion: 2\n}}\nnodelist {{\n{n1}{n2}}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\n"
    )
}

/// Returns a script that prints what `corosync-quorumtool -s` does.
pub(super) fn votes(expected: u8, flags: &str, members: &str) -> String {
    format!("echo 'Quorum information\nHighest expected: {expected}\nFlags: {flags}\n{members}'")
}

/// A node whose corosync tools run this script.
pub(super) fn node(quorum: &str, tools: &str) -> Sandbox {
    let sandbox = Sandbox::new(&[
        ("live.txt", cib().as_bytes()),
        ("corosync.conf", corosync_conf(quorum).as_bytes()),
    ]);
    for (name, script) in [
        ("cibadmin", "cat live.txt"),
        ("corosync-quorumtool", tools),
        ("corosync-cmapctl", tools),
        ("stonith_admin", "exit 1"),
    ] {
        sandbox.write(name, format!("#!/bin/sh\n{script}\n"));
        fs::set_permissions(sandbox.path(name), fs::Permissions::from_mode(0o755)).unwrap();
    }
    sandbox
}

pub(super) fn run_live(sandbox: &Sandbox, args: &[&str], variables: &[(&str, &str)]) -> RunOutput {
    // `status --live` and `show --live` take no files, so they know only the running votes.
    let files: &[&str] = if matches!(args.first(), Some(&("status" | "show"))) {
        &[]
    } else {
        &["corosync.conf"]
    };
    run_with_tools(sandbox, &[args, &["--live"], files].concat(), variables)
}

pub(super) fn run_with_tools(
    sandbox: &Sandbox,
    args: &[&str],
    variables: &[(&str, &str)],
) -> RunOutput {
    let mut command = sandbox.command(args);
    let path = format!("{}:/bin:/usr/bin", sandbox.0.path().display());
    command.env("PATH", path).envs(variables.iter().copied());
    command.output().unwrap().into()
}

#[test]
fn every_command_uses_the_running_votes() {
    let loaded = node(TWO_NODE, &votes(2, "2Node Quorate WaitForAll", PAIR));
    let unloaded = node(TWO_NODE, &votes(2, "Quorate", PAIR));
    for (command, words) in [
        (&[][..], "`two_node` is on in the file but off at runtime"),
        (&["fencing"], "2 of 2 nodes CANNOT BE FENCED"),
        (&["drill"], "Result: an outage"),
        (&["status"], "the cluster loses quorum"),
    ] {
        let output = run_live(&loaded, command, &[]).stdout;
        output.assert_lacks(words);
        let output = run_live(&unloaded, command, &[]).stdout;
        output.assert_has(words);
    }
}

#[test]
fn file_decides_if_it_is_worse() {
    let sandbox = node("", &votes(2, "2Node Quorate WaitForAll", PAIR));
    assert_eq!(run_live(&sandbox, &["fencing"], &[]).code, 1);
    let report = run_live(&sandbox, &["--format", "json"], &[]).stdout;
    report.assert_has("correct the votes in corosync.conf before loading it");
}

#[test]
fn third_node_is_not_loaded_with_two_node() {
    let third = "nodelist {\nnode {\nring0_addr: 192.0.2.3\nname: n3\nnodeid: 3\n}";
    for (quorum, must_wait) in [(TWO_NODE, true), ("", false)] {
        let sandbox = node(quorum, &votes(2, "2Node Quorate WaitForAll", PAIR));
        sandbox.write(
            "corosync.conf",
            corosync_conf(quorum).replace("nodelist {", third),
        );
        let report = run_live(&sandbox, &["--format", "json"], &[]).stdout;
        report.assert_has("corosync-not-reloaded");
        assert_eq!(report.contains("before loading it"), must_wait, "{report}");
    }
}

#[test]
fn device_counts_only_where_it_votes() {
    let members = "1 1 A,V,NMW n1 (local)\n2 1 NR n2\n0 1 Qdevice";
    let tools = votes(3, "Quorate Qdevice", members);
    // With this file, the device would not start again.
    let unnamed = run_live(&node(DEVICE, &tools), &["fencing"], &[]).stdout;
    unnamed.assert_has("2 of 2 nodes CANNOT");

    let sandbox = node(
        &format!("{DEVICE}\n}}\ntotem {{\ncluster_name: lab"),
        &tools,
    );
    let output = run_live(&sandbox, &["fencing"], &[]).stdout;
    output.assert_has("n1    CANNOT BE FENCED");
    output.assert_has("n2    sbd");
}

#[test]
fn node_that_corosync_does_not_expect_has_no_vote() {
    for (expected, words) in [(1, "n2    sbd"), (2, "n2    CANNOT BE FENCED")] {
        let sandbox = node("", &votes(expected, "", "1 1 n1 (local)"));
        // Without a named file, that of this machine would be read.
        sandbox.write("sbd", "SBD_DEVICE=/dev/disk/by-id/sbd\n");
        let output = run_with_tools(&sandbox, &["fencing", "--live", "sbd"], &[]).stdout;
        output.assert_has(words);
    }
}

#[test]
fn answer_without_quorum_is_read() {
    let script = format!("{}; exit 2", votes(2, "", "1 1 n1 (local)"));
    let output = run_live(&node(TWO_NODE, &script), &[], &[]).stdout;
    output.assert_has("corosync-not-reloaded");
}

#[test]
fn unreachable_corosync_is_one_stated_assumption() {
    let sandbox = node(TWO_NODE, "echo 'Error CS_ERR_ACCESS' >&2; exit 1");
    for command in [&[][..], &["fencing"], &["drill"]] {
        let result = run_live(&sandbox, command, &[]);
        let assumptions = result
            .stderr
            .matches("assumed: the running corosync has loaded");
        assert_eq!(assumptions.count(), 1, "{command:?}: {}", result.stderr);
    }
    assert_eq!(run_live(&sandbox, &["fencing"], &[]).code, 0);
}

#[test]
fn corosync_is_not_asked_about_another_cib() {
    let sandbox = node(TWO_NODE, &votes(2, "Quorate", PAIR));
    let result = run_live(&sandbox, &["fencing"], &[("CIB_file", "live.txt")]);
    assert_eq!(result.code, 0, "{}", result.stdout);
}

#[test]
fn worst_copy_decides_in_any_order() {
    let sandbox = Sandbox::new(&[
        ("cib.xml", cib().as_bytes()),
        ("n1/corosync.conf", corosync_conf(TWO_NODE).as_bytes()),
        ("n2/corosync.conf", corosync_conf("").as_bytes()),
    ]);
    for copies in [
        ["n1/corosync.conf", "n2/corosync.conf"],
        ["n2/corosync.conf", "n1/corosync.conf"],
    ] {
        for (command, words) in [
            ("fencing", "2 of 2 nodes CANNOT BE FENCED"),
            ("drill", "Result: an outage"),
        ] {
            let output = sandbox
                .run(&[&[command, "cib.xml"][..], &copies].concat())
                .stdout;
            output.assert_has(words);
        }
    }
}

#[test]
fn undoing_an_unloaded_edit_needs_no_restart() {
    let help = |flags| {
        let sandbox = node("auto_tie_breaker: 1", &votes(2, flags, PAIR));
        run_live(
            &sandbox,
            &["--format", "json", "--select", "area:quorum"],
            &[],
        )
        .stdout
    };
    help("Quorate AutoTieBreaker").assert_has("restart the whole cluster");
    help("2Node Quorate WaitForAll").assert_lacks("restart the whole cluster");
}

#[test]
fn pass_says_that_only_this_node_was_asked() {
    let sandbox = node(TWO_NODE, &votes(2, "2Node Quorate WaitForAll", PAIR));
    let report = run_live(&sandbox, &["--format", "json"], &[]).stdout;
    report.assert_has("assumes that the other nodes have loaded the same");
}

#[test]
fn unloaded_device_needs_a_restart_with_diskless_sbd() {
    let sandbox = node(DEVICE, &votes(2, "2Node Quorate WaitForAll", PAIR));
    for (settings, is_reloaded) in [
        ("SBD_DEVICE=/dev/sdb", true),
        ("SBD_WATCHDOG_TIMEOUT=35", false),
    ] {
        sandbox.write("sbd", settings);
        let report = run_live(&sandbox, &["--format=json", "sbd"], &[]).stdout;
        assert_eq!(report.contains("corosync-cfgtool"), is_reloaded, "{report}");
    }
}

#[test]
fn lone_node_is_told_about_wait_for_all() {
    const CANCEL: &str = "quorum.cancel_wait_for_all u8 1` on `n1` only";
    let alone = |options| {
        crate::support::running_cib::running(options, &[("n1", "")])
            .replace(r#"have-quorum="1""#, r#"have-quorum="0""#)
    };
    for (flags, options, is_advised, is_fenced) in [
        ("2Node WaitForAll", "", true, true),
        (
            "2Node WaitForAll",
            "property stonith-enabled=false",
            true,
            false,
        ),
        (
            "2Node WaitForAll",
            "property startup-fencing=false",
            true,
            false,
        ),
        (
            "2Node WaitForAll",
            "primitive xvm stonith:fence_xvm params pcmk_host_list=n1,n2\ndelete sbd\nproperty have-watchdog=true stonith-watchdog-timeout=10",
            true,
            false,
        ),
        ("WaitForAll", "", false, false),
    ] {
        let sandbox = node(TWO_NODE, &votes(2, flags, "1 1 n1 (local)"));
        sandbox.write("live.txt", alone(options));
        for command in ["check", "status"] {
            let report = run_live(&sandbox, &[command, "--format=json"], &[]).stdout;
            assert_eq!(report.contains(CANCEL), is_advised, "{report}");
            assert_eq!(
                report.contains("Pacemaker then fences `n2`"),
                is_fenced,
                "{report}"
            );
            assert!(
                !is_fenced || report.contains("cannot start), run `stonith_admin --confirm n2`"),
                "{report}"
            );
            assert!(
                !report.contains("\"corosync-cmapctl"),
                "it is a command: {report}"
            );
        }
        let report = run_live(&sandbox, &["fencing"], &[]);
        report.assert_stderr_has("has no quorum");
        report.assert_stdout_lacks("Passed");
    }
}

#[test]
fn node_without_quorum_first_doubts_that_its_peer_is_off() {
    const WARNING: &str =
        "`n2` may still be running the services: first check its console and the network";
    const OFFLINE: &str = r#"<node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="down"/>"#;
    let unseen = crate::support::running_cib::running("primitive vip Dummy\n", &[("n1", "")]);
    let offline = unseen.replace("</status>", &format!("{OFFLINE}</status>"));
    let lost = offline.replace(r#"expected="down""#, r#"expected="member""#);

    for (quorum, flags) in [(TWO_NODE, "2Node WaitForAll"), (DEVICE, "Qdevice")] {
        let sandbox = node(quorum, &votes(2, flags, "1 1 n1 (local)"));
        let json = |command| -> serde_json::Value {
            serde_json::from_str(&run_live(&sandbox, &[command, "--format=json"], &[]).stdout)
                .unwrap()
        };
        for cib in [&unseen, &offline, &lost] {
            sandbox.write(
                "live.txt",
                cib.replace(r#"have-quorum="1""#, r#"have-quorum="0""#),
            );
            let lint = json("check");
            let mut findings = lint["findings"].as_array().unwrap().clone();
            findings.retain(|it| {
                ["quorum-lost", "node-unclean", "node-offline"]
                    .contains(&it["rule"].as_str().unwrap())
            });
            assert_eq!(findings.len(), 2, "{lint}");
            for help in findings.iter().map(|it| it["help"].as_str().unwrap()) {
                help.assert_starts(WARNING);
                let is_harmful =
                    |step: &&str| step.contains("cancel_wait") || step.contains("--confirm");
                let mut harmful = help.split("; ").filter(is_harmful);
                assert!(
                    harmful.all(|step| step.starts_with("only if you find `n2` off")),
                    "{help}"
                );
            }

            json("status").to_string().assert_has(WARNING);
            let status = run_live(&sandbox, &["status"], &[]).stdout;
            status.assert_starts("The only service is not running on n1: ");
            status.assert_has("NOT HERE");
            status.assert_lacks("DOWN");

            // With quorum, no other partition can serve.
            sandbox.write("live.txt", cib);
            for command in ["check", "status"] {
                json(command)
                    .to_string()
                    .assert_lacks("may still be running");
            }
        }
    }
}

#[test]
fn lone_node_confirms_a_peer_without_fencing() {
    const LEVEL: &str =
        "primitive xvm stonith:fence_xvm params pcmk_host_list=n1\nfencing_topology n2: xvm\n";
    let sandbox = node(TWO_NODE, &votes(2, "2Node WaitForAll", "1 1 n1 (local)"));
    for (options, is_confirmed) in [
        ("", true),
        ("property stonith-enabled=false", false),
        ("property startup-fencing=false", false),
    ] {
        let cib = crate::support::running_cib::running(&format!("{LEVEL}{options}"), &[("n1", "")]);
        sandbox.write(
            "live.txt",
            cib.replace(r#"have-quorum="1""#, r#"have-quorum="0""#),
        );
        for command in ["check", "status"] {
            let report = run_live(&sandbox, &[command, "--format=json"], &[]).stdout;
            report.assert_has("cancel_wait_for_all");
            assert_eq!(
                report.contains("then run `stonith_admin --confirm n2`"),
                is_confirmed,
                "{report}"
            );
        }
    }
}

#[test]
fn saved_start_failure_qualifies_the_passed_lines() {
    const DEVICE: &str = "primitive xvm stonith:fence_xvm params pcmk_host_list=n1,n2\n";
    for (state, lines) in [("xvm!", 2), ("xvm", 0)] {
        let cib = crate::support::running_cib::running(DEVICE, &[("n1", state), ("n2", "sbd")]);
        let log = Sandbox::new(&[("cib.xml", cib.as_bytes())])
            .run(&["cib.xml"])
            .stderr;
        assert_eq!(
            log.matches("the failed start of `xvm` is repaired").count(),
            lines,
            "{log}"
        );
    }
}

#[test]
fn failed_start_without_fallback_is_not_checked() {
    const SPARE: &str = "primitive spare stonith:fence_xvm params pcmk_host_list=n1,n2\n";
    let sandbox = node(TWO_NODE, &votes(2, "2Node Quorate WaitForAll", PAIR));
    let result = |run: RunOutput| {
        let report: serde_json::Value = serde_json::from_str(&run.stdout).unwrap();
        report["core_checks"][0]["result"].clone()
    };
    for (more, expected) in [
        (SPARE, "passed"),
        (&format!("{SPARE}fencing_topology sbd spare"), "passed"),
        (&format!("{SPARE}fencing_topology sbd,spare"), "not-checked"),
        ("property stonith-enabled=false", "failed"),
        ("", "not-checked"),
    ] {
        sandbox.write(
            "live.txt",
            crate::support::running_cib::running(more, &[("n1", "sbd!"), ("n2", "sbd!")]),
        );
        assert_eq!(
            result(run_live(&sandbox, &["--format=json"], &[])),
            expected,
            "{more}"
        );
    }
    for command in ["check", "fencing", "status"] {
        let report = run_live(&sandbox, &[command, "--format=json"], &[]).stdout;
        report.assert_has("cib-lint fencing --live --probe");
    }
    // A saved status is stale.
    assert_eq!(
        result(sandbox.run(&["--format=json", "live.txt"])),
        "passed"
    );
}

#[test]
fn monitoring_shows_an_unchecked_quorum_device() {
    for (quorum, is_unchecked) in [(TWO_NODE, false), (DEVICE, true)] {
        let sandbox = node(quorum, "");
        for (format, words) in [
            ("nagios", "the quorum device was not checked |"),
            ("prometheus", "\ncib_lint_quorum_device_unchecked 1"),
        ] {
            let report = sandbox
                .run(&["status", "--format", format, "live.txt", "corosync.conf"])
                .stdout;
            assert_eq!(report.contains(words), is_unchecked, "{report}");
        }
    }
}

#[test]
fn votes_are_loaded_before_a_rolling_restart() {
    let left = r#"<node_state id="3" uname="n3" in_ccm="false" crmd="offline" join="down" expected="down"/></status>"#;
    let cib = cib()
        .replace("</nodes>", r#"<node id="3" uname="n3"/></nodes>"#)
        .replace("</status>", left);
    for (expected, flags, is_loaded) in
        [(2, "2Node Quorate WaitForAll", true), (3, "Quorate", false)]
    {
        let sandbox = node(TWO_NODE, &votes(expected, flags, PAIR));
        sandbox.write("live.txt", &cib);
        let report = run_live(&sandbox, &["--format=json"], &[]).stdout;
        report.assert_has("on each remaining node in turn");
        assert_eq!(
            report.contains("first correct and load the votes"),
            !is_loaded,
            "{report}"
        );
    }
}
