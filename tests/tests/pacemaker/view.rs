//! Compares the `Cluster` model with the real Pacemaker.

use cib_model::{Cluster, SourceFile, Version, parse};
use cib_tests::run::Invocation;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use cib_tests::xml::{CibXml, PrimitiveXml};

/// The Pacemaker release in Debian 12.
const INSTALLED_VERSION: Version = Version::new(2, 1, 5);

fn cib(crm_config: &str, nodes: &str, resources: &str, constraints: &str) -> String {
    CibXml::default()
        .section("crm_config", crm_config)
        .section("nodes", nodes)
        .resources(resources)
        .constraints(constraints)
        .to_string()
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn parameter_resolution_matches_pacemaker() {
    if !require("the values of parameters", &[Tool::CrmSimulate]) {
        return;
    }
    let text = cib(
        "",
        "",
        r##"
<template id="T" class="ocf" provider="pacemaker" type="Dummy">
  <instance_attributes id="t"><nvpair id="t1" name="fake" value="template"/><nvpair id="t2" name="op_sleep" value="7"/></instance_attributes>
  <instance_attributes id="u" score="10"><nvpair id="u1" name="state" value="template"/></instance_attributes>
</template>
<primitive id="own-wins" template="T">
  <instance_attributes id="a"><nvpair id="a1" name="fake" value="own"/><nvpair id="a2" name="fake" value="second pair"/></instance_attributes>
</primitive>
<primitive id="last-set-wins" class="ocf" provider="pacemaker" type="Dummy">
  <instance_attributes id="b"><nvpair id="b1" name="fake" value="first set"/></instance_attributes>
  <instance_attributes id="c"><nvpair id="c1" name="fake" value="second set"/></instance_attributes>
</primitive>
<primitive id="score-wins" class="ocf" provider="pacemaker" type="Dummy">
  <instance_attributes id="d" score="5"><nvpair id="d1" name="fake" value="high"/></instance_attributes>
  <instance_attributes id="e"><nvpair id="e1" name="fake" value="low"/></instance_attributes>
</primitive>
<primitive id="references" class="ocf" provider="pacemaker" type="Dummy">
  <instance_attributes id-ref="a"/>
</primitive>
<clone id="outer">
  <instance_attributes id="g"><nvpair id="g1" name="fake" value="clone"/><nvpair id="g2" name="state" value="clone"/></instance_attributes>
  <group id="inner">
    <instance_attributes id="h"><nvpair id="h1" name="state" value="group"/><nvpair id="h2" name="op_sleep" value="5"/></instance_attributes>
    <primitive id="inherits" class="ocf" provider="pacemaker" type="Dummy">
      <instance_attributes id="i"><nvpair id="i1" name="op_sleep" value="#default"/></instance_attributes>
    </primitive>
  </group>
</clone>
<primitive id="renames" class="ocf" provider="pacemaker" type="Dummy">
  <instance_attributes id="f"><nvpair id-ref="a1" name="state"/><nvpair id-ref="d1"/></instance_attributes>
</primitive>"##,
        "",
    );
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), &text).unwrap();
    let source = SourceFile::new("cib", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
    for primitive in cluster.primitives() {
        for name in ["fake", "state", "op_sleep"] {
            let ran = Invocation::new("crm_resource")
                .args(["--resource", primitive.id(), "--get-parameter", name])
                .env("CIB_file", file.path())
                .run()
                .unwrap();
            let found = ran.code == 0 && !ran.stderr.contains("not found");
            let theirs = found.then(|| ran.stdout.trim().to_owned());
            let ours = primitive
                .parameter(name)
                .map(|setting| setting.value.as_str().to_owned());
            assert_eq!(ours, theirs, "{} {name}: {}", primitive.id(), ran.stderr);
        }
    }
}

#[test]
#[ignore = "offline: needs crm_verify"]
fn option_resolution_matches_pacemaker() {
    if !require("the values of cluster options", &[Tool::CrmVerify]) {
        return;
    }
    let set = |id: &str, score: &str, value: &str| {
        format!(
            r#"<cluster_property_set id="{id}" score="{score}"><nvpair id="{id}-1" name="stonith-enabled" value="{value}"/></cluster_property_set>"#
        )
    };
    let bootstrap = |value| set("cib-bootstrap-options", "0", value);
    let cases = [
        String::new(),
        bootstrap("false"),
        bootstrap("OFF"),
        bootstrap("n"),
        bootstrap("flase"),
        bootstrap(""),
        set("a", "5", "true") + &bootstrap("false"),
        bootstrap("true") + &set("a", "5", "false"),
        set("a", "5", "true") + &set("b", "9", "false"),
        set("a", "9", "true") + &set("b", "5", "false"),
        set("a", "0", "true") + &set("b", "0", "false"),
        set("a", "0", "false") + &set("b", "0", "true"),
        r#"<cluster_property_set id="a"><nvpair id="a1" name="fencing-enabled" value="false"/></cluster_property_set>"#
            .to_owned(),
    ];
    for options in cases {
        let text = cib(&options, "", "", "");
        let ran = tools::crm_verify(text.as_str()).unwrap();
        let enabled = ran
            .stderr
            .contains("no STONITH resources have been defined");
        let source = SourceFile::new("cib", text);
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
        assert_eq!(
            cluster.fencing_enabled(),
            Some(enabled),
            "{options}: {}",
            ran.stderr
        );
    }
}

/// POSIX interprets these patterns differently from our regex engine, so the model must leave the result undecided.
#[test]
fn non_posix_patterns_leave_placement_undecided() {
    for pattern in [r"^\d", "(?i)^f", r"[\d]", r"\bF"] {
        let constraint =
            format!(r#"<rsc_location id="l" rsc-pattern="{pattern}" node="A" score="-INFINITY"/>"#);
        let nodes = r#"<node id="1" uname="A"/><node id="2" uname="B"/>"#;
        let resources = r#"<primitive id="F" class="stonith" type="external/libvirt"/>"#;
        let source = SourceFile::new("cib", cib("", nodes, resources, &constraint));
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(INSTALLED_VERSION));
        let placement = cluster.placement(
            &cluster.fence_devices()[0].resource,
            cluster.node("A").unwrap(),
        );
        assert_eq!(placement.is_allowed(), None, "{pattern}");
    }
}

/// Returns a CIB with a storage fence device and one resource, each with an optional meta-attribute.
fn storage_fencing_cib(device_meta: &str, resource_meta: &str) -> String {
    let primitive = |id, agent, meta: &str| match meta.split_once('=') {
        Some(pair) => PrimitiveXml::new(id, agent).meta(&[pair]),
        None => PrimitiveXml::new(id, agent),
    };
    CibXml::with_nodes(&["A", "B"])
        .options(&[("stonith-enabled", "true")])
        .resources(primitive("F", "stonith:fence_scsi", device_meta))
        .resources(primitive("R", "ocf:pacemaker:Dummy", resource_meta))
        .to_string()
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn unfencing_matches_scheduler() {
    if !require("unfencing with crm_simulate", &[Tool::CrmSimulate]) {
        return;
    }
    for (device, resource) in [
        ("", ""),
        ("provides=unfencing", ""),
        ("provides=Unfencing", ""),
        ("provides=fencing", ""),
        ("requires=unfencing", ""),
        ("", "requires=unfencing"),
        ("", "requires=fencing"),
        ("", "provides=unfencing"),
    ] {
        let text = storage_fencing_cib(device, resource);
        let options = ["-S", "--quorum", "1", "--node-up", "A", "--node-up", "B"];
        let ran = tools::crm_simulate(text.clone(), &options).unwrap();
        let theirs = ran.stdout.contains("Fence (on)");
        let source = SourceFile::new("cib", text);
        let parsed = parse(&source).unwrap();
        let ours = Cluster::new(&parsed, Some(INSTALLED_VERSION)).unfences_nodes();
        assert_eq!(ours, theirs, "{device:?} {resource:?}: {}", ran.stdout);
    }
}
