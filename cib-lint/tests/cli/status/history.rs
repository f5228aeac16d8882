//! `cib-lint status --history`.

use super::{START_FAILED, edited, fields, fixture, validated};
use crate::support::sandbox::Sandbox;

const REPORT: &[u8] = include_bytes!("../../status/report.tar.bz2");

/// Turns a CIB into the input of the scheduler at a time.
fn input(cib: &str, time: u32) -> String {
    edited(cib, "<cib ", &format!("<cib execution-date=\"{time}\" "))
}

#[test]
fn lists_the_events_of_a_real_report() {
    let sandbox = Sandbox::new(&[("report.tar.bz2", REPORT)]);
    let result = sandbox.run(&["status", "--history", "--format", "json", "report.tar.bz2"]);
    let mut events = fields(
        &validated(&result)["history"],
        &["kind", "resource", "node"],
    );
    assert!(
        events.contains(&"start postgres pg1".to_owned()),
        "{events:#?}"
    );
    let kinds = ["failure", "lost", "fenced", "node", "configuration"];
    events.retain(|event| kinds.iter().any(|it| event.starts_with(it)));
    let expected = "failure fs-data pg2, failure fs-data pg2, fenced pg2, node pg2, lost pg2, node pg2, \
                    configuration, lost pg2, fenced pg2, node pg2, configuration";
    assert!(events.join(", ").ends_with(expected), "{events:#?}");
    assert_eq!(result.code, 0);
}

#[test]
fn sorts_by_time_and_hides_changed_password() {
    let first = input(&fixture("healthy"), 1_798_326_365);
    let second = edited(&fixture("not-configured"), "Tr0ub4dor", "Tr0mb0ne");
    let second = input(
        &edited(&second, " admin_epoch=\"0\"", " admin_epoch=\"1\""),
        1_798_326_400,
    );
    let sandbox = Sandbox::new(&[
        ("pe-input-9", first.as_bytes()),
        ("pe-input-0", second.as_bytes()),
        ("pe-input-1", b"<cib"),
    ]);
    let result = sandbox.run(&["status", "--history", "."]);
    assert_eq!(result.code, 2, "{}", result.stderr);
    result.assert_stdout_has("primitive postgres: password was changed");
    result.assert_stdout_lacks("Tr0");
    result.assert_stderr_has("pe-input-1");
}

#[test]
fn refuses_one_input_and_several_clusters() {
    let other = input(&START_FAILED.replace("pg", "web"), 2);
    let sandbox = Sandbox::new(&[
        ("pe-input-0", input(START_FAILED, 1).as_bytes()),
        ("pe-input-1", other.as_bytes()),
    ]);
    for (path, message) in [("pe-input-0", "at least two"), (".", "different clusters")] {
        let result = sandbox.run(&["status", "--history", path]);
        assert_eq!(result.code, 2, "{}", result.stderr);
        result.assert_stderr_has(message);
    }
}
