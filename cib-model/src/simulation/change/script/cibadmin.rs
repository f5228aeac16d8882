//! Writes the cibadmin commands for the edits of a plan for which crm or pcs has no command.

use crate::cib::{RawElement, RawNode};
use crate::simulation::change::patch::{copy_subtree, raw_node};
use crate::simulation::change::{Element, ElementPair};
use crate::text::shell_word;

/// Returns the command that creates a constraint.
pub(super) fn create_constraint(constraint: Element<'_>) -> String {
    let xml = shell_word(&xml_lines(constraint).concat());
    format!("cibadmin --create --scope constraints --xml-text {xml}")
}

/// Returns the command that adds an operation or pair to a `list` of a resource, and leaves the others as they are.
pub(super) fn add_setting(
    owner: Element<'_>,
    list: ElementPair<'_>,
    new: Element<'_>,
) -> Option<String> {
    let list = list.after?;
    let mut nodes = vec![
        raw_node(0, owner.tag(), [("id", owner.id()?)]),
        raw_node(1, list.tag(), list.attributes()),
    ];
    nodes.extend(copy_subtree(2, new));
    let xml = shell_word(&lines(nodes).concat());
    Some(format!("cibadmin --modify --xml-text {xml}"))
}

/// Returns the XML of an element, without indentation.
pub(super) fn xml_lines(element: Element<'_>) -> Vec<String> {
    lines(copy_subtree(0, element).collect())
}

fn lines(nodes: Vec<RawNode<'_>>) -> Vec<String> {
    let xml = RawElement { nodes }.to_xml();
    xml.lines().map(|line| line.trim().to_owned()).collect()
}
