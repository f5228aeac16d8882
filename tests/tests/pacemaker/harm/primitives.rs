//! The effects of mistakes in resource settings.

use std::fmt::Write as _;

use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;
use cib_tests::xml;
use cib_tests::xml::{CibXml, PrimitiveXml};

use super::{bad_examples, good_examples, simulate};

const START: &str = "Start db";

/// Returns the example with this title, with fencing disabled.
fn example(examples: Vec<(&'static str, String)>, title: &str) -> String {
    let mut found = examples.into_iter().filter(|(is, _)| *is == title);
    disable_fencing(&found.next().unwrap().1)
}

/// Disables fencing, so that resources start without a fence device.
fn disable_fencing(text: &str) -> String {
    xml::with_option(text, "stonith-enabled", "false")
}

/// Returns the scheduler's output with normalized whitespace.
fn simulated_outcome(text: &str) -> String {
    let ran = simulate(text);
    assert_eq!(ran.code, 0, "{ran:?}");
    let lines = ran.stdout.lines();
    let words = lines.map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "));
    words.collect::<Vec<_>>().join("\n")
}

/// Returns the history entry for an operation and its result on a node.
fn history_entry(resource: &str, name: &str, interval: u32, node: &str, result: u8) -> String {
    let call = interval / 1000 + 2;
    format!(
        r#"<lrm_rsc_op id="{resource}_{name}_{interval}" operation_key="{resource}_{name}_{interval}" operation="{name}" crm_feature_set="3.1.0" transition-key="1:1:0:11111111-1111-1111-1111-111111111111" transition-magic="0:{result};1:1:0:11111111-1111-1111-1111-111111111111" on_node="{node}" call-id="{call}" rc-code="{result}" op-status="0" interval="{interval}" last-rc-change="1700000000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>"#
    )
}

/// Adds operation history and fail counts to a node's state.
fn with_history(text: &str, node: &str, resources: &[(&str, String)], failures: &str) -> String {
    let id = node.trim_start_matches("node");
    let mut history = String::new();
    for (resource, operations) in resources {
        write!(
            history,
            r#"<lrm_resource id="{resource}" class="ocf" provider="example" type="database">{operations}</lrm_resource>"#
        )
        .unwrap();
    }
    let state = format!(
        r#"<node_state id="{id}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member""#
    );
    let full = format!(
        r#"{state}><lrm id="{id}"><lrm_resources>{history}</lrm_resources></lrm><transient_attributes id="{id}"><instance_attributes id="status-{id}">{failures}</instance_attributes></transient_attributes></node_state>"#
    );
    let changed = text.replacen(&format!("{state}/>"), &full, 1);
    assert!(changed.contains("<lrm_resources>"), "{text}");
    // With this feature set, Pacemaker counts failures per operation.
    changed.replacen("<cib ", r#"<cib crm_feature_set="3.1.0" "#, 1)
}

/// Adds a history in which `db` started on node1 and its monitor failed once.
fn after_a_failure(text: &str) -> String {
    let history = history_entry("db", "start", 0, "node1", 0)
        + &history_entry("db", "monitor", 10_000, "node1", 7);
    let failures = r#"<nvpair id="count" name="fail-count-db#monitor_10000" value="1"/><nvpair id="last" name="last-failure-db#monitor_10000" value="1700000000"/>"#;
    with_history(text, "node1", &[("db", history)], failures)
}

/// Returns a CIB with one monitored resource that has this meta-attribute.
fn with_meta(name: &str, value: &str, on_fail: &str) -> String {
    let db = PrimitiveXml::new("db", "ocf:example:database")
        .meta(&[(name, value)])
        .monitor(&format!(r#"interval="10s"{on_fail}"#));
    CibXml::with_nodes(&["node1", "node2"])
        .without_fencing()
        .resources(db)
        .online()
        .to_string()
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn unknown_meta_attribute_has_no_effect() {
    if !require("misspelt meta-attributes", &[Tool::CrmSimulate]) {
        return;
    }
    let text = with_meta("Target-Role", "Stopped", "");
    simulated_outcome(&text).assert_has(START);
    let right = text.replace("Target-Role", "target-role");
    simulated_outcome(&right).assert_lacks(START);

    let text = with_meta("migration_threshold", "1", "");
    simulated_outcome(&after_a_failure(&text)).assert_has("Recover db ( node1 )");
    let right = text.replace("migration_threshold", "migration-threshold");
    simulated_outcome(&after_a_failure(&right)).assert_has("( node1 -> node2 )");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn invalid_values_are_misread() {
    if !require("invalid meta-attributes", &[Tool::CrmSimulate]) {
        return;
    }
    let rule = "meta-attribute-value-invalid";
    let output = simulated_outcome(&example(bad_examples(rule), "An invalid boolean"));
    output.assert_has("unmanaged");
    output.assert_lacks(START);
    let output = simulated_outcome(&example(
        bad_examples(rule),
        "An invalid boolean that happens to have the intended effect",
    ));
    output.assert_lacks("unmanaged");
    output.assert_has(START);
    let text = example(bad_examples(rule), "A role that is none");
    simulate(&text).assert_stderr_has("'Strated' is not valid");
    let text = with_meta("target-role", "Stoped", "");
    simulated_outcome(&text).assert_has(START);
    simulate(&text).assert_stderr_has("'Stoped' is not valid");
    let right = text.replace("Stoped", "Stopped");
    simulated_outcome(&right).assert_lacks(START);
    simulate(&right).assert_stderr_lacks("not valid");

    let text = example(good_examples(rule), "Valid values in various spellings");
    let ran = simulate(&text);
    simulated_outcome(&text).assert_has(START);
    ran.assert_stderr_lacks("not valid");

    // A non-numeric threshold never bans. A negative one bans at the first failure, like 1.
    for (value, then) in [
        ("three", "Recover db ( node1 )"),
        ("-1", "( node1 -> node2 )"),
        ("1", "( node1 -> node2 )"),
    ] {
        let output = simulated_outcome(&after_a_failure(&with_meta(
            "migration-threshold",
            value,
            "",
        )));
        assert!(output.contains(then), "{value}: {output}");
    }
    // With an invalid duration, the failure never expires.
    for (value, is_forgotten) in [("1d", false), ("1h", true)] {
        let output = simulated_outcome(&after_a_failure(&with_meta("failure-timeout", value, "")));
        assert_eq!(
            !output.contains("FAILED"),
            is_forgotten,
            "{value}: {output}"
        );
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn promoted_role_needs_promotable_clone() {
    if !require("roles of what is not promotable", &[Tool::CrmSimulate]) {
        return;
    }
    let error = "only makes sense for promotable clones";
    for (title, text) in bad_examples("target-role-not-promotable") {
        assert!(
            simulate(&disable_fencing(&text)).stderr.contains(error),
            "{title}"
        );
    }
    for (title, text) in good_examples("target-role-not-promotable") {
        assert!(
            !simulate(&disable_fencing(&text)).stderr.contains(error),
            "{title}"
        );
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn misplaced_setting_has_no_effect() {
    if !require("misplaced meta-attributes", &[Tool::CrmSimulate]) {
        return;
    }
    let text = example(
        bad_examples("meta-attribute-without-effect"),
        "A limit for the clone, set on its member",
    );
    let both = ["Start db:0", "Start db:1"];
    let output = simulated_outcome(&text.replace(r#"value="2""#, r#"value="1""#));
    assert!(both.iter().all(|start| output.contains(start)), "{output}");

    let text = example(
        bad_examples("setting-in-wrong-set"),
        "A meta-attribute among the parameters of a clone",
    );
    let output = simulated_outcome(&text.replace(r#"value="2""#, r#"value="1""#));
    assert!(both.iter().all(|start| output.contains(start)), "{output}");
    for title in [
        "A meta-attribute among the parameters",
        "An option of the cluster",
    ] {
        let output = simulated_outcome(&example(bad_examples("setting-in-wrong-set"), title));
        assert!(output.contains(START), "{title}: {output}");
    }
    let text = example(good_examples("setting-in-wrong-set"), "Where they belong");
    simulated_outcome(&text).assert_lacks(START);

    // Both nodes are red, so only resources that are allowed on unhealthy nodes start.
    let red = |text: &str| {
        let option = r#"<nvpair id="strategy" name="node-health-strategy" value="only-green"/></cluster_property_set>"#;
        let mut text = text.replacen("</cluster_property_set>", option, 1);
        for node in ["1", "2"] {
            let plain = format!(r#"<node id="{node}" uname="node{node}"/>"#);
            let ill = format!(
                r##"<node id="{node}" uname="node{node}"><instance_attributes id="n{node}"><nvpair id="n{node}-h" name="#health-disk" value="red"/></instance_attributes></node>"##
            );
            text = text.replacen(&plain, &ill, 1);
        }
        text
    };
    let text = example(
        bad_examples("meta-attribute-without-effect"),
        "For the clone as a whole",
    );
    simulated_outcome(&red(&text)).assert_lacks(START);
    let text = example(
        good_examples("meta-attribute-without-effect"),
        "Set on the clone",
    );
    simulated_outcome(&red(&text)).assert_has(START);
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn scheduler_migrates_service_that_cannot_migrate() {
    if !require("migration of services", &[Tool::CrmSimulate]) {
        return;
    }
    let location =
        r#"<constraints><rsc_location id="l" rsc="web" node="node1" score="1000"/></constraints>"#;
    let moved = |text: &str| {
        let text = text.replacen("<constraints/>", location, 1);
        let history = history_entry("web", "start", 0, "node2", 0);
        let text = with_history(&text, "node2", &[("web", history)], "");
        let agent = r#"class="ocf" provider="example" type="database""#;
        simulated_outcome(&text.replacen(agent, r#"class="systemd" type="nginx""#, 1))
    };
    let rule = "meta-attribute-without-effect";
    let text = example(bad_examples(rule), "A service that cannot migrate");
    moved(&text).assert_has("Migrate web");
    let text = example(good_examples(rule), "A service that is not asked to");
    moved(&text).assert_has("Move web");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn zero_migration_threshold_never_moves() {
    if !require("a threshold of zero", &[Tool::CrmSimulate]) {
        return;
    }
    let output = simulated_outcome(&after_a_failure(&with_meta("migration-threshold", "0", "")));
    output.assert_has("Recover db ( node1 )");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn blocking_failure_never_expires() {
    if !require("failures that block", &[Tool::CrmSimulate]) {
        return;
    }
    let blocking = with_meta("failure-timeout", "60s", r#" on-fail="block""#);
    let output = simulated_outcome(&after_a_failure(&blocking));
    output.assert_has("FAILED node1 (blocked)");
    let output = simulated_outcome(&after_a_failure(&with_meta("failure-timeout", "60s", "")));
    output.assert_lacks("FAILED");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn resource_moves_back_without_stickiness() {
    if !require("resources that move back", &[Tool::CrmSimulate]) {
        return;
    }
    let elsewhere = |text: &str| {
        let history = history_entry("db", "start", 0, "node2", 0);
        simulated_outcome(&with_history(
            &disable_fencing(text),
            "node2",
            &[("db", history)],
            "",
        ))
    };
    let moves = "Move db ( node2 -> node1 )";
    let text = example(
        bad_examples("resource-stickiness-unset"),
        "A preference without a stickiness",
    );
    let history = [("db", history_entry("db", "start", 0, "node2", 0))];
    simulated_outcome(&with_history(&text, "node2", &history, "")).assert_has(moves);
    let (_, text) = good_examples("resource-stickiness-unset")
        .into_iter()
        .find(|(title, _)| *title == "It stays by default")
        .unwrap();
    elsewhere(&text).assert_lacks(moves);
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn last_of_two_sets_wins() {
    if !require("sets that hide others", &[Tool::CrmSimulate]) {
        return;
    }
    let text = example(
        bad_examples("value-hidden-by-set"),
        "Two sets of resource defaults",
    );
    let text = text.replace("resource-stickiness", "target-role");
    let started = text
        .replace(r#"value="100""#, r#"value="Stopped""#)
        .replace(r#"value="0""#, r#"value="Started""#);
    simulated_outcome(&started).assert_has(START);
    let stopped = text
        .replace(r#"value="100""#, r#"value="Started""#)
        .replace(r#"value="0""#, r#"value="Stopped""#);
    simulated_outcome(&stopped).assert_lacks(START);
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn resource_without_monitor_is_never_checked() {
    if !require("resources without a monitor", &[Tool::CrmSimulate]) {
        return;
    }
    // A recurring monitor is an action with an interval on the node of the start.
    let is_watched = |output: &str| {
        let action = |line: &&str| line.contains("Resource action:");
        let start = output
            .lines()
            .filter(action)
            .find(|line| line.contains("start on"));
        let node = start.unwrap().rsplit(' ').next().unwrap();
        let mut actions = output.lines().filter(action);
        actions.any(|line| line.contains("monitor=") && line.ends_with(node))
    };
    for (title, text) in bad_examples("resource-without-monitor") {
        assert!(
            !is_watched(&simulated_outcome(&disable_fencing(&text))),
            "{title}"
        );
    }
    for (title, text) in good_examples("resource-without-monitor") {
        if text.contains(r#"name="monitor""#) {
            assert!(
                is_watched(&simulated_outcome(&disable_fencing(&text))),
                "{title}"
            );
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn dangling_references_are_errors() {
    if !require("templates and tags", &[Tool::CrmSimulate]) {
        return;
    }
    for (rule, errors) in [
        (
            "template-reference-invalid",
            &["No template named", "should not reference itself"][..],
        ),
        ("tag-member-not-resource", &["No resource found for"]),
        (
            "colocation-with-group-apart",
            &["Cannot perform mandatory colocation"],
        ),
    ] {
        let has = |text: &str| {
            let output = simulate(&disable_fencing(text)).stderr;
            errors.iter().any(|error| output.contains(error))
        };
        for (title, text) in bad_examples(rule) {
            assert!(has(&text), "{rule}: {title}");
        }
        for (title, text) in good_examples(rule) {
            assert!(!has(&text), "{rule}: {title}");
        }
    }
    let text = example(
        bad_examples("tag-member-unknown"),
        "A constraint uses the tag",
    );
    simulate(&text).assert_stderr_has("No resource found for gone");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn members_after_non_critical_member_stop_with_it() {
    if !require(
        "groups with members that are not critical",
        &[Tool::CrmSimulate],
    ) {
        return;
    }
    let ban = r#"<constraints><rsc_location id="ban" rsc="stats" node="node1" score="-INFINITY"/></constraints>"#;
    let banned = |text: &str| {
        let text = text.replacen("<constraints/>", ban, 1);
        let running: Vec<_> = ["db", "stats", "web"]
            .into_iter()
            .map(|id| (id, history_entry(id, "start", 0, "node1", 0)))
            .collect();
        let types = simulated_outcome(&with_history(&text, "node1", &running, ""));
        types.contains("Stop web")
    };
    let rule = "group-member-not-critical";
    assert!(banned(&example(
        bad_examples(rule),
        "In the middle of the group"
    )));
    assert!(!banned(&example(
        good_examples(rule),
        "At the end of the group"
    )));
}
