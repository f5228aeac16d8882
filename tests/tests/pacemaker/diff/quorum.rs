//! Compares what stops when a script takes quorum away with the answer of `crm_simulate`.

use std::fs;

use cib_lint::Linter;
use cib_lint::compare::DiffReport;
use cib_model::SourceFile;
use cib_tests::tools::crm_simulate;
use tempfile::NamedTempFile;

use super::oracle;

/// Everything runs on `a`. `free` needs no quorum.
const CIB: &str = r#"<cib validate-with="pacemaker-3.5" admin_epoch="0" epoch="1" num_updates="0" no-quorum-panic="1"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o-policy" name="no-quorum-policy" value="POLICY"/></cluster_property_set></crm_config>
<nodes>
  <node id="1" uname="a"><instance_attributes id="a-i"><nvpair id="a-score" name="master-db" value="10"/></instance_attributes></node>
  <node id="2" uname="b"/><node id="3" uname="c"/>
</nodes>
<resources>
  <primitive id="st" class="stonith" type="fence_xvm"/>
  <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  <primitive id="free" class="ocf" provider="pacemaker" type="Dummy">
    <meta_attributes id="free-m"><nvpair id="free-requires" name="requires" value="nothing"/></meta_attributes>
  </primitive>
  <clone id="db-clone">
    <meta_attributes id="db-m"><nvpair id="db-p" name="promotable" value="true"/><nvpair id="db-max" name="clone-max" value="1"/></meta_attributes>
    <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
  </clone>
</resources>
<constraints><rsc_location id="on-a" rsc-pattern=".*" node="a" score="100"/></constraints>
</configuration><status/></cib>"#;

const COROSYNC: &str = "totem {\n version: 2\n}\nnodelist {
 node {\n name: a\n nodeid: 1\n ring0_addr: 192.0.2.1\n }
 node {\n name: b\n nodeid: 2\n ring0_addr: 192.0.2.2\n }
 node {\n name: c\n nodeid: 3\n ring0_addr: 192.0.2.3\n }
}\nquorum {\n provider: corosync_votequorum\n}\n";

/// Returns the CIB after all nodes have started.
fn running(policy: &str) -> String {
    let saved = NamedTempFile::new().unwrap();
    let output = format!("--save-output={}", saved.path().display());
    let options = [
        "--quorum=1",
        "--node-up=a",
        "--node-up=b",
        "--node-up=c",
        &output,
    ];
    crm_simulate(CIB.replace("POLICY", policy), &options).unwrap();
    fs::read_to_string(saved.path()).unwrap()
}

/// Returns the sorted actions of Pacemaker without `b` and `c`, such as `stop web`.
fn real_actions(cib: &str) -> Vec<String> {
    let output = crm_simulate(cib, &["--quorum=0", "--node-down=b", "--node-down=c"]).unwrap();
    let mut actions = Vec::new();
    for line in output.stdout.lines() {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["*", "Fence", _, node, ..] => actions.push(format!("fence {node}")),
            [
                "*",
                verb @ ("Stop" | "Demote" | "Start" | "Move"),
                id,
                _,
                role,
                ..,
            ] => {
                let id = id.trim_end_matches(":0");
                actions.push(format!("{} {id}", verb.to_lowercase()));
                if verb == "Stop" && role == "Promoted" {
                    actions.push(format!("demote {id}"));
                }
            }
            _ => {}
        }
    }
    actions.sort();
    actions
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn loss_of_quorum_agrees_for_each_policy() {
    if oracle("the loss of quorum in a script").is_none() {
        return;
    }
    for (policy, count) in [
        ("stop", 4),
        ("demote", 3),
        ("ignore", 0),
        ("freeze", 0),
        ("suicide", 5),
    ] {
        let cib = running(policy);
        let real = real_actions(&cib);
        assert!(real.len() >= count, "{policy}: {real:?}");

        let old = [
            SourceFile::new("cib.xml", cib),
            SourceFile::new("corosync.conf", COROSYNC),
        ];
        let script = [SourceFile::new("stop.sh", "pcs cluster stop b c --force\n")];
        let report = DiffReport::new(&old, &script, &Linter::default()).unwrap();
        let reason = report.reason.as_deref().unwrap_or_default();
        match policy {
            "freeze" => assert!(
                real.is_empty() && reason.contains("keep running"),
                "{real:?} {reason}"
            ),
            "suicide" => assert!(
                real.contains(&"fence a".to_owned()) && reason.contains("fence themselves"),
                "{real:?} {reason}"
            ),
            _ => {
                let actions = report.actions.iter();
                let mut predicted: Vec<_> = actions
                    .map(|it| format!("{} {}", it.action.name(), it.resource))
                    .collect();
                predicted.sort();
                assert_eq!((predicted, reason), (real, ""), "{policy}");
            }
        }
    }
}
