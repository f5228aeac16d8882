//! Adds the meta-attributes that crmsh 4.5 and later give to a clone that is typed, as opposed to loaded.
//!
//! Source: `add_promotable_default_meta_attr` in `crmsh/cibconfig.py` of crmsh 5.0.

use crate::facts;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::{Store, nvsets};

/// Completes the clone that a command has just defined. Does nothing for another command.
pub(in crate::readers) fn add(store: &mut Store, words: &[SpannedText]) {
    let [keyword, id, member, ..] = words else {
        return;
    };
    if keyword.text() != "clone" {
        return;
    }
    let Some(primitive) = store
        .resource(member.text())
        .filter(|member| member.tag() == "primitive")
    else {
        return;
    };

    let names: &[&str] = if can_promote(primitive) {
        &["promotable", "interleave"]
    } else {
        &["interleave"]
    };
    let Some(clone) = store.resource(id.text()) else {
        return;
    };
    for name in names {
        if !has_setting(clone, name) {
            let pair = [nvsets::implied(keyword, name, "true")];
            nvsets::update_nvset(clone, "meta_attributes", keyword.span(), &pair);
        }
    }
}

fn can_promote(primitive: &Element) -> bool {
    let parts = ["class", "provider", "type"].map(|name| primitive.text(name));
    let name = parts.into_iter().flatten().collect::<Vec<_>>().join(":");
    facts::agent(&name).is_some_and(|agent| {
        let has = |name| agent.actions.iter().any(|action| action.name == name);
        has("promote") && has("demote")
    })
}

fn has_setting(clone: &Element, name: &str) -> bool {
    let mut pairs = clone.elements().flat_map(Element::elements);
    pairs.any(|pair| pair.tag() == "nvpair" && pair.text("name") == Some(name))
}
