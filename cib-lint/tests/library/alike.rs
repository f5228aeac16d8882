//! Findings that say the same, in the report for people.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_lint::render::{self, TerminalOptions};
use cib_lint::{Config, Linter};
use cib_model::SourceFile;

const RULE: &str = "parameter-unknown";

/// The report on primitives, one on each line from the second on, each with one unknown parameter of the name for its number.
fn fancy(primitives: usize, name: fn(usize) -> String) -> String {
    let lines = (0..primitives).map(|at| {
        let pair = format!(r#"<nvpair id="p{at}" name="{}" value="1"/>"#, name(at));
        let set = format!(r#"<instance_attributes id="s{at}">{pair}</instance_attributes>"#);
        let agent = r#"class="ocf" provider="pacemaker" type="Dummy""#;
        format!(r#"<primitive id="r{at}" {agent}>{set}</primitive>"#)
    });
    let lines = lines.collect::<Vec<_>>().join("\n");
    report(RULE, format!("<resources>\n{lines}\n</resources>"))
}

fn report(rule: &str, text: String) -> String {
    let source = SourceFile::new("cib.xml", text);
    let mut config = Config::default();
    config.rules.retain(|it| it.id == rule);
    let report = Linter::new(config).lint(&source);
    let look = TerminalOptions {
        color: false,
        width: 100,
    };
    let mut out = Vec::new();
    render::fancy(&report, &[source], look, &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

fn excerpts(report: &str) -> usize {
    report.lines().filter(|line| *line == RULE).count()
}

#[test]
fn three_findings_that_differ_in_their_first_name_are_shown_as_one() {
    let of_nodes = |nodes: usize| {
        let node = |at| format!(r#"<node id="{at}" uname="node {at}"/>"#);
        let nodes: Vec<_> = (0..nodes).map(node).collect();
        let text = format!("<nodes>\n{}\n</nodes>", nodes.join("\n"));
        report("node-name-unusable", text)
    };
    assert!(!of_nodes(2).contains("also:"));
    let three = of_nodes(3);
    let also = "  also: `node 1` (line 3), `node 2` (line 4)\n";
    assert!(three.contains(also), "{three}");
}

#[test]
fn findings_that_differ_in_several_names_are_shown_each_up_to_49() {
    let report = fancy(49, |at| format!("x{at}"));
    assert_eq!(excerpts(&report), 49);
    assert!(!report.contains("also:"), "{report}");
}

#[test]
fn of_fifty_one_is_shown_and_all_are_counted() {
    let report = fancy(50, |at| format!("x{at}"));
    assert_eq!(excerpts(&report), 1);
    let also = "  also: `x1` (line 3), `x2` (line 4), `x3` (line 5), `x4` (line 6), `x5` (line 7) and 44 more\n";
    assert!(report.contains(also), "{report}");
    assert!(report.contains("50 warnings"), "{report}");
}

#[test]
fn the_list_has_the_name_that_differs() {
    let report = fancy(50, |_| "x".to_owned());
    assert!(report.contains("also: `r1` (line 3), `r2`"), "{report}");
}

#[test]
fn a_finding_with_another_help_is_shown_among_many() {
    let report = fancy(60, |at| match at {
        30 => "stat".to_owned(),
        _ => format!("x{at}"),
    });
    assert_eq!(excerpts(&report), 2);
    assert!(report.contains("did you mean `state`?"), "{report}");
}
