//! Applies `pcs resource defaults ...` and `pcs resource op defaults ...`.

use super::expressions;
use crate::readers::calls::pcs_arguments::split_at_keywords;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::store::nvsets;

/// Applies `[update] NAME=VALUE ...` or `set ...`. Returns false for any other form.
pub(super) fn apply(
    section: &'static str,
    verb: &SpannedText,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) -> bool {
    match words {
        [set, create, rest @ ..] if (set.text(), create.text()) == ("set", "create") => {
            create_set(section, verb, rest, state);
        }
        [set, update, id, rest @ ..] if (set.text(), update.text()) == ("set", "update") => {
            let rest = match rest {
                [meta, rest @ ..] if meta.text() == "meta" => rest,
                rest => rest,
            };
            let pairs = state.parse_pairs(rest);
            let mut sets = state
                .store
                .existing_section(section)
                .into_iter()
                .flat_map(Element::elements_mut);
            if let Some(set) = sets.find(|set| set.effective_id() == id.text()) {
                nvsets::replace_pairs(set, &pairs);
            }
        }
        [set, remove, ids @ ..]
            if set.text() == "set" && matches!(remove.text(), "delete" | "remove") =>
        {
            if let Some(section) = state.store.existing_section(section) {
                section.extract_if(|set| ids.iter().any(|id| set.effective_id() == id.text()));
            }
        }
        [update, rest @ ..] if update.text() == "update" => {
            update_only_set(section, verb, rest, state);
        }
        [first, ..] if first.text().contains('=') => update_only_set(section, verb, words, state),
        _ => return false,
    }
    true
}

/// Updates the defaults if there is at most one set. pcs refuses to choose among several.
fn update_only_set(
    section: &'static str,
    verb: &SpannedText,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let pairs = state.parse_pairs(words);
    let all = state.store.section(section, verb.span());
    if all.is_empty() {
        let set = Element::new("meta_attributes", verb.span());
        all.push(set.with_default_id(format!("{section}-meta_attributes")));
    }
    let mut sets = all.elements_mut();
    if let (Some(only), None) = (sets.next(), sets.next()) {
        nvsets::replace_pairs(only, &pairs);
    }
}

/// Applies `set create id=ID score=SCORE meta NAME=VALUE ... rule RULE`.
fn create_set(
    section: &'static str,
    verb: &SpannedText,
    words: &[SpannedText],
    state: &mut DraftBuilder,
) {
    let set = Element::new("meta_attributes", verb.span());
    let mut set = set.with_default_id(format!("{section}-meta_attributes"));
    let (own, parts) = split_at_keywords(words, &["meta", "rule"]);
    state.set_attributes(&mut set, own);

    for (keyword, words) in parts {
        if keyword.text() == "meta" {
            let pairs = state.parse_pairs(words);
            nvsets::replace_pairs(&mut set, &pairs);
        } else {
            let mut rule = expressions::parse_rule(keyword.span(), words);
            rule.set("score", keyword.span(), SpannedText::synthetic("INFINITY"));
            if rule.value("boolean-op").is_none() {
                rule.set("boolean-op", keyword.span(), SpannedText::synthetic("and"));
            }
            set.push(rule);
        }
    }
    state.store.add_to_section(section, set);
}
