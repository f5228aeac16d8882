//! A failed fencing breaks a node that still waits for it, and disputes any other until a device has fenced it.

use cib_tests::text::Assertions as _;
use serde_json::Value;

use super::running_votes::{PAIR, TWO_NODE, node, run_live, votes};
use crate::support::running_cib::running;
use crate::support::sandbox::Sandbox;

const FAILED: &str =
    r#"status="failed" client="pacemaker-controld.7" completed="2026-06-01 10:00:10Z""#;
const SUCCEEDED: &str = r#"status="success" delegate="n1" completed="2026-06-01 10:00:20Z""#;
const CONFIRMED: &str = r#"status="success" delegate="a human" completed="2026-06-01 10:00:20Z""#;
const PENDING: &str = r#"status="pending" client="pacemaker-controld.7""#;
/// A test that ended after the last resource action, and before [`FAILED`].
const FAILED_TEST: &str =
    r#"status="failed" client="stonith_admin.9" completed="2026-06-01 09:00:00Z""#;
const FAILED_RETRY: &str =
    r#"status="failed" client="stonith_admin.9" completed="2026-06-01 10:00:30Z""#;

const ONLINE: &str = r#"uname="n2" in_ccm="true" crmd="online" join="member" expected="member""#;
const ADVICE: [&str; 3] = [
    "cib-lint fencing --live --probe",
    "stonith_admin --reboot n2",
    "stonith_admin --history n2 --cleanup",
];

fn online() -> String {
    running("primitive vip Dummy\n", &[("n1", "sbd"), ("n2", "vip")])
}

fn lost() -> String {
    online().replace(
        ONLINE,
        r#"uname="n2" in_ccm="false" crmd="offline" join="down" expected="member""#,
    )
}

fn failed_stop() -> String {
    online().replace(
        r#"vip_start_0" operation="start" call-id="2" rc-code="0""#,
        r#"vip_stop_0" operation="stop" call-id="2" rc-code="1""#,
    )
}

fn offline(resources: &str) -> String {
    running("primitive vip Dummy\n", &[("n1", "vip"), ("n2", resources)]).replace(
        ONLINE,
        r#"uname="n2" in_ccm="false" crmd="offline" join="down" expected="down""#,
    )
}

/// Returns a node whose fencer has these attempts to fence `n2`.
fn cluster(cib: &str, attempts: &[&str]) -> Sandbox {
    let event = |attempt| format!(r#"<fence_event action="reboot" target="n2" {attempt}/>"#);
    let events: Vec<_> = attempts.iter().map(event).collect();
    let history = format!("<pacemaker-result>{}</pacemaker-result>", events.concat());

    let sandbox = node(TWO_NODE, &votes(2, "2Node Quorate WaitForAll", PAIR));
    sandbox.write("stonith_admin", format!("#!/bin/sh\necho '{history}'\n"));
    sandbox.write("live.txt", cib);
    sandbox
}

fn json(sandbox: &Sandbox, command: &str) -> Value {
    serde_json::from_str(&run_live(sandbox, &[command, "--format=json"], &[]).stdout).unwrap()
}

#[test]
fn failure_counts_according_to_its_time() {
    let (online, lost) = (online(), lost());
    let fenced = running("", &[("n1", "sbd"), ("n2", "")]).replace(
        ONLINE,
        r#"uname="n2" in_ccm="false" crmd="offline" join="down" expected="down""#,
    );
    let failed_stop = failed_stop();
    // The node has started a service one day after the failed attempt.
    let lost_again = lost.replace("1780300800", "1780394400");
    let without_quorum = lost.replace(r#"have-quorum="1""#, r#"have-quorum="0""#);

    for (cib, attempts, verdict) in [
        (&lost, &[FAILED][..], "broken"),
        (&lost, &[PENDING, FAILED], "broken"),
        (&lost, &[PENDING, FAILED, FAILED_TEST], "broken"),
        (&lost, &[FAILED_RETRY], "broken"),
        (&failed_stop, &[FAILED], "broken"),
        (&lost, &[PENDING, FAILED_TEST], "disputed"),
        (&without_quorum, &[FAILED_TEST], "disputed"),
        (&lost_again, &[PENDING, FAILED], "disputed"),
        (&online, &[FAILED_TEST], "disputed"),
        (&online, &[FAILED], "disputed"),
        (&online, &[CONFIRMED, FAILED], "disputed"),
        (&fenced, &[CONFIRMED, FAILED], "disputed"),
        (&online, &[FAILED_RETRY, SUCCEEDED], "disputed"),
        (&lost, &[PENDING], "fenceable"),
        (&lost, &[PENDING, SUCCEEDED, FAILED], "fenceable"),
        (&online, &[SUCCEEDED, FAILED], "fenceable"),
        (&fenced, &[SUCCEEDED, FAILED], "fenceable"),
        (&online, &[CONFIRMED], "fenceable"),
        (&online, &[], "fenceable"),
    ] {
        let sandbox = cluster(cib, attempts);
        let lint = json(&sandbox, "check");
        let verdicts = &lint["clusters"][0]["verdicts"];
        assert_eq!(verdicts[0]["verdict"], "fenceable", "{attempts:?}");
        assert_eq!(verdicts[1]["verdict"], verdict, "{attempts:?}");
        let result = match verdict {
            "broken" => "failed",
            "disputed" => "not-checked",
            _ => "passed",
        };
        assert_eq!(lint["core_checks"][0]["result"], result, "{attempts:?}");

        let report = run_live(&sandbox, &["fencing"], &[]);
        assert_eq!(report.code, i32::from(verdict == "broken"), "{report:?}");
        assert_eq!(
            report.stdout.contains("--probe"),
            verdict != "fenceable",
            "{report:?}"
        );
    }
}

#[test]
fn lost_node_counts_only_failures_since_its_loss() {
    let sandbox = cluster(&lost(), &[FAILED_RETRY, FAILED, FAILED_TEST]);
    for (command, words) in [
        ("check", "the last 2 attempts"),
        ("status", "2 attempts to fence"),
    ] {
        let report = json(&sandbox, command).to_string();
        assert!(
            report.contains(words) && report.contains(ADVICE[0]),
            "{report}"
        );
    }

    let status = json(&cluster(&lost(), &[PENDING, FAILED_TEST]), "status");
    assert!(
        status["summary"]
            .as_str()
            .unwrap()
            .ends_with("has not finished"),
        "{status:#}"
    );
}

#[test]
fn earlier_failure_names_probe_test_and_cleanup() {
    for attempts in [&[FAILED_TEST][..], &[CONFIRMED, FAILED]] {
        let sandbox = cluster(&online(), attempts);
        for command in ["check", "fencing", "status"] {
            let report = json(&sandbox, command).to_string();
            assert!(ADVICE.iter().all(|step| report.contains(step)), "{report}");
        }
        assert_eq!(json(&sandbox, "fencing")["outcome"], "unknown");
        assert_eq!(json(&sandbox, "drill")["outcome"], "unknown");

        let monitoring = run_live(&sandbox, &["status", "--format=nagios"], &[]);
        assert_eq!(monitoring.code, 1, "{monitoring:?}");
        monitoring.assert_stdout_has("attempt to fence n2");
    }

    let repaired = cluster(&online(), &[SUCCEEDED, FAILED]);
    let monitoring = run_live(&repaired, &["status", "--format=nagios"], &[]);
    monitoring.assert_stdout_has("running");
    monitoring.assert_stdout_lacks("attempt");
}

#[test]
fn unreadable_history_doubts_only_a_waiting_node() {
    // The stand-in for `stonith_admin` fails.
    let sandbox = node(TWO_NODE, &votes(2, "2Node Quorate WaitForAll", PAIR));
    for (cib, result) in [(lost(), "not-checked"), (online(), "passed")] {
        sandbox.write("live.txt", cib);
        let lint = json(&sandbox, "check");
        assert_eq!(lint["core_checks"][0]["result"], result);
        assert!(
            lint["not_checked"]
                .to_string()
                .contains("no earlier fencing has failed"),
            "{lint:#}"
        );
        assert_eq!(run_live(&sandbox, &["fencing"], &[]).code, 0);
    }
}

#[test]
fn all_commands_advise_probe_retry_and_confirmation() {
    for (cib, is_online) in [(lost(), false), (failed_stop(), true)] {
        let sandbox = cluster(&cib, &[FAILED]);
        for command in ["check", "fencing", "status"] {
            let report = json(&sandbox, command).to_string();
            for step in [
                ADVICE[0],
                ADVICE[1],
                "make sure that `n2` is off, and only then run `stonith_admin --confirm n2`",
            ] {
                assert!(report.contains(step), "{command}: {step}: {report}");
            }
            let standby = "put `n2` in standby (it is online, and a retry restarts it)";
            assert_eq!(report.contains(standby), is_online, "{command}: {report}");
        }
    }
}

#[test]
fn node_without_quorum_is_not_told_to_retry() {
    let cib = lost().replace(r#"have-quorum="1""#, r#"have-quorum="0""#);
    let sandbox = cluster(&cib, &[FAILED]);
    for command in ["check", "fencing", "status"] {
        let report = json(&sandbox, command).to_string();
        assert!(
            report.contains("`n2` may still be running the services")
                && !report.contains("--reboot"),
            "{command}: {report}"
        );
    }
}

#[test]
fn fenced_node_that_stays_away_may_be_cut_off() {
    const DOUBT: &str = "`n2` was fenced at 2026-06-01 10:00:20 UTC, and has not rejoined: if the cluster already runs there, check the network";
    let pinned = |cib: String| {
        let pin = r#"<constraints><rsc_location id="pin" rsc="sbd" node="n1" score="-INFINITY"/>"#;
        cib.replace("<constraints>", pin)
    };
    // The node was shut down one day after its fencing.
    let stopped_later = offline("sbd")
        .replace(
            r#"sbd_start_0" operation="start""#,
            r#"sbd_stop_0" operation="stop""#,
        )
        .replace("1780300800", "1780394400");
    for (cib, attempts, is_doubted) in [
        (offline(""), &[SUCCEEDED][..], true),
        (offline(""), &[CONFIRMED], false),
        (offline(""), &[], false),
        (stopped_later, &[SUCCEEDED], false),
    ] {
        let report = json(&cluster(&pinned(cib), attempts), "status").to_string();
        report.assert_has("systemctl start pacemaker");
        assert_eq!(report.contains(DOUBT), is_doubted, "{report}");
    }
}

#[test]
fn retry_has_the_timeout_of_the_cluster() {
    for (timeout, retry, in_pcs) in [
        (
            "210s",
            "stonith_admin --reboot n2 --timeout 210",
            "stonith_admin --reboot n2 --timeout 210",
        ),
        ("2min", "stonith_admin --reboot n2", "pcs stonith fence n2"),
    ] {
        let option = format!(
            r#"<nvpair id="limit" name="stonith-timeout" value="{timeout}"/></cluster_property_set>"#
        );
        let with_option = |cib: String| cib.replace("</cluster_property_set>", &option);
        let waiting = cluster(&with_option(lost()), &[FAILED]);
        let tested = cluster(&with_option(online()), &[FAILED_TEST]);
        for (sandbox, command) in [(&waiting, "check"), (&tested, "check"), (&tested, "status")] {
            let report = json(sandbox, command).to_string();
            assert!(
                report.contains(&format!("`{retry}`")),
                "{command}: {report}"
            );
        }
        for sandbox in [&waiting, &tested] {
            let report = run_live(sandbox, &["fencing"], &[]).stdout;
            let words = Vec::from_iter(report.split_whitespace()).join(" ");
            assert!(words.contains(&format!("`{retry}`")), "{report}");
        }

        let status = run_live(&waiting, &["status", "--commands=pcs"], &[]).stdout;
        status.assert_has(&format!("{in_pcs}\n"));
    }
}
