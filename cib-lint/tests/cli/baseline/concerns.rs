//! What the body of a review warns about, or leaves unchecked, also reaches its headline and its JSON.

use cib_tests::text::Assertions as _;
use serde_json::Value;

use super::outages::{shop, stop};
use super::summary::headline;
use super::verdicts::{CLUSTER, COROSYNC, change, diff, review};
use crate::support::sandbox::{RunOutput, Sandbox};

const MONITOR: &str = "systemd:app op monitor interval=60s";

/// Returns the shop with these further words after the monitor of `app`, the last member of its group.
fn app(words: &str) -> String {
    shop().replace(MONITOR, &format!("{MONITOR} {words}"))
}

/// Returns the outcome of a JSON report, and its messages about the change.
fn outcome_and_gaps(ran: &RunOutput) -> (String, Vec<String>) {
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let entries = report["not_checked"].as_array().unwrap().iter();
    let gaps = entries.filter(|entry| entry["cause"] == "rule");
    (
        text(&report["outcome"]),
        gaps.map(|entry| text(&entry["message"])).collect(),
    )
}

fn diff_as_json(sandbox: &Sandbox) -> RunOutput {
    sandbox.run(&[
        "diff",
        "--now=2027-01-05T12:00:00Z",
        "--format=json",
        "old",
        "new",
    ])
}

#[test]
fn lost_recovery_is_a_warning() {
    let second = "op monitor interval=300s OCF_CHECK_LEVEL=10";
    let stays_down = "`app` stays down if it fails";
    for (old, new, warning) in [
        (String::new(), "on-fail=block".to_owned(), stays_down),
        (String::new(), "on-fail=ignore".to_owned(), stays_down),
        (
            second.to_owned(),
            format!("on-fail=block {second}"),
            stays_down,
        ),
        (String::new(), format!("{second} on-fail=block"), stays_down),
        (
            format!("on-fail=block {second}"),
            format!("on-fail=block {second} on-fail=block"),
            stays_down,
        ),
        (
            String::new(),
            "op stop interval=0 timeout=100s on-fail=block".to_owned(),
            "`app` is not recovered if it fails to stop",
        ),
    ] {
        let sandbox = change(&app(&old), &app(&new));
        assert_eq!(
            headline(&sandbox),
            format!("passed with a caution: `demo`: {warning}"),
            "{new}"
        );
        assert_eq!(diff(&sandbox).code, 1, "{new}");
    }
}

#[test]
fn unchanged_or_restored_recovery_is_no_warning() {
    let mixed = app("on-fail=block op monitor interval=300s OCF_CHECK_LEVEL=10");
    for (new, expected) in [
        (
            mixed.replace("systemd:db", "systemd:db2"),
            "passed: `demo`: restarts ",
        ),
        (
            mixed.replace("on-fail=block", ""),
            "passed: no services are affected",
        ),
    ] {
        let sandbox = change(&mixed, &new);
        headline(&sandbox).assert_starts(expected);
        assert_eq!(
            outcome_and_gaps(&review(&sandbox, "json")),
            ("passed".to_owned(), Vec::new())
        );
    }
}

#[test]
fn hidden_side_effect_is_a_warning() {
    let renamed = |cluster: &str| {
        change(
            cluster,
            &cluster.replace("primitive vip", "primitive address"),
        )
    };
    let sandbox = renamed(CLUSTER);
    assert_eq!(
        headline(&sandbox),
        "passed with a caution: `demo`: the address can stay down until the next monitor; renames `vip`"
    );
    let report = review(&sandbox, "json").stdout;
    report.assert_has("hidden side effect");
    report.assert_has("safe way");

    let stopped = CLUSTER.replace("2.10", "2.10 meta target-role=Stopped");
    assert_eq!(
        headline(&renamed(&stopped)),
        "passed: no services are affected"
    );
}

#[test]
fn worse_failure_is_never_an_all_clear() {
    let text = headline(&change(&shop(), &app("on-fail=fence")));
    text.assert_starts("passed with a caution: `demo`: if app fails, ");
    text.assert_has(" is fenced");

    // Moving such a service makes no failure worse.
    let sticky =
        app("on-fail=fence") + "rsc_defaults resource-stickiness=100\nlocation home shop 500: a\n";
    let text = headline(&change(&sticky, &sticky.replace("500: a", "500: b")));
    text.assert_starts("passed: `demo`: may move");
}

#[test]
fn gap_makes_the_outcome_unknown() {
    let dated =
        format!("{CLUSTER}location night vip rule -inf: #uname eq c and date spec hours=1-2\n");
    let ignored_start = app("op start interval=0 timeout=100s on-fail=ignore");
    for (old, new, gap) in [
        (
            dated.clone(),
            dated.replace("/etc/pw", "/etc/new"),
            "what rules with dates do at other times",
        ),
        (
            ignored_start.clone(),
            ignored_start.replace(MONITOR, &format!("{MONITOR} timeout=200s")),
            "the outcome of some failures, because a failed start of `app` is ignored",
        ),
    ] {
        let sandbox = change(&old, &new);
        assert_eq!(
            headline(&sandbox),
            format!("did not fail: `demo`: not checked: {gap}")
        );
        for ran in [review(&sandbox, "json"), diff_as_json(&sandbox)] {
            assert_eq!(
                outcome_and_gaps(&ran),
                ("unknown".to_owned(), vec![gap.to_owned()])
            );
            assert_eq!(ran.code, 0);
        }
    }
}

#[test]
fn effects_that_are_never_predicted_are_listed() {
    let sandbox = change(CLUSTER, CLUSTER);
    sandbox.write(
        "new/corosync.conf",
        COROSYNC.replace("totem {", "totem {\n token: 5000"),
    );
    sandbox.write("old.json", sandbox.run(&["--format=json", "old"]).stdout);
    for (baseline, gap) in [
        ("old", "the effects of changing corosync.conf"),
        (
            "old.json",
            "the effect of a change, because the baseline is a saved report",
        ),
    ] {
        let ran = sandbox.run(&["--format=json", "--baseline", baseline, "new"]);
        assert_eq!(
            outcome_and_gaps(&ran),
            ("passed".to_owned(), vec![gap.to_owned()])
        );
    }
}

#[test]
fn reason_names_the_owner_only_if_the_line_does_not() {
    let summary = review(
        &change(CLUSTER, &CLUSTER.replace("2.10", "2.11")),
        "markdown",
    )
    .stdout;
    summary.assert_has("restart `vip`: `ip` changed (line 7)");

    let summary = review(
        &change(&shop(), &shop().replace("systemd:db", "systemd:db2")),
        "markdown",
    )
    .stdout;
    summary.assert_has("` of db changed (line ");
}

#[test]
fn accepted_outage_stays_in_a_failed_headline() {
    let new = stop(&shop(), &["shop"]) + "primitive web systemd:web\n";
    let sandbox = change(&shop(), &new);
    let entry = "[[allow]]\nrule = 'change-causes-outage'\nsubject = 'cache'\nreason = 'planned'\n";
    sandbox.write("cib-lint.toml", entry);
    let text = headline(&sandbox);
    text.assert_starts("failed: `demo`: `web` ");
    text.assert_ends("takes down `cache`");
}

#[test]
fn new_risk_to_a_service_is_no_all_clear() {
    let unordered = format!(
        "{CLUSTER}primitive mail systemd:postfix op monitor interval=60s\ncolocation with-vip inf: mail vip\n"
    );
    let ordered = format!("{unordered}order vip-first Mandatory: vip mail\n");
    let text = headline(&change(&ordered, &unordered));
    text.assert_starts("passed: `demo`: `mail` ");
    headline(&change(&unordered, &ordered)).assert_lacks("`mail`");
}
