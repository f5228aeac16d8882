//! The grammar of all schema versions as static tables, generated from `facts/elements.toml` at build time.

use std::sync::LazyLock;

use crate::schema::Datatype;
use crate::text::hash::HashMap;

include!(concat!(env!("OUT_DIR"), "/grammar.rs"));

/// Builds a bit mask of attributes from their indices.
const fn attributes(positions: &[u8]) -> u32 {
    match positions {
        [] => 0,
        [first, rest @ ..] => 1 << *first | attributes(rest),
    }
}

/// Builds a bit mask of elements from their tags.
const fn tags(list: &[Tag]) -> u128 {
    match list {
        [] => 0,
        [first, rest @ ..] => 1 << *first | tags(rest),
    }
}

/// An element name, as an index into the sorted table of all element names.
pub(super) type Tag = u8;

/// The grammar of an element. An element name has several of these if its grammar depends on its ancestors.
#[derive(Debug)]
pub(super) struct Element {
    pub(super) name: &'static str,
    pub(super) tag: Tag,
    pub(super) versions: Versions,
    /// The ancestor path suffixes under which this grammar applies. Empty if it applies everywhere.
    contexts: &'static [&'static [Tag]],
    /// The allowed parent elements.
    pub(super) parents: &'static [Relative],
    pub(super) children: &'static [Relative],
    pub(super) attributes: &'static [AttributeRow],
    revisions: &'static [Revision],
}

/// An allowed parent or child of an element, with the schema versions that allow it.
#[derive(Debug)]
pub(super) struct Relative {
    pub(super) tag: Tag,
    pub(super) versions: Versions,
}

/// An attribute name with one range of schema versions that allow it.
#[derive(Debug)]
pub(super) struct AttributeRow {
    pub(super) name: &'static str,
    pub(super) versions: Versions,
}

/// The grammar of an element in a range of schema versions. A valid element matches one of the forms.
#[derive(Debug)]
pub(super) struct Revision {
    versions: Versions,
    /// The attributes of all forms. Attribute bit masks use the indices of this list.
    pub(super) attributes: &'static [(&'static str, Datatype)],
    pub(super) forms: &'static [Form],
}

#[derive(Debug)]
pub(super) struct Form {
    pub(super) required: u32,
    pub(super) allowed: u32,
    /// The attributes whose values select this form, by index, each with its narrower datatype.
    pub(super) narrowed: &'static [(u8, Datatype)],
    pub(super) content: Content,
}

/// A content model: the children that an element may have.
#[derive(Debug)]
pub(super) struct Content {
    /// Whether the particles must appear in this order.
    pub(super) ordered: bool,
    pub(super) particles: &'static [Particle],
}

/// One slot of a content model, which any of `tags` can fill. The particles of a content model share no tags.
#[derive(Debug)]
pub(super) struct Particle {
    pub(super) tags: u128,
    pub(super) required: bool,
    pub(super) repeats: bool,
}

/// A half-open range of indices into the list of schema versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Versions {
    pub(super) since: u8,
    pub(super) end: u8,
}

impl Versions {
    pub(super) fn contains(self, schema: u8) -> bool {
        (self.since..self.end).contains(&schema)
    }
}

impl Element {
    /// Returns the element's grammar in this schema version.
    pub(super) fn revision(&self, schema: u8) -> Option<&'static Revision> {
        let revisions: &'static [Revision] = self.revisions;
        revisions
            .iter()
            .find(|revision| revision.versions.contains(schema))
    }
}

impl Content {
    /// The content model that allows no children.
    pub(super) const EMPTY: Self = Self {
        ordered: false,
        particles: &[],
    };

    /// Returns whether a child with this tag is allowed.
    pub(super) fn allows(&self, tag: Tag) -> bool {
        self.find_particle(tag).is_some()
    }

    /// Returns the index and the particle that accept a child with this tag.
    pub(super) fn find_particle(&self, tag: Tag) -> Option<(usize, &'static Particle)> {
        let mut particles = self.particles.iter().enumerate();
        particles.find(|(_, particle)| particle.has(tag))
    }

    /// Iterates over the tags of all allowed children.
    pub(super) fn tags(&self) -> impl Iterator<Item = Tag> + use<> {
        let all = self
            .particles
            .iter()
            .fold(0, |all, particle| all | particle.tags);
        tags_in(all)
    }
}

impl Particle {
    pub(super) fn has(&self, tag: Tag) -> bool {
        self.tags >> tag & 1 == 1
    }

    /// Iterates over the tags that this particle accepts.
    pub(super) fn tags(&self) -> impl Iterator<Item = Tag> + use<> {
        tags_in(self.tags)
    }
}

/// Iterates over the tags in a bit mask.
pub(super) fn tags_in(set: u128) -> impl Iterator<Item = Tag> {
    (0..Tag::MAX / 2).filter(move |tag| set >> tag & 1 == 1)
}

/// Returns the tag for an element name, or `None` if no schema version has it.
pub(super) fn tag(name: &str) -> Option<Tag> {
    static BY_NAME: LazyLock<HashMap<&str, Tag>> =
        LazyLock::new(|| TAGS.iter().copied().zip(0..).collect());

    BY_NAME.get(name).copied()
}

/// Iterates over the element names of all schema versions.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    TAGS.iter().copied()
}

/// Returns the element name of a tag.
pub(super) fn name(tag: Tag) -> &'static str {
    TAGS.get(usize::from(tag)).copied().unwrap_or_default()
}

/// Returns all grammars for this tag, in any context.
pub(super) fn elements(tag: Tag) -> &'static [Element] {
    let start = ELEMENTS.partition_point(|element| element.tag < tag);
    let rest = &ELEMENTS[start..];
    &rest[..rest.iter().take_while(|it| it.tag == tag).count()]
}

/// Returns the grammar for this tag at `path` in the given schema version.
pub(super) fn element(tag: Tag, path: Path, schema: u8) -> Option<&'static Element> {
    elements(tag)
        .iter()
        .find(|element| element.versions.contains(schema) && path.matches_context(element))
}

/// The three nearest ancestors of an element. Nested rules count as one, because they use the grammar of the outermost
/// rule.
#[derive(Debug, Clone, Copy)]
pub(super) struct Path([Tag; 3]);

impl Path {
    const NO_ANCESTOR: Tag = Tag::MAX;
    pub(super) const ROOT: Self = Self([Self::NO_ANCESTOR; 3]);

    pub(super) fn descend(self, element: &Element) -> Self {
        let [_, b, c] = self.0;
        if element.name == "rule" && c == element.tag {
            return self;
        }
        Self([b, c, element.tag])
    }

    fn matches_context(self, element: &Element) -> bool {
        if element.contexts.is_empty() {
            return true;
        }
        let [a, b, c] = self.0;
        let path = if c == element.tag {
            [Self::NO_ANCESTOR, a, b]
        } else {
            self.0
        };
        element
            .contexts
            .iter()
            .any(|context| path.ends_with(context))
    }
}
