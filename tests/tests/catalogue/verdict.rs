//! The verdicts agree with what the rules declare: no node can be fenced, and no core check passes, beside a finding that
//! says otherwise. `cib-lint/tests/cli/core_checks/verdict.rs` compares each command with these verdicts.

#![expect(clippy::print_stdout, reason = "the tests print their figures")]

use cib_lint::fencing::{FencedNode, FencingCheck};
use cib_lint::{Config, CoreStatus, Fenceability, Linter, Outcome, Project};
use cib_model::SourceFile;
use cib_model::schema::ValidationReport;
use cib_rules::finding::Finding;
use cib_rules::internal::{Classification, CoreCheck, Impact, classify, traits};
use cib_rules::{ALL, Context, Example, Rule};
use cib_tests::cases::{self, completed};
use cib_tests::differences::{Differences, Known};

use crate::examples::config;

const DIFFERENT: &[Known] = &[
    Known {
        reason: "only the entry of another target is wrong",
        release: "",
        cases: &[
            "fence-domain-of-another-node: The domain has the name of the other node",
            "fence-domain-of-another-node: `node2` is mapped to the domain of `node1`",
            "fence-plug-fixed: The old name of the parameter",
            "fence-target-unknown: A name in a map",
            "fence-target-unknown: The full name of a node",
            "fence-target-unknown: `node2.example.com` instead of `node2`",
        ],
    },
    Known {
        reason: "another level of the node works",
        release: "",
        cases: &[
            "fencing-level-device-spent: The same again",
            "fencing-level-unknown-device: A slip",
            "fencing-level-unknown-device: No watchdog",
            "fencing-level-wrong-device: Nodes that a pattern names",
            "fencing-level-wrong-device: The device of the other node",
        ],
    },
];

/// Returns the findings of a rule that concern a core check.
fn core_findings(
    rule: &'static Rule,
    example: &Example,
    sources: &[SourceFile],
) -> Vec<(Finding, Classification)> {
    let found = Project::load_each(sources, &config(&[rule], example), |project| {
        let validation = ValidationReport::new(project.cluster.parsed(), None, None);
        let mut context = Context::new(project.cluster, &validation, project.companions);
        context.hosts = project.hosts;
        (rule.check)(&mut context);
        let mut found = Vec::new();
        for finding in context.take_findings() {
            let classification = classify(&context, rule, &finding);
            if classification != Classification::NOT_CORE {
                found.push((finding, classification));
            }
        }
        Some(found)
    });
    found.into_iter().flatten().flatten().collect()
}

/// Returns whether a node has no way without this device.
fn depends_on(node: &FencedNode, id: &str) -> bool {
    let ways = &node.ways;
    !ways.is_empty()
        && ways.iter().all(|way| match way.level {
            Some(_) => way.devices.iter().any(|device| device.name == id),
            None => way.devices.iter().all(|device| device.name == id),
        })
}

/// Describes an all-clear for a node whose fencing a finding disputes.
fn false_all_clear(check: &FencingCheck, finding: &Finding) -> Option<String> {
    let is_named = |node: &FencedNode| finding.message.contains(&format!("`{}`", node.name));
    let names_some = check.report.nodes.iter().any(is_named);

    for (node, judged) in check.report.nodes.iter().zip(&check.nodes) {
        let is_concerned = match finding.subject.kind {
            "node" => finding.subject.id == node.name,
            "primitive" => depends_on(node, &finding.subject.id) && (is_named(node) || !names_some),
            _ => false,
        };
        if is_concerned && judged.verdict == Fenceability::Fenceable {
            return Some(format!(
                "{} can be fenced, but {}",
                node.name, finding.message
            ));
        }
    }

    let is_all_clear = check
        .nodes
        .iter()
        .all(|node| node.verdict == Fenceability::Fenceable);
    is_all_clear.then(|| format!("all nodes can be fenced, but {}", finding.message))
}

#[test]
#[ignore = "slow: many combinations"]
fn reports_agree_with_declared_traits() {
    let mut differences = Differences::default();
    let (mut examples, mut disputing) = (0, 0);
    for rule in ALL.iter().filter(|rule| traits(rule).core_check.is_some()) {
        for example in cases::bad(rule) {
            let sources = completed(example);
            let findings = core_findings(rule, example, &sources);
            if findings.is_empty() {
                continue;
            }
            examples += 1;

            let name = format!("{}: {}", rule.id, example.title);
            let mut config = config(ALL, example);
            // With these, no core check runs.
            (config.target, config.platform) = (None, None);
            let results = Linter::new(config.clone()).review(&sources).core_checks();
            let fencing = FencingCheck::new(&sources, &config).ok();
            if let Some(check) = fencing.as_ref().filter(|check| check.nodes.len() > 1) {
                let lint = &results[0].outcome;
                let agrees =
                    (lint.status == CoreStatus::Failed) == (check.outcome == Outcome::Failed);
                let difference =
                    format!("`fencing` gives {:?}, and the lint {lint:?}", check.outcome);
                assert!(agrees, "{name}: {difference}");
            }

            for (finding, classification) in findings {
                for result in results
                    .iter()
                    .filter(|result| classification.concerns(result.check))
                {
                    let status = result.outcome.status;
                    let agrees = match classification.impact {
                        // The nodes decide this, and are checked below.
                        _ if result.check == CoreCheck::Fencing
                            && classification.effect.disputes_fencing() =>
                        {
                            true
                        }
                        Impact::Fails => status == CoreStatus::Failed,
                        Impact::LeavesOpen => status != CoreStatus::Passed,
                        Impact::Warns => true,
                    };
                    let is_right = agrees && result.rules.contains(&rule.id);
                    differences.add(&name, (!is_right).then(|| format!("{result:?}")));
                }

                if classification.effect.disputes_fencing()
                    && let Some(check) = &fencing
                {
                    disputing += 1;
                    differences.add(&name, false_all_clear(check, &finding));
                }
            }
        }
    }

    println!("{examples} examples concern a core check, and {disputing} findings dispute fencing");
    differences.assert_all_known(DIFFERENT);
    assert!(disputing >= 100, "{disputing}");
}

/// `fence_mpath` reports a node as off if it does not find its key, so the fencer tries no later level.
#[test]
fn later_level_does_not_make_up_for_a_wrong_key() {
    for (key, verdict) in [
        ("a1", Fenceability::Fenceable),
        ("A1", Fenceability::Broken),
    ] {
        let text = format!(
            "node 1: node1\nnode 2: node2\n\
             primitive disk stonith:fence_mpath params devices=/dev/mapper/mpatha pcmk_host_map=\"node1:{key};node2:a2\" meta provides=unfencing\n\
             primitive board stonith:fence_ipmilan params ip=10.9.0.1 username=fence password_script=/usr/local/bin/bmc pcmk_host_list=node1\n\
             fencing_topology node1: disk board\n"
        );
        let check = FencingCheck::new(&[SourceFile::new("cluster.crm", text)], &Config::default());
        assert_eq!(check.unwrap().nodes[0].verdict, verdict, "{key}");
    }
}
