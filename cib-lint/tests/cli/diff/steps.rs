//! Scripts whose steps differ from their result, and folders with related files.

use cib_tests::text::Assertions as _;

use super::{OLD, actions, edited, fields, report, run};
use crate::support::sandbox::{RunOutput, Sandbox};

const TWO_NODE: &str = "totem {\n version: 2\n cluster_name: c\n}\nquorum {\n provider: corosync_votequorum\n two_node: 1\n}\n\
    nodelist {\n node {\n name: pg1\n nodeid: 1\n ring0_addr: 10.0.1.1\n }\n node {\n name: pg2\n nodeid: 2\n ring0_addr: 10.0.1.2\n }\n}\n";

/// Returns each action as `LINE VERB RESOURCE`.
fn steps(old: &str, script: &str) -> Vec<String> {
    let report = report(old, script);
    assert_eq!(report["known"], true, "{report:#}");
    let actions = report["actions"].as_array().unwrap();
    let lines = actions
        .iter()
        .map(|it| it["step"].as_u64().unwrap_or_default());
    let verbs = fields(&report["actions"], &["action", "resource"]);
    lines
        .zip(verbs)
        .map(|(line, verb)| format!("{line} {verb}"))
        .collect()
}

#[test]
fn commands_that_cancel_out_still_act() {
    for script in [
        "pcs resource disable vip\npcs resource enable vip\n",
        "crm resource stop vip\ncrm resource start vip\n",
        "crm_resource -r vip -m -p target-role -v Stopped\ncrm_resource -r vip -m -d target-role\n",
    ] {
        assert_eq!(
            steps(OLD, script),
            ["1 stop vip", "2 start vip"],
            "{script}"
        );
    }
    let result = run(OLD, "pcs node standby pg1\npcs node unstandby pg1\n", &[]);
    assert_eq!(result.code, 1);
    for part in [
        "Line 1: pcs node standby pg1\n",
        "move     fs, postgres from pg1 to pg2",
        "No lasting change to the configuration: ",
    ] {
        assert!(result.stdout.contains(part), "{part}\n{}", result.stdout);
    }
}

#[test]
fn file_and_commit_are_one_step() {
    for script in [
        "pcs cluster cib f\npcs -f f resource disable vip\npcs -f f resource enable vip\npcs cluster cib-push f\n",
        "crm configure <<E\nset vip.ip 10.0.0.8\nset vip.ip 10.0.0.9\ncommit\nE\n",
    ] {
        assert_eq!(steps(OLD, script), [""; 0], "{script}");
    }
    let twice = "crm configure <<E\nset vip.ip 10.0.0.8\ncommit\nset vip.ip 10.0.0.9\ncommit\nE\n";
    assert_eq!(steps(OLD, twice), ["3 restart vip", "5 restart vip"]);
}

#[test]
fn advises_one_step_if_it_avoids_restarts() {
    let script = "pcs resource update vip ip=10.0.0.8\npcs resource update vip cidr_netmask=24\n";
    assert_eq!(steps(OLD, script), ["1 restart vip", "2 restart vip"]);
    let text = run(OLD, script, &[]).stdout;
    text.assert_has("applied in one step, the same changes cause 1 disruptive");
}

#[test]
fn deletion_stops_the_resource_first() {
    for script in [
        "pcs resource delete fs\n",
        "crm configure delete --force fs\n",
    ] {
        let steps = steps(OLD, script);
        for action in [
            "1 stop fs",
            "1 stop postgres",
            "1 start postgres",
            "1 start vip",
        ] {
            assert!(steps.iter().any(|it| it == action), "{script}{steps:?}");
        }
    }
    assert_eq!(
        steps(OLD, "pcs resource delete fs --force\n"),
        ["0 stop fs"]
    );
}

#[test]
fn restart_and_move_take_two_steps() {
    for script in ["pcs resource restart vip\n", "crm resource restart vip\n"] {
        assert_eq!(
            steps(OLD, script),
            ["1 stop vip", "1 start vip"],
            "{script}"
        );
    }
    let moved = report(OLD, "pcs resource move db pg2\n");
    assert_eq!(moved["changes"].as_array().unwrap().len(), 0);
    assert_eq!(actions(&moved).len(), 3, "{moved:#}");
}

#[test]
fn change_in_maintenance_acts_when_it_ends() {
    let script = |between: &str| {
        format!(
            "pcs property set maintenance-mode=true\npcs resource update vip ip=10.0.0.8\n{between}\n\
             crm_attribute --name maintenance-mode --update false\n"
        )
    };
    assert_eq!(steps(OLD, &script("")), ["0 restart vip"]);
    assert_eq!(steps(OLD, &script("pcs resource refresh vip")), [""; 0]);
}

#[test]
fn cleanup_lifts_the_ban_of_a_failure() {
    let failed = include_str!("../../../../docs/examples/status.xml");
    for script in [
        "pcs resource cleanup\n",
        "crm resource refresh\n",
        "crm_resource --cleanup\n",
    ] {
        let steps = steps(failed, script);
        assert!(
            steps.iter().any(|it| it.starts_with("1 start ")),
            "{script}{steps:?}"
        );
    }
    let blocked = include_str!("../../status/blocked.xml");
    assert_eq!(report(blocked, "pcs resource cleanup\n")["known"], false);
}

#[test]
fn too_many_steps_are_not_known() {
    let script = "pcs node standby pg1\npcs node unstandby pg1\n".repeat(51);
    let report = report(OLD, &script);
    report["reason"]
        .as_str()
        .unwrap()
        .assert_has("more than 100 times");
}

#[test]
fn intended_stop_is_neither_worse_nor_better() {
    let unmonitored = edited(" op monitor interval=10s", "");
    for script in [
        "pcs resource delete vip\n",
        "pcs resource disable vip\n",
        "pcs property set maintenance-mode=true\n",
    ] {
        let report = report(&unmonitored, script);
        assert!(
            !fields(&report["worse"], &["kind"]).contains(&"failure".to_owned()),
            "{report:#}"
        );
        assert!(
            !fields(&report["better"], &["kind"]).contains(&"failure".to_owned()),
            "{report:#}"
        );
    }
    let deleted = report(&unmonitored, "pcs resource delete vip\n");
    assert_eq!(fields(&deleted["better"], &["message"]), [""; 0]);
}

#[test]
fn each_folder_has_its_own_corosync_configuration() {
    let corosync = TWO_NODE;
    let cib = include_bytes!("../../status/healthy.xml");
    let sandbox = Sandbox::new(&[
        ("old/cib.xml", cib),
        ("new/cib.xml", cib),
        ("old/corosync.conf", corosync.as_bytes()),
        (
            "new/corosync.conf",
            corosync.replace(" two_node: 1\n", "").as_bytes(),
        ),
    ]);
    let result = sandbox.run(&["diff", "old", "new"]);
    assert_eq!(result.code, 1, "{}{}", result.stdout, result.stderr);
    for part in ["~ file corosync.conf\n", "Worse than before", "quorum"] {
        assert!(result.stdout.contains(part), "{part}\n{}", result.stdout);
    }
    assert_eq!(sandbox.run(&["diff", "old", "old"]).stdout, "No changes.\n");
}

#[test]
fn reason_names_a_resource_that_acts() {
    let old = edited("group db fs postgres", "group db fs postgres app web")
        .replace("colocation vip-with-db inf: vip db\n", "")
        .replace("order db-then-vip Mandatory: db vip\n", "");
    let old = format!(
        "{old}primitive app systemd:app\nprimitive web systemd:web\nprimitive lock systemd:lock\n\
         colocation db-with-lock inf: db lock\n"
    );
    let report = report(&old, "crm resource stop fs\n");
    let reasons = fields(&report["actions"], &["resource", "reason"]);
    assert!(
        reasons.contains(&"web needs app (group db)".to_owned()),
        "{reasons:?}"
    );
}

#[test]
fn stopping_and_starting_nodes_counts_the_votes() {
    const LOST: &str = "quorum is lost";
    const STOP: &str = "pcs cluster stop pg2\n";
    const HALF: &str = "pcs cluster stop --all\npcs cluster start pg1\n";
    const WHOLE: &str = "pcs cluster stop --all\npcs cluster start --all\n";
    for (quorum, script, problem) in [
        ("two_node: 1", STOP, None),
        ("", STOP, Some(LOST)),
        ("", "pcs stonith fence pg2\n", Some(LOST)),
        ("auto_tie_breaker: 1", STOP, None),
        ("two_node: 1", HALF, Some("wait_for_all")),
        ("two_node: 1\n wait_for_all: 0", HALF, None),
        ("", HALF, Some("have no quorum")),
        ("two_node: 1", WHOLE, None),
    ] {
        let corosync = TWO_NODE.replace("two_node: 1", quorum);
        let sandbox = Sandbox::new(&[
            ("old/cib.xml", include_bytes!("../../status/healthy.xml")),
            ("old/corosync.conf", corosync.as_bytes()),
            ("change.sh", script.as_bytes()),
        ]);
        let result = sandbox.run(&["diff", "--format", "json", "old", "change.sh"]);
        let report: serde_json::Value = serde_json::from_str(&result.stdout).unwrap();
        let is_known = problem.is_none_or(|problem| problem == LOST);
        assert_eq!(report["known"], is_known, "{quorum}: {report:#}");
        assert_eq!(
            result.stdout.contains(LOST),
            problem == Some(LOST),
            "{result:?}"
        );
        result.assert_stdout_lacks("alone has quorum");
        if let Some(problem) = problem {
            assert!(
                result.code != 0 && result.stdout.contains(problem),
                "{result:?}"
            );
        }
    }
}

/// Compares a running cluster of two nodes with a script.
fn diff_of_healthy(name: &str, script: &str) -> RunOutput {
    let cib = include_bytes!("../../status/healthy.xml");
    Sandbox::new(&[("cib.xml", cib), (name, script.as_bytes())]).run(&["diff", "cib.xml", name])
}

#[test]
fn assumed_two_node_is_stated() {
    let states = |script| {
        diff_of_healthy("change.sh", script)
            .stdout
            .contains("`two_node`")
    };
    assert!(states("pcs cluster stop pg2\n"));
    assert!(!states("pcs node standby pg2\n"));
}

#[test]
fn extension_marks_a_script_without_cluster_commands() {
    let script = diff_of_healthy("change.sh", "ssh pg1 reboot\n");
    assert_eq!(script.code, 2, "{script:?}");
    script.assert_stderr_has("may stop a node");
    let text = diff_of_healthy("notes.txt", "ssh pg1 reboot\n");
    assert_eq!(text.code, 2, "{text:?}");
    text.assert_stderr_has("is not a file that");
}

#[test]
fn misspelled_node_gets_a_suggestion_instead_of_an_allow_comment() {
    let result = diff_of_healthy("change.sh", "pcs node standby pg22\n");
    assert_eq!(result.code, 2, "{result:?}");
    result.assert_stderr_has("did you mean `pg2`?");
    result.assert_stderr_lacks("allow(");
}

/// Returns the headings of the steps in the text report.
fn headings(script: &str) -> Vec<String> {
    let text = run(OLD, script, &[]).stdout;
    let lines = text.lines().filter_map(|line| line.strip_prefix("Line "));
    lines.map(str::to_owned).collect()
}

#[test]
fn each_step_has_its_command() {
    for (script, expected) in [
        (
            "for n in pg1 pg2; do\n pcs node standby \"$n\" --wait=300\n pcs node unstandby $n\ndone\n",
            &[
                "2: pcs node standby pg1 --wait=300",
                "3: pcs node unstandby pg1",
                "2: pcs node standby pg2 --wait=300",
                "3: pcs node unstandby pg2",
            ][..],
        ),
        (
            "ssh root@pg1 sudo crm node standby\ncrm_standby -N pg1 -v off\n",
            &[
                "1: crm node standby (on pg1)",
                "2: crm_standby -N pg1 -v off",
            ],
        ),
        (
            "crm <<E\nresource stop vip\nresource start vip\nE\n",
            &["2: resource stop vip", "3: resource start vip"],
        ),
        (
            "pcs resource restart vip\n",
            &["1: pcs resource restart vip"],
        ),
        ("pcs resource disable vip\n", &[]),
    ] {
        assert_eq!(headings(script), expected, "{script}");
    }
    let markdown = run(OLD, "pcs resource restart vip\n", &["--format=markdown"]).stdout;
    markdown.assert_has("(line 1: pcs resource restart vip)");
}

#[test]
fn fencing_is_listed_under_its_own_command() {
    let text = run(
        OLD,
        "pcs resource restart vip\npcs stonith fence pg2\n",
        &[],
    )
    .stdout;
    text.assert_has("Line 2: pcs stonith fence pg2\n  fence    pg2");
}

#[test]
fn command_of_a_step_shows_no_secret() {
    for command in [
        "pcs stonith update fence1 password=hunter",
        "pcs stonith update fence1 pasword=hunter password=hunter2 --force",
        "crm_resource -v hunter=x -r fence1 -p password",
        "PW=hunter; pcs stonith update fence1 password=$PW",
        "crm resource param fence1 set password hunter",
        "crm resource param fence1 set password --hunter",
        "crm configure set fence1.password hunter",
        "crm_resource -v hunter -r fence1 -p password",
        "crm_resource -r fence1 -p password --parameter-value=hunter",
        "crm <<E\nconfigure\nset fence1.password hunter\ncommit\nE",
        "cibadmin -M -X '<nvpair id=\"fence1-instance_attributes-password\" name=\"password\" value=\"hunter\"/>'",
    ] {
        // The last command leaves no trace of the secret in the configuration.
        let script = format!("{command}\npcs stonith update fence1 password=first-s3cret\n");
        for format in ["--format=text", "--format=markdown"] {
            let text = run(OLD, &script, &[format]).stdout;
            assert!(
                text.contains(": pcs stonith update fence1"),
                "{script}{text}"
            );
            assert!(
                !text.contains("hunter") && !text.contains("s3cret"),
                "{script}{text}"
            );
        }
    }
}
