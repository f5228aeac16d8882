//! The effects of mistakes in rules and dates.

use std::collections::BTreeMap;

use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};

use super::{bad_examples, good_examples, simulate};

/// Three nodes for the examples' conditions, with different values for every attribute.
const NODES: &str = r#"<nodes><node id="1" uname="node1"><instance_attributes id="a1"><nvpair id="a1-rack" name="rack" value="a"/><nvpair id="a1-ssd" name="ssd" value="true"/><nvpair id="a1-cores" name="cores" value="8"/></instance_attributes></node><node id="2" uname="node2"><instance_attributes id="a2"><nvpair id="a2-rack" name="rack" value="b"/><nvpair id="a2-cores" name="cores" value="4"/></instance_attributes></node><node id="3" uname="node3"><instance_attributes id="a3"><nvpair id="a3-cores" name="cores" value="20"/></instance_attributes></node></nodes>"#;

/// Replaces the nodes of an example with [`NODES`].
fn on_three_nodes(text: &str) -> String {
    let (start, end) = (
        text.find("<nodes>").unwrap(),
        text.find("</nodes>").unwrap(),
    );
    let mut text = text.to_owned();
    text.replace_range(start..end + "</nodes>".len(), NODES);
    let third = r#"<node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member"/></status>"#;
    text.replacen("</status>", third, 1)
}

/// Returns the score of the examples' resource on each node at this UTC time.
fn scores(text: &str, moment: &str) -> BTreeMap<String, String> {
    let ran = Invocation::new("crm_simulate")
        .env("TZ", "UTC")
        .args(["-s", "-p", "-t", moment])
        .stdin(text)
        .run()
        .unwrap();
    let named = text
        .split_once(r#" rsc=""#)
        .and_then(|(_, rest)| rest.split('"').next());
    let marker = format!(": {} allocation score on ", named.unwrap_or("db"));
    let scores = ran
        .stdout
        .lines()
        .filter_map(|line| line.split_once(&marker));
    let scores: BTreeMap<_, _> = scores
        .filter_map(|(_, rest)| rest.split_once(": "))
        .map(|(node, score)| (node.to_owned(), score.to_owned()))
        .collect();
    assert!(!scores.is_empty(), "{ran:?}");
    scores
}

/// Returns the number of nodes on which the rule is true, and the total number of nodes.
fn count_matching_nodes(text: &str, moment: &str) -> (usize, usize) {
    let scores = scores(text, moment);
    let with = scores.values().filter(|score| *score != "0").count();
    (with, scores.len())
}

/// Returns whether the rule is true on any node.
fn matches_any_node(text: &str, moment: &str) -> bool {
    count_matching_nodes(text, moment).0 > 0
}

/// Times that distinguish the examples of rules that are never or always true.
const MOMENTS: [&str; 4] = [
    "2026-03-01T12:00:00",
    "2026-07-01T20:00:00",
    "2028-02-29T04:00:00",
    "2025-02-28T12:00:00",
];

fn example_titled(examples: Vec<(&'static str, String)>, title: &str) -> String {
    let found = examples.into_iter().find(|(it, _)| *it == title);
    found.ok_or(title).unwrap().1
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn contradictory_conditions_are_never_true() {
    if !require("rules that never hold", &[Tool::CrmSimulate]) {
        return;
    }
    // A nested rule that is never true does not affect its siblings.
    let beside = "A nested rule that any other may replace";
    for (title, text) in bad_examples("rule-never-true") {
        let text = on_three_nodes(&text);
        for moment in MOMENTS {
            let (with, _) = count_matching_nodes(&text, moment);
            assert_eq!(with, usize::from(title == beside), "{title}: {moment}");
        }
    }
    for (title, text) in good_examples("rule-never-true") {
        let text = on_three_nodes(&text);
        assert!(
            MOMENTS.iter().any(|moment| matches_any_node(&text, moment)),
            "{title}"
        );
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn exhaustive_conditions_are_always_true() {
    if !require("rules that always hold", &[Tool::CrmSimulate]) {
        return;
    }
    let everywhere = |text: &str| {
        MOMENTS.iter().all(|moment| {
            let (with, all) = count_matching_nodes(text, moment);
            with == all
        })
    };
    for (title, text) in bad_examples("rule-always-true") {
        assert!(everywhere(&on_three_nodes(&text)), "{title}");
    }
    let meant = "A rule that is meant to hold";
    for (title, text) in good_examples("rule-always-true")
        .into_iter()
        .filter(|(title, _)| *title != meant)
    {
        assert!(!everywhere(&on_three_nodes(&text)), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn expired_rule_is_no_longer_true() {
    if !require("rules that have expired", &[Tool::CrmSimulate]) {
        return;
    }
    for (title, text) in bad_examples("rule-expired") {
        // Each rule besides the expired one applies to one other node, at any time.
        let lasting = text.matches("<rule ").count() - 1;
        let matching = |moment: &str| count_matching_nodes(&text, moment).0;
        let before = ["2025-12-31T12:00:00", "2026-01-15T12:00:00"];
        assert!(
            before.iter().any(|moment| matching(moment) > lasting),
            "{title}"
        );
        for after in ["2026-07-01T00:00:00", "2030-01-01T12:00:00"] {
            assert_eq!(matching(after), lasting, "{title}: {after}");
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn invalid_date_leaves_range_open_or_empty() {
    if !require("dates that are not read", &[Tool::CrmSimulate]) {
        return;
    }
    let open = example_titled(bad_examples("date-unreadable"), "A range that never ends");
    assert!(matches_any_node(&open, "2126-01-01T12:00:00"));
    for title in [
        "A day that the month does not have",
        "A time that no clock shows",
    ] {
        let text = example_titled(bad_examples("date-unreadable"), title);
        for moment in MOMENTS {
            assert!(!matches_any_node(&text, moment), "{title}");
        }
    }
    for (title, text) in good_examples("date-unreadable") {
        assert!(matches_any_node(&text, "2026-03-01T12:00:00"), "{title}");
        assert!(!matches_any_node(&text, "2126-01-01T12:00:00"), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn misleading_dates_are_parsed_as_reported() {
    if !require("dates that are read otherwise", &[Tool::CrmSimulate]) {
        return;
    }
    let read_otherwise = [
        ("No space before the offset", "2026-07-01T19:00:00"),
        ("The name of a zone", "2026-07-01T19:00:00"),
        ("A month that is a day", "2026-02-01T00:00:00"),
        ("An evening that is a morning", "2026-07-01T09:00:00"),
        ("A time that is passed over", "2026-07-01T01:00:00"),
    ];
    for (title, moment) in read_otherwise {
        let text = example_titled(bad_examples("date-read-otherwise"), title);
        assert!(matches_any_node(&text, moment), "{title}");
    }
    let text = example_titled(good_examples("date-read-otherwise"), "A blank before it");
    assert!(matches_any_node(&text, "2026-07-01T17:59:59"));
    assert!(!matches_any_node(&text, "2026-07-01T19:00:00"));
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn date_parts_are_evaluated_as_reported() {
    if !require("parts of dates", &[Tool::CrmSimulate]) {
        return;
    }
    let hours = |text: &str| -> Vec<usize> {
        let all = 0..24_usize;
        all.filter(|hour| matches_any_node(text, &format!("2026-07-05T{hour:02}:30:00")))
            .collect()
    };
    let list = example_titled(bad_examples("date-part-unreadable"), "A list of hours");
    assert_eq!(hours(&list).len(), 24);
    let nothing = example_titled(
        bad_examples("date-part-unreadable"),
        "A duration without a number",
    );
    assert!(
        matches_any_node(&nothing, "2026-01-01T00:00:00Z")
            && !matches_any_node(&nothing, "2026-01-01T00:00:01Z")
    );
    assert!(
        hours(&example_titled(
            bad_examples("date-part-out-of-range"),
            "There is no hour 24"
        ))
        .is_empty()
    );
    let evening = example_titled(
        bad_examples("date-part-out-of-range"),
        "Beyond the last hour",
    );
    assert_eq!(hours(&evening), [20, 21, 22, 23]);
    // July 5 is a Sunday.
    let week = example_titled(bad_examples("date-part-out-of-range"), "Sunday is 7");
    assert!(
        !matches_any_node(&week, "2026-07-05T12:00:00")
            && matches_any_node(&week, "2026-07-06T12:00:00")
    );
    assert!(
        hours(&example_titled(
            bad_examples("date-range-reversed"),
            "Across midnight"
        ))
        .is_empty()
    );
    let night = example_titled(
        good_examples("date-range-reversed"),
        "Two ranges for a night",
    );
    assert_eq!(hours(&night), [0, 1, 2, 3, 4, 5, 6, 22, 23]);
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn date_ranges_end_as_reported() {
    if !require("the ends of ranges", &[Tool::CrmSimulate]) {
        return;
    }
    let noon = "2026-12-31T12:00:00";
    let short = example_titled(
        bad_examples("date-end-without-time"),
        "The range does not include December 31",
    );
    assert!(!matches_any_node(&short, noon) && matches_any_node(&short, "2026-12-30T12:00:00"));
    let second = example_titled(
        bad_examples("date-end-without-time"),
        "A day that is one second long",
    );
    assert!(
        matches_any_node(&second, "2026-12-24T00:00:00Z")
            && !matches_any_node(&second, "2026-12-24T00:00:01Z")
    );
    assert!(matches_any_node(
        &example_titled(good_examples("date-end-without-time"), "To the last second"),
        noon
    ));
    assert!(matches_any_node(
        &example_titled(bad_examples("duration-with-end"), "An end and a duration"),
        "2026-12-01T12:00:00"
    ));
    assert!(!matches_any_node(
        &example_titled(
            good_examples("duration-with-end"),
            "A duration without an end"
        ),
        "2026-12-01T12:00:00"
    ));
    for title in ["A start behind the end", "A duration below zero"] {
        let text = example_titled(bad_examples("date-range-reversed"), title);
        for moment in [
            "2025-12-31T12:00:00",
            "2026-06-01T12:00:00",
            "2026-12-31T00:00:00Z",
            "2027-01-01T12:00:00",
        ] {
            assert!(!matches_any_node(&text, moment), "{title}: {moment}");
        }
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn missing_value_matches_only_unset_attribute() {
    if !require("comparisons of node attributes", &[Tool::CrmSimulate]) {
        return;
    }
    let moment = MOMENTS[0];
    let equal = on_three_nodes(&example_titled(
        bad_examples("expression-without-value"),
        "`eq` without a value",
    ));
    assert_eq!(scores(&equal, moment)["node3"], "100");
    assert_eq!(count_matching_nodes(&equal, moment), (1, 3));
    let other = on_three_nodes(&example_titled(
        bad_examples("expression-without-value"),
        "An empty value",
    ));
    assert_eq!(scores(&other, moment)["node3"], "0");
    assert_eq!(count_matching_nodes(&other, moment), (2, 3));
    for (title, text) in bad_examples("node-attribute-misspelt") {
        assert!(!matches_any_node(&text, moment), "{title}");
    }
    for title in ["A built-in attribute", "An attribute that a node has"] {
        let text = example_titled(good_examples("node-attribute-misspelt"), title);
        assert!(matches_any_node(&text, moment), "{title}");
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn scheduler_warns_about_non_numeric_value() {
    if !require("values that are no numbers", &[Tool::CrmSimulate]) {
        return;
    }
    let output = ["Could not parse integer", "Characters left over"];
    let is_reported = |text: &str| {
        let ran = simulate(&on_three_nodes(text));
        output.iter().any(|output| ran.stderr.contains(output))
    };
    for title in ["Text instead of a number", "A fraction of a whole number"] {
        let text = example_titled(bad_examples("expression-value-mistyped"), title)
            .replace("\"load\"", "\"cores\"");
        assert!(is_reported(&text), "{title}");
    }
    for (title, text) in good_examples("expression-value-mistyped") {
        assert!(
            !is_reported(&text.replace("\"load\"", "\"cores\"")),
            "{title}"
        );
    }
}

/// Returns whether the examples' resource gets this meta-attribute from the set with the rule.
fn has_meta_attribute(text: &str, name: &str) -> bool {
    let ran = tools::resource_meta(text, "db", name).unwrap();
    !ran.stdout.trim().is_empty()
}

#[test]
#[ignore = "offline: needs crm_resource and crm_simulate"]
fn misplaced_conditions_never_match() {
    if !require("rules of sets", &[Tool::CrmResource, Tool::CrmSimulate]) {
        return;
    }
    let given = |text: &str| {
        has_meta_attribute(text, "resource-stickiness") || has_meta_attribute(text, "priority")
    };
    let sets = |examples: Vec<(&'static str, String)>| {
        examples.into_iter().filter(|(_, text)| {
            text.contains("<rsc_defaults>") || text.contains("<meta_attributes id=\"db-set\"")
        })
    };
    for rule in [
        "condition-out-of-place",
        "agent-expression-without-provider",
        "rule-matches-nothing",
    ] {
        let mut count = 0;
        for (title, text) in sets(bad_examples(rule)) {
            assert!(!given(&text), "{rule}: {title}");
            count += 1;
        }
        let releases = ["The release takes any", "A class without providers"];
        for (title, text) in
            sets(good_examples(rule)).filter(|(title, _)| !releases.contains(title))
        {
            assert!(given(&text), "{rule}: {title}");
            count += 1;
        }
        assert!(count > 2, "{rule}");
    }
    let location = example_titled(
        bad_examples("condition-out-of-place"),
        "An agent for a location",
    );
    assert!(!matches_any_node(&location, MOMENTS[0]));
}
