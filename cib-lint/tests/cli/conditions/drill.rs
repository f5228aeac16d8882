//! The drill blames the present conditions only for the outages that end with them.

use std::collections::BTreeSet;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use super::{DRBD, REPORTS, cluster, run, serving, without_n2};

/// Returns the causes of the outages of `subject`, over all events.
fn causes(cib: &str, subject: &str) -> BTreeSet<String> {
    let report: Value =
        serde_json::from_str(&run(cib, &["drill", "--format", "json"]).stdout).unwrap();
    let events = report["events"].as_array().unwrap().iter();
    let harms = events
        .filter_map(|event| event["harms"].as_array())
        .flatten();
    harms
        .filter(|harm| harm["kind"] == "runs-nowhere" && harm["subject"] == subject)
        .map(|harm| harm["cause"].as_str().unwrap_or("none").to_owned())
        .collect()
}

fn text(cib: &str) -> String {
    let stdout = run(cib, &["drill"]).stdout;
    stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn replicated(more: &str, n2: &str) -> String {
    let n1 = "drbd+ master-drbd=10000 fs db vip";
    cluster(&format!("{DRBD}{more}"), n1, n2)
}

#[test]
fn blames_the_condition_instead_of_a_correct_colocation() {
    let replica = "drbd master-drbd=10000";
    for (cib, cause) in [
        (
            replicated("", &format!("{replica} db!")),
            "`db` already failed on `n2`",
        ),
        (replicated("", "standby=on"), "`n2` is in standby"),
        (without_n2(&replicated("", ""), "down"), "`n2` is offline"),
        (
            without_n2(&replicated("", replica), "member"),
            "`n2` is waiting for fencing",
        ),
    ] {
        assert_eq!(causes(&cib, "db"), BTreeSet::from([cause.to_owned()]));
        let (text, cause) = (text(&cib), cause.replace('`', ""));
        text.assert_has(&format!("Present conditions {cause}"));
        text.assert_ends(&format!("events, because {cause}"));
    }
}

#[test]
fn shows_an_offline_node_and_does_not_fence_the_last_one() {
    let offline = text(&without_n2(&serving("", ""), "down"));
    offline.assert_has("n2 (offline)");
    offline.assert_lacks("fences n1");

    let healthy = text(&serving("", ""));
    healthy.assert_has("n2 (idle)");
    healthy.assert_has("fences n1");
    healthy.assert_lacks("Present conditions");
}

#[test]
fn configuration_is_still_blamed_for_its_own_outages() {
    let pinned = format!("{REPORTS}location only-on-n1 reports -inf: n2");
    let cib = cluster(&pinned, "fs db vip reports", "db!");
    let reports = causes(&cib, "reports");
    assert!(reports.contains("`only-on-n1`"), "{reports:?}");
    assert!(
        reports.iter().all(|it| !it.contains("failed")),
        "{reports:?}"
    );
    assert_eq!(
        causes(&cib, "db"),
        BTreeSet::from(["`db` already failed on `n2`".to_owned()])
    );
    text(&cib).assert_ends("partly because db already failed on n2");
}

#[test]
fn other_state_of_the_cluster_is_not_removed() {
    // The replica on `n2` is out of sync, which the failure of `reports` has nothing to do with.
    let cib = replicated(REPORTS, "drbd master-drbd=-INFINITY reports!");
    let causes = causes(&cib, "db");
    assert!(!causes.is_empty());
    text(&cib).assert_has("because `app-with-drbd` requires drbd");
    assert!(
        causes.iter().all(|it| !it.contains("reports")),
        "{causes:?}"
    );
}

#[test]
fn manual_ban_keeps_its_id_and_line() {
    let cib = serving("location cli-ban-app-on-n2 app -inf: n2", "");
    assert!(causes(&cib, "fs").contains("`cli-ban-app-on-n2`"));
    text(&cib).assert_has("because of `cli-ban-app-on-n2` (line ");
}

#[test]
fn standby_counts_without_a_status() {
    let cib = r#"<configuration><constraints/>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2">
<instance_attributes id="a"><nvpair id="s" name="standby" value="on"/></instance_attributes></node></nodes>
<resources><primitive id="web" class="systemd" type="nginx"/></resources></configuration>"#;
    let stdout = text(cib);
    stdout.assert_has("because n2 is in standby");
    stdout.assert_lacks("offline");
}

#[test]
fn blames_only_the_condition_whose_end_is_enough() {
    let unmanaged = "primitive reports Dummy meta is-managed=false";
    let cib = cluster(unmanaged, "fs db vip", "reports db!");
    let failed = "`db` already failed on `n2`";
    assert_eq!(causes(&cib, "db"), BTreeSet::from([failed.to_owned()]));

    // Neither the cleanup nor the end of the standby is enough alone.
    let both = format!("`n2` is in standby, and {failed}");
    assert_eq!(
        causes(&serving("", "db! standby=on"), "db"),
        BTreeSet::from([both])
    );
}

#[test]
fn rule_that_bans_the_other_node_is_named_too() {
    let ping = "location connected app rule -inf: defined pingd and pingd lte 0";
    let three = format!("node 3: n3\n{ping}");
    let nodes = [
        ("n1", "sbd fs db vip pingd=1"),
        ("n2", "pingd=1 standby=on"),
        ("n3", "pingd=0"),
    ];
    let text = text(&super::running(&format!("{}{three}\n", super::APP), &nodes));
    let cause = "because n2 is in standby, and because of `connected` (line ";
    text.assert_has(cause);
}

#[test]
fn failure_on_a_node_in_maintenance_is_not_noticed() {
    let frozen = text(&cluster("", "fs db vip maintenance=true", ""));
    frozen.assert_has("app fails NOT NOTICED: in maintenance");

    let other_node = text(&serving("", "maintenance=true"));
    other_node.assert_lacks("app fails NOT NOTICED");
}

#[test]
fn resource_blocked_by_a_failure_is_an_outage() {
    let text = text(&include_str!("../../status/blocked.xml").replace("fence_dummy", "fence_xvm"));
    text.assert_ends("even without a failure (backup)");
}
