//! Finds resources and settings inside an element.

use crate::readers::draft::element::Child;
use crate::readers::draft::{Element, SpannedText};
use crate::text::Span;

/// The constraint attributes that refer to a resource.
pub(in crate::readers) const REFERENCES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

/// The tag of a temporary element that stands for raw XML, so that it can be indexed and moved.
pub(in crate::readers) const RAW: &str = "";

pub(in crate::readers) fn raw(xml: SpannedText, span: Span) -> Element {
    let mut element = Element::new(RAW, span);
    element.push_xml(xml);
    element
}

pub(in crate::readers) fn wrap(child: Child) -> Element {
    match child {
        Child::Element(element) => element,
        Child::Xml(xml) => raw(xml, Span::NONE),
    }
}

/// Replaces the temporary elements below an element with their XML.
pub(in crate::readers) fn unwrap(parent: &mut Element) {
    for child in &mut parent.children {
        match child {
            Child::Element(raw) if raw.tag() == RAW => *child = raw.children.remove(0),
            Child::Element(inner) => unwrap(inner),
            Child::Xml(_) => {}
        }
    }
}

pub(in crate::readers) fn has_id(element: &Element, id: &str) -> bool {
    element.effective_id() == id
}

/// Returns the resource `id` and its ancestors up to `top`, or nothing if it is not there.
pub(in crate::readers) fn path<'e>(top: &'e Element, id: &str) -> Vec<&'e Element> {
    if has_id(top, id) {
        return vec![top];
    }
    let inner = members(top)
        .map(|it| path(it, id))
        .find(|it| !it.is_empty());
    inner.map_or_default(|it| [it, vec![top]].concat())
}

pub(in crate::readers) fn is_resource(element: &Element) -> bool {
    matches!(element.tag(), "primitive" | "group" | "bundle" | RAW) || is_clone(element)
}

pub(in crate::readers) fn is_clone(element: &Element) -> bool {
    matches!(element.tag(), "clone" | "master")
}

/// Returns the resources directly inside a group, clone or bundle.
pub(in crate::readers) fn members(parent: &Element) -> impl Iterator<Item = &Element> {
    parent.elements().filter(|it| is_resource(it))
}

/// Returns an element and its descendants in document order.
pub(in crate::readers) fn walk(root: &Element) -> Vec<&Element> {
    let mut all = Vec::new();
    let mut open = vec![root];
    while let Some(element) = open.pop() {
        all.push(element);
        let first = open.len();
        open.extend(element.elements());
        open[first..].reverse();
    }
    all
}

/// Returns the content of the children that have this tag.
pub(in crate::readers) fn section<'e>(
    root: &'e Element,
    tag: &'static str,
) -> impl Iterator<Item = &'e Element> {
    let sections = root.elements().filter(move |it| it.tag() == tag);
    sections.flat_map(Element::elements)
}

/// Returns the first element, at any depth, that matches a predicate.
pub(in crate::readers) fn find_mut<'e>(
    root: &'e mut Element,
    predicate: &dyn Fn(&Element) -> bool,
) -> Option<&'e mut Element> {
    if predicate(root) {
        return Some(root);
    }
    root.elements_mut().find_map(|it| find_mut(it, predicate))
}

/// Removes and returns the first descendant that matches a predicate.
pub(in crate::readers) fn take(
    root: &mut Element,
    predicate: &dyn Fn(&Element) -> bool,
) -> Option<Element> {
    let parent = find_mut(root, &|it| it.elements().any(predicate))?;
    let mut is_first = true;
    parent
        .extract_if(|it| predicate(it) && std::mem::take(&mut is_first))
        .pop()
}

/// Returns the id of an element, located at the word that led to the element.
pub(in crate::readers) fn id_at(element: &Element, word: &SpannedText) -> SpannedText {
    SpannedText::replaced(element.effective_id(), word.span())
}

/// Returns whether one of the element's nvsets with this tag has a pair with this name.
pub(in crate::readers) fn has_pair(element: &Element, tag: &'static str, name: &str) -> bool {
    section(element, tag).any(|pair| pair.text("name") == Some(name))
}
