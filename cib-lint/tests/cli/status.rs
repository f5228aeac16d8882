//! `cib-lint status`, mostly on CIBs saved from a real cluster; see `tests/status/README.md`.

mod fencing;
mod history;
mod incidents;
mod logs;
mod monitoring;
mod nodes;
mod promotion;
mod repetition;
mod risks;
mod subsets;
mod variants;
pub(crate) mod verdicts;

use std::fs;
use std::path::Path;

use cib_tests::text::Assertions as _;
use cib_tests::xml::with_option;
use serde_json::{Value, json};

use crate::support::sandbox::{RunOutput, Sandbox};

const START_FAILED: &str = include_str!("../../../docs/examples/status.xml");

fn fixture(name: &str) -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/status");
    // A test agent would be a risk of its own.
    fs::read_to_string(folder.join(format!("{name}.xml")))
        .unwrap()
        .replace("fence_dummy", "fence_xvm")
}

fn edited(cib: &str, from: &str, to: &str) -> String {
    cib.assert_has(from);
    cib.replace(from, to)
}

fn with_constraints(cib: &str, constraints: &str) -> String {
    edited(
        cib,
        "</constraints>",
        &format!("{constraints}</constraints>"),
    )
}

fn run(cib: &str, options: &[&str]) -> RunOutput {
    Sandbox::new(&[("cib.xml", cib.as_bytes())]).run(&[&["status"], options, &["cib.xml"]].concat())
}

/// Parses a JSON report, and validates it against its schema.
fn validated(result: &RunOutput) -> Value {
    assert!(!result.stdout.is_empty(), "{}", result.stderr);
    let report = serde_json::from_str(&result.stdout).unwrap();
    let schema = include_str!("../../../docs/reference/schemas/status-v1.schema.json");
    let schema = serde_json::from_str(schema).unwrap();
    assert!(jsonschema::is_valid(&schema, &report), "{report:#}");
    report
}

fn report(cib: &str, options: &[&str]) -> Value {
    validated(&run(cib, &[&["--format", "json"], options].concat()))
}

/// Returns the given fields of each item of a list, separated by spaces.
fn fields(list: &Value, names: &[&str]) -> Vec<String> {
    let line = |item: &Value| {
        let values = names.iter().filter_map(|name| item[name].as_str());
        values.collect::<Vec<_>>().join(" ")
    };
    list.as_array().unwrap().iter().map(line).collect()
}

fn problems(report: &Value) -> Vec<String> {
    fields(&report["problems"], &["resource", "node", "state", "cause"])
}

#[test]
fn finds_cause_and_command_for_real_faults() {
    let cleanup = "crm_resource --cleanup --resource";
    for (fault, code, problem, command) in [
        ("not-configured", 1, "postgres down failure", cleanup),
        ("start-timeout", 1, "vip down failure", cleanup),
        ("blocked", 1, "backup blocked failure", cleanup),
        (
            "stop-failed",
            1,
            "fs-data failed failure",
            "stonith_admin --reboot pg2",
        ),
        (
            "fencing-failed",
            1,
            "pg2 unclean fencing",
            "stonith_admin --reboot pg2",
        ),
        (
            "lost-node",
            1,
            "backup down offline",
            "systemctl start pacemaker",
        ),
        (
            "ban",
            1,
            "fs-data down ban",
            "crm_resource --clear --resource db",
        ),
        (
            "standby",
            1,
            "fs-data down standby",
            "crm_attribute --node pg1 --name standby --delete",
        ),
        (
            "maintenance",
            1,
            "vip down maintenance",
            "crm_attribute --name maintenance-mode",
        ),
        (
            "ticket",
            1,
            "fs-data down ticket",
            "crm_ticket --ticket site-a --grant",
        ),
        ("attribute", 1, "fs-data down attribute", ""),
        (
            "active-twice",
            1,
            "vip active-twice multiple-active",
            "crm_resource --refresh",
        ),
        (
            "target-role",
            0,
            "fs-data stopped target-role",
            "crm_resource --resource fs-data --meta",
        ),
    ] {
        let result = run(&fixture(fault), &["--format", "json"]);
        let report = validated(&result);
        assert_eq!(
            (result.code, problems(&report)),
            (code, vec![problem.to_owned()]),
            "{fault}"
        );
        let first = report["problems"][0]["step"]["commands"][0]
            .as_str()
            .unwrap_or_default();
        assert!(first.starts_with(command), "{fault}: {first}");
    }
}

#[test]
fn healthy_cluster_has_no_problems() {
    let result = run(&fixture("healthy"), &[]);
    assert_eq!(
        (result.code, &*result.stdout),
        (
            0,
            "All 5 services are running\n\nNext:     no pending actions\n"
        )
    );
}

#[test]
fn json_has_instances_failures_and_consequences() {
    let report = report(START_FAILED, &[]);
    let now = fields(&report["now"], &["resource", "node", "role"]);
    assert_eq!(now[1..3], ["cache pg1 promoted", "cache pg2 unpromoted"]);
    assert_eq!(now[5..], ["postgres stopped", "vip stopped"]);
    let problem = &report["problems"][0];
    assert_eq!(
        fields(
            &problem["failures"],
            &["operation", "node", "time", "result", "exit_reason"]
        )[0],
        "start pg1 2026-12-26T23:06:06Z error cannot open the data directory"
    );
    assert_eq!(
        fields(&problem["consequences"], &["resource", "state"]),
        ["vip down"]
    );
    assert_eq!(
        problem["step"]["effect"],
        "Pacemaker then starts `postgres` and `vip` on `pg2`"
    );
}

#[test]
fn failed_stop_fences_the_node() {
    let next = &report(&fixture("stop-failed"), &[])["next"];
    assert_eq!(
        (&next["known"], &next["fenced"]),
        (&json!(true), &json!(["pg2"]))
    );
    assert_eq!(
        next["messages"][0],
        "Pacemaker tries to fence `pg2`, because the stop of `fs-data` failed there"
    );
    assert!(
        fields(&next["actions"], &["action", "resource", "to"])
            .contains(&"start vip pg1".to_owned())
    );
}

#[test]
fn recovered_failure_and_slow_start_are_no_alarm() {
    let result = run(&fixture("slow"), &["--format", "json"]);
    let report = validated(&result);
    assert_eq!(result.code, 0);
    assert_eq!(
        problems(&report),
        ["postgres recovered failure", "postgres slow duration"]
    );
    assert_eq!(
        report["problems"][1]["message"],
        "its `start` took 5.2s on `pg2`, and its timeout is 6s"
    );
}

#[test]
fn one_resource_shows_only_its_chain() {
    let result = run(START_FAILED, &["vip"]);
    result
        .stdout
        .assert_starts("vip is down: the start of postgres failed\n");
    assert_eq!(result.code, 1);
    let result = run(START_FAILED, &["fs-data"]);
    result.stdout.assert_starts(
        "fs-data runs on pg2, but cannot fail over: pg1 and pg2 cannot be fenced\n\nWhy: ",
    );
    assert_eq!(result.code, 0);
    let result = run(START_FAILED, &["postgress"]);
    result.assert_stderr_has("did you mean `postgres`?");
    assert_eq!(result.code, 2);
}

#[test]
fn commands_follow_option_and_settings() {
    run(START_FAILED, &["--commands", "crm"]).assert_stdout_has("crm resource cleanup postgres");
    let sandbox = Sandbox::new(&[
        ("cib.xml", START_FAILED.as_bytes()),
        ("cib-lint.toml", b"commands = \"pcs\"\n"),
    ]);
    sandbox
        .run(&["status", "cib.xml"])
        .assert_stdout_has("pcs resource cleanup postgres");
}

#[test]
fn commands_change_the_effective_setting() {
    let stopped = fixture("target-role");
    let pair =
        r#"<nvpair id="fs-data-meta_attributes-target-role" name="target-role" value="Stopped"/>"#;
    let stickiness = r#"<nvpair id="defaults-resource-stickiness""#;
    let by_default = edited(
        &edited(&stopped, pair, ""),
        stickiness,
        &format!("{pair}{stickiness}"),
    );
    // crm and pcs change only the first set.
    let in_second_set = edited(
        &stopped,
        pair,
        &format!(r#"</meta_attributes><meta_attributes id="m">{pair}"#),
    );
    let own = "crm_resource --resource fs-data --meta --set-parameter target-role --parameter-value Started";
    for (cib, crm, pcs) in [
        (
            stopped,
            "crm resource meta fs-data delete target-role",
            "pcs resource meta fs-data target-role=",
        ),
        (
            by_default,
            "crm resource meta db set target-role Started",
            "pcs resource meta db target-role=Started",
        ),
        (in_second_set, own, own),
        (
            fixture("standby"),
            "crm node attribute pg1 delete standby",
            "pcs node unstandby pg1",
        ),
    ] {
        for (tool, command) in [("crm", crm), ("pcs", pcs)] {
            let text = run(&cib, &["--commands", tool]).stdout;
            text.assert_has(command);
        }
    }
}

#[test]
fn on_fail_in_operation_defaults_applies() {
    let blocks = fixture("on-fail-default");
    assert_eq!(
        fields(&report(&blocks, &[])["problems"], &["state"]),
        ["blocked"]
    );
    let ignores = edited(&blocks, r#"value="block""#, r#"value="ignore""#);
    assert_eq!(
        report(&ignores, &[])["summary"],
        "The only service is running"
    );
}

#[test]
fn success_with_the_call_id_and_time_of_a_failure_recovers() {
    let report = report(&fixture("same-call"), &[]);
    assert_eq!(fields(&report["problems"], &["state"]), ["recovered"]);
}

#[test]
fn missing_status_names_the_command() {
    let start = START_FAILED.find("<status>").unwrap();
    let result = run(&format!("{}<status/></cib>", &START_FAILED[..start]), &[]);
    assert_eq!((result.code, &*result.stdout), (2, ""));
    result.assert_stderr_has("cibadmin --query");
}

#[test]
#[ignore = "slow: many combinations"]
fn no_output_shows_password_from_exit_reason() {
    let cib = fixture("not-configured");
    let cut = edited(
        &cib,
        "login with Tr0ub4dor was refused",
        "cannot log in with Tr0ub4",
    );
    let flag = edited(
        &cib,
        "login with Tr0ub4dor was refused",
        "psql --password=Tr0uble failed",
    );
    let short = edited(&cib, "Tr0ub4dor", "Tr0");
    let reason = &report(&cib, &[])["problems"][0]["failures"][0]["exit_reason"];
    assert_eq!(reason, "login with **** was refused");
    for cib in [cib, cut, flag, short] {
        let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
        for command in [
            "status cib.xml",
            "status --format json cib.xml",
            "status --format html cib.xml",
            "--category state --format fancy cib.xml",
            "--format html cib.xml",
        ] {
            let result = sandbox.run(&command.split(' ').collect::<Vec<_>>());
            assert!(result.stdout.contains("not configured"), "{command}");
            assert!(
                !(result.stdout + &result.stderr).contains("Tr0"),
                "{command}"
            );
        }
    }
}

#[test]
fn withholds_exit_reason_if_password_is_hidden() {
    let cib = edited(
        &fixture("not-configured"),
        "value=\"Tr0ub4dor\"",
        "value=\"****\"",
    );
    let result = run(&cib, &["--format", "json"]);
    assert_eq!(problems(&validated(&result)), ["postgres down failure"]);
    result.assert_stdout_lacks("Tr0");
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
    for format in ["fancy", "html"] {
        let lint = sandbox.run(&["--category", "state", "--format", format, "cib.xml"]);
        assert!(lint.stdout.contains("reported by the agent"), "{format}");
        assert!(!lint.stdout.contains("Tr0"), "{format}");
    }
}

#[test]
fn lint_points_to_status_and_embeds_it() {
    let sandbox = Sandbox::new(&[("cib.xml", START_FAILED.as_bytes())]);
    sandbox
        .run(&["cib.xml"])
        .assert_stderr_has("`cib-lint status`");
    let html = sandbox.run(&["--format", "html", "cib.xml"]).stdout;
    html.assert_has("id=\"status-0\"");
    html.assert_has("2 of 5 services are down");
}

#[test]
fn resources_with_the_same_reason_share_a_row() {
    // Each `extra` is followed by a resource that needs it, so the equal rows are not adjacent.
    let ban = r##"<constraints><rsc_location id="ban" rsc-pattern="^extra"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location>"##;
    let mut cib = edited(&fixture("healthy"), "<constraints>", ban);
    for at in 0..24 {
        let primitive =
            |id| format!(r#"<primitive id="{id}{at}" class="systemd" type="{id}{at}"/>"#);
        let resources = primitive("extra") + &primitive("client") + "</resources>";
        let colocation = format!(
            r#"<rsc_colocation id="c{at}" rsc="client{at}" with-rsc="extra{at}" score="INFINITY"/></constraints>"#
        );
        cib = edited(
            &edited(&cib, "</resources>", &resources),
            "</constraints>",
            &colocation,
        );
    }
    for format in ["text", "html"] {
        let shown = run(&cib, &["--format", format]).stdout;
        assert_eq!(shown.matches("for the same reason").count(), 1, "{shown}");
        shown.assert_has("extra1, extra2");
    }
}
