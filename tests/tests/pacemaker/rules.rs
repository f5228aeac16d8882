//! Compares the evaluation of random location rules with `crm_simulate`.

#![expect(
    clippy::print_stdout,
    reason = "test helpers, which print the agreement"
)]

use std::fmt::Write as _;

use cib_model::drill::{Drill, Event};
use cib_model::value::DateTime;
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_tests::differences::Differences;
use cib_tests::pacemaker_release;
use cib_tests::random::Random;
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::{announce, require};
use cib_tests::tools::{Tool, crm_simulate};
use cib_tests::xml::nvpair;

const NODES: [&str; 4] = ["n1", "n2", "n3", "n4"];

/// The time of the scheduler's run: Monday, 21 September 2026.
const NOW: i64 = 1_790_000_000;

/// The values of the attribute `v`, the only one compared as a version: Pacemaker hangs on a version with letters.
const VERSIONS: [&str; 8] = ["1", "1.0", "1.5", "1.10", "01.5", "2", "2.0.1", "10"];

#[rustfmt::skip]
const VALUES: [&str; 18] = [
    "0", "1", "2", "10", "010", "-3", "+2", "1.0", "1.5", "1.50", "2e1", "9gb", " 7", "abc", "ABC", "b", "true", "",
];

const DATES: [&str; 6] = [
    r#"operation="gt" start="2020-01-01"/>"#,
    r#"operation="gt" start="2030-01-01"/>"#,
    r#"operation="lt" end="2030-01-01"/>"#,
    r#"operation="in_range" start="2026-01-01" end="2026-06-01"/>"#,
    r#"operation="in_range" start="2026-01-01"><duration id="ID-d" years="1"/></date_expression>"#,
    r#"operation="date_spec"><date_spec id="ID-d" months="8-10"/></date_expression>"#,
];

fn random_condition(random: &mut Random, id: &str) -> String {
    match random.below(10) {
        0 if id.len() < 3 => return random_rule(random, id, r#"score="0""#),
        1 => {
            let rest = random.pick(&DATES).replace("ID", id);
            return format!(r#"<date_expression id="{id}" {rest}"#);
        }
        _ => {}
    }
    let attribute = *random.pick(&["a", "a", "b", "b", "v", "v", "missing", "#uname", "#kind"]);
    let operations = [
        "eq",
        "ne",
        "lt",
        "lte",
        "gt",
        "gte",
        "defined",
        "not_defined",
    ];
    let operation = *random.pick(&operations);
    let value = *match attribute {
        "v" => random.pick(&VERSIONS),
        "#uname" => random.pick(&["n1", "N2", "n3", "n10"]),
        "#kind" => random.pick(&["cluster", "remote"]),
        _ => random.pick(&VALUES),
    };
    let mut rest = String::new();
    // A value is sometimes missing or superfluous.
    if operation.ends_with("defined") == random.once_in(12) {
        write!(rest, r#" value="{value}""#).unwrap();
    }
    let kinds = ["", "string", "integer", "number", "version", "version"];
    let kind = *random.pick(&kinds[..if attribute == "v" { 6 } else { 4 }]);
    if !kind.is_empty() {
        write!(rest, r#" type="{kind}""#).unwrap();
    }
    format!(r#"<expression id="{id}" attribute="{attribute}" operation="{operation}"{rest}/>"#)
}

fn random_rule(random: &mut Random, id: &str, score: &str) -> String {
    let operator = random.pick(&["", r#" boolean-op="and""#, r#" boolean-op="or""#]);
    let conditions: String = (0..*random.pick(&[1, 1, 1, 2, 3]))
        .map(|at| random_condition(random, &format!("{id}{at}")))
        .collect();
    format!(r#"<rule id="{id}" {score}{operator}>{conditions}</rule>"#)
}

/// Returns a cluster in which a random rule bans the resource `r` from nodes with random attributes.
fn random_cib(random: &mut Random) -> String {
    let (mut nodes, mut states) = (String::new(), String::new());
    for node in NODES {
        let mut pairs = String::new();
        for (name, values) in [("a", &VALUES[..]), ("b", &VALUES), ("v", &VERSIONS)] {
            let value = random.pick(values);
            if !random.once_in(6) {
                pairs += &nvpair(node, name, value);
            }
        }
        writeln!(
            nodes,
            r#"<node id="{node}" uname="{node}"><instance_attributes id="{node}-i">{pairs}</instance_attributes></node>"#
        )
        .unwrap();
        write!(
            states,
            r#"<node_state id="{node}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member"/>"#
        )
        .unwrap();
    }
    let rule = random_rule(random, "x", r#"score="-INFINITY""#);
    format!(
        r#"<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" execution-date="{NOW}"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes>{nodes}</nodes><resources><primitive id="r" class="ocf" provider="pacemaker" type="Dummy"/></resources>
<constraints><rsc_location id="l" rsc="r">{rule}</rsc_location></constraints></configuration><status>{states}</status></cib>"#
    )
}

/// Returns for each node whether Pacemaker bans `r` from it.
fn simulated_bans(cib: &str) -> [bool; 4] {
    let output = crm_simulate(cib, &["--output-as=xml", "--show-scores"]).unwrap();
    let document = roxmltree::Document::parse(&output.stdout).unwrap();
    NODES.map(|node| {
        let mut weights = document
            .descendants()
            .filter(|it| it.has_tag_name("node_weight"));
        let weight = weights.find(|it| it.attribute("node") == Some(node));
        assert!(weight.is_some(), "{}\n{cib}", output.stdout);
        weight.unwrap().attribute("score") == Some("-INFINITY")
    })
}

/// Returns the answers of the lint and of the drill for each node. The lint knows no time, and no missing attribute.
fn predicted_bans(cib: &str) -> [[Option<bool>; 4]; 2] {
    let source = SourceFile::new("cib.xml", cib);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(pacemaker_release()));
    let rule = cluster.scoped_rules().next().unwrap().rule();
    let in_lint = NODES.map(|node| cluster.rule_holds_on(rule, cluster.node(node).unwrap()));
    let drill = Drill::at(&cluster, DateTime::from_epoch_seconds(NOW), 0);
    let scores = drill
        .explainer(None, &Event::Start)
        .scores("r")
        .unwrap_or_default();
    let in_drill = NODES.map(|node| Some(scores.iter().find(|it| it.node == node)?.score < 0));
    [in_lint, in_drill]
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn random_rules_agree_with_crm_simulate() {
    const WHAT: &str = "random rules";
    if !require(WHAT, &[Tool::CrmSimulate]) {
        return;
    }
    if pacemaker_release() < Version::new(2, 1, 0) {
        return announce(WHAT, "the XML output of crm_simulate 2.1");
    }
    let mut random = Random::new(seed());
    let (mut differences, mut known) = (Differences::default(), [0, 0]);
    let count = sample_or_full(60, 500);
    for number in 0..count {
        let cib = random_cib(&mut random);
        let (theirs, ours) = (simulated_bans(&cib), predicted_bans(&cib));
        for (ours, known) in ours.iter().zip(&mut known) {
            *known += ours.iter().flatten().count();
            let is_wrong = ours
                .iter()
                .zip(theirs)
                .any(|(ours, theirs)| *ours == Some(!theirs));
            let difference = || format!("{ours:?} and not {theirs:?}\n{cib}");
            differences.add(&format!("{}-{number}", seed()), is_wrong.then(difference));
        }
    }
    let answers = count * NODES.len();
    println!("of {answers} answers, the lint and the drill know {known:?}");
    differences.assert_known(&[]);
    assert!(known[0] * 2 > answers && known[1] * 10 > answers * 9);
}
