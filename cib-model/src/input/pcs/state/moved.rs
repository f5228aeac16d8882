//! Resources that a command puts into others.

use super::removed::{REFERENCES, take_from};
use super::{Made, has_id, is_resource};
use crate::input::draft::{Element, Phrase};
use crate::text::hash::HashSet;

/// The member of a group that new ones stand before or behind.
#[derive(Debug, Clone, Copy)]
pub(in crate::input::pcs) enum Beside<'w> {
    Before(&'w Phrase),
    Behind(&'w Phrase),
}

impl Made {
    /// What was said of a resource is now said of the clone that it is in. Sets and tickets keep the name that they have.
    pub(in crate::input::pcs) fn name_instead(&mut self, id: &str, clone: &str) {
        self.constraints.alias(id, clone);
        self.constraints.retain(id, |constraint| {
            for name in REFERENCES {
                let known = constraint.value(name).filter(|known| known.text() == id);
                if let Some(place) = known.map(Phrase::place)
                    && constraint.tag() != "rsc_ticket"
                {
                    constraint.set(name, place, Phrase::instead(clone, place));
                }
            }
            true
        });
    }

    /// Takes resources out of where they are, so that they can go into a group. None of them if pcs refuses one.
    pub(in crate::input::pcs) fn take_members(
        &mut self,
        group: &str,
        ids: &[Phrase],
    ) -> Vec<Element> {
        let moved: HashSet<_> = ids.iter().map(Phrase::text).collect();
        let is_moved = |it: &Element| moved.contains(it.probable_id());
        let slots = ids
            .iter()
            .filter_map(|id| self.resources.slot_of(id.text()));
        let is_refused = slots.filter_map(|slot| self.resources.get(slot)).any(|it| {
            let mut inner = it.elements().filter(|inner| is_resource(inner)).peekable();
            match it.tag() {
                // Another group would be empty.
                "group" => !has_id(it, group) && inner.all(is_moved),
                "primitive" => false,
                _ => is_moved(it) || inner.any(is_moved),
            }
        });
        if is_refused {
            return Vec::new();
        }
        let ids = ids.iter().map(Phrase::text);
        ids.filter_map(|id| self.take_anywhere(id)).collect()
    }

    /// Takes a resource out of where it is, so that it can go into a clone. None if it is in one already.
    pub(in crate::input::pcs) fn take_for_clone(&mut self, id: &str) -> Option<Element> {
        self.take(id).or_else(|| {
            let slot = self.resources.slot_of(id)?;
            let group = self
                .resources
                .outermost(id)
                .filter(|it| it.tag() == "group")?;
            let taken = take_from(group, id);
            self.remove_if_empty(slot);
            taken
        })
    }

    /// Puts resources into a group, which is made if there is none.
    pub(in crate::input::pcs) fn put_into_group(
        &mut self,
        verb: &Phrase,
        group: &Phrase,
        new: Vec<Element>,
        beside: Option<Beside<'_>>,
    ) {
        if new.is_empty() {
            return;
        }
        let Some(slot) = self.resources.slot_of(group.text()) else {
            let mut made = Element::new("group", verb.place()).with("id", group.clone());
            for member in new {
                made.push(member);
            }
            return self.add(made);
        };
        if beside.is_none() {
            return new
                .into_iter()
                .for_each(|member| self.put_into(group.text(), member));
        }
        for member in &new {
            self.resources.index(member, slot);
        }
        let Some(known) = self.resource(group.text()) else {
            return;
        };
        let mut members = known.take_out(is_resource);
        let position = |id: &Phrase| members.iter().position(|member| has_id(member, id.text()));
        let at = match beside {
            Some(Beside::Before(id)) => position(id),
            Some(Beside::Behind(id)) => position(id).map(|at| at + 1),
            None => None,
        };
        let at = at.unwrap_or(members.len());
        members.splice(at..at, new);
        for member in members {
            known.push(member);
        }
    }
}
