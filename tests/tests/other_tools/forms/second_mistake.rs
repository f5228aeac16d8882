//! A mistake that has nothing to do with fencing hides no finding about it, in any form.

use std::collections::BTreeSet;

use cib_model::SourceFile;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::answer::{findings, is_core};
use super::clusters::{self, TestCluster};
use super::printers::{Form, Printed, Printers};
use super::{recorded, sampled_examples};
use crate::shown::parallel_filter_map;

/// Findings that a second mistake puts in doubt, so that it is right to withhold them.
struct Exemption {
    rules: &'static [&'static str],
    /// Text that the cluster's XML must contain. Empty for all clusters.
    if_contains: &'static str,
    /// A cluster that loses a finding of each of the rules.
    example: &'static str,
}

const EXEMPTIONS: &[Exemption] = &[
    // The unreadable statement may be the missing ban.
    Exemption {
        rules: &["fence-device-without-ban"],
        if_contains: "",
        example: "fence-delays-equal: Only one waits",
    },
    // It may change the result of the simulation.
    Exemption {
        rules: &["healthy-node-fenced"],
        if_contains: "",
        example: "healthy-node-fenced: The connection is disabled",
    },
    // It may be the location that decides which node can use a device.
    Exemption {
        rules: &["fence-device-unusable", "fence-race"],
        if_contains: r#"name="symmetric-cluster" value="false""#,
        example: "fence-device-unusable: A document without constraints",
    },
    // It may be the resource that has a priority.
    Exemption {
        rules: &["fence-race", "priority-fencing-delay-without-priority"],
        if_contains: r#"name="priority-fencing-delay""#,
        example: "fence-race: The priority delay has no priorities to compare",
    },
    // In a guide, quotation marks around a host list are those of the command line.
    Exemption {
        rules: &["fence-parameter-quoted", "node-without-fencing"],
        if_contains: "value=\"&quot;",
        example: "fence-target-unknown: Quotation marks are another problem",
    },
];

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn each_exemption_is_needed() {
    if !require(
        "the exemptions for a second mistake",
        &[Tool::Crm, Tool::Pcs],
    ) {
        return;
    }
    let (printers, clusters) = (Printers::new(), clusters::examples_by_rule().concat());
    for Exemption { rules, example, .. } in EXEMPTIONS {
        let cluster = clusters
            .iter()
            .find(|it| it.name == *example)
            .expect(example);
        let results = hidden_rules(cluster, &printers.print(cluster));
        for rule in *rules {
            let is_hidden = results.iter().any(|(_, hidden)| hidden.contains(rule));
            assert!(
                is_hidden,
                "`{example}` no longer needs the exemption of {rule}"
            );
        }
    }
}

#[test]
fn hides_no_finding_of_recorded_forms() {
    check_second_mistakes(&clusters::fixtures("forms"), |it| recorded(it, "0.12"));
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn hides_no_finding_of_examples() {
    if require("a second mistake", &[Tool::Crm, Tool::Pcs]) {
        let printers = Printers::new();
        check_second_mistakes(&sampled_examples(), |it| printers.print(it));
    }
}

/// Fails if a second mistake hides a finding that is not exempt.
fn check_second_mistakes(clusters: &[TestCluster], print: impl Fn(&TestCluster) -> Printed + Sync) {
    let clusters: Vec<_> = clusters.iter().collect();
    let results = parallel_filter_map(&clusters, |cluster| {
        let is_exempt = |rule| {
            EXEMPTIONS
                .iter()
                .any(|it| it.rules.contains(&rule) && cluster.xml.contains(it.if_contains))
        };
        let mut results = Vec::new();
        for (case, hidden) in hidden_rules(cluster, &print(cluster)) {
            results.push(if hidden.iter().copied().all(is_exempt) {
                Ok(hidden.is_empty())
            } else {
                Err(format!("{case}: {hidden:?}"))
            });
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

/// Returns, for each form and second mistake, its name and the rules that lose a finding.
fn hidden_rules(cluster: &TestCluster, printed: &Printed) -> Vec<(String, BTreeSet<&'static str>)> {
    let mut results = Vec::new();
    for (form, text) in printed.forms(cluster) {
        let expected = findings(cluster, &text, is_core);
        if expected.is_empty() {
            continue;
        }
        for (mistake, text) in with_second_mistake(form, &text) {
            let hidden = &expected - &findings(cluster, &text, is_core);
            let case = format!("{form:?} with {mistake:?}: {}", cluster.name);
            results.push((case, hidden.into_iter().map(|(rule, _)| rule).collect()));
        }
    }
    results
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
