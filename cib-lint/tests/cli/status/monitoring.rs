//! `--format nagios` and `--format prometheus`.

use std::os::unix::fs::PermissionsExt as _;

use cib_tests::text::Assertions as _;

use super::{START_FAILED, edited, fixture, run, with_constraints, with_option};
use crate::support::sandbox::Sandbox;

const NAGIOS: [&str; 2] = ["--format", "nagios"];

#[test]
fn nagios_has_one_line_and_plugin_exit_status() {
    let healthy = fixture("healthy");
    let ban = r#"<rsc_location id="cli-ban-a|b" rsc="db" node="pg1" score="-INFINITY"/>"#;
    for (cib, code, start) in [
        (
            healthy.clone(),
            0,
            "OK - All 5 services are running | services=5;;;0 services_down=0;",
        ),
        (
            edited(
                &healthy,
                r#"<group id="db">"#,
                r#"<group id="db"><meta_attributes id="m"><nvpair id="i" name="isolation" value="x"/></meta_attributes>"#,
            ),
            3,
            "UNKNOWN - All 5 services are running; whether a failover would work is not known",
        ),
        (
            fixture("target-role"),
            1,
            "WARNING - 3 of 5 services are stopped",
        ),
        (
            with_constraints(&healthy, ban),
            1,
            "WARNING - All 5 services are running, but if pg2 fails, db and vip cannot run anywhere: a manual ban keeps db off pg1 (cli-ban-a/b)",
        ),
        (
            with_option(&healthy, "maintenance-mode", "true"),
            1,
            "WARNING - All 5 services are running, but the cluster is in maintenance mode",
        ),
        (
            fixture("device-failed"),
            1,
            "WARNING - All 5 services are running, but the start of the fence device",
        ),
        (
            START_FAILED.to_owned(),
            2,
            "CRITICAL - 2 of 5 services are down: the start of postgres failed |",
        ),
        ("<cib".to_owned(), 3, "UNKNOWN - "),
        (String::new(), 3, "UNKNOWN - cib.xml is empty"),
    ] {
        let result = run(&cib, &NAGIOS);
        let line = &result.stdout;
        line.assert_starts(&format!("PACEMAKER {start}"));
        assert_eq!((result.code, line.lines().count()), (code, 1), "{line}");
    }
    assert_eq!(run(&healthy, &["--format", "nagios", "--lvie"]).code, 3);
}

#[test]
fn metrics_count_what_the_cluster_could_not_survive() {
    let healthy = fixture("healthy");
    let pinned = r#"<rsc_location id="pinned" rsc="db" node="pg1" score="-INFINITY"/>"#;
    let maintenance = with_option(&healthy, "maintenance-mode", "true");
    let unknown = r##"<rsc_location id="l" rsc="db"><rule id="r" score="1"><expression id="e" attribute="#ra-version" operation="defined"/></rule></rsc_location>"##;
    for (cib, metric, value) in [
        (healthy.clone(), "services_without_failover", Some("0")),
        (
            with_constraints(&healthy, pinned),
            "services_without_failover",
            Some("3"),
        ),
        (
            with_constraints(&healthy, unknown),
            "services_without_failover",
            None,
        ),
        (maintenance.clone(), "services_without_failover", Some("5")),
        (maintenance, "services_unmanaged", Some("5")),
        (
            fixture("device-failed"),
            "services_without_failover",
            Some("3"),
        ),
        (fixture("device-failed"), "nodes_unfenceable", Some("1")),
        (fixture("ban"), "leftover_moves", Some("2")),
        (
            fixture("slow"),
            "failures{resource=\"postgres\"}",
            Some("1"),
        ),
        (
            edited(&healthy, "backup", "a\\&quot;"),
            r#"failures{resource="a\\\""}"#,
            Some("0"),
        ),
    ] {
        let result = run(&cib, &["--format", "prometheus"]);
        let name = format!("cib_lint_{metric} ");
        let found = result.stdout.lines().find_map(|it| it.strip_prefix(&name));
        assert_eq!(
            (result.code, found),
            (0, value),
            "{metric}\n{}",
            result.stdout
        );
    }
}

#[test]
fn unreadable_input_replaces_old_metrics() {
    let sandbox = Sandbox::new(&[("cib.xml", START_FAILED.as_bytes()), ("other", b"")]);
    let write = |file| sandbox.run(&["status", "--format=prometheus", "--output", file, "cib.xml"]);
    let result = write("a.prom");
    assert_eq!((result.code, &*result.stdout), (0, ""));
    sandbox
        .read("a.prom")
        .assert_has("\ncib_lint_services_down 2\n");
    let mode = |name| sandbox.path(name).metadata().unwrap().permissions().mode();
    assert_eq!(mode("a.prom"), mode("other"));
    assert_eq!(write("cib.xml").code, 2);
    assert_eq!(sandbox.read("cib.xml"), START_FAILED);
    sandbox.write("cib.xml", "<cib");
    assert_eq!(write("a.prom").code, 2);
    sandbox
        .read("a.prom")
        .assert_ends("gauge\ncib_lint_state 3\n");
    assert_eq!(sandbox.names(), ["a.prom", "cib.xml", "other"]);
}
