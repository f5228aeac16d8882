//! Repeats the experiments behind the corrections to agent metadata, using the real agents.
//!
//! Each trial is a short shell script that runs in its own network, mount and PID namespaces, with mocks for the
//! programs that the agent calls.

use std::collections::BTreeSet;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::{fs, thread};

use cib_tests::run::{Invocation, RunError, RunOutput};
use cib_tests::skip::{announce, require, skip_unless_required};
use cib_tests::tools::Tool;
use serde::Deserialize;

const PRELUDE: &str = include_str!("experiments/prelude.sh");
const TRIALS: &str = include_str!("experiments/trials.toml");
const CORRECTIONS: &str =
    include_str!("../../../cib-model/facts/agents/corrections/resource-agents-a-l.toml");

const AGENTS: &str = "/usr/lib/ocf/resource.d/heartbeat";
const NAMESPACES: [&str; 7] = [
    "--mount",
    "--propagation=private",
    "--net",
    "--pid",
    "--fork",
    "--kill-child",
    "--mount-proc",
];

/// Agents whose tested behavior needs resource-agents 4.16. Debian 12 has 4.12.
const NEED_NEWER_RELEASE: [&str; 2] = ["aws-vpc-move-ip", "aws-vpc-route53"];

#[derive(Deserialize)]
struct Trials {
    trial: Vec<Trial>,
}

#[derive(Deserialize)]
struct Trial {
    agent: String,
    script: String,
}

#[derive(Deserialize)]
struct Corrections {
    agent: Vec<Correction>,
}

#[derive(Deserialize)]
struct Correction {
    name: String,
    reason: String,
}

fn trials() -> Vec<Trial> {
    toml::from_str::<Trials>(TRIALS).unwrap().trial
}

fn run_in_namespaces(script: &str) -> Result<RunOutput, RunError> {
    let shell = Invocation::new("unshare").args(NAMESPACES);
    shell.args(["sh", "-c", script]).run()
}

/// Returns whether the agents and namespaces are available, and reports a skipped check if not.
fn can_run_trials(what: &str) -> bool {
    if !require(what, &[Tool::Ip]) {
        return false;
    }
    if !Path::new(AGENTS).join("IPaddr2").exists() {
        skip_unless_required(what, "resource-agents");
        return false;
    }
    let is_root = fs::metadata("/proc/self").is_ok_and(|process| process.uid() == 0);
    let can = is_root && run_in_namespaces(PRELUDE).is_ok_and(|ran| ran.code == 0);
    if !can {
        announce(what, "root, and namespaces");
    }
    can
}

#[test]
#[ignore = "offline: needs resource-agents and root"]
fn agents_behave_as_corrections_claim() {
    if !can_run_trials("what corrections of agents' metadata claim to have been tried") {
        return;
    }
    let failures: Vec<String> = thread::scope(|scope| {
        let trials = trials();
        let running: Vec<_> = trials
            .into_iter()
            .map(|trial| scope.spawn(move || run_trial(&trial)))
            .collect();
        running
            .into_iter()
            .filter_map(|trial| trial.join().unwrap())
            .collect()
    });
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

fn run_trial(trial: &Trial) -> Option<String> {
    let ran = run_in_namespaces(&format!("{PRELUDE}{}\nexit 0\n", trial.script)).unwrap();
    (ran.code != 0).then(|| format!("{}: {}{}", trial.agent, ran.stdout, ran.stderr))
}

#[test]
fn every_tested_correction_has_a_trial() {
    let corrections = toml::from_str::<Corrections>(CORRECTIONS).unwrap().agent;
    let claimed: BTreeSet<String> = corrections
        .iter()
        .filter(|correction| correction.reason.contains("Tried"))
        .map(|correction| correction.name.replace("ocf:heartbeat:", ""))
        .filter(|agent| !NEED_NEWER_RELEASE.contains(&agent.as_str()))
        .collect();
    let tried: BTreeSet<String> = trials().into_iter().map(|trial| trial.agent).collect();
    let untried: Vec<&String> = claimed.difference(&tried).collect();
    assert!(untried.is_empty(), "{untried:?}");
}
