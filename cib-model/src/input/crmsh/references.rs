//! References to sets and pairs: crm prints them, but not the ids that they name.

use std::collections::{HashMap, HashSet};

use super::objects::{Made, Objects};
use crate::input::draft::{Element, Phrase};
use crate::text::Span;

/// Makes references lead to what the text has. Of a resource with one that leads nowhere only the name is known: it gets a
/// template that is not there. Whether there is such a resource.
pub(in crate::input) fn resolve(objects: &mut Objects) -> bool {
    let known = Known::of(objects);
    let mut is_any_unknown = false;
    for object in objects.iter_mut() {
        let Made::Element(resource) = &mut object.made else {
            continue;
        };
        let mut is_unknown = false;
        for set in resource.elements_mut() {
            is_unknown |= !known.resolves(set);
            for pair in set.elements_mut() {
                is_unknown |= !known.resolves(pair);
            }
        }
        if is_unknown && resource.tag() == "primitive" {
            for name in ["class", "provider", "type"] {
                resource.unset(name);
            }
            resource.set("template", Span::NONE, Phrase::nowhere("elsewhere"));
            is_any_unknown = true;
        }
    }
    is_any_unknown
}

/// What a reference may name.
#[derive(Default)]
struct Known {
    ids: HashSet<String>,
    /// The ids of the sets of each resource, by the name of that and of the element.
    of_resources: HashMap<(String, &'static str), String>,
}

impl Known {
    fn of(objects: &Objects) -> Self {
        let mut known = Self::default();
        for object in objects.iter() {
            match &object.made {
                Made::Raw(raw) => known.ids.extend(raw.ids.iter().cloned()),
                Made::Element(resource) => {
                    for set in resource.elements() {
                        let id = set.probable_id().to_owned();
                        let pairs = set.elements().map(|pair| pair.probable_id().to_owned());
                        known.ids.extend(pairs);
                        known.ids.insert(id.clone());
                        let of_resource = (object.id.clone(), set.tag());
                        known.of_resources.entry(of_resource).or_insert(id);
                    }
                }
            }
        }
        known
    }

    /// Whether a reference leads somewhere, or there is none. The name of a resource stands for its set.
    fn resolves(&self, element: &mut Element) -> bool {
        let Some(reference) = element.value("id-ref") else {
            return true;
        };
        let (id, place) = (reference.text().to_owned(), reference.place());
        if self.ids.contains(&id) {
            return true;
        }
        let set = self.of_resources.get(&(id, element.tag()));
        if let Some(set) = set {
            element.set("id-ref", place, Phrase::instead(set.as_str(), place));
        }
        set.is_some()
    }
}
