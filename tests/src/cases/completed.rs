//! Turns an example into a running cluster.

use std::fmt::Write as _;

use cib_model::xml::Root;
use cib_model::{Cluster, SourceFile, parse};
use cib_rules::Example;

use super::{unmark, whole_document};

fn is_cib(text: &str) -> bool {
    parse(&SourceFile::new("", text)).is_ok_and(|parsed| parsed.root != Root::Unknown)
}

/// Returns the files of an example, with the nodes and required parameters that it leaves out.
pub fn completed(example: &Example) -> Vec<SourceFile> {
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
