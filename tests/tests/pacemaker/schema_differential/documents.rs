//! Chooses and builds the test documents.

use cib_model::facts::Schema;
use cib_tests::random::Random;
use cib_tests::release::DEBIAN_12;
use cib_tests::{corpus, pacemaker_release};

use crate::schema_differential::document::{Document, ROOT};
use crate::schema_differential::generate;
use crate::schema_differential::grammar::{Grammar, Vocabulary};
use crate::schema_differential::mutate::{Mutator, mutate};

/// Real configurations above this size are used only occasionally, because each costs as much as fifty others.
const LARGE: usize = 48 * 1024;

pub(crate) struct Source {
    grammar: Grammar,
    words: Vocabulary,
    small: Vec<Document>,
    large: Vec<Document>,
}

/// A test document, and a description of how it was built.
pub(crate) struct TestDocument {
    pub(crate) document: Document,
    pub(crate) how: String,
    /// Whether it was generated unchanged for the schema under test. If so, libxml2 must accept it, or the generator is
    /// wrong.
    pub(crate) is_as_generated: bool,
}

impl Source {
    pub(crate) fn read() -> Self {
        let files = corpus::files("the validator on real configurations").unwrap();
        let texts = files.unwrap_or_default().into_iter();
        let texts = texts.map(|file| String::from_utf8(file.bytes).unwrap());
        let (large, small): (Vec<String>, Vec<String>) = texts.partition(|text| text.len() > LARGE);
        let read = |texts: Vec<String>| texts.iter().map(|text| Document::read(text)).collect();
        let grammar = Grammar::read();
        Self {
            words: grammar.vocabulary(),
            grammar,
            small: read(small),
            large: read(large),
        }
    }

    /// Builds the document for a seed, to be validated against `schema`.
    pub(crate) fn make(&self, seed: u64, schema: &Schema, schemas: &[&Schema]) -> TestDocument {
        let random = &mut Random::new(seed);
        let recipe = random.below(8);
        let (mut document, mut how, is_as_generated) = match recipe {
            0 => (self.real(schema, random), "real".to_owned(), false),
            1 | 2 => (self.generated(schema, random), "generated".to_owned(), true),
            3 => {
                let other = *random.pick(schemas);
                let how = format!("generated for {}", other.validate_with);
                (self.generated(other, random), how, false)
            }
            4 | 5 => (self.real(schema, random), "real, with".to_owned(), false),
            _ => (
                self.generated(schema, random),
                "generated, with".to_owned(),
                false,
            ),
        };
        if recipe >= 4 {
            for _ in 0..*random.pick(&[1, 1, 1, 2, 3]) {
                how.push(' ');
                how.push_str(mutate(&mut Mutator {
                    document: &mut document,
                    words: &self.words,
                    random,
                }));
                how.push(',');
            }
        }
        // Each release has its own list of schema names, which `schema_named` checks.
        if pacemaker_release() != DEBIAN_12 {
            document.at(ROOT).set("validate-with", schema.validate_with);
        }
        TestDocument {
            document,
            how,
            is_as_generated,
        }
    }

    fn generated(&self, schema: &Schema, random: &mut Random) -> Document {
        generate::document(&self.grammar, &self.words, schema.version, random)
    }

    /// Returns a real configuration relabeled with this schema, or a generated one if there is no corpus.
    fn real(&self, schema: &Schema, random: &mut Random) -> Document {
        let from = if random.once_in(40) {
            &self.large
        } else {
            &self.small
        };
        let Some(mut document) = random.pick_any(from) else {
            return self.generated(schema, random);
        };
        document.at(ROOT).set("validate-with", schema.validate_with);
        document
    }
}
