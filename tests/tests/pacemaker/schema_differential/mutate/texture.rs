//! Mutations of the text between elements, of namespaces, and of the status section.

use super::{Mutation, Mutator};
use crate::schema_differential::document::{Content, ROOT};

pub(crate) const MUTATIONS: &[Mutation] = &[
    ("something between elements", add_raw),
    ("a default namespace", add_default_namespace),
    ("a prefixed element", prefix_element),
    ("a prefixed attribute", prefix_attribute),
    ("an attribute of xml", add_xml_attribute),
    ("something in the status section", fill_status),
];

const RAWS: &[&str] = &[
    "text",
    "0",
    " ",
    "\n\t",
    "&#32;",
    "&#10;",
    "&#13;",
    "\u{a0}",
    "&#xA0;",
    "\u{3000}",
    "\u{feff}",
    "&amp;",
    "<![CDATA[]]>",
    "<![CDATA[ ]]>",
    "<![CDATA[text]]>",
    "<![CDATA[<a/>]]>",
    "<!-- -->",
    "<!-- text -->",
    "<?a?>",
    "<?a text?>",
    " <!-- --> ",
    "text<!-- -->",
    "<?a?>text",
];

fn add_raw(mutator: &mut Mutator<'_>) -> Option<()> {
    let element = mutator.child()?;
    let at = mutator.pick_position(element);
    let raw = (*mutator.random.pick(RAWS)).to_owned();
    mutator
        .document
        .at(element)
        .content
        .insert(at, Content::Raw(raw));
    Some(())
}

fn add_default_namespace(mutator: &mut Mutator<'_>) -> Option<()> {
    let element = mutator.element();
    if mutator.document.element(element).value("xmlns").is_some() {
        return None;
    }
    let namespace = *mutator
        .random
        .pick(&["", "", "urn:a", "http://relaxng.org/ns/structure/1.0"]);
    mutator.document.at(element).set("xmlns", namespace);
    Some(())
}

fn prefix_element(mutator: &mut Mutator<'_>) -> Option<()> {
    let child = mutator.child()?;
    let element = mutator.document.at(child);
    if element.tag.contains(':') {
        return None;
    }
    element.set("xmlns:p", "urn:p");
    if mutator.random.once_in(3) {
        // Declare the prefix without using it.
        return Some(());
    }
    element.tag = format!("p:{}", element.tag);
    Some(())
}

fn prefix_attribute(mutator: &mut Mutator<'_>) -> Option<()> {
    let (element, at) = mutator.attribute()?;
    let element = mutator.document.at(element);
    element.set("xmlns:q", "urn:q");
    let (name, value) = element.attributes[at].clone();
    if mutator.random.once_in(2) {
        // Keep the unprefixed attribute as well.
        element.set(&format!("q:{name}"), value);
        return Some(());
    }
    if element.value(&format!("q:{name}")).is_none() {
        element.attributes[at].0 = format!("q:{name}");
    }
    Some(())
}

fn add_xml_attribute(mutator: &mut Mutator<'_>) -> Option<()> {
    let (name, value) = *mutator.random.pick(&[
        ("xml:id", "nowhere"),
        ("xml:id", "x y"),
        ("xml:lang", "en"),
        ("xml:lang", ""),
        ("xml:space", "preserve"),
        ("xml:space", "default"),
        ("xml:base", "a"),
    ]);
    let id = mutator
        .document
        .values(&mutator.document.subtree(ROOT), |name| name == "id")
        .next()
        .map(str::to_owned);
    let value = match id {
        Some(id) if name == "xml:id" && mutator.random.once_in(2) => id,
        _ => value.to_owned(),
    };
    let element = mutator.element();
    let element = mutator.document.at(element);
    let is_new = element.value(name).is_none();
    element.set(name, value);
    is_new.then_some(())
}

/// Adds text, an attribute or a copy of any element to the status section.
fn fill_status(mutator: &mut Mutator<'_>) -> Option<()> {
    let mut children = mutator.document.children(ROOT).into_iter();
    let status = children.find(|child| mutator.document.element(*child).tag == "status")?;
    let parents = mutator.document.subtree(status);
    let parent = *mutator.random.pick(&parents);
    let content = match mutator.random.below(4) {
        0 => Content::Raw((*mutator.random.pick(RAWS)).to_owned()),
        1 => {
            let name = mutator.attribute_name();
            mutator.document.at(parent).set(&name, "a");
            return Some(());
        }
        _ => {
            let child = mutator.child()?;
            Content::Child(mutator.document.copy(child))
        }
    };
    let at = mutator.pick_position(parent);
    mutator.document.at(parent).content.insert(at, content);
    Some(())
}
