//! Baselines belong to one cluster, compare values, and survive reworded messages.

mod concerns;
mod corosync;
mod dependencies;
mod hand_written;
mod joining;
mod last_line;
mod machines;
mod matching;
mod new_services;
mod omissions;
mod outages;
mod parameters;
mod recovery;
mod revisions;
mod settings;
mod state;
mod summary;
mod unmodelled;
mod verdicts;

use std::fs;
use std::path::Path;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::input::encodings::gzip;
use crate::support::sample::{healthy, tar, unfenced, with_other_nodes, zip};
use crate::support::sandbox::{RunOutput, Sandbox};

/// Creates a sandbox with the saved configurations and their reports from earlier builds.
fn sandbox_with_saved_reports() -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/baselines");
    for name in [
        "lab/cib.xml",
        "prod/cib.xml",
        "prod/corosync.conf",
        "cluster.crm",
        "one-cluster.json",
        "two-clusters.json",
        "crm.json",
        "mistakes.crm",
        "mistakes.json",
    ] {
        sandbox.write(name, fs::read(folder.join(name)).unwrap());
    }
    sandbox
}

/// Replaces every message of a report, including the names that it quotes.
fn reword_messages(sandbox: &Sandbox, name: &str) {
    let mut report: Value = serde_json::from_str(&sandbox.read(name)).unwrap();
    for finding in report["findings"].as_array_mut().unwrap() {
        finding["message"] = "other words about `something`".into();
    }
    sandbox.write(name, report.to_string());
}

/// Lints against a baseline, selecting only the rules that occur in it, because later releases may add rules.
fn lint_with_baseline(sandbox: &Sandbox, baseline: &str, paths: &[&str]) -> RunOutput {
    let report: Value = serde_json::from_str(&sandbox.read(baseline)).unwrap();
    let findings = report["findings"].as_array().unwrap().iter();
    let rules: Vec<_> = findings.map(|it| it["rule"].as_str().unwrap()).collect();
    sandbox.run(
        &[
            &["--baseline", baseline, "--select", &rules.join(",")],
            paths,
        ]
        .concat(),
    )
}

fn replace_in_file(sandbox: &Sandbox, name: &str, from: &str, to: &str) {
    sandbox.write(name, sandbox.read(name).replace(from, to));
}

#[test]
fn old_reports_match_with_any_wording() {
    let sandbox = sandbox_with_saved_reports();
    for (baseline, paths) in [
        ("one-cluster.json", &["prod"][..]),
        ("two-clusters.json", &["./prod", "lab/cib.xml"]),
        ("crm.json", &["cluster.crm"]),
    ] {
        for _ in 0..2 {
            let result = lint_with_baseline(&sandbox, baseline, paths);
            assert_eq!(
                (result.code, &*result.stdout, &*result.other_messages()),
                (0, "", ""),
                "{baseline}"
            );
            reword_messages(&sandbox, baseline);
        }
    }
}

#[test]
fn reworded_finding_is_known_until_a_quoted_value_changes() {
    let sandbox = sandbox_with_saved_reports();
    let lint = || lint_with_baseline(&sandbox, "mistakes.json", &["mistakes.crm"]);
    let ran = lint();
    assert_eq!(
        (ran.code, &*ran.stdout, &*ran.other_messages()),
        (0, "", "")
    );

    // The finding points at the id of the device, and only quotes its target.
    replace_in_file(&sandbox, "mistakes.crm", "hostlist=n2", "hostlist=n3");
    let ran = lint();
    assert_eq!((ran.code, ran.stdout.lines().count()), (1, 1), "{ran:?}");
    let start = "mistakes.crm:5:11: warning[fence-device-without-ban]";
    assert!(
        ran.stdout.starts_with(start) && ran.stdout.contains("`n3`"),
        "{ran:?}"
    );
}

#[test]
fn old_report_matches_findings_per_cluster() {
    let sandbox = sandbox_with_saved_reports();
    sandbox.write("prod/cib.xml", sandbox.read("lab/cib.xml"));
    for paths in [&["prod"][..], &["prod", "lab"]] {
        let result = lint_with_baseline(&sandbox, "two-clusters.json", paths);
        result.stdout.assert_starts("prod/cib.xml:5:");
        assert_eq!(result.stdout.lines().count(), 1, "{}", result.stdout);
    }
}

#[test]
fn changed_value_is_a_new_finding() {
    let sandbox = sandbox_with_saved_reports();
    sandbox.run(&[
        "prod",
        "--output",
        "json:new.json",
        "--output",
        "json:reworded.json",
    ]);
    reword_messages(&sandbox, "reworded.json");
    assert_eq!(
        lint_with_baseline(&sandbox, "reworded.json", &["prod"]).stdout,
        ""
    );
    sandbox.write("old.xml", sandbox.read("prod/cib.xml"));
    replace_in_file(&sandbox, "prod/cib.xml", "\"100s\"", "\"10ms\"");
    for baseline in ["one-cluster.json", "new.json", "reworded.json", "old.xml"] {
        let result = sandbox.run(&["prod", "--baseline", baseline]);
        assert!(
            result.stdout.contains("[operation-timeout-below-advised]"),
            "{baseline}"
        );
        assert!(
            !result.stdout.contains("[reset-method-reboot]"),
            "{baseline}"
        );
    }
}

#[test]
fn different_missing_parameter_is_a_new_finding() {
    let cib = |name: &str| {
        format!(
            r#"<resources><primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="p">
<nvpair id="t" name="fstype" value="xfs"/><nvpair id="d" name="{name}" value="/srv"/></instance_attributes></primitive></resources>"#
        )
    };
    let sandbox = Sandbox::new(&[("cib.xml", cib("device").as_bytes())]);
    sandbox.run(&["cib.xml", "--output", "json:known.json"]);
    sandbox.write("cib.xml", cib("directory"));
    let result = sandbox.run(&["cib.xml", "--baseline", "known.json"]);
    result.assert_stdout_has("[parameter-missing]");
}

#[test]
fn copy_of_a_cluster_does_not_inherit_its_findings() {
    let sandbox = Sandbox::new(&[
        ("lab/cib.xml", unfenced().as_bytes()),
        ("prod/cib.xml", healthy().as_bytes()),
    ]);
    sandbox.run(&["lab", "prod", "--output", "json:both.json"]);
    sandbox.run(&["lab", "--output", "json:lab.json"]);
    sandbox.write("prod/cib.xml", unfenced());
    sandbox.write("new/cib.xml", unfenced());
    for (baseline, paths, new) in [
        ("both.json", &["prod"][..], "prod"),
        ("both.json", &["prod", "lab"], "prod"),
        ("both.json", &["new"], "new"),
        ("lab.json", &["prod", "lab"], "prod"),
    ] {
        let result = sandbox.run(&[&["--baseline", baseline], paths].concat());
        assert!(
            result.stdout.starts_with(new),
            "{baseline} {paths:?}: {}",
            result.stdout
        );
        assert_eq!(result.stdout.lines().count(), 1);
    }
    // File names in a report also resolve from another working directory.
    let mut command = sandbox.command(&["cib.xml", "--baseline", "../both.json"]);
    assert!(
        command
            .current_dir(sandbox.path("lab"))
            .status()
            .unwrap()
            .success()
    );
}

#[test]
fn ignores_baseline_with_different_nodes() {
    let sandbox = Sandbox::new(&[("cib.xml", unfenced().as_bytes())]);
    sandbox.run(&["cib.xml", "--output", "json:known.json"]);
    sandbox.write("cib.xml", with_other_nodes(&unfenced()));
    let result = sandbox.run(&["cib.xml", "--baseline", "known.json"]);
    assert_eq!(result.code, 1);
    result.assert_stderr_has("does not have the cluster of cib.xml");
}

#[test]
fn every_input_format_works_as_baseline() {
    let cib = unfenced();
    let member = [("node/cib.xml", cib.as_bytes())];
    let sandbox = Sandbox::new(&[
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
        let result = sandbox.run(&["cib.xml", "--baseline", baseline]);
        assert_eq!(
            (result.code, &*result.other_messages()),
            (0, ""),
            "{baseline}: {}",
            result.stdout
        );
    }
    assert_eq!(
        sandbox
            .feed(&["cib.xml", "--baseline", "-"], cib.as_bytes())
            .code,
        0
    );
    assert_eq!(sandbox.run(&["cib.xml", "--baseline", "cut.tar"]).code, 2);
}

#[test]
fn fingerprint_does_not_depend_on_a_secret() {
    let fingerprints = |password: &str| {
        let text =
            format!("primitive f stonith:fence_ipmilan params ip=192.0.2.1 passwd={password}\n");
        let result = Sandbox::new(&[]).feed(&["-", "--format", "json"], text.as_bytes());
        result.assert_stdout_has("password-in-clear");
        let lines = result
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
    let sandbox = Sandbox::new(&[("cib.xml", healthy().as_bytes())]);
    for option in ["--baseline", "--config"] {
        let result = sandbox.run(&["cib.xml", option, "/dev/zero"]);
        assert_eq!(result.code, 2);
        result.assert_stderr_has("is a binary file");
    }
}
