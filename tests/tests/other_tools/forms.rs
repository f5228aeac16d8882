//! One cluster gives one answer: as XML, as the output of crm and pcs, and as commands.
//!
//! The answer is the warnings and errors about fencing and quorum, the verdict of `fencing`, and the drill. Each difference
//! must have one of the [`reasons`], and a false all-clear must also be listed by name.
//! `--nocapture` lists the differences and the counts.

#![expect(clippy::print_stdout, reason = "the counts are for the manual")]
#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

mod answer;
mod clusters;
mod comparison;
mod printers;
pub(super) mod reasons;

use std::{env, fs};

use cib_lint::Severity;
use cib_model::SourceFile;
use cib_tests::corpus;
use cib_tests::differences::Differences;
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
        let mut all_clears = Vec::new();
        for (form, text) in print(cluster).forms(cluster) {
            let comparison = Comparison::new(cluster, of_xml, form, &text);
            all_clears.push((
                format!("{form:?}: {}", cluster.name),
                comparison.has_false_all_clear(),
            ));
            tally.add(Tally::of(&comparison));
            if let Some(difference) = comparison.difference() {
                let line = format!("{form:?}: {}: {difference}", cluster.name);
                differences.push((reasons::explain(&comparison), line));
            }
        }
        Some((tally, differences, all_clears))
    });
    let (mut tally, mut differences) = (Tally::default(), Vec::new());
    let mut false_all_clears = Differences::default();
    for (own_tally, own_differences, all_clears) in results {
        for (case, is_false) in all_clears {
            false_all_clears.add(&case, is_false.then(|| "a false all-clear".to_owned()));
        }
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
    false_all_clears.assert_known(reasons::FALSE_ALL_CLEARS);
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
fn second_mistake_hides_no_finding_of_examples() {
    if require("a second mistake", &[Tool::Crm, Tool::Pcs]) {
        let printers = Printers::new();
        check_second_mistakes(&sampled_examples(), |it| printers.print(it));
    }
}

/// Fails if a mistake that has nothing to do with fencing hides a finding about it.
fn check_second_mistakes(clusters: &[TestCluster], print: impl Fn(&TestCluster) -> Printed + Sync) {
    let clusters: Vec<_> = clusters.iter().collect();
    let results = parallel_filter_map(&clusters, |cluster| {
        let mut results = Vec::new();
        for (form, text) in print(cluster).forms(cluster) {
            let expected = findings(cluster, &text, is_core);
            if expected.is_empty() {
                continue;
            }
            for (mistake, text) in with_second_mistake(form, &text) {
                let hidden = &expected - &findings(cluster, &text, is_core);
                let line = format!("{form:?} with {mistake:?}: {}: {hidden:?}", cluster.name);
                let mut rules = hidden.iter().map(|(rule, _)| *rule);
                results.push(
                    match rules.find(|it| !reasons::is_in_doubt(it, &cluster.xml)) {
                        Some(_) => Err(line),
                        None => Ok(hidden.is_empty()),
                    },
                );
            }
        }
        Some(results)
    });
    let results = results.concat();
    let kept = results.iter().filter(|it| **it == Ok(true)).count();
    println!(
        "{kept} of {} second mistakes hide no finding",
        results.len()
    );
    let errors: Vec<_> = results.into_iter().filter_map(Result::err).collect();
    assert!(kept > 0 && errors.is_empty(), "{errors:#?}");
}

/// Returns copies of a text, each with one more mistake or code block.
fn with_second_mistake(form: Form, text: &SourceFile) -> Vec<(&'static str, SourceFile)> {
    let lines: &[&str] = match form {
        Form::CrmOutput | Form::CrmCommandsWithoutNodes => &[
            "location on-one other 100 node9",
            "colocation together inf: missing other",
            "primitive broken",
            "ordr first Mandatory: one other",
        ],
        Form::PcsOutput => &["Order Constraints:\n  start other and so on"],
        Form::PcsCommands | Form::PcsCommandsWithoutNodes => &[
            "pcs resource update missing ip=192.0.2.1",
            "pcs constraint order missing then other",
            "pcs resource creat other ocf:pacemaker:Dummy",
            "pcs resource create other ocf:pacemaker:Dummy $OPTIONS",
            "pcs resource move other",
        ],
        Form::XmlWithoutNodes => &[],
    };
    let mut copies = Vec::new();
    for line in lines {
        let changed = match text.text().strip_suffix("END\n") {
            Some(open) => format!("{open}{line}\nEND\n"),
            None => format!("{}{line}\n", text.text()),
        };
        copies.push((*line, SourceFile::new(text.name(), changed)));
    }
    let excerpt = match form {
        Form::CrmOutput => "primitive other Dummy \\\n\top monitor interval=10s",
        Form::PcsOutput => "Resource: other (class=ocf provider=pacemaker type=Dummy)",
        Form::PcsCommands => "<primitive id=\"other\" class=\"systemd\" type=\"other\"/>",
        _ => return copies,
    };
    // In a guide, only this option tells the output of a real cluster from an example.
    let output = match form {
        Form::CrmOutput if !text.text().contains("dc-version") => "property dc-version=unknown\n",
        _ => "",
    };
    let page = format!(
        "# Notes\n\n```\n{}{output}```\n\nAnd:\n\n```\n{excerpt}\n```\n",
        text.text()
    );
    copies.push(("a second block", SourceFile::new("notes.md", page)));
    copies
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

#[test]
fn second_mistake_hides_no_finding_of_recorded_forms() {
    check_second_mistakes(&clusters::fixtures("forms"), |it| recorded(it, "0.12"));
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
