//! Follows "Change the agent" while monitors end at the worst moment.
//!
//! Before Pacemaker 2.1.8, the fencer discards the `SIGCHLD` of a monitor that ends while it reads the metadata of an
//! agent (`sigchld_received` in `lib/services/services_linux.c`). Unless it starts another action, the device cannot stop.

use std::fs;

use cib_tests::text::Assertions as _;

use super::follow;
use super::lab::{FIRST, Lab, NEW};
use super::steps::Page;
use crate::containers::user::wait_for;

/// Puts `race.sh` in the place of both agents, on one node.
const WRAP_AGENTS: &str = "mkdir -p /run/race/real /run/race/held
    chmod +x race.sh
    for agent in fence_legacy fence_virsh; do
        cp /usr/sbin/$agent /run/race/real
        mount --bind race.sh /usr/sbin/$agent
    done";

/// Puts a generated device and one of the user on the third node, and lets the new devices start elsewhere: their start
/// would make the fencer notice the monitors.
const PLACE_DEVICES: &str = r#"for node in node1 node2; do
        cibadmin --create --scope constraints --xml-text "<rsc_location id='on-$node' rsc-pattern='^fence-' node='$node' score='50'/>"
    done
    for device in st-node1 fence-node2; do
        crm_resource --wait
        crm_resource --locate --resource $device | grep 'on: node3' || crm_resource --move --resource $device --node node3
        crm_resource --wait
        crm_resource --clear --resource $device
    done"#;

#[test]
#[ignore = "live: needs a cluster"]
fn change_of_agent_survives_overlooked_monitors() {
    let Some(lab) = Lab::start_three_nodes() else {
        return;
    };
    let page = Page::read(&lab.site);
    let guests = page
        .first_specification()
        .replace("\"node2\"", "\"node2\", \"node3\"");
    lab.set_up(&format!("monitor-interval = \"10s\"\n{guests}"));
    lab.move_service(NEW);
    lab.run(FIRST, PLACE_DEVICES);
    let script = format!("{}/race.sh", lab.site.folder());
    fs::write(script, include_str!("race.sh")).unwrap();
    lab.run(NEW, WRAP_AGENTS);

    let steps = page.steps("Change the agent");
    let (preparation, change) = steps.split_at(2);
    follow(&lab, preparation);
    lab.run(NEW, "touch /run/race/armed");
    wait_for(&lab.site.cluster, "both monitors are running", |_| {
        lab.run(NEW, "ls /run/race/held").lines().count() == 2
    });

    follow(&lab, change);
    lab.run(NEW, "test -e /run/race/forced");
    let failures = lab.run(FIRST, "crm_mon -1 --exclude all --include failures");
    failures.assert_lacks("Failed");
}
