//! Diagnoses missing, unknown, repeated and misplaced children of an element.

use super::Diagnoser;
use crate::schema::grammar::{self, Element, Form, Tag};
use crate::schema::guess::OpenSlots;
use crate::schema::reading::{Child, is_foreign_namespace};
use crate::schema::versions;
use crate::schema::violation::{Problem, RelatedRole, SchemaRange};
use crate::xml::Node;

impl<'d, 'a> Diagnoser<'_, 'd, 'a> {
    pub(super) fn check_children(&mut self) {
        let content = &self.form.content;
        let mut open_slots =
            OpenSlots::new(content, &self.reading.children, self.path, self.schema);
        let mut first: Vec<Option<Node<'d, 'a>>> = vec![None; content.particles.len()];
        let mut last = 0;

        let mut is_ordered = true;
        let mut has_unexpected_child = false;
        let mut stray = None;
        for child in &self.reading.children {
            let (element, tag) = self.resolve_child(child, &mut open_slots, &mut stray);
            self.diagnosis.children.push((child.node, element));
            let Some((at, particle)) = tag.and_then(|tag| content.find_particle(tag)) else {
                has_unexpected_child = true;
                continue;
            };
            let Some(seen) = first.get_mut(at) else {
                continue;
            };
            if let Some(seen) = seen.filter(|_| !particle.repeats) {
                let problem = Problem::RepeatedElement {
                    name: child.node.tag(),
                    parent: self.tag(),
                    first: seen.tag(),
                };
                let violation = self.violation(child.node.tag_span(), child.node, problem);
                let violation = violation.with_related(RelatedRole::First, seen.tag_span());
                self.diagnosis.violations.push(violation);
                continue;
            }

            seen.get_or_insert(child.node);
            if content.ordered && at < last && std::mem::take(&mut is_ordered) {
                self.report_out_of_order(child.node, first.get(at + 1..).unwrap_or_default());
            }
            last = last.max(at);
        }

        for (particle, seen) in content.particles.iter().zip(&first) {
            if particle.required && seen.is_none() && !has_unexpected_child {
                let names = particle.tags().map(grammar::name);
                let problem = Problem::MissingElement {
                    parent: self.tag(),
                    names: names.collect(),
                };
                self.report(self.reading.node.tag_span(), problem);
            }
        }
    }

    fn report_out_of_order(&mut self, node: Node<'d, 'a>, later: &[Option<Node<'d, 'a>>]) {
        let Some(before) = later.iter().flatten().next() else {
            return;
        };
        let problem = Problem::ElementOutOfOrder {
            name: node.tag(),
            parent: self.tag(),
            before: before.tag(),
        };
        let violation = self.violation(node.tag_span(), node, problem);
        self.diagnosis
            .violations
            .push(violation.with_related(RelatedRole::Other, before.tag_span()));
    }

    /// Reports a child that is not allowed here. Returns the grammar to validate it against, and the tag under which it
    /// counts in the content model. `stray` is the index of the previous child's violation, if that child was
    /// misplaced.
    fn resolve_child(
        &mut self,
        child: &Child<'d, 'a>,
        open_slots: &mut OpenSlots,
        stray: &mut Option<usize>,
    ) -> (Option<&'static Element>, Option<Tag>) {
        let node = child.node;
        let name = child.node.tag();
        let parent = self.tag();
        let before = stray.take();
        if is_foreign_namespace(node, self.reading.node) {
            self.report_child(node, Problem::ForeignNamespace { name });
            return (None, None);
        }
        let Some(tag) = child.tag else {
            let meant = open_slots.guess_for_unknown(node);
            let problem = Problem::UnknownElement {
                name,
                parent,
                meant: meant.map(|element| element.name),
            };
            self.report_child(node, problem);
            return self.treat_as(meant, open_slots);
        };

        let element = grammar::element(tag, self.path, self.schema);
        if self.form.content.allows(tag) {
            let meant = element.and_then(|element| open_slots.guess_for_repeated(node, element));
            let Some(meant) = meant else {
                return (element, Some(tag));
            };
            self.report_wrong_name(node, meant);
            return self.treat_as(Some(meant), open_slots);
        }

        let forms = self.reading.revision.forms.iter();
        let others = forms.filter(|form| form.content.allows(tag));
        let excluded = |form: &&Form| (self.reading.present & !form.allowed).count_ones();
        let missing = |form: &&Form| (form.required & !self.reading.present).count_ones();
        if let Some(form) = others.min_by_key(|form| (missing(form), excluded(form))) {
            let problem = Problem::ElementConflict {
                name,
                parent,
                other: self.conflicting_name(form),
            };
            self.report_child(node, problem);
            return (element, None);
        }
        if let Some(versions) = versions::allowing_child(self.element, tag, self.schema)
            .and_then(SchemaRange::from_versions)
        {
            self.report_child(
                node,
                Problem::ElementOfOtherVersion {
                    name,
                    parent,
                    versions,
                },
            );
            return (None, None);
        }
        if let Some(meant) = open_slots.guess_by_structure(node) {
            self.report_wrong_name(node, meant);
            return self.treat_as(Some(meant), open_slots);
        }

        *stray = Some(self.report_misplaced(node, tag, before));
        (None, None)
    }

    fn treat_as(
        &self,
        meant: Option<&'static Element>,
        open_slots: &mut OpenSlots,
    ) -> (Option<&'static Element>, Option<Tag>) {
        if let Some(element) = meant {
            open_slots.fill(&self.form.content, element);
        }
        (meant, meant.map(|element| element.tag))
    }

    fn report_wrong_name(&mut self, node: Node<'d, 'a>, meant: &'static Element) {
        let problem = Problem::MistakenElement {
            name: node.tag(),
            meant: meant.name,
        };
        self.report_child(node, problem);
    }

    /// Reports a misplaced element and returns the index of the violation. Consecutive elements that need the same
    /// parent are one violation, since only that parent is missing.
    fn report_misplaced(&mut self, node: Node<'d, 'a>, tag: Tag, before: Option<usize>) -> usize {
        let places = versions::allowed_parents(tag, self.schema);
        if let Some(at) = before
            && let Some(violation) = self.diagnosis.violations.get_mut(at)
            && let Problem::MisplacedElement { places: others, .. } = &violation.problem
            && others.iter().any(|place| places.contains(place))
        {
            violation.add_related(RelatedRole::Alike, node.tag_span());
            return at;
        }
        let problem = Problem::MisplacedElement {
            name: node.tag(),
            parent: self.tag(),
            places,
        };
        self.report_child(node, problem);
        self.diagnosis.violations.len() - 1
    }

    /// Returns the name of the attribute or child that rules out `form`.
    fn conflicting_name(&self, form: &Form) -> &'a str {
        let excluded = self.reading.present & !form.allowed;
        let mut attributes = self.reading.attributes.iter();
        let attribute = attributes.find(|(at, _)| at.is_some_and(|at| excluded >> at & 1 == 1));
        let mut children = self.reading.children.iter();
        let child = children.find(|child| !child.tag.is_some_and(|tag| form.content.allows(tag)));
        let attribute = attribute.map(|(_, attribute)| attribute.name);
        attribute
            .or(child.map(|child| child.node.tag()))
            .unwrap_or_default()
    }
}
