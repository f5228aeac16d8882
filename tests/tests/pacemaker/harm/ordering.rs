//! The effects of mistakes in orders, nodes, node attributes and utilization.

use std::fs;

use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};

use super::{bad_examples, good_examples, healthy_examples, simulate};

/// Disables fencing so that resources start, and adds a node on which promotable clones are promoted.
fn make_startable(text: &str) -> String {
    const OFF: &str = r#"<cluster_property_set id="harm"><nvpair id="harm-fencing" name="stonith-enabled" value="false"/></cluster_property_set>"#;
    let mut text = text.replace(
        r#"name="stonith-enabled" value="true""#,
        r#"name="stonith-enabled" value="false""#,
    );
    text = text.replacen("<crm_config/>", "<crm_config></crm_config>", 1);
    text = text.replacen("<crm_config>", &format!("<crm_config>{OFF}"), 1);
    if text.contains(r#"name="promotable""#) {
        let place = r#"<rsc_location id="harm-promoted" rsc="db" node="node1" role="Promoted" score="100"/>"#;
        text = text.replacen("<constraints>", &format!("<constraints>{place}"), 1);
    }
    text
}

/// Returns a CIB in which everything has started without constraints, and is now to be stopped.
fn started_then_stopping(text: &str) -> String {
    let start = text.find("<constraints>").unwrap();
    let end = text.find("</constraints>").unwrap();
    let free = format!("{}<constraints>{}", &text[..start], &text[end..]);
    let file = tempfile::NamedTempFile::new().unwrap();
    let ran = Invocation::new("crm_simulate")
        .args(["-S", "-p", "-O"])
        .arg(file.path())
        .stdin(free)
        .run()
        .unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let started = fs::read_to_string(file.path()).unwrap();
    let status = |text: &str| text.find("<status>").unwrap()..text.find("</cib>").unwrap();
    let mut text = text.to_owned();
    text.replace_range(status(&text), &started[status(&started)]);
    let stop = r#"<nvpair id="harm-stop" name="stop-all-resources" value="true"/>"#;
    let fencing = r#"<nvpair id="harm-fencing""#;
    text.replacen(fencing, &format!("{stop}{fencing}"), 1)
}

/// Returns the scheduler's exit codes for starting and for stopping everything. 1 means that the transition cannot
/// finish.
fn start_and_stop_codes(text: &str) -> (i32, i32) {
    let text = make_startable(text);
    (
        simulate(&text).code,
        simulate(&started_then_stopping(&text)).code,
    )
}

/// Returns the transition graph: each action with its dependencies.
fn transition_graph(text: &str) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    let ran = Invocation::new("crm_simulate")
        .args(["-S", "-p", "-G"])
        .arg(file.path())
        .stdin(text)
        .run()
        .unwrap();
    assert_eq!(ran.code, 0, "{text}: {ran:?}");
    fs::read_to_string(file.path()).unwrap()
}

fn verify(text: &str) -> RunOutput {
    Invocation::new("crm_verify")
        .args(["-V", "-V", "-p"])
        .stdin(text)
        .run()
        .unwrap()
}

/// Returns the final cluster status from the output of `crm_simulate`.
fn outcome(ran: &RunOutput) -> &str {
    let (_, outcome) = ran.stdout.split_once("Revised Cluster Status").unwrap();
    outcome
}

fn is_started(ran: &RunOutput, resource: &str) -> bool {
    let mut lines = outcome(ran).lines();
    lines.any(|line| line.contains(&format!("* {resource}\t")) && line.contains("Started"))
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn transition_with_loop_never_ends() {
    if !require("loops of orders", &[Tool::CrmSimulate]) {
        return;
    }
    for (title, text) in bad_examples("ordering-loop") {
        assert!(
            matches!(start_and_stop_codes(&text), (1, _) | (_, 1)),
            "{title}"
        );
    }
    for (title, text) in good_examples("ordering-loop") {
        assert_eq!(start_and_stop_codes(&text), (0, 0), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn scheduler_aborts_on_order_with_itself() {
    if !require("orders with themselves", &[Tool::CrmSimulate]) {
        return;
    }
    for (title, text) in bad_examples("order-with-itself") {
        assert_eq!(simulate(&make_startable(&text)).code, 134, "{title}");
    }
    for (title, text) in good_examples("order-with-itself") {
        assert_eq!(start_and_stop_codes(&text), (0, 0), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn impossible_promotion_blocks_dependent() {
    if !require("impossible promotions", &[Tool::CrmSimulate]) {
        return;
    }
    let mut waiting = 0;
    for (title, text) in bad_examples("order-action-impossible") {
        let text = make_startable(&text);
        if title.contains("never promoted") || title.contains("demotion") {
            let without = without_orders(&text);
            assert_eq!(
                transition_graph(&text),
                transition_graph(&without),
                "{title}"
            );
        } else {
            assert!(!is_started(&simulate(&text), "web"), "{title}");
            waiting += 1;
        }
    }
    assert_eq!(waiting, 2);
    for (title, text) in healthy_examples("order-action-impossible") {
        assert!(
            is_started(&simulate(&make_startable(&text)), "web"),
            "{title}"
        );
    }
}

/// Removes all order constraints.
fn without_orders(text: &str) -> String {
    let mut text = text.to_owned();
    while let Some(start) = text.find("<rsc_order") {
        let rest = &text[start..];
        let tag = rest.find('>').unwrap();
        let end = if rest[..tag].ends_with('/') {
            tag + 1
        } else {
            rest.find("</rsc_order>").unwrap() + "</rsc_order>".len()
        };
        text.replace_range(start..start + end, "");
    }
    text
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn redundant_orders_do_not_change_transition() {
    if !require("orders that change nothing", &[Tool::CrmSimulate]) {
        return;
    }
    for rule in ["order-without-effect", "order-redundant"] {
        for (title, text) in bad_examples(rule) {
            let text = make_startable(&text);
            let without = without_orders(&text);
            if title.contains("promotion") {
                // The graphs differ: actions that wait for the end of the starts also wait for their beginning.
                assert_eq!(simulate(&text), simulate(&without), "{title}");
            } else {
                assert_eq!(
                    transition_graph(&text),
                    transition_graph(&without),
                    "{title}"
                );
            }
        }
        for (title, text) in good_examples(rule) {
            let text = make_startable(&text);
            // The members of an unordered group or a tag start in sequence only because of the order.
            assert_ne!(
                transition_graph(&text),
                transition_graph(&without_orders(&text)),
                "{title}"
            );
        }
    }
    let first = |text: &str| {
        let start = text.find("<rsc_order").unwrap();
        let end = start + text[start..].find("/>").unwrap() + 2;
        (start, end)
    };
    for (title, text) in bad_examples("order-duplicate") {
        let text = make_startable(&text);
        if title.contains("optional") {
            // The first order is the optional one.
            let (start, end) = first(&text);
            let mandatory = format!("{}{}", &text[..start], &text[end..]);
            assert_eq!(
                transition_graph(&text),
                transition_graph(&mandatory),
                "{title}"
            );
        } else {
            let (_, end) = first(&text);
            let rest = without_orders(&text[end..]);
            let once = format!("{}{rest}", &text[..end]);
            assert_eq!(transition_graph(&text), transition_graph(&once), "{title}");
        }
    }
    for (title, text) in bad_examples("order-require-all-ignored") {
        let text = make_startable(&text);
        let without = text.replace(r#" require-all="false""#, "");
        let is_same = transition_graph(&text) == transition_graph(&without);
        // On a sequential set, `require-all` has an effect, but not the intended one.
        assert_eq!(is_same, !title.contains("one after the other"), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn stop_waits_forever_for_start() {
    if !require("stops that wait for starts", &[Tool::CrmSimulate]) {
        return;
    }
    for (title, text) in bad_examples("stop-waits-for-start") {
        assert_eq!(start_and_stop_codes(&text).1, 1, "{title}");
    }
    for (title, text) in good_examples("stop-waits-for-start") {
        assert_eq!(start_and_stop_codes(&text), (0, 0), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_verify"]
fn crm_verify_reports_the_same_mistakes() {
    if !require("orders and nodes", &[Tool::CrmVerify]) {
        return;
    }
    for (rule, complaint) in [
        ("order-symmetrical-ignored", "Ignoring symmetrical for"),
        ("node-name-repeated", "More than one node entry has name"),
        (
            "node-discovery-ignored",
            "Ignoring resource-discovery-enabled attribute",
        ),
    ] {
        let mut bad = bad_examples(rule);
        // These examples need a remote node that was once connected.
        bad.retain(|(title, _)| !title.contains("remote"));
        for (title, text) in bad {
            let ran = verify(&text);
            assert!(ran.stderr.contains(complaint), "{title}: {ran:?}");
        }
        for (title, text) in good_examples(rule) {
            let ran = verify(&text);
            assert!(!ran.stderr.contains(complaint), "{title}: {ran:?}");
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn duplicate_node_id_mixes_up_node_states() {
    if !require("nodes of one number", &[Tool::CrmSimulate]) {
        return;
    }
    let report = |id: u8| {
        let (_, text) = bad_examples("node-id-repeated").remove(0);
        let start = text.find("<status>").unwrap();
        let status = format!(
            r#"<status><node_state id="{id}" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"#
        );
        let text = format!("{}{status}", &text[..start]);
        let text = text.replace(
            r#"<node id="1" uname="node2""#,
            &format!(r#"<node id="{id}" uname="node2""#),
        );
        tools::crm_simulate(text, &[]).unwrap().stdout
    };
    report(1).assert_has("Online: [ node1 ]");
    report(2).assert_has("Online: [ node2 ]");
}

#[test]
#[ignore = "offline: needs crm_verify"]
fn scheduler_aborts_on_node_without_name() {
    if !require("nodes without a name", &[Tool::CrmVerify]) {
        return;
    }
    let mut bad = bad_examples("node-name-unusable");
    bad.retain(|(title, _)| *title == "Nothing");
    assert_eq!(bad.len(), 1);
    let resource = r#"<resources><primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/></resources>"#;
    let code =
        |text: &str| verify(&make_startable(text).replacen("<resources/>", resource, 1)).code;
    assert_eq!(code(&bad[0].1), 134);
    for (title, text) in good_examples("node-name-unusable") {
        assert_eq!(code(&text), 0, "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn reserved_attributes_trigger_shutdown_or_fencing() {
    if !require("reserved node attributes", &[Tool::CrmSimulate]) {
        return;
    }
    let device = r#"<resources><primitive id="harm-device" class="stonith" type="fence_xvm"/>"#;
    let signs = ["do_shutdown on node1", "termination was requested"];
    let seen = |text: &str| {
        let text = text.replacen("<resources/>", &format!("{device}</resources>"), 1);
        // Add a second node that can fence the first.
        let text = text.replacen("</nodes>", r#"<node id="9" uname="node9"/></nodes>"#, 1);
        let state = r#"<node_state id="9" uname="node9" in_ccm="true" crmd="online" join="member" expected="member"/></status>"#;
        let ran = simulate(&text.replacen("</status>", state, 1));
        assert_eq!(ran.code, 0, "{ran:?}");
        signs.map(|sign| ran.stdout.contains(sign))
    };
    let bad: Vec<_> = bad_examples("node-attribute-reserved")
        .iter()
        .map(|(_, text)| seen(text))
        .collect();
    assert_eq!(bad, [[true, false], [false, true], [false, false]]);
    for (title, text) in good_examples("node-attribute-reserved") {
        assert_eq!(seen(&text), [false, false], "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn non_boolean_node_attribute_is_false() {
    if !require("booleans of nodes", &[Tool::CrmSimulate]) {
        return;
    }
    let is_off = |text: &str| {
        let ran = simulate(&make_startable(text));
        !ran.stdout.contains(": standby") && !ran.stdout.contains(": maintenance")
    };
    for (title, text) in bad_examples("node-attribute-not-boolean") {
        assert!(is_off(&text), "{title}");
    }
    let (title, text) = good_examples("node-attribute-not-boolean").remove(0);
    assert!(!is_off(&text), "{title}");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn node_health_needs_strategy_and_valid_score() {
    if !require("the health of nodes", &[Tool::CrmSimulate]) {
        return;
    }
    let red = r##"<node id="1" uname="node1"><instance_attributes id="harm-health"><nvpair id="harm-red" name="#health-cpu" value="red"/></instance_attributes></node>"##;
    let node = r#"<node id="1" uname="node1"/>"#;
    let leaves = |text: &str| {
        let text = make_startable(text);
        text.assert_has(node);
        let ran = simulate(&text.replacen(node, red, 1));
        outcome(&ran).contains("Stopped: [ node1 ]")
    };
    for (title, text) in bad_examples("health-agent-leaves-node") {
        assert!(leaves(&text), "{title}");
    }
    let mut stays = good_examples("health-agent-leaves-node");
    stays.retain(|(title, _)| !title.contains("release"));
    let mut ignored = bad_examples("node-health-ignored");
    ignored.retain(|(title, _)| *title == "An agent that measures");
    assert_eq!(ignored.len(), 1);
    stays.extend(ignored);
    for (title, text) in stays {
        assert!(!leaves(&text), "{title}");
    }
    let unread = "Could not parse integer from";
    let judged = |text: &str| {
        let strategy = r#"<crm_config><cluster_property_set id="harm-options"><nvpair id="harm-strategy" name="node-health-strategy" value="migrate-on-red"/></cluster_property_set>"#;
        let text = text.replacen("<crm_config/>", &format!("{strategy}</crm_config>"), 1);
        simulate(&text).stderr.contains(unread)
    };
    for (title, text) in bad_examples("node-health-not-a-score") {
        assert!(judged(&text), "{title}");
    }
    for (title, text) in good_examples("node-health-not-a-score") {
        assert!(!judged(&text), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn scheduler_crashes_on_non_numeric_utilization() {
    if !require("utilization", &[Tool::CrmSimulate]) {
        return;
    }
    for (title, text) in bad_examples("utilization-value-misread") {
        let counted = text.replacen(
            "<crm_config/>",
            r#"<crm_config><cluster_property_set id="harm-options"><nvpair id="harm-strategy" name="placement-strategy" value="balanced"/></cluster_property_set></crm_config>"#,
            1,
        );
        let counted = counted.replacen(
            "<resources/>",
            r#"<resources><primitive id="db" class="ocf" provider="pacemaker" type="Dummy"><utilization id="harm-need"><nvpair id="harm-cpu" name="cpu" value="1"/><nvpair id="harm-memory" name="memory" value="1"/></utilization></primitive></resources>"#,
            1,
        );
        let ran = simulate(&make_startable(&counted));
        if title.contains("number") {
            assert_eq!(ran.code, 139, "{title}");
        } else if !title.contains("negative") {
            let cut = ["Characters left over after parsing", "Clipped"];
            assert!(
                cut.iter().any(|cut| ran.stderr.contains(cut)),
                "{title}: {ran:?}"
            );
        }
    }
    let (title, text) = good_examples("utilization-value-misread").remove(0);
    let ran = simulate(&text);
    assert!(
        ran.code == 0 && !ran.stderr.contains("left over"),
        "{title}: {ran:?}"
    );
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn resource_exceeding_every_capacity_never_runs() {
    if !require("utilization", &[Tool::CrmSimulate]) {
        return;
    }
    for (title, text) in bad_examples("demand-above-capacity") {
        let last = if title.contains("group") { "web" } else { "db" };
        assert!(
            !is_started(&simulate(&make_startable(&text)), last),
            "{title}"
        );
    }
    let mut fits = good_examples("demand-above-capacity");
    fits.retain(|(title, _)| !title.contains("not known") && !title.contains("two"));
    // The default strategy ignores utilization, so these resources start although no node has the capacity.
    fits.extend(bad_examples("utilization-ignored"));
    for (title, text) in fits {
        assert!(
            is_started(&simulate(&make_startable(&text)), "db"),
            "{title}"
        );
    }
    for (title, text) in bad_examples("utilization-ignored") {
        let mut text = make_startable(&text);
        let strategy = r#"<nvpair id="harm-strategy" name="placement-strategy" value="balanced"/>"#;
        let fencing = r#"<nvpair id="harm-fencing""#;
        text = text.replace(
            r#" name="placement-strategy" value="default""#,
            r#" name="x" value="y""#,
        );
        text = text.replacen(fencing, &format!("{strategy}{fencing}"), 1);
        assert!(!is_started(&simulate(&text), "db"), "{title}");
    }
}
