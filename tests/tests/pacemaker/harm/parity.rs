//! Checks the rules about cluster state: the scheduler reports the same condition for their bad examples, and not for
//! their good ones.

use cib_rules::{Example, find};
use cib_tests::cases;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::{as_running_cluster, simulate};

/// Each rule with the scheduler messages of which every bad example must trigger one.
const SCHEDULER_MESSAGES: &[(&str, &[&str])] = &[
    ("node-in-maintenance", &["Node node1: maintenance"]),
    ("node-in-standby", &["Node node1: standby"]),
    ("node-unclean", &["is unclean", "for fencing"]),
    ("quorum-lost", &["due to lack of quorum"]),
    ("removed-resource-active", &["Detected active orphan db"]),
    ("resource-active-twice", &["might be active on 2 nodes"]),
    (
        "resource-banned-by-failures",
        &["due to reaching migration threshold"],
    ),
    ("resource-blocked", &["(blocked)", "blocked)"]),
    ("resource-failed", &["Unexpected result"]),
    ("resource-stopped", &["(disabled)", "Stopped (disabled"]),
    ("resource-unmanaged", &["unmanaged", "(maintenance)"]),
    ("status-of-unknown-node", &["Ignoring recorded node state"]),
];

/// Good examples that trigger the same message for another reason.
const EXCEPTIONS: &[(&str, &str)] = &[
    ("quorum-lost", "Nothing is known of any node"),
    ("status-of-unknown-node", "No node is known"),
    ("resource-failed", "Blocked, which is said by another rule"),
    ("resource-failed", "Not configured any more"),
    (
        "resource-stopped",
        "A fence device, of which another rule speaks",
    ),
];

/// The good example whose resource is unmanaged at certain times of the night.
const DEPENDS_ON_CLOCK: (&str, &str) = ("resource-unmanaged", "Only when a rule holds");

#[test]
#[ignore = "offline: needs crm_simulate"]
fn scheduler_confirms_state_rules() {
    if !require("what the scheduler makes of a state", &[Tool::CrmSimulate]) {
        return;
    }
    for (id, signs) in SCHEDULER_MESSAGES {
        let rule = find(id).unwrap();
        let is_seen = |example: &Example| {
            let (_, text) = as_running_cluster(example);
            let ran = simulate(&text);
            let output = ran.stdout + &ran.stderr;
            (signs.iter().any(|sign| output.contains(sign)), output)
        };
        // Skip examples with a fixed time, because the scheduler uses the real clock.
        for example in cases::bad(rule)
            .iter()
            .filter(|example| example.now.is_none())
        {
            let (is_seen, output) = is_seen(example);
            assert!(is_seen, "{id}: {}: {output}", example.title);
        }
        for example in cases::good(rule)
            .iter()
            .filter(|example| example.now.is_none())
        {
            if (*id, example.title) == DEPENDS_ON_CLOCK {
                continue;
            }
            let (is_seen, output) = is_seen(example);
            assert_eq!(
                is_seen,
                EXCEPTIONS.contains(&(id, example.title)),
                "{id}: {}: {output}",
                example.title
            );
        }
    }
}
