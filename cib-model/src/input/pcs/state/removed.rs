//! Resources and constraints that a command takes away, with whatever speaks of them.

use super::{Made, has_id, is_resource};
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::config::levels;

/// The attributes with which a constraint names a resource.
pub(super) const REFERENCES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

impl Made {
    /// Removes a resource with all in it, and what is then empty.
    pub(in crate::input::pcs) fn remove(&mut self, id: &str) {
        if let Some(slot) = self.resources.slot_of(id)
            && let Some(resource) = self.take_anywhere(id)
        {
            self.forget(&resource);
            self.remove_if_empty(slot);
        }
    }

    /// Removes the constraints that pass a test, among those that have this id or name this resource.
    pub(in crate::input::pcs) fn remove_constraints(
        &mut self,
        name: &str,
        is_one: impl Fn(&Element) -> bool,
    ) {
        self.constraints
            .retain(name, |constraint| !is_one(constraint));
    }

    /// Removes the clone that this resource is, or is in. A member of a group in a clone leaves both.
    pub(in crate::input::pcs) fn unclone(&mut self, id: &str) {
        let is_clone = |it: &Element| {
            let mut inner = it.elements().filter(|inner| is_resource(inner));
            matches!(it.tag(), "clone" | "master")
                && (has_id(it, id) || inner.any(|inner| has_id(inner, id)))
        };
        let Some(slot) = self.resources.slot_of(id) else {
            return;
        };
        if self.resources.get(slot).is_some_and(is_clone)
            && let Some(mut clone) = self.resources.take(slot)
        {
            clone
                .take_out(is_resource)
                .into_iter()
                .for_each(|inner| self.add(inner));
            return self.forget(&clone);
        }
        let clone = self
            .resources
            .outermost(id)
            .filter(|it| it.tag() != "group");
        if let Some(member) = clone.and_then(|clone| take_from(clone, id)) {
            self.add(member);
            self.remove_if_empty(slot);
        }
    }

    /// Takes members out of a group: all of them where none is named.
    pub(in crate::input::pcs) fn ungroup(&mut self, group: &str, members: &[Phrase]) {
        let is_named = |it: &Element| members.iter().any(|member| has_id(it, member.text()));
        let is_left = |it: &Element| is_resource(it) && !members.is_empty() && !is_named(it);
        let Some(slot) = self.resources.slot_of(group) else {
            return;
        };
        let is_free = self.resources.get(slot).is_some_and(|it| has_id(it, group));
        // In a clone, a group keeps one member at least.
        let is_group =
            |it: &&mut Element| it.tag() == "group" && (is_free || it.elements().any(is_left));
        if let Some(group) = self.resource(group).filter(is_group) {
            let freed =
                group.take_out(|it| is_resource(it) && (members.is_empty() || is_named(it)));
            for member in freed {
                self.add(member);
            }
            self.remove_if_empty(slot);
        }
    }

    /// Takes a resource out of whatever it is in.
    pub(super) fn take_anywhere(&mut self, id: &str) -> Option<Element> {
        self.take(id)
            .or_else(|| take_from(self.resources.outermost(id)?, id))
    }

    /// Removes a group or clone if it has no members left.
    pub(super) fn remove_if_empty(&mut self, slot: usize) {
        if self.resources.get(slot).is_some_and(is_empty)
            && let Some(resource) = self.resources.take(slot)
        {
            self.forget(&resource);
        }
    }

    /// Takes a resource out of the sets of constraints, which do not stay without one.
    pub(in crate::input::pcs) fn remove_from_sets(&mut self, id: &str) {
        self.constraints.retain(id, |constraint| {
            let has_sets = !constraint.is_empty();
            for set in constraint.elements_mut() {
                set.take_out(|member| member.tag() == "resource_ref" && has_id(member, id));
            }
            constraint.take_out(|set| set.tag() == "resource_set" && set.is_empty());
            !has_sets || !constraint.is_empty()
        });
    }

    /// Removes what speaks of a resource that is gone, and of those in it.
    fn forget(&mut self, resource: &Element) {
        let inner = resource.elements().filter(|inner| is_resource(inner));
        inner.for_each(|inner| self.forget(inner));
        let id = resource.probable_id();
        let is_it = |name: Option<&Phrase>| name.is_some_and(|name| name.text() == id);
        self.remove_constraints(id, |constraint| {
            REFERENCES.iter().any(|name| is_it(constraint.value(name)))
        });
        self.remove_from_sets(id);
        if let Some(tags) = self.sheet.known("tags") {
            for tag in tags.elements_mut() {
                tag.take_out(|member| has_id(member, id));
            }
            tags.take_out(Element::is_empty);
        }
        if let Some(topology) = self.sheet.known("fencing-topology") {
            topology
                .elements_mut()
                .for_each(|level| levels::remove(level, id));
            topology.take_out(|level| level.value("devices").is_none());
        }
    }
}

/// Takes a resource out of one that holds it, at any depth.
pub(super) fn take_from(holder: &mut Element, id: &str) -> Option<Element> {
    let found = holder.take_out(|inner| is_resource(inner) && has_id(inner, id));
    found.into_iter().next().or_else(|| {
        let mut inner = holder.elements_mut().filter(|inner| is_resource(inner));
        inner.find_map(|inner| take_from(inner, id))
    })
}

/// Whether a group or clone has nothing in it that could run.
fn is_empty(resource: &Element) -> bool {
    let mut inner = resource.elements().filter(|inner| is_resource(inner));
    matches!(resource.tag(), "group" | "clone" | "master") && inner.all(is_empty)
}
