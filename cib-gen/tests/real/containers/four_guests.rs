//! Tests four guests on two hypervisors: each is fenced through its own, and the cluster recovers from losing a
//! hypervisor.

use cib_tests::cluster::{Containers, Site};
use cib_tests::run::Invocation;
use cib_tests::text::Assertions as _;

use super::page::Section;
use super::user::{apply_spec, boot_identity, crash, crm_mon_lists, fence, wait_for, wait_for_all};

const NODES: [&str; 4] = ["a1", "a2", "b1", "b2"];

/// The number of devices: one per guest and one per hypervisor.
const DEVICES: usize = 6;

#[test]
#[ignore = "live: needs a cluster"]
fn four_guests_are_fenced_on_both_levels() {
    let what = "four guests on two hypervisors on a live cluster";
    let site = Site::new(&[&NODES[..2], &NODES[2..]]);
    let Some(cluster) = Containers::require_site(what, site) else {
        return;
    };
    let page = Section("A second level for each hypervisor");
    apply_spec(&cluster, "a1", &page.spec());
    page.assert_shows(1, &crm_mon_lists(&cluster, "a1"));
    crash(&cluster, "a2", "b1", DEVICES);
    crash(&cluster, "b1", "a1", DEVICES);
    fence(&cluster, "b1", "a1", DEVICES);
    fence(&cluster, "a2", "b2", DEVICES);
    assert_eq!(cluster.boards(), "", "the first level was enough");
    check_unresponsive_hypervisor(&cluster);
    check_powered_off_hypervisor(&cluster);
}

/// Crashes a guest while libvirtd is down, and asserts that the second level reboots the whole hypervisor.
fn check_unresponsive_hypervisor(cluster: &Containers) {
    let neighbour = boot_identity(cluster, "a2");
    kill(cluster.on_host("h1", "pkill"), "libvirtd");
    kill(cluster.on("a1", "pkill"), "corosync");
    wait_for(cluster, "the board of h1 is asked", |cluster| {
        cluster.boards().contains(" reboot h1 for a1\n")
    });
    wait_for(cluster, "h1 is up again, with both guests", |cluster| {
        let now = boot_identity(cluster, "a2");
        now.is_some() && now != neighbour && boot_identity(cluster, "a1").is_some()
    });
    wait_for_all(cluster, "b1", DEVICES);
    cluster.boards().assert_lacks("h2");
}

/// Cuts the power of a hypervisor, and asserts that the cluster fences it and recovers.
fn check_powered_off_hypervisor(cluster: &Containers) {
    let asked = cluster.boards().len();
    cluster.cut_power("h1").unwrap();
    wait_for(cluster, "the board of h1 is asked", |cluster| {
        cluster.boards().len() > asked
    });
    wait_for_all(cluster, "b1", DEVICES);
    cluster.boards().assert_lacks("h2");
}

fn kill(pkill: Invocation, program: &str) {
    let ran = pkill.args(["-KILL", "--exact", program]).run().unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
}
