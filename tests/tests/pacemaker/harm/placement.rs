//! The effects of redundant, incomplete and contradictory constraints.

use std::collections::BTreeMap;

use cib_model::{SourceFile, parse};
use cib_rules::find;
use cib_tests::cases;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use cib_tests::xml;

use super::{as_running_cluster, bad_examples, good_examples, simulate};

/// Disables fencing, so that resources start without a fence device.
fn disable_fencing(text: &str) -> String {
    xml::with_option(text, "stonith-enabled", "false")
}

/// Returns the final status of the resources, one per line.
fn simulated_outcome(text: &str) -> String {
    let ran = simulate(&disable_fencing(text));
    ran.assert_stdout_has("Revised Cluster Status:");
    let (_, after) = ran.stdout.split_once("Revised Cluster Status:").unwrap();
    let (_, resources) = after.split_once("Full List of Resources:").unwrap();
    resources.to_owned()
}

/// Returns the scheduler's output with the node scores of all resources.
fn scores(text: &str) -> String {
    tools::crm_simulate(disable_fencing(text), &["-s"])
        .unwrap()
        .stdout
}

/// Returns the node that a primitive runs on.
fn node_of(outcome: &str, id: &str) -> Option<String> {
    let line = outcome
        .lines()
        .find(|line| line.trim_start().starts_with(&format!("* {id}\t")))?;
    let (_, node) = line.split_once("Started ")?;
    Some(node.trim().to_owned())
}

fn without_constraints(text: &str) -> String {
    let source = SourceFile::new("example.xml", text);
    let mut cib = parse(&source).unwrap().cib;
    let configuration = cib.configuration.get_or_insert_default();
    configuration.constraints = Some(cib_model::cib::Constraints::default());
    cib.to_xml("cib")
}

/// Returns the examples with these titles, all of which must exist.
fn with_titles(
    examples: Vec<(&'static str, String)>,
    titles: &[&str],
) -> Vec<(&'static str, String)> {
    let mut examples = examples;
    examples.retain(|(title, _)| titles.contains(title));
    assert_eq!(examples.len(), titles.len(), "{titles:?}");
    examples
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn ineffective_constraints_do_not_change_placement() {
    if !require("constraints without effect", &[Tool::CrmSimulate]) {
        return;
    }
    // A rule that compares with an unknown node name is false for all nodes, or true for all.
    let except = ["A rule"];
    let rules: &[(&str, &[&str])] = &[
        (
            "location-node-unknown",
            &["Node names ignore upper and lower case"],
        ),
        (
            "location-pattern-invalid",
            &["A valid pattern", "Groups, repetitions and classes"],
        ),
        (
            "location-pattern-without-match",
            &["A pattern that matches", "A part of the name"],
        ),
        ("location-rule-without-score", &[]),
        ("location-rule-role-invalid", &[]),
        (
            "constraint-inside-clone",
            &["The constraint names the clone"],
        ),
        (
            "constraint-role-never-held",
            &[
                "Any role",
                "The ordinary role, which in a location means any",
            ],
        ),
        (
            "constraint-about-nothing",
            &["A resource uses the template", "A tag", "A resource"],
        ),
        (
            "colocation-without-score",
            &["A mandatory colocation", "Sets"],
        ),
        (
            "colocation-of-templates",
            &["A template and a resource", "Sets"],
        ),
        (
            "colocation-set-without-effect",
            &["A sequential set", "A set of one tag"],
        ),
    ];
    for (rule, effective) in rules {
        for (title, text) in bad_examples(rule) {
            let has_effect = (*rule == "location-node-unknown" && except.contains(&title))
                || title.starts_with("What is between");
            if !has_effect {
                // The finding about sets with scores of their own says that they work.
                let sets_work = title.starts_with("Two sets that work");
                let is_same =
                    simulated_outcome(&text) == simulated_outcome(&without_constraints(&text));
                assert_eq!(is_same, !sets_work, "{rule}: {title}");
            }
        }
        for (title, text) in with_titles(good_examples(rule), effective) {
            assert_ne!(
                simulated_outcome(&text),
                simulated_outcome(&without_constraints(&text)),
                "{rule}: {title}"
            );
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn resource_without_node_stays_stopped() {
    if !require("resources that no node may run", &[Tool::CrmSimulate]) {
        return;
    }
    for rule in [
        "resource-without-node",
        "colocation-impossible",
        "resources-apart-outnumber-nodes",
    ] {
        for (title, text) in bad_examples(rule) {
            let outcome = simulated_outcome(&text);
            assert!(outcome.contains("Stopped"), "{rule}: {title}: {outcome}");
        }
    }
    let runs: &[(&str, &[&str])] = &[
        (
            "resource-without-node",
            &[
                "One node is left",
                "A location allows it",
                "Others draw it where it does not like to be",
                "A ban of one role",
            ],
        ),
        (
            "colocation-impossible",
            &[
                "A node is left",
                "A preference instead of a mandatory colocation",
                "Two that are each with an instance of a clone",
                "They go round in a circle, and may",
            ],
        ),
        (
            "resources-apart-outnumber-nodes",
            &["Three on three nodes", "They can share a node if necessary"],
        ),
    ];
    for (rule, titles) in runs {
        for (title, text) in with_titles(good_examples(rule), titles) {
            let outcome = simulated_outcome(&text);
            let stopped = outcome
                .lines()
                .find(|line| line.contains("Stopped") && !line.contains("Stopped: ["));
            assert_eq!(stopped, None, "{rule}: {title}: {outcome}");
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn one_of_two_opposite_colocations_loses() {
    if !require("opposite colocations", &[Tool::CrmSimulate]) {
        return;
    }
    // In these examples all resources run, and one of the constraints is violated.
    let ignored = ["The other way round"];
    for (title, text) in bad_examples("colocations-opposite") {
        let outcome = simulated_outcome(&text);
        let stops = outcome.contains("Stopped");
        assert_eq!(stops, !ignored.contains(&title), "{title}: {outcome}");
    }
    for (title, text) in with_titles(
        good_examples("colocations-opposite"),
        &["Apart from another resource", "Different roles"],
    ) {
        let outcome = simulated_outcome(&text);
        assert!(!outcome.contains("Stopped"), "{title}: {outcome}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn scheduler_crashes_on_anti_colocated_clone_roles() {
    if !require("a clone apart from itself", &[Tool::CrmSimulate]) {
        return;
    }
    for (title, text) in bad_examples("colocation-with-itself") {
        let ran = simulate(&disable_fencing(&text));
        assert_eq!(
            ran.code != 0,
            title == "Two roles of one clone",
            "{title}: {ran:?}"
        );
        // The set in that example has three members, and the two others are still affected.
        if ran.code == 0 && title != "Twice in a set" {
            assert_eq!(
                simulated_outcome(&text),
                simulated_outcome(&without_constraints(&text)),
                "{title}"
            );
        }
    }
    for (title, text) in good_examples("colocation-with-itself") {
        assert_eq!(simulate(&disable_fencing(&text)).code, 0, "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn only_adjacent_sets_are_kept_apart() {
    if !require("sets that are kept apart", &[Tool::CrmSimulate]) {
        return;
    }
    // Three resources that must all be apart need three nodes, but there are only two.
    for (title, text) in bad_examples("colocation-apart-in-part") {
        let outcome = simulated_outcome(&text);
        assert!(!outcome.contains("Stopped"), "{title}: {outcome}");
    }
    for (title, text) in with_titles(
        good_examples("colocation-apart-in-part"),
        &["One set with all resources"],
    ) {
        let outcome = simulated_outcome(&text);
        assert!(outcome.contains("Stopped"), "{title}: {outcome}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn ignored_set_attributes_do_not_change_placement() {
    if !require("attributes of resource sets", &[Tool::CrmSimulate]) {
        return;
    }
    for example in cases::bad(find("set-attribute-ignored").unwrap()) {
        let (unmarked, span) = cases::unmark(example.xml);
        let name = &unmarked[span.unwrap().range()];
        let (title, text) = as_running_cluster(example);
        let start = text.find(&format!(" {name}=\"")).unwrap();
        // Search inside the set, because the constraint before it has attributes with the same names.
        let start = text.find("<resource_set").map_or(start, |set| {
            set + text[set..].find(&format!(" {name}=\"")).unwrap()
        });
        let value = start + name.len() + 3;
        let end = value + text[value..].find('"').unwrap() + 1;
        let mut without = text.clone();
        without.replace_range(start..end, "");
        assert_eq!(
            simulated_outcome(&text),
            simulated_outcome(&without),
            "{title}"
        );
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn constraint_role_does_not_limit_its_rule() {
    if !require("a role beside a rule", &[Tool::CrmSimulate]) {
        return;
    }
    let on_node1 = |text: &str| scores(text).contains("db:0 allocation score on node1: -INFINITY");
    for (title, text) in bad_examples("location-role-ignored") {
        assert!(on_node1(&text), "{title}");
    }
    for (title, text) in with_titles(
        good_examples("location-role-ignored"),
        &["In the rule", "A role without a rule"],
    ) {
        assert!(!on_node1(&text), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn resource_starts_without_probe() {
    if !require("resources that are not looked for", &[Tool::CrmSimulate]) {
        return;
    }
    let unseen = |text: &str| {
        let done = simulate(&disable_fencing(text)).stdout;
        let on = |action: &str| {
            let is = |line: &str| line.contains("action: db ") && line.trim_end().ends_with(action);
            done.lines().any(is)
        };
        on("start on node1") && !on("monitor on node1")
    };
    let (title, text) = &with_titles(
        bad_examples("probes-off-where-allowed"),
        &["A node that may run the resource"],
    )[0];
    assert!(unseen(text), "{title}");
    for (title, text) in good_examples("probes-off-where-allowed") {
        assert!(!unseen(&text), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn scores_are_clamped_and_summed_and_bans_win() {
    if !require("the scores of locations", &[Tool::CrmSimulate]) {
        return;
    }
    let expected: &[(&str, &str, &str)] = &[
        ("score-beyond-infinity", "A location constraint", "INFINITY"),
        ("score-beyond-infinity", "A rule", "-INFINITY"),
        (
            "constraint-repeated",
            "The same location constraint twice",
            "100",
        ),
        ("constraint-repeated", "Two scores for the same node", "-30"),
        (
            "location-contradicted",
            "A preference and a ban for `node1`",
            "-INFINITY",
        ),
        ("location-contradicted", "The ban comes first", "-INFINITY"),
        (
            "score-attribute-without-score",
            "A value that is not a score",
            "0",
        ),
    ];
    for (rule, title, score) in expected {
        let (_, text) = &with_titles(bad_examples(rule), &[title])[0];
        let scores = scores(text);
        let line = format!("db allocation score on node1: {score}");
        assert!(
            scores.lines().any(|it| it.ends_with(&line)),
            "{rule}: {title}: {scores}"
        );
    }
    let (title, text) = &with_titles(
        bad_examples("score-attribute-without-score"),
        &["Missing on one node"],
    )[0];
    assert!(
        scores(text).contains("db allocation score on node3: -INFINITY"),
        "{title}"
    );
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn undefined_colocation_attribute_is_ignored_or_stops_resource() {
    if !require("colocations by an attribute", &[Tool::CrmSimulate]) {
        return;
    }
    let bad: BTreeMap<_, _> = bad_examples("colocation-attribute-undefined")
        .into_iter()
        .collect();
    let slip = &bad["A slip"];
    assert_eq!(
        simulated_outcome(slip),
        simulated_outcome(&without_constraints(slip))
    );
    assert_eq!(
        node_of(
            &simulated_outcome(&bad["No node has the attribute `rack`"]),
            "web"
        ),
        None
    );
    let (title, text) = &with_titles(
        good_examples("colocation-attribute-undefined"),
        &["An attribute of the nodes"],
    )[0];
    assert_ne!(
        simulated_outcome(text),
        simulated_outcome(&without_constraints(text)),
        "{title}"
    );
}

#[test]
#[ignore = "offline: needs crm_simulate and crm_verify"]
fn lost_ticket_stops_instead_of_demoting() {
    if !require("tickets", &[Tool::CrmSimulate, Tool::CrmVerify]) {
        return;
    }
    for (title, text) in bad_examples("ticket-demotes-any-role") {
        assert!(!simulated_outcome(&text).contains("Unpromoted"), "{title}");
    }
    for (title, text) in with_titles(
        good_examples("ticket-demotes-any-role"),
        &["A ticket for the promoted role", "A set with the role"],
    ) {
        assert!(
            simulated_outcome(&text).contains("Unpromoted: ["),
            "{title}"
        );
    }
    let reset = "Resetting 'loss-policy' for ticket 'site' to 'stop'";
    for (title, text) in bad_examples("ticket-fence-without-fencing") {
        let ran = tools::crm_verify(text).unwrap();
        assert!(ran.stderr.contains(reset), "{title}: {ran:?}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn ticket_for_impossible_role_blocks_nothing() {
    if !require("tickets", &[Tool::CrmSimulate]) {
        return;
    }
    let rule = "constraint-role-never-held";
    let titles = ["A ticket", "A set of a ticket"];
    for (title, text) in with_titles(bad_examples(rule), &titles) {
        assert!(
            node_of(&simulated_outcome(&text), "db").is_some(),
            "{title}"
        );
    }
    let titles = ["`loss-policy=\"stop\"` applies to every role"];
    for (title, text) in with_titles(good_examples(rule), &titles) {
        assert_eq!(node_of(&simulated_outcome(&text), "db"), None, "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_verify"]
fn crm_verify_reports_ignored_constraints() {
    if !require("constraints that Pacemaker ignores", &[Tool::CrmVerify]) {
        return;
    }
    let rules = [
        ("constraint-inside-clone", "is not a valid resource or tag"),
        (
            "constraint-about-nothing",
            "No resource found for|is not a valid resource or tag",
        ),
        (
            "colocation-of-templates",
            "two templates or tags cannot be colocated",
        ),
        (
            "colocation-influence-invalid",
            "has invalid value for influence",
        ),
        ("location-pattern-invalid", "rsc-pattern has invalid value"),
        ("location-rule-without-score", "no score specified"),
        ("location-rule-role-invalid", "Bad role specified"),
    ];
    for (rule, complaints) in rules {
        let complains = |text: &str| {
            let ran = tools::crm_verify(disable_fencing(text)).unwrap();
            complaints
                .split('|')
                .any(|complaint| ran.stderr.contains(complaint))
        };
        for (title, text) in bad_examples(rule) {
            assert!(complains(&text), "{rule}: {title}");
        }
        for (title, text) in good_examples(rule) {
            // One good example shows a different mistake.
            assert!(
                !complains(&text)
                    || title.contains("another mistake")
                    || title.contains("not known"),
                "{rule}: {title}"
            );
        }
    }
}
