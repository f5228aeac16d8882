//! Compares the model's view of mandatory colocations with the real scheduler on random clusters.

use std::fmt::Write as _;

use cib_model::analysis::{self, ColocationConflict};
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use cib_tests::xml::{CibXml, PrimitiveXml};

/// The Pacemaker release in Debian 12.
const INSTALLED_VERSION: Version = Version::new(2, 1, 5);
const DOCUMENTS: u64 = 150;
const NAMES: [&str; 6] = ["a", "b", "c", "d", "m", "n"];

/// A seeded `SplitMix64` random number generator.
struct SplitMix64(u64);

impl SplitMix64 {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut x = self.0;
        x = (x ^ (x >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        x = (x ^ (x >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        usize::try_from((x ^ (x >> 31)) % u64::try_from(limit).unwrap()).unwrap()
    }

    fn pick<'a>(&mut self, from: &[&'a str]) -> &'a str {
        from[self.below(from.len())]
    }
}

/// Generates a cluster with two or three nodes, four primitives and a group of two, plus random bans and mandatory
/// colocations.
fn random_cib(rng: &mut SplitMix64) -> String {
    let nodes = 2 + rng.below(2);
    let mut constraints = String::new();
    for number in 0..=rng.below(4) {
        let (name, node) = (rng.pick(&NAMES), 1 + rng.below(nodes));
        write!(
            constraints,
            r#"<rsc_location id="l{number}" rsc="{name}" node="node{node}" score="-INFINITY"/>"#
        )
        .unwrap();
    }
    for number in 0..=rng.below(4) {
        let ends = ["a", "b", "c", "d", "m", "n", "g"];
        let (one, other) = (rng.pick(&ends), rng.pick(&ends));
        if one != other {
            write!(constraints, r#"<rsc_colocation id="c{number}" rsc="{one}" with-rsc="{other}" score="INFINITY"/>"#).unwrap();
        }
    }
    if rng.below(2) == 0 {
        let (one, two, three) = (rng.pick(&NAMES), rng.pick(&NAMES), rng.pick(&NAMES));
        let sequential = rng.pick(&["true", "false"]);
        if one != two && two != three && one != three {
            write!(
                constraints,
                r#"<rsc_colocation id="s" score="INFINITY"><resource_set id="s1" sequential="{sequential}"><resource_ref id="{one}"/><resource_ref id="{two}"/></resource_set><resource_set id="s2"><resource_ref id="{three}"/></resource_set></rsc_colocation>"#
            )
            .unwrap();
        }
    }
    complete_cib(nodes, &constraints)
}

fn complete_cib(nodes: usize, constraints: &str) -> String {
    let primitive = |name: &&str| PrimitiveXml::new(name, "ocf:heartbeat:Dummy").to_string();
    let plain: String = NAMES[..4].iter().map(primitive).collect();
    let members: String = NAMES[4..].iter().map(primitive).collect();
    CibXml::with_nodes(&Vec::from_iter(
        (1..=nodes).map(|node| format!("node{node}")),
    ))
    .without_fencing()
    .resources(format!(r#"{plain}<group id="g">{members}</group>"#))
    .constraints(constraints)
    .online()
    .to_string()
}

/// Returns whether the model predicts that a resource cannot run.
fn predicts_stopped(text: &str) -> bool {
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
    let conflicts = analysis::colocation_conflicts(&cluster);
    let cannot = |conflict: &ColocationConflict<'_, '_>| {
        !matches!(conflict, ColocationConflict::Opposite(_))
    };
    conflicts.iter().any(cannot) || !cluster.resources_without_node().is_empty()
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn predicted_stopped_resources_match_scheduler() {
    if !require("mandatory colocations of chance", &[Tool::CrmSimulate]) {
        return;
    }
    let mut rng = SplitMix64(1);
    let (mut found, mut missed, mut fine) = (0, 0, 0);
    for number in 0..DOCUMENTS {
        let text = random_cib(&mut rng);
        let ran = tools::crm_simulate(text.as_str(), &[]).unwrap();
        let (_, after) = ran.stdout.split_once("Revised Cluster Status").unwrap();
        match (after.contains("Stopped"), predicts_stopped(&text)) {
            (true, true) => found += 1,
            (false, false) => fine += 1,
            (true, false) => missed += 1,
            (false, true) => panic!("{number}: {text}\n{after}"),
        }
    }
    // The scheduler does not find every possible placement. Both outcomes must occur often enough to be meaningful.
    assert!(
        found > 20 && fine > 20 && missed < found,
        "found {found}, missed {missed}, fine {fine}"
    );
}
