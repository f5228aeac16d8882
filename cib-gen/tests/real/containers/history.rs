//! Asks each node of a live cluster for the history of a crash or a split.

#![expect(clippy::panic, reason = "this file has only tests and their helpers")]

use std::path::Path;

use cib_tests::cluster::{Containers, NODES};
use serde_json::Value;

use super::user::{apply_spec, shell, wait_for};
use crate::common::CIB_GEN;

const SERVICE: &str = r#"<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>"#;

#[derive(Debug, Clone, Copy)]
enum Disaster {
    DcCrashes,
    OtherCrashes,
    Split,
}

/// Causes a disaster, waits until the cluster is whole again, and returns the node that was fenced.
fn stage(cluster: &Containers, disaster: Disaster) -> &'static str {
    let lives = || NODES.map(|node| cluster.life(node).unwrap());
    let before = lives();
    let dc = shell(cluster, NODES[0], "crmadmin --dc_lookup --quiet", "");
    let is_dc = |node: &&str| (dc.stdout.clone() + &dc.stderr).contains(node);
    let crash = |node: Option<&str>| shell(cluster, node.unwrap(), "pkill -KILL -x corosync", "");
    match disaster {
        Disaster::DcCrashes => drop(crash(NODES.into_iter().find(is_dc))),
        Disaster::OtherCrashes => drop(crash(NODES.into_iter().find(|node| !is_dc(node)))),
        Disaster::Split => cluster.split().unwrap(),
    }
    wait_for(cluster, "a node has restarted", |_| {
        let now = lives();
        now != before && !now.contains(&None)
    });
    cluster.join().unwrap();
    wait_for(cluster, "both nodes are online", |cluster| {
        cluster.is_whole().unwrap()
    });
    cluster.settle().unwrap();
    NODES[usize::from(lives()[0] == before[0])]
}

/// Returns the last incident with a fencing that a node knows of.
fn last_fencing(cluster: &Containers, node: &str) -> Value {
    let lint = Path::new(CIB_GEN).with_file_name("cib-lint");
    let command = format!(
        "{} status --history --live --format json /run/cib-tests/pacemaker.log",
        lint.display()
    );
    let ran = shell(cluster, node, &command, "");
    let report: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{ran:?}"));
    let mut incidents = report["incidents"].as_array().unwrap().iter();
    let incident =
        incidents.rfind(|incident| incident["summary"].as_str().unwrap().contains("fenced"));
    incident
        .unwrap_or_else(|| panic!("{node}: {report:#}"))
        .clone()
}

#[test]
#[ignore = "live: needs a cluster"]
fn each_node_knows_who_was_fenced() {
    let Some(cluster) = Containers::require("the history on each node") else {
        return;
    };
    let [first, second] = NODES;
    let specification =
        format!("[[hypervisor]]\nuri = 'lxc+tcp://10.77.0.1/'\nguests = ['{first}', '{second}']");
    apply_spec(&cluster, first, &specification);
    shell(
        &cluster,
        first,
        "cibadmin --create --scope resources --xml-pipe",
        SERVICE,
    );
    for (round, disaster) in [Disaster::DcCrashes, Disaster::OtherCrashes, Disaster::Split]
        .into_iter()
        .enumerate()
    {
        // A harmless change, which is not to blame.
        shell(
            &cluster,
            first,
            &format!("crm_attribute --name cluster-recheck-interval --update 30{round}s"),
            "",
        );
        cluster.settle().unwrap();
        let fenced = stage(&cluster, disaster);
        for node in NODES {
            let incident = last_fencing(&cluster, node);
            let [summary, trigger] =
                ["summary", "trigger"].map(|key| incident[key].as_str().unwrap());
            let expected = if node == fenced {
                format!("no input shows why `{fenced}` was fenced")
            } else {
                format!("`{fenced}` left the cluster unexpectedly")
            };
            let is_right = summary.starts_with(&format!("`{fenced}` was fenced"))
                && trigger.starts_with(&expected);
            assert!(is_right, "{disaster:?} on {node}: {incident:#}");
        }
    }
}
