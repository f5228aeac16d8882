//! Compares all commands with the truth on many clusters, and prints each difference and the counts.
//!
//! `CIB_FULL=1` takes 2,000 clusters, `CIB_CLUSTERS=29,100-150` those numbers, and `CIB_SEED` other clusters.
//! `CIB_CLUSTER_FILES=FOLDER` keeps the files of each cluster, in `FOLDER/NUMBER`.

use std::env;
use std::fmt::Write as _;
use std::path::PathBuf;

use cib_tests::sample_size::{cluster_numbers, sample_or_full};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::command::write_files;
use crate::generator::generate;
use crate::grading::grade;
use crate::parallel;
use crate::tally::{Graded, Tally};

/// The result for one cluster.
struct Compared {
    is_sound: bool,
    answers: Vec<Graded>,
    /// A description of the cluster and of the answers that differ, if any do.
    difference: Option<String>,
}

fn compare(number: u64) -> Compared {
    let (cluster, planted) = generate(number);
    let temporary = tempfile::tempdir().unwrap();
    let folder = match env::var_os("CIB_CLUSTER_FILES") {
        Some(kept) => PathBuf::from(kept).join(number.to_string()),
        None => temporary.path().to_owned(),
    };
    write_files(&cluster, &folder);
    let (truth, answers) = grade(&cluster, &planted, &folder);

    let mut lines = String::new();
    for answer in answers.iter().filter(|answer| answer.grade.is_difference()) {
        let Graded {
            question,
            grade,
            detail,
        } = answer;
        let _ = writeln!(lines, "  {grade:?} in {question}: {detail}");
    }
    let size = cluster.size();
    Compared {
        is_sound: !truth.has_problem(&cluster),
        difference: (!lines.is_empty())
            .then(|| format!("cluster {number}: {size} nodes, {planted:?}\n  {truth:?}\n{lines}")),
        answers,
    }
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn commands_know_which_clusters_survive() {
    if !require("the verdicts on generated clusters", &[Tool::CrmSimulate]) {
        return;
    }
    let numbers = cluster_numbers(sample_or_full(200, 2000));
    let results = parallel::map(parallel::processors(), &numbers, |number| compare(*number));

    let mut tally = Tally::default();
    let mut differing = 0;
    for result in &results {
        for answer in &result.answers {
            tally.add(answer);
        }
        if let Some(difference) = &result.difference {
            differing += 1;
            println!("{difference}");
        }
    }
    let sound = results.iter().filter(|result| result.is_sound).count();
    let total = results.len();
    println!("{tally}\n{total} clusters, {sound} without a problem, {differing} with a difference");
    assert_eq!(differing, 0, "clusters with a difference");
}
