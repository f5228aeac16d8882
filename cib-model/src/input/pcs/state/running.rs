//! Whether resources are to run, and whether the cluster manages them: a command changes others with the one that it names.

use super::{Made, has_id, is_resource, set};
use crate::input::draft::{Element, Phrase};

impl Made {
    pub(in crate::input::pcs) fn disable(&mut self, verb: &Phrase, id: &str) {
        if let Some(resource) = self.resource(id) {
            say(resource, verb, "target-role", "Stopped");
        }
    }

    /// Enables a resource with a clone or bundle that it is, or is in.
    pub(in crate::input::pcs) fn enable(&mut self, id: &str) {
        if let Some(resource) = self.resources.outermost(id) {
            unset(resource, "target-role", id, false);
        }
    }

    /// Of groups and clones, only the resources in them are no longer managed.
    pub(in crate::input::pcs) fn unmanage(&mut self, verb: &Phrase, id: &str) {
        if let Some(resource) = self.resource(id) {
            unmanage(resource, verb);
        }
    }

    /// Manages a resource with all that it is in, and all that is in it.
    pub(in crate::input::pcs) fn manage(&mut self, id: &str) {
        if let Some(resource) = self.resources.outermost(id) {
            unset(resource, "is-managed", id, true);
        }
    }
}

fn say(resource: &mut Element, verb: &Phrase, name: &str, value: &str) {
    let pair = [name, value].map(|text| Phrase::instead(text, verb.place()));
    set(resource, "meta_attributes", verb.place(), &[pair.into()]);
}

fn unmanage(resource: &mut Element, verb: &Phrase) {
    let inner = resource.elements_mut().filter(|inner| is_resource(inner));
    inner.for_each(|inner| unmanage(inner, verb));
    if matches!(resource.tag(), "primitive" | "bundle") {
        say(resource, verb, "is-managed", "false");
    }
}

/// Takes a meta-attribute away from a resource, from those that it is in and those in it; from members of groups with their group
/// only if `is_with_groups`. Returns whether the resource is there.
fn unset(element: &mut Element, name: &str, id: &str, is_with_groups: bool) -> bool {
    let is_linked = is_with_groups || element.tag() != "group";
    let is_it = has_id(element, id);
    let mut is_near = is_it;
    for inner in element.elements_mut().filter(|inner| is_resource(inner)) {
        if is_it && is_linked {
            unset_all(inner, name, is_with_groups);
        } else {
            is_near |= unset(inner, name, id, is_with_groups) && is_linked;
        }
    }
    if is_near {
        take_away(element, name);
    }
    is_near
}

fn unset_all(element: &mut Element, name: &str, is_with_groups: bool) {
    take_away(element, name);
    if is_with_groups {
        let inner = element.elements_mut().filter(|inner| is_resource(inner));
        inner.for_each(|inner| unset_all(inner, name, true));
    }
}

fn take_away(element: &mut Element, name: &str) {
    let pair = (Phrase::nowhere(name), Phrase::default());
    set(element, "meta_attributes", element.place(), &[pair]);
}
