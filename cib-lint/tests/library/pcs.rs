//! Configurations as pcs output and as pcs commands.

use std::collections::BTreeSet;

use cib_lint::{Config, Linter};
use cib_model::SourceFile;

/// Returns the rule id and the marked text of each finding.
fn findings(text: &str) -> BTreeSet<(&'static str, String)> {
    let source = SourceFile::new("pcs", text);
    let report = Linter::new(Config::default())
        .review(std::slice::from_ref(&source))
        .report;
    let place = |finding: &cib_lint::ReportedFinding| {
        let words = source.slice(finding.primary.span).to_owned();
        (finding.rule.id, words)
    };
    report.findings().map(place).collect()
}

fn assert_findings(text: &str, expected: &[(&'static str, &str)]) {
    let found = findings(text);
    for (rule, place) in expected {
        let finding = (*rule, (*place).to_owned());
        assert!(found.contains(&finding), "{rule}: {found:#?}");
    }
}

#[test]
fn findings_point_into_pcs_output() {
    let text = "Resources:
  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
    Attributes: vip-params
      adress=192.0.2.1
Location Constraints:
  Started resource 'vip' avoids node 'node1' with score INFINITY (id: cli-ban-vip-on-node1)
Cluster Properties: cib-bootstrap-options
  no-quorum-policy=ignore
";
    assert_findings(
        text,
        &[
            ("parameter-unknown", "adress"),
            ("resource-without-monitor", "vip"),
            ("location-left-by-move", "cli-ban-vip-on-node1"),
            ("no-quorum-ignored", "ignore"),
        ],
    );
}

#[test]
fn findings_point_into_pcs_commands() {
    let text = "#!/bin/sh
pcs property set no-quorum-policy=ignore
pcs resource create vip ocf:heartbeat:IPaddr2 adress=\"$VIP\" \\
    op monitor interval=10s
pcs resource ban vip node1
";
    assert_findings(
        text,
        &[
            ("parameter-unknown", "adress"),
            ("location-left-by-move", "ban"),
            ("no-quorum-ignored", "ignore"),
        ],
    );
    let rules: Vec<_> = findings(text).into_iter().map(|(rule, _)| rule).collect();
    assert!(!rules.contains(&"resource-without-monitor"), "{rules:?}");
}

#[test]
fn accounts_for_operations_that_pcs_adds() {
    let rules = findings("pcs resource create web ocf:heartbeat:apache --group g\n");
    assert_eq!(rules, BTreeSet::new());
}

#[test]
fn omitted_parts_cause_no_findings() {
    // The nodes may have the attribute and the memory. A second set of parameters is assumed not to exist.
    let text = "Cluster Name: x
Pacemaker Nodes:
 node1 node2
Resources:
  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
    Attributes: vip-params
      nic=eth0
    Utilization: vip-u
      memory=1
    Operations:
      monitor: vip-monitor
        interval=10s
Fencing Levels:
  Target (attribute): rack=1
    Level 1: x
Cluster Properties: cib-bootstrap-options
  placement-strategy=balanced
  stonith-enabled=true
";
    let rules: BTreeSet<_> = findings(text).into_iter().map(|(rule, _)| rule).collect();
    assert!(rules.contains("parameter-missing"), "{rules:?}");
    for rule in ["demand-above-capacity", "fencing-level-unknown-target"] {
        assert!(!rules.contains(rule), "{rules:?}");
    }
}
