//! A finding keeps all that is known about it when an allow, a baseline or the settings set it aside.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_lint::fencing::FencingCheck;
use cib_lint::{
    Baseline, Config, Fenceability, Gate, Linter, Outcome, Review, ReviewedChange, Safety,
    Settings, Severity, SourceFile, render,
};
use serde_json::Value;

const NODES: &str = "node 1: a\nnode 2: b\n\
    property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync stonith-enabled=true\n";
/// Leaves `b` without working fencing.
const REBOOT: &str = "reset_method=reboot";
const ALLOW: &str =
    "[[allow]]\nrule = 'reset-method-reboot'\nsubject = 'fence-b'\nreason = 'test guest'\n";

fn devices(parameter_of_b: &str) -> String {
    format!(
        "primitive fence-a stonith:external/libvirt params hostlist=a pcmk_delay_base=10s \
           hypervisor_uri=\"qemu+ssh://root@192.0.2.1/system\" op monitor interval=60s timeout=60s\n\
         primitive fence-b stonith:external/libvirt params hostlist=b {parameter_of_b} \
           hypervisor_uri=\"qemu+ssh://root@192.0.2.2/system\" op monitor interval=60s timeout=60s\n\
         location ban-a fence-a -inf: a\n\
         location ban-b fence-b -inf: b\n"
    )
}

fn one_file(parameter_of_b: &str) -> Vec<SourceFile> {
    let text = NODES.to_owned() + &devices(parameter_of_b);
    vec![SourceFile::new("cluster.crm", text)]
}

fn two_files(parameter_of_b: &str) -> Vec<SourceFile> {
    vec![
        SourceFile::new("10-base.crm", NODES),
        SourceFile::new("20-fencing.crm", devices(parameter_of_b)),
    ]
}

fn config(settings: &str) -> Config {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib-lint.toml");
    std::fs::write(&path, format!("whole-cluster = true\n{settings}")).unwrap();
    Settings::read(path).unwrap().config().unwrap()
}

fn linter(settings: &str) -> Linter {
    Linter::new(config(settings))
}

#[test]
fn allow_excuses_a_change_in_one_file_or_two() {
    for files in [one_file, two_files] {
        let review = |settings| {
            let change = ReviewedChange::new(&files(""), &files(REBOOT), &linter(settings));
            change.unwrap().review
        };
        assert_eq!(review("").outcome(Gate::default()), Outcome::Failed);

        let accepted = review(ALLOW);
        assert_eq!(accepted.outcome(Gate::default()).exit_status(), 0);
        let warning = accepted.regressions().next().unwrap();
        assert_eq!(warning.rule, Some("reset-method-reboot"));
        assert!(warning.message.contains("test guest"), "{warning}");
        assert_eq!(warning.file, files("").last().unwrap().name());
    }
}

#[test]
fn accepted_finding_is_the_same_in_two_files() {
    let [one, two] = [one_file, two_files].map(|files| {
        let review = linter(ALLOW).review(&files(REBOOT));
        serde_json::to_value(review).unwrap()["allowed"][0].take()
    });
    assert!(!one["mistake"]["faults"].as_object().unwrap().is_empty());
    for key in ["mistake", "affected", "fingerprint"] {
        assert_ne!(one[key], Value::Null, "{key}");
        assert_eq!(one[key], two[key], "{key}");
    }
}

/// The report has the files in the given order, which is the reverse.
#[test]
fn accepted_findings_are_in_the_order_of_the_cluster() {
    let mut files = two_files(REBOOT);
    files.push(SourceFile::new(
        "30-web.crm",
        "primitive web systemd:nginx meta is-managed=false\n",
    ));
    files.reverse();
    let settings = format!(
        "{ALLOW}[[allow]]\nrule = 'resource-unmanaged'\nsubject = 'web'\nreason = 'planned'\n"
    );

    let report = serde_json::to_value(linter(&settings).review(&files)).unwrap();
    let accepted = report["allowed"].as_array().unwrap();
    let names: Vec<_> = accepted.iter().map(|finding| &finding["file"]).collect();
    assert_eq!(names, ["20-fencing.crm", "30-web.crm"]);
}

#[test]
fn diagnostics_show_the_effective_severity() {
    let files = one_file("pcmk_off_timeout=1s pcmk_reboot_timeout=1s");
    for (settings, expected) in [
        ("", miette::Severity::Error),
        (
            "[severity]\nfence-timeout-too-short = 'warning'",
            miette::Severity::Warning,
        ),
    ] {
        let report = linter(settings).review(&files).report;
        let mut findings = report.findings().zip(render::diagnostics(&report, &files));
        let (finding, diagnostic) = findings
            .find(|(finding, _)| finding.rule.id == "fence-timeout-too-short")
            .unwrap();
        assert_eq!(finding.severity, Severity::Warning);
        assert_eq!(diagnostic.severity(), Some(expected), "{settings}");
    }
}

#[test]
fn verdicts_ignore_the_settings_and_baselines() {
    let files = one_file(REBOOT);
    let expected = [Fenceability::Fenceable, Fenceability::Broken];
    let verdicts = |review: &Review| -> Vec<_> {
        review.verdicts(0).iter().map(|node| node.verdict).collect()
    };

    for settings in [
        "",
        "select = ['node-without-fencing']",
        "select = ['quorum']",
        "select = ['style']",
        "ignore = ['reset-method-reboot']",
        "[severity]\nreset-method-reboot = 'info'",
        ALLOW,
    ] {
        assert_eq!(
            verdicts(&linter(settings).review(&files)),
            expected,
            "{settings}"
        );
        let nodes = FencingCheck::new(&files, &config(settings)).unwrap().nodes;
        assert!(
            nodes.iter().map(|node| node.verdict).eq(expected),
            "{settings}"
        );
    }

    let mut review = linter("").review(&files);
    Baseline::read(&files, &linter(""))
        .unwrap()
        .apply(&mut review);
    assert_eq!(review.report.worst(), None);
    assert_eq!(verdicts(&review), expected);
}

#[test]
fn two_lints_of_one_text_are_equal() {
    let report = |parameter| linter("").review(&one_file(parameter)).report;
    assert_eq!(report(REBOOT), report(REBOOT));
    assert_ne!(report(REBOOT), report(""));
}

/// The fix edits the parameter with the password, and the reason of the allow repeats it.
#[test]
fn debug_shows_no_secret_in_any_state() {
    let device = "primitive bmc stonith:fence_ipmilan params ip=192.0.2.9 username=admin pasword=hunter2 pcmk_host_list=a\n";
    let files = [SourceFile::new("cluster.crm", NODES.to_owned() + device)];
    for settings in [
        "",
        "ignore = ['parameter-unknown']",
        "[[allow]]\nrule = 'parameter-unknown'\nsubject = '*'\nreason = 'it is hunter2'",
    ] {
        let linter = linter(settings);
        let fixed = linter
            .fix_in_cluster(&files[0], &files, Safety::Safe)
            .unwrap();
        let text = format!("{:?} {fixed:?}", linter.review(&files));
        assert!(text.contains("parameter-unknown"), "{settings}");
        assert!(!text.contains("hunter2"), "{settings}");
    }
}
