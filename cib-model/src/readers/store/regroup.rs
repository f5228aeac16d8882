//! Moves resources into groups and clones, and renames them.

use super::Store;
use super::removed::take_from;
use super::tree::{REFERENCES, has_id, is_resource};
use crate::readers::draft::{Element, SpannedText};
use crate::text::hash::HashSet;

/// The position of new members in a group, relative to an existing member.
#[derive(Debug, Clone, Copy)]
pub(in crate::readers) enum GroupPosition<'w> {
    Before(&'w SpannedText),
    After(&'w SpannedText),
}

impl Store {
    /// Makes the constraints on a resource refer to another one. `includes` selects constraints and members of sets by
    /// their tag.
    pub(in crate::readers) fn redirect_constraints(
        &mut self,
        old: &str,
        new: &str,
        includes: fn(&str) -> bool,
    ) {
        let redirect = |element: &mut Element, name| {
            let known = element
                .value(name)
                .filter(|it| it.text() == old && includes(element.tag()));
            if let Some(span) = known.map(SpannedText::span) {
                element.set(name, span, SpannedText::replaced(new, span));
            }
        };
        self.constraints.alias(old, new);
        self.constraints.retain(old, |constraint| {
            for name in REFERENCES {
                redirect(constraint, name);
            }
            let members = constraint.elements_mut().flat_map(Element::elements_mut);
            members
                .filter(|it| it.tag() == "resource_ref")
                .for_each(|it| redirect(it, "id"));
            true
        });
    }

    /// Gives an object another id, also in the constraints on it. Returns `None` if it does not exist.
    pub(in crate::readers) fn rename(&mut self, old: &str, new: &SpannedText) -> Option<()> {
        let slot = self.resources.slot_of(old);
        self.object(old)?.set("id", new.span(), new.clone());
        if let Some(slot) = slot {
            self.resources.index_id(new.text(), slot);
        }
        self.redirect_constraints(old, new.text(), |_| true);
        Some(())
    }

    /// Removes and returns resources so that they can join `group`. Returns nothing if pcs would refuse to move any of
    /// them.
    pub(in crate::readers) fn take_members(
        &mut self,
        group: &str,
        ids: &[SpannedText],
    ) -> Vec<Element> {
        let moved: HashSet<_> = ids.iter().map(SpannedText::text).collect();
        let is_moved = |it: &Element| moved.contains(it.effective_id());
        let slots = ids
            .iter()
            .filter_map(|id| self.resources.slot_of(id.text()));
        let is_refused = slots
            .filter_map(|slot| self.resources.get(slot))
            .any(|top| {
                let mut inner = top.elements().filter(|inner| is_resource(inner)).peekable();
                match top.tag() {
                    // pcs refuses a move that would leave another group empty.
                    "group" => !has_id(top, group) && inner.all(is_moved),
                    "primitive" => false,
                    _ => is_moved(top) || inner.any(is_moved),
                }
            });
        if is_refused {
            return Vec::new();
        }

        let ids = ids.iter().map(SpannedText::text);
        ids.filter_map(|id| self.take_anywhere(id)).collect()
    }

    /// Removes and returns a resource so that it can be cloned. Returns `None` if it is already in a clone or bundle.
    pub(in crate::readers) fn take_for_clone(&mut self, id: &str) -> Option<Element> {
        self.take_top_level(id).or_else(|| {
            let slot = self.resources.slot_of(id)?;
            let group = self
                .resources
                .top_level_mut(id)
                .filter(|it| it.tag() == "group")?;
            let taken = take_from(group, id);
            self.remove_if_empty(slot);
            taken
        })
    }

    /// Inserts resources into a group, and creates the group if needed.
    pub(in crate::readers) fn add_to_group(
        &mut self,
        verb: &SpannedText,
        group: &SpannedText,
        new: Vec<Element>,
        beside: Option<GroupPosition<'_>>,
    ) {
        if new.is_empty() {
            return;
        }
        let Some(slot) = self.resources.slot_of(group.text()) else {
            let mut created = Element::new("group", verb.span()).with("id", group.clone());
            for member in new {
                created.push(member);
            }
            return self.add(created);
        };
        if beside.is_none() {
            return new
                .into_iter()
                .for_each(|member| self.add_member(group.text(), member));
        }

        for member in &new {
            self.resources.index(member, slot);
        }

        let Some(known) = self.resource(group.text()) else {
            return;
        };

        let mut members = known.extract_if(is_resource);
        let position =
            |id: &SpannedText| members.iter().position(|member| has_id(member, id.text()));
        let at = match beside {
            Some(GroupPosition::Before(id)) => position(id),
            Some(GroupPosition::After(id)) => position(id).map(|at| at + 1),
            None => None,
        };
        let at = at.unwrap_or(members.len());
        members.splice(at..at, new);

        for member in members {
            known.push(member);
        }
    }
}
