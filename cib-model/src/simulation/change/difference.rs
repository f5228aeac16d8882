//! Compares two versions of a configuration, element by element.

use std::collections::VecDeque;

use super::{Element, Inexpressible};
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;

/// The old and new version of an element.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct ElementPair<'t> {
    /// The old version, or `None` if the element was added.
    pub before: Option<Element<'t>>,
    /// The new version, or `None` if the element was removed.
    pub after: Option<Element<'t>>,
}

impl<'t> ElementPair<'t> {
    /// Pairs two versions of an element.
    pub fn new(before: Option<Element<'t>>, after: Option<Element<'t>>) -> Self {
        Self { before, after }
    }

    /// Returns the new version of the element, or the old one if it was removed.
    pub fn new_or_removed_element(self) -> Option<Element<'t>> {
        self.after.or(self.before)
    }

    pub(super) fn tag(self) -> &'t str {
        self.new_or_removed_element().map_or("", Element::tag)
    }

    /// Returns whether the element was added or removed, or anything in it has changed.
    pub fn differs(self) -> bool {
        match (self.before, self.after) {
            (Some(before), Some(after)) => !before.is_equivalent(after),
            (before, after) => before.is_some() || after.is_some(),
        }
    }

    /// Returns `create`, `delete` or `modify`.
    pub fn operation(self) -> &'static str {
        match (self.before, self.after) {
            (None, _) => "create",
            (_, None) => "delete",
            _ => "modify",
        }
    }

    /// Returns the error for a format that cannot express this change.
    pub(crate) fn inexpressible(self) -> Inexpressible {
        let element = self.new_or_removed_element();
        let what = element.map_or_default(|it| it.to_string());
        let what = match self.operation() {
            "create" => format!("a new {what}"),
            "delete" => format!("the removal of {what}"),
            _ => format!("what changes in {what}"),
        };
        let place = self.before.map_or(Span::NONE, Element::span);
        Inexpressible { what, place }
    }

    /// Pairs the children by tag and id, and duplicates by position. Returns them in the order of `after`, followed by
    /// the removed children.
    pub fn children(self) -> Vec<Self> {
        let mut old: HashMap<_, VecDeque<_>> = HashMap::default();
        let children = |it: Option<Element<'t>>| it.into_iter().flat_map(Element::children);
        let key = |element: Element<'t>| (element.tag(), element.id());
        for (at, child) in children(self.before).enumerate() {
            old.entry(key(child)).or_default().push_back((at, child));
        }
        let mut pairs = Vec::new();
        for child in children(self.after) {
            let like = old.get_mut(&key(child)).and_then(VecDeque::pop_front);
            pairs.push(Self::new(like.map(|(_, child)| child), Some(child)));
        }
        let mut gone: Vec<_> = old.into_values().flatten().collect();
        gone.stable_sort_by_key(|(at, _)| *at);
        pairs.extend(gone.into_iter().map(|(_, it)| Self::new(Some(it), None)));
        pairs
    }

    pub(super) fn changed_children(self) -> impl Iterator<Item = Self> + Clone {
        self.children().into_iter().filter(|pair| pair.differs())
    }

    /// Returns the objects that differ between two `configuration` elements, such as resources and constraints, each
    /// with the tag of its section.
    pub fn changed_objects(self) -> Vec<(&'t str, Self)> {
        let mut objects = Vec::new();
        for section in self.children() {
            objects.extend(section.changed_children().map(|pair| (section.tag(), pair)));
            if let (Some(before), Some(after)) = (section.before, section.after)
                && !before.has_the_same_attributes(after)
            {
                objects.push((section.tag(), section));
            }
        }
        objects
    }

    /// Returns the attributes that are added or changed, or `None` if anything else differs.
    pub(super) fn new_attributes(self) -> Option<Vec<(&'t str, String)>> {
        let (old, new) = self.before.zip(self.after)?;
        let mut old_names = old.attributes().map(|(name, _)| name);
        if self.changed_children().next().is_some()
            || old_names.any(|name| new.attribute(name).is_none())
        {
            return None;
        }
        let changed = new
            .attributes()
            .filter(|(name, value)| old.attribute(name) != Some(value));
        Some(changed.map(|(name, it)| (name, it.to_owned())).collect())
    }

    /// Fails if either version has attributes or children other than `id` and the listed ones.
    pub(super) fn allow_only(
        self,
        attributes: &[&str],
        children: &[&str],
    ) -> Result<(), Inexpressible> {
        let mut versions = self.before.into_iter().chain(self.after);
        versions.try_for_each(|element| element.allow_only(attributes, children))
    }
}
