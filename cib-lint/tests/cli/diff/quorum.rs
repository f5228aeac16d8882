//! A runbook that takes quorum away says what stops. `tests/tests/pacemaker/diff/quorum.rs` asks `crm_simulate`.

use super::edited;
use crate::support::sandbox::{RunOutput, Sandbox};

const COROSYNC: &str = "totem {\n version: 2\n}\nnodelist {
 node {\n name: pg1\n nodeid: 1\n ring0_addr: 192.0.2.1\n }
 node {\n name: pg2\n nodeid: 2\n ring0_addr: 192.0.2.2\n }
 node {\n name: pg3\n nodeid: 3\n ring0_addr: 192.0.2.3\n }
}\nquorum {\n provider: corosync_votequorum\n}\n";

const STOP_TWO: &str = "pcs cluster stop pg2 pg3 --force\n";

/// Applies a script to three nodes with these cluster options.
fn run(options: &str, script: &str) -> RunOutput {
    let old = edited("node 2: pg2", "node 2: pg2\nnode 3: pg3").replace(
        "stonith-enabled=true",
        &format!("stonith-enabled=true {options}"),
    );
    let sandbox = Sandbox::new(&[("change.sh", script.as_bytes())]);
    sandbox.write("old/cib.crm", old);
    sandbox.write("old/corosync.conf", COROSYNC);
    let mut result = sandbox.run(&["diff", "--fail-on=regression", "old", "change.sh"]);
    result.stdout = result
        .stdout
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    result
}

#[test]
fn services_stop_until_quorum_returns() {
    // The checkpoints of a long script keep the loss.
    let pause = "pcs resource cleanup\n".repeat(5);
    let result = run("", &format!("{STOP_TWO}{pause}pcs cluster start pg2\n"));
    assert_eq!(result.code, 1, "{result:?}");
    for part in [
        "stop vip on pg1 quorum is lost",
        "stop postgres on pg1 quorum is lost",
        "Line 7: pcs cluster start pg2 start",
        "from line 1 until line 7,",
    ] {
        assert!(result.stdout.contains(part), "{part}: {result:?}");
    }
    result.assert_stdout_lacks("cleanup start");
}

#[test]
fn lasting_loss_is_an_outage() {
    for script in [STOP_TWO, "pcs cluster stop pg2\npcs stonith fence pg3\n"] {
        let result = run("", script);
        assert_eq!(result.code, 1, "{result:?}");
        result.assert_stdout_has("stop vip on pg1 quorum is lost");
        result.assert_stdout_has("as a side effect");
    }
}

#[test]
fn nothing_stops_with_a_majority_or_with_ignore() {
    let in_turn = "for n in pg2 pg3; do pcs cluster stop $n; pcs cluster start $n; done\n";
    for (options, script) in [("", in_turn), ("no-quorum-policy=ignore", STOP_TWO)] {
        let result = run(options, script);
        assert_eq!(result.code, 0, "{result:?}");
        result.assert_stdout_lacks("quorum");
        result.assert_stdout_lacks("vip");
    }
}

#[test]
fn later_policy_applies_to_the_loss() {
    let script = format!("{STOP_TWO}pcs property set no-quorum-policy=stop\n");
    let result = run("no-quorum-policy=ignore", &script);
    let (first, second) = result.stdout.split_once("Line 2: ").unwrap();
    assert!(
        !first.contains("stop vip") && second.contains("stop vip on pg1"),
        "{result:?}"
    );
}

#[test]
fn unsimulated_reaction_is_described_and_fails() {
    for (options, script, part) in [
        (
            "no-quorum-policy=freeze",
            STOP_TWO,
            "their services keep running",
        ),
        (
            "no-quorum-policy=suicide",
            STOP_TWO,
            "fence themselves, so all services stop",
        ),
        (
            "have-watchdog=true stonith-watchdog-timeout=10s",
            STOP_TWO,
            "SBD resets them",
        ),
        (
            "",
            "pcs cluster stop --all\npcs cluster start pg1\n",
            "no service starts",
        ),
    ] {
        let result = run(options, script);
        assert_eq!(result.code, 1, "{result:?}");
        result.assert_stdout_has(part);
    }
}
