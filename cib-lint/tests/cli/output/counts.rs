//! All formats count errors and warnings in the same way, by their effective severity.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use cib_tests::text::Assertions as _;
use serde_json::Value;

use crate::support::sandbox::Sandbox;
use crate::support::small_cluster::{files, nodes, with_bmcs};

/// Returns the result line without its outcome, which is the same in all these formats.
fn result_line(sandbox: &Sandbox, name: &str) -> String {
    let lines = [
        "--format=text",
        "--verbose",
        "--format=markdown",
        "--statistics",
    ]
    .map(|flag| {
        let format = (flag == "--verbose").then_some("--format=text");
        let arguments: Vec<_> = [flag, name].into_iter().chain(format).collect();
        let report = sandbox.run(&arguments).stdout;
        let (_, line) = report.split_once("Failed: ").unwrap();
        line.split_once(" in ").unwrap().0.to_owned()
    });
    assert!(lines.iter().all(|line| *line == lines[0]), "{lines:?}");
    lines[0].clone()
}

#[test]
fn counts_findings_that_are_shown_together() {
    let mut text = nodes(2, "");
    for id in 1..=2 {
        let _ = write!(text,
            "primitive st{id} stonith:external/libvirt params hostlist=n{id} hypervisor_uri=qemu+shh://kvm/system op monitor interval=60s
location ban{id} st{id} -inf: n{id}\n"
        );
    }
    let sandbox = files(&text, 2, "two_node: 1");
    let line = result_line(&sandbox, "cib.crm");
    line.assert_starts("2 errors");
    line.assert_lacks("same kind");
}

#[test]
fn counts_add_up_to_the_effective_summary() {
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/examples");
    for name in ["cib.xml", "typo.xml", "wrong-target.xml", "containers.xml"] {
        let sandbox = Sandbox::new(&[(name, &fs::read(examples.join(name)).unwrap())]);
        let report: Value =
            serde_json::from_str(&sandbox.run(&["--format=json", name]).stdout).unwrap();
        let summary = &report["effective_summary"];
        let expected = summary["errors"].as_u64().unwrap() + summary["warnings"].as_u64().unwrap();

        let line = result_line(&sandbox, name);
        let numbers = line.split(' ').filter_map(|word| word.parse::<u64>().ok());
        assert_eq!(numbers.sum::<u64>(), expected, "{name}: {line}");
    }
}

#[test]
fn text_of_diff_has_the_effective_severity() {
    let old = with_bmcs(3, "");
    let sandbox = files(
        &old.replace("pcmk_host_list=n3", "pcmk_host_list=n3.example.com"),
        3,
        "",
    );
    sandbox.write("old.crm", &old);
    let severities = |arguments: &[&str]| {
        let report: Value = serde_json::from_str(&sandbox.run(arguments).stdout).unwrap();
        let mut worse = report["worse"].as_array().unwrap().iter();
        worse
            .find(|it| it["rule"] == "fence-target-unknown")
            .unwrap()["severity"]
            .clone()
    };

    let text = sandbox.run(&["diff", "old.crm", "cib.crm"]).stdout;
    text.assert_has("new error: `st3`");
    text.assert_lacks("new warning");
    assert_eq!(
        severities(&["diff", "--format=json", "old.crm", "cib.crm"]),
        "warning"
    );

    // If the node keeps its device, the mistake stays a warning.
    sandbox.write(
        "cib.crm",
        old.replace("pcmk_host_list=n3", "pcmk_host_list=n3,n4"),
    );
    let text = sandbox.run(&["diff", "old.crm", "cib.crm"]).stdout;
    text.assert_has("new warning: `st3`");
}
