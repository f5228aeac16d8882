//! `cib-lint status --history`.

use super::{START_FAILED, edited, fields, fixture, validated};
use crate::support::running_cib::running;
use crate::support::sandbox::{RunOutput, Sandbox};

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

/// Returns the history of a series with one input for each hour, for a period that begins after the sixth. Each state has
/// the resources on `n1`. Asserts that a replay of all inputs, which HTML needs, gives the same text.
fn recent_history(states: [(&str, &str); 8]) -> RunOutput {
    // 2026-06-01T08:00Z, the time of the recorded operations.
    const START: u32 = 1_780_300_800;
    let sandbox = Sandbox::new(&[]);
    let mut epoch = 1;
    for (hour, (services, on_n1)) in (0..).zip(states) {
        epoch += usize::from(hour > 0 && services != states[hour as usize - 1].0);
        let time = START + 3600 * hour;
        let mut cib = running(services, &[("n1", on_n1), ("n2", "sbd")])
            .replace(r#" epoch="1""#, &format!(r#" epoch="{epoch}""#))
            .replace(r#"num_updates="0""#, &format!(r#"num_updates="{hour}""#));
        // A failed start, and the stop after it, are new in their input.
        for result in [r#"call-id="2" rc-code="1""#, r#"call-id="3" rc-code="0""#] {
            let at =
                |time| format!(r#"{result} op-status="0" interval="0" last-rc-change="{time}""#);
            cib = cib.replace(&at(START), &at(time));
        }
        sandbox.write(&format!("inputs/pe-input-{hour}"), input(&cib, time));
    }

    let command = [
        "status",
        "--history",
        "--since=2026-06-01T13:45Z",
        "--debug",
        "inputs",
    ];
    let result = sandbox.run(&command);
    let whole = sandbox.run(&[&command[..], &["-o", "html:history.html"]].concat());
    whole.assert_stderr_lacks("history: starts at");
    assert_eq!((result.code, &result.stdout), (whole.code, &whole.stdout));
    result
}

const WEB: &str = "primitive web Dummy\nprimitive db Dummy\n";
const HEALTHY: (&str, &str) = (WEB, "web db");

#[test]
fn period_needs_no_input_before_a_lull() {
    let mut states = [HEALTHY; 8];
    states[1] = (WEB, "web! db");
    states[7] = (WEB, "web db!");
    let result = recent_history(states);
    result.assert_stderr_has("history: starts at inputs/pe-input-5");
    result.assert_stdout_has("the start of db failed");
}

#[test]
fn outage_that_reaches_into_the_period_is_whole() {
    let mut states = [(WEB, "db"); 8];
    states[..2].fill(HEALTHY);
    states[2] = (WEB, "web! db");
    let result = recent_history(states);
    result.assert_stderr_has("history: starts at inputs/pe-input-1");
    result.assert_stdout_has("10:00:00");
}

#[test]
fn deleted_service_needs_the_inputs_before_it() {
    let mut states = [("primitive db Dummy\n", "db"); 8];
    states[..2].fill(HEALTHY);
    states[2] = (WEB, "web! db");
    recent_history(states).assert_stderr_has("history: starts at inputs/pe-input-1");
}
