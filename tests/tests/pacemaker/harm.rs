//! Shows that the real Pacemaker misbehaves on the rules' bad examples, and not on their good ones.

mod acls;
mod agents;
mod collectives;
mod dates;
mod fencing;
mod needs;
mod operations;
mod options;
mod ordering;
mod parity;
mod placement;
mod plan;
mod primitives;

use std::fmt::Write as _;

use cib_model::{SourceFile, parse};
use cib_rules::{Example, find};
use cib_tests::run::RunOutput;
use cib_tests::text::Assertions as _;
use cib_tests::{cases, tools};

/// Returns the title and a running-cluster CIB for each bad example of a rule.
fn bad_examples(rule: &str) -> Vec<(&'static str, String)> {
    cases::bad(find(rule).unwrap())
        .iter()
        .map(as_running_cluster)
        .collect()
}

/// Returns the title and a running-cluster CIB for each good example of a rule.
fn good_examples(rule: &str) -> Vec<(&'static str, String)> {
    cases::good(find(rule).unwrap())
        .iter()
        .map(as_running_cluster)
        .collect()
}

/// Returns the good examples of a rule that have no other mistake either.
fn healthy_examples(rule: &str) -> Vec<(&'static str, String)> {
    let mut examples = good_examples(rule);
    examples.retain(|(title, _)| !title.ends_with("is another problem"));
    examples
}

/// Completes an example to a CIB whose members are online and have quorum. Adds `node1` and `node2` if it has no nodes.
fn as_running_cluster(example: &Example) -> (&'static str, String) {
    let (text, _) = cases::unmark(example.xml);
    let (text, _) = cases::whole_document(&text);
    let source = SourceFile::new("example.xml", text.as_str());
    let cib = parse(&source).unwrap().cib;
    if cib.status.is_some() {
        return (example.title, text);
    }
    let nodes = cib.configuration.and_then(|it| it.nodes).unwrap();
    let mut members: Vec<_> = nodes
        .nodes
        .iter()
        .filter_map(|node| Some((node.id.as_ref()?.as_str(), node.uname.as_ref()?.as_str())))
        .collect();
    let mut text = text.clone();
    if cib.have_quorum.is_none() {
        text = text.replacen("<cib ", r#"<cib have-quorum="1" "#, 1);
    }
    if members.is_empty() {
        members = vec![("1", "node1"), ("2", "node2")];
        let nodes = r#"<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>"#;
        text = text.replacen("<nodes/>", nodes, 1);
        text.assert_has(nodes);
    }
    let mut status = String::from("<status>");
    for (id, name) in members {
        write!(
            status,
            r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#
        )
        .unwrap();
    }
    status.push_str("</status></cib>");
    let end = text.rfind("</cib>").unwrap();
    text.replace_range(end.., &status);
    (example.title, text)
}

/// Runs the scheduler, with its errors and warnings on stderr. The exit code is 0 unless the transition cannot finish
/// or the scheduler crashes.
fn simulate(text: &str) -> RunOutput {
    tools::crm_simulate(text, &["-VV"]).unwrap()
}
