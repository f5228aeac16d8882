//! The scheduler's behavior if dependencies between resources are not configured.

use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::plan::{Plan, plan};
use super::{bad_examples, good_examples};

/// Returns the first example, in which the scheduler may start resources in any order.
fn first_example(examples: Vec<(&'static str, String)>) -> String {
    examples.into_iter().next().unwrap().1
}

/// Returns whether one operation in a plan waits for another.
fn waits_for(plan: &Plan, key: &str, before: &str) -> bool {
    let named = |part: &str, key: &str| part.contains(&format!(r#" operation_key="{key}""#));
    let mut synapses = plan.synapses();
    synapses.any(|synapse| {
        let (action, inputs) = synapse.split_once("</action_set>").unwrap();
        named(action, key) && named(inputs, before)
    })
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn unordered_resource_does_not_wait_for_dependency() {
    if !require("orders that are missing", &[Tool::CrmSimulate]) {
        return;
    }
    let rule = "start-before-needed-resource";
    let keys = ["db_start_0", "files_start_0"];
    let [missing, there] =
        [bad_examples(rule), good_examples(rule)].map(|it| plan(&first_example(it)));
    assert!(missing.has(keys[0]) && missing.has(keys[1]));
    assert!(!waits_for(&missing, keys[0], keys[1]));
    assert!(waits_for(&there, keys[0], keys[1]));
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn uncolocated_resource_runs_apart_from_dependency() {
    if !require("colocations that are missing", &[Tool::CrmSimulate]) {
        return;
    }
    let rule = "needed-resource-elsewhere";
    let apart = r#"<constraints>
<rsc_location id="test-drbd" rsc="drbds" node="node1" role="Promoted" score="100"/>
<rsc_location id="test-files" rsc="files" node="node2" score="50"/>"#;
    let place = |text: String| {
        let plan = plan(&text.replacen("<constraints>", apart, 1));
        let promoted = (0..2).flat_map(|number| plan.nodes(&format!("drbd:{number}_promote_0")));
        (promoted.collect::<Vec<_>>(), plan.nodes("files_start_0"))
    };
    let (promoted, files) = place(first_example(bad_examples(rule)));
    assert_eq!((promoted.len(), files.len()), (1, 1));
    assert_ne!(promoted, files);
    let (promoted, files) = place(first_example(good_examples(rule)));
    assert_eq!(promoted.len(), 1);
    assert_eq!(promoted, files);
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn missing_attribute_keeps_resource_off_all_nodes() {
    if !require("attributes that are missing", &[Tool::CrmSimulate]) {
        return;
    }
    let set = r#"crmd="online" in_ccm="true" join="member"><transient_attributes id="1"><instance_attributes id="test">
<nvpair id="test-1" name="pingd" value="1"/><nvpair id="test-2" name="rack" value="yes"/><nvpair id="test-3" name="disk" value="yes"/>
</instance_attributes></transient_attributes></node_state>"#;
    // The other examples have no status, and only compare the rule with the name that an agent sets.
    let mut examples = bad_examples("node-attribute-missing");
    examples.retain(|(_, text)| text.contains(r#"crmd="online"/>"#));
    assert!(!examples.is_empty());
    for (title, text) in examples {
        let quorate = text.replacen("<cib", r#"<cib have-quorum="1""#, 1);
        let online = quorate.replacen(
            r#"crmd="online""#,
            r#"crmd="online" in_ccm="true" join="member""#,
            1,
        );
        assert!(!plan(&online).starts("web"), "{title}");
        let with = quorate.replacen(r#"crmd="online"/>"#, set, 1);
        assert!(plan(&with).starts("web"), "{title}");
    }
}
