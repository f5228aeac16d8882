//! Runs the examples of the fence device rules on a live fencer.

use std::collections::BTreeSet;
use std::time::Duration;

use super::cib;
use cib_rules::{Example, find};
use cib_tests::cases;
use cib_tests::cluster::OneNodeCluster;

const TIMEOUT: Duration = Duration::from_secs(600);

/// Returns the bad examples of a rule that consist only of resources.
fn examples(rule: &str) -> impl Iterator<Item = &'static Example> {
    let rule = find(rule).unwrap();
    cases::bad(rule)
        .iter()
        .filter(|example| example.xml.starts_with("<resources>"))
}

/// Returns the primitives of an example, with the id prefix `f` replaced by `id`.
///
/// If Pacemaker's own parameters define the targets, the fencer does not need the agent. A missing agent then fails
/// immediately, whereas `fence_xvm` would wait for a host.
fn device(example: &Example, id: &str) -> String {
    let xml = example.xml.replace(['«', '»'], "");
    let xml = xml.trim().strip_prefix("<resources>").unwrap();
    let xml = xml.strip_suffix("</resources>").unwrap();
    xml.replace("id=\"f", &format!("id=\"{id}"))
        .replace("fence_xvm", "fence_absent")
}

/// Returns the devices that can fence a node, according to the fencer.
fn devices_for_target(live: &OneNodeCluster, node: &str) -> BTreeSet<String> {
    let ran = live.run("stonith_admin", &["--list", node], "").unwrap();
    ran.stdout
        .lines()
        .map(|line| line.trim().to_owned())
        .filter(|line| line.starts_with("dev"))
        .collect()
}

/// Starts a cluster with these devices, and waits until all are registered.
fn start_with_devices(what: &str, devices: &[String]) -> Option<OneNodeCluster> {
    let live = OneNodeCluster::require(what, Some(&cib(&devices.concat())))?;
    let plural = if devices.len() == 1 { "" } else { "s" };
    let registered = format!("{} fence device{plural} found", devices.len());
    live.wait_until("all devices are registered", TIMEOUT, |live| {
        let ran = live.run("stonith_admin", &["--list-registered"], "")?;
        Ok(ran.stdout.contains(&registered) || ran.stderr.contains(&registered))
    })
    .unwrap();
    Some(live)
}

#[test]
#[ignore = "live: needs a cluster"]
fn device_reported_as_useless_has_no_targets() {
    let rules = [
        "host-check-invalid",
        "host-check-without-list",
        "host-check-unanswered",
    ];
    let examples = rules.into_iter().flat_map(examples).enumerate();
    let devices: Vec<_> = examples
        .map(|(at, example)| device(example, &format!("dev{at}")))
        .collect();
    let Some(live) = start_with_devices("devices that fence nobody", &devices) else {
        return;
    };
    for node in ["node1", "node2", "vm1", "stranger"] {
        assert_eq!(devices_for_target(&live, node), BTreeSet::new(), "{node}");
    }
}

#[test]
#[ignore = "live: needs a cluster"]
fn malformed_list_omits_a_node() {
    let rules = ["fence-parameter-quoted", "host-map-malformed"];
    let examples = rules.into_iter().flat_map(examples);
    let named_by_pacemaker = examples
        .filter(|example| example.xml.contains("pcmk_host_") && !example.xml.contains("hostlist"));
    let devices: Vec<_> = named_by_pacemaker
        .enumerate()
        .map(|(at, example)| device(example, &format!("dev{at}")))
        .collect();
    let Some(live) = start_with_devices("lists with flaws", &devices) else {
        return;
    };
    let (first, second) = (
        devices_for_target(&live, "node1"),
        devices_for_target(&live, "node2"),
    );
    let both: Vec<_> = first.intersection(&second).collect();
    // Pacemaker 2.1.5 accepts an entry with nothing after the colon, and passes an empty plug to the agent.
    let empty_plug: Vec<_> = devices
        .iter()
        .filter(|device| device.contains(":\"/>"))
        .collect();
    assert_eq!(both.len(), empty_plug.len(), "{both:?}");
}

/// Uses an agent without `list` that answers `status` for any target, like a BMC.
#[test]
#[ignore = "live: needs a cluster"]
fn device_without_targets_accepts_any_node_via_status() {
    let device = r#"<primitive id="dev0" class="stonith" type="fence_dummy"/>"#;
    let Some(live) = start_with_devices("a device without targets", &[device.to_owned()]) else {
        return;
    };
    assert_eq!(
        devices_for_target(&live, "stranger"),
        BTreeSet::from(["dev0".into()])
    );
}

#[test]
#[ignore = "live: needs a cluster"]
fn host_check_none_accepts_any_node() {
    let rule = examples("host-list-unread");
    let everybody: Vec<_> = rule
        .filter(|example| example.xml.contains("value=\"«none»\""))
        .map(|example| device(example, "dev0"))
        .collect();
    let Some(live) = start_with_devices("a list that is not read", &everybody) else {
        return;
    };
    assert_eq!(
        devices_for_target(&live, "stranger"),
        BTreeSet::from(["dev0".into()])
    );
}

/// A `fence_watchdog` device with another id is not tested: it makes the 2.1.5 fencer abort repeatedly, so the cluster
/// never becomes idle.
#[test]
#[ignore = "live: needs a cluster"]
fn fencer_ignores_watchdog_device_with_other_agent() {
    let device = r#"<primitive id="watchdog" class="stonith" type="fence_absent"/>"#;
    let Some(live) = OneNodeCluster::require("watchdog devices", Some(&cib(device))) else {
        return;
    };
    live.wait_until("the device is refused", TIMEOUT, |live| {
        Ok(live.logs()?.contains("Ignoring watchdog fence device"))
    })
    .unwrap();
    let registered = live.run("stonith_admin", &["--list-registered"], "");
    registered.unwrap().assert_stdout_lacks("watchdog");
}
