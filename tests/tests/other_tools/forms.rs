//! One cluster gives one answer: as XML, as the output of crm and pcs, and as commands.
//!
//! The answer is the warnings and errors about fencing and quorum, the verdict of `fencing`, and the drill. Each difference
//! must have one of the [`reasons`], and none of them excuses a false all-clear.
//! `--nocapture` lists the differences and the counts.

#![expect(clippy::print_stdout, reason = "the counts are for the manual")]

mod answer;
mod clusters;
mod comparison;
mod printers;
pub(super) mod reasons;
mod second_mistake;

use std::{env, fs};

use cib_lint::Severity;
use cib_model::SourceFile;
use cib_tests::corpus;
use cib_tests::sample_size::{is_full, one_in};
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;

use crate::shown::parallel_filter_map;
use answer::{Answer, findings, findings_from, is_core};
use clusters::TestCluster;
use comparison::{Comparison, Tally};
use printers::{Form, Printed, Printers};

/// Compares each form of the clusters with their XML, and fails on a difference that has no reason.
fn compare(clusters: &[TestCluster], print: impl Fn(&TestCluster) -> Printed + Sync) {
    let clusters: Vec<_> = clusters.iter().collect();
    let results = parallel_filter_map(&clusters, |cluster| {
        let of_xml = &Answer::of_xml(cluster);
        let (mut tally, mut differences) = (Tally::default(), Vec::new());
        for (form, text) in print(cluster).forms(cluster) {
            let comparison = Comparison::new(cluster, of_xml, form, &text);
            tally.add(Tally::of(&comparison));
            if let Some(difference) = comparison.difference() {
                let line = format!("{form:?}: {}: {difference}", cluster.name);
                differences.push((reasons::explain(&comparison).first().copied(), line));
            }
        }
        Some((tally, differences))
    });
    let (mut tally, mut differences) = (Tally::default(), Vec::new());
    for (own_tally, own_differences) in results {
        tally.add(own_tally);
        differences.extend(own_differences);
    }
    differences.sort();
    for same in differences.chunk_by(|one, next| one.0 == next.0) {
        println!("{} times: {}", same.len(), same[0].0.unwrap_or("NO REASON"));
        for (_, line) in same {
            println!("  {line}");
        }
    }
    println!("{} clusters\n{tally}", clusters.len());
    assert!(!clusters.is_empty(), "nothing was compared");
    let is_explained = differences.iter().all(|(reason, _)| reason.is_some());
    assert!(is_explained, "a difference has no reason: see above");
}

/// Returns all clusters with `CIB_FULL=1`, and otherwise one in `n`.
fn sample(n: u64, clusters: Vec<TestCluster>) -> Vec<TestCluster> {
    if !is_full() {
        announce(
            "the forms of most clusters",
            "CIB_FULL=1, which takes up to an hour",
        );
    }
    one_in(n, clusters, |cluster| cluster.name.clone())
}

/// Returns the first example of each rule, and a [`sample`] of the others: the tools need seconds for each.
fn sampled_examples() -> Vec<TestCluster> {
    let (mut first, mut others) = (Vec::new(), Vec::new());
    for mut examples in clusters::examples_by_rule().into_iter().map(Vec::into_iter) {
        first.extend(examples.next());
        others.extend(examples);
    }
    first.extend(sample(6, others));
    first
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn examples_give_one_answer_in_all_forms() {
    if require("the forms of the examples", &[Tool::Crm, Tool::Pcs]) {
        let printers = Printers::new();
        compare(&sampled_examples(), |it| printers.print(it));
    }
}

#[test]
#[ignore = "crm-pcs: needs crm, pcs and the corpus"]
fn corpus_gives_one_answer_in_all_forms() {
    let what = "the forms of the corpus";
    if require(what, &[Tool::Crm, Tool::Pcs])
        && let Some(files) = corpus::files(what).unwrap()
    {
        let printers = Printers::new();
        compare(&sample(20, clusters::of_corpus(&files)), |it| {
            printers.print(it)
        });
    }
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn healthy_clusters_get_no_new_warning_in_any_form() {
    if !require("the forms of healthy clusters", &[Tool::Crm, Tool::Pcs]) {
        return;
    }
    let (printers, clusters) = (Printers::new(), clusters::fixtures("healthy"));
    let clusters: Vec<_> = clusters.iter().collect();
    let new = parallel_filter_map(&clusters, |cluster| {
        let xml = SourceFile::new("cib.xml", cluster.xml.as_str());
        let expected = findings(cluster, &xml, |_| true);
        let mut new = Vec::new();
        for (form, text) in printers.print(cluster).forms(cluster) {
            // Only the list of nodes shows that one node needs neither fencing nor quorum.
            if cluster.members.len() == 1 && !form.has_nodes() {
                continue;
            }
            for finding in &findings(cluster, &text, |_| true) - &expected {
                new.push(format!("{form:?}: {}: {finding:?}", cluster.name));
            }
        }
        Some(new)
    });
    assert_eq!(new.concat(), Vec::<String>::new());
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn each_reason_is_needed() {
    if !require("the reasons for a difference", &[Tool::Crm, Tool::Pcs]) {
        return;
    }
    let (printers, mut clusters) = (Printers::new(), clusters::examples_by_rule().concat());
    let corpus = corpus::files("the reasons whose example is in the corpus").unwrap();
    clusters.extend(clusters::of_corpus(corpus.as_deref().unwrap_or_default()));
    if !printers.can_print(Form::PcsCommands) {
        announce(
            "the reasons that concern pcs commands",
            "pcs 0.12, as in `.ci/full releases`",
        );
    }

    for reason in reasons::REASONS {
        // The name of a rule's example starts with `RULE: `.
        let needs_corpus = reason.examples.iter().any(|name| !name.contains(": "));
        if !printers.can_print(reason.form) || (needs_corpus && corpus.is_none()) {
            continue;
        }
        let mut unneeded_rules = reason.loses_only.unwrap_or_default().to_vec();
        for name in reason.examples {
            let cluster = clusters.iter().find(|it| it.name == *name).expect(name);
            let forms = printers.print(cluster).forms(cluster);
            let (form, text) = forms
                .iter()
                .find(|(form, _)| *form == reason.form)
                .expect(name);
            let comparison = Comparison::new(cluster, &Answer::of_xml(cluster), *form, text);
            assert!(
                comparison.difference().is_some(),
                "`{name}` agrees, but is listed: {}",
                reason.text
            );
            assert_eq!(reasons::explain(&comparison), [reason.text], "{name}");
            for (lost, _) in comparison.lost_findings() {
                unneeded_rules.retain(|rule| *rule != lost);
            }
        }
        assert_eq!(unneeded_rules, [""; 0], "no longer lost: {}", reason.text);
    }
}

/// The releases of pcs whose output is in `fixtures/forms`.
const RECORDED: [&str; 3] = ["0.10", "0.11", "0.12"];

fn recorded(cluster: &TestCluster, pcs: &str) -> Printed {
    let folder = clusters::fixture_folder("forms");
    let read = |suffix: &str| fs::read_to_string(folder.join(format!("{}.{suffix}", cluster.name)));
    Printed {
        crm: Some(read("crm.txt").unwrap()),
        pcs: Some(read(&format!("pcs-{pcs}.txt")).unwrap()),
        pcs_commands: Some(read("pcs-0.12.cmd").unwrap()),
    }
}

#[test]
fn recorded_forms_give_one_answer() {
    for cluster in clusters::fixtures("forms") {
        let of_xml = &Answer::of_xml(&cluster);
        assert!(
            !of_xml.findings.is_empty() && of_xml.has_drill(),
            "{}",
            cluster.name
        );
        for pcs in RECORDED {
            for (form, text) in recorded(&cluster, pcs).forms(&cluster) {
                let comparison = Comparison::new(&cluster, of_xml, form, &text);
                let name = format!("{form:?} of {} with pcs {pcs}", cluster.name);
                assert!(!comparison.has_false_all_clear(), "{name}");
                if form == Form::PcsCommandsWithoutNodes && cluster.name == "named-race" {
                    // Nothing shows that this script is whole, or that there are two nodes, so the race is an info.
                    assert_eq!(
                        comparison.difference().unwrap().trim(),
                        "-fence-race",
                        "{name}"
                    );
                    let with_infos = findings_from(Severity::Info, &cluster, &text, is_core);
                    assert!(with_infos.is_superset(&of_xml.findings), "{name}");
                } else if form.has_nodes() || cluster.name.starts_with("named-") {
                    assert_eq!(comparison.difference(), None, "{name}");
                }
            }
        }
    }
}

/// With `UPDATE=1`, records what the installed tools print.
#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn installed_tools_print_forms_with_one_answer() {
    if !require("the recorded forms", &[Tool::Crm, Tool::Pcs]) {
        return;
    }
    let (printers, clusters) = (Printers::new(), clusters::fixtures("forms"));
    compare(&clusters, |cluster| printers.print(cluster));
    if env::var_os("UPDATE").is_none() {
        return;
    }
    let release = &printers.pcs_release[.."0.12".len()];
    for cluster in &clusters {
        let printed = printers.print(cluster);
        for (suffix, text) in [
            ("crm.txt".to_owned(), printed.crm),
            (format!("pcs-{release}.txt"), printed.pcs),
            (format!("pcs-{release}.cmd"), printed.pcs_commands),
        ] {
            if let Some(text) = text {
                let name = format!("{}.{suffix}", cluster.name);
                fs::write(clusters::fixture_folder("forms").join(name), text).unwrap();
            }
        }
    }
}
