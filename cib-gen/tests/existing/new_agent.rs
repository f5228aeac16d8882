//! A change of agent on a release whose fencer can lose the result of a monitor.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::Spec;

use crate::bases::{
    MONITOR, ON, URI, cib, device, forced, history, merge_into, nodes, online, option, parsed_spec,
    with_status,
};

fn with_agent(agent: &str) -> Spec {
    parsed_spec(&format!(
        "agent = '{agent}'\n[[hypervisor]]\nuri = '{URI}?keyfile=/k'\nguests = ['a', 'b']"
    ))
}

/// Builds a stopped cluster of this release, with these resources.
fn cluster(release: &str, resources: &str) -> String {
    let options = ON.to_owned() + &option("build", "dc-version", release);
    cib([&options, &nodes(&["a", "b"]), resources, ""])
}

fn generated(release: &str, agent: &str) -> String {
    let base = cluster(release, "");
    merge_into(&with_agent(agent), &base).unwrap().document
}

/// Lets a device run on `b`.
fn running(base: &str, device: &str) -> String {
    let started = history("start", 0).replace("\"web", &format!("\"{device}"));
    with_status(base, &(online(0, "a", "") + &online(1, "b", &started)))
}

fn own_device(operations: &str) -> String {
    let own = device(
        "st",
        &[("hostlist", "a"), ("hypervisor_uri", URI)],
        operations,
    );
    running(&cluster("2.1.5", &own), "st")
}

/// Returns the help of the note about the agent's metadata.
fn help(agent: &str, base: &str) -> Option<String> {
    let mut notes = forced(&with_agent(agent), base)
        .unwrap()
        .notes()
        .into_iter();
    notes.find(|note| note.text.contains("metadata"))?.help
}

#[test]
fn replacing_monitored_devices_points_to_the_recipe() {
    let generated = running(&generated("2.1.5", "external/libvirt"), "fence-a");
    let recipe = include_str!("../../../docs/cib-gen/guests.md");
    for base in [generated, own_device(MONITOR)] {
        let help = help("fence_virsh", &base).unwrap();
        let commands: Vec<_> = help.split('`').skip(1).step_by(2).collect();
        assert_eq!(commands.len(), 3, "{help}");
        assert!(commands.iter().all(|command| recipe.contains(command)));
    }
}

#[test]
fn no_note_if_no_monitor_can_be_lost() {
    let libvirt = |release| generated(release, "external/libvirt");
    let virsh = running(&generated("2.1.5", "fence_virsh"), "fence-a");
    for (agent, base) in [
        ("fence_virsh", running(&libvirt("2.1.8"), "fence-a")),
        ("fence_virsh", libvirt("2.1.5")),
        ("fence_virsh", own_device("")),
        ("fence_virsh", virsh.clone()),
        // A library provides the metadata of cluster-glue's agents.
        ("external/libvirt", virsh),
    ] {
        assert_eq!(help(agent, &base), None, "{agent}: {base}");
    }
}
