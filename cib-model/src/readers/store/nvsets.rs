//! Changes the name-value pairs of an element.

use crate::readers::draft::{Element, SpannedText, values};
use crate::text::Span;

pub(in crate::readers) use crate::readers::draft::Pair;

/// Returns a pair that a verb implies.
pub(in crate::readers) fn implied(verb: &SpannedText, name: &str, value: &str) -> Pair {
    [name, value]
        .map(|it| SpannedText::replaced(it, verb.span()))
        .into()
}

/// Applies pairs to the element's first nvset with this tag, and creates the nvset if needed.
pub(in crate::readers) fn update_nvset(
    element: &mut Element,
    tag: &'static str,
    span: Span,
    pairs: &[Pair],
) {
    let has_set = element.elements().any(|known| known.tag() == tag);
    if !has_set && pairs.iter().all(|(_, value)| value.is_empty()) {
        return;
    }
    if !has_set {
        let id = format!("{}-{tag}", element.effective_id());
        element.push(Element::new(tag, span).with_default_id(id));
    }
    if let Some(known) = element.elements_mut().find(|known| known.tag() == tag) {
        replace_pairs(known, pairs);
    }
}

/// Applies pairs to an nvset, replacing those with the same names. An empty value removes the pair.
pub(in crate::readers) fn replace_pairs(set: &mut Element, pairs: &[Pair]) {
    let id = set.effective_id().to_owned();
    for pair in pairs {
        let (name, value) = pair;
        // A pair of an existing configuration keeps its id and position.
        let is_existing =
            |it: &&mut Element| it.value("id").is_some() && it.text("name") == Some(name.text());
        if !value.is_empty()
            && let Some(known) = set.elements_mut().find(is_existing)
        {
            known.set("value", name.span(), value.clone());
            continue;
        }

        set.extract_if(|known| {
            let known = known.value("name").map(SpannedText::text);
            known == Some(name.text())
        });
        if !value.is_empty() {
            set.push(new_nvpair(pair, &id));
        }
    }
}

/// Creates an `<nvpair>` for the nvset with the id `set`.
pub(in crate::readers) fn new_nvpair((name, value): &Pair, set: &str) -> Element {
    let id = format!("{set}-{}", name.text());
    Element::new("nvpair", name.span())
        .with_default_id(id)
        .with("name", name.clone())
        .with("value", value_unless_masked(name, value))
}

/// Returns the value, or an unknown value if it is masked. A value that starts with `****` counts as masked, even if
/// its end is visible.
fn value_unless_masked(name: &SpannedText, value: &SpannedText) -> SpannedText {
    if value.text().starts_with("****") {
        SpannedText::synthetic(crate::value::placeholder::HIDDEN)
    } else {
        values::value_for(name.text(), value)
    }
}
