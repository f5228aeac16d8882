//! Tests how a merge enables fencing.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{ClusterContext, Generated, Note, Problem};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::text::Assertions as _;

use crate::bases::{
    ON, cib, edits, generate, merged, nodes, only_node, option, refused, spec, with_status,
};

/// Merges into the base, and asserts that fencing is enabled afterwards.
#[track_caller]
fn merge_enabling_fencing(base: &str) -> Generated {
    let generated = merged(base, &["a"]);
    let source = SourceFile::new("t", generated.document.clone());
    let parsed = parse(&source).unwrap();
    assert_eq!(
        Cluster::new(&parsed, None).fencing_enabled(),
        Some(true),
        "{base}"
    );
    generated
}

#[test]
fn enables_fencing_with_highest_precedence() {
    let off = |set| option(set, "stonith-enabled", "false");
    let in_place = cib([&off("cib-bootstrap-options"), "", "", ""]);
    let generated = merge_enabling_fencing(&in_place);
    assert_eq!(
        edits(&in_place, &generated)[0],
        ("false".to_owned(), "true".to_owned())
    );
    assert_eq!(
        generated.plan.notes,
        [
            Note::FencingWasOff {
                name: "stonith-enabled".to_owned(),
                value: "false".to_owned(),
                set: "cib-bootstrap-options".to_owned(),
            },
            only_node()
        ]
    );
    let elsewhere = cib([&off("x"), "", "", ""]);
    let generated = merge_enabling_fencing(&elsewhere);
    assert!(
        generated
            .document
            .contains(&option("x", "stonith-enabled", "true"))
    );
    generated.document.assert_lacks("cib-bootstrap-options");
    let beside = format!(
        "{}{}",
        off("x"),
        option("cib-bootstrap-options", "no-quorum-policy", "stop")
    );
    let generated = merge_enabling_fencing(&cib([&beside, "", "", ""]));
    assert!(
        generated
            .document
            .contains(&option("x", "stonith-enabled", "true"))
    );

    let enabled = option("x", "stonith-enabled", "Yes");
    let generated = merge_enabling_fencing(&cib([&enabled, "", "", ""]));
    generated.document.assert_has(&enabled);
    generated.document.assert_lacks("cib-bootstrap");
    assert_eq!(generated.plan.notes, [only_node()]);
}

#[test]
fn overrides_or_rejects_conditional_fencing_option() {
    let off = option("x", "stonith-enabled", "false");
    let conditional = off.replace("<nvpair", r#"<rule id="r" score="1"><date_expression id="e" operation="gt" start="2030-01-01"/></rule><nvpair"#);
    let generated = merge_enabling_fencing(&cib([&conditional, "", "", ""]));
    assert!(matches!(
        generated.plan.notes[..],
        [Note::FencingWasConditional { .. }, Note::OnlyNode { .. }]
    ));
    let (problem, place) = refused(
        &cib([
            &conditional.replace("\"x\"", "\"cib-bootstrap-options\""),
            "",
            "",
            "",
        ]),
        &["a"],
    );
    assert_eq!(
        problem,
        Problem::ConditionalOptions("cib-bootstrap-options".to_owned())
    );
    assert_eq!(place, "cib-bootstrap-options");
}

#[test]
fn fencing_option_name_follows_release() {
    let written = |options: &str, release: &str| {
        let source = SourceFile::new("base", cib([options, "", "", ""]));
        let document = generate(
            &spec(&["a"]),
            &ClusterContext {
                pacemaker: release.parse().ok(),
                ..ClusterContext::of(&source)
            },
        )
        .unwrap()
        .document;
        ["stonith-enabled", "fencing-enabled"].map(|name| document.matches(name).count())
    };
    assert_eq!(written("", "3.0.1"), [2, 0]);
    assert_eq!(written("", "3.0.2"), [0, 2]);
    assert_eq!(
        written(&option("x", "stonith-enabled", "false"), "3.0.2"),
        [2, 0]
    );
    assert_eq!(
        written(&option("x", "fencing-enabled", "false"), "3.0.2"),
        [0, 2]
    );
}

#[test]
fn unknown_release_enables_both_option_names() {
    let unknown = |options: &str| {
        let base = cib([options, "", "", ""]).replace(r#" crm_feature_set="3.16.1""#, "");
        let document = merged(&base, &["a"]).document;
        let source = SourceFile::new("t", document.as_str());
        let parsed = parse(&source).unwrap();
        for release in ["2.1.5", "3.0.2"] {
            let cluster = Cluster::new(&parsed, release.parse().ok());
            assert_eq!(cluster.fencing_enabled(), Some(true), "{options}");
        }
        assert_eq!(merged(&document, &["a"]).edits, []);
        document
    };
    let [old, new] = ["stonith-enabled", "fencing-enabled"];
    unknown("").assert_lacks(new);
    for (first, second) in [("true", "false"), ("false", "true"), ("false", "false")] {
        for sets in [["x", "y"], ["cib-bootstrap-options", "y"]] {
            unknown(&(option(sets[0], old, first) + &option(sets[1], new, second)));
            unknown(&(option(sets[0], new, first) + &option(sets[1], old, second)));
        }
        unknown(&option("x", new, first));
    }
    let known = cib([
        &(option("x", old, "true") + &option("y", new, "false")),
        "",
        "",
        "",
    ]);
    assert!(
        merged(&known, &["a"])
            .document
            .contains(&option("y", new, "false"))
    );
}

#[test]
fn notes_nodes_that_will_be_fenced_immediately() {
    let states = r#"<node_state id="0" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
        <node_state id="1" uname="stopped" in_ccm="false" crmd="offline" join="down" expected="down"/>
        <node_state id="2" uname="Lost" in_ccm="false" crmd="offline" join="down" expected="member"/>"#;
    let listed = nodes(&["a", "stopped", "lost", "never"]);
    let warned = |options: &str, states: &str| {
        let base = with_status(&cib([options, &listed, "", ""]), states);
        let generated = merged(&base, &["a", "stopped", "lost", "never"]);
        let named = generated
            .plan
            .notes
            .into_iter()
            .filter_map(|note| match note {
                Note::FencedAtOnce { node } => Some(node),
                _ => None,
            });
        named.collect::<Vec<_>>()
    };
    let none: [&str; 0] = [];
    assert_eq!(warned("", states), ["lost", "never"]);
    assert_eq!(warned("", ""), none);
    // Fencing was enabled, but had no device.
    assert_eq!(warned(ON, states), ["lost", "never"]);
    let tolerant = option("x", "startup-fencing", "false");
    assert_eq!(warned(&tolerant, states), ["lost"]);
}
