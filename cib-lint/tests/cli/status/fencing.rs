//! Fencing that does not succeed: failed devices, and the fencing history.

use std::os::unix::fs::PermissionsExt as _;

use cib_tests::text::Assertions as _;
use serde_json::{Value, json};

use super::{edited, fields, fixture, report, validated};
use crate::support::sandbox::{RunOutput, Sandbox};

const PENDING: &str = r#"status="pending""#;
const FAILED: &str = r#"status="failed" delegate="pg1" completed="2026-12-27 01:10:05.553296 +02:00" exit-reason="timed out with Tr0ub4dor""#;
const EARLIER_SUCCESS: &str = r#"status="success" completed="2026-12-26 23:10:00Z""#;
const LATER_SUCCESS: &str = r#"status="success" completed="2026-12-26 23:10:09Z""#;

/// Returns the output of `stonith_admin` for attempts to reboot `pg2`.
fn history(events: &[&str]) -> String {
    let event = |it| format!(r#"<fence_event action="reboot" target="pg2" origin="pg1" {it}/>"#);
    let events: Vec<_> = events.iter().map(event).collect();
    let events = events.concat();
    format!(r#"<pacemaker-result><list>{events}</list><status code="0"/></pacemaker-result>"#)
}

fn run_with(name: &str, history: &str) -> RunOutput {
    let cib = fixture(name);
    let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes()), ("mon", history.as_bytes())]);
    sandbox.run(&[
        "status",
        "--format=json",
        "--fencing-history=mon",
        "cib.xml",
    ])
}

fn summary(report: &Value) -> &str {
    report["summary"].as_str().unwrap()
}

#[test]
fn first_line_has_attempts_since_last_success() {
    for (events, end) in [
        (
            &[PENDING, FAILED, FAILED][..],
            "; 2 attempts to fence `pg2` have failed",
        ),
        (
            &[EARLIER_SUCCESS, FAILED],
            "; an attempt to fence `pg2` has failed",
        ),
        (
            &[FAILED, LATER_SUCCESS, PENDING],
            "; the attempt to fence `pg2` has not finished",
        ),
        (&[], "is not fenced yet"),
    ] {
        let report = validated(&run_with("fencing-failed", &history(events)));
        assert!(summary(&report).ends_with(end), "{report:#}");
    }
}

#[test]
fn failed_attempt_is_a_risk_with_masked_reason() {
    let report = validated(&run_with("healthy", &history(&[FAILED])));
    let risk = "an attempt to fence `pg2` has failed at 2026-12-26 23:10:05 UTC: \"timed out with ****\", \
                so if that node fails, its resources may not fail over; run `cib-lint fencing --live --probe` on the \
                other nodes, and fix the cause; then, while all nodes are online, put it in standby and retry with \
                `stonith_admin --reboot pg2`, which restarts it, or clear the failure with `stonith_admin --history pg2 --cleanup`";
    assert_eq!(report["risks"], json!([risk]));
    let unfencing = history(&[FAILED]).replace("reboot", "on");
    let risks = &validated(&run_with("healthy", &unfencing))["risks"];
    risks[0]
        .as_str()
        .unwrap()
        .assert_starts("an attempt to unfence `pg2`");
}

#[test]
fn refuses_file_without_history() {
    let error = history(&[]).replace("code=\"0\"", "code=\"102\"");
    for text in ["Cluster Summary:", &error, &history(&[FAILED])[..60]] {
        let result = run_with("healthy", text);
        assert_eq!((result.code, &*result.stdout), (2, ""), "{text}");
    }
}

#[test]
fn each_archive_in_a_folder_has_its_own_history() {
    let sandbox = Sandbox::new(&[]);
    for (name, event) in [("a", PENDING), ("b", FAILED)] {
        let cib = edited(&fixture("fencing-failed"), "fs-data", &format!("fs-{name}"));
        sandbox.write(&format!("{name}/description.txt"), "");
        sandbox.write(&format!("{name}/pg1/RUNNING"), "");
        sandbox.write(&format!("{name}/pg1/cib.xml"), cib);
        sandbox.write(&format!("{name}/pg1/crm_mon.txt"), history(&[event]));
    }
    let text = sandbox.run(&["status", "."]).stdout;
    let last: Vec<_> = text.lines().rev().take(2).collect();
    assert!(
        last[0].ends_with("has failed") && last[1].ends_with("has not finished"),
        "{text}"
    );
}

#[test]
fn reads_history_next_to_cib_in_archive() {
    let cib = fixture("fencing-failed");
    let monitor = |events| {
        format!(
            "#### crm_mon -r1 ####\nCluster Summary:\n\n{}\n",
            history(events)
        )
    };
    let sandbox = Sandbox::new(&[
        ("report/description.txt", b""),
        ("report/pg0/STOPPED", b""),
        ("report/pg0/crm_mon.txt", monitor(&[PENDING]).as_bytes()),
        ("report/pg1/RUNNING", b""),
        ("report/pg1/cib.xml", cib.as_bytes()),
        ("report/pg1/crm_mon.txt", monitor(&[FAILED]).as_bytes()),
    ]);
    let report = validated(&sandbox.run(&["status", "--format=json", "report"]));
    assert!(summary(&report).ends_with("has failed"), "{report:#}");
}

#[test]
fn live_queries_fencer_and_reports_its_silence() {
    let live = |name: &str, fencer: &str, variables: &[(&str, &str)]| {
        let sandbox = Sandbox::new(&[
            ("cib.xml", fixture(name).as_bytes()),
            ("history", history(&[FAILED]).as_bytes()),
        ]);
        for (tool, script) in [("cibadmin", "/bin/cat cib.xml"), ("stonith_admin", fencer)] {
            sandbox.write(tool, format!("#!/bin/sh\n{script}\n"));
            std::fs::set_permissions(sandbox.path(tool), std::fs::Permissions::from_mode(0o755))
                .unwrap();
        }
        let mut command = sandbox.command(&["status", "--live", "--format=json"]);
        command
            .env("PATH", sandbox.path(""))
            .envs(variables.iter().copied());
        validated(&command.output().unwrap().into())
    };
    summary(&live("fencing-failed", "/bin/cat history", &[])).assert_ends("has failed");
    assert_eq!(
        live("healthy", "exit 102", &[])["risks"],
        json!(["failed fencing is not shown, because `stonith_admin` reports an error"])
    );
    let of_file = live("healthy", "/bin/cat history", &[("CIB_file", "cib.xml")]);
    assert_eq!(of_file["risks"], json!([]));
}

#[test]
fn failed_device_is_a_risk_and_then_the_cause() {
    let cib = fixture("device-failed");
    let obstacle = "the fence device `fence-n2` for `n2` has failed";
    let before = report(&cib, &[]);
    before["risks"][0].as_str().unwrap().assert_starts(obstacle);
    let lost = edited(
        &cib,
        r#"uname="n2" in_ccm="true""#,
        r#"uname="n2" in_ccm="false""#,
    );
    let after = report(&lost, &[]);
    assert!(summary(&after).contains(obstacle), "{after:#}");
    after["next"]["messages"][0]
        .as_str()
        .unwrap()
        .assert_ends(obstacle);
}

#[test]
fn disabled_device_is_enabled_rather_than_bypassed() {
    let start = r#"<instance_attributes id="f2">"#;
    let stopped = r#"<meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>"#;
    let cib = edited(
        &fixture("device-failed"),
        start,
        &format!("{stopped}{start}"),
    );
    let lost = edited(
        &cib,
        r#"uname="n2" in_ccm="true""#,
        r#"uname="n2" in_ccm="false""#,
    );
    let report = report(&lost, &["--commands", "crm"]);
    assert_eq!(fields(&report["problems"], &["node"])[0], "n2");
    assert_eq!(
        report["problems"][0]["step"]["commands"],
        json!(["crm resource meta fence-n2 delete target-role"])
    );
}
