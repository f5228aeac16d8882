//! Removes resources and constraints, together with all references to them.

use super::Store;
use super::tree::{REFERENCES, has_id, is_resource};
use crate::readers::draft::{Element, SpannedText, values};

impl Store {
    /// Removes a resource with its members, and its parent if that becomes empty.
    pub(in crate::readers) fn remove(&mut self, id: &str) {
        if let Some(slot) = self.resources.slot_of(id)
            && let Some(resource) = self.take_anywhere(id)
        {
            self.remove_references(&resource);
            self.remove_if_empty(slot);
        }
    }

    /// Removes the constraints that match a predicate, among those that have the id `name` or refer to that resource.
    pub(in crate::readers) fn remove_constraints(
        &mut self,
        name: &str,
        predicate: impl Fn(&Element) -> bool,
    ) {
        self.constraints
            .retain(name, |constraint| !predicate(constraint));
    }

    /// Removes an object that is no resource. crm calls the fencing levels `fencing_topology`.
    pub(in crate::readers) fn remove_object(&mut self, id: &str) {
        self.remove_constraints(id, |constraint| {
            constraint.text("id") == Some(id)
                || super::resources_in(constraint).any(|name| name == id)
        });
        self.sections
            .retain(|it| it.tag() != "fencing-topology" || id != "fencing_topology");
        for section in self.sections.iter_mut().filter(|it| it.tag() != "nodes") {
            section.extract_if(|it| has_id(it, id));
        }
    }

    /// Removes and returns the constraint with this id.
    pub(in crate::readers) fn take_constraint(&mut self, id: &str) -> Option<Element> {
        let taken = self.constraints.get_mut(id).cloned();
        self.remove_constraints(id, |it| has_id(it, id));
        taken
    }

    /// Applies `resource unclone` to a clone or its child. A member of a cloned group leaves both the group and the
    /// clone.
    pub(in crate::readers) fn unclone(&mut self, id: &str) {
        let is_clone = |element: &Element| {
            let mut inner = element.elements().filter(|inner| is_resource(inner));
            matches!(element.tag(), "clone" | "master")
                && (has_id(element, id) || inner.any(|inner| has_id(inner, id)))
        };
        let Some(slot) = self.resources.slot_of(id) else {
            return;
        };
        if self.resources.get(slot).is_some_and(is_clone)
            && let Some(mut clone) = self.resources.take(slot)
        {
            clone
                .extract_if(is_resource)
                .into_iter()
                .for_each(|inner| self.add(inner));
            return self.remove_references(&clone);
        }

        let clone = self
            .resources
            .top_level_mut(id)
            .filter(|it| it.tag() != "group");
        if let Some(member) = clone.and_then(|clone| take_from(clone, id)) {
            self.add(member);
            self.remove_if_empty(slot);
        }
    }

    /// Moves `members` out of a group, or all of its members if the list is empty.
    pub(in crate::readers) fn ungroup(&mut self, group: &str, members: &[SpannedText]) {
        let is_named = |it: &Element| members.iter().any(|member| has_id(it, member.text()));
        let is_left = |it: &Element| is_resource(it) && !members.is_empty() && !is_named(it);
        let Some(slot) = self.resources.slot_of(group) else {
            return;
        };
        let is_free = self.resources.get(slot).is_some_and(|it| has_id(it, group));
        // A cloned group must keep at least one member.
        let is_group =
            |it: &&mut Element| it.tag() == "group" && (is_free || it.elements().any(is_left));
        if let Some(group) = self.resource(group).filter(is_group) {
            let freed =
                group.extract_if(|it| is_resource(it) && (members.is_empty() || is_named(it)));
            for member in freed {
                self.add(member);
            }
            self.remove_if_empty(slot);
        }
    }

    /// Removes and returns a resource at any depth.
    pub(in crate::readers) fn take_anywhere(&mut self, id: &str) -> Option<Element> {
        self.take_top_level(id)
            .or_else(|| take_from(self.resources.top_level_mut(id)?, id))
    }

    /// Removes a group or clone if it has no members left.
    pub(super) fn remove_if_empty(&mut self, slot: usize) {
        if self.resources.get(slot).is_some_and(is_empty)
            && let Some(resource) = self.resources.take(slot)
        {
            self.remove_references(&resource);
        }
    }

    /// Removes a resource from all resource sets, and then the sets and constraints that become empty.
    pub(in crate::readers) fn remove_from_sets(&mut self, id: &str) {
        self.constraints.retain(id, |constraint| {
            let has_sets = !constraint.is_empty();
            for set in constraint.elements_mut() {
                set.extract_if(|member| member.tag() == "resource_ref" && has_id(member, id));
            }
            constraint.extract_if(|set| set.tag() == "resource_set" && set.is_empty());
            !has_sets || !constraint.is_empty()
        });
    }

    /// Removes all references to a deleted resource and its members from constraints, tags and fencing levels.
    fn remove_references(&mut self, resource: &Element) {
        let inner = resource.elements().filter(|inner| is_resource(inner));
        inner.for_each(|inner| self.remove_references(inner));
        let id = resource.effective_id();
        let is_target = |name: Option<&SpannedText>| name.is_some_and(|name| name.text() == id);
        self.remove_constraints(id, |constraint| {
            REFERENCES
                .iter()
                .any(|name| is_target(constraint.value(name)))
        });
        self.remove_from_sets(id);
        if let Some(tags) = self.existing_section("tags") {
            for tag in tags.elements_mut() {
                tag.extract_if(|member| has_id(member, id));
            }
            tags.extract_if(Element::is_empty);
        }
        if let Some(topology) = self.existing_section("fencing-topology") {
            topology
                .elements_mut()
                .for_each(|level| remove_device(level, id));
            topology.extract_if(|level| level.value("devices").is_none());
        }
    }
}

/// Removes and returns a descendant of `parent` by its id.
pub(super) fn take_from(parent: &mut Element, id: &str) -> Option<Element> {
    let found = parent.extract_if(|inner| is_resource(inner) && has_id(inner, id));
    found.into_iter().next().or_else(|| {
        let mut inner = parent.elements_mut().filter(|inner| is_resource(inner));
        inner.find_map(|inner| take_from(inner, id))
    })
}

/// Returns whether a resource is a group or clone that contains no primitives.
fn is_empty(resource: &Element) -> bool {
    let mut inner = resource.elements().filter(|inner| is_resource(inner));
    matches!(resource.tag(), "group" | "clone" | "master") && inner.all(is_empty)
}

/// Removes a device from a fencing level. Removing the last device also removes the `devices` attribute.
fn remove_device(level: &mut Element, device: &str) {
    let Some(all) = level.value("devices").cloned() else {
        return;
    };
    let mut others = Vec::new();
    let mut start = 0;
    for name in all.text().split(',') {
        let end = start + name.len();
        if name != device {
            others.push(all.slice(start..end));
        }
        start = end + 1;
    }
    if others.is_empty() {
        level.unset("devices");
    } else {
        level.set("devices", all.span(), values::join_devices(&others));
    }
}
