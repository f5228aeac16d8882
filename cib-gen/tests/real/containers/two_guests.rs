//! Tests two containers on one hypervisor end to end, from the specification to the fenced node's return.

use cib_tests::cluster::{Containers, Site};

use super::page::Section;
use super::user::{
    apply_spec, assert_lint_passes, assert_unchanged, boot_identity, crash, crm_mon_lists, shell,
    started_devices, wait_for, wait_for_all,
};

const NODES: [&str; 2] = ["web", "web-2"];

/// The number of splits that the protected node must survive.
const SPLITS: usize = 5;

pub(crate) fn cluster(what: &str) -> Option<Containers> {
    Containers::require_site(what, Site::new(&[&NODES]))
}

/// Splits the cluster, and asserts that the first node survives and the second is restarted.
fn split(cluster: &Containers, devices: usize) {
    let before = NODES.map(|node| boot_identity(cluster, node).unwrap());
    cluster.split().unwrap();
    wait_for(cluster, "a container has another life", |cluster| {
        let now = NODES.map(|node| boot_identity(cluster, node));
        now.iter().all(Option::is_some) && now != before.clone().map(Some)
    });
    let now = NODES.map(|node| boot_identity(cluster, node).unwrap());
    assert_eq!(now[0], before[0], "the wrong node was fenced");
    assert_ne!(now[1], before[1]);
    cluster.join().unwrap();
    wait_for_all(cluster, NODES[0], devices);
    assert_eq!(boot_identity(cluster, NODES[0]), Some(before[0].clone()));
}

/// The main job: `cib-gen --live | cibadmin --replace`, `cib-lint --live`, and a crashed node that is really fenced.
#[test]
#[ignore = "main-job: needs a cluster of containers"]
fn generated_devices_pass_lint_and_fence_a_node() {
    let cluster = cluster("the main job").expect("the main job is never skipped");
    apply_spec(
        &cluster,
        NODES[0],
        &Section("One device for each guest").spec(),
    );
    assert_lint_passes(&cluster, NODES[0]);
    crash(&cluster, NODES[1], NODES[0], 2);
}

#[test]
#[ignore = "live: needs a cluster"]
fn per_guest_devices_fence_two_containers() {
    let Some(cluster) = cluster("the setup of the article on a live cluster") else {
        return;
    };
    let page = Section("One device for each guest");
    apply_spec(&cluster, NODES[0], &page.spec());
    let opposite = [["fence-web", NODES[1]], ["fence-web-2", NODES[0]]];
    assert_eq!(started_devices(&cluster, NODES[0]), opposite);
    page.assert_shows(1, &crm_mon_lists(&cluster, NODES[0]));
    assert_lint_passes(&cluster, NODES[0]);
    crash(&cluster, NODES[1], NODES[0], 2);
    crash(&cluster, NODES[0], NODES[1], 2);
    for _ in 0..SPLITS {
        split(&cluster, 2);
    }
    assert_unchanged(&cluster, NODES[0], &page.spec());
}

#[test]
#[ignore = "live: needs a cluster"]
fn shared_device_fences_two_containers() {
    let Some(cluster) = cluster("one device for all guests of a hypervisor on a live cluster")
    else {
        return;
    };
    let page = Section("One device for each hypervisor");
    apply_spec(&cluster, NODES[0], &page.spec());
    page.assert_shows(1, &crm_mon_lists(&cluster, NODES[0]));
    crash(&cluster, NODES[1], NODES[0], 1);
    crash(&cluster, NODES[0], NODES[1], 1);
    for _ in 0..SPLITS {
        split(&cluster, 1);
    }
    assert_unchanged(&cluster, NODES[0], &page.spec());
}

/// An opt-in cluster whose resources are stopped by default, with a kdump level by pattern.
const RESTRICTIONS: &str = r#"<configuration>
<crm_config><cluster_property_set id="own"><nvpair id="own-1" name="symmetric-cluster" value="false"/></cluster_property_set></crm_config>
<resources><primitive id="kdump" class="stonith" type="fence_kdump"/></resources>
<fencing-topology><fencing-level id="all" target-pattern="^mon-" index="1" devices="kdump"/></fencing-topology>
<rsc_defaults><meta_attributes id="held"><nvpair id="held-1" name="target-role" value="Stopped"/></meta_attributes></rsc_defaults>
</configuration>"#;

#[test]
#[ignore = "live: needs a cluster"]
fn devices_fence_in_restrictive_cluster() {
    let Some(cluster) = cluster("an opt-in cluster with a level by pattern, live") else {
        return;
    };
    let ran = shell(
        &cluster,
        NODES[0],
        "cibadmin --modify --xml-pipe",
        RESTRICTIONS,
    );
    assert_eq!(ran.code, 0, "{ran:?}");
    apply_spec(
        &cluster,
        NODES[0],
        &Section("One device for each guest").spec(),
    );
    crash(&cluster, NODES[1], NODES[0], 2);
}
