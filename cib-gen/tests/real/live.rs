//! Tests `cib-gen --live`, and applies its output to a live cluster.
//!
//! Tested with Pacemaker 2.0.5, 2.1.5 and 3.0.0.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::time::Duration;

use cib_tests::cluster::{NODE, OneNodeCluster};
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::common::{CIB_GEN, URI, configuration, generated, version_numbers};

/// The exit status of `cibadmin` for "Update was older than existing configuration".
pub(crate) const OLD: i32 = 103;

/// The command that loads crmsh definitions. crmsh needs a log folder, which the cluster's private tmpfs lacks.
const CRM: &str = "mkdir -p /var/log/crmsh && HOME=/run crm configure load update -";

const THEIRS: &str = r#"<crm_config><cluster_property_set id="somebody">
  <nvpair id="somebody-theirs" name="theirs" value="x"/></cluster_property_set></crm_config>"#;

fn gen_live(cluster: &OneNodeCluster) -> RunOutput {
    let ran = cluster
        .run(CIB_GEN, &["--live", "--uri", URI, NODE], "")
        .unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    ran
}

fn replace(cluster: &OneNodeCluster, document: &str) -> i32 {
    let args = ["--replace", "--xml-pipe"];
    cluster.run("cibadmin", &args, document).unwrap().code
}

/// Generates and replaces, and repeats both if the status changes in between.
fn apply(cluster: &OneNodeCluster) {
    let is_accepted = |cluster: &OneNodeCluster| {
        let code = replace(cluster, &gen_live(cluster).stdout);
        assert!(matches!(code, 0 | OLD), "cibadmin exited with {code}");
        Ok(code == 0)
    };
    let limit = Duration::from_secs(300);
    cluster
        .wait_until("the result is accepted", limit, is_accepted)
        .unwrap();
}

/// Waits until the node is back in the status section and the controller is idle.
fn wait_until_idle(cluster: &OneNodeCluster) {
    let at_rest = |it: &OneNodeCluster| {
        let cib = it.cib()?;
        Ok(it.is_idle()? && cib.contains("<node id=\"1\" uname=") && cib.contains("<node_state "))
    };
    let limit = Duration::from_secs(600);
    cluster
        .wait_until("at rest, node known", limit, at_rest)
        .unwrap();
}

/// Makes the cluster update its status section without changing the configuration.
fn update_status(cluster: &OneNodeCluster, attribute: &str) {
    let before = version_numbers(&cluster.cib().unwrap());
    let args = [
        "--name",
        attribute,
        "--update",
        "1",
        "--lifetime",
        "reboot",
        "--node",
        NODE,
    ];
    let ran = cluster.run("crm_attribute", &args, "").unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let moved = |it: &OneNodeCluster| Ok(version_numbers(&it.cib()?) != before);
    let limit = Duration::from_secs(300);
    cluster
        .wait_until("the status has moved", limit, moved)
        .unwrap();
    assert_eq!(version_numbers(&cluster.cib().unwrap())[..2], before[..2]);
}

#[test]
#[ignore = "live: needs a cluster"]
fn live_cluster_accepts_merge_without_concurrent_change() {
    let what = "cib-gen --live | cibadmin --replace";
    let Some(cluster) = OneNodeCluster::require(what, None) else {
        return;
    };
    wait_until_idle(&cluster);

    // An idle cluster accepts the result at once.
    assert_eq!(replace(&cluster, &gen_live(&cluster).stdout), 0);
    wait_until_idle(&cluster);
    let first = cluster.cib().unwrap();
    first.assert_has(&format!("fence-{NODE}"));

    // A status update makes the cluster reject the result.
    update_status(&cluster, "first");
    let again = gen_live(&cluster);
    again.assert_stderr_has("nothing to change");
    update_status(&cluster, "second");
    assert_eq!(replace(&cluster, &again.stdout), OLD);

    // A new run is accepted, and changes nothing.
    apply(&cluster);
    wait_until_idle(&cluster);
    let second = cluster.cib().unwrap();
    second.assert_has(r#"name="second""#);
    assert_eq!(configuration(&second), configuration(&first));
    assert_eq!(version_numbers(&second)[..2], version_numbers(&first)[..2]);

    // A concurrent configuration change makes the cluster reject the result, and is kept.
    let late = gen_live(&cluster).stdout;
    let changed = cluster
        .run("cibadmin", &["--modify", "--xml-pipe"], THEIRS)
        .unwrap();
    assert_eq!(changed.code, 0, "{changed:?}");
    assert_eq!(replace(&cluster, &late), OLD);
    cluster.cib().unwrap().assert_has("somebody-theirs");

    // A new run includes that change.
    apply(&cluster);
    cluster.cib().unwrap().assert_has("somebody-theirs");
}

#[test]
#[ignore = "live: needs a cluster"]
fn live_fencer_finds_device_of_each_guest() {
    let seed = generated(&["ct-a:vm-a", "Ct-B"], "");
    let Some(cluster) = OneNodeCluster::require("our devices with a live fencer", Some(&seed))
    else {
        return;
    };
    let list = |target| {
        let ran = cluster
            .run("stonith_admin", &["--list", target], "")
            .unwrap();
        ["fence-ct-a", "fence-Ct-B"].map(|id| ran.stdout.contains(id))
    };
    assert_eq!(list("ct-a"), [true, false]);
    assert_eq!(list("Ct-B"), [false, true]);
    assert_eq!(list("ct-b"), [false, true]);
    assert_eq!(list("ct-c"), [false, false]);
}

#[test]
fn live_fails_without_cluster() {
    // `CIB_file` makes the query fail even on a machine with a running cluster.
    let ran = Invocation::new(CIB_GEN)
        .args(["--live", "--uri", URI, "a"])
        .env("CIB_file", "/nonexistent/cib.xml")
        .run()
        .unwrap();
    assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
    assert!(ran.stderr.starts_with("error: "), "{ran:?}");
    ran.assert_stderr_has("--base");
}

/// Runs `cib-gen --live` with these options, and returns its stdout.
fn gen_with(cluster: &OneNodeCluster, options: &[&str]) -> String {
    let args = [&["--live"], options, &[NODE]].concat();
    let ran = cluster.run(CIB_GEN, &args, "").unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.stdout
}

fn patch(cluster: &OneNodeCluster, patch: &str) -> i32 {
    let args = ["--patch", "--xml-pipe"];
    cluster.run("cibadmin", &args, patch).unwrap().code
}

#[test]
#[ignore = "live: needs a cluster"]
fn live_cluster_accepts_patch_and_keeps_status() {
    let what = "cib-gen --live --format patch | cibadmin --patch";
    let Some(cluster) = OneNodeCluster::require(what, None) else {
        return;
    };
    wait_until_idle(&cluster);
    // The two releases get different patch versions, and the installed one accepts both.
    for (release, uris) in [
        (
            cib_tests::pacemaker_version(),
            [URI, "lxc+ssh://root@second/"],
        ),
        ("3.0.2", ["lxc+ssh://root@third/", "lxc+ssh://root@fourth/"]),
    ] {
        let patch_for = |uri| {
            let args = ["--uri", uri, "--format", "patch", "--pacemaker", release];
            gen_with(&cluster, &args)
        };
        let first = patch_for(uris[0]);
        let moved = format!("moved-{release}");
        update_status(&cluster, &moved);
        let before = version_numbers(&cluster.cib().unwrap());
        assert_eq!(patch(&cluster, &first), 0, "{first}");
        let cib = cluster.cib().unwrap();
        assert!(cib.contains(uris[0]) && cib.contains(&moved), "{cib}");
        assert_eq!(version_numbers(&cib)[..2], [before[0], before[1] + 1]);
        assert_eq!(patch(&cluster, &first), OLD, "{first}");

        let second = patch_for(uris[1]);
        let theirs = THEIRS.replace("theirs", &format!("theirs-{release}"));
        let args = ["--modify", "--xml-pipe"];
        let ran = cluster.run("cibadmin", &args, theirs.as_str()).unwrap();
        assert_eq!(ran.code, 0, "{ran:?}");
        assert_eq!(patch(&cluster, &second), OLD, "{second}");
        let cib = cluster.cib().unwrap();
        assert!(cib.contains("theirs") && !cib.contains(uris[1]), "{cib}");
    }
}

#[test]
#[ignore = "live: needs a cluster"]
fn crmsh_and_pcs_change_a_live_cluster() {
    let what = "what crmsh and pcs do with our definitions on a live cluster";
    if !require(what, &[Tool::Crm, Tool::Pcs]) {
        return;
    }
    let Some(cluster) = OneNodeCluster::require(what, None) else {
        return;
    };
    wait_until_idle(&cluster);
    let ways = [
        (URI, "crmsh", CRM),
        ("lxc+ssh://root@second/", "pcs", "sh -s"),
        ("lxc+ssh://root@third/", "crmsh", CRM),
    ];
    for (uri, format, command) in ways {
        let text = gen_with(&cluster, &["--uri", uri, "--format", format]);
        let ran = cluster.run("sh", &["-c", command], text.as_str()).unwrap();
        assert_eq!(ran.code, 0, "{text}\n{ran:?}");
        let cib = cluster.cib().unwrap();
        cib.assert_has(uri);
        assert_eq!(gen_with(&cluster, &["--uri", uri, "--diff"]), "", "{cib}");
    }
}

#[test]
#[ignore = "live: needs a cluster"]
fn pcs_cib_push_keeps_concurrent_changes() {
    let what = "what the handbook says of pcs cluster cib-push";
    if !require(what, &[Tool::Pcs]) {
        return;
    }
    let Some(cluster) = OneNodeCluster::require(what, None) else {
        return;
    };
    wait_until_idle(&cluster);
    // pcs writes to the first option set, which here is the test cluster's own, so enable fencing beforehand.
    let on = ["--name", "stonith-enabled", "--update", "true"];
    assert_eq!(cluster.run("crm_attribute", &on, "").unwrap().code, 0);
    let recipe = format!(
        "set -e; cd /run; pcs cluster cib before.xml; cp before.xml after.xml
         {CIB_GEN} --base before.xml --format pcs -o fencing.sh --uri {URI} {NODE}
         sh fencing.sh -f after.xml
         cibadmin --modify --xml-text '{THEIRS}'
         pcs cluster cib-push after.xml diff-against=before.xml"
    );
    let ran = cluster.run("sh", &["-c", &recipe], "").unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    let cib = cluster.cib().unwrap();
    cib.assert_has(URI);
    cib.assert_has("theirs");
}
