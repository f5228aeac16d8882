//! Grouping of similar findings in the fancy format.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_lint::render::{self, TerminalOptions};
use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

const RULE: &str = "parameter-unknown";

/// Returns the fancy report for a number of primitives, one per line from line 2. Each has one unknown parameter, which
/// `name` derives from its index.
fn unknown_parameter_report(primitives: usize, name: fn(usize) -> String) -> String {
    let lines = (0..primitives).map(|at| {
        let pair = format!(r#"<nvpair id="p{at}" name="{}" value="1"/>"#, name(at));
        let set = format!(r#"<instance_attributes id="s{at}">{pair}</instance_attributes>"#);
        let agent = r#"class="ocf" provider="pacemaker" type="Dummy""#;
        format!(r#"<primitive id="r{at}" {agent}>{set}</primitive>"#)
    });
    let lines = lines.collect::<Vec<_>>().join("\n");
    fancy_report(RULE, format!("<resources>\n{lines}\n</resources>"))
}

fn fancy_report(rule: &str, text: String) -> String {
    let source = SourceFile::new("cib.xml", text);
    let mut config = Config::default();
    config.rules.retain(|it| it.id == rule);
    let sources = [source];
    let review = Linter::new(config).review(&sources);
    let look = TerminalOptions {
        color: false,
        width: 100,
    };
    let mut out = Vec::new();
    render::fancy_review(&review, &sources, look.into(), &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

fn count_excerpts(report: &str) -> usize {
    report
        .lines()
        .filter(|line| line.starts_with(&format!("warning[{RULE}]: ")))
        .count()
}

#[test]
fn groups_findings_differing_in_first_name() {
    let of_nodes = |nodes: usize| {
        let node = |at| format!(r#"<node id="{at}" uname="node {at}"/>"#);
        let nodes: Vec<_> = (0..nodes).map(node).collect();
        let text = format!("<nodes>\n{}\n</nodes>", nodes.join("\n"));
        fancy_report("node-name-unusable", text)
    };
    of_nodes(1).assert_lacks("also:");
    let three = of_nodes(3);
    let also = "  also: `node 1` (line 3), `node 2` (line 4)\n";
    three.assert_has(also);
}

#[test]
fn shows_up_to_49_differing_findings_separately() {
    let report = unknown_parameter_report(49, |at| format!("x{at}"));
    assert_eq!(count_excerpts(&report), 49);
    report.assert_lacks("also:");
}

#[test]
fn groups_fifty_findings_but_counts_all() {
    let report = unknown_parameter_report(50, |at| format!("x{at}"));
    assert_eq!(count_excerpts(&report), 1);
    let also = "  also: `r1` (line 3), `r2` (line 4), `r3` (line 5), `r4` (line 6), `r5` (line 7) and 44 more\n";
    report.assert_has(also);
    report.assert_has("50 warnings in ");
}

#[test]
fn group_lists_the_differing_name() {
    let report = unknown_parameter_report(50, |_| "x".to_owned());
    report.assert_has("also: `r1` (line 3), `r2`");
}

#[test]
fn finding_with_different_help_is_not_grouped() {
    let report = unknown_parameter_report(60, |at| match at {
        30 => "stat".to_owned(),
        _ => format!("x{at}"),
    });
    assert_eq!(count_excerpts(&report), 2);
    report.assert_has("rename `stat` to `state`");
}
