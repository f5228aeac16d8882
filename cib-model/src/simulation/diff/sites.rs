//! Describes what a span of a CIB points at, in a way that does not depend on the syntax, the spelling or invented ids.

use std::collections::BTreeSet;

use super::ObjectKind;
use crate::cib::Parsed;
use crate::cluster::objects::values::{current_name, normalize, normalize_score, operation_key};
use crate::facts::synonyms::parameter_synonyms;
use crate::secrets::masked_text;
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::xml::{Node, RawAttr};

/// The attributes that name what a constraint, a level or a recorded operation applies to.
const OPERANDS: [&str; 6] = [
    "rsc",
    "with-rsc",
    "first",
    "then",
    "target-attribute",
    "operation",
];

/// A place in a CIB, and the value there. Secret values are masked.
#[derive(Debug)]
pub struct Site {
    /// The innermost object with a meaningful id, and the part of it, such as `db monitor` for an operation.
    pub element: String,
    /// The setting and its value, such as `timeout 60s` for `timeout="1min"`.
    pub value: String,
    /// What the element applies to, such as `with-rsc db`. In the status section, this includes the node.
    pub operands: Vec<String>,
}

/// Returns whether the ids of a kind of element mean nothing to Pacemaker, so that each tool invents its own.
pub fn has_arbitrary_id(tag: &str) -> bool {
    matches!(
        tag,
        "op" | "operations"
            | "nvpair"
            | "rule"
            | "expression"
            | "date_expression"
            | "date_spec"
            | "duration"
            | "resource_set"
            | "fencing-level"
            | "instance_attributes"
            | "meta_attributes"
            | "cluster_property_set"
            | "utilization"
    )
}

/// Describes each span that lies inside the root element, in one pass over the document.
pub fn sites(parsed: &Parsed<'_>, spans: BTreeSet<Span>) -> HashMap<Span, Site> {
    let text = masked_text(parsed.source);
    let mut elements = parsed.document.root().walk().peekable();
    let mut ancestors = Vec::new();
    let mut sites = HashMap::default();
    for span in spans {
        while let Some((depth, node)) =
            elements.next_if(|(_, node)| node.span().start() <= span.start())
        {
            ancestors.truncate(depth as usize);
            ancestors.push(node);
        }
        let path = &ancestors[..ancestors.partition_point(|node| node.span().contains(span))];
        let Some(&node) = path.last() else {
            continue;
        };

        let site = Site {
            element: element_name(path),
            value: value_at(span, node, path, &text),
            operands: operands(node, path),
        };
        sites.insert(span, site);
    }
    sites
}

fn attribute(node: Node<'_, '_>, name: &str) -> Option<String> {
    let found = node.attributes().find(|attribute| attribute.name == name)?;
    Some(found.value.into_owned())
}

fn operands(node: Node<'_, '_>, path: &[Node<'_, '_>]) -> Vec<String> {
    let names: &[_] = if node.tag() == "expression" {
        &["attribute"]
    } else {
        &OPERANDS
    };
    let state = path.iter().find(|outer| outer.tag() == "node_state");
    let own = names.iter().map(|name| (node, *name));
    own.chain(state.map(|state| (*state, "uname")))
        .filter_map(|(node, name)| Some(format!("{name} {}", attribute(node, name)?)))
        .collect()
}

/// Names the last element of a path from the root.
fn element_name(path: &[Node<'_, '_>]) -> String {
    let mut parts = Vec::new();
    for &node in path {
        let get = |name| attribute(node, name);
        match node.tag() {
            "op" => parts.push(operation_key(
                &get("name").unwrap_or_default(),
                get("role").as_deref(),
            )),
            "fencing-level" => parts.extend(
                ["target", "target-pattern", "target-value"]
                    .into_iter()
                    .filter_map(get),
            ),
            tag if has_arbitrary_id(tag) => {}
            tag => {
                parts = vec![
                    get("uname")
                        .or_else(|| get("id"))
                        .unwrap_or_else(|| tag.to_owned()),
                ];
            }
        }
    }
    parts.join(" ")
}

/// Returns [`Site::value`] for a span in the last `node` of a path. `text` is the masked document.
fn value_at(span: Span, node: Node<'_, '_>, path: &[Node<'_, '_>], text: &str) -> String {
    let written = text.get(span.range()).unwrap_or_default();
    let tag = node.tag();
    let Some(RawAttr {
        name, value_span, ..
    }) = node.attributes().find(|own| own.value_span.contains(span))
    else {
        return match span {
            // The root is `cib`, `configuration` or a section, depending on the export.
            _ if path.len() == 1 && span == node.tag_span() => String::new(),
            _ if span.contains(node.tag_span()) => tag.to_owned(),
            _ => written.to_owned(),
        };
    };

    let pair_name = attribute(node, "name").unwrap_or_default();
    let name = match (tag, name) {
        (_, "id") if has_arbitrary_id(tag) || tag.starts_with("rsc_") => return tag.to_owned(),
        ("nvpair", "value") => parameter_synonyms(&pair_name)
            .first()
            .copied()
            .unwrap_or(current_name(&pair_name)),
        _ => name,
    };
    let value = if span != value_span {
        written.to_owned()
    } else if name == "score" {
        normalize_score(written)
    } else if path.iter().any(|node| node.tag() == "cluster_property_set") {
        normalize(ObjectKind::Options, name, written)
    } else {
        normalize(ObjectKind::Primitive, name, written)
    };
    format!("{name} {value}")
}
