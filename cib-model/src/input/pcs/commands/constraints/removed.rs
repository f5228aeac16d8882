//! Constraints that a command takes away.

use crate::input::draft::{Element, Phrase};
use crate::input::pcs::state::Made;

/// Removes constraints by their ids, or by those of their rules.
pub(super) fn by_id(ids: &[Phrase], made: &mut Made) {
    let is_named = |element: &Element| {
        let id = element.probable_id();
        ids.iter().any(|known| known.text() == id)
    };
    for id in ids {
        made.remove_constraints(id.text(), |it| {
            is_named(it)
                || it
                    .elements()
                    .any(|inner| inner.tag() == "rule" && is_named(inner))
        });
    }
}

/// `location remove ID`, `colocation remove ID ID`, `order remove ID ...`, `ticket remove TICKET ID`
pub(super) fn of_kind(kind: &Phrase, words: &[Phrase], made: &mut Made) {
    let is_one = |value: Option<&Phrase>| {
        value.is_some_and(|value| words.iter().any(|word| word.text() == value.text()))
    };
    let is_meant = |it: &Element| match (kind.text(), it.tag()) {
        ("colocation", "rsc_colocation") => is_one(it.value("with-rsc")) && is_one(it.value("rsc")),
        ("order", "rsc_order") => is_one(it.value("first")) || is_one(it.value("then")),
        ("ticket", "rsc_ticket") => is_one(it.value("ticket")) && is_one(it.value("rsc")),
        _ => false,
    };
    if kind.text() == "location" {
        return by_id(words, made);
    }
    for word in words {
        made.remove_constraints(word.text(), is_meant);
        // pcs removes the resource from the sets of all kinds of constraints.
        if kind.text() == "order" {
            made.remove_from_sets(word.text());
        }
    }
}

/// A resource has one preference for a node: the last.
pub(super) fn replaced_by(new: &Element, made: &mut Made) {
    let resource = new.value("rsc").or_else(|| new.value("rsc-pattern"));
    made.remove_constraints(resource.map_or("", Phrase::text), |it| {
        let is_same = |name: &&str| {
            let [known, new] = [it, new].map(|of| of.value(name).map(Phrase::text));
            known == new
        };
        it.tag() == "rsc_location"
            && it.value("node").is_some()
            && ["node", "rsc", "rsc-pattern"].iter().all(is_same)
    });
}

/// `resource clear ID [NODE]`: takes back what `ban` and `move` leave.
pub(in crate::input::pcs::commands) fn clear(
    resource: &Phrase,
    node: Option<&Phrase>,
    made: &mut Made,
) {
    made.remove_constraints(resource.text(), |it| {
        let has = |name, value: &Phrase| {
            let known: Option<&Phrase> = it.value(name);
            known.is_some_and(|known| known.text() == value.text())
        };
        it.probable_id().starts_with("cli-")
            && has("rsc", resource)
            && node.is_none_or(|node| has("node", node))
    });
}
