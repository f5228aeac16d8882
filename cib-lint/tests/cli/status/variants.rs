//! Causes that the saved CIBs do not show without an edit.

use cib_tests::text::Assertions as _;
use serde_json::json;

use super::{
    START_FAILED, edited, fields, fixture, problems, report, run, with_constraints, with_option,
};

/// Returns a CIB in which `db` and `vip` are stopped, although nothing keeps them from starting.
fn stopped() -> String {
    edited(
        &fixture("target-role"),
        "value=\"Stopped\"",
        "value=\"Started\"",
    )
}

#[test]
fn causes_do_not_need_the_scheduler() {
    let rule = r##"<rsc_location id="site" rsc="backup"><rule id="r" score="1"><expression id="e" attribute="#ra-version" operation="defined"/></rule></rsc_location>"##;
    let unknown = |cib: &str| report(&with_constraints(cib, rule), &[]);
    let report = unknown(START_FAILED);
    assert_eq!(report["next"]["known"], false);
    assert_eq!(problems(&report), ["postgres down failure"]);
    let report = unknown(&fixture("stop-failed"));
    assert_eq!(report["next"]["fenced"], json!(["pg2"]));
    assert_eq!(problems(&report), ["fs-data failed failure"]);
    let report = unknown(&stopped());
    assert_eq!(problems(&report), ["fs-data down unknown"]);
}

#[test]
fn pending_start_is_an_alarm_without_a_command() {
    let report = report(&stopped(), &[]);
    assert_eq!(problems(&report), ["fs-data down pending"]);
    assert_eq!(report["problems"][0]["step"], json!(null));
}

#[test]
fn lost_quorum_is_one_root_cause() {
    let cib = edited(&stopped(), "have-quorum=\"1\"", "have-quorum=\"0\"");
    let lost = report(&cib, &[]);
    assert_eq!(problems(&lost), ["no-quorum quorum"]);
    assert_eq!(
        fields(&lost["problems"][0]["consequences"], &["resource"]),
        ["fs-data", "postgres", "vip", "backup", "cache"]
    );
    let ignored = report(&with_option(&cib, "no-quorum-policy", "ignore"), &[]);
    assert_eq!(problems(&ignored), ["fs-data down pending"]);
}

#[test]
fn failed_stop_without_fencing_blocks() {
    let report = report(
        &with_option(&fixture("stop-failed"), "stonith-enabled", "false"),
        &[],
    );
    assert_eq!(problems(&report), ["fs-data blocked failure"]);
    assert_eq!(report["next"]["fenced"], json!([]));
    assert_eq!(
        report["problems"][0]["step"]["advice"],
        "stop it by hand on `pg2`, then run"
    );
}

#[test]
fn node_without_fence_device_needs_confirmation() {
    let cib = edited(
        &fixture("fencing-failed"),
        "value=\"pg1 pg2\"",
        "value=\"pg1\"",
    );
    // A wrong confirmation corrupts data, so it is never a command to paste.
    let step = &report(&cib, &[])["problems"][0]["step"];
    assert_eq!(step["commands"], json!([]));
    let advice = step["advice"].as_str().unwrap();
    advice.assert_starts("start the cluster on `pg2` first");
    advice.assert_has("is off, and only then run `stonith_admin --confirm pg2`");
}

#[test]
fn scheduler_explains_conflicting_constraints() {
    let constraints = r#"<rsc_location id="not-pg2" rsc="db" node="pg2" score="-INFINITY"/>
        <rsc_location id="pinned" rsc="backup" node="pg2" score="-INFINITY"/>
        <rsc_colocation id="apart" rsc="db" with-rsc="backup" score="-INFINITY"/>"#;
    let report = report(&with_constraints(&stopped(), constraints), &[]);
    assert_eq!(problems(&report), ["fs-data down constraint"]);
    let message = report["problems"][0]["message"].as_str().unwrap();
    message.assert_has("`apart`");
    message.assert_has("`not-pg2`");
}

#[test]
fn standby_and_leftover_ban_are_risks() {
    let standby = r#"<node id="2" uname="pg2"><instance_attributes id="a"><nvpair id="s" name="standby" value="on"/></instance_attributes></node>"#;
    let cib = edited(
        &fixture("healthy"),
        r#"<node id="2" uname="pg2"/>"#,
        standby,
    );
    assert_eq!(
        report(&cib, &[])["risks"],
        json!(["`pg2` is in standby, so nothing can fail over"])
    );
    let ban = r#"<rsc_location id="cli-ban-db-on-pg1" rsc="db" node="pg1" score="-INFINITY"/>"#;
    let cib = with_constraints(&fixture("healthy"), ban);
    assert_eq!(
        report(&cib, &[])["risks"][1],
        "if `pg2` fails, `db` and `vip` cannot run anywhere: a manual ban keeps `db` off `pg1` (`cli-ban-db-on-pg1`)"
    );
    assert_eq!(run(&cib, &[]).code, 0);
}

#[test]
fn failure_expires_at_time_of_scheduler_input() {
    let timeout = r#"<nvpair id="t" name="failure-timeout" value="60s"/><nvpair id="defaults-resource-stickiness""#;
    let cib = edited(
        START_FAILED,
        "<nvpair id=\"defaults-resource-stickiness\"",
        timeout,
    );
    let actions_at = |time: i64| {
        let cib = edited(&cib, "<cib ", &format!("<cib execution-date=\"{time}\" "));
        fields(
            &report(&cib, &[])["next"]["actions"],
            &["action", "resource"],
        )
    };
    // The starts failed at 1798326366.
    assert_eq!(actions_at(1_798_326_400), [""; 0]);
    assert!(actions_at(1_798_326_500).contains(&"start postgres".to_owned()));
}

#[test]
fn timed_option_applies_at_time_of_scheduler_input() {
    let window = r#"<cluster_property_set id="w"><rule id="r" score="0"><date_expression id="d" operation="lt" end="2020-01-01"/></rule><nvpair id="m" name="maintenance-mode" value="true"/></cluster_property_set></crm_config>"#;
    let cib = edited(&stopped(), "</crm_config>", window);
    for (time, is_in_window) in [(1_500_000_000, true), (1_798_326_500, false)] {
        let cib = edited(&cib, "<cib ", &format!("<cib execution-date=\"{time}\" "));
        let text = run(&cib, &[]).stdout;
        assert_eq!(text.contains("maintenance"), is_in_window, "{text}");
    }
}

#[test]
fn orphan_is_active_but_no_alarm() {
    let cib = edited(
        &fixture("healthy"),
        "<primitive id=\"backup\"",
        "<primitive id=\"archive\"",
    );
    let report = report(&cib, &[]);
    assert_eq!(
        problems(&report),
        ["backup orphaned orphan", "archive unprobed pending"]
    );
    assert_eq!(report["problems"][1]["alarm"], false);
    assert!(fields(&report["now"], &["resource", "node"]).contains(&"backup pg1".to_owned()));
}

#[test]
fn missing_score_prevents_promotion() {
    let cib = edited(
        &fixture("healthy"),
        "operation=\"promote\"",
        "operation=\"start\"",
    );
    assert_eq!(problems(&report(&cib, &[])), ["cache unpromoted pending"]);
    let report = report(
        &edited(&cib, "name=\"master-cache\"", "name=\"other\""),
        &[],
    );
    assert_eq!(problems(&report), ["cache unpromoted promotion-score"]);
    assert_eq!(report["next"]["actions"], json!([]));
}

#[test]
fn missing_device_is_in_first_line_and_a_risk() {
    let uncovered = |name| edited(&fixture(name), "value=\"pg1 pg2\"", "value=\"pg1\"");
    let summary = &report(&uncovered("fencing-failed"), &[])["summary"];
    summary
        .as_str()
        .unwrap()
        .assert_has("no device can fence `pg2`");
    assert_eq!(
        report(&uncovered("healthy"), &[])["risks"][0],
        "`pg2` has no fence device: if it fails, its resources may not fail over"
    );
}

#[test]
fn pending_stop_is_an_alarm_with_its_cause() {
    let ticket = r#"<rsc_ticket id="t" rsc="db" ticket="east" loss-policy="stop"/>"#;
    let cib = with_constraints(&fixture("healthy"), ticket);
    assert_eq!(problems(&report(&cib, &[])), ["fs-data stopping ticket"]);
    assert_eq!(run(&cib, &[]).code, 1);
}

#[test]
fn pending_demotion_is_an_alarm() {
    let ticket = r#"<rsc_ticket id="t" rsc="cache-clone" rsc-role="Promoted" ticket="east" loss-policy="demote"/>"#;
    let report = report(&with_constraints(&fixture("healthy"), ticket), &[]);
    assert_eq!(
        report["summary"],
        "1 of 5 services is being demoted: the ticket `east` is not granted"
    );
}

/// Returns a CIB in which `postgres` runs again, after its monitor has failed `count` times on `pg2`.
fn failed_repeatedly(count: u32) -> String {
    let counter = r#"name="fail-count-postgres#monitor_3000" value="#;
    let (old, new) = (format!("{counter}\"1\""), format!("{counter}\"{count}\""));
    edited(&fixture("slow"), &old, &new)
}

#[test]
fn loop_is_an_alarm_until_it_ends() {
    let cib = failed_repeatedly(250);
    assert_eq!(
        report(&cib, &[])["summary"],
        "All 5 services are running, but the monitor of `postgres` fails in a loop; its fail count on `pg2` is 250"
    );
    assert_eq!(run(&cib, &[]).code, 1);
    let a_day_later = edited(&cib, "<cib ", "<cib execution-date=\"1798413000\" ");
    assert_eq!(run(&a_day_later, &[]).code, 0);
    assert_eq!(run(&failed_repeatedly(9), &[]).code, 0);
}

#[test]
fn failure_shows_threshold_and_expiry() {
    let next = r#"<nvpair id="defaults-resource-stickiness""#;
    let settings = r#"<nvpair id="t" name="failure-timeout" value="1h"/><nvpair id="m" name="migration-threshold" value="3"/>"#;
    let cib = edited(&failed_repeatedly(2), next, &format!("{settings}{next}"));
    let cib = edited(&cib, "<cib ", "<cib execution-date=\"1798326600\" ");
    let message = &fields(&report(&cib, &[])["problems"], &["message"])[0];
    let end = "its fail count on `pg2` is 2, and its `migration-threshold` is 3; the failure expires at 2026-12-27 00:09:02 UTC";
    message.assert_ends(end);
}

#[test]
fn unmanaged_resource_shows_its_crash() {
    let crashed = edited(
        &fixture("unmanaged-crash"),
        "exit-reason=\"\"",
        "exit-reason=\"gone\"",
    );
    let report = report(&crashed, &[]);
    assert_eq!(
        fields(
            &report["problems"][0]["failures"],
            &["operation", "node", "result", "exit_reason"]
        ),
        ["monitor n2 not running gone"]
    );
}

#[test]
fn maintenance_ends_only_after_stopped_node_returns() {
    let cib = with_option(&fixture("fencing-failed"), "maintenance-mode", "true");
    let step = &report(&cib, &[])["problems"][0]["step"];
    assert_eq!(step["commands"], json!(["systemctl start pacemaker"]));
    let shut_down = edited(
        &cib,
        "join=\"down\" expected=\"member\"",
        "join=\"down\" expected=\"down\"",
    );
    let with_corosync = edited(&shut_down, "in_ccm=\"false\"", "in_ccm=\"true\"");
    for cib in [shut_down, with_corosync] {
        let report = report(&cib, &[]);
        assert_eq!(
            report["summary"],
            "2 of 5 services are running (the state of 3 is not known)"
        );
        for problem in report["problems"].as_array().unwrap() {
            assert_eq!(problem["step"], *step);
        }
    }
}
