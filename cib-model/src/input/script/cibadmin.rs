//! Applies `cibadmin --modify` and `--delete` to one element that has an id.

use super::base;
use crate::input::draft::{Element, SpannedText};
use crate::input::store::refusal::{Outcome, USE_A_COPY, missing, refuse};
use crate::input::store::{Store, tree};
use crate::text::{SourceFile, Span};
use crate::xml::Document;

/// Returns whether the call deletes, and its XML. Returns `None` for any other call.
pub(super) fn parse(words: &[SpannedText]) -> Option<(bool, &SpannedText)> {
    let texts: Vec<_> = words.iter().map(SpannedText::text).collect();
    match texts[..] {
        [
            "cibadmin",
            verb @ ("-D" | "--delete" | "-M" | "--modify"),
            "-X" | "--xml-text",
            _,
        ] => Some((matches!(verb, "-D" | "--delete"), &words[3])),
        _ => None,
    }
}

pub(super) fn apply(store: &mut Store, is_deletion: bool, xml: &SpannedText) -> Outcome {
    let source = SourceFile::new("", xml.text());
    let element = Document::parse(&source)
        .ok()
        .and_then(|it| base::element(it.root()));
    let Some(new) = element.filter(|it| it.is_empty() && it.text("id").is_some()) else {
        return refuse(
            xml.slice(0..0).span(),
            "its XML is not a single, known element with an id",
            USE_A_COPY,
        );
    };
    let is_target = |it: &Element| it.tag() == new.tag() && it.text("id") == new.text("id");
    let mut root = std::mem::take(store).into_configuration(Span::NONE);
    let found = if is_deletion {
        tree::take(&mut root, &is_target).map(drop)
    } else {
        tree::find_mut(&mut root, &is_target).map(|known| {
            for attribute in &new.attributes {
                known.set(
                    &attribute.name,
                    xml.span(),
                    SpannedText::replaced(attribute.value.text(), xml.span()),
                );
            }
        })
    };
    *store = Store::of(root);
    let id = SpannedText::replaced(new.effective_id(), xml.slice(0..0).span());
    found.map_or_else(|| missing(new.tag(), &id), Ok)
}
