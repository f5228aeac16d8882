//! Compares the model's view of fencing with the fencer of a live cluster.

mod actions;
mod changes;
mod containers;
mod executors;
mod levels;
mod plugs;
mod rules;
mod slow_agent;
mod targets;
mod topology;

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use cib_model::Version;
use cib_tests::cluster::OneNodeCluster;
use cib_tests::skip;
use cib_tests::xml::CibXml;

/// The Pacemaker release in Debian 12.
const INSTALLED_VERSION: Version = Version::new(2, 1, 5);

fn cib(resources: &str) -> String {
    CibXml::default().resources(resources).to_string()
}

/// Returns the XML of a fence device.
fn device(id: &str, agent: &str, meta: &str, parameters: &[(&str, &str)]) -> String {
    let pairs = parameters.iter().enumerate().map(|(at, (name, value))| {
        let value = escaped(value);
        format!(r#"<nvpair id="{id}-{at}" name="{name}" value="{value}"/>"#)
    });
    let pairs: String = pairs.collect();
    format!(
        r#"<primitive id="{id}" class="stonith" type="{agent}">{meta}<instance_attributes id="{id}-p">{pairs}</instance_attributes></primitive>"#
    )
}

fn meta(id: &str, name: &str, value: &str) -> String {
    format!(
        r#"<meta_attributes id="{id}-m"><nvpair id="{id}-m1" name="{name}" value="{value}"/></meta_attributes>"#
    )
}

/// Escapes a value so that an XML parser returns it unchanged.
fn escaped(value: &str) -> String {
    let replaced = value.replace('&', "&amp;").replace('"', "&quot;");
    replaced.replace('\n', "&#10;").replace('\t', "&#9;")
}

/// Starts a cluster with the resources of `document` and with `script` in place of the agent. Waits until `devices`
/// devices are registered.
fn start_with_mock_agent(
    what: &str,
    agent: &str,
    script: &str,
    document: &str,
    devices: usize,
) -> Option<OneNodeCluster> {
    let live = OneNodeCluster::require(what, None)?;
    if !live.is_isolated() {
        // The bind mount would hide the host's real agent.
        skip::announce(what, "a node in namespaces of its own");
        return None;
    }
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("agent");
    fs::write(&file, script).unwrap();
    fs::set_permissions(&file, fs::Permissions::from_mode(0o755)).unwrap();
    let agent = format!("/usr/sbin/{agent}");
    let laid = live.run("mount", &["--bind", &file.to_string_lossy(), &agent], "");
    assert_eq!(laid.unwrap().code, 0);
    let start = document.find("<resources>").unwrap();
    let end = document.find("<constraints").unwrap();
    let replace = ["--replace", "--scope", "resources", "--xml-pipe"];
    let ran = live.run("cibadmin", &replace, &document[start..end]);
    assert_eq!(ran.as_ref().unwrap().code, 0, "{ran:?}");
    wait_for_devices(&live, devices);
    Some(live)
}

/// Waits until the fencer has registered `count` devices.
fn wait_for_devices(live: &OneNodeCluster, count: usize) {
    let limit = Duration::from_secs(600);
    live.wait_until("all devices are registered", limit, |live| {
        let ran = live.run("stonith_admin", &["--list-registered"], "")?;
        Ok(devices_in(&ran.stdout).len() == count)
    })
    .unwrap();
}

/// Returns the devices that the fencer would use for a target.
fn devices_for_target(live: &OneNodeCluster, name: &str) -> BTreeSet<String> {
    let ran = live.run("stonith_admin", &["--list", name], "").unwrap();
    devices_in(&ran.stdout)
}

/// Extracts the device ids from `stonith_admin` output. In these tests, each is `d` followed by a number.
fn devices_in(text: &str) -> BTreeSet<String> {
    let is_device = |line: &&str| {
        let number = line.strip_prefix('d');
        number.is_some_and(|number| number.parse::<usize>().is_ok())
    };
    let lines = text.lines().map(str::trim).filter(is_device);
    lines.map(str::to_owned).collect()
}
