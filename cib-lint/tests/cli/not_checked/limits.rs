//! A search or a simulation that gives up is no pass.

use std::fmt::Write as _;

use cib_tests::text::Assertions as _;

use crate::support::sandbox::RunOutput;
use crate::support::small_cluster::{files, with_bmcs};

/// Lints a healthy cluster with further lines.
fn lint(lines: &str, flags: &[&str]) -> RunOutput {
    let arguments = ["--now=2027-01-04", "--strict", "cib.crm", "corosync.conf"];
    files(&(with_bmcs(3, "") + lines), 3, "").run(&[flags, &arguments].concat())
}

#[test]
fn finds_rare_periods_without_fencing() {
    for (rule, period) in [
        (
            "monthdays=20 hours=2 minutes=0-29",
            "2027-01-20T02:00:00Z until 2027-01-20T02:30:00Z",
        ),
        (
            "weekdays=5 and date spec monthdays=13 and date spec hours=2",
            "2027-08-13T02:00:00Z until 2027-08-13T03:00:00Z, and again from 2028-10-13",
        ),
        ("years=2069 hours=2", "2069-01-01T02:00:00Z"),
        (
            "months=12",
            "2027-12-01T00:00:00Z until 2028-01-01T00:00:00Z, and again from 2028-12-01",
        ),
    ] {
        let ran = lint(
            &format!("property off: rule date spec {rule} stonith-enabled=false\n"),
            &[],
        );
        assert!(
            ran.code == 1 && ran.stdout.contains(period),
            "{rule}: {}",
            ran.stdout
        );
    }
}

#[test]
fn too_many_periods_hide_no_danger() {
    let mut windows = String::new();
    for year in 2030..2070 {
        let _ = writeln!(
            windows,
            "property w{year}: rule date in start={year}-01-01 end={year}-01-02 maintenance-mode=true"
        );
    }
    assert_eq!(lint(&windows, &[]).code, 2);

    let ran = lint(
        &(windows + "property off: rule date gt 2080-01-01 stonith-enabled=false\n"),
        &[],
    );
    ran.assert_stdout_has("error[fencing-disabled]");
}

#[test]
fn says_when_the_time_zone_matters() {
    for (spec, matters) in [("hours=5", true), ("months=6", false)] {
        let ran = lint(
            &format!("property off: rule date spec {spec} stonith-enabled=false\n"),
            &[],
        );
        assert_eq!(
            ran.stderr.contains("the nodes use UTC"),
            matters,
            "{}",
            ran.stderr
        );
    }
}

#[test]
fn simulates_a_cluster_with_many_remote_nodes() {
    let mut lines = "location only r0 rule -inf: #uname ne n1\n".to_owned();
    for number in 0..150 {
        let _ = writeln!(
            lines,
            "primitive r{number} ocf:pacemaker:remote op monitor interval=30s"
        );
    }
    lines += "primitive worker Dummy\nclone workers worker\n";
    let ran = lint(&lines, &["--select=healthy-node-fenced"]);
    ran.assert_stdout_has("[healthy-node-fenced]");
}

#[test]
fn fix_of_unknown_effect_is_held_back() {
    let lines = "primitive a Dummy\nprimitive b Dummy\ngroup g a b meta ordered=false
primitive web Dummy\nlocation dormant web -inf: n1.example.com
primitive pdu stonith:fence_apc_snmp params ip=pdu power_wait=5s pcmk_host_map=n1:1\n";
    let text = lint(lines, &["--fix", "--unsafe-fixes"]).stderr;
    let line = |word| text.lines().find(|line| line.contains(word)).unwrap();
    assert!(line("`dormant`").contains("not verified"), "{text}");
    assert!(line("power_wait").starts_with("cib-lint: fixed"), "{text}");

    let text = lint(
        &lines.replace("false", "true"),
        &["--fix", "--unsafe-fixes"],
    )
    .stderr;
    text.assert_lacks("not verified");
}

#[test]
fn diff_names_failures_that_it_cannot_simulate() {
    let old = with_bmcs(2, "no-quorum-policy=suicide") + "primitive web Dummy\n";
    for (quorum, is_known) in [("auto_tie_breaker: 1", false), ("two_node: 1", true)] {
        let before = files(&old, 2, quorum);
        let after = files(&format!("{old}location home web 10: n1\n"), 2, quorum);
        let text = before
            .run(&["diff", ".", after.0.path().to_str().unwrap()])
            .stdout;
        assert_eq!(
            !text.contains("the outcome of some failures"),
            is_known,
            "{text}"
        );
    }
}

#[test]
fn says_that_a_huge_colocation_is_truncated() {
    let ids: Vec<_> = (0..150).map(|number| format!("r{number}")).collect();
    let mut lines = format!("colocation apart -inf: {}\n", ids.join(" "));
    for id in ids {
        let _ = writeln!(lines, "primitive {id} Dummy");
    }
    let ran = lint(&lines, &["--select=colocations-opposite"]);
    assert_eq!(ran.code, 2, "{}", ran.stderr);
    ran.assert_stderr_has("too many pairs");
}
