//! Applies the pcs commands that remove constraints.

use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;

/// Removes the constraints that have one of these ids, or contain a rule that has one.
pub(super) fn remove_by_id(ids: &[SpannedText], state: &mut DraftBuilder) {
    let is_named = |element: &Element| {
        let id = element.effective_id();
        ids.iter().any(|known| known.text() == id)
    };
    for id in ids {
        state.store.remove_constraints(id.text(), |constraint| {
            is_named(constraint)
                || constraint
                    .elements()
                    .any(|inner| inner.tag() == "rule" && is_named(inner))
        });
    }
}

/// Applies `location remove ID`, `colocation remove ID ID`, `order remove ID ...` or `ticket remove TICKET ID`.
pub(super) fn remove_by_type(kind: &SpannedText, words: &[SpannedText], state: &mut DraftBuilder) {
    let is_listed = |value: Option<&SpannedText>| {
        value.is_some_and(|value| words.iter().any(|word| word.text() == value.text()))
    };
    let is_target = |constraint: &Element| match (kind.text(), constraint.tag()) {
        ("colocation", "rsc_colocation") => {
            is_listed(constraint.value("with-rsc")) && is_listed(constraint.value("rsc"))
        }
        ("order", "rsc_order") => {
            is_listed(constraint.value("first")) || is_listed(constraint.value("then"))
        }
        ("ticket", "rsc_ticket") => {
            is_listed(constraint.value("ticket")) && is_listed(constraint.value("rsc"))
        }
        _ => false,
    };
    if kind.text() == "location" {
        return remove_by_id(words, state);
    }

    for word in words {
        state.store.remove_constraints(word.text(), is_target);
        // pcs removes the resource from the sets of all kinds of constraints.
        if kind.text() == "order" {
            state.store.remove_from_sets(word.text());
        }
    }
}

/// Removes the location constraints that `new` replaces: pcs keeps only the last one for each resource and node.
pub(super) fn remove_replaced_locations(new: &Element, state: &mut DraftBuilder) {
    let resource = new.value("rsc").or_else(|| new.value("rsc-pattern"));
    state
        .store
        .remove_constraints(resource.map_or("", SpannedText::text), |constraint| {
            let is_same = |name: &&str| {
                let [known, new] =
                    [constraint, new].map(|element| element.value(name).map(SpannedText::text));
                known == new
            };
            constraint.tag() == "rsc_location"
                && constraint.value("node").is_some()
                && ["node", "rsc", "rsc-pattern"].iter().all(is_same)
        });
}
