//! Checks that the drill names its scenario and makes no claims that it cannot support.

use cib_tests::text::Assertions as _;

use super::{cluster, run_drill_on, stdout};

const MONITOR: &str = r#"<operations><op id="m" name="monitor" interval="10s"/></operations>"#;

fn service(meta: &str) -> String {
    let meta = meta.split_once('=').map_or(String::new(), |(name, value)| {
        format!(r#"<meta_attributes id="s"><nvpair id="s1" name="{name}" value="{value}"/></meta_attributes>"#)
    });
    format!(
        r#"<group id="g">{meta}<primitive id="a" class="systemd" type="a">{MONITOR}</primitive></group>"#
    )
}

/// Adds a status section in which `a` runs on `n2`.
fn with_running_status(cib: &str) -> String {
    let state = |at, lrm: &str| {
        format!(
            r#"<node_state id="{at}" uname="n{at}" in_ccm="true" crmd="online" join="member">{lrm}</node_state>"#
        )
    };
    let started = r#"<lrm id="2"><lrm_resources><lrm_resource id="a" class="systemd" type="a">
<lrm_rsc_op id="a_last_0" operation_key="a_start_0" operation="start" call-id="5" rc-code="0" op-status="0" interval="0"
 transition-key="3:1:0:x" transition-magic="0:0;3:1:0:x"/></lrm_resource></lrm_resources></lrm>"#;
    cib.replace(
        "</cib>",
        &format!(
            "<status>{}{}</status></cib>",
            state(1, ""),
            state(2, started)
        ),
    )
}

#[test]
fn why_uses_current_state_if_status_exists() {
    let cib = cluster(&service("resource-stickiness=100"), "");
    let cold = stdout(&run_drill_on(&cib, &["--why", "a"]));
    cold.assert_starts("After a cold start");
    cold.assert_has("a runs on n1");
    let now = stdout(&run_drill_on(&with_running_status(&cib), &["--why", "a"]));
    now.assert_starts("Now, ");
    now.assert_has("a runs on n2");
}

#[test]
fn unmanaged_resource_is_not_restarted() {
    for (meta, words) in [
        ("maintenance=true", "NOT NOTICED: in maintenance"),
        ("is-managed=false", "NOT RESTARTED: `is-managed` is `false`"),
    ] {
        let cib = with_running_status(&cluster(&service(meta), ""));
        let table = stdout(&run_drill_on(&cib, &[]));
        table.assert_has(words);
        table.assert_lacks("retried only on its node");
        stdout(&run_drill_on(&cib, &["--format", "json"])).assert_lacks("restarts");
    }
}

#[test]
fn cluster_that_never_settles_is_not_an_outage() {
    // `b` follows the unpromoted instance, and its stickiness then draws the promotion to its node.
    let clone = r#"<clone id="c"><meta_attributes id="t"><nvpair id="t1" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>
<primitive id="b" class="systemd" type="b"><meta_attributes id="u">
<nvpair id="u1" name="resource-stickiness" value="10"/></meta_attributes></primitive>"#;
    let constraints = r#"<rsc_colocation id="w" score="INFINITY" rsc="b" with-rsc="c" with-rsc-role="Unpromoted"/>"#;
    let cib = with_running_status(&cluster(&(service("") + clone), constraints));
    let output = run_drill_on(&cib, &[]);
    let table = stdout(&output);
    table.assert_has("pending actions\n  not known, because the cluster never settles");
    table.assert_has("Result: the cluster never settles");
    table.assert_has("`db`");
    table.assert_lacks("DOWN  g");
    assert_eq!(output.status.code(), Some(0));
}

#[test]
fn reports_address_that_ends_up_apart() {
    let resources = r#"<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
<primitive id="web" class="systemd" type="nginx"/>"#;
    let apart = cluster(resources, "");
    let table = stdout(&run_drill_on(&apart, &[]));
    table.assert_has("vip RUNS ON ANOTHER NODE than web");
    let json = stdout(&run_drill_on(&apart, &["--format", "json"]));
    json.assert_has(r#""needs": "web""#);
    let colocation = r#"<rsc_colocation id="c" rsc="vip" with-rsc="web" score="INFINITY"/>"#;
    let together = stdout(&run_drill_on(&cluster(resources, colocation), &[]));
    together.assert_lacks("ON ANOTHER NODE");
}

#[test]
fn names_service_that_has_only_one_node() {
    let ban = r#"<rsc_location id="l" rsc="a" node="n2" score="-INFINITY"/>"#;
    let table = stdout(&run_drill_on(&cluster(&service(""), ban), &[]));
    table.assert_has("Allowed on only one node: g (n1).");
}

#[test]
fn cluster_in_maintenance_fences_no_node() {
    let device = r#"<primitive id="kill" class="stonith" type="fence_xvm"><instance_attributes id="k">
<nvpair id="k1" name="pcmk_host_list" value="n1 n2"/></instance_attributes></primitive>"#;
    let cib = with_running_status(&cluster(&(service("") + device), ""));
    let table = |option| {
        let cib = cib.replace(r#"name="stonith-enabled" value="false""#, option);
        stdout(&run_drill_on(&cib, &["--event", "n2 fails"]))
    };
    let managed = table(r#"name="maintenance-mode" value="false""#);
    managed.assert_has("kill fences n2");
    let unmanaged = table(r#"name="maintenance-mode" value="true""#);
    unmanaged.assert_has("n2 is NOT FENCED");
    unmanaged.assert_lacks("fences");
}

#[test]
fn rule_on_promotion_score_is_not_known() {
    let clone = r#"<clone id="c"><meta_attributes id="t"><nvpair id="t1" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>"#;
    for (attribute, is_known) in [("master-db", false), ("master-rack", true)] {
        let rule = format!(
            r#"<rsc_location id="l" rsc="g"><rule id="r" score="2000">
<expression id="e" attribute="{attribute}" operation="eq" value="150"/></rule></rsc_location>"#
        );
        let cib = cluster(&(service("") + clone), &rule);
        for cib in [with_running_status(&cib), cib] {
            let table = stdout(&run_drill_on(&cib, &[]));
            assert_eq!(table.contains("a rule asks for"), !is_known, "{table}");
        }
    }
}

#[test]
fn stopped_device_is_not_used_if_fencing_is_disabled() {
    for is_enabled in [true, false] {
        let cluster = format!(
            "node 1: n1\nnode 2: n2\nprimitive st stonith:fence_xvm params pcmk_host_list=n1 op monitor interval=60s\n\
             location ban st -inf: n1\nproperty cib-bootstrap-options: stonith-enabled={is_enabled}\n"
        );
        let table = stdout(&run_drill_on(&cluster, &["--event", "st fails"]));
        assert_eq!(table.contains("still used"), is_enabled, "{table}");
    }
}
