//! The `drill` command and its output formats. `UPDATE=1` rewrites the golden file.

mod fail_on;
mod lost_quorum;
mod migration;
mod pending;
mod possible;
mod scenario;
mod start;
mod why;

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use cib_lint::drill::DrillReport;
use cib_lint::{Config, Project, drill};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::Sandbox;
const EXAMPLE: &str = "docs/examples/drill.xml";

fn workspace() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn run(args: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_cib-lint"))
        .arg("drill")
        .args(args)
        .current_dir(workspace())
        .env_clear()
        .stdin(Stdio::null())
        .output()
        .unwrap()
}

fn stdout(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

fn stderr(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).unwrap()
}

/// Joins the lines of a table, with single spaces between the words.
fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn is_updating() -> bool {
    std::env::var_os("UPDATE").is_some_and(|value| value == "1")
}

/// Returns a two-node CIB with these resources and constraints.
fn cluster(resources: &str, constraints: &str) -> String {
    format!(
        r#"<cib validate-with="pacemaker-3.9"><configuration><crm_config><cluster_property_set id="o">
<nvpair id="o-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources>{resources}</resources><constraints>{constraints}</constraints></configuration></cib>"#
    )
}

fn run_drill_on(text: &str, args: &[&str]) -> Output {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib.xml");
    fs::write(&path, text).unwrap();
    run(&[args, &[path.to_str().unwrap()]].concat())
}

#[test]
fn tables_match_golden_file() {
    let mut tables = String::new();
    for name in [
        "hana-suse-sbd",
        "nfs-drbd",
        "three-nodes-ipmi",
        "galera-haproxy",
        "gateway-ping",
        "ascs-ers-rhel",
        "postgresql-drbd",
        "hana-azure-rhel",
    ] {
        let output = run(&[&format!("tests/fixtures/healthy/{name}.xml")]);
        assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
        write!(tables, "## {name}\n\n{}\n", stdout(&output)).unwrap();
    }
    let path = workspace().join("cib-lint/tests/golden/drill.txt");
    if is_updating() {
        fs::write(&path, &tables).unwrap();
    }
    let reviewed = fs::read_to_string(&path).unwrap_or_default();
    assert_eq!(
        tables, reviewed,
        "if this is meant, run the test with UPDATE=1"
    );
}

#[test]
fn html_table_matches_text_output() {
    let conf = tempfile::NamedTempFile::new().unwrap();
    fs::write(&conf, "totem {\n}\n").unwrap();
    let files = [EXAMPLE, conf.path().to_str().unwrap()];
    let output = one_line(&stdout(&run(&files)));

    let files = [workspace().join(EXAMPLE), conf.path().to_owned()];
    let [cib, conf] = files.each_ref().map(|path| path.to_str().unwrap());
    let page = Sandbox::new(&[]).run(&["--format=html", cib, conf]).stdout;
    let (_, html) = page.split_once("<b>Fire drill</b>").unwrap();
    let (html, _) = html.split_once("</details>").unwrap();
    let mut texts = html.split('<').filter_map(|tag| tag.split_once('>'));
    assert!(texts.clone().count() > 30, "{html}");
    let missing = texts.find(|(_, text)| !output.contains(&one_line(text)));
    assert_eq!(missing, None, "{output}");
}

#[test]
fn json_matches_schema() {
    let schema = include_str!("../../../docs/reference/schemas/drill-v1.schema.json");
    let schema = serde_json::from_str(schema).unwrap();
    for cib in [EXAMPLE, "tests/fixtures/healthy/galera-haproxy.xml"] {
        let output = run(&["--format", "json", cib]);
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert!(jsonschema::is_valid(&schema, &report), "{report}");
    }
    let output = run(&["--format", "json", "--event", "web2 fails", EXAMPLE]);
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let wanted = serde_json::json!({"schema": 1, "pacemaker": "2.1.5", "not_checked": [],
    "outcome": "failed", "worst": "outage", "events": [{
    "event": "node-fails", "subject": "web2", "known": true, "placement": [
        {"resource": "db", "node": "web1", "role": "promoted"},
        {"resource": "fence-web1", "node": null, "role": "stopped"},
        {"resource": "fence-web2", "node": "web1", "role": "started"},
        {"resource": "report", "node": null, "role": "stopped"},
        {"resource": "shop", "node": "web1", "role": "started"},
        {"resource": "vip", "node": "web1", "role": "started"},
    ], "fencing": [
        {"node": "web2", "verdict": "fenceable", "rules": []},
    ], "harms": [
        {"kind": "runs-nowhere", "subject": "report", "cause": "`report-apart-from-shop`", "line": 61},
    ]}]});
    assert_eq!(report, wanted);
}

#[test]
fn json_lists_restarts_and_agent_choices() {
    let resources = r#"<clone id="db-clone"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>
<clone id="app-clone"><primitive id="app" class="ocf" provider="pacemaker" type="Dummy"/></clone>"#;
    let order = r#"<rsc_order id="x" first="db-clone" then="app-clone"/>"#;
    let text = cluster(resources, order);
    let event = |event| {
        let output = run_drill_on(&text, &["--format", "json", "--event", event]);
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        report["events"][0].clone()
    };
    let choices = serde_json::json!([{"resource": "db", "nodes": ["n2"], "stopped": []}]);
    assert_eq!(event("start")["choices"], choices);
    let restarts = serde_json::json!([{
        "resource": "app", "node": "n1", "reason": "`db` starts on n2 and `interleave` is off for `app-clone` (`x`)"
    }]);
    assert_eq!(event("n2 returns")["restarts"], restarts);
}

/// As in `crm_simulate`, a monitor without a role is cancelled when the instance is promoted.
#[test]
fn failure_is_detected_only_by_matching_role_monitor() {
    let follows = |monitors: &str, node: &str| {
        let resources = format!(
            r#"<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"><operations>{monitors}</operations></primitive></clone>"#
        );
        let table = stdout(&run_drill_on(&cluster(&resources, ""), &[]));
        let row = format!("db fails on {node}");
        let row = table.lines().find_map(|it| it.trim().strip_prefix(&row));
        row.unwrap_or_default().trim().to_owned()
    };
    let ordinary = r#"<op id="o1" name="monitor" interval="10s"/>"#;
    let promoted = r#"<op id="o2" name="monitor" interval="11s" role="Promoted"/>"#;
    assert_eq!(
        follows(ordinary, "n1"),
        "NOT NOTICED: no monitor for the promoted role"
    );
    assert_eq!(
        follows(ordinary, "n2"),
        "if it cannot restart: db stops on n2"
    );
    assert_eq!(
        follows(promoted, "n2"),
        "NOT NOTICED: no monitor for the unpromoted role"
    );
    assert_eq!(
        follows(&[ordinary, promoted].concat(), "n1"),
        "if it cannot restart: db stops on n1"
    );
}

/// These fields are released API, so their meaning must not change.
#[test]
fn unnoticed_and_left_alone_fields_are_stable() {
    let monitor =
        r#"<operations><op id="m" name="monitor" interval="10s" on-fail="ignore"/></operations>"#;
    let primitive = |id: &str, inner: &str| {
        format!(
            r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy">{inner}</primitive>"#
        )
    };
    let resources = primitive("blind", "") + &primitive("ignored", monitor);
    let reports = Project::load_each(
        &[SourceFile::new("cib.xml", cluster(&resources, ""))],
        &Config::standard(),
        DrillReport::of_project,
    );
    let events = &reports[0].as_ref().unwrap().events;
    let told = |resource: &str| {
        let mut events = events.iter();
        let event = events.find(|it| it.subject.as_deref() == Some(resource));
        event.map(|it| (it.is_unnoticed, it.is_left_alone))
    };
    assert_eq!(told("blind"), Some((true, false)));
    assert_eq!(told("ignored"), Some((false, true)));
}

#[test]
fn service_running_nowhere_exits_1() {
    let service = r#"<primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>"#;
    let ban = |node| {
        format!(r#"<rsc_location id="not-{node}" rsc="a" node="{node}" score="-INFINITY"/>"#)
    };
    let output = run_drill_on(&cluster(service, &(ban("n1") + &ban("n2"))), &[]);
    assert_eq!(output.status.code(), Some(1));
    stdout(&output).assert_has("DOWN  a\n");
    let one = cluster(service, &ban("n2"));
    assert_eq!(run_drill_on(&one, &[]).status.code(), Some(0));
    let event = run_drill_on(&one, &["--event", "n1 fails"]);
    assert_eq!(event.status.code(), Some(1), "{}", stdout(&event));
    stdout(&event).assert_has("a STAYS DOWN");
}

#[test]
fn parses_events_or_explains_the_error() {
    for text in [
        "node web1 fails",
        "web1 fails",
        "Web1 Fails",
        "if web1 is down",
        "node-fails web1",
        "web1 returns",
        "web1 comes back",
        "web1 goes to standby",
        "start",
        "shop fails",
        "shop fails on web2",
        "resource-fails shop web2",
        "db-clone fails",
    ] {
        let output = run(&["--event", text, EXAMPLE]);
        assert_eq!(stderr(&output), "", "{text}");
        assert!(!output.stdout.is_empty(), "{text}");
    }
    for (text, shown_text) in [
        (
            "web9 fails",
            "there is no node or resource `web9`; did you mean `web1`?",
        ),
        (
            "mail fails",
            "there is no node or resource `mail`; the nodes are web1 and web2",
        ),
        (
            "shop fails on web1",
            "`shop` cannot fail there: it runs on web2",
        ),
        (
            "shop fails on web7",
            "there is no node or resource `web7`; did you mean `web1`?",
        ),
        (
            "stop of shop fails on web2",
            "cannot understand `stop of shop fails on web2`: write `web1 fails`, `web1 returns`, `web1 standby` or `db fails on web1`",
        ),
        (
            "web1 and web2 fail",
            "cannot understand `web1 and web2 fail`: write `web1 fails`, `web1 returns`, `web1 standby` or `db fails on web1`",
        ),
        (
            "web1 explodes",
            "cannot understand `web1 explodes`: write `web1 fails`, `web1 returns`, `web1 standby` or `db fails on web1`",
        ),
    ] {
        let output = run(&["--event", text, EXAMPLE]);
        assert_eq!(output.status.code(), Some(2), "{text}");
        assert_eq!(stderr(&output), format!("cib-lint: {shown_text}\n"));
        assert!(output.stdout.is_empty());
    }
    let output = run(&["--why", "shpo", EXAMPLE]);
    assert_eq!(
        stderr(&output),
        "cib-lint: there is no node or resource `shpo`; did you mean `shop`?\n"
    );
}

#[test]
fn status_section_gives_current_placement() {
    let service = r#"<primitive id="a" class="ocf" provider="pacemaker" type="Dummy"><operations>
<op id="a-m" name="monitor" interval="10s"/></operations></primitive>"#;
    let prefers = r#"<rsc_location id="a-n1" rsc="a" node="n1" score="10"/>"#;
    let defaults = r#"<rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="100"/>
</meta_attributes></rsc_defaults></configuration>"#;
    let state = |id: u32, resources: &str| {
        format!(
            r#"<node_state id="{id}" uname="n{id}" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="{id}"><lrm_resources>{resources}</lrm_resources></lrm></node_state>"#
        )
    };
    let started = r#"<lrm_resource id="a" type="Dummy" class="ocf" provider="pacemaker">
<lrm_rsc_op id="a_last_0" operation_key="a_start_0" operation="start" call-id="9" rc-code="0" op-status="0" interval="0"
 transition-key="3:2:0:x" transition-magic="0:0;3:2:0:x"/></lrm_resource>"#;
    let status = format!(
        "<status>{}{}</status></cib>",
        state(1, ""),
        state(2, started)
    );
    let text = cluster(service, prefers).replace("</configuration>", defaults);
    let text = text.replace("</cib>", &status);
    let output = stdout(&run_drill_on(&text, &[]));
    let rows = "
Placement now
  n1  (idle)
  n2  a

Not handled correctly
  n1 fails          n1 is NOT FENCED: fencing is disabled
                    nothing moves
  n2 fails          n2 is NOT FENCED: fencing is disabled
                    a moves to n1

Handled by the cluster
  any node returns  nothing moves
  a fails           if it cannot restart: a moves to n1

Placement after a cold start
  n1  a
  n2  (idle)
";
    output.assert_has(rows);
    let now = stdout(&run_drill_on(&text, &["--event", "now", "--why", "a"]));
    now.assert_starts("Placement now\n  n1  (idle)\n  n2  a\n");

    // The stop failed, and the node cannot be fenced.
    let failed = r#"<lrm_rsc_op id="a_last_failure_0" operation_key="a_stop_0" operation="stop" call-id="10" rc-code="1"
 op-status="0" interval="0" transition-key="4:2:0:x" transition-magic="0:1;4:2:0:x"/></lrm_resource>"#;
    let output = stdout(&run_drill_on(
        &text.replace("</lrm_resource>", failed),
        &["--event", "now"],
    ));
    output.assert_has("\n\nPlacement now\n  BLOCKED  a on n2\n");

    let text = text.replacen(r#"join="member""#, r#"join="pending""#, 1);
    let because = "not known, because the node `n1` is joining the cluster";
    let output = stdout(&run_drill_on(&text, &[]));
    assert!(
        one_line(&output).contains(&format!("Placement now {because}")),
        "{output}"
    );
    output.assert_lacks("n1 fails");
    let json = stdout(&run_drill_on(&text, &["--format", "json"]));
    let json: Value = serde_json::from_str(&json).unwrap();
    let known = json["events"].as_array().unwrap().iter();
    let known: Vec<_> = known
        .map(|it| (it["event"].as_str().unwrap(), it["known"] == true))
        .collect();
    assert_eq!(
        known,
        [
            ("start", true),
            ("node-fails", false),
            ("node-fails", false)
        ]
    );
    let event = run_drill_on(&text, &["--event", "a fails"]);
    assert_eq!(stderr(&event), format!("cib-lint: {because}\n"));
}

#[test]
fn every_table_label_is_a_valid_event() {
    for file in [
        EXAMPLE,
        "tests/fixtures/healthy/samba-ctdb.xml",
        "tests/fixtures/healthy/mssql.xml",
    ] {
        let table = stdout(&run(&["--format", "json", file]));
        let table: Value = serde_json::from_str(&table).unwrap();
        let all = table["events"].as_array().unwrap().len();
        let mut asked = 0;
        for label in labels(&stdout(&run(&[file]))) {
            let output = run(&["--format", "json", "--event", &label, file]);
            assert_eq!(stderr(&output), "", "{label}");
            let events: Value = serde_json::from_slice(&output.stdout).unwrap();
            asked += events["events"].as_array().unwrap().len();
        }
        assert!(asked > 5 && asked <= all, "{asked} of {all}");
    }
}

/// Returns the labels in the first column of the event sections.
fn labels(table: &str) -> Vec<String> {
    let headings = ["Outages", "Not handled correctly", "Not known", "Handled"];
    let sections = table.split("\n\n");
    let sections = sections.filter(|it| headings.iter().any(|heading| it.starts_with(heading)));
    let labels = sections
        .flat_map(str::lines)
        .filter_map(|row| row.strip_prefix("  ")?.split("  ").next());
    labels
        .filter(|it| !it.is_empty())
        .map(str::to_owned)
        .collect()
}

#[test]
fn accepts_the_labels_of_earlier_versions() {
    for word in ["start", "now", "soon"] {
        let output = run(&["--event", word, EXAMPLE]);
        assert!(
            stdout(&output).starts_with("Placement "),
            "{}",
            stderr(&output)
        );
    }
}

#[test]
fn limits_the_scores_of_one_event() {
    let resources =
        (0..30).map(|at| format!(r#"<primitive id="r{at}" class="systemd" type="a"/>"#));
    let text = cluster(&resources.collect::<Vec<_>>().concat(), "");
    let output = stdout(&run_drill_on(&text, &["--event", "n1 fails"]));
    assert_eq!(output.matches(" runs on n2\n").count(), 10, "{output}");
    output.assert_has("the scores of 5 more resources");
}

/// As in `crm_simulate`, a new instance of `lock` does not affect `a`, but restarts all instances of `b` unless they
/// are interleaved.
#[test]
fn non_interleaved_clone_restarts_for_new_instance() {
    let dummy = |id: &str| {
        format!(r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy"/>"#)
    };
    let clone = |id: &str, interleave| {
        format!(
            r#"<clone id="{id}-clone"><meta_attributes id="{id}-m"><nvpair id="{id}-i" name="interleave" value="{interleave}"/>
</meta_attributes>{}</clone>"#,
            dummy(id)
        )
    };
    let orders = r#"<rsc_order id="x" first="lock-clone" then="a"/><rsc_order id="y" first="lock-clone" then="b-clone"/>"#;
    for (interleave, follows) in [(false, "b restarts on n1"), (true, "nothing moves")] {
        let resources = clone("lock", interleave) + &dummy("a") + &clone("b", interleave);
        let text = cluster(&resources, orders).replace(
            "</configuration>",
            r#"<rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="1"/></meta_attributes>
</rsc_defaults></configuration>"#,
        );
        let output = stdout(&run_drill_on(&text, &["--event", "n2 returns"]));
        let row = output.lines().next().unwrap();
        assert_eq!(row, format!("n2 returns  {follows}"), "{output}");
    }
}

#[test]
fn reports_node_that_is_not_fenced() {
    let text = cluster(
        r#"<primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>"#,
        "",
    );
    let disabled = stdout(&run_drill_on(&text, &["--event", "n1 fails"]));
    disabled.assert_starts(
        "n1 fails  n1 is NOT FENCED: fencing is disabled\n          a moves to n2\n",
    );
    let enabled = run_drill_on(&text.replace("\"false\"", "\"true\""), &[]);
    assert_eq!(enabled.status.code(), Some(1));
    let enabled = stdout(&enabled);
    enabled.assert_has("  fencing is enabled, but there is no fence device\n");
    enabled.assert_lacks("n1 fails");
}

#[test]
fn cib_without_nodes_exits_2() {
    let output = run_drill_on(
        "<cib><configuration><resources/><constraints/></configuration></cib>",
        &[],
    );
    assert_eq!(output.status.code(), Some(2));
    stderr(&output).assert_has("use the complete CIB");
    assert!(output.stdout.is_empty());
}

#[test]
fn handles_constraint_loops_and_schema_errors() {
    let services = ["a", "b"].map(|id| {
        format!(r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="Dummy"/>"#)
    });
    let both = |tag: &str, one: &str, other: &str| {
        format!(
            r#"<{tag} id="x" {one}="a" {other}="b" score="INFINITY"/><{tag} id="y" {one}="b" {other}="a" score="INFINITY"/>"#
        )
    };
    for constraints in [
        both("rsc_order", "first", "then"),
        both("rsc_colocation", "rsc", "with-rsc"),
        "<rsc_order id=\"z\" first=\"a\" then=\"a\"/><nonsense/>".to_owned(),
    ] {
        let output = run_drill_on(&cluster(&services.concat(), &constraints), &[]);
        assert!(
            matches!(output.status.code(), Some(0 | 1)),
            "{}",
            stderr(&output)
        );
        stdout(&output).assert_has("\nPlacement after a cold start\n");
    }
}

#[test]
fn crm_and_pcs_input_match_xml() {
    let crm = "node 1: n1
node 2: n2
primitive db ocf:pacemaker:Dummy
primitive vip ocf:pacemaker:Dummy
colocation vip-db inf: vip db
location db-n1 db 100: n1
property cib-bootstrap-options: stonith-enabled=false
";
    let pcs = "Cluster Name:
Corosync Nodes:
 n1 n2
Pacemaker Nodes:
 n1 n2

Resources:
  Resource: db (class=ocf provider=pacemaker type=Dummy)
  Resource: vip (class=ocf provider=pacemaker type=Dummy)

Location Constraints:
  resource 'db' prefers node 'n1' with score 100 (id: db-n1)
Colocation Constraints:
  resource 'vip' with resource 'db' (id: vip-db)
    score=INFINITY

Cluster Properties:
 stonith-enabled: false
";
    let xml = cluster(
        r#"<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
<primitive id="vip" class="ocf" provider="pacemaker" type="Dummy"/>"#,
        r#"<rsc_colocation id="vip-db" rsc="vip" with-rsc="db" score="INFINITY"/>
<rsc_location id="db-n1" rsc="db" node="n1" score="100"/>"#,
    );
    let wanted = stdout(&run_drill_on(&xml, &[]));
    wanted.assert_has("  db and vip move to n2\n");
    for (text, [location, colocation]) in [(crm, [6, 5]), (pcs, [12, 14])] {
        let output = run_drill_on(text, &[]);
        let wanted = one_line(&wanted)
            .replace("`db-n1` (line 6)", &format!("`db-n1` (line {location})"))
            .replace(
                "`vip-db` (line 5)",
                &format!("`vip-db` (line {colocation})"),
            );
        let shown = one_line(&stdout(&output));
        assert_eq!(
            shown.split("Assumes").next(),
            wanted.split("Assumes").next(),
            "{}",
            stderr(&output)
        );
        assert_eq!(shown.contains("no node is in standby"), text == pcs);
    }
}

#[test]
fn output_contains_no_password() {
    let text = fs::read_to_string(workspace().join(EXAMPLE)).unwrap();
    let text = text.replace("\"shop\"", "\"http://root:hunter2@host/\"");
    for args in [&[][..], &["--format", "json"], &["--event", "web2 fails"]] {
        let output = run_drill_on(&text, args);
        stdout(&output).assert_lacks("hunter2");
        stderr(&output).assert_lacks("hunter2");
    }
}

#[test]
fn shows_bundles_on_their_hosts_and_fences_a_lost_remote_node() {
    let text = r#"<configuration><crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>
<primitive id="r" class="ocf" provider="pacemaker" type="remote"><operations><op id="rm" name="monitor" interval="10s"/></operations></primitive>
<primitive id="f" class="stonith" type="fence_xvm"><instance_attributes id="i"><nvpair id="h" name="pcmk_host_list" value="n1 n2 r"/></instance_attributes></primitive>
<bundle id="b"><podman image="db"/><network control-port="3121"/>
<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="dm" name="monitor" interval="10s"/></operations></primitive></bundle>
</resources><constraints><rsc_location id="l" rsc="b" node="n2" score="INFINITY"/></constraints></configuration>"#;
    let output = one_line(&stdout(&run_drill_on(text, &[])));
    output.assert_has("n2 db r (idle)");
    output.assert_has("r fails f fences r ");
    output.assert_lacks("b-0");
    let output = stdout(&run_drill_on(text, &["--event", "db fails on n2"]));
    output.assert_has("db fails on n2");
}

#[test]
fn containers_of_a_bundle_without_a_primitive_are_one_service() {
    let cib = r#"<configuration><constraints/>
        <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
        <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
        <resources><bundle id="proxy"><podman image="proxy" replicas="2"/></bundle></resources></configuration>"#;
    let output = run_drill_on(cib, &["--event", "n1 fails"]);
    stdout(&output).assert_lacks("DOWN");
    // The event fails for the lack of fencing, and not for an outage.
    stdout(&output).assert_has("\nFailed: fencing is disabled");
}

#[test]
fn table_of_the_command_equals_that_of_the_complete_report() {
    for name in [
        "galera-haproxy",
        "ascs-ers-rhel",
        "postgresql-drbd",
        "bundle",
    ] {
        let path = format!("tests/fixtures/healthy/{name}.xml");
        let source = SourceFile::new(&*path, fs::read_to_string(workspace().join(&path)).unwrap());
        let report = Project::load_each(&[source], &Config::standard(), DrillReport::of_project)
            .remove(0)
            .unwrap();
        let mut table = Vec::new();
        drill::table(&report, false, 80, &mut table).unwrap();
        assert_eq!(stdout(&run(&[&path])), String::from_utf8(table).unwrap());
    }
}
