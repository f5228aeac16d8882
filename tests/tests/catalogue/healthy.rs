//! Clusters built from vendor guides get only correct and useful findings, and any single mistake added to them is
//! found.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use cib_lint::{Config, Linter, Safety, Severity};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::lint::ReportOnly as _;

/// The expected warnings and errors: the file, the rule, and why the finding is correct.
const EXPECTED_FINDINGS: [(&str, &str, &str); 9] = [
    ("apache-apc", "fence-race", RACE),
    ("clusters-from-scratch", "fence-race", RACE),
    ("gfs2", "fence-race", RACE),
    ("libvirt-guests", "fence-race", RACE),
    ("sbd-crm-init", "fence-race", RACE),
    (
        "clusters-from-scratch",
        "fence-board-shared",
        "the guide has one BMC for two nodes, and one board switches one machine",
    ),
    (
        "hana-gcp",
        "meta-attribute-without-effect",
        "pcs 0.10 and later put what follows `promotable meta` on the primitive, where `notify` does nothing",
    ),
    (
        "nfs-drbd",
        "resource-without-monitor",
        "crmsh 4.4 adds no operations, and the guide writes them for one resource only",
    ),
    (
        "postgresql-pgsql",
        "failure-ignored",
        "the address stays on the old node when its stop fails, and is started on the other",
    ),
];

const RACE: &str = "two nodes without a delay can switch each other off";

/// Typical mistakes: the file, the original text, its replacement, and the rule that must find it.
const MISTAKES: [(&str, &str, &str, &str); 14] = [
    (
        "sbd-crm-init",
        r#"name="have-watchdog" value="true""#,
        r#"name="have-watchdog" value="false""#,
        "sbd-not-running",
    ),
    (
        "sbd-diskless",
        r#"name="have-watchdog" value="true""#,
        r#"name="have-watchdog" value="false""#,
        "watchdog-timeout-without-watchdog",
    ),
    (
        "apache-apc",
        "alder:1;birch:2",
        "alder:1;brich:2",
        "node-without-fencing",
    ),
    (
        "nfs-lvm",
        r#"name="monitor" interval="60s" id="fence-alder"#,
        r#"name="monitor" interval="60s" enabled="false" id="fence-alder"#,
        "fence-device-without-monitor",
    ),
    (
        "postgresql-paf",
        r#"name="promotable" value="true""#,
        r#"name="promotable" value="false""#,
        "monitor-role-never-held",
    ),
    (
        "one-node",
        r#"<node id="1" uname="alder"/>"#,
        r#"<node id="1" uname="alder"/><node id="2" uname="birch"/>"#,
        "no-quorum-ignored-without-fencing",
    ),
    (
        "one-node",
        r#"<node id="1" uname="alder"/>"#,
        r#"<node id="1" uname="alder"/><node id="2" uname="birch"/>"#,
        "fencing-disabled",
    ),
    (
        "gfs2",
        r#"value="freeze""#,
        r#"value="stop""#,
        "no-quorum-not-frozen-with-dlm",
    ),
    (
        "iscsi-drbd",
        r#"name="notify" value="true""#,
        r#"name="notify" value="false""#,
        "clone-without-notify",
    ),
    (
        "ascs-ers-suse",
        r#"name="stonith-enabled" value="true""#,
        r#"name="stonith-enabled" value="false""#,
        "fencing-disabled",
    ),
    (
        "hana-azure-rhel",
        r#"type="fence_azure_arm""#,
        r#"type="fence_azure_amr""#,
        "agent-misspelt",
    ),
    (
        "remote-node",
        r#"name="pcmk_host_list" value="remote1""#,
        r#"name="pcmk_host_list" value="remote2""#,
        "node-without-fencing",
    ),
    (
        "galera",
        r#"name="promotable" value="true""#,
        r#"name="promotable" value="ture""#,
        "meta-attribute-value-invalid",
    ),
    (
        "hana-suse-sbd",
        r#"name="SID" value="HA1""#,
        r#"name="SIDD" value="HA1""#,
        "parameter-unknown",
    ),
];

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/healthy")
}

/// Returns the rules that report a warning or an error for a configuration.
fn warnings(name: &str, text: String) -> BTreeSet<&'static str> {
    let report = Linter::new(Config::default()).report_only(&[SourceFile::new(name, text)]);
    let findings = report.findings();
    let grave = findings.filter(|it| it.severity >= Severity::Warning);
    grave.map(|it| it.rule.id).collect()
}

#[test]
fn guide_clusters_have_only_expected_findings() {
    let files = fs::read_dir(folder()).unwrap().map(|it| it.unwrap().path());
    let files = files.filter(|path| path.extension().is_some_and(|it| it == "xml"));
    let mut count = 0;
    let mut wrong = Vec::new();
    for path in files {
        let name = path.file_stem().unwrap().to_str().unwrap();
        let found = warnings(name, fs::read_to_string(&path).unwrap());
        let right = EXPECTED_FINDINGS.iter().filter(|(file, ..)| *file == name);
        let right: BTreeSet<_> = right.map(|(_, rule, _)| *rule).collect();
        if found != right {
            wrong.push(format!("{name}: {found:?} instead of {right:?}"));
        }
        count += 1;
    }
    assert!(count >= 45);
    assert_eq!(wrong, Vec::<String>::new());
}

#[test]
fn finds_mistake_added_to_guide_cluster() {
    let mut missed = Vec::new();
    for (name, written, mistaken, rule) in MISTAKES {
        let text = fs::read_to_string(folder().join(format!("{name}.xml"))).unwrap();
        assert!(text.contains(written), "{name} has no {written}");
        let found = warnings(name, text.replacen(written, mistaken, 1));
        let is_new = !EXPECTED_FINDINGS
            .iter()
            .any(|(file, known, _)| (*file, *known) == (name, rule));
        if !found.contains(rule) || !is_new {
            missed.push(format!("{name}: {rule} is not among {found:?}"));
        }
    }
    assert_eq!(missed, Vec::<String>::new());
}

#[test]
fn fix_moves_clone_options_from_primitive_to_clone() {
    let text = fs::read_to_string(folder().join("hana-gcp.xml")).unwrap();
    let source = SourceFile::new("cib.xml", text);
    let fixed = Linter::new(Config::default())
        .fix_in_cluster(&source, [], Safety::Unsafe)
        .unwrap();
    let parsed = parse(&fixed.source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let clone = cluster.resource("SAPHana_HA1_00-clone").unwrap();
    let sets = clone.meta_attributes();
    for (name, value) in [
        ("notify", "true"),
        ("clone-max", "2"),
        ("interleave", "true"),
    ] {
        let pair = sets.iter().find_map(|set| set.pair(name)).unwrap();
        assert_eq!(pair.value.as_ref().unwrap().as_str(), value);
    }
    let primitive = cluster.resource("SAPHana_HA1_00").unwrap();
    assert!(primitive.meta_attributes().is_empty());
}
