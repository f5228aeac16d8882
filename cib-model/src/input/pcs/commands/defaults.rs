//! `pcs resource defaults ...` and `pcs resource op defaults ...`

use super::call::parts;
use super::expressions;
use crate::input::draft::{Element, Phrase};
use crate::input::pcs::state::{self, Made};

/// Applies `[update] NAME=VALUE ...` or `set ...`. Returns false for any other form.
pub(super) fn read(
    section: &'static str,
    verb: &Phrase,
    words: &[Phrase],
    made: &mut Made,
) -> bool {
    match words {
        [set, create, rest @ ..] if (set.text(), create.text()) == ("set", "create") => {
            create_set(section, verb, rest, made);
        }
        [set, update, id, rest @ ..] if (set.text(), update.text()) == ("set", "update") => {
            let rest = match rest {
                [meta, rest @ ..] if meta.text() == "meta" => rest,
                rest => rest,
            };
            let pairs = made.pairs(rest);
            let sets = made.sheet.known(section).into_iter();
            let mut sets = sets.flat_map(Element::elements_mut);
            if let Some(set) = sets.find(|set| set.probable_id() == id.text()) {
                state::replace(set, &pairs);
            }
        }
        [set, remove, ids @ ..]
            if set.text() == "set" && matches!(remove.text(), "delete" | "remove") =>
        {
            if let Some(section) = made.sheet.known(section) {
                section.take_out(|set| ids.iter().any(|id| set.probable_id() == id.text()));
            }
        }
        [update, rest @ ..] if update.text() == "update" => change(section, verb, rest, made),
        [first, ..] if first.text().contains('=') => change(section, verb, words, made),
        _ => return false,
    }
    true
}

/// pcs changes the only set that there is, and refuses to choose among several.
fn change(section: &'static str, verb: &Phrase, words: &[Phrase], made: &mut Made) {
    let pairs = made.pairs(words);
    let all = made.sheet.section(section, verb.place());
    if all.is_empty() {
        let set = Element::new("meta_attributes", verb.place());
        all.push(set.with_id_like(format!("{section}-meta_attributes")));
    }
    let mut sets = all.elements_mut();
    if let (Some(only), None) = (sets.next(), sets.next()) {
        state::replace(only, &pairs);
    }
}

/// `id=ID score=SCORE meta NAME=VALUE ... rule RULE`
fn create_set(section: &'static str, verb: &Phrase, words: &[Phrase], made: &mut Made) {
    let set = Element::new("meta_attributes", verb.place());
    let mut set = set.with_id_like(format!("{section}-meta_attributes"));
    let (own, parts) = parts(words, &["meta", "rule"]);
    made.give(&mut set, own);
    for (keyword, words) in parts {
        if keyword.text() == "meta" {
            let pairs = made.pairs(words);
            state::replace(&mut set, &pairs);
        } else {
            let mut rule = expressions::rule(keyword.place(), words);
            rule.set("score", keyword.place(), Phrase::nowhere("INFINITY"));
            if rule.value("boolean-op").is_none() {
                rule.set("boolean-op", keyword.place(), Phrase::nowhere("and"));
            }
            set.push(rule);
        }
    }
    made.sheet.put(section, set);
}
