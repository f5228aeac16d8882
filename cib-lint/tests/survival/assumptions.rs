//! An assumption is one under which the cluster works: each alternative that a check names passes with its file.

use std::fs;

use cib_tests::sample_size::{cluster_numbers, sample_or_full};

use crate::cluster::{Algorithm, Corosync};
use crate::command::{Report, text, write_files};
use crate::generator::generate;
use crate::parallel;

/// Checks the alternatives that the lint of the CIB alone assumes, and returns their number.
fn check(number: u64) -> usize {
    let (mut cluster, _) = generate(number);
    if cluster.size() != 2 {
        return 0;
    }
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    write_files(&cluster, folder);
    fs::remove_file(folder.join("corosync.conf")).unwrap();
    let alone = Report::of_lint(folder);
    let reason = text(&alone.core_check("fencing")["reason"]);
    let Some((_, assumed)) = reason.split_once("corosync.conf has ") else {
        return 0;
    };

    let named = assumed.split("instead of").next().unwrap();
    let mut alternatives = Vec::new();
    if named.contains("`two_node`") {
        alternatives.push((true, None));
    }
    if named.contains("a quorum device") {
        alternatives.extend([Algorithm::Ffsplit, Algorithm::Lms].map(|kind| (false, Some(kind))));
    }
    assert!(!alternatives.is_empty(), "{reason}");

    for &(two_node, device) in &alternatives {
        cluster.corosync = Corosync {
            size: 2,
            two_node,
            device,
            ..Corosync::default()
        };
        write_files(&cluster, folder);
        let complete = Report::of_lint(folder);
        for name in ["fencing", "quorum"] {
            let check = complete.core_check(name);
            assert!(
                check["result"] == "passed" || alone.core_check(name)["result"] == "failed",
                "cluster {number} {reason}, but with {:?}: {check}",
                cluster.corosync
            );
        }
    }
    alternatives.len()
}

#[test]
#[ignore = "slow: many combinations"]
fn each_assumed_alternative_passes() {
    let numbers = cluster_numbers(sample_or_full(60, 2000));
    let counts = parallel::map(parallel::processors(), &numbers, |number| check(*number));
    let files: usize = counts.iter().sum();
    println!("{} clusters, {files} assumed files", numbers.len());
    assert!(files > 0);
}
