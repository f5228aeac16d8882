//! Causes that the saved CIBs do not show without an edit.

use serde_json::json;

use super::{START_FAILED, edited, fields, fixture, problems, report, run};

fn with_constraints(cib: &str, constraints: &str) -> String {
    edited(
        cib,
        "</constraints>",
        &format!("{constraints}</constraints>"),
    )
}

fn with_option(cib: &str, name: &str, value: &str) -> String {
    let end = "</cluster_property_set>";
    edited(
        cib,
        end,
        &format!("<nvpair id=\"added\" name=\"{name}\" value=\"{value}\"/>{end}"),
    )
}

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
    assert_eq!(
        report(&cib, &[])["problems"][0]["step"]["commands"],
        json!(["stonith_admin --confirm pg2"])
    );
}

#[test]
fn scheduler_explains_conflicting_constraints() {
    let constraints = r#"<rsc_location id="not-pg2" rsc="db" node="pg2" score="-INFINITY"/>
        <rsc_location id="pinned" rsc="backup" node="pg2" score="-INFINITY"/>
        <rsc_colocation id="apart" rsc="db" with-rsc="backup" score="-INFINITY"/>"#;
    let report = report(&with_constraints(&stopped(), constraints), &[]);
    assert_eq!(problems(&report), ["fs-data down constraint"]);
    let message = report["problems"][0]["message"].as_str().unwrap();
    assert!(
        message.contains("`apart`") && message.contains("`not-pg2`"),
        "{message}"
    );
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
        "if `pg2` fails, `fs-data`, `postgres` and `vip` cannot run anywhere"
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
fn orphan_is_active_but_no_alarm() {
    let cib = edited(
        &fixture("healthy"),
        "<primitive id=\"backup\"",
        "<primitive id=\"archive\"",
    );
    let report = report(&cib, &[]);
    assert_eq!(
        problems(&report),
        ["archive down pending", "backup orphaned orphan"]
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
    assert!(
        summary
            .as_str()
            .unwrap()
            .contains("no device can fence `pg2`")
    );
    assert_eq!(
        report(&uncovered("healthy"), &[])["risks"][0],
        "no device can fence `pg2`, so a failure of that node can block the recovery"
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
fn repeated_failure_shows_its_count() {
    let counter = r#"name="fail-count-postgres#monitor_1000" value="250""#;
    let cib = edited(
        &fixture("slow"),
        r#"name="master-cache""#,
        &format!(r#"{counter}/><nvpair id="m" name="master-cache""#),
    );
    let report = report(&cib, &[]);
    let message = report["problems"][0]["message"].as_str().unwrap();
    assert!(
        message.contains("its fail count on `pg2` is 251, on `pg1` is 250"),
        "{message}"
    );
}
