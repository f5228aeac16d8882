//! `diff` reads the old history with the new configuration, as `status` would.

use cib_tests::text::Assertions as _;
use serde_json::Value;

use super::{actions, fields};
use crate::support::running_cib::running;
use crate::support::sandbox::Sandbox;

const SERVICES: &str = "\
primitive app systemd:app op monitor interval=30s
primitive db systemd:db op monitor interval=30s
";
const GUEST: &str = "\
primitive vm VirtualDomain params config=/etc/vm.xml op monitor interval=30s meta remote-node=guest
location app-in-guest app rule -inf: #uname ne guest
location db-in-guest db rule -inf: #uname ne guest
";

fn report(old: &str, new: &str) -> Value {
    let sandbox = Sandbox::new(&[("old.xml", old.as_bytes()), ("new.xml", new.as_bytes())]);
    serde_json::from_str(
        &sandbox
            .run(&["diff", "--format=json", "old.xml", "new.xml"])
            .stdout,
    )
    .unwrap()
}

/// Adds a failed monitor to the history of `app`. With the call number 1, it comes before the last start.
fn with_failure(cib: &str, call: u8) -> String {
    let failure = format!(
        r#"<lrm_rsc_op id="app_last_failure_0" operation_key="app_monitor_30000" operation="monitor" call-id="{call}" rc-code="1" op-status="0" interval="30000" last-rc-change="1780300800" transition-key="1:1:0:00000000-0000-4000-8000-000000000001"/>"#
    );
    let last = r#"<lrm_rsc_op id="app_last_0""#;
    cib.assert_has(last);
    cib.replace(last, &format!("{failure}{last}"))
}

/// Returns the services, with an `on-fail` for the monitor of `app`.
fn on_fail(value: &str) -> String {
    SERVICES.replacen("30s", &format!("30s on-fail={value}"), 1)
}

fn on_n1(services: &str) -> String {
    running(services, &[("n1", "app db"), ("n2", "sbd")])
}

#[test]
fn old_failure_gets_the_new_reaction() {
    let new = on_n1(&on_fail("standby"));
    let recovered = with_failure(&on_n1(SERVICES), 1);
    assert_eq!(
        actions(&report(&recovered, &new)),
        ["move app n1 n2", "move db n1 n2"]
    );
    assert_eq!(actions(&report(&on_n1(SERVICES), &new)), [""; 0]);
}

#[test]
fn old_failure_gets_a_guest_fenced() {
    let nodes = [("n1", "vm guest"), ("n2", "sbd"), ("guest", "app db")];
    let [old, new] = [SERVICES, &on_fail("fence")]
        .map(|services| running(&format!("{services}{GUEST}"), &nodes));
    let report = report(&with_failure(&old, 1), &new);
    assert_eq!(
        fields(&report["fencing"], &["action", "node"]),
        ["fence guest"]
    );
    assert!(
        actions(&report).contains(&"restart vm n1 n1".to_owned()),
        "{report:#}"
    );
}

#[test]
fn open_failure_is_recovered_without_its_old_reaction() {
    for value in ["block", "ignore"] {
        let old = with_failure(&on_n1(&on_fail(value)), 3);
        assert_eq!(
            actions(&report(&old, &on_n1(SERVICES))),
            ["restart app n1 n1"],
            "{value}"
        );
    }
}

#[test]
fn forced_standby_ends_with_its_reaction() {
    let prefers = "location db-on-n1 db inf: n1\n";
    let old = with_failure(&on_n1(&(on_fail("standby") + prefers)), 1);
    let new = on_n1(&format!("{SERVICES}{prefers}"));
    assert_eq!(actions(&report(&old, &new)), ["move db n2 n1"]);
}

#[test]
fn repair_does_not_inherit_the_incident() {
    let old = with_failure(&on_n1(SERVICES), 3);
    let report = report(&old, &on_n1(&SERVICES.replace("30s", "30s timeout=120s")));
    assert_eq!(actions(&report), [""; 0]);
    assert_eq!(report["outcome"], "passed");
}

#[test]
fn rule_on_a_recorded_fail_count_is_unknown() {
    let services =
        format!("{SERVICES}location flee db rule -inf: fail-count-app#monitor_30000 gt 0\n");
    for (count, is_known) in [("fail-count-app#monitor_30000=1", false), ("", true)] {
        let nodes = [("n1", &*format!("app db {count}")), ("n2", "sbd")];
        let [old, new] =
            [&services, &services.replace("30s", "30s timeout=120s")].map(|it| running(it, &nodes));
        assert_eq!(report(&old, &new)["known"], is_known);
    }
}

#[test]
fn restart_of_a_bundle_reaches_other_nodes() {
    let bundle = r#"<bundle id="web"><podman image="web:1" replicas="1"/></bundle></resources>"#;
    let constraints = r#"<rsc_order id="web-first" first="web" then="app"/>
<rsc_location id="web-on-n1" rsc="web" node="n1" score="100"/><rsc_location id="app-on-n2" rsc="app" node="n2" score="100"/></constraints>"#;
    let old = running(SERVICES, &[])
        .replace("</resources>", bundle)
        .replace("</constraints>", constraints);
    let report = report(&old, &old.replace("web:1", "web:2"));
    assert!(
        actions(&report).contains(&"restart app n2 n2".to_owned()),
        "{report:#}"
    );
}
