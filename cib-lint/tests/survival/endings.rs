//! The last lines of a log agree with the exit status and with the outcome in JSON, with each `--fail-on`.

use std::fs;

use cib_tests::ending::{agrees, fault, stated_status};
use cib_tests::sample_size::{cluster_numbers, sample_or_full};
use serde_json::Value;

use crate::command::{cib_lint, text, write_files};
use crate::generator::generate;
use crate::parallel;

fn faults(number: u64) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    write_files(&generate(number).0, folder.path());

    let run = |arguments: &[&str]| {
        let ran = cib_lint(
            folder.path(),
            &[arguments, &["--output=json:report"]].concat(),
        );
        let json = fs::read(folder.path().join("report")).unwrap();
        let report: Value = serde_json::from_slice(&json).unwrap();
        (ran, text(&report["outcome"]).to_owned())
    };

    let mut faults = Vec::new();
    for severity in ["error", "warning", "info"] {
        let (ran, outcome) = run(&["--fail-on", severity]);
        let differs = !agrees(&outcome, ran.code, ran.stderr.lines().last());
        let problem = fault(ran.code, &ran.stdout, &ran.stderr).or(differs.then_some(&outcome));
        faults.extend(problem.map(|problem| format!("cluster {number}: {problem}: {ran:?}")));
    }
    for command in [&["fencing"][..], &["drill", "--event=node1 fails"]] {
        let (ran, outcome) = run(command);
        // A long result is wrapped, and only its first line begins with a capital.
        let is_start = |line: &&str| line.starts_with(char::is_uppercase) && line.contains(": ");
        let result = ran.stdout.lines().rfind(is_start).unwrap_or_default();
        if !agrees(&outcome, ran.code, Some(result)) {
            faults.push(format!("cluster {number}: {outcome}: {ran:?}"));
        }
        let says_failed = ran
            .stdout
            .lines()
            .any(|line| stated_status(line) == Some(1));
        if says_failed != (ran.code == 1) || (ran.stdout.contains("DOWN") && !says_failed) {
            faults.push(format!("cluster {number}: {ran:?}"));
        }
    }
    faults
}

#[test]
#[ignore = "slow: many combinations"]
fn last_line_agrees_with_exit_status() {
    let numbers = cluster_numbers(sample_or_full(40, 2000));
    let faults = parallel::map(parallel::processors(), &numbers, |number| faults(*number)).concat();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
