//! Converts the existing configuration into elements that commands can change. None of them has a span.

use crate::cib::Parsed;
use crate::readers::draft::{Element, SpannedText};
use crate::text::Span;
use crate::xml::{Content, Node};

/// The elements that commands change or refer to. All others are copied as raw XML.
const TAGS: &str = "crm_config nodes resources constraints fencing-topology rsc_defaults op_defaults acls tags alerts \
    cluster_property_set node primitive template group clone master bundle docker podman rkt network port-mapping \
    storage storage-mapping instance_attributes meta_attributes utilization nvpair operations op rule rsc_location \
    rsc_colocation rsc_order rsc_ticket resource_set resource_ref fencing-level tag obj_ref alert recipient acl_role \
    acl_permission acl_target acl_group role";

/// Deeper elements are copied as raw XML, which limits the recursion.
const MAX_DEPTH: usize = 10;

/// Returns the `<cib>` element without its children, and the `<configuration>` element, if the document has them.
pub(super) fn read(base: &Parsed<'_>) -> (Option<Element>, Option<Element>) {
    let root = base.document.root();
    let is_cib = root.tag() == "cib";
    let candidates: Vec<_> = if is_cib {
        root.children().collect()
    } else {
        vec![root]
    };
    let configuration = candidates.iter().find(|it| it.tag() == "configuration");
    (
        is_cib.then(|| without_children(root, "cib")),
        configuration.map(|node| convert(*node, "configuration", 0)),
    )
}

/// Returns the root of the new document.
pub(super) fn assemble(mut cib: Element, configuration: Element, status: Element) -> Element {
    cib.push(configuration);
    cib.push(status);
    cib
}

/// Converts an element, unless commands know nothing about its tag.
pub(super) fn element(node: Node<'_, '_>) -> Option<Element> {
    let tag = TAGS.split(' ').find(|it| *it == node.tag())?;
    Some(convert(node, tag, 0))
}

fn without_children(node: Node<'_, '_>, tag: &'static str) -> Element {
    let mut element = Element::new(tag, Span::NONE);
    for attribute in node.attributes() {
        let value = SpannedText::synthetic(attribute.value);
        element.set(attribute.name, Span::NONE, value);
    }
    element
}

fn convert(node: Node<'_, '_>, tag: &'static str, depth: usize) -> Element {
    let mut element = without_children(node, tag);
    let raw = |span| SpannedText::synthetic(node.source().slice(span));
    for content in node.content() {
        match content {
            Content::Text(text, _) => {
                let text = text
                    .replace('&', "&amp;")
                    .replace('<', "&lt;")
                    .replace('>', "&gt;");
                element.push_xml(SpannedText::synthetic(text.trim()));
            }
            Content::Element(child) => match TAGS.split(' ').find(|it| *it == child.tag()) {
                Some(tag) if depth < MAX_DEPTH => element.push(convert(child, tag, depth + 1)),
                _ => element.push_xml(raw(child.span())),
            },
        }
    }
    element
}
