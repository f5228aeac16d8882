//! Explains why an element matches none of its allowed forms, with one violation per mistake.

mod attributes;
mod children;
mod choice;

use std::borrow::Cow;

use choice::ClosestForm;

use crate::schema::grammar::{Content, Element, Form, Path};
use crate::schema::reading::MatchedElement;
use crate::schema::violation::{Problem, Violation};
use crate::text::Span;
use crate::xml::Node;

/// The violations of one element, and how to continue validating its children.
pub(super) struct Diagnosis<'d, 'a> {
    pub(super) violations: Vec<Violation<'a>>,
    /// Values that would be ids if their attributes were spelled correctly.
    pub(super) intended_ids: Vec<Cow<'a, str>>,
    /// The children, each with the grammar to validate it against.
    pub(super) children: Vec<(Node<'d, 'a>, Option<&'static Element>)>,
    /// The content model of the form that was probably intended.
    pub(super) content: &'static Content,
}

impl<'d, 'a> Diagnosis<'d, 'a> {
    pub(super) fn new(
        reading: &MatchedElement<'d, 'a>,
        element: &'static Element,
        path: Path,
        schema: u8,
    ) -> Self {
        let choice = ClosestForm::find(reading);
        let mut diagnosis = Self {
            violations: Vec::new(),
            intended_ids: Vec::new(),
            children: Vec::new(),
            content: choice
                .as_ref()
                .map_or(&Content::EMPTY, |choice| &choice.form.content),
        };
        if let Some(choice) = choice {
            let mut diagnoser = Diagnoser {
                reading,
                element,
                form: choice.form,
                missing_attribute_sets: choice.missing_attribute_sets,
                path,
                schema,
                diagnosis: &mut diagnosis,
            };
            diagnoser.check_attributes();
            diagnoser.check_children();
        }
        diagnosis
    }
}

/// The state for diagnosing one invalid element.
struct Diagnoser<'x, 'd, 'a> {
    reading: &'x MatchedElement<'d, 'a>,
    element: &'static Element,
    /// The form that was most likely intended.
    form: &'static Form,
    /// The alternative sets of missing attributes: see [`ClosestForm`].
    missing_attribute_sets: Vec<u32>,
    path: Path,
    schema: u8,
    diagnosis: &'x mut Diagnosis<'d, 'a>,
}

impl<'d, 'a> Diagnoser<'_, 'd, 'a> {
    fn attribute_names(&self, set: u32) -> Vec<&'static str> {
        let all = self.reading.revision.attributes.iter().enumerate();
        all.filter(|(at, _)| set >> at & 1 == 1)
            .map(|(_, (name, _))| *name)
            .collect()
    }

    fn tag(&self) -> &'a str {
        self.reading.node.tag()
    }

    /// Reports a violation in the element itself.
    fn report(&mut self, span: Span, problem: Problem<'a>) {
        let violation = self.violation(span, self.reading.node, problem);
        self.diagnosis.violations.push(violation);
    }

    /// Reports a violation at the tag of a child element.
    fn report_child(&mut self, child: Node<'d, 'a>, problem: Problem<'a>) {
        let violation = self.violation(child.tag_span(), child, problem);
        self.diagnosis.violations.push(violation);
    }

    fn violation(&self, span: Span, node: Node<'d, 'a>, problem: Problem<'a>) -> Violation<'a> {
        let owner = self.reading.owner(self.element.name);
        Violation::new(span, node.span(), owner, problem)
    }
}
