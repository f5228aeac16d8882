//! A configuration many times over: what a rule does once for its example, it then has to do for each copy.

use std::collections::HashSet;

use roxmltree::{Document, Node};

/// The sections whose content is repeated, and those that are about nodes.
const SECTIONS: [&str; 6] = [
    "resources",
    "constraints",
    "tags",
    "fencing-topology",
    "acls",
    "alerts",
];
const OF_NODES: [&str; 2] = ["nodes", "status"];
/// Attributes whose values are no ids, even where they are spelt like one.
const KEPT: [&str; 5] = ["class", "provider", "type", "name", "operation"];

/// Which nodes the copies are for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Nodes {
    /// All copies run on the nodes of the original.
    Same,
    /// Each copy has nodes of its own.
    Own,
}

/// The text with so many times its resources, constraints and so on, each copy with ids of its own. None where it is not XML.
pub fn cib(text: &str, times: usize, nodes: Nodes) -> Option<String> {
    let document = Document::parse(text).ok()?;
    let sections = document.descendants().filter(|it| {
        let tag = it.tag_name().name();
        SECTIONS.contains(&tag) || nodes == Nodes::Own && OF_NODES.contains(&tag)
    });
    let sections: Vec<_> = sections.collect();
    let elements = sections.iter().flat_map(Node::descendants);
    let names = elements.flat_map(|it| [it.attribute("id"), it.attribute("uname")]);
    let names: HashSet<_> = names.flatten().collect();
    let (mut repeated, mut done) = (String::new(), 0);
    for section in sections {
        let Some(last) = section.last_child() else {
            continue;
        };
        repeated.push_str(text.get(done..last.range().end)?);
        done = last.range().end;
        for number in 1..times {
            for child in section.children().filter(Node::is_element) {
                copy(child, &names, number, &mut repeated);
            }
        }
    }
    Some(repeated + &text[done..])
}

/// Adds the text of an element, with a number behind each of these names.
fn copy(element: Node<'_, '_>, names: &HashSet<&str>, number: usize, to: &mut String) {
    let text = element.document().input_text();
    let attributes = element.descendants().flat_map(|it| it.attributes());
    let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_');
    let mut done = element.range().start;
    for attribute in attributes.filter(|it| !KEPT.contains(&it.name())) {
        let value = attribute.range_value();
        to.push_str(&text[done..value.start]);
        done = value.end;
        for part in text[value].split_inclusive(is_separator) {
            let word = part.trim_end_matches(is_separator);
            to.push_str(word);
            // The id of a node is a number like any other.
            let is_name = attribute.name() == "id" || word.parse::<u64>().is_err();
            if is_name && names.contains(word) {
                to.push_str("00");
                to.push_str(&number.to_string());
            }
            to.push_str(&part[word.len()..]);
        }
    }
    to.push_str(&text[done..element.range().end]);
}

#[cfg(test)]
mod tests {
    use super::{Nodes, cib};

    #[test]
    fn each_copy_has_its_own_names() {
        let text = r#"<a><nodes><node id="1" uname="n"/></nodes><tags><tag id="t" v="n:1 t" name="t"/></tags></a>"#;
        let same = cib(text, 2, Nodes::Same).unwrap();
        let added = r#"<tag id="t001" v="n:1 t001" name="t"/></tags>"#;
        assert_eq!(same, text.replace("</tags>", added));
        let own = cib(text, 2, Nodes::Own).unwrap();
        assert!(own.contains(r#"<node id="1001" uname="n001"/></nodes>"#));
        assert!(own.contains(r#"v="n001:1 t001""#));
    }
}
