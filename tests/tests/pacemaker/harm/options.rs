//! The effects of mistakes in cluster options.

use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};
use cib_tests::xml;

use super::{bad_examples, good_examples, simulate};

/// Returns the scheduler's trace log, which shows the option values that it uses.
fn scheduler_log(text: &str) -> String {
    tools::crm_simulate(text, &["-VVVVV"]).unwrap().stderr
}

/// Removes the examples with these titles, whose option 2.1.5 does not read, or reads in another daemon.
fn except_titles(
    titles: &[&str],
    examples: Vec<(&'static str, String)>,
) -> Vec<(&'static str, String)> {
    let count = examples.len();
    let rest: Vec<_> = examples
        .into_iter()
        .filter(|(title, _)| !titles.contains(title))
        .collect();
    assert_eq!(rest.len() + titles.len(), count, "{titles:?}");
    rest
}

/// Adds a resource that can run anywhere to an example, and disables fencing.
fn with_resource(text: &str) -> String {
    let resources = r#"<resources><primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/></resources>"#;
    let text = text.replacen("<resources/>", resources, 1);
    text.assert_has(resources);
    xml::with_option(&text, "stonith-enabled", "false")
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn invalid_value_falls_back_to_default() {
    if !require(
        "invalid values of options",
        &[Tool::CrmVerify, Tool::CrmSimulate],
    ) {
        return;
    }
    let refused = "Using default value for cluster option";
    let controller_s = [
        "A percentage without its sign",
        "Less than one attempt",
        "Nothing checks this one but the controller, when it is too late",
    ];
    for (title, text) in except_titles(&controller_s, bad_examples("option-value-invalid")) {
        let ran = tools::crm_verify(text).unwrap();
        assert!(ran.stderr.contains(refused), "{title}: {ran:?}");
    }
    for (title, text) in except_titles(
        &["A value that is not shown"],
        good_examples("option-value-invalid"),
    ) {
        let ran = tools::crm_verify(text).unwrap();
        assert!(!ran.stderr.contains(refused), "{title}: {ran:?}");
    }
    let (_, text) = bad_examples("option-value-invalid")
        .into_iter()
        .find(|(title, _)| *title == "Days are no unit")
        .unwrap();
    scheduler_log(&text).assert_has("STONITH timeout: 60000");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn only_prefix_of_value_is_parsed() {
    if !require(
        "values of options with something behind them",
        &[Tool::CrmSimulate],
    ) {
        return;
    }
    let (_, text) = bad_examples("option-value-misread")
        .into_iter()
        .find(|(_, text)| text.contains("1.5min"))
        .unwrap();
    scheduler_log(&text).assert_has("STONITH timeout: 60000");
    let text = text.replace("1.5min", "90s");
    scheduler_log(&text).assert_has("STONITH timeout: 90000");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn bootstrap_set_overrides_scores_and_rules() {
    if !require("options that others hide", &[Tool::CrmSimulate]) {
        return;
    }
    for (title, text) in except_titles(&["Under two names"], bad_examples("option-value-hidden")) {
        let output = scheduler_log(&text);
        assert!(
            output.contains("On loss of quorum: Stop"),
            "{title}: {output}"
        );
    }
    let (_, text) = good_examples("option-value-hidden")
        .into_iter()
        .find(|(title, _)| *title == "A rule with a higher score")
        .unwrap();
    scheduler_log(&text).assert_has("On loss of quorum: Freeze");
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn unknown_option_has_no_effect() {
    if !require("misspelt options", &[Tool::CrmSimulate, Tool::CrmVerify]) {
        return;
    }
    let (_, text) = bad_examples("option-misspelt")
        .into_iter()
        .find(|(title, _)| *title == "An underscore instead of a hyphen")
        .unwrap();
    scheduler_log(&text).assert_has("On loss of quorum: Stop");
    let text = text.replace("no_quorum-policy", "no-quorum-policy");
    scheduler_log(&text).assert_has("On loss of quorum: Freeze");

    let (_, text) = bad_examples("option-too-new").swap_remove(0);
    text.assert_has("fencing-timeout");
    scheduler_log(&text).assert_has("STONITH timeout: 60000");
    scheduler_log(&text.replace("fencing-timeout", "stonith-timeout"))
        .assert_has("STONITH timeout: 150000");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn health_scores_need_matching_strategy() {
    if !require("scores of node health", &[Tool::CrmSimulate]) {
        return;
    }
    let (_, text) = bad_examples("option-without-effect")
        .into_iter()
        .find(|(title, _)| *title == "A strategy that ignores `node-health-yellow`")
        .unwrap();
    let set = "yellow=-500";
    scheduler_log(&text).assert_lacks(set);
    scheduler_log(&text.replace("migrate-on-red", "custom")).assert_has(set);
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn nothing_starts_in_maintenance_or_stop_all() {
    if !require("options that were left on", &[Tool::CrmSimulate]) {
        return;
    }
    let start = "Start      db";
    for rule in ["maintenance-mode-left-on", "all-resources-stopped"] {
        for (title, text) in bad_examples(rule) {
            let ran = simulate(&with_resource(&text));
            assert!(!ran.stdout.contains(start), "{rule}: {title}: {ran:?}");
        }
        for (title, text) in except_titles(&["A rule decides"], good_examples(rule)) {
            let ran = simulate(&with_resource(&text));
            assert!(ran.stdout.contains(start), "{rule}: {title}: {ran:?}");
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn disabled_startup_probes_are_not_scheduled() {
    if !require("probes", &[Tool::CrmSimulate]) {
        return;
    }
    let probe = "Resource action: db              monitor on node1";
    for (title, text) in bad_examples("startup-probes-disabled") {
        let ran = simulate(&with_resource(&text));
        assert!(!ran.stdout.contains(probe), "{title}: {ran:?}");
    }
    for (title, text) in good_examples("startup-probes-disabled") {
        let ran = simulate(&with_resource(&text));
        assert!(ran.stdout.contains(probe), "{title}: {ran:?}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn failed_start_retries_on_same_node_without_threshold() {
    if !require("failed starts", &[Tool::CrmSimulate]) {
        return;
    }
    let failed = |text: &str| {
        let history = r#"<transient_attributes id="1"><instance_attributes id="status-1">
<nvpair id="status-1-fail" name="fail-count-db#start_0" value="5"/>
<nvpair id="status-1-last" name="last-failure-db#start_0" value="1700000000"/></instance_attributes></transient_attributes>
<lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="example" type="database">
<lrm_rsc_op id="db_last_failure_0" operation_key="db_start_0" operation="start" crm_feature_set="3.16.1"
 transition-key="4:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:1;4:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
 call-id="9" rc-code="1" op-status="0" interval="0" last-rc-change="1700000000" exec-time="10" queue-time="0"/>
<lrm_rsc_op id="db_last_0" operation_key="db_stop_0" operation="stop" crm_feature_set="3.16.1"
 transition-key="5:2:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:0;5:2:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
 call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1700000001" exec-time="10" queue-time="0"/>
</lrm_resource></lrm_resources></lrm></node_state>"#;
        let at = text.find("<node_state ").unwrap();
        let (before, first) = text.split_at(at);
        let first = first.replacen("/>", &format!(">{history}"), 1);
        let likes = r#"<constraints><rsc_location id="likes" rsc="db" node="node1" score="100"/></constraints>"#;
        let text = before.replacen("<constraints/>", likes, 1);
        let option = r#"<nvpair id="stonith-off" name="stonith-enabled" value="false"/></cluster_property_set>"#;
        text.assert_has(likes);
        // Before feature set 3.0.13, fail counts had a different attribute name.
        let text = text.replacen("<cib ", r#"<cib crm_feature_set="3.16.1" "#, 1);
        text.replacen("</cluster_property_set>", option, 1) + &first
    };
    let again = "db              start on node1";
    for (title, text) in bad_examples("start-retried-forever") {
        let ran = simulate(&failed(&text));
        assert!(ran.stdout.contains(again), "{title}: {ran:?}");
    }
    for (title, text) in except_titles(
        &["Only fence devices"],
        good_examples("start-retried-forever"),
    ) {
        // The controller records `INFINITY` for a failed start if those are fatal.
        let count = if title == "Failed starts are fatal" {
            r#"value="INFINITY""#
        } else {
            r#"value="5""#
        };
        let ran = simulate(&failed(&text).replace(r#"value="5""#, count));
        assert!(!ran.stdout.contains(again), "{title}: {ran:?}");
        assert!(
            ran.stdout.contains("db              start on node2"),
            "{title}: {ran:?}"
        );
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn resource_default_in_cluster_options_is_ignored() {
    if !require("defaults among the options", &[Tool::CrmSimulate]) {
        return;
    }
    let running = |text: &str| {
        let history = r#"<lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm_feature_set="3.16.1"
 transition-key="4:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa" transition-magic="0:0;4:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
 call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="10" queue-time="0"/>
</lrm_resource></lrm_resources></lrm></node_state>"#;
        let likes = r#"<constraints><rsc_location id="likes" rsc="db" node="node2" score="50"/></constraints>"#;
        let resource = r#"<resources><primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/></resources>"#;
        let text = text
            .replacen("<constraints/>", likes, 1)
            .replacen("<resources/>", resource, 1);
        let (before, first) = text.split_at(text.find("<node_state ").unwrap());
        let text = before.to_owned() + &first.replacen("/>", &format!(">{history}"), 1);
        text.assert_has(likes);
        text.assert_has(resource);
        let off = r#"<crm_config><cluster_property_set id="off"><nvpair id="stonith-off" name="stonith-enabled" value="false"/></cluster_property_set>"#;
        let text = text.replacen("<crm_config/>", "<crm_config></crm_config>", 1);
        text.replacen("<crm_config>", off, 1)
    };
    let (_, text) = bad_examples("default-among-options").swap_remove(0);
    let ran = simulate(&running(&text));
    ran.assert_stdout_has("Move       db");
    let (_, text) = good_examples("default-among-options")
        .into_iter()
        .find(|(title, _)| *title == "Where it belongs")
        .unwrap();
    let ran = simulate(&running(&text));
    ran.assert_stdout_lacks("Move       db");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn pacemaker_warns_about_deprecated_options() {
    if !require("deprecated options", &[Tool::CrmSimulate]) {
        return;
    }
    let warned = "deprecated and will be removed";
    for rule in ["option-deprecated", "option-value-renamed"] {
        let examples = bad_examples(rule).into_iter();
        let of_today: Vec<_> = examples
            .filter(|(title, _)| {
                [
                    "Of resources that are stopped",
                    "The release that runs warns of it",
                ]
                .contains(title)
            })
            .filter(|(_, text)| text.contains("remove-after-stop") || text.contains("poweroff"))
            .collect();
        assert_eq!(of_today.len(), 1, "{rule}");
        for (title, text) in of_today {
            let ran = simulate(&text);
            assert!(ran.stderr.contains(warned), "{title}: {ran:?}");
        }
    }
}
