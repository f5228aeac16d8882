//! Tests which nodes are fenced when fencing is enabled, and how a cluster treats the status of a merged document.
//!
//! Tested with Pacemaker 2.1.5 on Debian 12.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::time::Duration;

use cib_tests::cluster::{ClusterError, NODE, OneNodeCluster};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};
use cib_tests::xml::{CibXml, ONLINE, node_state};

use crate::common::{CIB_GEN, URI, cib_gen, version_numbers};

/// Builds a two-node CIB with fencing disabled, and the given `node_state` for the second node.
fn cluster_with(state: &str) -> String {
    CibXml::with_nodes(&["a", "b"])
        .attribute("crm_feature_set", "3.16.1")
        .attribute("have-quorum", 1)
        .attribute("dc-uuid", 1)
        .without_fencing()
        .status(node_state(1, "a", ONLINE, "") + state)
        .to_string()
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn immediate_fencing_warning_matches_scheduler() {
    if !require("who is fenced at once", &[Tool::CrmSimulate]) {
        return;
    }
    let states = [
        "",
        r#"in_ccm="true" crmd="online" join="member" expected="member""#,
        r#"in_ccm="false" crmd="offline" join="down" expected="down""#,
        r#"in_ccm="false" crmd="offline" join="down" expected="member""#,
        r#"in_ccm="false" crmd="offline" join="member" expected="member""#,
        r#"in_ccm="false" crmd="offline" join="member" expected="down""#,
        r#"in_ccm="false" crmd="offline" join="banned" expected="down""#,
        r#"in_ccm="false" crmd="offline" expected="down""#,
        r#"in_ccm="false" crmd="offline" join="down""#,
        r#"in_ccm="false" crmd="offline""#,
        r#"in_ccm="true" crmd="offline" join="down" expected="down""#,
        r#"in_ccm="true" crmd="offline" join="down" expected="member""#,
        r#"in_ccm="true" crmd="online" join="pending" expected="member""#,
        r#"in_ccm="0" crmd="0" join="down" expected="down""#,
        r#"in_ccm="0" crmd="0" join="down" expected="member""#,
    ];
    let states = states.map(|state| format!(r#"<node_state id="2" uname="b" {state}/>"#));
    for state in states.iter().map(String::as_str).chain([""]) {
        let base = cluster_with(state);
        let ran = cib_gen(&["--base", "-", "--uri", URI, "a", "b"], &base);
        let warned = ran.stderr.contains("warning: `b` is not online");
        let fencing = base.replace(r#"value="false""#, r#"value="true""#);
        let device =
            r#"<resources><primitive id="f" class="stonith" type="external/libvirt"/></resources>"#;
        let fencing = fencing.replace("<resources/>", device);
        let fenced = tools::crm_simulate(fencing.as_str(), &["--quorum", "1"]).unwrap();
        assert_eq!(
            warned,
            fenced.stdout.contains("Fencing b"),
            "{state} {ran:?}\n{fenced:?}"
        );
    }
}

/// A CIB with fencing enabled, one running node and one stopped node.
const SEED: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="q" name="no-quorum-policy" value="ignore"/><nvpair id="on" name="stonith-enabled" value="true"/><nvpair id="sf" name="startup-fencing" value="true"/></cluster_property_set></crm_config>
<nodes><node id="77" uname="stopped"/></nodes><resources/><constraints/></configuration><status/></cib>"#;

const STOPPED: &str = r#"<node_state id="77" uname="stopped" in_ccm="false" crmd="offline" join="down" expected="down"/>"#;

fn status_line(cluster: &OneNodeCluster) -> Result<String, ClusterError> {
    let ran = cluster.run("crm_mon", &["--one-shot", "--inactive"], "")?;
    let lines = ran.stdout.lines().filter(|line| line.contains("stopped"));
    Ok(lines.collect::<Vec<_>>().join("\n"))
}

/// Replaces the CIB and waits until the cluster stays idle. Returns every `crm_mon` line seen for the stopped node.
fn replace_and_watch(cluster: &OneNodeCluster, document: &str) -> Vec<String> {
    let args = ["--replace", "--xml-pipe"];
    let ran = cluster.run("cibadmin", &args, document).unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let mut seen = Vec::new();
    let mut calm = 0;
    let limit = Duration::from_secs(600);
    cluster
        .wait_until("at rest for a while", limit, |it| {
            let line = status_line(it)?;
            if !line.is_empty() && seen.last() != Some(&line) {
                seen.push(line);
            }
            let online = it.cib()?.contains(r#"crmd="online""#);
            calm = if online && it.is_idle()? { calm + 1 } else { 0 };
            Ok(calm > 20)
        })
        .unwrap();
    seen
}

#[test]
#[ignore = "live: needs a cluster"]
fn stopped_node_is_not_fenced_after_replace() {
    let what = "a stopped node after cib-gen --live | cibadmin --replace";
    let Some(cluster) = OneNodeCluster::require(what, Some(SEED)) else {
        return;
    };
    let args = ["--modify", "--scope", "status", "--xml-pipe"];
    let status = format!("<status>{STOPPED}</status>");
    let ran = cluster.run("cibadmin", &args, status).unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let offline = |it: &OneNodeCluster| Ok(status_line(it)?.contains("OFFLINE: [ stopped ]"));
    let limit = Duration::from_secs(300);
    cluster
        .wait_until("the node is offline", limit, offline)
        .unwrap();

    let document = cluster
        .run(CIB_GEN, &["--live", "--uri", URI, NODE, "stopped"], "")
        .unwrap();
    assert_eq!(document.code, 0, "{document:?}");
    document.assert_stderr_lacks("is not online");
    let seen = replace_and_watch(&cluster, &document.stdout);
    assert!(offline(&cluster).unwrap(), "{seen:?}");
    assert!(!seen.concat().contains("UNCLEAN"), "{seen:?}");
    cluster.cib().unwrap().assert_has("fence-stopped");

    // Confirm the premise: with an empty status, the node counts as lost.
    let live = cluster.cib().unwrap();
    let (configuration, _) = live.split_once("<status>").unwrap();
    let updates = version_numbers(&live)[2];
    let newer = format!("num_updates=\"{}\"", updates + 10_000);
    let empty = configuration.replacen(&format!("num_updates=\"{updates}\""), &newer, 1);
    let args = ["--replace", "--xml-pipe"];
    let ran = cluster.run("cibadmin", &args, format!("{empty}<status/></cib>"));
    assert_eq!(ran.unwrap().code, 0);
    let lost = |it: &OneNodeCluster| Ok(status_line(it)?.contains("UNCLEAN"));
    let limit = Duration::from_secs(600);
    cluster
        .wait_until("the node counts as lost", limit, lost)
        .unwrap();
}
