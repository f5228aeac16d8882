//! Baselines belong to one cluster, compare values, and survive reworded messages.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::encodings::gzip;
use crate::place::{Place, Said};
use crate::sample::{healthy, tar, unfenced, with_other_nodes, zip};

/// Copies the configurations and the reports of version 0.1.0.
fn saved() -> Place {
    let place = Place::new(&[]);
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/baselines");
    for name in [
        "lab/cib.xml",
        "prod/cib.xml",
        "prod/corosync.conf",
        "cluster.crm",
        "one-cluster.json",
        "two-clusters.json",
        "crm.json",
    ] {
        place.write(name, fs::read(folder.join(name)).unwrap());
    }
    place
}

/// Replaces every message of a report, with the names in it.
fn reword(place: &Place, name: &str) {
    let mut report: Value = serde_json::from_str(&place.read(name)).unwrap();
    for finding in report["findings"].as_array_mut().unwrap() {
        finding["message"] = "other words about `something`".into();
    }
    place.write(name, report.to_string());
}

/// Runs the rules that a saved report has findings of. Later releases may have more rules.
fn compare(place: &Place, baseline: &str, paths: &[&str]) -> Said {
    let report: Value = serde_json::from_str(&place.read(baseline)).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    let rules: Vec<_> = findings.map(|it| it["rule"].as_str().unwrap()).collect();
    place.run(
        &[
            &["--baseline", baseline, "--select", &rules.join(",")],
            paths,
        ]
        .concat(),
    )
}

fn change(place: &Place, name: &str, from: &str, to: &str) {
    place.write(name, place.read(name).replace(from, to));
}

#[test]
fn old_reports_match_with_any_wording() {
    let place = saved();
    for (baseline, paths) in [
        ("one-cluster.json", &["prod"][..]),
        ("two-clusters.json", &["./prod", "lab/cib.xml"]),
        ("crm.json", &["cluster.crm"]),
    ] {
        for _ in 0..2 {
            let said = compare(&place, baseline, paths);
            assert_eq!(
                (said.code, &*said.stdout, &*said.stderr),
                (0, "", ""),
                "{baseline}"
            );
            reword(&place, baseline);
        }
    }
}

#[test]
fn old_report_knows_a_finding_only_for_its_cluster() {
    let place = saved();
    place.write("prod/cib.xml", place.read("lab/cib.xml"));
    for paths in [&["prod"][..], &["prod", "lab"]] {
        let said = compare(&place, "two-clusters.json", paths);
        assert!(
            said.stdout.starts_with("prod/cib.xml:5:"),
            "{}",
            said.stdout
        );
        assert_eq!(said.stdout.lines().count(), 1, "{}", said.stdout);
    }
}

#[test]
fn changed_value_is_new() {
    let place = saved();
    place.run(&[
        "prod",
        "--output",
        "json:new.json",
        "--output",
        "json:reworded.json",
    ]);
    reword(&place, "reworded.json");
    assert_eq!(compare(&place, "reworded.json", &["prod"]).stdout, "");
    place.write("old.xml", place.read("prod/cib.xml"));
    change(&place, "prod/cib.xml", "\"100s\"", "\"10ms\"");
    for baseline in ["one-cluster.json", "new.json", "reworded.json", "old.xml"] {
        let said = place.run(&["prod", "--baseline", baseline]);
        assert!(
            said.stdout.contains("[operation-timeout-below-advised]"),
            "{baseline}"
        );
        assert!(!said.stdout.contains("[reset-method-reboot]"), "{baseline}");
    }
}

#[test]
fn another_missing_parameter_is_new() {
    let cib = |name: &str| {
        format!(
            r#"<resources><primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="p">
<nvpair id="t" name="fstype" value="xfs"/><nvpair id="d" name="{name}" value="/srv"/></instance_attributes></primitive></resources>"#
        )
    };
    let place = Place::new(&[("cib.xml", cib("device").as_bytes())]);
    place.run(&["cib.xml", "--output", "json:known.json"]);
    place.write("cib.xml", cib("directory"));
    let said = place.run(&["cib.xml", "--baseline", "known.json"]);
    assert!(
        said.stdout.contains("[parameter-missing]"),
        "{}",
        said.stdout
    );
}

#[test]
fn copy_of_a_cluster_does_not_inherit_its_findings() {
    let place = Place::new(&[
        ("lab/cib.xml", unfenced().as_bytes()),
        ("prod/cib.xml", healthy().as_bytes()),
    ]);
    place.run(&["lab", "prod", "--output", "json:both.json"]);
    place.run(&["lab", "--output", "json:lab.json"]);
    place.write("prod/cib.xml", unfenced());
    place.write("new/cib.xml", unfenced());
    for (baseline, paths, new) in [
        ("both.json", &["prod"][..], "prod"),
        ("both.json", &["prod", "lab"], "prod"),
        ("both.json", &["new"], "new"),
        ("lab.json", &["prod", "lab"], "prod"),
    ] {
        let said = place.run(&[&["--baseline", baseline], paths].concat());
        assert!(
            said.stdout.starts_with(new),
            "{baseline} {paths:?}: {}",
            said.stdout
        );
        assert_eq!(said.stdout.lines().count(), 1);
    }
    // The names in a report are also found from another folder.
    let mut command = place.command(&["cib.xml", "--baseline", "../both.json"]);
    assert!(
        command
            .current_dir(place.path("lab"))
            .status()
            .unwrap()
            .success()
    );
}

#[test]
fn baseline_of_other_nodes_is_not_used() {
    let place = Place::new(&[("cib.xml", unfenced().as_bytes())]);
    place.run(&["cib.xml", "--output", "json:known.json"]);
    place.write("cib.xml", with_other_nodes(&unfenced()));
    let said = place.run(&["cib.xml", "--baseline", "known.json"]);
    assert_eq!(said.code, 1);
    assert!(
        said.stderr.contains("does not have the cluster of cib.xml"),
        "{}",
        said.stderr
    );
}

#[test]
fn every_input_form_is_a_baseline() {
    let cib = unfenced();
    let member = [("node/cib.xml", cib.as_bytes())];
    let place = Place::new(&[
        ("cib.xml", cib.as_bytes()),
        ("old/cib.xml", cib.as_bytes()),
        ("old.xml.gz", &gzip(cib.as_bytes())),
        ("old.tar", &tar(&member)),
        ("old.zip", &zip(&member)),
        ("old.crm", b"property stonith-enabled=false\n"),
        ("old.sh", b"pcs property set stonith-enabled=false\n"),
        ("cut.tar", &tar(&member)[..700]),
    ]);
    for baseline in [
        "old",
        "old.xml.gz",
        "old.tar",
        "old.zip",
        "old.crm",
        "old.sh",
    ] {
        let said = place.run(&["cib.xml", "--baseline", baseline]);
        assert_eq!(
            (said.code, &*said.stderr),
            (0, ""),
            "{baseline}: {}",
            said.stdout
        );
    }
    assert_eq!(
        place
            .feed(&["cib.xml", "--baseline", "-"], cib.as_bytes())
            .code,
        0
    );
    assert_eq!(place.run(&["cib.xml", "--baseline", "cut.tar"]).code, 2);
}

#[test]
fn fingerprint_does_not_depend_on_a_secret() {
    let fingerprints = |password: &str| {
        let text =
            format!("primitive f stonith:fence_ipmilan params ip=192.0.2.1 passwd={password}\n");
        let said = Place::new(&[]).feed(&["-", "--format", "json"], text.as_bytes());
        assert!(said.stdout.contains("password-in-clear"), "{}", said.stdout);
        let lines = said
            .stdout
            .lines()
            .filter(|it| it.contains("\"fingerprint\""));
        lines.map(str::to_owned).collect::<Vec<_>>()
    };
    assert_eq!(fingerprints("Zebra77"), fingerprints("Hippopotamus88"));
}

#[cfg(unix)]
#[test]
fn endless_baseline_and_settings_are_refused() {
    let place = Place::new(&[("cib.xml", healthy().as_bytes())]);
    for option in ["--baseline", "--config"] {
        let said = place.run(&["cib.xml", option, "/dev/zero"]);
        assert_eq!(said.code, 2);
        assert!(said.stderr.contains("is a binary file"), "{}", said.stderr);
    }
}
