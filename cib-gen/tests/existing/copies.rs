//! The copies of fencing levels with a pattern or an attribute follow their originals.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::{ClusterContext, Format, Generated, Note, Spec};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::text::Assertions as _;
use cib_tests::xml::level;

use crate::bases::{
    KDUMP, KDUMP_LEVEL, ON, board, cib, host_table, merge_into, nodes, note_text, output,
    parsed_spec, spec, with_section,
};

const ABC: [&str; 3] = ["a", "b", "c"];
const COPY: &str = "fence-a-level-1-copy";

/// Builds a cluster without generated fencing, with these levels and the devices `kd` and `other`.
fn base(levels: &str) -> String {
    let devices = KDUMP.to_owned() + &KDUMP.replace("\"kd", "\"other");
    let plain = cib([ON, &nodes(&ABC), &devices, ""]);
    with_section(&plain, "fencing-topology", levels)
}

fn for_all(index: u8, devices: &str) -> String {
    level(
        &format!("all-{index}"),
        r#"target-pattern="[a-c]""#,
        index,
        devices,
    )
}

/// Returns the cluster after a first run, in which the user has then replaced the original level.
fn edited(spec: &Spec, levels: &str) -> String {
    let first = merge_into(spec, &base(KDUMP_LEVEL)).unwrap();
    first.document.replace(KDUMP_LEVEL, levels)
}

/// Merges a specification, and asserts that a second run changes nothing.
#[track_caller]
fn settled(spec: &Spec, base: &str) -> Generated {
    let first = merge_into(spec, base).unwrap();
    assert_eq!(merge_into(spec, &first.document).unwrap().edits, []);
    first
}

/// Returns the levels that the fencer uses for a node, each as `index devices`.
fn levels_of(document: &str, node: &str) -> Vec<String> {
    let source = SourceFile::new("result", document);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let mut lines = Vec::new();
    for level in cluster.levels_for(cluster.node(node).unwrap()).unwrap() {
        let devices = level.devices.as_ref().unwrap().as_str();
        lines.push(format!("{} {devices}", level.valid_index().unwrap()));
    }
    lines
}

#[test]
fn copy_gets_the_devices_of_its_original() {
    let spec = spec(&ABC);
    let result = settled(&spec, &edited(&spec, &for_all(1, "kd,other")));
    assert_eq!(
        levels_of(&result.document, "a"),
        ["1 kd,other", "2 fence-a"]
    );
    let notes = note_text(&result);
    notes.assert_has(&format!("updating `{COPY}`"));
}

#[test]
fn later_originals_give_the_levels_of_a_first_run() {
    let hosts = host_table("h1", &format!("guests = ['a']\n{}", board("h1")))
        + &host_table("h2", "guests = ['b', 'c']");
    for spec in [spec(&ABC), parsed_spec(&hosts)] {
        for index in [2, 3, 5] {
            let levels = for_all(1, "kd") + &for_all(index, "other");
            let later = settled(&spec, &edited(&spec, &levels)).document;
            let first = settled(&spec, &base(&levels)).document;
            for node in ABC {
                assert_eq!(levels_of(&later, node), levels_of(&first, node), "{index}");
            }
        }
    }
}

#[test]
fn commands_can_express_an_update() {
    let spec = spec(&ABC);
    let levels = for_all(1, "other") + &for_all(2, "kd");
    let source = SourceFile::new("base", edited(&spec, &levels));
    for format in [Format::Patch, Format::Pcs, Format::Crmsh] {
        let text = output(format, &spec, &ClusterContext::of(&source)).unwrap();
        text.assert_has("other");
    }
}

#[test]
fn copy_without_original_stays_until_prune() {
    let spec = spec(&ABC);
    let for_others = level("many", r#"target-pattern="[bc]""#, 1, "other");
    for levels in ["", &for_others] {
        let base = edited(&spec, levels);
        let kept = settled(&spec, &base);
        assert_eq!(levels_of(&kept.document, "a"), ["1 kd", "2 fence-a"]);
        let id = COPY.to_owned();
        assert!(kept.plan.notes.contains(&Note::LeftBehind { id }));

        let pruned = settled(&spec.clone().pruning(), &base);
        assert_eq!(levels_of(&pruned.document, "a"), [""; 0]);
    }
}

#[test]
fn prune_replaces_the_copy_of_a_renumbered_original() {
    let spec = spec(&ABC).pruning();
    let first = merge_into(&spec, &base(&for_all(2, "kd"))).unwrap();
    let base = first.document.replace(&for_all(2, "kd"), KDUMP_LEVEL);
    // The user's own level keeps `a` from using the pattern again.
    let own = level("own", r#"target="a""#, 7, "other");
    let base = base.replace(KDUMP_LEVEL, &format!("{KDUMP_LEVEL}{own}"));
    let result = settled(&spec, &base).document;
    assert_eq!(levels_of(&result, "a"), ["1 kd", "3 fence-a", "7 other"]);
    assert_eq!(levels_of(&result, "b"), ["1 kd", "2 fence-b"]);
}

#[test]
fn level_of_the_user_is_not_replaced_by_a_copy() {
    let spec = spec(&ABC);
    let renamed = edited(&spec, &for_all(1, "other")).replace(COPY, "own");
    let result = settled(&spec, &renamed).document;
    assert_eq!(levels_of(&result, "a"), ["1 kd", "2 fence-a"]);
    assert_eq!(levels_of(&result, "b"), ["1 other", "2 fence-b"]);

    let own = level("own", r#"target="a""#, 3, "kd");
    let levels = for_all(1, "kd") + &for_all(3, "other") + &own;
    let result = settled(&spec, &edited(&spec, &levels)).document;
    assert_eq!(levels_of(&result, "a"), ["1 kd", "2 fence-a", "3 kd"]);
}

/// The fencer would pick either pattern, so neither is the original.
#[test]
fn copies_stay_if_patterns_overlap() {
    let spec = spec(&ABC).pruning();
    let levels = for_all(1, "other") + &level("any", r#"target-pattern=".""#, 1, "other");
    assert_eq!(settled(&spec, &edited(&spec, &levels)).edits, []);
}
