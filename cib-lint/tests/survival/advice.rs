//! Follows the advice of one report for each kind of mistake, and expects that nothing is left to do.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use cib_tests::remedy::{Advice, reloads_quorum_aid};
use cib_tests::run::Invocation;
use cib_tests::sample_size::sample_or_full;
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use serde_json::Value;

use crate::cluster::{Agent, Cluster};
use crate::command::{Report, cib_lint, text, write_files};
use crate::evidence::lacks_targets;
use crate::generator::{generate, healthy, random_for};
use crate::mistakes::Mistake;
use crate::period::NOW;
use crate::truth::Truth;
use crate::{by_hand, parallel};

/// A cluster before and after a mistake.
struct Case {
    number: u64,
    mistake: Mistake,
    healthy: Cluster,
    broken: Cluster,
}

/// The part of a report that the administrator acts on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Source {
    /// The fix or the command of each finding, and its help if it has neither.
    Fixes,
    /// Only the first remedy in the help of each finding.
    Helps,
    /// Only the helps of the rules that a check lists as its causes.
    Lines,
}

/// Returns the first clusters in which a mistake does harm now, and whose files show that.
fn cases(mistake: Mistake) -> Vec<Case> {
    let case = |number| {
        let mut random = random_for(number);
        let healthy = healthy(&mut random);
        let mut broken = healthy.clone();
        let is_case = !healthy.changes_later()
            && !lacks_targets(&healthy)
            && mistake.plant(&mut broken, &mut random)
            && needs_advice(&broken);
        is_case.then_some(Case {
            number,
            mistake,
            healthy,
            broken,
        })
    };
    let cases: Vec<_> = (0..5000)
        .filter_map(case)
        .take(sample_or_full(3, 20))
        .collect();
    assert!(!cases.is_empty(), "{mistake:?} never does harm");
    cases
}

fn needs_advice(cluster: &Cluster) -> bool {
    // A wrong device in a level always has a fallback here, but the lint warns about it.
    let has_wrong_level = cluster.levels.iter().any(|level| {
        let mut devices = level.devices.iter();
        devices.any(|id| !cluster.device(id).accepts(level.target))
    });
    has_wrong_level || Truth::at(cluster, NOW).has_problem(cluster)
}

/// Returns whether `--fix --unsafe-fixes` corrects the finding.
fn has_fix(finding: &Value) -> bool {
    matches!(text(&finding["fix"]["safety"]), "safe" | "unsafe")
}

/// Returns whether the finding has a command that is complete. The command for a new device has placeholders.
fn has_command(finding: &Value) -> bool {
    finding["command"].is_string() && !text(&finding["command"]).contains("=ADDRESS")
}

/// Runs a command on the CIB of a folder. Without a network, pcs does not look for the nodes.
fn run_command(command: &str, folder: &Path) {
    // pcs does not pass `CIB_file` on to Pacemaker's tools.
    let script = format!(r#"pcs() {{ command pcs -f "$CIB_file" "$@"; }}; {command}"#);
    let ran = Invocation::new("unshare")
        .args(["--net", "sh", "-c", &script])
        .env("CIB_file", folder.join("cib.xml"))
        .run()
        .unwrap();
    assert_eq!(ran.code, 0, "{command}: {ran:?}");
}

/// Returns the CIB of a folder after the first remedy of a finding, if its words say exactly what to write.
fn edited_cib(finding: &Value, folder: &Path) -> Option<String> {
    if finding["file"] != "cib.xml" {
        return None;
    }
    let offset =
        |end: &str| usize::try_from(finding["primary"][end]["offset"].as_u64().unwrap()).unwrap();
    let advice = Advice {
        help: text(&finding["help"]),
        subject: text(&finding["subject"]["id"]),
        span: offset("start")..offset("end"),
    };
    advice.follow(&fs::read_to_string(folder.join("cib.xml")).unwrap())
}

/// Returns whether a check lists the rule of a finding as a cause.
fn is_in_line(finding: &Value, report: &Report) -> bool {
    let mut checks = report.list("core_checks").iter();
    checks.any(|check| {
        check["causes"]
            .as_array()
            .unwrap()
            .contains(&finding["rule"])
    })
}

/// Follows the advice of each cause, and describes what is still wrong afterwards.
fn remaining_problems(case: &Case, source: Source) -> Option<String> {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    write_files(&case.broken, folder);
    let before = Report::of_lint(folder);
    let causes: Vec<_> = before
        .alarms()
        .filter(|finding| finding["cause"].is_null())
        .filter(|finding| source != Source::Lines || is_in_line(finding, &before))
        .collect();

    // The changes by hand come first, because they rewrite the files.
    let (exact, manual): (Vec<&Value>, Vec<_>) = causes.iter().partition(|finding| match source {
        Source::Fixes => has_fix(finding) || has_command(finding),
        Source::Helps | Source::Lines => edited_cib(finding, folder).is_some(),
    });
    let mut cluster = case.broken.clone();
    for finding in manual {
        by_hand::follow(text(&finding["help"]), &mut cluster, &case.healthy);
    }
    write_files(&cluster, folder);
    // An edit moves only the text after it.
    for finding in exact.into_iter().rev() {
        if source != Source::Fixes {
            if let Some(cib) = edited_cib(finding, folder) {
                fs::write(folder.join("cib.xml"), cib).unwrap();
            }
        } else if has_fix(finding) {
            let rule = text(&finding["rule"]);
            cib_lint(folder, &["--fix", "--unsafe-fixes", "--select", rule]);
        } else {
            run_command(text(&finding["command"]), folder);
        }
    }

    let after = Report::of_lint(folder);
    let mut problems = String::new();
    for finding in after.alarms().filter(|_| source != Source::Lines) {
        let _ = writeln!(problems, "  left: {}", finding["message"]);
    }
    for check in after.list("core_checks") {
        if !matches!(text(&check["result"]), "passed" | "not-applicable") {
            let _ = writeln!(problems, "  left: {check}");
        }
    }
    if causes.is_empty() {
        problems += "  there was no advice\n";
    }
    if problems.is_empty() {
        return None;
    }
    for finding in causes {
        let _ = writeln!(problems, "  after {}: {}", finding["rule"], finding["help"]);
    }
    Some(format!(
        "{:?} in cluster {}, by the {source:?}:\n{problems}",
        case.mistake, case.number
    ))
}

#[test]
#[ignore = "crm-pcs: needs pcs and crm_simulate"]
fn checks_pass_after_following_the_advice() {
    let tools = [Tool::Pcs, Tool::CrmSimulate, Tool::Unshare];
    if !require("the advice for generated mistakes", &tools) {
        return;
    }
    let mut mistakes = Mistake::ALL.to_vec();
    mistakes.dedup();
    let results = parallel::map(parallel::processors(), &mistakes, |mistake| {
        let cases = cases(*mistake);
        let by_each_source = |case| {
            [Source::Fixes, Source::Helps, Source::Lines]
                .map(|source| remaining_problems(case, source))
        };
        cases.iter().map(by_each_source).collect::<Vec<_>>()
    })
    .concat();

    let problems: Vec<_> = results
        .iter()
        .flatten()
        .flatten()
        .map(String::as_str)
        .collect();
    println!("{} kinds, {} clusters", mistakes.len(), results.len());
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
#[ignore = "slow: many combinations"]
fn no_cluster_gets_a_reload_with_diskless_sbd() {
    let folder = tempfile::tempdir().unwrap();
    let mut restarts = 0;
    for number in (0..).take(sample_or_full(60, 2000)) {
        let (mut cluster, _) = generate(number);
        cluster.add_diskless_sbd();
        // With a disk, a reload is harmless.
        cluster.devices.retain(|device| device.agent != Agent::Sbd);
        write_files(&cluster, folder.path());
        for finding in Report::of_lint(folder.path()).list("findings") {
            let help = text(&finding["help"]);
            assert!(
                !reloads_quorum_aid(text(&finding["message"]), help),
                "{number}: {help}"
            );
            restarts += usize::from(help.contains("after a reload, sbd"));
        }
    }
    assert!(restarts > 0);
}
