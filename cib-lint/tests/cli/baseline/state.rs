//! An outage names the state that it depends on, and the status of a newer export corrects the prediction.

use cib_tests::text::Assertions as _;
use cib_tests::xml::ONLINE;
use serde_json::json;

use super::outages::{result, shop};
use super::summary::{accept_as_printed, headline};
use super::verdicts::{COROSYNC, change, review, without};
use crate::support::sandbox::Sandbox;

const OFFLINE: &str = r#"in_ccm="false" crmd="offline" join="down" expected="down""#;

/// The history of `db` on the node where it runs.
const RUNS: &str = r#"<lrm id="l"><lrm_resources><lrm_resource id="db" class="systemd" type="db">
<lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" call-id="5" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/>
</lrm_resource></lrm_resources></lrm>"#;
const STOPPED: &str = r#"<lrm id="m"><lrm_resources><lrm_resource id="db" class="systemd" type="db">
<lrm_rsc_op id="db_last_0" operation_key="db_stop_0" operation="stop" call-id="6" rc-code="0" op-status="0" interval="0" transition-key="2:1:0:x"/>
</lrm_resource></lrm_resources></lrm>"#;
const FAIL_COUNT: &str = r#"<transient_attributes id="t"><instance_attributes id="t-set">
<nvpair id="t-count" name="fail-count-db#start_0" value="INFINITY"/></instance_attributes></transient_attributes>"#;
const GRANTED: &str =
    r#"<tickets><ticket_state id="site" granted="true" last-granted="2000"/></tickets>"#;

const NOT_ON_A: &str = r#"<rsc_location id="not-a" rsc="db" node="a" score="-INFINITY"/>"#;
const NOT_ON_B: &str = r#"<rsc_location id="not-b" rsc="db" node="b" score="-INFINITY"/>"#;
const NEEDS_TICKET: &str = r#"<rsc_ticket id="with-site" rsc="db" ticket="site"/>"#;

/// Returns an export of three nodes, in which `db` cannot run on `c`. `a` and `c` are online.
fn export(constraints: &str, on_a: &str, (b, on_b): (&str, &str)) -> String {
    format!(
        r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="name" name="cluster-name" value="demo"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/><node id="3" uname="c"/></nodes>
<resources><primitive id="xvm" class="stonith" type="fence_xvm">
<instance_attributes id="xvm-set"><nvpair id="xvm-list" name="pcmk_host_list" value="a b c"/></instance_attributes></primitive>
<primitive id="db" class="systemd" type="db"/></resources>
<constraints><rsc_location id="not-c" rsc="db" node="c" score="-INFINITY"/>{constraints}</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="sticky" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration><status>
<node_state id="1" uname="a" {ONLINE}>{on_a}</node_state>
<node_state id="2" uname="b" {b}>{on_b}</node_state>
<node_state id="3" uname="c" {ONLINE}/>
</status></cib>"#
    )
}

fn with_ticket(export: &str) -> String {
    export.replace("</status>", &format!("{GRANTED}</status>"))
}

fn exports(old: &str, new: &str) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    for (folder, text) in [("old", old), ("new", new)] {
        sandbox.write(&format!("{folder}/cib.xml"), text);
        sandbox.write(&format!("{folder}/corosync.conf"), COROSYNC);
    }
    sandbox
}

/// Gives all operations of an export this time.
fn at(time: u32, export: &str) -> String {
    export.replace(
        "<lrm_rsc_op ",
        &format!(r#"<lrm_rsc_op last-rc-change="{time}" "#),
    )
}

/// Like [`exports`], but the operations of the new export are later.
fn later_export(old: &str, new: &str) -> Sandbox {
    exports(&at(1000, old), &at(2000, new))
}

fn with_version(export: &str, epoch: u32, updates: u32) -> String {
    export.replace(
        r#" epoch="1" num_updates="0""#,
        &format!(r#" epoch="{epoch}" num_updates="{updates}""#),
    )
}

#[test]
fn only_a_newer_status_rules_out_an_outage() {
    let old = export("", RUNS, (OFFLINE, ""));
    let new = export(NOT_ON_A, STOPPED, (ONLINE, RUNS));
    let next_transition = new.replace(":1:0:x", ":2:0:x");
    for (case, old, new, status) in [
        ("later", at(1000, &old), at(2000, &new), 0),
        ("earlier", at(2000, &old), at(1000, &new), 1),
        ("same time", at(1000, &old), at(1000, &new), 1),
        ("no times", old.clone(), new.clone(), 1),
        (
            "next transition",
            at(1000, &old),
            at(1000, &next_transition),
            0,
        ),
        (
            "other controller",
            old.clone(),
            next_transition.replace(":x", ":y"),
            1,
        ),
        (
            "earlier, with a higher epoch",
            at(2000, &old),
            with_version(&at(1000, &new), 9, 9),
            1,
        ),
        (
            "later, with a lower epoch",
            with_version(&at(1000, &old), 9, 9),
            at(2000, &new),
            0,
        ),
    ] {
        let sandbox = exports(&old, &new);
        let summary = review(&sandbox, "markdown");
        assert_eq!(summary.code, status, "{case}: {summary:?}");
        assert_eq!(
            summary.stdout.contains("do not show that it is newer"),
            status == 1,
            "{case}"
        );
    }
}

/// Fencing has erased the history of `b`, so its operations can be from before the old export, or from after it.
#[test]
fn history_of_a_fenced_node_needs_a_later_version() {
    let on_a = at(1000, RUNS);
    let old = with_version(&export("", &on_a, (OFFLINE, "")), 5, 40);
    let new = export(NOT_ON_A, &on_a, (ONLINE, &at(2000, STOPPED)));
    for (epoch, updates, status) in [(5, 60, 0), (5, 20, 1), (6, 0, 1)] {
        let sandbox = exports(&old, &with_version(&new, epoch, updates));
        assert_eq!(result(&sandbox, &[]).0, status, "{epoch}.{updates}");
    }
}

#[test]
fn newer_status_adds_an_outage() {
    let old = export("", RUNS, (ONLINE, ""));
    let sandbox = later_export(&old, &export(NOT_ON_A, RUNS, (OFFLINE, "")));
    assert_eq!(
        headline(&sandbox),
        "failed: `demo`: takes down `db` while `b` is offline (as in the new export)"
    );
    let summary = review(&sandbox, "markdown").stdout;
    summary.assert_has("stop `db` on `a`");
    summary.assert_lacks("move `db`");
    assert_eq!(accept_as_printed(&sandbox), 0);
}

#[test]
fn newer_status_blames_the_change_only_for_its_own_outage() {
    let old = export("", RUNS, (ONLINE, ""));
    let failed_on_a = format!("{FAIL_COUNT}{STOPPED}");
    let sandbox = later_export(&old, &export(NOT_ON_A, &failed_on_a, (OFFLINE, "")));
    assert_eq!(result(&sandbox, &[]).0, 0);
    headline(&sandbox).assert_has("caution: `demo`: the new export has `db` down");

    let disabled = export("", RUNS, (OFFLINE, "")).replace(
        r#"<primitive id="db" class="systemd" type="db"/>"#,
        r#"<primitive id="db" class="systemd" type="db"><meta_attributes id="off">
<nvpair id="off-role" name="target-role" value="Stopped"/></meta_attributes></primitive>"#,
    );
    assert_eq!(
        result(&later_export(&old, &disabled), &[]),
        (0, json!([]), 0)
    );
}

#[test]
fn new_export_rules_out_an_outage() {
    let moved = export(NOT_ON_A, "", (ONLINE, RUNS));
    for b in [(OFFLINE, ""), (ONLINE, FAIL_COUNT)] {
        let sandbox = later_export(&export("", RUNS, b), &moved);
        assert_eq!(result(&sandbox, &[]), (0, json!([]), 1));
        assert_eq!(
            headline(&sandbox),
            "passed with a caution: `demo`: `db` cannot fail over if b fails; moves `db`"
        );
    }
}

#[test]
fn granted_ticket_rules_out_an_outage() {
    let old = export("", RUNS, (ONLINE, ""));
    for policy in ["stop", "fence"] {
        let constraint = NEEDS_TICKET.replace("/>", &format!(r#" loss-policy="{policy}"/>"#));
        let new = with_ticket(&export(&constraint, RUNS, (ONLINE, "")));
        let summary = review(&later_export(&old, &new), "markdown").stdout;
        summary.assert_has("the new export rules out");
        summary.assert_lacks("takes down");
        summary.assert_lacks("stop `db`");
        summary.assert_lacks("fences `a`");
    }
}

#[test]
fn ticket_alone_makes_no_export_newer() {
    let old = export("", RUNS, (ONLINE, ""));
    let new = with_ticket(&export(NEEDS_TICKET, RUNS, (ONLINE, "")));
    let summary = review(&exports(&at(1000, &old), &at(1000, &new)), "markdown");
    assert_eq!(summary.code, 1, "{summary:?}");
    summary.assert_stdout_has("takes down `db`");

    // A grant that the new export lacks shows that it is not the later one.
    let old = with_ticket(&export("", RUNS, (OFFLINE, "")));
    let new = export(NOT_ON_A, STOPPED, (ONLINE, RUNS));
    for (time, code) in [(1500, 1), (2500, 0)] {
        assert_eq!(
            review(&exports(&at(1000, &old), &at(time, &new)), "text").code,
            code,
            "{time}"
        );
    }
}

#[test]
fn simulated_operations_make_no_export_newer() {
    let simulated =
        |history: &str| history.replace(":1:0:x", ":-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx");
    let old = at(1000, &export("", RUNS, (OFFLINE, "")));
    let started = at(2000, &simulated(RUNS));
    for (on_a, code) in [
        (at(2000, &simulated(STOPPED)), 1),
        (at(1000, STOPPED), 1),
        (at(2000, STOPPED), 0),
    ] {
        let new = export(NOT_ON_A, &on_a, (ONLINE, &started));
        assert_eq!(review(&exports(&old, &new), "text").code, code, "{on_a}");
    }
}

#[test]
fn outage_stays_unless_the_service_keeps_running() {
    let old = export("", RUNS, (OFFLINE, ""));
    let banned = export(&format!("{NOT_ON_A}{NOT_ON_B}"), "", (ONLINE, RUNS));
    let option = |name: &str, value: &str| {
        let pair = format!(r#"<nvpair id="{name}" name="{name}" value="{value}"/>"#);
        banned.replace("</cluster_p", &format!("{pair}</cluster_p"))
    };
    let frozen = option("no-quorum-policy", "freeze").replace(r#"quorum="1""#, r#"quorum="0""#);
    for (case, new) in [
        ("old status", export(NOT_ON_A, RUNS, (OFFLINE, ""))),
        (
            "no status",
            without(&export(NOT_ON_A, "", (ONLINE, "")), "<node_state"),
        ),
        ("not running", export(NOT_ON_A, "", (ONLINE, ""))),
        (
            "no other node",
            export(NOT_ON_A, RUNS, (ONLINE, FAIL_COUNT)),
        ),
        ("about to stop", banned.clone()),
        ("in maintenance", option("maintenance-mode", "true")),
        ("without quorum", frozen),
    ] {
        let (code, down, _) = result(&later_export(&old, &new), &[]);
        assert_eq!((code, down), (1, json!(["db"])), "{case}");
    }
}

#[test]
fn outage_with_all_nodes_needs_their_return() {
    let down = |constraints: &str, on_a: &str| {
        // `tool` runs only on `b`, which is offline in both exports.
        let with_tool = |export: String| {
            export.replace(
                "</resources>",
                r#"<primitive id="tool" class="systemd" type="tool"/></resources>"#,
            )
        };
        let only_b = r##"<rsc_location id="only-b" rsc="tool"><rule id="only-b-rule" score="-INFINITY">
<expression id="only-b-test" attribute="#uname" operation="ne" value="b"/></rule></rsc_location>"##;
        let old = with_tool(export(only_b, on_a, (OFFLINE, "")));
        let later = on_a.replace(r#"call-id="5""#, r#"call-id="6""#);
        let new = with_tool(export(
            &format!("{only_b}{constraints}"),
            &later,
            (OFFLINE, ""),
        ));
        result(&later_export(&old, &new), &[]).1
    };

    let apart = r#"<rsc_colocation id="apart" rsc="db" with-rsc="tool" score="-INFINITY" node-attribute="rack"/>"#;
    assert_eq!(down(apart, RUNS), json!(["db"]));

    // A cold start would lose this attribute, but a node that returns does not.
    let in_dmz = FAIL_COUNT.replace("fail-count-db#start_0", "dmz") + RUNS;
    let needs_dmz = r#"<rsc_location id="in-dmz" rsc="db"><rule id="dmz-rule" score="-INFINITY">
<expression id="dmz-test" attribute="dmz" operation="not_defined"/></rule></rsc_location>"#;
    assert_eq!(down(needs_dmz, &in_dmz), json!([]));
}

#[test]
fn status_of_unknown_age_adds_no_outage() {
    let old = export("", RUNS, (ONLINE, ""));
    let new = export(NOT_ON_A, RUNS, (OFFLINE, ""));
    let sandbox = exports(&old, &new);
    let (status, outages, _) = result(&sandbox, &[]);
    assert_eq!((status, outages), (0, json!([])));
    let warning = "the new export has `db` down or unpromoted";
    headline(&sandbox).assert_has(warning);

    // A service that moves, or that only the state has stopped, is no news about the change.
    let moving = export(NOT_ON_A, RUNS, (ONLINE, "<lrm id=\"m\"/>"));
    let same_configuration = export("", FAIL_COUNT, (OFFLINE, ""));
    for new in [moving, same_configuration] {
        review(&exports(&old, &new), "markdown").assert_stdout_lacks(warning);
    }
}

#[test]
fn outage_names_the_new_state_once_the_old_has_ended() {
    let old = export("", RUNS, (OFFLINE, ""));
    for (b, state) in [
        (
            (ONLINE, FAIL_COUNT),
            "`db` has a fail count on `b` (as in the new export)",
        ),
        // Here, `db` is about to start, so only the old state explains the outage.
        ((ONLINE, ""), "`b` is offline (as in the old export)"),
    ] {
        let sandbox = later_export(&old, &export(NOT_ON_A, STOPPED, b));
        assert_eq!(
            headline(&sandbox),
            format!("failed: `demo`: takes down `db` while {state}")
        );
    }
}

#[test]
fn later_outage_starts_with_its_time() {
    let frozen = |constraints| {
        let option =
            r#"<nvpair id="frozen" name="maintenance-mode" value="true"/><nvpair id="name""#;
        export(constraints, RUNS, (OFFLINE, "")).replace(r#"<nvpair id="name""#, option)
    };
    assert_eq!(
        headline(&exports(&frozen(""), &frozen(NOT_ON_A))),
        "failed: `demo`: after the maintenance, takes down `db` while `b` is offline (as in the old export)"
    );
    assert_eq!(
        headline(&exports(
            &frozen(""),
            &frozen(&format!("{NOT_ON_A}{NOT_ON_B}"))
        )),
        "failed: `demo`: takes down `db` when the maintenance ends"
    );
}

#[test]
fn headline_names_a_failing_service_once() {
    let old = export("", RUNS, (ONLINE, ""));
    let stops = r#"type="db"><operations><op id="m" name="monitor" interval="10s" on-fail="stop"/></operations></primitive>"#;
    let new = old.replace(r#"type="db"/>"#, stops);
    let text = headline(&exports(&old, &new));
    text.assert_has("`db` stays down if it fails");
}

#[test]
#[ignore = "slow: many combinations"]
fn outage_names_the_old_state() {
    for (constraint, b, state) in [
        (
            NOT_ON_A,
            (OFFLINE, ""),
            " while `b` is offline (as in the old export)",
        ),
        (
            NOT_ON_A,
            (ONLINE, FAIL_COUNT),
            " while `db` has a fail count on `b` (as in the old export)",
        ),
        (
            NEEDS_TICKET,
            (ONLINE, ""),
            " unless the ticket `site` is granted",
        ),
        (
            &format!("{NOT_ON_A}{NEEDS_TICKET}"),
            (OFFLINE, ""),
            " while `b` is offline (as in the old export), and otherwise unless the ticket `site` is granted",
        ),
        // The offline node is not the reason.
        (&format!("{NOT_ON_A}{NOT_ON_B}"), (OFFLINE, ""), ""),
    ] {
        let sandbox = exports(&export("", RUNS, b), &export(constraint, RUNS, b));
        assert_eq!(
            headline(&sandbox),
            format!("failed: `demo`: takes down `db`{state}")
        );
        review(&sandbox, "concise").assert_stdout_has(state);
        // A ban on all nodes is also a finding of the lint.
        assert_eq!(accept_as_printed(&sandbox), i32::from(state.is_empty()));
    }
}

#[test]
fn outage_names_an_attribute_that_no_node_has() {
    let on_a = shop().replace("node 1: a", "node 1: a attributes zone=lan");
    for (rule, state) in [
        (
            "-inf: not_defined dmz",
            " unless a node has the attribute `dmz`",
        ),
        (
            "-inf: not_defined rack or rack ne left",
            " unless a node has the attribute `rack`",
        ),
        // The files show this attribute.
        ("-inf: zone ne dmz", ""),
        ("-inf: not_defined dmz or defined #uname", ""),
    ] {
        let sandbox = change(&on_a, &format!("{on_a}location where vip rule {rule}\n"));
        assert_eq!(
            headline(&sandbox),
            format!("failed: `demo`: takes down `vip`{state}")
        );
    }
}

/// Adds the node `c` to a cluster of `a` and `b`. Both exports have the same status.
fn third_node(constraints: &str) -> Sandbox {
    let cluster = |constraints| {
        let text = export(constraints, RUNS, (ONLINE, ""));
        let text = text.replace(
            r#"<rsc_location id="not-c" rsc="db" node="c" score="-INFINITY"/>"#,
            "",
        );
        without(&text, r#"<node_state id="3""#)
    };
    let old = cluster("").replace(r#"<node id="3" uname="c"/>"#, "");
    let sandbox = exports(&old, &cluster(constraints));
    let two_nodes = COROSYNC
        .replace(
            " node {\n name: c\n nodeid: 3\n ring0_addr: 198.51.100.3\n }\n",
            "",
        )
        .replace("votequorum", "votequorum\n two_node: 1");
    sandbox.write("old/corosync.conf", two_nodes);
    sandbox
}

#[test]
fn failovers_count_a_new_node_as_joined() {
    let sandbox = third_node("");
    assert_eq!(result(&sandbox, &[]), (0, json!([]), 1));
    assert_eq!(
        headline(&sandbox),
        "passed with a caution: `demo`: adds node `c` (fenced unless started first)"
    );
}

#[test]
fn new_node_hides_no_loss_and_no_outage() {
    let pinned =
        format!(r#"{NOT_ON_B}<rsc_location id="nor-c" rsc="db" node="c" score="-INFINITY"/>"#);
    let text = headline(&third_node(&pinned));
    text.assert_has("`db` cannot fail over if a fails; adds node `c`");

    assert_eq!(
        headline(&third_node(&format!("{NOT_ON_A}{NOT_ON_B}"))),
        "failed: `demo`: takes down `db` unless `c` is started first"
    );
}
