//! The first line of `status`, and the order of its next actions.

use cib_tests::text::Assertions as _;

use super::{DRBD, REPORTS, cluster, run, serving, without_n2};

#[track_caller]
fn assert_first_line(cib: &str, code: i32, line: &str) {
    let result = run(cib, &["status"]);
    let first = result.stdout.lines().next();
    assert_eq!(
        (result.code, first),
        (code, Some(line)),
        "{}",
        result.stdout
    );
}

#[test]
fn names_the_condition_that_prevents_a_failover() {
    let start = "All 3 services are running, but";
    for (cib, condition) in [
        (
            without_n2(&serving("", ""), "down"),
            "cannot fail over: n2 is offline",
        ),
        (
            serving("", "standby=on"),
            "cannot fail over: n2 is in standby",
        ),
        (
            serving("", "db!"),
            "db and vip cannot fail over: db already failed on n2",
        ),
        (
            serving("location cli-ban-app-on-n2 app role=Started -inf: n2", ""),
            "cannot fail over: a manual ban keeps app off n2 (cli-ban-app-on-n2)",
        ),
        (
            serving("property maintenance-mode=true", ""),
            "the cluster is in maintenance mode, so Pacemaker does not react to failures",
        ),
    ] {
        assert_first_line(&cib, 0, &format!("{start} {condition}"));
    }
    assert_first_line(&serving("", ""), 0, "All 3 services are running");
}

#[test]
fn unrelated_condition_is_not_the_cause() {
    let ban = format!("{REPORTS}location cli-prefer-reports reports inf: n1\n");
    let ping = "location connected app rule -inf: defined pingd and pingd lte 0";
    let cib = cluster(&(ban + ping), "fs db vip reports pingd=1", "pingd=0");
    let stdout = run(&cib, &["status"]).stdout;
    let first = stdout.lines().next().unwrap();
    first.assert_has("if n1 fails, app cannot run anywhere: n2 cannot take over");
    first.assert_has("connected");
    first.assert_lacks("manual");
}

#[test]
fn names_what_stops_services_on_purpose() {
    let disabled = "primitive more Dummy meta target-role=Stopped\n";
    let needed = format!("{disabled}order first Mandatory: more app");
    let all = "property stop-all-resources=true";
    let option = "the cluster option stop-all-resources is set";
    for (cib, line) in [
        (
            serving(disabled, ""),
            "3 of 4 services are running (more is disabled)".to_owned(),
        ),
        (
            cluster(&needed, "more fs db vip", ""),
            "All 4 services are stopping: more is disabled".to_owned(),
        ),
        (
            cluster(&needed, "", ""),
            "All 4 services are stopped (3 of them only as a side effect): more is disabled"
                .to_owned(),
        ),
        (
            serving(all, ""),
            format!("All 3 services are stopping: {option}"),
        ),
        (
            cluster(all, "", ""),
            format!("All 3 services are stopped: {option}"),
        ),
    ] {
        assert_first_line(&cib, 0, &line);
    }
}

#[test]
fn recovery_names_its_node() {
    let probed = "property enable-startup-probes=false";
    let cib = without_n2(&cluster(probed, "", ""), "down");
    assert_first_line(
        &cib,
        1,
        "All 3 services are down, but starting on n1; n2 is offline",
    );

    let leaving = cluster("", "fs db vip standby=on", "");
    let line = "All 3 services are running, but app is moving to n2; n1 is in standby";
    assert_first_line(&leaving, 0, line);
}

#[test]
fn recovery_that_cannot_proceed_is_not_called_starting() {
    let waiting = without_n2(&cluster("", "", "fs db vip"), "member");
    let line = "All 3 services are down: n2 left the cluster unexpectedly, and is not fenced yet";
    assert_first_line(&waiting, 1, line);

    // `fs` starts, but the rest of its group cannot.
    let banned = cluster("property enable-startup-probes=false", "db!", "db!");
    assert_first_line(
        &banned,
        1,
        "All 3 services are down: the start of db failed",
    );

    for fixture in [
        include_str!("../../status/blocked.xml"),
        include_str!("../../status/stop-failed.xml"),
        include_str!("../../status/fencing-failed.xml"),
    ] {
        let stdout = run(fixture, &["status"]).stdout;
        let first = stdout.lines().next().unwrap();
        first.assert_has(" down: ");
        first.assert_lacks("starting");
    }
}

#[test]
fn actions_are_listed_in_the_order_in_which_they_run() {
    let next = |cib: &str| {
        let stdout = run(cib, &["status", "--format", "json"]).stdout;
        let report: serde_json::Value = serde_json::from_str(&stdout).unwrap();
        report["next"]["messages"].clone()
    };
    let takeover = without_n2(&cluster(DRBD, "drbd master-drbd=10000", ""), "down");
    let expected = [
        "Pacemaker promotes `drbd` on `n1`",
        "Pacemaker starts `app` on `n1`",
    ];
    assert_eq!(next(&takeover), serde_json::json!(expected));

    let stop = format!("{DRBD}property stop-all-resources=true");
    let stopping = without_n2(&cluster(&stop, "drbd+ master-drbd=10000 fs db", ""), "down");
    let messages = next(&stopping).to_string();
    let positions = ["`db`", "`fs`", "demotes", "`drbd` on `n1`\"]"]
        .map(|it| messages.find(it).expect(&messages));
    assert!(positions.is_sorted(), "{messages}");
}

#[test]
fn group_members_share_one_row() {
    let stdout = run(&cluster("", "fs!", "fs!"), &["status"]).stdout;
    let row = "db, vip  DOWN  needs fs, which is down and starts earlier in group app";
    stdout.assert_has(row);

    // `fs` is only about to start, so it is not what keeps `vip` down.
    let later = cluster("property enable-startup-probes=false", "db!", "db!");
    let stdout = run(&later, &["status"]).stdout;
    stdout.assert_has("vip  DOWN  needs db, which");
}

#[test]
fn first_line_and_nagios_skip_a_node_that_is_no_candidate() {
    let more = "node 3: n3 attributes maintenance=true\nlocation never app -inf: n3\nlocation cli-ban-app-on-n2 app -inf: n2\n";
    let nodes = [("n1", "sbd fs db vip"), ("n2", ""), ("n3", "")];
    let cib = super::running(&format!("{}{more}", super::APP), &nodes);
    let ban = "a manual ban keeps app off n2 (cli-ban-app-on-n2)";
    assert_first_line(
        &cib,
        0,
        &format!("All 3 services are running, but cannot fail over: {ban}"),
    );

    let nagios = run(&cib, &["status", "--format", "nagios"]).stdout;
    nagios.assert_has(ban);
    nagios.assert_lacks("n3");
}

#[test]
fn standby_does_not_hide_a_constraint() {
    let cib = serving("location never db -inf: n2", "standby=on");
    let line = "All 3 services are running, but cannot fail over: n2 is in standby, and even with every node available, ";
    let stdout = run(&cib, &["status"]).stdout;
    stdout.assert_starts(line);
}

#[test]
fn service_that_loses_a_dependency_can_still_fail_over() {
    let more = "primitive license Dummy\nlocation only license -inf: n2\norder first Mandatory: license app";
    let stdout = run(&cluster(more, "license", "fs db vip"), &["status"]).stdout;
    let line = "All 4 services are running, but if n1 fails, app cannot run anywhere";
    stdout.assert_starts(line);
}

#[test]
fn storage_stops_after_its_user_has_left() {
    let more = "primitive disk Dummy\nclone disks disk meta interleave=true\norder first Mandatory: disks app";
    let stdout = run(
        &cluster(more, "disk fs db vip standby=on", "disk"),
        &["status"],
    )
    .stdout;
    let positions = ["app from n1", "stops disk"].map(|it| stdout.find(it).expect(&stdout));
    assert!(positions.is_sorted(), "{stdout}");
}
