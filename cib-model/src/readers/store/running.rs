//! Applies `pcs resource enable`, `disable`, `manage` and `unmanage`, which can also affect parents and members.

use super::Store;
use super::nvsets::{implied, update_nvset};
use super::tree::{has_id, is_resource};
use crate::readers::draft::{Element, SpannedText};

impl Store {
    pub(in crate::readers) fn disable(&mut self, verb: &SpannedText, id: &str) {
        if let Some(resource) = self.resource(id) {
            set_meta(resource, verb, "target-role", "Stopped");
        }
    }

    /// Clears `target-role` on a resource, and on the clone or bundle that is linked to it.
    pub(in crate::readers) fn enable(&mut self, id: &str) {
        if let Some(resource) = self.resources.top_level_mut(id) {
            unset_along_path(resource, "target-role", id, false);
        }
    }

    /// Sets `is-managed=false`. For a group or clone, it is set on the members instead.
    pub(in crate::readers) fn unmanage(&mut self, verb: &SpannedText, id: &str) {
        if let Some(resource) = self.resource(id) {
            unmanage(resource, verb);
        }
    }

    /// Clears `is-managed` on a resource, its ancestors and its descendants.
    pub(in crate::readers) fn manage(&mut self, id: &str) {
        if let Some(resource) = self.resources.top_level_mut(id) {
            unset_along_path(resource, "is-managed", id, true);
        }
    }
}

fn set_meta(resource: &mut Element, verb: &SpannedText, name: &str, value: &str) {
    update_nvset(
        resource,
        "meta_attributes",
        verb.span(),
        &[implied(verb, name, value)],
    );
}

fn unmanage(resource: &mut Element, verb: &SpannedText) {
    let inner = resource.elements_mut().filter(|inner| is_resource(inner));
    inner.for_each(|inner| unmanage(inner, verb));
    if matches!(resource.tag(), "primitive" | "bundle") {
        set_meta(resource, verb, "is-managed", "false");
    }
}

/// Removes a meta-attribute from the resource `id`, its ancestors and its descendants, and returns whether it was
/// removed from `element`.
///
/// The removal passes between a group and its members only if `is_with_groups` is set.
fn unset_along_path(element: &mut Element, name: &str, id: &str, is_with_groups: bool) -> bool {
    let is_linked = is_with_groups || element.tag() != "group";
    let is_target = has_id(element, id);
    let mut is_near = is_target;
    for inner in element.elements_mut().filter(|inner| is_resource(inner)) {
        if is_target && is_linked {
            unset_recursively(inner, name, is_with_groups);
        } else {
            is_near |= unset_along_path(inner, name, id, is_with_groups) && is_linked;
        }
    }
    if is_near {
        remove_meta(element, name);
    }
    is_near
}

fn unset_recursively(element: &mut Element, name: &str, is_with_groups: bool) {
    remove_meta(element, name);
    if is_with_groups {
        let inner = element.elements_mut().filter(|inner| is_resource(inner));
        inner.for_each(|inner| unset_recursively(inner, name, true));
    }
}

fn remove_meta(element: &mut Element, name: &str) {
    let pair = (SpannedText::synthetic(name), SpannedText::default());
    update_nvset(element, "meta_attributes", element.span(), &[pair]);
}
