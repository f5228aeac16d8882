//! Checks that the nodes that may run a fence device in the model match the scheduler's scores.
//!
//! Each node's fencer uses that node's scores (`usable_devices_match_fencer` in `fencer/executors.rs`), computed from
//! location constraints alone. Colocations are therefore not tested here.

use std::collections::BTreeMap;

use cib_model::cluster::FenceDevice;
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_tests::corpus;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use cib_tests::xml::CibXml;

/// The Pacemaker release in Debian 12.
const INSTALLED_VERSION: Version = Version::new(2, 1, 5);

const NODES: &str = r#"
<node id="1" uname="A"><instance_attributes id="a">
  <nvpair id="a-site" name="site" value="paris"/><nvpair id="a-rack" name="rack" value="9"/>
  <nvpair id="a-standby" name="standby" value="on"/>
</instance_attributes></node>
<node id="2" uname="B"><instance_attributes id="b">
  <nvpair id="b-site" name="site" value="rome"/><nvpair id="b-rack" name="rack" value="10"/>
  <nvpair id="b-maintenance" name="maintenance" value="true"/>
</instance_attributes></node>"#;

const RESOURCES: &str = r#"
<template id="T" class="stonith" type="external/libvirt"/>
<primitive id="F" template="T"/>
<group id="G"><primitive id="H" class="stonith" type="external/libvirt"/></group>
<clone id="C"><primitive id="K" class="stonith" type="external/libvirt"/></clone>"#;

/// Constraints for a symmetric cluster, in which resources may run anywhere by default.
const SYMMETRIC: [&str; 56] = [
    "",
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="site" operation="lt" value="q"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc="F" node="a" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="-1"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="5"/><rsc_location id="m" rsc="F" node="A" score="-9"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="INFINITY"/><rsc_location id="m" rsc="F" node="A" score="-INFINITY"/>"#,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="eq" value="A"/></rule></rsc_location>"##,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="ne" value="A"/></rule></rsc_location>"##,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY" boolean-op="or"><expression id="e" attribute="#uname" operation="eq" value="A"/><expression id="e2" attribute="#uname" operation="eq" value="B"/></rule></rsc_location>"##,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="eq" value="A"/><expression id="e2" attribute="#uname" operation="eq" value="B"/></rule></rsc_location>"##,
    r#"<rsc_location id="l" rsc-pattern="^F" node="B" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc-pattern="!X" node="B" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" node="A" score="-INFINITY"><resource_set id="s"><resource_ref id="F"/></resource_set></rsc_location>"#,
    r#"<rsc_location id="l" rsc="T" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc-pattern="^T$" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc-pattern="!^F" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc-pattern="^H$" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc-pattern="^G$" node="A" score="-INFINITY"/>"#,
    r##"<rsc_location id="l" rsc="F"><rule id="r" role="Promoted" score="-INFINITY"><expression id="e" attribute="#uname" operation="eq" value="A"/></rule></rsc_location>"##,
    r#"<rsc_location id="l" rsc="G" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" node="A" score="-INFINITY"><resource_set id="s" role="Promoted"><resource_ref id="F"/></resource_set></rsc_location>"#,
    r#"<rsc_location id="l" rsc-pattern="^[[:upper:]]$" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="site" operation="eq" value="PARIS"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="site" operation="ne" value="paris"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="site" operation="defined"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="rack" operation="lt" value="10"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="rack" operation="gte" value="9"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="rack" operation="eq" value="09" type="number"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="rack" operation="eq" value="09"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="rack" operation="gt" value="9" type="integer"/></rule></rsc_location>"#,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="#kind" operation="eq" value="cluster"/></rule></rsc_location>"##,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="#kind" operation="eq" value="remote"/></rule></rsc_location>"##,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-7"><expression id="e" attribute="#uname" operation="ne" value="a"/></rule></rsc_location>"##,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="eq" value="A"/><rule id="r2" boolean-op="or"><expression id="e2" attribute="site" operation="eq" value="rome"/><expression id="e3" attribute="rack" operation="eq" value="9"/></rule></rule></rsc_location>"##,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY" role="Unpromoted"><expression id="e" attribute="#uname" operation="eq" value="A"/></rule></rsc_location>"##,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY" role="Stopped"><expression id="e" attribute="#uname" operation="eq" value="A"/></rule></rsc_location>"##,
    r#"<rsc_location id="l" rsc="F" node="A" score="-INFINITY" role="Promoted"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="-INFINITY" role="Stopped"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="-INFINITY" role="Started"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="0" resource-discovery="exclusive"/>"#,
    r#"<rsc_location id="l" rsc="F" node="gone" score="0" resource-discovery="exclusive"/>"#,
    r#"<rsc_location id="l" rsc="G" node="A" score="5" resource-discovery="exclusive"/><rsc_location id="m" rsc="H" node="B" score="5"/>"#,
    r#"<rsc_location id="l" rsc="F" resource-discovery="exclusive"><rule id="r" score="0"><expression id="e" attribute="site" operation="eq" value="rome"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F" resource-discovery="exclusive"><rule id="r" score="0"><expression id="e" attribute="site" operation="eq" value="oslo"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="0" resource-discovery="never"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="-3"/><rsc_location id="m" rsc="F" node="A" score="2"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="-3"/><rsc_location id="m" rsc="F" node="A" score="3"/>"#,
    r#"<rsc_location id="l" rsc="tagged" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc="C" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc="K" node="A" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc-pattern="^C" node="B" score="-1"/>"#,
    r#"<rsc_location id="l" rsc-pattern="^(F|X)$" node="B" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" rsc-pattern="[FG]" node="B" score="-INFINITY"/><rsc_location id="m" rsc="F" node="B" score="INFINITY"/>"#,
    r#"<rsc_location id="l" rsc="F" node="gone" score="-INFINITY"/>"#,
    r#"<rsc_location id="l" node="A" score="-INFINITY"><resource_set id="s"><resource_ref id="F"/><resource_ref id="H"/></resource_set><resource_set id="s2"><resource_ref id="K"/></resource_set></rsc_location>"#,
];

/// Constraints for an opt-in cluster, in which resources may run only where a constraint allows it.
const ASYMMETRIC: [&str; 13] = [
    "",
    r#"<rsc_location id="l" rsc="F" node="A" score="0"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="5"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="-5"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="5"/><rsc_location id="m" rsc="F" node="A" score="-9"/>"#,
    r#"<rsc_location id="l" rsc="F" node="A" score="-5"/><rsc_location id="m" rsc="F" node="A" score="9"/>"#,
    r#"<rsc_location id="l" rsc="G" node="A" score="5"/>"#,
    r#"<rsc_location id="l" rsc="H" node="A" score="5"/>"#,
    r#"<rsc_location id="l" rsc="C" node="A" score="5"/>"#,
    r#"<rsc_location id="l" rsc="T" node="B" score="1"/>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="100"><expression id="e" attribute="site" operation="eq" value="rome"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-100"><expression id="e" attribute="site" operation="defined"/></rule></rsc_location>"#,
    r#"<rsc_location id="l" rsc-pattern="." node="B" score="0"/>"#,
];

/// Constraints on `F` that depend on information that is not in the CIB.
const UNDECIDED: [&str; 4] = [
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><date_expression id="e" operation="gt" start="2001-01-01"/></rule></rsc_location>"#,
    r##"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="#cluster-name" operation="eq" value="x"/></rule></rsc_location>"##,
    r#"<rsc_ticket id="l" rsc="F" ticket="t"/>"#,
    r#"<rsc_location id="l" rsc="F"><rule id="r" score="-INFINITY"><expression id="e" attribute="site" operation="eq" value="a" value-source="param"/></rule></rsc_location>"#,
];

fn cib(constraints: &str, symmetric: bool) -> String {
    CibXml::default()
        .options(&[("symmetric-cluster", &symmetric.to_string())])
        .section("nodes", NODES)
        .resources(RESOURCES)
        .constraints(constraints)
        .section("tags", r#"<tag id="tagged"><obj_ref id="F"/></tag>"#)
        .to_string()
}

/// Whether each resource may run on each node, before colocations are applied.
type Scores = BTreeMap<(String, String), bool>;

fn scores(text: &str) -> Scores {
    let arguments = ["-sR"];
    let ran = tools::crm_simulate(text, &arguments).unwrap();
    let mut allowed = Scores::new();
    for line in ran.stdout.lines() {
        let Some((before, score)) = line.rsplit_once(": ") else {
            continue;
        };
        let Some((before, node)) = before.split_once(" allocation score on ") else {
            continue;
        };
        let resource = before.rsplit(' ').next().unwrap();
        let key = (resource.to_owned(), node.to_owned());
        allowed.entry(key).or_insert(!score.trim().starts_with('-'));
    }
    allowed
}

/// Removes the status section, which the fencer ignores.
fn without_status(text: &str) -> String {
    let start = text.find("<status").unwrap_or(text.len());
    let end = text.rfind("</cib>").unwrap();
    format!("{}<status/>{}", &text[..start.min(end)], &text[end..])
}

/// Returns whether the scheduler allows a device on a node. Clone instances have a numbered id.
fn scheduler_allows(scores: &Scores, device: &FenceDevice<'_>, node: &str) -> bool {
    let names = [device.id().to_owned(), format!("{}:0", device.id())];
    let any = names
        .iter()
        .find_map(|name| scores.get(&(name.clone(), node.to_owned())));
    // The scheduler prints no score for nodes that the resource can never use.
    any.copied().unwrap_or(false)
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn allowed_device_nodes_match_scheduler() {
    if !require("where devices may run", &[Tool::CrmSimulate]) {
        return;
    }
    let symmetric = SYMMETRIC.into_iter().map(|constraints| (constraints, true));
    let asymmetric = ASYMMETRIC
        .into_iter()
        .map(|constraints| (constraints, false));
    for (constraints, symmetric) in symmetric.chain(asymmetric) {
        let text = cib(constraints, symmetric);
        let scores = scores(&without_status(&text));
        let source = SourceFile::new("cib", text);
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
        for device in cluster.fence_devices() {
            let ours: Vec<_> = cluster.runners(device).collect();
            assert_eq!(ours.len(), 2);
            for (node, may) in ours {
                let case = format!(
                    "{constraints} {symmetric}: {} on {}",
                    device.id(),
                    node.name
                );
                let theirs = scheduler_allows(&scores, device, &node.name);
                assert_eq!(may, Some(theirs), "{case}");
            }
        }
    }
}

#[test]
fn missing_information_leaves_placement_undecided() {
    for constraints in UNDECIDED {
        let source = SourceFile::new("cib", cib(constraints, true));
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
        let device = cluster.fence_devices().first().unwrap();
        let (node, may) = cluster.runners(device).next().unwrap();
        assert_eq!(may, None, "{constraints}: {} on {}", device.id(), node.name);
    }
}

#[test]
#[expect(
    clippy::print_stdout,
    reason = "--nocapture shows how much was decided"
)]
#[ignore = "corpus: needs crm_simulate and the corpus"]
fn allowed_device_nodes_match_scheduler_on_corpus() {
    let what = "where devices of real configurations may run";
    if !require(what, &[Tool::CrmSimulate]) {
        return;
    }
    let Some(files) = corpus::files(what).unwrap() else {
        return;
    };
    let (mut same, mut undecided, mut stopped) = (0, 0, 0);
    let mut different = Vec::new();
    for file in files {
        let Ok(text) = String::from_utf8(file.bytes) else {
            continue;
        };
        let name = file
            .path
            .file_name()
            .unwrap()
            .to_string_lossy()
            .into_owned();
        let source = SourceFile::new("cib", text.clone());
        let Ok(parsed) = parse(&source) else { continue };
        let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
        let members = cluster.members().unwrap_or_default();
        if cluster.fence_devices().is_empty() || members.is_empty() {
            continue;
        }
        let scores = scores(&without_status(&text));
        for device in cluster.fence_devices() {
            if cluster.is_stopped(&device.resource).is_some() {
                stopped += 1;
                continue;
            }
            for (node, may) in cluster.runners(device) {
                match (may, scheduler_allows(&scores, device, &node.name)) {
                    (None, _) => undecided += 1,
                    (Some(ours), theirs) if ours == theirs => same += 1,
                    (Some(ours), theirs) => different.push(format!(
                        "{name}: {} on {}: {ours}, not {theirs}",
                        device.id(),
                        node.name
                    )),
                }
            }
        }
    }
    println!("{same} the same, {undecided} undecided, {stopped} stopped devices left out");
    assert!(different.is_empty(), "{}", different.join("\n"));
    assert!(same > 100);
}
