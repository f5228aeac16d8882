//! Events whose result depends on promotion scores.

use cib_tests::text::Assertions as _;
use serde_json::{Value, json};

use super::{cluster, run, run_drill_on, stdout};

const REASON: &str = "the agent of `db` chooses the instance to promote";

/// Returns three nodes with a promotable database, its IP address, and a report that may run only on `n1`.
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
    let output = run_drill_on(&three_nodes(), &["--format", "json", "--event", words]);
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    report["events"][0].clone()
}

#[test]
fn successor_of_promoted_instance_is_unknown() {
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
fn table_lists_each_possible_result() {
    let table = stdout(&run_drill_on(&three_nodes(), &[]));
    let words = table.split_whitespace().collect::<Vec<_>>().join(" ");
    let result = |node| format!("db is promoted on {node} and ip moves to {node}");
    let row = format!(
        "report STAYS DOWN because of `l2` (line 8) {REASON} either {} or {}",
        result("n2"),
        result("n3")
    );
    assert!(words.contains(&row), "{table}");
    // This is true wherever `db` was promoted in the meantime.
    assert!(words.contains("n1 returns report starts on n1"), "{table}");
}

#[test]
fn service_stopped_in_every_result_exits_1() {
    let output = run_drill_on(&three_nodes(), &["--event", "n1 fails"]);
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn table_and_why_use_default_drbd_scores() {
    let file = "tests/fixtures/healthy/postgresql-drbd.xml";
    let explanation = stdout(&run(&["--event", "fs_pg fails", file]));
    explanation.assert_has("fs_pg, ip_pg and pg move to birch");
    explanation.assert_has("fs_pg runs on birch");
    assert!(
        !explanation.to_lowercase().contains("nowhere"),
        "{explanation}"
    );
}
