//! Walks a document and validates each element against its grammar.

use crate::cib::WellFormed;
use crate::cib::gap::Gap;
use crate::cib::parse::pieces;
use crate::facts::{self, Schema};
use crate::schema::diagnose::Diagnosis;
use crate::schema::grammar::{self, Content, Element, Path};
use crate::schema::ids::Ids;
use crate::schema::reading::{Buffers, MatchedElement};
use crate::schema::violation::{Owner, Problem, SchemaRange, Violation};
use crate::schema::{Datatype, fold, guess};
use crate::xml::{Node, Root};

/// An element that is waiting to be validated.
struct Task<'d, 'a> {
    node: Node<'d, 'a>,
    element: &'static Element,
    path: Path,
    /// The content model of the parent element.
    siblings: Option<&'static Content>,
}

/// The state of one validation run.
struct Validation<'d, 'a> {
    schema: u8,
    /// Whether the text contains `xml:id`. It rarely does, which saves searching a long status section.
    has_xml_ids: bool,
    tasks: Vec<Task<'d, 'a>>,
    ids: Ids<'a>,
    violations: Vec<Violation<'a>>,
    buffers: Buffers<'d, 'a>,
}

/// Returns all violations of `schema` in a document.
pub(super) fn validate<'a>(text: &WellFormed<'a>, schema: &Schema) -> Vec<Violation<'a>> {
    let Some(schema) = schema_index(schema) else {
        return Vec::new();
    };
    if has_passed(text, schema) {
        return Vec::new();
    }
    let mut validation = Validation::new(text, schema);
    while let Some(task) = validation.tasks.pop() {
        validation.check(&task);
    }
    validation.finish(text)
}

/// Returns whether a document is valid against `schema`, stopping at the first violation.
pub(super) fn is_valid(text: &WellFormed<'_>, schema: &Schema) -> bool {
    let Some(schema) = schema_index(schema) else {
        return true;
    };
    if has_passed(text, schema) {
        return true;
    }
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

/// Returns whether the same validation has already accepted the text. Violations borrow from it, so they are not kept.
fn has_passed(text: &WellFormed<'_>, schema: u8) -> bool {
    text.document.passed_validation().get() == Some(&cache_key(text, schema))
}

/// Packs all that a validation depends on besides the text: the schema, and one bit for each gap.
fn cache_key(text: &WellFormed<'_>, schema: u8) -> u64 {
    let gaps = text.gaps.iter().fold(0, |bits, gap| bits | 1 << *gap as u8);
    gaps << u8::BITS | u64::from(schema)
}

/// Returns the index of a schema in the list of all versions, which the grammar tables use.
fn schema_index(schema: &Schema) -> Option<u8> {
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
            buffers: Buffers::default(),
        };
        let root = text.document.root();
        let is_query = text.root == Root::Section && grammar::tag(root.tag()).is_none();
        // Input translated from crm or pcs may lack any section.
        if is_query || text.has_gap(Gap::Schema) {
            validation.queue_excerpt(root);
        } else {
            validation.queue_root(root);
        }
        validation
    }

    fn finish(mut self, text: &WellFormed<'_>) -> Vec<Violation<'a>> {
        if text.has_gap(Gap::Schema) {
            self.violations
                .retain(|violation| !violation.problem.is_placeholder());
        }
        let is_configuration = text.document.root().tag() == "configuration";
        let is_whole = text.root == Root::Cib || is_configuration;
        let knows_all_ids =
            is_whole && !text.has_gap(Gap::Resources) && !text.has_gap(Gap::Services);
        let mut ids = self.ids;
        if text.has_gap(Gap::Ids) {
            ids.forget_references("id-ref");
        }
        let violations = fold::finish(self.violations, ids, knows_all_ids);
        if violations.is_empty() {
            let key = cache_key(text, self.schema);
            text.document.passed_validation().get_or_init(|| key);
        }
        violations
    }

    /// Queues the elements of an excerpt, skipping those whose grammar depends on unknown ancestors.
    fn queue_excerpt(&mut self, root: Node<'d, 'a>) {
        for node in pieces(root) {
            if let Some(tag) = grammar::tag(node.tag())
                && let Some(element) = grammar::element(tag, Path::ROOT, self.schema)
            {
                self.queue(node, element, Path::ROOT, None);
            }
        }
    }

    fn queue_root(&mut self, node: Node<'d, 'a>) {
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
        let Some(versions) = versions.and_then(SchemaRange::from_versions) else {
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
                self.ids.add_xml_ids(task.node);
            }
            return;
        };

        if task.node.tag() == "configuration" {
            self.ids.reserve(task.node.descendant_count());
        }
        let reading =
            MatchedElement::new_in(std::mem::take(&mut self.buffers), task.node, revision);
        let path = task.path.descend(task.element);
        if let Some(form) = reading.form() {
            self.collect_ids(&reading, task.element);
            for child in reading.children.iter().rev() {
                let element = child
                    .tag
                    .and_then(|tag| grammar::element(tag, path, self.schema));
                self.queue_child(child.node, element, path, &form.content);
            }
            self.buffers = reading.into_buffers();
            return;
        }

        let diagnosis = Diagnosis::new(&reading, task.element, path, self.schema);
        if diagnosis.violations.len() > 1
            && let Some(meant) = task.siblings.and_then(|content| {
                guess::intended_element(
                    task.node,
                    task.element.tag,
                    content,
                    task.path,
                    self.schema,
                )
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
            self.queue(task.node, meant, task.path, None);
            return;
        }

        self.collect_ids(&reading, task.element);
        for value in diagnosis.intended_ids {
            self.ids.add_intended(value);
        }
        for (node, element) in diagnosis.children.iter().rev() {
            self.queue_child(*node, *element, path, diagnosis.content);
        }
        self.violations.extend(diagnosis.violations);
    }

    fn queue_child(
        &mut self,
        node: Node<'d, 'a>,
        element: Option<&'static Element>,
        path: Path,
        siblings: &'static Content,
    ) {
        match element {
            Some(element) => self.queue(node, element, path, Some(siblings)),
            None => self.ids.add_all_as_intended(node),
        }
    }

    fn queue(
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

    fn collect_ids(&mut self, reading: &MatchedElement<'d, 'a>, element: &Element) {
        for (position, attribute) in &reading.attributes {
            let Some(at) = *position else { continue };
            let Some((name, datatype)) = reading.revision.attributes.get(at) else {
                continue;
            };
            let is_valid = reading.invalid >> at & 1 == 0;
            match (datatype, is_valid) {
                (Datatype::Id, true) => self.ids.add_id(attribute, reading.node, element.name),
                (Datatype::Id, false) => self.ids.add_intended(attribute.value.clone()),
                (Datatype::IdRef, true) => {
                    let owner = reading.owner(element.name);
                    self.ids
                        .add_reference(attribute, name, reading.node.span(), owner);
                }
                _ => {}
            }
        }
    }
}

impl Element {
    /// Returns whether `node` is valid against this element's grammar, ignoring its name.
    pub(super) fn fits(&self, node: Node<'_, '_>, schema: u8) -> bool {
        let revision = self.revision(schema);
        revision.is_some_and(|revision| MatchedElement::new(node, revision).form().is_some())
    }
}
