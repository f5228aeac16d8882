//! Assumptions about the real tools that this project relies on.
//!
//! Tested with Pacemaker 2.1.5 from Debian 12. A failure here means that the tools have changed, not this code.

use std::time::Duration;

use cib_tests::cib_file::CibFile;
use cib_tests::cluster::{NODE, OneNodeCluster};
use cib_tests::run::RunOutput;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};

/// The exit code for "Update was older than existing configuration".
const UPDATE_TOO_OLD: i32 = 103;

const TWO_TARGETS: &str = r#"
<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
  <crm_config/><nodes/>
  <resources><primitive id="fence-a-b" class="stonith" type="external/libvirt">
    <instance_attributes id="fence-a-b-params">
      <nvpair id="fence-a-b-hostlist" name="hostlist" value="a:ct1,b:ct2"/>
      <nvpair id="fence-a-b-hypervisor_uri" name="hypervisor_uri" value="test:///default"/>
    </instance_attributes>
  </primitive></resources>
  <constraints/>
</configuration><status/></cib>"#;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Version {
    admin_epoch: u32,
    epoch: u32,
    num_updates: u32,
}

impl Version {
    fn from_cib(cib: &str) -> Self {
        let number = |name| {
            let (_, rest) = cib.split_once(&format!(" {name}=\"")).unwrap();
            rest.split_once('"').unwrap().0.parse().unwrap()
        };
        Self {
            admin_epoch: number("admin_epoch"),
            epoch: number("epoch"),
            num_updates: number("num_updates"),
        }
    }

    fn plus_num_updates(self, updates: u32) -> Self {
        let num_updates = self.num_updates + updates;
        Self {
            num_updates,
            ..self
        }
    }
}

/// Returns a complete CIB with this version, an empty status, and one property that identifies it.
fn document(version: Version, mark: &str) -> String {
    format!(
        r#"<cib validate-with="pacemaker-3.0" admin_epoch="{}" epoch="{}" num_updates="{}"><configuration>
  <crm_config><cluster_property_set id="cib-bootstrap-options">
    <nvpair id="mark" name="mark" value="{mark}"/>
    <nvpair id="dc-deadtime" name="dc-deadtime" value="1s"/>
    <nvpair id="stonith-enabled" name="stonith-enabled" value="false"/>
  </cluster_property_set></crm_config>
  <nodes/><resources/><constraints/>
</configuration><status/></cib>"#,
        version.admin_epoch, version.epoch, version.num_updates
    )
}

/// Returns a property that simulates a concurrent change by another user.
fn property(name: &str) -> String {
    format!(
        r#"<crm_config><cluster_property_set id="somebody">
  <nvpair id="somebody-{name}" name="{name}" value="x"/></cluster_property_set></crm_config>"#
    )
}

fn has_mark(cib: &str, mark: &str) -> bool {
    cib.contains(&format!(r#"name="mark" value="{mark}""#))
}

fn replace_live(cluster: &OneNodeCluster, document: String) -> RunOutput {
    cluster
        .run("cibadmin", &["--replace", "--xml-pipe"], document)
        .unwrap()
}

/// Waits until the controller has added its node back to the configuration and the status, and is idle.
fn wait_until_idle(cluster: &OneNodeCluster) {
    let node = format!(r#"<node id="1" uname="{NODE}""#);
    cluster
        .wait_until("at rest, node known", Duration::from_secs(600), |it| {
            let cib = it.cib()?;
            Ok(it.is_idle()? && cib.contains(&node) && cib.contains("<node_state "))
        })
        .unwrap();
}

/// Makes the cluster update only its status section.
fn update_status(cluster: &OneNodeCluster, attribute: &str) {
    let before = Version::from_cib(&cluster.cib().unwrap());
    let set = ["--name", attribute, "--update", "1", "--lifetime", "reboot"];
    let ran = cluster
        .run("crm_attribute", &[&set[..], &["--node", NODE]].concat(), "")
        .unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    cluster
        .wait_until("the status has moved", Duration::from_secs(300), |it| {
            Ok(Version::from_cib(&it.cib()?) != before)
        })
        .unwrap();
    let after = Version::from_cib(&cluster.cib().unwrap());
    assert_eq!(
        (after.admin_epoch, after.epoch),
        (before.admin_epoch, before.epoch)
    );
    assert!(after.num_updates > before.num_updates);
}

#[test]
#[ignore = "offline: needs cibadmin, crm_verify, Pacemaker's schemas and xmllint"]
fn empty_cib_is_valid_with_version_0_1_0() {
    if !require(
        "cibadmin --empty",
        &[
            Tool::Cibadmin,
            Tool::CrmVerify,
            Tool::Xmllint,
            Tool::Schemas,
        ],
    ) {
        return;
    }
    let empty = CibFile::empty().unwrap().text().unwrap();
    let version = Version {
        admin_epoch: 0,
        epoch: 1,
        num_updates: 0,
    };
    assert_eq!(Version::from_cib(&empty), version);
    for part in [
        "<crm_config/>",
        "<nodes/>",
        "<resources/>",
        "<constraints/>",
        "<status/>",
    ] {
        empty.assert_has(part);
    }
    let ran = tools::relax_ng(empty.as_str(), "pacemaker-3.9").unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    // The CIB is valid but has errors: fencing is enabled by default, and there is no device.
    let ran = tools::crm_verify(empty).unwrap();
    assert_eq!(ran.code, 78, "{ran:?}");
    ran.assert_stderr_has("no STONITH resources");
}

#[test]
#[ignore = "offline: needs cibadmin, crm_diff, crm_simulate and crm_verify"]
fn every_offline_tool_reads_the_same_cib() {
    if !require(
        "the offline tools",
        &[
            Tool::Cibadmin,
            Tool::CrmVerify,
            Tool::CrmSimulate,
            Tool::CrmDiff,
        ],
    ) {
        return;
    }
    let file = CibFile::with(TWO_TARGETS.as_bytes()).unwrap();
    assert_eq!(file.cibadmin(&["--query"], "").unwrap().code, 0);
    assert_eq!(tools::crm_verify(TWO_TARGETS).unwrap().code, 0);
    let simulated = tools::crm_simulate(TWO_TARGETS, &["--quorum", "1", "--node-up", "a"]).unwrap();
    simulated.assert_stdout_has("fence-a-b");
    let (old, new) = (TWO_TARGETS, TWO_TARGETS.replace("ct2", "ct3"));
    let same = tools::crm_diff(old.as_bytes(), old.as_bytes()).unwrap();
    assert_eq!(same.code, 0);
    let patch = tools::crm_diff(old.as_bytes(), new.as_bytes()).unwrap();
    assert_eq!(patch.code, 1);
    patch.assert_stdout_has("ct3");
}

#[test]
#[ignore = "offline: needs crm_verify"]
fn crm_verify_distinguishes_valid_invalid_and_unreadable() {
    if !require("crm_verify", &[Tool::CrmVerify]) {
        return;
    }
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib.xml");
    let bad = TWO_TARGETS
        .replace("hostlist=\"", "x=\"")
        .replace("<constraints/>", "<x/>");
    for (cib, code) in [(TWO_TARGETS, 0), (&bad, 78), ("no XML", 1)] {
        std::fs::write(&path, cib).unwrap();
        assert_eq!(tools::crm_verify(cib).unwrap().code, code, "{cib}");
        assert_eq!(tools::crm_verify_file(&path).unwrap().code, code, "{cib}");
    }
}

#[test]
#[ignore = "offline: needs Pacemaker's schemas and xmllint"]
fn xmllint_exit_codes_are_as_documented() {
    if !require("xmllint", &[Tool::Xmllint, Tool::Schemas]) {
        return;
    }
    let judge = |cib: &str, schema| tools::relax_ng(cib, schema).unwrap().code;
    assert_eq!(judge(TWO_TARGETS, "pacemaker-3.0"), 0);
    assert_eq!(judge("<cib/>", "pacemaker-3.0"), 3);
    assert_eq!(judge("<cib", "pacemaker-3.0"), 1);
    assert_eq!(judge(TWO_TARGETS, "pacemaker-0.0"), 5);
    assert!(tools::schema_file("pacemaker-3.9").exists());
}

#[test]
#[ignore = "offline: needs stonith"]
fn external_libvirt_lists_the_names_in_its_hostlist() {
    if !require("stonith -t external/libvirt -l", &[Tool::Stonith]) {
        return;
    }
    let params = [
        ("hostlist", "a:ct1,b:ct2"),
        ("hypervisor_uri", "test:///default"),
    ];
    let ran = tools::stonith("external/libvirt", &params, &["-l"]).unwrap();
    assert_eq!((ran.code, ran.stdout.as_str()), (0, "a\nb\n"), "{ran:?}");
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn offline_replace_accepts_same_epoch_with_later_update() {
    if !require("cibadmin --replace on a file", &[Tool::Cibadmin]) {
        return;
    }
    let base = Version {
        admin_epoch: 2,
        epoch: 7,
        num_updates: 30,
    };
    let file = CibFile::with(document(base, "base").as_bytes()).unwrap();
    let ours = document(base.plus_num_updates(10_000), "ours");
    assert_eq!(file.replace(ours).unwrap().code, 0);
    let text = file.text().unwrap();
    assert!(has_mark(&text, "ours"));
    // The replacement counts as a configuration change.
    let next = Version {
        epoch: 8,
        num_updates: 0,
        ..base
    };
    assert_eq!(Version::from_cib(&text), next);
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn offline_replace_fails_after_concurrent_change() {
    if !require("cibadmin --replace on a changed file", &[Tool::Cibadmin]) {
        return;
    }
    let file = CibFile::empty().unwrap();
    let base = Version::from_cib(&file.text().unwrap());
    let changed = file
        .cibadmin(&["--modify", "--xml-pipe"], property("theirs"))
        .unwrap();
    assert_eq!(changed.code, 0, "{changed:?}");
    assert_eq!(
        Version::from_cib(&file.text().unwrap()).epoch,
        base.epoch + 1
    );
    let refused = file
        .replace(document(base.plus_num_updates(10_000), "ours"))
        .unwrap();
    assert_eq!(refused.code, UPDATE_TOO_OLD, "{refused:?}");
    let text = file.text().unwrap();
    assert!(text.contains("theirs") && !has_mark(&text, "ours"));
}

#[test]
#[ignore = "live: needs a cluster"]
fn live_replace_checks_the_version() {
    let Some(cluster) = OneNodeCluster::require("cibadmin --replace on a live cluster", None)
    else {
        return;
    };
    let base = Version::from_cib(&cluster.cib().unwrap());

    // The status changes constantly, so the exact version of the base is already outdated.
    update_status(&cluster, "first");
    let refused = replace_live(&cluster, document(base, "exact"));
    assert_eq!(refused.code, UPDATE_TOO_OLD, "{refused:?}");

    // With a margin for status updates, the same document is accepted.
    let accepted = replace_live(&cluster, document(base.plus_num_updates(10_000), "ours"));
    assert_eq!(accepted.code, 0, "{accepted:?}");
    wait_until_idle(&cluster);
    let text = cluster.cib().unwrap();
    assert!(has_mark(&text, "ours"));

    // It is still rejected after a concurrent configuration change.
    let base = Version::from_cib(&text);
    let changed = cluster
        .run("cibadmin", &["--modify", "--xml-pipe"], property("theirs"))
        .unwrap();
    assert_eq!(changed.code, 0, "{changed:?}");
    let refused = replace_live(&cluster, document(base.plus_num_updates(10_000), "late"));
    assert_eq!(refused.code, UPDATE_TOO_OLD, "{refused:?}");
    let text = cluster.cib().unwrap();
    assert!(text.contains("theirs") && !has_mark(&text, "late"));
}

#[test]
#[ignore = "live: needs a cluster"]
fn live_fencer_lists_devices_for_target() {
    let seed = Some(TWO_TARGETS);
    let Some(cluster) = OneNodeCluster::require("stonith_admin --list on a live node", seed) else {
        return;
    };
    let list = |target| {
        let ran = cluster
            .run("stonith_admin", &["--list", target], "")
            .unwrap();
        ran.stdout.contains("fence-a-b")
    };
    assert_eq!(["a", "b", "c"].map(list), [true, true, false]);
}

/// Fails if the tools and the schemas come from different releases.
#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn release_has_its_own_schemas() {
    if !require("the release in use", &[Tool::CrmSimulate, Tool::Cibadmin]) {
        return;
    }
    let release = cib_tests::pacemaker_version().parse().unwrap();
    for schema in cib_model::facts::schemas() {
        let name = schema.validate_with;
        assert_eq!(
            tools::schema_file(name).exists(),
            schema.release <= release,
            "{name}"
        );
    }
    let newest = cib_model::facts::newest_schema(release).unwrap();
    CibFile::empty()
        .unwrap()
        .text()
        .unwrap()
        .assert_has(newest.validate_with);
}
