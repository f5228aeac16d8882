//! `drill --fail-on`, and the known cases in `cib-lint.toml`.

use std::fs;
use std::process::Output;

use cib_tests::text::Assertions as _;

use super::{EXAMPLE, cluster, one_line, run, run_drill_on, stderr, stdout};

const KNOWN_OUTAGES: &str =
    "[[drill.allow]]\nevent = '*'\nsubject = 'report'\nreason = 'it can wait'\n";

fn run_with_settings(settings: &str, limit: &str) -> Output {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib-lint.toml");
    fs::write(&path, settings).unwrap();
    run(&[
        "--config",
        path.to_str().unwrap(),
        "--fail-on",
        limit,
        EXAMPLE,
    ])
}

#[test]
fn outage_fails_only_on_request() {
    assert_eq!(run(&[EXAMPLE]).status.code(), Some(0));
    let output = run(&["--fail-on", "outage", EXAMPLE]);
    assert_eq!(output.status.code(), Some(1));
    stderr(&output).assert_has("web1 fails: report stays down");
    stderr(&output).assert_lacks("keeps failing");
}

#[test]
fn known_case_covers_only_its_event_and_subject() {
    let code = |settings: &str, limit| run_with_settings(settings, limit).status.code();
    assert_eq!(code(KNOWN_OUTAGES, "outage"), Some(0));
    assert_eq!(
        code(&KNOWN_OUTAGES.replace('*', "web? fails"), "outage"),
        Some(1)
    );
    assert_eq!(
        code(&KNOWN_OUTAGES.replace("report", "shop"), "outage"),
        Some(1)
    );
    let outages =
        KNOWN_OUTAGES.replace('*', "web? fails") + &KNOWN_OUTAGES.replace('*', "report fails");
    assert_eq!(code(&outages, "outage"), Some(0));
    assert_eq!(code(&outages, "harm"), Some(1));
    // What follows from Pacemaker's defaults needs no entry.
    assert_eq!(code(KNOWN_OUTAGES, "harm"), Some(0));
}

#[test]
fn known_case_needs_a_reason() {
    let output = run_with_settings(&KNOWN_OUTAGES.replace("it can wait", " "), "outage");
    assert_eq!(output.status.code(), Some(2));
    stderr(&output).assert_has("cib-lint.toml:4:10: add the reason");
}

#[test]
fn unknown_result_does_not_pass() {
    let rule = r##"<rsc_location id="l" rsc="a"><rule id="r" score="1"><expression id="e" attribute="#is_dc" operation="eq" value="true"/></rule></rsc_location>"##;
    let text = cluster(r#"<primitive id="a" class="systemd" type="a"/>"#, rule);
    let output = run_drill_on(&text, &["--fail-on", "outage"]);
    assert_eq!(output.status.code(), Some(2));
    stderr(&output).assert_has("start: not known, because");
}

#[test]
fn clone_that_is_never_promoted_is_an_outage() {
    let clone = r#"<master id="m"><primitive id="a" class="ocf" provider="pacemaker" type="Stateful"/></master>"#;
    let ban = |node| {
        format!(
            r#"<rsc_location id="not-{node}" rsc="m" role="Promoted" node="{node}" score="-INFINITY"/>"#
        )
    };
    let output = run_drill_on(
        &cluster(clone, &(ban("n1") + &ban("n2"))),
        &["--fail-on", "outage"],
    );
    assert_eq!(output.status.code(), Some(1));
    stdout(&output).assert_has("a IS NOT PROMOTED");
}

#[test]
fn event_selects_a_variant_of_a_failure() {
    let row = |event| one_line(&stdout(&run(&["--event", event, EXAMPLE])));
    row("shop keeps failing")
        .assert_starts("shop keeps failing shop restarts it restarts on the same node forever");
    row("report fails to start once").assert_has("it needs a manual cleanup");
    assert_eq!(
        run(&["--event", "web1 keeps failing", EXAMPLE])
            .status
            .code(),
        Some(2)
    );
}

#[test]
fn remote_connection_is_an_outage_only_if_it_stays_stopped() {
    let drill = |on_fail: &str, args: &[&str]| {
        let text = format!(
            "node 1: n1\nnode 2: n2\nnode 3: n3\nproperty cib-bootstrap-options: dc-version=2.1.5\n\
             primitive r1 ocf:pacemaker:remote params reconnect_interval=60s op monitor interval=20s {on_fail}\n\
             primitive f stonith:fence_xvm params pcmk_host_list=\"n1 n2 n3 r1\" op monitor interval=60s\n"
        );
        run_drill_on(&text, args)
    };
    for args in [["--fail-on", "outage"], ["--event", "r1 fails"]] {
        let output = drill("", &args);
        assert!(
            stdout(&output).contains("r1 reconnects later"),
            "{output:?}"
        );
        assert_eq!(output.status.code(), Some(0), "{output:?}");
        assert_eq!(drill("on-fail=stop", &args).status.code(), Some(1));
    }
}
