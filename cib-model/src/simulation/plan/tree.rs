//! A configuration as a tree that can be edited. It keeps the positions of comments, which count in a patch.

use crate::cib::parse::REFERENCE_ELEMENTS;
use crate::cib::{Parsed, RawElement, RawNode};
use crate::simulation::change::element::Element;
use crate::simulation::change::patch::raw_node;
use crate::text::hash::HashSet;
use crate::text::{SourceFile, Span};
use crate::value::is_ncname_character;

/// An element, or a comment if the tag is empty.
#[derive(Debug, Clone, Default)]
pub(super) struct Tree {
    pub(super) tag: String,
    pub(super) attributes: Vec<(String, String)>,
    pub(super) children: Vec<Self>,
    /// The span of the attribute `value`, or else of the tag.
    pub(super) span: Option<Span>,
    /// Whether the element may get another id, if its own is taken.
    pub(super) is_new: bool,
}

impl Tree {
    /// Returns the `configuration` element, or `None` if there is none or it is nested too deeply for recursion.
    pub(super) fn of(parsed: &Parsed<'_>) -> Option<Self> {
        let raw = parsed.raw_configuration()?;
        if raw.nodes.iter().any(|node| node.depth > 50) {
            return None;
        }
        Element::root(&raw).map(Self::read)
    }

    fn read(element: Element<'_>) -> Self {
        let mut children = Vec::new();
        for child in element.children() {
            children.resize_with(children.len().max(child.index() as usize), Self::default);
            children.push(Self::read(child));
        }

        let value = element.subtree()[0]
            .attributes
            .iter()
            .find(|it| it.name == "value");
        Self {
            tag: element.tag().to_owned(),
            attributes: element
                .attributes()
                .map(|(name, value)| (name.to_owned(), value.to_owned()))
                .collect(),
            children,
            span: Some(value.map_or(element.span(), |it| it.value.span())),
            is_new: false,
        }
    }

    pub(super) fn new(tag: &str, id: &str) -> Self {
        let id = id.replace(|c| !is_ncname_character(c), ".");
        Self {
            tag: tag.to_owned(),
            attributes: vec![("id".to_owned(), id)],
            is_new: true,
            ..Self::default()
        }
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.attributes
            .iter()
            .find(|(own, _)| own == name)
            .map(|(_, value)| value.as_str())
    }

    pub(super) fn set(&mut self, name: &str, value: Option<&str>) {
        match (
            self.attributes.iter_mut().find(|(own, _)| own == name),
            value,
        ) {
            (Some((_, old)), Some(value)) => value.clone_into(old),
            (None, Some(value)) => self.attributes.push((name.to_owned(), value.to_owned())),
            (_, None) => self.attributes.retain(|(own, _)| own != name),
        }
    }

    pub(super) fn id(&self) -> &str {
        self.get("id").unwrap_or_default()
    }

    pub(super) fn is_resource(&self) -> bool {
        matches!(
            &*self.tag,
            "primitive" | "group" | "clone" | "master" | "bundle"
        )
    }

    pub(super) fn is_reference(&self) -> bool {
        REFERENCE_ELEMENTS.contains(&&*self.tag)
    }

    /// Returns the children that are no comments.
    pub(super) fn elements(&self) -> impl Iterator<Item = &Self> {
        self.children.iter().filter(|child| !child.tag.is_empty())
    }

    pub(super) fn children_named(&self, tag: &str) -> impl Iterator<Item = &Self> {
        self.children.iter().filter(move |child| child.tag == tag)
    }

    /// Returns the first child with this tag, and creates it if needed.
    pub(super) fn section(&mut self, tag: &str) -> &mut Self {
        let at = self
            .children
            .iter()
            .position(|child| child.tag == tag)
            .unwrap_or_else(|| {
                self.children.push(Self {
                    tag: tag.to_owned(),
                    ..Self::default()
                });
                self.children.len() - 1
            });
        &mut self.children[at]
    }

    /// Returns the element and its descendants, in document order.
    pub(super) fn descendants(&self) -> impl Iterator<Item = &Self> {
        let mut open = vec![self];
        std::iter::from_fn(move || {
            let next = open.pop()?;
            open.extend(next.children.iter().rev());
            Some(next)
        })
    }

    pub(super) fn find_mut(&mut self, is_wanted: &dyn Fn(&Self) -> bool) -> Option<&mut Self> {
        if is_wanted(self) {
            return Some(self);
        }
        self.children
            .iter_mut()
            .find_map(|child| child.find_mut(is_wanted))
    }

    /// Calls `edit` for the element, then for its descendants.
    pub(super) fn edit_all(&mut self, edit: &mut dyn FnMut(&mut Self)) {
        edit(self);
        for child in &mut self.children {
            child.edit_all(edit);
        }
    }

    pub(super) fn make_ids_unique(&mut self) {
        let mut taken: HashSet<_> = self
            .descendants()
            .filter(|it| !it.is_new)
            .map(|it| it.id().to_owned())
            .collect();
        self.edit_all(&mut |element| {
            if std::mem::take(&mut element.is_new)
                && !element.is_reference()
                && let Some(wanted) = element.get("id")
            {
                let mut id = wanted.to_owned();
                let mut number = 1;
                while !taken.insert(id.clone()) {
                    number += 1;
                    id = format!("{wanted}-{number}");
                }
                element.set("id", Some(&id));
            }
        });
    }

    pub(super) fn to_raw(&self) -> RawElement<'static> {
        let mut nodes = Vec::new();
        self.flatten(0, 0, &mut nodes);
        RawElement { nodes }
    }

    /// Returns a document with this configuration, and with the root element of `old` if that is a whole CIB.
    pub(super) fn to_source(&self, old: &Parsed<'_>) -> SourceFile {
        let root = old.document.root();
        let mut nodes = Vec::new();
        if root.tag() == "cib" {
            let attributes: Vec<_> = root.attributes().collect();
            nodes.push(raw_node(
                0,
                "cib",
                attributes.iter().map(|it| (it.name, &*it.value)),
            ));
            self.flatten(1, 0, &mut nodes);
            nodes.push(raw_node(1, "status", []));
        } else {
            self.flatten(0, 0, &mut nodes);
        }
        SourceFile::new("the result", RawElement { nodes }.to_xml())
    }

    fn flatten(&self, depth: u32, index: u32, nodes: &mut Vec<RawNode<'static>>) {
        if self.tag.is_empty() {
            return;
        }
        let mut node = raw_node(
            depth,
            &self.tag,
            self.attributes
                .iter()
                .map(|(name, value)| (&**name, &**value)),
        );
        node.place.index = index;
        nodes.push(node);
        for (index, child) in (0..).zip(&self.children) {
            child.flatten(depth + 1, index, nodes);
        }
    }
}
