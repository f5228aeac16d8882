//! The reports agree with what the rules declare: no report says that a node can be fenced, or that a core check has
//! passed, beside a finding that says otherwise.

#![expect(
    clippy::unwrap_used,
    clippy::print_stdout,
    reason = "this file has only tests and their helpers, and prints its figures"
)]

use std::fmt::Write as _;

use cib_lint::fencing::{Coverage, FencedNode, FencingReport, of_files};
use cib_lint::status::{self, StatusOptions};
use cib_lint::{Linter, Project};
use cib_model::schema::ValidationReport;
use cib_model::value::DateTime;
use cib_model::xml::Root;
use cib_model::{Cluster, SourceFile, parse};
use cib_rules::finding::Finding;
use cib_rules::internal::{CoreCheck, Meaning, meaning, traits};
use cib_rules::{ALL, Context, Example, Rule};
use cib_tests::cases::{self, unmark, whole_document};

use crate::examples::config;

fn is_cib(text: &str) -> bool {
    parse(&SourceFile::new("", text)).is_ok_and(|parsed| parsed.root != Root::Unknown)
}

/// Returns the files of an example, with the nodes and required parameters that it leaves out.
fn completed(example: &Example) -> Vec<SourceFile> {
    let mut sources = Vec::new();
    for (name, marked) in example.texts() {
        let mut text = unmark(marked).0;
        if marked == example.xml && is_cib(&text) {
            let nodes = r#"<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>"#;
            text = with_status(&with_required_parameters(
                &whole_document(&text).0.replace("<nodes/>", nodes),
            ));
        }
        sources.push(SourceFile::new(name, text));
    }
    sources
}

/// Adds a hidden value for each missing parameter, without which no device would work anyway.
fn with_required_parameters(text: &str) -> String {
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let mut text = text.to_owned();
    for device in cluster.fence_devices().iter().rev() {
        let sets = &device.resource.primitive.instance_attributes;
        let Some(set) = sets.first() else {
            continue;
        };
        for names in cluster.missing_parameters(&device.resource) {
            let (id, name) = (device.id(), names[0]);
            let added = format!(
                r#"<instance_attributes id="{id}-{name}-set"><nvpair id="{id}-{name}-added" name="{name}" value="****"/></instance_attributes>"#
            );
            text.insert_str(set.place.whole.end() as usize, &added);
        }
    }
    text
}

/// Adds a status in which all nodes are online, unless there is one.
fn with_status(text: &str) -> String {
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let mut status = String::new();
    for node in parsed.cib.nodes() {
        if let (Some(id), Some(name)) = (&node.id, &node.uname) {
            let (id, name) = (id.as_str(), name.as_str());
            let online = r#"in_ccm="true" crmd="online" join="member" expected="member""#;
            write!(status, r#"<node_state id="{id}" uname="{name}" {online}/>"#).unwrap();
        }
    }
    if parsed.cib.status.is_some() || parsed.cib.have_quorum.is_some() {
        return text.to_owned();
    }
    text.replacen("<cib ", r#"<cib have-quorum="1" dc-uuid="1" "#, 1)
        .replace("</cib>", &format!("<status>{status}</status></cib>"))
}

/// Returns the findings of a rule that concern a core check.
fn core_findings(
    rule: &'static Rule,
    example: &Example,
    sources: &[SourceFile],
) -> Vec<(Finding, Meaning)> {
    let found = Project::load_each(sources, &config(&[rule], example), |project| {
        let validation = ValidationReport::new(project.cluster.parsed(), None, None);
        let mut context = Context::new(project.cluster, &validation, project.companions);
        context.hosts = project.hosts;
        (rule.check)(&mut context);
        let mut found = Vec::new();
        for finding in context.take_findings() {
            let meaning = meaning(project.cluster, rule, &finding);
            if meaning != Meaning::NOT_CORE {
                found.push((finding, meaning));
            }
        }
        Some(found)
    });
    found.into_iter().flatten().flatten().collect()
}

/// Returns the result of each core check, with all rules.
fn core_results(example: &Example, sources: &[SourceFile]) -> Vec<String> {
    let review = Linter::new(config(ALL, example)).review(sources);
    let report = serde_json::to_value(review).unwrap();
    let checks = report["core_checks"].as_array().unwrap().iter();
    checks
        .map(|check| check["result"].as_str().unwrap().to_owned())
        .collect()
}

fn can_be_fenced(node: &FencedNode) -> bool {
    !node.coverage.is_gap() && node.coverage != Coverage::Undecided
}

/// Returns whether `fencing` gives an all-clear that a finding disputes. A second device or level may be a fallback.
fn is_false_all_clear(fencing: &FencingReport, finding: &Finding) -> bool {
    let has_no_fallback = |node: &&FencedNode| match &node.ways[..] {
        [way] if way.level.is_some() => true,
        [_, _, ..] => !can_be_fenced(node),
        ways => {
            let devices = ways.iter().flat_map(|way| &way.devices).count();
            // Many examples have a device for only one of the nodes.
            devices == 1
                || (devices == 0 && (can_be_fenced(node) || finding.message.contains(&node.name)))
        }
    };
    let nodes: Vec<_> = fencing.nodes.iter().filter(has_no_fallback).collect();
    // An entry for a node that has left concerns no other.
    !nodes.is_empty()
        && nodes.into_iter().all(can_be_fenced)
        && !finding.message.contains("`node9`")
}

/// Returns whether monitoring says nothing about fencing. `false` if the example has no status.
fn is_monitoring_silent(example: &Example, sources: &[SourceFile]) -> bool {
    let reports = status::of_files(
        sources,
        example.pacemaker,
        &StatusOptions::at(DateTime::utc(2026, 1, 1)),
    );
    reports.into_iter().flatten().any(|report| {
        let mut output = Vec::new();
        status::nagios(Ok(&report), &mut output).unwrap();
        !String::from_utf8(output).unwrap().contains("fenc")
    })
}

#[test]
fn reports_agree_with_declared_traits() {
    let (mut examples, mut disputing, mut contradictions) = (0, 0, Vec::new());
    for rule in ALL.iter().filter(|rule| traits(rule).core_check.is_some()) {
        for example in cases::bad(rule)
            .iter()
            .filter(|example| example.target.is_none() && example.platform.is_none())
        {
            let sources = completed(example);
            let findings = core_findings(rule, example, &sources);
            if findings.is_empty() {
                continue;
            }
            examples += 1;
            let mut contradict = |report: &str| {
                contradictions.push(format!("{report}: {}: {}", rule.id, example.title));
            };
            let results = core_results(example, &sources);
            for (check, result) in CoreCheck::ALL.into_iter().zip(&results) {
                if findings.iter().any(|(_, meaning)| meaning.fails(check)) && result != "failed" {
                    contradict(&format!("{check:?}"));
                }
            }
            let fencing = of_files(&sources, example.pacemaker)
                .into_iter()
                .flatten()
                .next();
            let Some(fencing) = fencing else { continue };
            if results[0] == "passed" && !fencing.nodes.iter().all(can_be_fenced) {
                contradict("the check of fencing");
            }
            let Some((finding, _)) = findings
                .iter()
                .find(|(_, meaning)| meaning.effect.disputes_fencing())
            else {
                continue;
            };
            disputing += 1;
            if is_false_all_clear(&fencing, finding) {
                contradict("fencing");
            }
            if !fencing.nodes.iter().all(can_be_fenced) && is_monitoring_silent(example, &sources) {
                contradict("monitoring");
            }
        }
    }
    println!("{examples} examples concern a core check, and {disputing} of them dispute fencing");
    assert!(contradictions.is_empty(), "{}", contradictions.join("\n"));
    assert!(disputing >= 100, "{disputing}");
}

/// `fence_mpath` reports a node as off if it does not find its key, so the fencer tries no later level.
#[test]
fn later_level_does_not_make_up_for_a_wrong_key() {
    for (key, is_covered) in [("a1", true), ("A1", false)] {
        let text = format!(
            "node 1: node1\nnode 2: node2\n\
             primitive disk stonith:fence_mpath params devices=/dev/mapper/mpatha pcmk_host_map=\"node1:{key};node2:a2\" meta provides=unfencing\n\
             primitive board stonith:fence_ipmilan params ip=10.9.0.1 username=fence password_script=/usr/local/bin/bmc pcmk_host_list=node1\n\
             fencing_topology node1: disk board\n"
        );
        let mut reports = of_files(&[SourceFile::new("cluster.crm", text)], None).into_iter();
        let report = reports.next().unwrap().unwrap();
        assert_eq!(can_be_fenced(&report.nodes[0]), is_covered, "{key}");
    }
}
