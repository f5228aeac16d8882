//! If a change makes the verdict on a node worse, `--baseline` and `diff` both fail. A repair or a rename passes both,
//! except that `diff` fails if a repair lets a service fail back.
//!
//! A node that a change adds only to `corosync.conf` is judged as if it had joined, and must get a caution.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use cib_tests::optimized::optimized;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::{cluster_numbers, sample_or_full, sweep_size};

use crate::cluster::{Cluster, SERVICE};
use crate::command::{Report, elements, text, write_files};
use crate::generator::{healthy, random_for};
use crate::mistakes::Mistake;
use crate::parallel;
use crate::period::NOW;

/// Returns a healthy cluster, the same with a mistake, and that with a second one, as far as mistakes fit.
fn history(number: u64) -> Vec<Cluster> {
    let mut random = random_for(number);
    let mut states = vec![healthy(&mut random)];
    let mut planted: Vec<Mistake> = Vec::new();
    for _ in 0..20 {
        let mistake = *random.pick(&Mistake::ALL);
        let mut cluster = states[planted.len()].clone();
        let fits = planted.len() < 2
            && !planted.contains(&mistake)
            && (!cluster.devices.is_empty() || cluster.has_diskless_sbd());
        if fits && mistake.plant(&mut cluster, &mut random) {
            planted.push(mistake);
            states.push(cluster);
        }
    }
    states
}

/// Ranks the verdict of `cib-lint fencing` on each node: 2 if it is broken, 1 if it is disputed, and otherwise 0.
fn ranks(folder: &Path) -> BTreeMap<String, u8> {
    let report = Report::of(&["fencing"], folder);
    let verdicts = elements(&report.json["verdicts"]);
    assert!(!verdicts.is_empty(), "{report:?}");
    let rank = |node: &serde_json::Value| match text(&node["verdict"]) {
        "broken" => 2,
        "disputed" => 1,
        _ => 0,
    };
    verdicts
        .iter()
        .map(|node| (text(&node["node"]).to_owned(), rank(node)))
        .collect()
}

fn both_gates(root: &Path, old: &str, new: &str) -> [RunOutput; 2] {
    [
        &["--baseline"][..],
        &["diff", "--fail-on=regression", "--format=json"],
    ]
    .map(|command| {
        Invocation::new(optimized(Path::new(env!("CARGO_BIN_EXE_cib-lint"))))
            .args(command)
            .args([old, new, "--no-config", "--now", NOW])
            .current_dir(root)
            .run()
            .unwrap()
    })
}

/// Returns whether this is a report of `diff` whose only regression is that services move back to a node that returns.
fn has_only_failback(ran: &RunOutput) -> bool {
    let Ok(report) = serde_json::from_str::<serde_json::Value>(&ran.stdout) else {
        return false;
    };
    let mut worse = elements(&report["worse"])
        .iter()
        .filter(|worse| worse["severity"] != "info")
        .peekable();
    worse.peek().is_some()
        && worse.all(|worse| {
            let message = text(&worse["message"]);
            message.contains(" moves back") || message.contains(" move back")
        })
}

/// Returns the number of changes that make a node worse, and the wrong answers.
fn check(number: u64) -> (usize, Vec<String>) {
    let root = tempfile::tempdir().unwrap();
    let root = root.path();
    let states = history(number);
    for (step, cluster) in states.iter().enumerate() {
        write_files(cluster, &root.join(step.to_string()));
    }

    let mut wrong = Vec::new();
    let mut expect = |old: &str, new: &str, code: i32| {
        for ran in both_gates(root, old, new) {
            let code = code.max(i32::from(has_only_failback(&ran)));
            if ran.code != code {
                wrong.push(format!(
                    "cluster {number}, from {old} to {new}: {}{}",
                    ran.stdout, ran.stderr
                ));
            }
        }
    };

    let mut harmful = 0;
    for step in 1..states.len() {
        let (old, new) = ((step - 1).to_string(), step.to_string());
        let mut judged = root.join(&new);
        if states[step].corosync.has_stale_entry && !states[step - 1].corosync.has_stale_entry {
            let [review, _] = both_gates(root, &old, &new);
            let has_caution = review.stdout.contains("has not joined yet");
            assert!(has_caution, "cluster {number}: {review:?}");

            let mut joined = states[step].clone();
            joined.corosync = joined.corosync.with_all_listed_nodes();
            judged = root.join("joined");
            write_files(&joined, &judged);
        }

        let before = ranks(&root.join(&old));
        let is_worse = |(node, rank): (String, u8)| rank > *before.get(&node).unwrap_or(&0);
        if ranks(&judged).into_iter().any(is_worse) {
            harmful += 1;
            expect(&old, &new, 1);
        }
    }

    let last = (states.len() - 1).to_string();
    expect(&last, "0", 0);

    write_files(&states[states.len() - 1], &root.join("renamed"));
    let cib = fs::read_to_string(root.join("renamed/cib.xml")).unwrap();
    let renamed = cib
        .replace("\"fence-", "\"stonith-")
        .replace(",fence-", ",stonith-")
        .replace(&format!("\"{SERVICE}\""), "\"vip\"");
    fs::write(root.join("renamed/cib.xml"), renamed).unwrap();
    expect(&last, "renamed", 0);
    (harmful, wrong)
}

#[test]
#[ignore = "slow: many combinations"]
fn both_gates_follow_the_verdicts() {
    let numbers = cluster_numbers(sample_or_full(sweep_size(70).into(), 1000));
    let results = parallel::map(parallel::processors(), &numbers, |number| check(*number));
    let harmful: usize = results.iter().map(|(harmful, _)| harmful).sum();
    let wrong: Vec<_> = results.into_iter().flat_map(|(_, wrong)| wrong).collect();
    println!(
        "{} clusters, {harmful} changes that make a node worse, {} wrong answers",
        numbers.len(),
        wrong.len()
    );
    assert!(harmful > 0 && wrong.is_empty(), "{}", wrong.join("\n"));
}
