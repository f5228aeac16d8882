//! The effects of invalid clones, bundles and remote nodes.

use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};

use super::plan::{disable_fencing, plan};
use super::{bad_examples, good_examples, healthy_examples};

/// Returns the combined stderr of `crm_verify` and `crm_simulate`.
fn pacemaker_messages(text: &str) -> String {
    tools::crm_verify(disable_fencing(text)).unwrap().stderr + &plan(text).stderr
}

fn require_tools(what: &str) -> bool {
    require(what, &[Tool::CrmSimulate, Tool::CrmVerify])
}

/// Asserts that Pacemaker prints `words` for each bad example of a rule and for no good one. The titles in `silent` are
/// the exceptions.
fn assert_message_only_for_bad(rule: &str, words: &str, silent: &[&str]) {
    for (title, text) in bad_examples(rule) {
        let verdict = pacemaker_messages(&text);
        let is_reported = verdict.contains(words);
        assert_eq!(
            is_reported,
            !silent.contains(&title),
            "{rule}: {title}: {verdict}"
        );
    }
    for (title, text) in good_examples(rule) {
        let is_reported = pacemaker_messages(&text).contains(words);
        assert_eq!(is_reported, silent.contains(&title), "{rule}: {title}");
    }
}

/// A promotion preference, without which the simulation promotes nothing.
const PREFERENCE: &str =
    r#"<rsc_location id="prefer" rsc="dbs" role="Promoted" node="node1" score="100"/>"#;

/// Adds constraints to an example.
fn with_constraints(text: &str, constraints: &str) -> String {
    let section = format!("<constraints>{constraints}</constraints>");
    let with = text.replacen("<constraints/>", &section, 1);
    assert!(with.contains(&section), "{text}");
    with
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn crm_verify_rejects_invalid_clones() {
    if !require_tools("clones that cannot be") {
        return;
    }
    let alike = "anonymous clones support only one instance per node";
    // The example is for a newer release than the installed one.
    let silent = ["Since Pacemaker 3.0"];
    assert_message_only_for_bad("clone-node-max-ignored", alike, &silent);
    let anonymous = "can be used only as anonymous clones";
    assert_message_only_for_bad("globally-unique-ignored", anonymous, &[]);
    let unpromotable = "cannot be used as a promotable clone resource";
    assert_message_only_for_bad("promotable-refused", unpromotable, &[]);
    let apart = "Cannot promote non-colocated child";
    for (title, text) in bad_examples("promotable-group-apart") {
        let verdict = pacemaker_messages(&with_constraints(&text, PREFERENCE));
        assert!(verdict.contains(apart), "{title}: {verdict}");
    }
    for (title, text) in good_examples("promotable-group-apart") {
        assert!(!pacemaker_messages(&text).contains(apart), "{title}");
    }
    assert_message_only_for_bad("clone-interleave-mismatch", "Cannot interleave", &[]);
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn clone_without_instances_never_runs() {
    if !require_tools("clones without instances") {
        return;
    }
    for (title, text) in bad_examples("clone-without-instances") {
        assert!(!plan(&text).starts("db"), "{title}");
    }
    for (title, text) in good_examples("clone-without-instances") {
        assert!(plan(&text).starts("db"), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn promoted_instance_needs_its_own_monitor() {
    if !require_tools("monitors of promoted instances") {
        return;
    }
    let is_promoted_and_monitored = |text: &str| {
        let plan = plan(&with_constraints(text, PREFERENCE));
        let promoted = plan.nodes("db:0_promote_0");
        let monitored = plan.recurring().into_iter();
        let monitored: Vec<_> = monitored.flat_map(|key| plan.nodes(&key)).collect();
        let is_monitored = promoted.iter().any(|node| monitored.contains(node));
        (!promoted.is_empty(), is_monitored)
    };
    for (title, text) in bad_examples("promoted-instance-unmonitored") {
        assert_eq!(is_promoted_and_monitored(&text), (true, false), "{title}");
    }
    for (title, text) in healthy_examples("promoted-instance-unmonitored") {
        let (is_promoted, is_monitored) = is_promoted_and_monitored(&text);
        let is_other = title == "Without any monitor";
        assert!(!is_promoted || is_monitored || is_other, "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn nothing_is_promoted_without_promotable() {
    if !require_tools("limits of promoted instances") {
        return;
    }
    let promotes = |text: &str| plan(&with_constraints(text, PREFERENCE)).has("db:0_promote_0");
    for (title, text) in bad_examples("promoted-limit-without-promotable") {
        assert!(!promotes(&text), "{title}");
    }
    for (title, text) in good_examples("promoted-limit-without-promotable") {
        assert!(promotes(&text), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn unreachable_clone_min_blocks_dependent() {
    if !require_tools("clones that others wait for") {
        return;
    }
    let after = |text: &str| {
        let follower =
            r#"<primitive id="follower" class="ocf" provider="example" type="web"/></resources>"#;
        let text = text.replacen("</resources>", follower, 1);
        let order = r#"<rsc_order id="behind" first="dbs" then="follower"/>"#;
        plan(&with_constraints(&text, order)).starts("follower")
    };
    let titled = |wanted: &'static str| move |(title, _): &(&str, String)| *title == wanted;
    let mut bad = bad_examples("clone-limits-contradictory");
    bad.retain(titled("More instances required than possible"));
    let mut good = good_examples("clone-limits-contradictory");
    good.retain(titled("All instances required"));
    assert_eq!((bad.len(), good.len()), (1, 1));
    assert!(bad.iter().all(|(_, text)| !after(text)));
    assert!(good.iter().all(|(_, text)| after(text)));
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn invalid_bundles_are_ignored_or_reduced() {
    if !require_tools("bundles") {
        return;
    }
    // The container engine's network problem appears only when the container starts.
    let silent = ["A container without a network"];
    assert_message_only_for_bad(
        "bundle-unreachable",
        "without either ip-range-start or control-port",
        &silent,
    );
    assert_message_only_for_bad(
        "bundle-replicas-per-host-reset",
        "requires 'replicas-per-host=1'",
        &[],
    );
    for (title, text) in bad_examples("bundle-number-clipped") {
        let plan = plan(&text);
        let second = plan.has("dbs-podman-1_start_0");
        assert!(plan.has("dbs-podman-0_start_0"), "{title}");
        let one = [
            "No containers",
            "Fewer than there are, and than are to be promoted, is one mistake",
        ];
        assert_eq!(second, !one.contains(&title), "{title}");
    }
    for (title, text) in bad_examples("bundle-address-invalid") {
        let plan = plan(&text);
        let second = match title {
            "No netmask" => "dbs-ip-192.0.2.11_monitor_0",
            "The next network" => "dbs-ip-192.0.3.1_monitor_0",
            _ => "dbs-ip-(null)_monitor_0",
        };
        assert!(plan.has(second), "{title}");
    }
    for (title, text) in good_examples("bundle-address-invalid") {
        assert!(plan(&text).has("dbs-ip-192.0.2.254_monitor_0"), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn remote_node_in_group_or_clone_fails() {
    if !require_tools("remote nodes in collectives") {
        return;
    }
    for (title, text) in bad_examples("remote-node-in-collective") {
        let plan = plan(&text);
        let failed = plan.stderr.contains("Triggered fatal assertion");
        assert_eq!(failed, !title.contains("guest"), "{title}");
        assert!(!plan.has("guest1_start_0"), "{title}");
        assert!(failed || !plan.has("far_start_0"), "{title}");
    }
    for (title, text) in good_examples("remote-node-in-collective") {
        let plan = plan(&text);
        assert!(
            !plan.stderr.contains("Triggered fatal assertion"),
            "{title}"
        );
        assert!(plan.has("guest1_start_0"), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn duplicate_remote_name_confuses_scheduler() {
    if !require_tools("names of remote nodes") {
        return;
    }
    for (title, text) in bad_examples("remote-name-taken") {
        let plan = plan(&text);
        match title {
            "The name of a cluster node" => {
                let words = "Invalid ordering constraint between vm and vm";
                assert!(plan.stderr.contains(words), "{title}");
            }
            "Named like the resource that it runs in" => {
                assert_eq!(plan.nodes("vm_start_0").len(), 2, "{title}");
            }
            "Named like another resource" => {
                assert!(
                    plan.nodes("db_start_0").contains(&"db".to_owned()),
                    "{title}"
                );
            }
            "Two guests of one name" => {
                assert_eq!(plan.nodes("guest1_start_0").len(), 2, "{title}");
            }
            "Named like a remote node" => {
                assert_eq!(plan.nodes("far_start_0").len(), 2, "{title}");
            }
            _ => assert!(!plan.has("far_start_0"), "{title}"),
        }
    }
    for (title, text) in good_examples("remote-name-taken") {
        let plan = plan(&text);
        assert!(plan.nodes("far_start_0").len() <= 1, "{title}");
        assert!(plan.starts("far"), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn order_with_guest_contents_is_dropped_or_stuck() {
    if !require_tools("orders with guests") {
        return;
    }
    let dropped = "Invalid ordering constraint between";
    let stuck = "Transition failed";
    for (title, text) in bad_examples("guest-ordered-with-contents") {
        let output = plan(&text).stderr;
        match title {
            "A clone that also runs in the guest" => assert!(output.contains(stuck), "{title}"),
            // The scheduler reports this order only when the stop is due.
            "Said twice" => assert!(!output.contains(stuck), "{title}"),
            _ => assert!(output.contains(dropped), "{title}"),
        }
    }
    for (title, text) in good_examples("guest-ordered-with-contents") {
        let output = plan(&text).stderr;
        assert!(
            !output.contains(dropped) && !output.contains(stuck),
            "{title}"
        );
    }
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn unknown_container_is_an_error() {
    if !require_tools("containers") {
        return;
    }
    assert_message_only_for_bad("container-unknown", "Unknown resource container", &[]);
}
