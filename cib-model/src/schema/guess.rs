//! Guesses which element was intended when an element has the wrong name.

use crate::schema::grammar::{self, Content, Element, Path, Tag};
use crate::schema::reading::Child;
use crate::text::suggest;
use crate::xml::Node;

/// The slots of a content model that remain open after the correctly named children are counted.
pub(super) struct OpenSlots {
    path: Path,
    schema: u8,
    /// The tags of required children that are missing.
    required: u128,
    /// The tags of optional children that could still be added.
    optional: u128,
    /// The tags that occur several times although only one is allowed.
    repeated: u128,
}

impl OpenSlots {
    pub(super) fn new(
        content: &Content,
        children: &[Child<'_, '_>],
        path: Path,
        schema: u8,
    ) -> Self {
        let mut open_slots = Self {
            path,
            schema,
            required: 0,
            optional: 0,
            repeated: 0,
        };

        for particle in content.particles {
            let tags = children.iter().filter_map(|child| child.tag);
            let mut named = tags.filter(|tag| particle.has(*tag));
            match (named.next(), particle.repeats) {
                (None, _) if particle.required => open_slots.required |= particle.tags,
                (None, _) | (Some(_), true) => open_slots.optional |= particle.tags,
                (Some(_), false) if named.next().is_some() => open_slots.repeated |= particle.tags,
                (Some(_), false) => {}
            }
        }
        open_slots
    }

    /// Guesses the intended element for an unknown name: by similar spelling, else by its attributes and children.
    pub(super) fn guess_for_unknown(&self, node: Node<'_, '_>) -> Option<&'static Element> {
        let all = || self.elements(self.required | self.optional);
        let near = suggest(node.tag(), all().map(|element| element.name));
        let by_name = near.and_then(|near| all().find(|element| element.name == near));
        by_name.or_else(|| self.guess_by_structure(node))
    }

    /// Guesses the intended element from its attributes and children, ignoring its name.
    pub(super) fn guess_by_structure(&self, node: Node<'_, '_>) -> Option<&'static Element> {
        let required = unambiguous_match(self.elements(self.required), node, self.schema);
        let optional = || unambiguous_match(self.elements(self.optional), node, self.schema);
        required.or_else(|| optional().filter(|_| has_attributes_or_content(node)))
    }

    /// Guesses the intended element for a child that is repeated illegally and does not match its own grammar.
    pub(super) fn guess_for_repeated(
        &self,
        node: Node<'_, '_>,
        element: &'static Element,
    ) -> Option<&'static Element> {
        let is_suspect = self.repeated >> element.tag & 1 == 1;
        (is_suspect && !element.fits(node, self.schema))
            .then(|| self.guess_by_structure(node))
            .flatten()
    }

    /// Marks the slot of `element` as filled.
    pub(super) fn fill(&mut self, content: &Content, element: &Element) {
        let mut particles = content.particles.iter();
        if let Some(particle) = particles.find(|particle| particle.has(element.tag)) {
            self.required &= !particle.tags;
            if particle.repeats {
                self.optional |= particle.tags;
            } else {
                self.optional &= !particle.tags;
            }
        }
    }

    fn elements(&self, tags: u128) -> impl Iterator<Item = &'static Element> + use<> {
        let path = self.path;
        let schema = self.schema;
        grammar::tags_in(tags).filter_map(move |tag| grammar::element(tag, path, schema))
    }
}

/// Returns another element allowed by `content` whose grammar matches `node`, which suggests a wrong tag name.
pub(super) fn intended_element(
    node: Node<'_, '_>,
    tag: Tag,
    content: &Content,
    path: Path,
    schema: u8,
) -> Option<&'static Element> {
    let tags = content.tags().filter(|other| *other != tag);
    let elements = tags.filter_map(|tag| grammar::element(tag, path, schema));
    unambiguous_match(elements, node, schema).filter(|_| has_attributes_or_content(node))
}

/// Returns the first element that `node` matches, unless another match has the same grammar, as `read` and `write` do.
fn unambiguous_match(
    elements: impl Iterator<Item = &'static Element>,
    node: Node<'_, '_>,
    schema: u8,
) -> Option<&'static Element> {
    let mut fitting = elements.filter(|element| element.fits(node, schema));
    let first = fitting.next()?;
    let is_like = |other: &Element| match (first.revision(schema), other.revision(schema)) {
        (Some(first), Some(other)) => {
            first.attributes == other.attributes && first.forms.len() == other.forms.len()
        }
        _ => false,
    };
    (!fitting.any(is_like)).then_some(first)
}

/// Returns whether the element has attributes or content. An empty one matches too many grammars for a guess.
fn has_attributes_or_content(node: Node<'_, '_>) -> bool {
    node.attributes().next().is_some() || node.content().next().is_some()
}

#[cfg(test)]
mod tests {
    use crate::cib::parse;
    use crate::facts;
    use crate::schema::{Problem, Violation, validate};
    use crate::text::SourceFile;

    /// Asserts that `text` has exactly one violation of `schema`, and that `check` accepts it.
    fn assert_one_violation(schema: &str, text: &str, check: impl Fn(&Violation<'_>) -> bool) {
        let source = SourceFile::new("cib.xml", text);
        let violations = validate(&parse(&source).unwrap(), facts::schema(schema).unwrap());
        assert!(
            matches!(violations.as_slice(), [only] if check(only)),
            "{violations:#?}"
        );
    }

    #[test]
    fn makes_no_guess_between_identical_grammars() {
        let text = r#"<acls><acl_role id="a"><permit id="b" xpath="/c"/></acl_role></acls>"#;
        assert_one_violation("pacemaker-1.2", text, |violation| {
            matches!(
                violation.problem,
                Problem::UnknownElement { meant: None, .. }
            )
        });
    }

    #[test]
    fn empty_element_matches_only_missing_element() {
        let text =
            "<configuration><crm_config/><nodes/><resources/><constraints/><op/></configuration>";
        assert_one_violation("pacemaker-3.9", text, |violation| {
            matches!(violation.problem, Problem::MisplacedElement { .. })
        });
        let text = "<configuration><crm_config/><nodes/><resources/><op/></configuration>";
        assert_one_violation("pacemaker-3.9", text, |violation| {
            matches!(
                violation.problem,
                Problem::MistakenElement {
                    meant: "constraints",
                    ..
                }
            )
        });
    }

    #[test]
    fn missing_resources_section_absorbs_dangling_references() {
        let text = r#"<configuration><crm_config/><nodes/><constraints>
<rsc_location id="a" rsc="b" node="c" score="1"/><rsc_location id="d" rsc="e" node="c" score="1"/>
</constraints></configuration>"#;
        assert_one_violation("pacemaker-3.9", text, |violation| {
            matches!(violation.problem, Problem::MissingElement { .. })
                && violation.related.len() == 2
        });
    }

    #[test]
    fn element_conflict_names_conflicting_attribute() {
        let text = r#"<constraints><rsc_location id="a" rsc="b" node="c" score="1"><rule id="d" score="1">
<expression id="e" attribute="f" operation="defined"/></rule></rsc_location></constraints>"#;
        assert_one_violation("pacemaker-3.9", text, |violation| {
            matches!(
                violation.problem,
                Problem::ElementConflict { other: "node", .. }
            )
        });
    }

    #[test]
    fn lists_all_alternatives_for_missing_attribute() {
        let text =
            r#"<acls><acl_role id="a"><acl_permission id="b" kind="read"/></acl_role></acls>"#;
        assert_one_violation("pacemaker-3.9", text, |violation| {
            match &violation.problem {
                Problem::MissingAttributes { names, instead, .. } => {
                    names.len() == 1 && instead.len() == 2
                }
                _ => false,
            }
        });
    }
}
