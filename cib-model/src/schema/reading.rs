//! Matches the attributes and children of one element against a grammar.

use crate::schema::grammar::{self, Content, Form, Revision, Tag};
use crate::schema::violation::Owner;
use crate::text::Span;
use crate::xml::{self, Node, RawAttr};

/// An element whose attributes and children have been looked up in a grammar.
pub(super) struct MatchedElement<'d, 'a> {
    pub(super) node: Node<'d, 'a>,
    pub(super) revision: &'static Revision,
    /// The bit mask of attributes that are present.
    pub(super) present: u32,
    /// The bit mask of attributes whose values do not match their datatype.
    pub(super) invalid: u32,
    /// All attributes, each with its index in the grammar if it is known there.
    pub(super) attributes: Vec<(Option<usize>, RawAttr<'a>)>,
    pub(super) children: Vec<Child<'d, 'a>>,
    /// The span of the first text that is not whitespace.
    pub(super) text: Option<Span>,
}

/// Vectors that are reused from one element to the next, to avoid thousands of allocations.
#[derive(Default)]
pub(super) struct Buffers<'d, 'a> {
    attributes: Vec<(Option<usize>, RawAttr<'a>)>,
    children: Vec<Child<'d, 'a>>,
}

/// A child element, with its tag if any schema version knows its name.
#[derive(Clone, Copy)]
pub(super) struct Child<'d, 'a> {
    pub(super) node: Node<'d, 'a>,
    pub(super) tag: Option<Tag>,
}

impl<'d, 'a> MatchedElement<'d, 'a> {
    pub(super) fn new(node: Node<'d, 'a>, revision: &'static Revision) -> Self {
        Self::new_in(Buffers::default(), node, revision)
    }

    pub(super) fn new_in(
        buffers: Buffers<'d, 'a>,
        node: Node<'d, 'a>,
        revision: &'static Revision,
    ) -> Self {
        let mut reading = Self {
            node,
            revision,
            present: 0,
            invalid: 0,
            attributes: buffers.attributes,
            children: buffers.children,
            text: None,
        };
        reading.attributes.reserve(node.attribute_count());

        for attribute in node.attributes() {
            let position = revision.position(attribute.name);
            if let Some((at, (_, datatype))) =
                position.and_then(|at| Some((at, revision.attributes.get(at)?)))
            {
                reading.present |= 1 << at;
                if !datatype.accepts(&attribute.value) {
                    reading.invalid |= 1 << at;
                }
            }
            reading.attributes.push((position, attribute));
        }

        // Cache the last lookup: most children have the same name as the previous one.
        let mut last = ("", None);
        for content in node.content() {
            match content {
                xml::Content::Element(node) => {
                    if node.tag() != last.0 {
                        last = (node.tag(), grammar::tag(node.tag()));
                    }
                    let tag = last.1.filter(|_| !is_foreign_namespace(node, reading.node));
                    reading.children.push(Child { node, tag });
                }
                xml::Content::Text(_, span) => {
                    reading.text.get_or_insert(span);
                }
            }
        }
        reading
    }

    pub(super) fn into_buffers(mut self) -> Buffers<'d, 'a> {
        self.attributes.clear();
        self.children.clear();
        Buffers {
            attributes: self.attributes,
            children: self.children,
        }
    }

    /// Returns the form that the element matches, or `None` if the element is invalid.
    pub(super) fn form(&self) -> Option<&'static Form> {
        let is_sound =
            self.invalid == 0 && self.text.is_none() && self.unknown_attributes().next().is_none();
        let mut forms = self.revision.forms.iter().filter(|_| is_sound);
        forms.find(|form| self.fits(form))
    }

    fn fits(&self, form: &Form) -> bool {
        form.required & !self.present == 0 && self.matches_except_missing_attributes(form)
    }

    /// Returns whether the element matches `form`, apart from missing required attributes.
    pub(super) fn matches_except_missing_attributes(&self, form: &Form) -> bool {
        self.present & !form.allowed == 0
            && self.mismatches(form).next().is_none()
            && fits(&form.content, &self.children)
    }

    /// Returns the element's name and id, for use in a violation.
    pub(super) fn owner(&self, name: &'static str) -> Owner<'a> {
        let mut attributes = self.attributes.iter();
        let id = attributes.find(|(_, attribute)| attribute.name == "id");
        let id = id.map_or_default(|(_, attribute)| attribute.value.clone());
        Owner { name, id }
    }

    /// Iterates over the attributes that the grammar does not know.
    pub(super) fn unknown_attributes(&self) -> impl Iterator<Item = &RawAttr<'a>> {
        self.attributes
            .iter()
            .filter(|(position, _)| position.is_none())
            .map(|(_, attribute)| attribute)
    }

    /// Returns the attribute with this index in the grammar, if present.
    pub(super) fn attribute(&self, position: usize) -> Option<&RawAttr<'a>> {
        self.attributes
            .iter()
            .find(|(at, _)| *at == Some(position))
            .map(|(_, attribute)| attribute)
    }

    /// Iterates over the indices of attributes whose values select a form other than `form`.
    pub(super) fn mismatches<'f>(&'f self, form: &'f Form) -> impl Iterator<Item = usize> + 'f {
        let narrowed = form.narrowed.iter();
        narrowed.filter_map(|(at, datatype)| {
            let at = usize::from(*at);
            let attribute = self.attribute(at).filter(|_| self.invalid >> at & 1 == 0)?;
            (!datatype.accepts(&attribute.value)).then_some(at)
        })
    }
}

impl Revision {
    fn position(&self, name: &str) -> Option<usize> {
        self.attributes.iter().position(|(known, _)| *known == name)
    }

    /// Returns whether the attribute names of `node` match any form. A cheap check that ignores the values.
    pub(super) fn has_form_for(&self, node: Node<'_, '_>) -> bool {
        let mut present = 0_u32;
        for attribute in node.attributes() {
            match self.position(attribute.name) {
                Some(at) => present |= 1 << at,
                None => return false,
            }
        }
        let fits = |form: &Form| form.required & !present == 0 && present & !form.allowed == 0;
        self.forms.iter().any(fits)
    }
}

/// Returns whether an element is in an XML namespace that differs from its parent's.
pub(super) fn is_foreign_namespace(node: Node<'_, '_>, parent: Node<'_, '_>) -> bool {
    node.namespace().is_some() && node.namespace() != parent.namespace()
}

/// Returns whether `children` satisfy the content model.
fn fits(content: &Content, children: &[Child<'_, '_>]) -> bool {
    let mut seen = 0_u32;
    let mut last = 0;
    for child in children {
        let Some((at, particle)) = child.tag.and_then(|tag| content.find_particle(tag)) else {
            return false;
        };
        let is_again = seen >> at & 1 == 1;
        if (is_again && !particle.repeats) || (content.ordered && at < last) {
            return false;
        }
        seen |= 1 << at;
        last = at;
    }
    let mut particles = content.particles.iter().enumerate();
    particles.all(|(at, particle)| !particle.required || seen >> at & 1 == 1)
}

#[cfg(test)]
mod tests {
    use crate::cib::parse;
    use crate::facts;
    use crate::schema::{Problem, validate};
    use crate::text::SourceFile;

    #[test]
    fn empty_default_namespace_is_not_foreign() {
        let schema = facts::schema("pacemaker-3.9").unwrap();
        for (namespace, is_foreign_namespace) in [("", false), ("urn:a", true)] {
            let text = format!(
                r#"<resources><group id="a" xmlns="{namespace}"><primitive id="b" class="lsb" type="c"/></group></resources>"#
            );
            let source = SourceFile::new("cib.xml", text);
            let violations = validate(&parse(&source).unwrap(), schema);
            let found = violations
                .iter()
                .any(|it| matches!(it.problem, Problem::ForeignNamespace { .. }));
            assert_eq!(found, is_foreign_namespace);
            assert_eq!(violations.is_empty(), !is_foreign_namespace);
        }
    }
}
