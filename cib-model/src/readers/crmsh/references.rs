//! Resolves `id-ref` references to nvsets and nvpairs. crm prints the references, but not the ids that they point to.

use crate::readers::draft::element::Child;
use crate::readers::draft::{Element, SpannedText, writer};
use crate::readers::store::tree;
use crate::text::hash::{HashMap, HashSet};

/// Resolves the references of all objects, and returns whether a primitive has one that cannot be resolved.
///
/// Such a primitive gets an undefined template instead of its agent, so that rules treat its settings as unknown.
pub(super) fn resolve(configuration: &mut Element) -> bool {
    KnownIds::collect_from(configuration).resolve_below(configuration)
}

/// The ids that an `id-ref` can point to.
#[derive(Default)]
struct KnownIds {
    ids: HashSet<String>,
    /// The id of each resource's first nvset, by resource id and nvset tag.
    sets_by_resource: HashMap<(String, &'static str), String>,
}

impl KnownIds {
    fn collect_from(configuration: &Element) -> Self {
        let mut known = Self::default();
        for owner in tree::walk(configuration) {
            for child in &owner.children {
                match child {
                    Child::Xml(xml) => known.ids.extend(writer::ids_in(xml.text())),
                    Child::Element(object)
                        if tree::is_resource(object) || object.tag() == "template" => {}
                    Child::Element(set) => {
                        let id = set.effective_id().to_owned();
                        known.ids.insert(id.clone());
                        let key = (owner.effective_id().to_owned(), set.tag());
                        known.sets_by_resource.entry(key).or_insert(id);
                    }
                }
            }
        }
        known
    }

    /// Resolves the references inside an element. Returns whether any primitive has one that cannot be resolved.
    fn resolve_below(&self, owner: &mut Element) -> bool {
        let mut is_unknown = false;
        let is_primitive = owner.tag() == "primitive";
        for set in owner.elements_mut() {
            is_unknown |= !self.try_resolve(set) && is_primitive;
            if is_primitive {
                set.elements_mut()
                    .for_each(|pair| is_unknown |= !self.try_resolve(pair));
            } else {
                is_unknown |= self.resolve_below(set);
            }
        }
        if is_unknown {
            owner.mark_settings_unknown();
        }
        is_unknown
    }

    /// Returns whether the element has no `id-ref` or a valid one. A resource id is replaced with the id of its nvset.
    fn try_resolve(&self, element: &mut Element) -> bool {
        let Some(reference) = element.value("id-ref") else {
            return true;
        };
        let id = reference.text().to_owned();
        let span = reference.span();
        if self.ids.contains(&id) {
            return true;
        }
        let set = self.sets_by_resource.get(&(id, element.tag()));
        if let Some(set) = set {
            element.set("id-ref", span, SpannedText::replaced(set.as_str(), span));
        }
        set.is_some()
    }
}
