//! Takes hand-written libvirt fencing with a few mistakes to a clean lint, by the advice of either command.

mod machines;
mod tutorial;
mod user;

use std::fs;
use std::path::Path;

use cib_tests::optimized::optimized;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::{cluster_numbers, sample_or_full, sweep_size};
use serde_json::Value;
use tempfile::TempDir;
use tutorial::Tutorial;

use super::cases::{Case, URI};
use super::lab::Lab;
use crate::common::CIB_GEN;

const WORSE: &str = "a node can no longer be fenced";
const WRONG_MACHINE: &str = "the lint passes, but a device stops the wrong machine";
const MAX_STEPS: usize = 12;

#[derive(Debug, Clone, Copy)]
enum Route {
    /// `cib-lint --fix --unsafe-fixes`, and then the help of each remaining finding.
    Fix,
    /// `cib-gen spec`, the edits that its messages ask for, and `--adopt`.
    Adopt,
    /// Likewise, but the user completes the specification from the host lists, and does not edit the CIB.
    AdoptUnchecked,
}

struct Journey {
    tutorial: Tutorial,
    folder: TempDir,
}

impl Journey {
    fn new(tutorial: Tutorial) -> Self {
        let journey = Self {
            tutorial,
            folder: TempDir::new().unwrap(),
        };
        journey.write("cib.xml", &journey.tutorial.cib());
        journey.write("corosync.conf", &journey.tutorial.corosync_conf());
        journey
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.folder.path().join(name), text).unwrap();
    }

    fn cib(&self) -> String {
        fs::read_to_string(self.folder.path().join("cib.xml")).unwrap()
    }

    fn run(&self, command: &str) -> RunOutput {
        let (program, arguments) = command.split_once(' ').unwrap();
        let program = optimized(&Path::new(CIB_GEN).with_file_name(program));
        Invocation::new(program)
            .args(arguments.split(' '))
            .current_dir(self.folder.path())
            .run()
            .unwrap()
    }

    fn lint(&self, flags: &str) -> Value {
        let ran = self.run(&format!(
            "cib-lint {flags}--no-config --format=json cib.xml corosync.conf"
        ));
        serde_json::from_str(&ran.stdout).unwrap()
    }

    /// Follows a route, and returns why it has not repaired the cluster.
    fn follow(&self, route: Route) -> Result<(), String> {
        let before = self.lint("");
        let result = match route {
            Route::Fix => self.fix(),
            Route::Adopt | Route::AdoptUnchecked => self.adopt(route),
        };
        let after = self.lint("");
        if after["outcome"] == "passed" && !self.tutorial.wrong_machines(&self.cib()).is_empty() {
            return Err(WRONG_MACHINE.to_owned());
        }

        let verdicts =
            [&before, &after].map(|report| report["clusters"][0]["verdicts"].as_array().unwrap());
        for (old, new) in verdicts[0].iter().zip(verdicts[1]) {
            if old["verdict"] == "fenceable" && new["verdict"] != "fenceable" {
                return Err(WORSE.to_owned());
            }
        }
        result.and_then(|()| self.check_result(&after))
    }

    fn fix(&self) -> Result<(), String> {
        for _ in 0..MAX_STEPS {
            let report = self.lint("--fix --unsafe-fixes ");
            // As in the terminal: only causes, and broken devices before the advice to enable fencing.
            let mut causes: Vec<_> = alarms(&report)
                .filter(|finding| finding["cause"].is_null())
                .collect();
            causes.sort_by_key(|finding| {
                (
                    finding["subject"]["kind"] == "option",
                    finding["help"]
                        .as_str()
                        .is_some_and(|help| help.starts_with("first correct")),
                    finding["effective_severity"] != "error",
                )
            });
            let Some(finding) = causes.first() else {
                break;
            };
            let edited = self.tutorial.edit_cib(&self.cib(), finding);
            self.write("cib.xml", &edited.ok_or_else(|| describe(finding))?);
        }
        Ok(())
    }

    fn adopt(&self, route: Route) -> Result<(), String> {
        let is_checked = matches!(route, Route::Adopt);
        let mut user = self.tutorial.clone();
        if !is_checked {
            user.nodes = user.written_pairs();
        }

        let mut ran = self.run("cib-gen spec --from cib.xml");
        let mut spec = ran.stdout.clone();
        if ran.code != 0 {
            return Err(ran.stderr);
        }
        for step in 0..MAX_STEPS {
            let before = [spec.clone(), self.cib()];
            for help in ran
                .stderr
                .lines()
                .filter_map(|line| line.strip_prefix("  help: "))
            {
                spec = user.edit_spec(&spec, help).unwrap_or(spec);
                if is_checked && let Some(cib) = user.edit_ban(&self.cib(), help) {
                    self.write("cib.xml", &cib);
                }
            }
            if step > 0 && [spec.clone(), self.cib()] == before {
                break;
            }
            self.write("cluster.toml", &spec);
            ran = self.run("cib-gen --base cib.xml --corosync corosync.conf --adopt cluster.toml");
        }
        if ran.code != 0 {
            return Err(ran.stderr);
        }
        self.write("cib.xml", &ran.stdout);
        Ok(())
    }

    fn check_result(&self, report: &Value) -> Result<(), String> {
        if let Some(finding) = alarms(report).next() {
            return Err(format!("remains: {}", describe(finding)));
        }
        let mut checks = report["core_checks"].as_array().unwrap().iter();
        if let Some(check) =
            checks.find(|check| check["result"] == "failed" || check["result"] == "not-checked")
        {
            return Err(check.to_string());
        }

        let cib = self.cib();
        let count = |text: &str| cib.matches(text).count();
        let devices = self.tutorial.device_ids().len();
        let bans = if self.tutorial.is_shared { 0 } else { devices };
        let counts = [
            "class=\"stonith\"",
            "<rsc_location",
            "<cluster_property_set",
        ]
        .map(count);
        // In the lab, every URI leads to the test driver, so a wrong one would go unnoticed.
        if counts[0] != devices
            || counts[1] > bans
            || counts[2] != 1
            || count("name=\"hypervisor_uri\"") != count(URI)
        {
            return Err(format!("an object is redundant or wrong: {counts:?}"));
        }
        Ok(())
    }
}

/// Returns the errors and warnings, except the true one that all nodes share a hypervisor.
fn alarms(report: &Value) -> impl Iterator<Item = &Value> {
    let findings = report["findings"].as_array().unwrap().iter();
    findings.filter(|finding| {
        finding["severity"] != "info" && finding["rule"] != "fence-shared-hypervisor"
    })
}

fn describe(finding: &Value) -> String {
    format!("{}: {}", finding["rule"], finding["help"])
}

#[test]
#[ignore = "slow: many combinations"]
fn both_routes_repair_tutorial_clusters() {
    let numbers = cluster_numbers(sweep_size(140).into());
    let mut worse = 0;
    let dead_ends = [Route::Fix, Route::Adopt].map(|route| {
        let mut dead_ends = 0;
        for &number in &numbers {
            let journey = Journey::new(Tutorial::new(number));
            if let Err(reason) = journey.follow(route) {
                let Tutorial {
                    agent, mistakes, ..
                } = &journey.tutorial;
                println!("{route:?} {number}, {agent} with {mistakes:?}: {reason:?}");
                dead_ends += 1;
                worse += usize::from(reason == WORSE || reason == WRONG_MACHINE);
            }
        }
        println!(
            "{route:?}: {} of {} repaired",
            numbers.len() - dead_ends,
            numbers.len()
        );
        dead_ends
    });
    assert_eq!(worse, 0);
    assert!(
        dead_ends.iter().all(|count| count * 20 <= numbers.len()),
        "{dead_ends:?}"
    );
}

#[test]
#[ignore = "slow: many combinations"]
fn no_route_passes_with_a_wrong_machine() {
    let numbers = cluster_numbers(sweep_size(160).into());
    let mut tutorials = Vec::new();
    for number in numbers {
        let tutorial = Tutorial::with_wrong_domains(number);
        tutorials.extend([
            (number, tutorial.clone()),
            (number, tutorial.with_numbered_domains()),
        ]);
    }

    let mut failures = Vec::new();
    for route in [Route::Fix, Route::Adopt, Route::AdoptUnchecked] {
        let [mut repaired, mut stopped, mut unprovable] = [0; 3];
        for (number, tutorial) in &tutorials {
            let Err(reason) = Journey::new(tutorial.clone()).follow(route) else {
                repaired += 1;
                continue;
            };

            let Tutorial {
                agent,
                mistakes,
                nodes,
                ..
            } = tutorial;
            let case =
                format!("{route:?} {number}, {agent} with {mistakes:?} on {nodes:?}: {reason:?}");
            if reason == WRONG_MACHINE && tutorial.hides_crossed_lists() {
                unprovable += 1;
            } else if reason == WRONG_MACHINE {
                failures.push(case);
            } else {
                println!("{case}");
                stopped += 1;
            }
        }
        println!("{route:?}: {repaired} repaired, {stopped} stopped, {unprovable} unprovable");
        if matches!(route, Route::Adopt) && stopped * 20 > tutorials.len() {
            failures.push(format!("{stopped} dead ends of `--adopt`"));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
#[ignore = "live: needs the fencer, libvirtd and the agents"]
fn repaired_devices_stop_the_right_domain() {
    let Some(lab) = Lab::require("the fencing of repaired clusters") else {
        return;
    };
    let mut cases = Vec::new();
    for number in cluster_numbers(sample_or_full(10, 140)) {
        for (name, tutorial, route) in [
            ("Fix", Tutorial::new(number), Route::Fix),
            ("Adopt", Tutorial::new(number), Route::Adopt),
            (
                "Domains",
                Tutorial::with_wrong_domains(number),
                Route::Adopt,
            ),
        ] {
            let journey = Journey::new(tutorial);
            if journey.follow(route).is_ok() {
                cases.push(Case {
                    name: format!("{name}-{number}"),
                    guest: journey.tutorial.guest,
                    cib: journey.cib(),
                    has_all_names: true,
                });
            }
        }
    }

    lab.record(&cases, &[]);
    let failed = cases.iter().filter(|case| !lab.was_fenced(case));
    let failed: Vec<_> = failed.map(|case| &case.name).collect();
    println!("{} of {} fenced", cases.len() - failed.len(), cases.len());
    assert!(!cases.is_empty() && failed.is_empty(), "{failed:?}");
}
