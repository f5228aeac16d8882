//! Enlarges a CIB by repeating its elements, so that a rule has to do its work once per copy.

use std::collections::HashSet;
use std::ops::Range;

use roxmltree::{Document, Node};

/// The sections whose content is always repeated. [`NODE_SECTIONS`] are repeated only for [`Nodes::Own`].
const SECTIONS: [&str; 6] = [
    "resources",
    "constraints",
    "tags",
    "fencing-topology",
    "acls",
    "alerts",
];
const NODE_SECTIONS: [&str; 2] = ["nodes", "status"];
/// Attributes whose values are never ids, even if they are spelt like one.
const NON_ID_ATTRIBUTES: [&str; 5] = ["class", "provider", "type", "name", "operation"];

/// Specifies whether the copies share their nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Nodes {
    /// All copies run on the nodes of the original.
    Same,
    /// Each copy has its own nodes.
    Own,
}

/// Repeats the resources, constraints and other elements `times` times, with new ids for each copy. Returns `None` if
/// the text is not XML.
pub fn cib(text: &str, times: usize, nodes: Nodes) -> Option<String> {
    copies(text, 0..times, nodes)
}

/// Like [`cib`], with only the copies that have these numbers. The original has the number 0.
pub fn copies(text: &str, numbers: Range<usize>, nodes: Nodes) -> Option<String> {
    let document = Document::parse(text).ok()?;
    let sections = document.descendants().filter(|node| {
        let tag = node.tag_name().name();
        SECTIONS.contains(&tag) || (nodes == Nodes::Own && NODE_SECTIONS.contains(&tag))
    });
    let sections: Vec<_> = sections.collect();
    let elements = sections.iter().flat_map(Node::descendants);
    let names = elements.flat_map(|it| [it.attribute("id"), it.attribute("uname")]);
    let names: HashSet<_> = names.flatten().collect();
    let (mut repeated, mut done) = (String::new(), 0);
    for section in sections {
        let Some((first, last)) = section.first_child().zip(section.last_child()) else {
            continue;
        };
        let kept = if numbers.contains(&0) {
            last.range().end
        } else {
            first.range().start
        };
        repeated.push_str(text.get(done..kept)?);
        done = last.range().end;
        for number in numbers.start.max(1)..numbers.end {
            for child in section.children().filter(Node::is_element) {
                append_copy(child, &names, number, &mut repeated);
            }
        }
    }
    Some(repeated + &text[done..])
}

/// Appends the text of an element, with `number` added to each of these names.
fn append_copy(element: Node<'_, '_>, names: &HashSet<&str>, number: usize, to: &mut String) {
    let text = element.document().input_text();
    let attributes = element.descendants().flat_map(|it| it.attributes());
    let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_');
    let mut done = element.range().start;
    for attribute in attributes.filter(|it| !NON_ID_ATTRIBUTES.contains(&it.name())) {
        let value = attribute.range_value();
        to.push_str(&text[done..value.start]);
        done = value.end;
        for part in text[value].split_inclusive(is_separator) {
            let word = part.trim_end_matches(is_separator);
            to.push_str(word);
            // A numeric node id looks like any other number, so change it only in an `id` attribute.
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
