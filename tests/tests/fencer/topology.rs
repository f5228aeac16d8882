//! The level that the fencer tries first, its devices, and the actions that they receive.

use cib_model::{Cluster, SourceFile, parse};
use cib_tests::cluster::OneNodeCluster;
use cib_tests::xml::{CibXml, level};

use super::{INSTALLED_VERSION, device, wait_for_devices};

const NODES: [&str; 9] = [
    "node-a", "n1", "n2", "n3", "pat1", "PAT2", "att1", "att2", "plain",
];

/// The target, index and devices of each level. `d1` to `d4` can fence every node, and `d5` cannot fence any.
const LEVELS: [(&str, u8, &str); 11] = [
    (r#"target="n1""#, 1, "d1"),
    // The last level with the same index wins.
    (r#"target="n1""#, 1, "d2"),
    (r#"target="n2""#, 1, "d5"),
    (r#"target="n2""#, 2, "nosuch"),
    (r#"target="n2""#, 3, "d3,d5"),
    (r#"target="n2""#, 5, "d4,d1"),
    (r#"target="N3""#, 2, "d4"),
    (r#"target="n3""#, 1, "d3"),
    // Patterns are case-sensitive, but names are not.
    (r#"target-pattern="^(pat|n3)""#, 1, "d2"),
    (r#"target-attribute="rack" target-value="1""#, 9, "d3"),
    (r#"target-attribute="rack" target-value="x""#, 9, "d1"),
];

fn document() -> String {
    let nodes = NODES.iter().enumerate().map(|(number, name)| {
        let rack = match *name {
            "att1" => r#"<instance_attributes id="i1"><nvpair id="i1-r" name="rack" value="1"/></instance_attributes>"#,
            "att2" => r#"<instance_attributes id="i2"><nvpair id="i2-r" name="rack" value="X"/></instance_attributes>"#,
            _ => "",
        };
        let id = number + 1;
        format!(r#"<node id="{id}" uname="{name}">{rack}</node>"#)
    });
    let nodes: String = nodes.collect();
    let levels = LEVELS
        .iter()
        .enumerate()
        .map(|(number, (target, index, devices))| {
            level(&format!("l{number}"), target, *index, devices)
        });
    let levels: String = levels.collect();
    let all = NODES.join(" ");
    let devices = (1..=5).map(|number| {
        let hosts = if number == 5 { "nobody" } else { &all };
        device(&format!("d{number}"), "null", "", &[("hostlist", hosts)])
    });
    let devices: String = devices.collect();
    CibXml::default()
        .options(&[("startup-fencing", "false")])
        .section("nodes", nodes)
        .resources(devices)
        .section("fencing-topology", levels)
        .to_string()
}

/// Returns each successful action on a node with its device, from the logs. Ignores the `on` that follows the two
/// actions of a level with two devices.
fn successful_actions(node: &str, logs: &str) -> Vec<(String, String)> {
    let end = format!(" targeting {node} using ");
    let actions = logs.lines().filter_map(|line| {
        let (before, after) = line.split_once(&end)?;
        let (device, result) = after.split_once(' ')?;
        let action = before.split('\'').nth(1)?;
        let succeeded = result.starts_with("returned 0") && action != "on";
        succeeded.then(|| (action.to_owned(), device.to_owned()))
    });
    actions.collect()
}

#[test]
#[ignore = "live: needs a cluster"]
fn fencer_uses_first_working_level() {
    let text = document();
    let Some(live) = OneNodeCluster::require("levels of fencing", Some(&text)) else {
        return;
    };
    wait_for_devices(&live, 5);
    let source = SourceFile::new("cib", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
    for node in cluster.nodes().unwrap().iter().skip(1) {
        let ran = live.run("stonith_admin", &["--reboot", &node.name], "");
        assert_eq!(ran.unwrap().code, 0, "{}", node.name);
        let theirs = successful_actions(&node.name, &live.logs().unwrap());
        let fencing = cluster.fencing_of(node);
        let mut steps = fencing.steps.iter();
        let step = steps.find(|step| step.works() == Some(true)).unwrap();
        let devices = step.devices.iter();
        let ours: Vec<_> = devices
            .map(|device| (device.action.clone().unwrap(), device.name.to_owned()))
            .collect();
        if step.level.is_some() {
            // The log also has the actions of earlier levels that failed partway.
            assert!(theirs.ends_with(&ours), "{}: {theirs:?}", node.name);
        } else {
            let [theirs] = &theirs[..] else {
                unreachable!("{}: {theirs:?}", node.name)
            };
            assert!(ours.contains(theirs), "{}: {theirs:?}", node.name);
        }
    }
}
