//! The last lines of a log agree with the exit status, with each `--fail-on`.

use cib_tests::ending::{fault, stated_status};
use cib_tests::sample_size::{cluster_numbers, sample_or_full};

use crate::command::{cib_lint, write_files};
use crate::generator::generate;
use crate::parallel;

fn faults(number: u64) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    write_files(&generate(number).0, folder.path());

    let mut faults = Vec::new();
    for severity in ["error", "warning", "info"] {
        let ran = cib_lint(folder.path(), &["--fail-on", severity]);
        let problem = fault(ran.code, &ran.stdout, &ran.stderr);
        faults.extend(problem.map(|problem| format!("cluster {number}: {problem}: {ran:?}")));
    }
    for command in [&["fencing"][..], &["drill", "--event=node1 fails"]] {
        let ran = cib_lint(folder.path(), command);
        let says_failed = ran
            .stdout
            .lines()
            .any(|line| stated_status(line) == Some(1));
        if says_failed != (ran.code == 1) || (ran.stdout.contains("NOWHERE") && !says_failed) {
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
