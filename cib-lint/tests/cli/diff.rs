//! `cib-lint diff`: changes, actions, traps, inputs and exit codes.

mod gates;
mod history;
mod operations;
mod patches;
mod pipes;
mod plans;
mod quorum;
mod remote_nodes;
mod scripts;
mod steps;
mod wording;

use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use cib_tests::text::Assertions as _;
use serde_json::{Value, json};

use crate::support::sandbox::{RunOutput, Sandbox};

const OLD: &str = "\
node 1: pg1
node 2: pg2
primitive fence1 stonith:fence_ipmilan params ip=10.0.0.1 username=admin password=first-s3cret pcmk_host_list=pg1 op monitor interval=60s
primitive fence2 stonith:fence_ipmilan params ip=10.0.0.2 username=admin password=other-s3cret pcmk_host_list=pg2 op monitor interval=60s
primitive fs ocf:heartbeat:Filesystem params device=/dev/vg/db directory=/srv fstype=xfs options=noatime op monitor interval=20s
primitive postgres systemd:postgresql op monitor interval=60s
primitive vip ocf:heartbeat:IPaddr2 params ip=10.0.0.9 op monitor interval=10s
group db fs postgres
location fence1-not-pg1 fence1 -inf: pg1
location fence2-not-pg2 fence2 -inf: pg2
location db-on-pg1 db 10: pg1
colocation vip-with-db inf: vip db
order db-then-vip Mandatory: db vip
property cib-bootstrap-options: stonith-enabled=true
rsc_defaults resource-stickiness=100
";

fn run(old: &str, new: &str, options: &[&str]) -> RunOutput {
    let sandbox = Sandbox::new(&[("old.crm", old.as_bytes()), ("new.crm", new.as_bytes())]);
    sandbox.run(&[&["diff"], options, &["old.crm", "new.crm"]].concat())
}

fn edited(from: &str, to: &str) -> String {
    OLD.assert_has(from);
    OLD.replace(from, to)
}

/// Returns the JSON report, after validating it against its schema.
fn report(old: &str, new: &str) -> Value {
    let result = run(old, new, &["--format", "json"]);
    assert_eq!(result.stderr, "");
    let report = serde_json::from_str(&result.stdout).unwrap();
    let schema = serde_json::from_str(include_str!(
        "../../../docs/reference/schemas/diff-v1.schema.json"
    ))
    .unwrap();
    assert!(jsonschema::is_valid(&schema, &report), "{report:#}");
    report
}

/// Returns the given fields of each item of a list, separated by spaces.
fn fields(list: &Value, names: &[&str]) -> Vec<String> {
    let line = |item: &Value| {
        names
            .iter()
            .filter_map(|name| item[name].as_str())
            .collect::<Vec<_>>()
            .join(" ")
    };
    list.as_array().unwrap().iter().map(line).collect()
}

fn actions(report: &Value) -> Vec<String> {
    fields(&report["actions"], &["action", "resource", "from", "to"])
}

#[test]
fn restart_spreads_through_group_and_order() {
    let report = report(OLD, &edited("noatime", "noatime,nodiratime"));
    assert_eq!(
        actions(&report),
        [
            "restart fs pg1 pg1",
            "restart postgres pg1 pg1",
            "restart vip pg1 pg1"
        ]
    );
    let vip = &report["actions"][2];
    assert_eq!(
        (&report["actions"][0]["direct"], &vip["direct"]),
        (&json!(true), &json!(false))
    );
    assert_eq!(vip["chain"], json!(["fs", "postgres"]));
    assert_eq!(vip["causes"], json!([{"change": 0, "property": 0}]));
    assert_eq!(report["changes"][0]["properties"][0]["line"], 5);
    assert_eq!(report["start"], "cold-start");
}

#[test]
fn spelling_and_order_are_no_change() {
    let new = edited("interval=60s", "interval=1min").replace("enabled=true", "enabled=yes");
    let new = new.replace("directory=/srv fstype=xfs", "fstype=xfs directory=/srv");
    let result = run(OLD, &new, &["--fail-on", "change"]);
    assert_eq!((result.code, result.stdout.as_str()), (0, "No changes.\n"));
}

#[test]
fn moving_values_into_template_is_no_change() {
    let new = edited(
        "primitive vip ocf:heartbeat:IPaddr2 params ip=10.0.0.9",
        "rsc_template address ocf:heartbeat:IPaddr2 params ip=10.0.0.9\nprimitive vip @address",
    );
    assert_eq!(report(OLD, &new)["changes"], json!([]));
}

#[test]
fn harmless_change_passes_unless_asked() {
    let new = edited("interval=10s", "interval=15s");
    assert_eq!(run(OLD, &new, &[]).code, 0);
    assert_eq!(run(OLD, &new, &["--fail-on", "change"]).code, 1);
}

#[test]
fn ban_moves_resources_and_removes_failover() {
    let new = format!("{OLD}location vip-not-pg1 vip -inf: pg1\n");
    let report = report(OLD, &new);
    assert_eq!(
        actions(&report),
        [
            "move vip pg1 pg2",
            "move fs pg1 pg2",
            "move postgres pg1 pg2"
        ]
    );
    assert!(
        fields(&report["worse"], &["message"])
            .contains(&"if pg2 fails, vip stays down instead of failing over to pg1".to_owned())
    );
    assert_eq!(run(OLD, &new, &["--fail-on", "regression"]).code, 1);
    assert_eq!(run(OLD, &new, &["--fail-on", "never"]).code, 0);
    assert_eq!(run(&new, OLD, &[]).code, 0);
    run(&new, OLD, &[]).assert_stdout_has("Better than before");
}

#[test]
fn lost_colocation_is_a_regression_without_actions() {
    let report = report(OLD, &edited("colocation vip-with-db inf: vip db\n", ""));
    assert_eq!(
        (&report["disruption"], &report["regression"]),
        (&json!(false), &json!(true))
    );
    assert!(
        fields(&report["worse"], &["message"])
            .iter()
            .any(|it| it.contains("vip runs apart from fs"))
    );
}

#[test]
fn reports_lost_fencing_and_new_finding() {
    let report = report(OLD, &edited("pcmk_host_list=pg2", "pcmk_host_list=pg1"));
    assert_eq!(report["worse"][0]["message"], "pg2 can no longer be fenced");
    assert!(fields(&report["worse"], &["rule"]).contains(&"node-without-fencing".to_owned()));
}

#[test]
fn rename_is_one_change_with_a_trap() {
    let report = report(
        OLD,
        &OLD.replace(" vip ", " address ")
            .replace(" vip\n", " address\n"),
    );
    assert_eq!(
        fields(&report["changes"], &["change", "old_id", "id"]),
        ["renamed vip address"]
    );
    assert_eq!(fields(&report["traps"], &["kind"]), ["renamed-address"]);
    assert_eq!(report["worse"], json!([]));
}

#[test]
fn finds_traps_only_where_they_apply() {
    let traps = |old: &str, new: &str| fields(&report(old, new)["traps"], &["kind"]);
    let extra = |meta: &str| format!("{OLD}primitive web systemd:nginx meta {meta}\n");
    assert_eq!(
        traps(&extra("is-managed=false"), OLD),
        ["removed-unmanaged"]
    );
    assert_eq!(traps(&extra("priority=1"), OLD), [""; 0]);
    let stopped = extra("target-role=Stopped");
    assert_eq!(traps(&stopped, &stopped.replace(" web ", " www ")), [""; 0]);
    assert_eq!(
        traps(
            &extra("priority=1"),
            &extra("priority=1").replace(" web ", " www ")
        ),
        ["renamed-resource"]
    );

    let frozen = edited("stonith-enabled=true", "maintenance-mode=true");
    assert_eq!(
        traps(OLD, &frozen.replace("noatime", "ro")),
        ["during-maintenance"]
    );
    assert_eq!(traps(OLD, &frozen), [""; 0]);

    let unfencing = edited(
        "pcmk_host_list=pg1",
        "pcmk_host_list=pg1 meta provides=unfencing",
    );
    assert_eq!(
        traps(&unfencing, &unfencing.replace("10.0.0.1", "10.0.0.3")),
        ["unfencing-device"]
    );
    assert_eq!(traps(OLD, &edited("10.0.0.1", "10.0.0.3")), [""; 0]);

    let without_devices: Vec<_> = OLD.lines().filter(|it| !it.contains("fence")).collect();
    assert_eq!(
        traps(OLD, &without_devices.join("\n")),
        ["fencing-without-device"]
    );
}

#[test]
fn changed_secret_is_reported_without_values() {
    let new = edited("first-s3cret", "second-s3cret");
    for format in ["text", "markdown", "json"] {
        let result = run(OLD, &new, &["--format", format]);
        result.assert_stdout_has("password");
        result.assert_stdout_lacks("s3cret");
    }
    assert_eq!(actions(&report(OLD, &new)), ["restart fence1 pg2 pg2"]);
}

#[test]
fn masked_secret_is_noted_as_not_compared() {
    let report = report(OLD, &edited("first-s3cret", "\"******\""));
    assert_eq!(report["changes"], json!([]));
    assert_eq!(
        report["notes"],
        json!(["not compared: `password` of `fence1`, whose value is hidden"])
    );
}

#[test]
fn unknown_agent_restarts_and_says_so() {
    let with =
        |agent: &str, value: &str| format!("{OLD}primitive app {agent} params fake={value}\n");
    let unknown = report(&with("ocf:acme:app", "1"), &with("ocf:acme:app", "2"));
    assert_eq!(fields(&unknown["actions"], &["action"]), ["restart"]);
    unknown["notes"][0]
        .as_str()
        .unwrap()
        .assert_has("ocf:acme:app");
    let known = report(
        &with("ocf:pacemaker:Dummy", "1"),
        &with("ocf:pacemaker:Dummy", "2"),
    );
    assert_eq!(fields(&known["actions"], &["action"]), ["reload"]);
    assert_eq!(
        (&known["notes"], &known["disruption"]),
        (&json!([]), &json!(false))
    );
}

#[test]
fn unknown_actions_are_no_pass() {
    let new = edited("db 10: pg1", "db rule 10: #is_dc eq true");
    let result = run(OLD, &new, &[]);
    assert_eq!(result.code, 1);
    result.assert_stdout_has("not known, because");
    assert_eq!(report(OLD, &new)["known"], false);
    assert_eq!(run(OLD, &new, &["--fail-on", "disruption"]).code, 1);
}

#[test]
fn refuses_fragments_and_unreadable_lines() {
    let fragment = r#"<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>"#;
    for (new, message) in [
        (fragment, "only a part of a configuration"),
        (&format!("{OLD}colocation broken\n"), "new.crm:16"),
    ] {
        let result = run(OLD, new, &[]);
        assert_eq!((result.code, result.stdout.as_str()), (2, ""));
        result.assert_stderr_has(message);
    }
    assert_eq!(run(fragment, OLD, &[]).code, 2);
}

#[test]
fn applies_script_to_old_configuration() {
    let report = report(OLD, "#!/bin/sh\npcs resource update vip ip=10.0.0.10\n");
    assert_eq!(
        fields(&report["changes"], &["change", "id"]),
        ["modified vip"]
    );
    assert_eq!(report["changes"][0]["properties"][0]["line"], 2);
    assert_eq!(actions(&report), ["restart vip pg1 pg1"]);
}

#[test]
#[ignore = "offline: needs git"]
fn reads_git_revision() {
    let sandbox = Sandbox::new(&[("cib.crm", OLD.as_bytes())]);
    let git = |arguments: &str| {
        let identity = ["-c", "user.name=test", "-c", "user.email=test@example.net"];
        Command::new("git")
            .args(identity)
            .args(arguments.split(' '))
            .current_dir(sandbox.path(""))
            .output()
    };
    if git("init").is_err() {
        return cib_tests::skip::skip_unless_required("a git revision as input", "git");
    }
    assert!(
        git("add cib.crm").unwrap().status.success()
            && git("commit -m first").unwrap().status.success()
    );
    sandbox.write("cib.crm", edited("noatime", "ro"));
    sandbox
        .run(&["diff", "HEAD:cib.crm", "cib.crm"])
        .assert_stdout_has("restart  fs");
    let quorum = |two_node| {
        format!(
            "totem {{\n version: 2\n}}\nquorum {{\n provider: corosync_votequorum\n two_node: {two_node}\n}}\n"
        )
    };
    sandbox.write("site/cib.crm", OLD);
    sandbox.write("site/corosync.conf", quorum(1));
    assert!(
        git("add site").unwrap().status.success()
            && git("commit --amend --no-edit").unwrap().status.success()
    );
    assert_eq!(
        sandbox.run(&["diff", "HEAD:site", "site"]).stdout,
        "No changes.\n"
    );
    sandbox.write("site/corosync.conf", quorum(0));
    let folder = sandbox.run(&["diff", "HEAD:site", "site"]);
    assert!(
        folder.stdout.contains("~ file corosync.conf"),
        "{}{}",
        folder.stdout,
        folder.stderr
    );
    let missing = sandbox.run(&["diff", "HEAD~1:cib.crm", "cib.crm"]);
    assert_eq!(missing.code, 2, "{}", missing.stderr);
    missing.assert_stderr_has("git has no such revision");
}

#[test]
fn live_compares_with_cibadmin() {
    let sandbox = Sandbox::new(&[
        ("live", OLD.as_bytes()),
        ("new.crm", edited("noatime", "ro").as_bytes()),
    ]);
    sandbox.write("cibadmin", "#!/bin/sh\nexec /bin/cat live\n");
    std::fs::set_permissions(
        sandbox.path("cibadmin"),
        std::fs::Permissions::from_mode(0o755),
    )
    .unwrap();
    let output = sandbox
        .command(&["diff", "--live", "new.crm"])
        .env("PATH", sandbox.path(""))
        .output()
        .unwrap();
    RunOutput::from(output).assert_stdout_has("restart  fs");
    assert_eq!(sandbox.run(&["diff", "new.crm"]).code, 2);
}

#[test]
fn ordering_cycle_through_promotion_terminates() {
    let old = format!(
        "{OLD}primitive data ocf:pacemaker:Stateful\nclone data-clone data meta promotable=true\n\
         order data-first Mandatory: data-clone:promote db:start\n"
    );
    let new = format!(
        "{old}order cycle Mandatory: db data-clone\nlocation away data-clone role=Promoted -inf: pg1\n"
    );
    assert_eq!(
        fields(&report(&old, &new)["changes"], &["id"]),
        ["away", "cycle"]
    );
}

#[test]
fn setting_that_pcs_may_omit_is_no_change() {
    let xml = r#"<resources><clone id="all"><meta_attributes id="m"><nvpair id="n" name="notify" value="true"/></meta_attributes>
        <primitive id="web" class="systemd" type="nginx"/></clone></resources>"#;
    let pcs = "Resources:\n  Clone: all\n    Meta Attributes: m\n      notify=true\n    Resource: web (class=systemd type=nginx)\n";
    assert_eq!(report(xml, pcs)["changes"], json!([]));
}

#[test]
fn applies_script_that_defines_nothing() {
    for script in [
        "#!/bin/bash\r\nsudo crm resource stop vip\r\n",
        "pcs node standby pg1\n",
    ] {
        assert!(!actions(&report(OLD, script)).is_empty(), "{script}");
    }
}

#[test]
fn invalid_xml_without_changed_object_is_no_pass() {
    let old = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
        <crm_config/><nodes/><resources><primitive id="web" class="systemd" type="nginx"/></resources>
        <constraints></constraints></configuration><status/></cib>"#;
    let misspelt = r#"<constraints><rsc_locaton id="ban" rsc="web" node="a" score="-INFINITY"/>"#;
    let repeated = r#"<primitive id="web" class="systemd" type="httpd"/></resources>"#;
    for new in [
        old.replace("<constraints>", misspelt),
        old.replace("</resources>", repeated),
    ] {
        let result = run(old, &new, &[]);
        assert_eq!(result.code, 1, "{}", result.stdout);
        result.assert_stdout_has("new error");
    }
    assert_eq!(run(old, old, &[]).stdout, "No changes.\n");
}

#[test]
fn long_values_show_where_they_differ() {
    let with_last = |option| edited("noatime", &format!("{}{option}", "noatime,".repeat(80)));
    let result = run(&with_last("nosuid"), &with_last("nodev"), &[]);
    result.assert_stdout_has("nosuid\" ->");
    result.assert_stdout_has("nodev\"");
}
