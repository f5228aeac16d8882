//! Generates valid documents with random elements, attributes, forms and values.

use cib_model::{SourceFile, Version, parse};
use cib_tests::random::Random;

use crate::schema_differential::document::{Content, Document, ROOT};
use crate::schema_differential::grammar::{Grammar, Kind, Vocabulary};

/// A placeholder for an IDREF until all IDs are known. No generated value looks like it.
const UNRESOLVED_REFERENCE: &str = "(open)";

/// The maximum number of elements, after which only required ones are added.
const MAX_ELEMENTS: usize = 120;

pub(crate) struct Generator<'a> {
    grammar: &'a Grammar,
    words: &'a Vocabulary,
    schema: Version,
    random: &'a mut Random,
    document: Document,
    ids: Vec<String>,
    budget: usize,
}

/// Generates a document that is valid under the schema.
pub(crate) fn document(
    grammar: &Grammar,
    words: &Vocabulary,
    schema: Version,
    random: &mut Random,
) -> Document {
    loop {
        let budget = random.below(MAX_ELEMENTS);
        let mut generator = Generator {
            grammar,
            words,
            schema,
            random,
            document: Document::new("cib"),
            ids: Vec::new(),
            budget,
        };
        generator.fill(ROOT, &mut Vec::new());
        if let Some(document) = generator.with_references() {
            return document;
        }
    }
}

impl Generator<'_> {
    fn fill(&mut self, element: usize, above: &mut Vec<String>) {
        let tag = self.document.element(element).tag.clone();
        let grammar = self.grammar;
        let table = grammar.table(&tag, above, self.schema);
        let forms = table.forms(self.schema);
        if forms.is_empty() {
            return self.fill_status(element);
        }
        let form = self.random.pick(forms);
        for name in &form.required {
            self.attribute(element, name, table.kind(name, form, self.schema));
        }
        for name in &form.optional {
            if self.random.once_in(3) {
                self.attribute(element, name, table.kind(name, form, self.schema));
            }
        }
        above.push(tag);
        for tag in form.content.children(self.random, self.budget) {
            self.budget = self.budget.saturating_sub(1);
            let child = self.document.add(tag);
            self.document
                .at(element)
                .content
                .push(Content::Child(child));
            self.fill(child, above);
        }
        above.pop();
    }

    /// Fills the status section, which allows anything, including IDs repeated from the configuration.
    fn fill_status(&mut self, status: usize) {
        for _ in 0..self.random.below(4) {
            let tag = self.random.pick(&self.words.tags).clone();
            let child = self.document.add(&tag);
            let id = self.random.pick_any(&self.ids).unwrap_or_default();
            self.document.at(child).set("id", id);
            let content = &mut self.document.at(status).content;
            content.push(Content::Child(child));
            content.push(Content::Raw("text".to_owned()));
        }
    }

    fn attribute(&mut self, element: usize, name: &str, kind: &Kind) {
        let value = match kind.name.as_str() {
            "ID" => self.new_id(),
            "IDREF" => UNRESOLVED_REFERENCE.to_owned(),
            _ => random_value(kind, self.words, self.random),
        };
        self.document.at(element).set(name, value);
    }

    fn new_id(&mut self) -> String {
        let start = self.random.pick(&["a", "_", "Z-", "vip.", "ä", "名", "x·"]);
        let id = format!("{start}{}", self.ids.len());
        self.ids.push(id.clone());
        id
    }

    /// Resolves the IDREF placeholders. Returns `None` if a reference is needed but no element has an ID.
    fn with_references(mut self) -> Option<Document> {
        for element in self.document.subtree(ROOT) {
            for (_, value) in &mut self.document.at(element).attributes {
                if value == UNRESOLVED_REFERENCE {
                    *value = self.random.pick_any(&self.ids)?;
                }
            }
        }
        Some(self.document)
    }
}

const TEXTS: &[&str] = &[
    "",
    " ",
    "a",
    "node 1",
    "10s",
    "&lt;&amp;&quot;",
    "&#10;",
    "\u{a0}",
    "ä",
    "𝄞",
    "0",
    "-INFINITY",
    "a,b",
];
const INTEGERS: &[&str] = &[
    "0",
    "1",
    "-1",
    "+1",
    "007",
    "-0",
    "4294967296",
    "99999999999999999999",
    " 2 ",
    "&#9;3",
];
const NATURALS: &[&str] = &["0", "1", "007", "4294967296", "99999999999999999999", " 2 "];
const INDICES: &[&str] = &["1", "9", "05", " 2 "];
const SCORES: &[&str] = &["0", "1", "-100", "+7", "INFINITY", "+INFINITY", "-INFINITY"];
const BOOLEANS: &[&str] = &["true", "false", "1", "0", " true "];
const SCHEMA_NAMES: &[&str] = &["pacemaker-1.2", "pacemaker-2.10", "pacemaker-3.9", "none"];
const LISTS: &[(&str, &[&str])] = &[
    (r"([0-9\-]+)", &["80", "80-90", "-"]),
    (
        r"([a-zA-Z0-9_\.\-]+)(,[a-zA-Z0-9_\.\-]+)*",
        &["a", "a,b.c", "_-,9"],
    ),
];

/// Generates a valid, escaped value of this type.
fn random_value(kind: &Kind, words: &Vocabulary, random: &mut Random) -> String {
    let from: &[&str] = match kind.name.as_str() {
        "text" | "string" => match &kind.pattern {
            Some(pattern) => LISTS.iter().find(|(known, _)| known == pattern).unwrap().1,
            None => return random_text(kind, words, random),
        },
        "literal" => return random.pick(&kind.values).clone(),
        "enum" => {
            let value = random.pick(&kind.values);
            let blank = *random.pick(&["", "", "", "", "", " "]);
            return format!("{blank}{value}{blank}");
        }
        "boolean" => BOOLEANS,
        "integer" => INTEGERS,
        "nonNegativeInteger" => NATURALS,
        "positiveInteger" => INDICES,
        "score" => SCORES,
        "schema-name" => SCHEMA_NAMES,
        other => panic!("no values for the type {other}"),
    };
    (*random.pick(from)).to_owned()
}

fn random_text(kind: &Kind, words: &Vocabulary, random: &mut Random) -> String {
    loop {
        let text = match random.below(2) {
            0 => random.pick(&words.values).as_str(),
            _ => *random.pick(TEXTS),
        };
        if !kind.not.iter().any(|not| not == text.trim()) {
            return text.to_owned();
        }
    }
}

/// The maximum number of documents needed until every attribute has occurred.
const MAX_DOCUMENTS: usize = 1_000;

/// Returns the first part of a document that the model keeps only as raw XML, if any.
fn first_unmodeled_part(text: &str) -> Option<String> {
    let source = SourceFile::new("cib.xml", text);
    let configuration = format!("{:?}", parse(&source).ok()?.cib.configuration);
    let marks = ["RawAttribute {", "RawNode {"];
    let at = marks.iter().find_map(|mark| configuration.find(mark))?;
    Some(configuration[at..].chars().take(200).collect())
}

#[test]
fn model_knows_every_schema_attribute() {
    let grammar = Grammar::read();
    let words = grammar.vocabulary();
    for schema in cib_model::facts::schemas() {
        let mut missing = grammar.attributes(schema.version);
        let random = &mut Random::new(1);
        for _ in 0..MAX_DOCUMENTS {
            if missing.is_empty() {
                break;
            }
            let document = document(&grammar, &words, schema.version, random);
            for element in document.subtree(ROOT) {
                let element = document.element(element);
                for (name, _) in &element.attributes {
                    missing.retain(|missing| *missing != (element.tag.as_str(), name.as_str()));
                }
            }
            let text = document.text();
            assert_eq!(
                first_unmodeled_part(&text),
                None,
                "{}: {text}",
                schema.validate_with
            );
        }
        assert!(missing.is_empty(), "{}: {missing:?}", schema.validate_with);
    }
}
