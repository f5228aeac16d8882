//! Compares the verdicts of `cib-lint fencing`, for the file alone and with the probe, with real fencings.
//!
//! `CIB_OTHER_BUILD=PATH` also counts the wrong verdicts of another `cib-lint`.

use std::collections::BTreeMap;
use std::env;
use std::path::{Path, PathBuf};

use cib_tests::differences::Differences;
use cib_tests::pacemaker_release;
use cib_tests::run::Invocation;
use cib_tests::sample_size::{sample_or_full, seed};
use serde_json::Value;

use super::cases::{Case, random_case};
use super::known::KNOWN;
use super::lab::Lab;
use crate::common::CIB_GEN;

const THIS_BUILD: &str = "probe";

/// Returns whether the guest can be fenced according to the file, or `None` if that is undecided.
fn verdict_of_file(program: &Path, case: &Case) -> Option<bool> {
    let command = Invocation::new(program).args(["fencing", "--format", "json", "-"]);
    let ran = command.stdin(&*case.cib).run().unwrap();
    let report: Value = serde_json::from_str(&ran.stdout).unwrap();

    match field_of_guest(&report, case, "coverage") {
        "undecided" => None,
        coverage => Some(coverage == "covered"),
    }
}

fn verdict_of_probe(json: &str, case: &Case) -> Option<bool> {
    let report: Value = serde_json::from_str(json).unwrap();
    match field_of_guest(&report["probe"], case, "result") {
        "passed" => Some(true),
        "failed" => Some(false),
        _ => None,
    }
}

fn field_of_guest<'r>(report: &'r Value, case: &Case, field: &str) -> &'r str {
    let mut nodes = report["nodes"].as_array().unwrap().iter();
    let guest = nodes.find(|node| node["name"] == case.guest.node).unwrap();
    guest[field].as_str().unwrap()
}

fn grade(verdict: Option<bool>, was_fenced: bool) -> &'static str {
    match (verdict, was_fenced) {
        (None, _) => "undecided",
        (Some(true), false) => "wrong can",
        (Some(false), true) => "wrong cannot",
        _ => "right",
    }
}

#[test]
#[ignore = "main-job: needs a fencer, agents and libvirtd"]
fn verdicts_agree_with_real_fencings() {
    let Some(lab) = Lab::require("the verdicts against real fencings") else {
        return;
    };
    let numbers = 0..sample_or_full(12, 260);
    let cases: Vec<_> = numbers.map(|number| random_case(seed(), number)).collect();
    let mut builds = vec![(THIS_BUILD, Path::new(CIB_GEN).with_file_name("cib-lint"))];
    builds.extend(env::var_os("CIB_OTHER_BUILD").map(|path| ("other", PathBuf::from(path))));
    lab.record(&cases, &builds);

    let mut differences = Differences::default();
    let mut counts: BTreeMap<_, BTreeMap<_, usize>> = BTreeMap::new();
    for case in &cases {
        let was_fenced = lab.was_fenced(case);
        let names = if case.has_all_names {
            "all names"
        } else {
            "a name is missing"
        };

        for (build, program) in &builds {
            let probed = verdict_of_probe(&lab.read(case, &format!("{build}.json")), case);
            for (source, verdict) in [("file", verdict_of_file(program, case)), ("probe", probed)] {
                let grade = grade(verdict, was_fenced);
                *counts
                    .entry((program, source, names))
                    .or_default()
                    .entry(grade)
                    .or_default() += 1;

                if *build == THIS_BUILD {
                    let describe =
                        || format!("{grade}, after {:?}\n{}", lab.read(case, "truth"), case.cib);
                    differences.add(
                        &format!("{source} {}", case.name),
                        (verdict == Some(!was_fenced)).then(describe),
                    );
                }
            }
        }
    }

    let failed = cases.iter().filter(|case| !lab.was_fenced(case)).count();
    println!(
        "Pacemaker {}: {failed} of {} fencings failed",
        pacemaker_release(),
        cases.len()
    );
    for ((program, source, names), grades) in counts {
        println!("{}, {source}, {names}: {grades:?}", program.display());
    }
    differences.assert_known(KNOWN);
}
