//! The way through a document: every element against its grammar.

use crate::cib::WellFormed;
use crate::cib::gap::Gap;
use crate::cib::parse::pieces;
use crate::facts::{self, Schema};
use crate::schema::diagnose::Diagnosis;
use crate::schema::grammar::{self, Content, Element, Path};
use crate::schema::ids::Ids;
use crate::schema::reading::{Reading, Room};
use crate::schema::violation::{Owner, Problem, SchemaRange, Violation};
use crate::schema::{Datatype, fold, guess};
use crate::xml::{Node, Root};

/// An element that is still to be looked at.
struct Task<'d, 'a> {
    node: Node<'d, 'a>,
    element: &'static Element,
    path: Path,
    /// What may stand where it stands.
    siblings: Option<&'static Content>,
}

/// A document on its way.
struct Validation<'d, 'a> {
    schema: u8,
    /// Whether to look for `xml:id` at all: hardly any document has one, and a status may be long.
    has_xml_ids: bool,
    tasks: Vec<Task<'d, 'a>>,
    ids: Ids<'a>,
    violations: Vec<Violation<'a>>,
    room: Room<'d, 'a>,
}

/// All that a schema says against a document.
pub(super) fn validate<'a>(text: &WellFormed<'a>, schema: &Schema) -> Vec<Violation<'a>> {
    let Some(schema) = position(schema) else {
        return Vec::new();
    };
    let mut validation = Validation::new(text, schema);
    while let Some(task) = validation.tasks.pop() {
        validation.check(&task);
    }
    validation.finish(text)
}

/// Whether a schema says nothing against a document: the same, but no further than the first that it says.
pub(super) fn is_valid(text: &WellFormed<'_>, schema: &Schema) -> bool {
    let Some(schema) = position(schema) else {
        return true;
    };
    let mut validation = Validation::new(text, schema);
    while let Some(task) = validation.tasks.pop() {
        let revision = task.element.revision(schema);
        if revision.is_some_and(|revision| !revision.has_form_for(task.node)) {
            return false;
        }
        validation.check(&task);
        if !validation.violations.is_empty() {
            return false;
        }
    }
    validation.finish(text).is_empty()
}

/// The position of a schema in the list of all, by which the grammar knows it.
fn position(schema: &Schema) -> Option<u8> {
    let mut schemas = facts::schemas().iter();
    let at = schemas.position(|known| known.version == schema.version)?;
    u8::try_from(at).ok()
}

impl<'d, 'a> Validation<'d, 'a> {
    fn new(text: &'d WellFormed<'a>, schema: u8) -> Self {
        let mut validation = Self {
            schema,
            has_xml_ids: memchr::memmem::find(text.source.text().as_bytes(), b"xml:id").is_some(),
            tasks: Vec::new(),
            ids: Ids::default(),
            violations: Vec::new(),
            room: Room::default(),
        };
        let root = text.document.root();
        let is_query = text.root == Root::Section && grammar::tag(root.tag()).is_none();
        // A text in other words than XML may lack any section.
        if is_query || text.has_gap(Gap::Schema) {
            validation.pieces(root);
        } else {
            validation.root(root);
        }
        validation
    }

    fn finish(mut self, text: &WellFormed<'_>) -> Vec<Violation<'a>> {
        if text.has_gap(Gap::Schema) {
            self.violations
                .retain(|violation| !violation.problem.is_yet_to_come());
        }
        let is_configuration = text.document.root().tag() == "configuration";
        let is_whole = text.root == Root::Cib || is_configuration;
        let knows_all_ids = is_whole && !text.has_gap(Gap::Resources);
        let mut ids = self.ids;
        if text.has_gap(Gap::Ids) {
            ids.forget_references("id-ref");
        }
        fold::finish(self.violations, ids, knows_all_ids)
    }

    /// Elements from anywhere: each as it is where it belongs, if there is one such place.
    fn pieces(&mut self, root: Node<'d, 'a>) {
        for node in pieces(root) {
            if let Some(tag) = grammar::tag(node.tag())
                && let Some(element) = grammar::element(tag, Path::ROOT, self.schema)
            {
                self.go_on_as(node, element, Path::ROOT, None);
            }
        }
    }

    fn root(&mut self, node: Node<'d, 'a>) {
        let Some(tag) = grammar::tag(node.tag()) else {
            return;
        };
        if node.namespace().is_some() {
            let problem = Problem::ForeignNamespace { name: node.tag() };
            self.violations.push(Violation::new(
                node.tag_span(),
                node.span(),
                Owner::default(),
                problem,
            ));
        }
        if let Some(element) = grammar::element(tag, Path::ROOT, self.schema) {
            self.tasks.push(Task {
                node,
                element,
                path: Path::ROOT,
                siblings: None,
            });
            return;
        }
        let versions = grammar::elements(tag)
            .first()
            .map(|element| element.versions);
        let Some(versions) = versions.and_then(SchemaRange::of) else {
            return;
        };
        let problem = Problem::ElementOfOtherVersion {
            name: node.tag(),
            parent: "",
            versions,
        };
        self.violations.push(Violation::new(
            node.tag_span(),
            node.span(),
            Owner::default(),
            problem,
        ));
    }

    fn check(&mut self, task: &Task<'d, 'a>) {
        let Some(revision) = task.element.revision(self.schema) else {
            if self.has_xml_ids {
                self.ids.xml_ids(task.node);
            }
            return;
        };
        if task.node.tag() == "configuration" {
            self.ids.reserve(task.node.descendant_count());
        }
        let reading = Reading::new_in(std::mem::take(&mut self.room), task.node, revision);
        let path = task.path.below(task.element);
        if let Some(form) = reading.form() {
            self.take_ids(&reading, task.element);
            for child in reading.children.iter().rev() {
                let element = child
                    .tag
                    .and_then(|tag| grammar::element(tag, path, self.schema));
                self.go_on(child.node, element, path, &form.content);
            }
            self.room = reading.into_room();
            return;
        }
        let diagnosis = Diagnosis::of(&reading, task.element, path, self.schema);
        if diagnosis.violations.len() > 1
            && let Some(meant) = task.siblings.and_then(|content| {
                guess::mistaken(task.node, task.element.tag, content, task.path, self.schema)
            })
        {
            let problem = Problem::MistakenElement {
                name: task.node.tag(),
                meant: meant.name,
            };
            self.violations.push(Violation::new(
                task.node.tag_span(),
                task.node.span(),
                reading.owner(task.element.name),
                problem,
            ));
            self.go_on_as(task.node, meant, task.path, None);
            return;
        }
        self.take_ids(&reading, task.element);
        for value in diagnosis.meant_ids {
            self.ids.meant(value);
        }
        for (node, element) in diagnosis.children.iter().rev() {
            self.go_on(*node, *element, path, diagnosis.content);
        }
        self.violations.extend(diagnosis.violations);
    }

    fn go_on(
        &mut self,
        node: Node<'d, 'a>,
        element: Option<&'static Element>,
        path: Path,
        siblings: &'static Content,
    ) {
        match element {
            Some(element) => self.go_on_as(node, element, path, Some(siblings)),
            None => self.ids.all_meant(node),
        }
    }

    fn go_on_as(
        &mut self,
        node: Node<'d, 'a>,
        element: &'static Element,
        path: Path,
        siblings: Option<&'static Content>,
    ) {
        self.tasks.push(Task {
            node,
            element,
            path,
            siblings,
        });
    }

    fn take_ids(&mut self, reading: &Reading<'d, 'a>, element: &Element) {
        for (position, attribute) in &reading.attributes {
            let Some(at) = *position else { continue };
            let Some((name, datatype)) = reading.revision.attributes.get(at) else {
                continue;
            };
            let is_valid = reading.invalid >> at & 1 == 0;
            match (datatype, is_valid) {
                (Datatype::Id, true) => self.ids.id(attribute, reading.node, element.name),
                (Datatype::Id, false) => self.ids.meant(attribute.value.clone()),
                (Datatype::IdRef, true) => {
                    let owner = reading.owner(element.name);
                    self.ids
                        .reference(attribute, name, reading.node.span(), owner);
                }
                _ => {}
            }
        }
    }
}

impl Element {
    /// Whether the element that stands there is like this one, whatever its name.
    pub(super) fn fits(&self, node: Node<'_, '_>, schema: u8) -> bool {
        let revision = self.revision(schema);
        revision.is_some_and(|revision| Reading::new(node, revision).form().is_some())
    }
}
