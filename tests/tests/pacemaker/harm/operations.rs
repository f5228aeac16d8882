//! The effects of operations that Pacemaker drops or misreads.

use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};

use super::plan::{Plan, disable_fencing, plan, with_db_to_stop};
use super::{bad_examples, good_examples, healthy_examples};

/// Returns the stderr of `crm_verify` for an example with fencing disabled.
fn crm_verify_messages(text: &str) -> String {
    tools::crm_verify(disable_fencing(text)).unwrap().stderr
}

/// Returns the examples with these titles.
fn with_titles(
    titles: &[&str],
    examples: Vec<(&'static str, String)>,
) -> Vec<(&'static str, String)> {
    let wanted = examples
        .into_iter()
        .filter(|(title, _)| titles.contains(title));
    let wanted: Vec<_> = wanted.collect();
    assert_eq!(wanted.len(), titles.len(), "{titles:?}");
    wanted
}

fn require_tools(what: &str) -> bool {
    require(what, &[Tool::CrmSimulate, Tool::CrmVerify])
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn duplicate_operations_are_all_dropped() {
    if !require_tools("operations with the same name and interval") {
        return;
    }
    for (title, text) in bad_examples("operation-repeated") {
        if title == "Two of which one counts" {
            assert_eq!(plan(&text).timeout("db_start_0"), Some(60_000), "{title}");
            continue;
        }
        assert!(
            crm_verify_messages(&text).contains("is duplicate of"),
            "{title}"
        );
        assert_eq!(plan(&text).recurring(), Vec::<String>::new(), "{title}");
    }
    for (title, text) in good_examples("operation-repeated") {
        assert!(
            !crm_verify_messages(&text).contains("is duplicate of"),
            "{title}"
        );
        let repeats = text.contains(r#"name="monitor""#);
        assert_eq!(!plan(&text).recurring().is_empty(), repeats, "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn invalid_time_falls_back_to_default() {
    if !require_tools("times of operations") {
        return;
    }
    for (title, text) in bad_examples("operation-time-invalid") {
        let plan = plan(&text);
        if title.contains("no monitor") {
            assert_eq!(plan.recurring(), Vec::<String>::new(), "{title}");
        } else {
            let default = if title == "No time at all" { 0 } else { 20_000 };
            assert_eq!(plan.timeout("db_start_0"), Some(default), "{title}");
        }
    }
    let titles = [
        "Times with units",
        "Bare numbers count seconds",
        "An interval in the form of ISO 8601",
    ];
    for (title, text) in with_titles(&titles, good_examples("operation-time-invalid")) {
        assert_eq!(plan(&text).recurring().len(), 1, "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn non_recurring_action_with_interval_is_ignored() {
    if !require_tools("operations that cannot recur") {
        return;
    }
    let refused = "action cannot be recurring";
    for (title, text) in with_titles(
        &["A start every minute"],
        bad_examples("operation-cannot-recur"),
    ) {
        assert!(crm_verify_messages(&text).contains(refused), "{title}");
        assert_eq!(plan(&text).timeout("db_start_0"), Some(20_000), "{title}");
    }
    for (title, text) in with_titles(&["No interval"], good_examples("operation-cannot-recur")) {
        assert!(!crm_verify_messages(&text).contains(refused), "{title}");
        assert_eq!(plan(&text).timeout("db_start_0"), Some(300_000), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn misspelt_operation_is_a_different_action() {
    if !require_tools("misspelt operations") {
        return;
    }
    for (title, text) in with_titles(&["A missing letter"], bad_examples("operation-misspelt")) {
        assert_eq!(plan(&text).recurring(), ["db_monitr_10000"], "{title}");
    }
    for (title, text) in with_titles(&["Two swapped letters"], bad_examples("operation-misspelt")) {
        assert_eq!(plan(&text).timeout("db_start_0"), Some(20_000), "{title}");
    }
    for (title, text) in with_titles(&["Valid names"], good_examples("operation-misspelt")) {
        assert_eq!(plan(&text).recurring(), ["db_monitor_10000"], "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn unknown_operation_option_has_no_effect() {
    if !require_tools("meta-attributes of operations") {
        return;
    }
    let timeout = |text: &str| plan(text).timeout("db_start_0");
    for (title, text) in bad_examples("operation-option-unread") {
        if title.contains("defaults") {
            assert_eq!(timeout(&text), Some(20_000), "{title}");
        }
        if title.contains("attribute") {
            assert_eq!(plan(&text).recurring(), ["db_monitor_10000"], "{title}");
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn invalid_on_fail_is_reset_to_default() {
    if !require_tools("answers to failures") {
        return;
    }
    let reset = "Resetting 'on-fail' for";
    for (title, text) in bad_examples("on-fail-refused") {
        // Pacemaker does not report this case at all.
        let is_silent = title == "No container to restart";
        // Problems with a stop operation are reported only when it is due.
        let output = crm_verify_messages(&text) + &crm_verify_messages(&with_db_to_stop(&text));
        assert_eq!(output.contains(reset), !is_silent, "{title}");
    }
    for (title, text) in good_examples("on-fail-refused") {
        assert!(
            !crm_verify_messages(&with_db_to_stop(&text)).contains(reset),
            "{title}"
        );
    }
    for (title, text) in bad_examples("on-fail-invalid") {
        let output = crm_verify_messages(&with_db_to_stop(&text));
        assert!(output.contains("Unknown failure type"), "{title}: {output}");
    }
    for (title, text) in good_examples("on-fail-invalid") {
        assert!(
            !crm_verify_messages(&text).contains("Unknown failure type"),
            "{title}"
        );
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn on_fail_fence_becomes_stop_without_fencing() {
    if !require_tools("fencing after a failure") {
        return;
    }
    let reset = "is not valid when fencing is disabled";
    for (title, text) in bad_examples("on-fail-fences-without-fencing") {
        let text = with_db_to_stop(&text);
        assert!(crm_verify_messages(&text).contains(reset), "{title}");
    }
    for (title, text) in with_titles(
        &["Another answer"],
        good_examples("on-fail-fences-without-fencing"),
    ) {
        assert!(
            !crm_verify_messages(&with_db_to_stop(&text)).contains(reset),
            "{title}"
        );
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn monitor_for_impossible_role_never_runs() {
    if !require_tools("roles of monitors") {
        return;
    }
    let wrong = |plan: &Plan| {
        plan.recurring()
            .iter()
            .any(|key| key.ends_with("_monitor_10000"))
    };
    for (title, text) in bad_examples("monitor-role-never-held") {
        let plan = plan(&text);
        assert!(!wrong(&plan) && plan.starts("db"), "{title}");
    }
    for (title, text) in healthy_examples("monitor-role-never-held") {
        let plan = plan(&text);
        let is_template = title == "A template for both";
        assert!(wrong(&plan) || is_template, "{title}");
    }
    let stray = |plan: &Plan| {
        plan.recurring()
            .iter()
            .any(|key| key.ends_with("_monitor_11000"))
    };
    for (title, text) in bad_examples("stopped-monitor-on-clone") {
        assert!(!stray(&plan(&text)), "{title}");
    }
    for (title, text) in with_titles(
        &["A resource without a clone"],
        good_examples("stopped-monitor-on-clone"),
    ) {
        assert!(stray(&plan(&text)), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn role_on_start_is_ignored() {
    if !require_tools("roles of other operations") {
        return;
    }
    for (title, text) in bad_examples("operation-role-ignored") {
        assert_eq!(plan(&text).timeout("db_start_0"), Some(60_000), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn invalid_interval_origin_is_ignored() {
    if !require_tools("origins of intervals") {
        return;
    }
    let ignored = "Ignoring 'interval-origin'";
    for (title, text) in with_titles(
        &["An invalid date"],
        bad_examples("interval-origin-ignored"),
    ) {
        assert!(crm_verify_messages(&text).contains(ignored), "{title}");
    }
    for (title, text) in good_examples("interval-origin-ignored") {
        assert!(!crm_verify_messages(&text).contains(ignored), "{title}");
    }
}
