//! With `--live`, every command says which CIB it has read, and takes quorum from corosync until there is a status.

use cib_tests::text::Assertions as _;

use super::running_votes::{PAIR, TWO_NODE, node, run_live, run_with_tools, votes};
use crate::support::sandbox::Sandbox;

const QUORATE: &str = "2Node Quorate WaitForAll";
const SHADOW: [(&str, &str); 1] = [("CIB_shadow", "t1")];

/// Returns a node on which Pacemaker has just started: the CIB has no node states, and `have-quorum` from before.
fn starting(flags: &str, members: &str) -> Sandbox {
    let sandbox = node(TWO_NODE, &votes(2, flags, members));
    let cib = sandbox.read("live.txt");
    let (configuration, _) = cib.split_once("<status>").unwrap();
    sandbox.write("live.txt", format!("{configuration}<status/></cib>"));
    sandbox
}

fn alone() -> Sandbox {
    starting("2Node WaitForAll", "1 1 n1 (local)")
}

#[test]
fn results_name_a_shadow_or_file() {
    let sandbox = node(TWO_NODE, &votes(2, QUORATE, PAIR));
    for command in [
        &["--format=text"][..],
        &["--format=markdown"],
        &["fencing"],
        &["drill"],
        &["status"],
        &["status", "--format=nagios"],
        &["status", "--format=prometheus"],
        &["show"],
        &["needs"],
    ] {
        for (variable, value, name) in [
            ("CIB_shadow", "t1", "the shadow CIB "),
            ("CIB_file", "copy.xml", "the file "),
        ] {
            let result = run_live(&sandbox, command, &[(variable, value)]);
            let words = Vec::from_iter(result.stdout.split_whitespace()).join(" ");
            assert!(
                words.replace('`', "").contains(&format!("{name}{value}")),
                "{result:?}"
            );
            assert!(
                !words
                    .replace("not the running", "")
                    .contains("the running cluster"),
                "{result:?}"
            );
            assert_eq!(result.code, 0, "{result:?}");
        }
    }
}

#[test]
fn diff_names_a_shadow() {
    let sandbox = node(TWO_NODE, &votes(2, QUORATE, PAIR));
    for (variables, is_named) in [(&SHADOW[..], true), (&[], false)] {
        let result = run_with_tools(&sandbox, &["diff", "--live", "live.txt"], variables);
        assert_eq!(
            result.stdout.contains("the shadow CIB `t1`"),
            is_named,
            "{result:?}"
        );
    }
}

#[test]
fn every_command_notes_the_variable() {
    let sandbox = node(TWO_NODE, &votes(2, QUORATE, PAIR));
    for command in [
        "check", "show", "needs", "export", "status", "fencing", "drill",
    ] {
        let stderr = run_live(&sandbox, &[command], &SHADOW).stderr;
        assert_eq!(
            stderr.matches("because `CIB_shadow` is set").count(),
            1,
            "{command}: {stderr}"
        );
    }

    // Pacemaker ignores an empty name.
    let result = run_live(&sandbox, &["--format=text"], &[("CIB_shadow", "")]);
    result.assert_stdout_has("Passed: the running cluster");
}

#[test]
fn corosync_shows_lost_quorum_without_node_states() {
    let (alone, joined) = (alone(), starting(QUORATE, PAIR));
    for (command, words) in [
        ("check", "warning[quorum-lost]"),
        ("fencing", "corosync has no quorum"),
        ("drill", "corosync has no quorum"),
        ("status", "the cluster has no quorum"),
    ] {
        for (sandbox, variables, is_shown) in [
            (&alone, &[][..], true),
            (&joined, &[], false),
            (&alone, &SHADOW, false),
        ] {
            let result = run_live(sandbox, &[command], variables);
            let output = format!("{}{}", result.stdout, result.stderr);
            assert_eq!(output.contains(words), is_shown, "{command}: {output}");
        }
    }

    let report = run_live(&alone, &["--format=json"], &[]).stdout;
    report.assert_has("\"`n2` may still be running the services");
    run_live(&alone, &["fencing"], &[]).assert_stdout_lacks("Passed");
}

#[test]
fn monitoring_is_critical_only_without_quorum() {
    let (alone, joined) = (alone(), starting(QUORATE, PAIR));
    for (sandbox, variables, state, line) in [
        (&alone, &[][..], 2, "CRITICAL - the cluster has no quorum"),
        (
            &joined,
            &[],
            3,
            "UNKNOWN - the cluster has no status yet, and may be starting",
        ),
        (
            &alone,
            &SHADOW,
            3,
            "UNKNOWN - the shadow CIB t1 has no status section",
        ),
    ] {
        let plugin = run_live(sandbox, &["status", "--format=nagios"], variables);
        assert_eq!(plugin.code, state, "{plugin:?}");
        plugin.assert_stdout_has(line);
        let metrics = run_live(sandbox, &["status", "--format=prometheus"], variables).stdout;
        metrics.assert_ends(&format!("cib_lint_state {state}\n"));
        assert_eq!(run_live(sandbox, &["status"], variables).code, 2);
    }
}

#[test]
fn corosync_is_not_asked_about_a_shadow() {
    let sandbox = node(TWO_NODE, "touch asked");
    for command in ["check", "status", "fencing", "drill"] {
        run_live(&sandbox, &[command], &SHADOW);
        run_live(&sandbox, &[command], &[("CIB_file", "copy.xml")]);
    }
    assert!(!sandbox.path("asked").exists());
    run_live(&sandbox, &["status"], &[]);
    assert!(sandbox.path("asked").exists());
}

#[test]
fn text_after_a_name_hides_no_member() {
    let sandbox = starting(
        "2Node WaitForAll Qdevice",
        "1 1 A,NV,NMW n1 [site A] (local)",
    );
    let report = run_live(&sandbox, &["--format=json"], &[]).stdout;
    report.assert_has("\"`n2` may still be running the services");
}

#[test]
fn missing_shadow_is_named_as_the_cause() {
    let sandbox = node(TWO_NODE, &votes(2, QUORATE, PAIR));
    sandbox.write(
        "cibadmin",
        "#!/bin/sh\necho 'No such device' >&2; exit 105\n",
    );
    for (variables, words) in [
        (&SHADOW[..], "the shadow CIB t1"),
        (&[], "check that Pacemaker runs"),
    ] {
        let plugin = run_live(&sandbox, &["status", "--format=nagios"], variables);
        assert_eq!(plugin.code, 3, "{plugin:?}");
        plugin.assert_stdout_has(words);
    }
}
