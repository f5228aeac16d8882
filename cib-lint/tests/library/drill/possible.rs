//! Events whose result depends on promotion scores.

use serde_json::{Value, json};

use super::{cluster, drill_of, run, stdout};

const REASON: &str = "the agent of `db` chooses the instance to promote";

/// A database on three nodes, its address, and a report that may run only on `n1`.
fn three_nodes() -> String {
    let resources = r#"<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>
<primitive id="ip" class="ocf" provider="pacemaker" type="Dummy"/>
<primitive id="report" class="ocf" provider="pacemaker" type="Dummy"/>"#;
    let constraints = r#"<rsc_colocation id="k" rsc="ip" with-rsc="c" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_location id="l2" rsc="report" node="n2" score="-INFINITY"/><rsc_location id="l3" rsc="report" node="n3" score="-INFINITY"/>"#;
    cluster(resources, constraints).replace("</nodes>", r#"<node id="3" uname="n3"/></nodes>"#)
}

fn event(words: &str) -> Value {
    let printed = drill_of(&three_nodes(), &["--format", "json", "--event", words]);
    let report: Value = serde_json::from_slice(&printed.stdout).unwrap();
    report["events"][0].clone()
}

#[test]
fn the_successor_of_a_promoted_instance_is_not_known() {
    let failure = event("n1 fails");
    assert_eq!(failure["known"], false);
    assert_eq!(failure["reason"], REASON);
    assert_eq!(failure["placement"], json!([]));
    let possible = failure["possible"].as_array().unwrap().iter();
    let instances = possible.flat_map(|it| it["placement"].as_array().unwrap());
    let promoted = instances.filter(|it| it["role"] == "promoted");
    let nodes: Vec<_> = promoted.map(|it| &it["node"]).collect();
    assert_eq!(nodes, ["n2", "n3"]);
    assert_eq!(event("n1 returns")["known"], false);
    for known in ["start", "n2 fails", "n2 returns"] {
        assert_eq!(event(known)["known"], true, "{known}");
    }
}

#[test]
fn the_table_has_each_possible_result() {
    let table = stdout(&drill_of(&three_nodes(), &[]));
    let words = table.split_whitespace().collect::<Vec<_>>().join(" ");
    let result =
        |node| format!("- report RUNS NOWHERE; db is promoted on {node}; ip moves to {node}");
    let row = format!(
        "possible results ({REASON}): {} {}",
        result("n2"),
        result("n3")
    );
    assert!(words.contains(&row), "{table}");
    // This is true wherever `db` was promoted in the meantime.
    assert!(words.contains("n1 returns report starts there"), "{table}");
}

#[test]
fn a_service_that_stops_in_all_results_is_a_finding() {
    let printed = drill_of(&three_nodes(), &["--event", "n1 fails"]);
    assert_eq!(printed.status.code(), Some(1));
}

#[test]
fn the_row_and_its_reasons_have_the_default_scores_of_drbd() {
    let file = "tests/fixtures/healthy/postgresql-drbd.xml";
    let told = stdout(&run(&["--event", "fs_pg fails", file]));
    assert!(told.contains("fs_pg fails  it moves to birch"), "{told}");
    assert!(told.contains("fs_pg runs on birch"), "{told}");
    assert!(!told.to_lowercase().contains("nowhere"), "{told}");
}
