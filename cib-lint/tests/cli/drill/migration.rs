//! A failback by live migration interrupts nothing. `crm_simulate` 2.1.5 gives the same kind of move for each cluster.

use cib_tests::text::Assertions as _;
use cib_tests::xml::PrimitiveXml;

use super::{cluster, one_line, run_drill_on, stdout};

const PREFERENCE: &str = r#"<rsc_location id="vm-prefers-n1" rsc="vm" node="n1" score="1000"/>"#;

fn vm(agent: &str, allow_migrate: bool) -> String {
    let meta = [
        ("allow-migrate", &*allow_migrate.to_string()),
        ("resource-stickiness", "100"),
    ];
    PrimitiveXml::new("vm", &format!("ocf:heartbeat:{agent}"))
        .meta(&meta)
        .to_string()
}

/// Returns a cluster in which `vm` runs with `other`, and `first` starts before `then`.
fn with_other(first: &str, then: &str) -> String {
    let other = r#"<primitive id="other" class="ocf" provider="heartbeat" type="Dummy"/>"#;
    let constraints = format!(
        r#"{PREFERENCE}<rsc_colocation id="together" rsc="{then}" with-rsc="{first}" score="INFINITY"/>
<rsc_order id="in-order" first="{first}" then="{then}"/>"#
    );
    cluster(&(vm("VirtualDomain", true) + other), &constraints)
}

/// Returns the exit status and the text for the return of `n1`.
fn failback(cib: &str) -> (Option<i32>, String) {
    let output = run_drill_on(cib, &["--fail-on", "harm", "--event", "n1 returns"]);
    (output.status.code(), one_line(&stdout(&output)))
}

#[test]
fn live_migration_is_no_harm() {
    let (code, text) = failback(&cluster(&vm("VirtualDomain", true), PREFERENCE));
    assert_eq!(code, Some(0), "{text}");
    text.assert_has("vm migrates live to n1");
}

#[test]
fn move_with_a_stop_is_harm() {
    for cib in [
        cluster(&vm("VirtualDomain", false), PREFERENCE),
        // Pacemaker tries the migration, but the agent has no such action.
        cluster(&vm("IPaddr2", true), PREFERENCE),
        // What the machine needs has to stop first.
        with_other("other", "vm"),
    ] {
        let (code, text) = failback(&cib);
        assert_eq!(code, Some(1), "{text}");
        text.assert_has("this failback interrupts vm");
    }
}

#[test]
fn dependent_that_restarts_is_harm() {
    let (code, text) = failback(&with_other("vm", "other"));
    assert_eq!(code, Some(1), "{text}");
    text.assert_has("vm migrates live to n1");
    text.assert_has("interrupts other again");
}

#[test]
fn lint_and_diff_still_report_the_failback() {
    let [old, new] = ["", PREFERENCE].map(|it| cluster(&vm("VirtualDomain", true), it));
    let files = [("old.xml", old.as_bytes()), ("new.xml", new.as_bytes())];
    let sandbox = crate::support::sandbox::Sandbox::new(&files);

    let lint = sandbox.run(&["--select", "stickiness-outweighed", "new.xml"]);
    lint.assert_stdout_has("moves back");
    let diff = sandbox.run(&["diff", "old.xml", "new.xml"]);
    diff.assert_stdout_has("moves back");
}

#[test]
fn failure_of_its_storage_promises_no_migration() {
    let disk = r#"<clone id="disks"><primitive id="disk" class="ocf" provider="heartbeat" type="Dummy">
<operations><op id="disk-monitor" name="monitor" interval="10s"/></operations></primitive></clone>"#;
    let constraints = format!(
        r#"{PREFERENCE}<rsc_colocation id="together" rsc="vm" with-rsc="disks" score="INFINITY"/>
<rsc_order id="in-order" first="disks" then="vm"/>"#
    );
    let cib = cluster(&(vm("VirtualDomain", true) + disk), &constraints);
    let text = stdout(&run_drill_on(&cib, &["--event", "disk fails on n1"]));
    text.assert_has("vm moves to n2");
}
