//! The reasons that `status`, `drill` and `fencing` give are sentences, not rule ids or fragments.

use cib_tests::text::Assertions as _;

use super::{DRBD, cluster, run, serving, without_n2};
use crate::support::running_cib::running;

const HANA: &str = "\
primitive hana ocf:suse:SAPHana params SID=TST InstanceNumber=00
clone all hana meta promotable=true
";
const POSTGRES: &str =
    "primitive db pgsql params rep_mode=sync\nclone all db meta promotable=true\n";
const PRIMARY: &str = "hana+ master-hana=150 hana_tst_sync_state=PRIM";
const BEHIND: &str = "sbd hana master-hana=-INFINITY hana_tst_sync_state=SFAIL";
const IN_SYNC: &str = "sbd hana master-hana=100 hana_tst_sync_state=SOK";

/// Returns the output on one line, so that a test does not depend on where it wraps.
fn text(cib: &str, arguments: &[&str]) -> String {
    let stdout = run(cib, arguments).stdout;
    stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns a cluster whose DRBD runs unpromoted on `n1`, after the fence handler has allowed only one node.
fn fenced_by_drbd(allowed: &str) -> String {
    let constraint = format!(
        "location drbd-fence-by-handler-r0-main main rule $role=Promoted -inf: #uname ne {allowed}"
    );
    let cib = cluster(&format!("{DRBD}{constraint}"), "drbd master-drbd=10000", "");
    without_n2(&cib, "down")
}

#[test]
fn status_names_offline_node_and_stale_replica() {
    let cib = without_n2(&running(HANA, &[("n1", BEHIND), ("n2", "")]), "down");
    let status = text(&cib, &["status"]);
    status
        .assert_has("is down: n2 is offline, and the replica of hana on n1 is not in sync (SFAIL)");
    status.assert_has("on n2, run");
}

#[test]
fn missing_score_does_not_prove_a_stale_replica() {
    let cib = running(HANA, &[("n1", "sbd hana"), ("n2", "hana")]);
    let status = text(&cib, &["status"]);
    status.assert_has("is down: the agent of hana allows no promotion");
    status.assert_lacks("in sync");
    status.assert_lacks("offline");
}

#[test]
fn only_a_possible_primary_is_blamed() {
    let cib = |n1: &str, n2: &str| {
        let services = format!("node 3: n3 attributes db-data-status=DISCONNECT\n{POSTGRES}");
        let cib = running(&services, &[("n1", n1), ("n2", n2), ("n3", "standby=on")]);
        text(&cib, &["status"])
    };
    let (stale, latest) = ("sbd db db-data-status=DISCONNECT", "db-data-status=LATEST");

    let status = cib(stale, &format!("{latest} standby=on"));
    status.assert_has("is down: n2 is in standby, and the replica of db on n1");

    // The node with the latest data runs, or has failed, so the absent one is not the cause.
    let status = cib(stale, &format!("{latest} db"));
    status.assert_has("it has recorded DISCONNECT on n1, LATEST on n2");
    status.assert_has("check the replication");
    let status = cib(stale, &format!("{latest} db!"));
    status.assert_lacks("is down: n3");
}

#[test]
fn status_names_offline_node_and_outdated_data() {
    let status = text(&fenced_by_drbd("n2"), &["status"]);
    status.assert_has("n2 is offline, and the data of drbd on n1 is outdated");
    status.assert_has("must stay until a resync removes it");
    status.assert_has("on n2, run");

    // The handler has outdated the node that is offline.
    let status = text(&fenced_by_drbd("n1"), &["status"]);
    status.assert_lacks("on n1 is outdated");
}

#[test]
fn constraint_against_promotion_is_a_sentence() {
    let constraint = "location never main role=Promoted -inf: n1";
    let cib = cluster(&format!("{DRBD}{constraint}"), "drbd master-drbd=10000", "");
    let status = text(&without_n2(&cib, "down"), &["status"]);
    status.assert_has("on n1, the constraint never does not allow it");
}

#[test]
fn shared_reason_names_the_service_above() {
    let more = "primitive jobs Dummy\ncolocation jobs-with-front inf: jobs front\n\
        primitive addr Dummy\nprimitive proxy Dummy\ngroup front addr proxy meta target-role=Stopped";
    let stdout = run(&serving(more, ""), &["status"]).stdout;
    let rows = stdout.lines().filter(|line| line.contains("  stopped  "));
    let rows: Vec<_> = rows.collect();
    let starts = ["addr ", "proxy ", "jobs "];
    assert_eq!(rows.len(), starts.len(), "{stdout}");
    for (row, start) in rows.iter().zip(starts) {
        assert!(row.starts_with(start), "{stdout}");
    }
    assert!(rows[1].ends_with("for the same reason as addr"), "{stdout}");
}

#[test]
fn drill_begins_with_the_outage_and_its_cause() {
    let services = format!("{HANA}primitive ip Dummy\ncolocation with inf: ip all:Promoted");
    let first_line = |replica| {
        let cib = running(
            &services,
            &[("n1", &format!("ip {PRIMARY}")), ("n2", replica)],
        );
        let stdout = run(&cib, &["drill"]).stdout;
        stdout.lines().next().unwrap_or_default().to_owned()
    };

    let line = first_line(BEHIND);
    line.assert_starts("Fire drill of the cluster: an outage of ip and hana in ");
    line.assert_ends(" events, because the replica on n2 is not in sync (SFAIL)");
    let line = first_line(IN_SYNC);
    line.assert_lacks("an outage");
    line.assert_lacks("sync");
}

#[test]
fn broken_fencing_is_explained_in_words() {
    let device = "primitive virt stonith:external/libvirt params hostlist=n1,n2 \
        hypervisor_uri=qemu+ssh://root@kvm1/system reset_method=reboot\nfencing_topology virt";
    let cib = serving(device, "virt");
    let summary = cib_rules::find("reset-method-reboot").unwrap().summary;
    for command in ["status", "drill", "fencing"] {
        let output = text(&cib, &[command]).to_lowercase().replace('`', "");
        let reason = summary.to_lowercase().replace('`', "");
        output.assert_has(&format!("because {reason}"));
        output.assert_lacks("of reset-method-reboot");
    }
}
