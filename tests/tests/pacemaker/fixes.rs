//! Checks that agents and the scheduler cannot notice a safe fix, and that a fix works as a patch for a running
//! cluster.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use cib_lint::{Config, Linter, Safety};
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_rules::ALL;
use cib_tests::cases;
use cib_tests::cib_file::CibFile;
use cib_tests::run::{Invocation, SEARCH_PATH};
use cib_tests::skip::{announce, assert_ignored, require};
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};
use cib_tests::xml::{CibXml, nvpairs};
use tempfile::TempDir;

const AGENT: &str = "/usr/lib/stonith/plugins/external/libvirt";

/// Creates a folder with a mock `virsh` that only records its arguments.
fn mock_virsh_folder() -> TempDir {
    let folder = TempDir::new().unwrap();
    for (name, script) in [
        ("virsh", "#!/bin/sh\necho \"$@\" >> \"$RECORD\"\n"),
        ("ha_log.sh", "#!/bin/sh\n"),
        // The agent waits between stop and start.
        ("sleep", "#!/bin/sh\n"),
    ] {
        let path = folder.path().join(name);
        fs::write(&path, script).unwrap();
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }
    folder
}

/// Returns the `virsh` commands that the agent runs to fence each test node with each device in a text.
fn virsh_commands(text: &SourceFile, folder: &Path) -> Vec<String> {
    let parsed = parse(text).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let mut commands_run = Vec::new();
    for device in cluster.fence_devices() {
        for node in ["node1", "node2", "x"] {
            let record = folder.join("record");
            fs::write(&record, "").unwrap();
            let mut agent = Invocation::new(AGENT)
                .args(["reset", node])
                .env("PATH", format!("{}:{SEARCH_PATH}", folder.display()))
                .env("RECORD", &record);
            for name in [
                "hostlist",
                "hypervisor_uri",
                "reset_method",
                "reboot_method",
            ] {
                if let Some(setting) = device.parameter(name) {
                    agent = agent.env(name, setting.value.as_str());
                }
            }
            let ran = agent.run().unwrap();
            let commands = fs::read_to_string(&record).unwrap();
            commands_run.push(format!("{} {node}: {} {commands}", device.id(), ran.code));
        }
    }
    commands_run
}

#[test]
#[ignore = "offline: needs cluster-glue"]
fn safe_fix_does_not_change_agent_behavior() {
    assert_ignored();
    if !Path::new(AGENT).exists() {
        return announce(
            "what external/libvirt does before and after fixes",
            "cluster-glue",
        );
    }
    let folder = mock_virsh_folder();
    let mut count = 0;
    for rule in ALL {
        for example in cases::bad(rule) {
            let text = example.xml.replace(['«', '»'], "");
            let source = SourceFile::new("example.xml", text);
            let mut config = Config::default();
            config.rules = vec![rule];
            config.pacemaker = example.pacemaker;
            // A playbook or a guide is never fixed.
            let Ok(fixed) = Linter::new(config).fix_in_cluster(&source, [], Safety::Safe) else {
                continue;
            };
            if fixed.applied.is_empty() || !source.text().contains("external/libvirt") {
                continue;
            }
            count += 1;
            let before = virsh_commands(&source, folder.path());
            assert!(
                before.iter().any(|line| line.contains("destroy")),
                "{before:?}"
            );
            assert_eq!(
                virsh_commands(&fixed.source, folder.path()),
                before,
                "{}: {}",
                rule.id,
                example.title
            );
        }
    }
    assert!(count >= 3, "{count}");
}

/// `docs/cib-lint/fixes.md` warns that a fixed copy cannot replace the CIB once the status has changed. A patch still applies.
#[test]
#[ignore = "offline: needs cibadmin and crm_diff"]
fn fix_applies_as_patch_to_changed_cluster() {
    if !require("fixes as patches", &[Tool::CrmDiff, Tool::Cibadmin]) {
        return;
    }
    let document = |updates: u32, hosts: &str, role: &str| {
        format!(
            r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="{updates}"><configuration>
  <crm_config/><nodes/>
  <resources><primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="p"><nvpair id="h" name="hostlist" value="{hosts}"/></instance_attributes>
    <meta_attributes id="m"><nvpair id="m-1" name="target-role" value="{role}"/></meta_attributes>
  </primitive></resources><constraints/>
</configuration><status/></cib>"#
        )
    };
    let before = document(30, "node1 node1", "Started");
    let source = SourceFile::new("cib.xml", &*before);
    let fixed = Linter::new(Config::default())
        .fix_in_cluster(&source, [], Safety::Safe)
        .unwrap();
    let cluster = CibFile::with(document(31, "node1 node1", "Stopped").as_bytes()).unwrap();
    let replaced = cluster.replace(fixed.source.text()).unwrap();
    assert_eq!(replaced.code, 103, "{replaced:?}");
    let folder = TempDir::new().unwrap();
    let path = |name: &str, text: &str| {
        let path = folder.path().join(name);
        fs::write(&path, text).unwrap();
        path
    };
    let difference = Invocation::new("crm_diff")
        .arg("--original")
        .arg(path("cib.xml", &before))
        .arg("--new")
        .arg(path("fixed.xml", fixed.source.text()))
        .arg("--no-version")
        .run()
        .unwrap();
    let patched = cluster
        .cibadmin(&["--patch", "--xml-pipe"], difference.stdout)
        .unwrap();
    assert_eq!(patched.code, 0, "{patched:?}");
    let after = cluster.text().unwrap();
    after.assert_has("value=\"node1\"");
    after.assert_has("Stopped");
}

/// Returns a two-node CIB with these resources and constraints.
fn two_node_cib(resources: &str, constraints: &str) -> String {
    CibXml::with_nodes(&["node1", "node2"])
        .attribute("crm_feature_set", "3.16.1")
        .without_fencing()
        .resources(resources)
        .constraints(constraints)
        .online()
        .to_string()
}

/// Returns the scheduler's output and its transition graph, which includes all agent parameters.
fn scheduler_decision(text: &str) -> (String, String) {
    let folder = TempDir::new().unwrap();
    let graph = folder.path().join("graph");
    let ran = tools::crm_simulate(text, &["-G", graph.to_str().unwrap()]).unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    (ran.stdout, fs::read_to_string(graph).unwrap())
}

/// For each of these documents, a safe fix once changed the scheduler's decision.
#[test]
#[ignore = "offline: needs crm_simulate"]
fn safe_fix_does_not_change_scheduler_decision() {
    if !require("safe fixes against the scheduler", &[Tool::CrmSimulate]) {
        return;
    }
    let dummy = |content: &str| {
        format!(
            r#"<primitive id="a" class="ocf" provider="pacemaker" type="Dummy">{content}</primitive>"#
        )
    };
    let meta = |pairs: &str| {
        dummy(&format!(
            r#"<meta_attributes id="m">{pairs}</meta_attributes>"#
        ))
    };
    let start = |pairs: &str| {
        dummy(&format!(
            r#"<operations><op id="o" name="start" interval="0"><meta_attributes id="om">{pairs}</meta_attributes></op></operations>"#
        ))
    };
    let stateful = r#"<primitive id="s" class="ocf" provider="pacemaker" type="Stateful"/>"#;
    let rules = r##"<rule id="r1" score="100"><expression id="r1e" attribute="#uname" operation="eq" value="node1"/></rule><rule id="r2" score="1000"><expression id="r2e" attribute="#uname" operation="eq" value="node2"/></rule>"##;
    let documents = [
        (
            "two values in an operation",
            two_node_cib(
                &start(
                    r#"<nvpair id="t1" name="timeout" value="11s"/><nvpair id="t2" name="timeout" value="22s"/>"#,
                ),
                "",
            ),
        ),
        (
            "the word for no value, behind",
            two_node_cib(
                &meta(
                    r##"<nvpair id="t1" name="target-role" value="Stopped"/><nvpair id="t2" name="target-role" value="#DEFAULT"/>"##,
                ),
                "",
            ),
        ),
        (
            "the word for no value, before",
            two_node_cib(
                &meta(
                    r##"<nvpair id="t1" name="target-role" value="#DEFAULT"/><nvpair id="t2" name="target-role" value="Stopped"/>"##,
                ),
                "",
            ),
        ),
        (
            "a lifetime of two rules",
            two_node_cib(
                &dummy(""),
                &format!(
                    r#"<rsc_location id="l" rsc="a">{rules}<lifetime><rule id="lr" score="0"><date_expression id="d" operation="lt" end="2000-01-01"/></rule></lifetime></rsc_location>"#
                ),
            ),
        ),
        (
            "two rules",
            two_node_cib(
                &dummy(""),
                &format!(r#"<rsc_location id="l" rsc="a">{rules}</rsc_location>"#),
            ),
        ),
        (
            "a set that two clones use",
            two_node_cib(
                &format!(
                    r#"<master id="m"><meta_attributes id="both"><nvpair id="n" name="notify" value="false"/></meta_attributes>{stateful}</master><clone id="c"><meta_attributes id-ref="both"/>{}</clone>"#,
                    stateful.replace("\"s\"", "\"t\"")
                ),
                "",
            ),
        ),
        (
            "the old name in the stronger set, the new one in the weaker",
            two_node_cib(
                &format!(
                    r#"<clone id="c"><meta_attributes id="m1" score="2"><nvpair id="n1" name="promotable" value="true"/><nvpair id="n2" name="master-max" value="2"/></meta_attributes><meta_attributes id="m2" score="1"><nvpair id="n3" name="promoted-max" value="1"/></meta_attributes>{stateful}</clone>"#
                ),
                r##"<rsc_location id="l" rsc="c"><rule id="lr" role="Promoted" score="100"><expression id="le" attribute="#uname" operation="defined"/></rule></rsc_location>"##,
            ),
        ),
    ];
    for (what, text) in documents {
        let mut config = Config::default();
        config.target = Some(Version::new(3, 0, 0));
        let source = SourceFile::new("cib.xml", &*text);
        let fixed = Linter::new(config)
            .fix_in_cluster(&source, [], Safety::Safe)
            .unwrap();
        assert_eq!(
            scheduler_decision(fixed.source.text()),
            scheduler_decision(&text),
            "{what}: {:?}",
            fixed.applied
        );
    }
}

/// Returns a clone without meta-attributes, whose primitive has these.
fn clone_with_misplaced_meta(agent: &str, metas: &[(&str, &str)]) -> SourceFile {
    let pairs = nvpairs("p", metas);
    let text = format!(
        r#"<resources><clone id="c"><primitive id="p" class="ocf" {agent}><meta_attributes id="p-meta">{pairs}</meta_attributes></primitive></clone></resources>"#
    );
    SourceFile::new("cib.xml", text)
}

#[test]
fn unmovable_meta_attribute_does_not_block_others() {
    let ping = r#"provider="pacemaker" type="ping""#;
    let drbd = r#"provider="linbit" type="drbd""#;
    let unknown = r#"provider="example" type="database""#;
    for (agent, metas, stay) in [
        (
            ping,
            &[("notify", "true"), ("clone-max", "2")][..],
            &["notify"][..],
        ),
        (
            ping,
            &[
                ("clone-max", "2"),
                ("promotable", "true"),
                ("interleave", "true"),
            ],
            &["promotable"],
        ),
        (
            ping,
            &[("clone-node-max", "2"), ("clone-max", "2")],
            &["clone-node-max"],
        ),
        (
            ping,
            &[("promoted-max", "1"), ("clone-max", "2")],
            &["promoted-max"],
        ),
        (drbd, &[("notify", "true"), ("clone-max", "2")], &[]),
        (
            unknown,
            &[
                ("clone-node-max", "2"),
                ("notify", "true"),
                ("promoted-max", "1"),
                ("globally-unique", "true"),
                ("promotable", "true"),
            ],
            &[],
        ),
    ] {
        let source = clone_with_misplaced_meta(agent, metas);
        let fixed = Linter::default()
            .fix_in_cluster(&source, [], Safety::Unsafe)
            .unwrap();
        let parsed = parse(&fixed.source).unwrap();
        let on = |id: &str| {
            let held = parsed.cib.scoped_metas();
            let held = held.into_iter().filter(|meta| meta.held.holder.id() == id);
            held.map(|meta| meta.setting.name).collect::<Vec<_>>()
        };
        assert_eq!(on("p"), stay, "{}", fixed.source.text());
        assert_eq!(
            on("c").len(),
            metas.len() - stay.len(),
            "{}",
            fixed.source.text()
        );
    }
}
