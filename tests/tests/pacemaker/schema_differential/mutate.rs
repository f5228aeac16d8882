//! Random mutations of documents, most of which make them invalid.

mod structure;
mod texture;
mod values;

use cib_tests::random::Random;

use crate::schema_differential::document::{Document, ROOT};
use crate::schema_differential::grammar::Vocabulary;

/// The document, vocabulary and random number generator that a mutation uses.
pub(crate) struct Mutator<'a> {
    pub(crate) document: &'a mut Document,
    pub(crate) words: &'a Vocabulary,
    pub(crate) random: &'a mut Random,
}

/// A mutation's name for the report, and its function, which returns `None` if it does not apply to the document.
type Mutation = (&'static str, fn(&mut Mutator<'_>) -> Option<()>);

/// Applies one random mutation, and returns its name.
pub(crate) fn mutate(mutator: &mut Mutator<'_>) -> &'static str {
    let all = [structure::MUTATIONS, values::MUTATIONS, texture::MUTATIONS];
    loop {
        let of_a_kind = *mutator.random.pick(&all);
        let (name, change) = mutator.random.pick(of_a_kind);
        if change(mutator).is_some() {
            return name;
        }
    }
}

impl Mutator<'_> {
    /// Picks an element, rarely from the status section, which Pacemaker does not validate.
    fn element(&mut self) -> usize {
        let elements = if self.random.once_in(15) {
            self.document.subtree(ROOT)
        } else {
            self.document.subtree_except(ROOT, "status")
        };
        *self.random.pick(&elements)
    }

    /// Picks an element other than the root.
    fn child(&mut self) -> Option<usize> {
        let element = self.element();
        (element != ROOT).then_some(element)
    }

    /// Picks an element and the index of one of its attributes that is unrelated to namespaces.
    fn attribute(&mut self) -> Option<(usize, usize)> {
        let element = self.element();
        let attributes = &self.document.element(element).attributes;
        let is_plain =
            |at: &usize| !attributes[*at].0.contains("xml") && !attributes[*at].0.contains(':');
        let plain: Vec<usize> = (0..attributes.len()).filter(is_plain).collect();
        Some((element, self.random.pick_any(&plain)?))
    }

    fn tag(&mut self) -> String {
        match self.random.below(8) {
            0 => "nonsense".to_owned(),
            _ => self.random.pick(&self.words.tags).clone(),
        }
    }

    fn attribute_name(&mut self) -> String {
        match self.random.below(8) {
            0 => "nonsense".to_owned(),
            _ => self.random.pick(&self.words.attributes).clone(),
        }
    }

    /// Picks an insertion index in the content of an element.
    fn pick_position(&mut self, element: usize) -> usize {
        let places = self.document.element(element).content.len() + 1;
        self.random.below(places)
    }
}
