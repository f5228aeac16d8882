//! A node as the subject of a report.

use cib_tests::text::Assertions as _;

use super::{fields, fixture, report, run};
use crate::support::running_cib::running;

const SERVICES: &str = "primitive web systemd:web op monitor interval=10s
primitive job systemd:job op monitor interval=10s
location only-n2 job -inf: n1
";

#[test]
fn lost_node_has_its_cause_and_consequences() {
    let cib = fixture("fencing-failed");
    let of_node = report(&cib, &["pg2"]);
    of_node["summary"].as_str().unwrap().assert_starts("`pg2` ");
    assert_eq!(of_node["problems"][0], report(&cib, &[])["problems"][0]);
    assert_eq!(run(&cib, &["pg2"]).code, 1);
}

#[test]
fn node_has_only_the_problems_that_concern_it() {
    let cib = running(SERVICES, &[("n1", "sbd web"), ("n2", "job!")]);
    let healthy = report(&cib, &["n1"]);
    assert_eq!(healthy["summary"], "`n1` is online, and runs `web`");
    assert_eq!(run(&cib, &["n1"]).code, 0, "{healthy:#}");

    let failed = report(&cib, &["n2"]);
    assert_eq!(fields(&failed["problems"], &["resource"]), ["job"]);
    assert_eq!(run(&cib, &["n2"]).code, 1);
}

#[test]
fn node_in_standby_has_the_services_it_strands() {
    let cib = running(SERVICES, &[("n1", "sbd web"), ("n2", "standby=on")]);
    let report = report(&cib, &["n2"]);
    let summary = report["summary"].as_str().unwrap();
    summary.assert_starts("`n2` is in standby, and runs no service");
    assert_eq!(fields(&report["problems"], &["resource"]), ["job"]);
}

#[test]
fn resource_wins_over_node_of_same_name() {
    let cib = running("primitive n1 systemd:web\n", &[("n1", "sbd"), ("n2", "n1")]);
    assert_eq!(report(&cib, &["n1"])["summary"], "`n1` runs on `n2`");
}

#[test]
fn suggests_similar_node() {
    let result = run(&fixture("healthy"), &["pg22"]);
    let expected = "`pg22` is not a resource, a node or a file; did you mean `pg2`?";
    assert_eq!(result.code, 2, "{result:?}");
    result.assert_stderr_has(expected);
}

#[test]
fn history_takes_no_node() {
    let result = run(&fixture("healthy"), &["--history", "pg2"]);
    let expected = "`pg2` is not a resource or a file";
    assert_eq!(result.code, 2, "{result:?}");
    result.assert_stderr_has(expected);
}
