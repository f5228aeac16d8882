//! Rejects unusable CIBs: with redacted secrets, a default namespace or duplicate sections.

use cib_model::cib::RawElement;
use cib_model::xml::Root;
use cib_model::{Cib, SourceFile, Span};

use crate::diagnostic::error::{Error, Input, Problem};

pub(super) fn check_structure(source: &SourceFile, cib: &Cib<'_>) -> Result<(), Error> {
    if let Some(masked) = masked_value(source) {
        return Err(Problem::Masked.at(Input::Base, masked));
    }
    let start = cib.place.tag.end() as usize;
    if has_default_namespace(source.text().get(start..).unwrap_or_default()) {
        return Err(Problem::Namespace.at(Input::Base, cib.place.tag));
    }
    let extra = cib.configuration.iter().map(|section| &section.extra);
    let mut extra = extra.chain([&cib.extra]).flat_map(|extra| &extra.elements);
    let is_section = |element: &&RawElement<'_>| Root::of_tag(element.tag()) == Root::Section;
    match extra.find(is_section) {
        None => Ok(()),
        Some(section) => {
            let problem = Problem::SectionTwice(section.tag().to_owned());
            Err(problem.at(Input::Base, section.place().tag))
        }
    }
}

/// Whether a start tag has an `xmlns` attribute. `tag` starts after the element name.
fn has_default_namespace(mut tag: &str) -> bool {
    while let Some((name, rest)) = tag.split_once('=') {
        if name.contains('>') {
            return false;
        }
        if name.trim() == "xmlns" {
            return true;
        }

        let rest = rest.trim_start();
        let Some(quote) = rest.chars().next() else {
            return false;
        };

        let value = rest.get(1..).and_then(|value| value.split_once(quote));
        let Some((_, after)) = value else {
            return false;
        };
        tag = after;
    }
    false
}

/// Finds the first `nvpair` value that consists only of asterisks. `crm_report` and `crm report` redact secrets that
/// way, and writing the value back would destroy the secret. `lrm://` is fine: the real CIB contains it (`cibsecret`).
fn masked_value(source: &SourceFile) -> Option<Span> {
    let text = source.text();
    let mut starts = text.match_indices("****");
    starts.find_map(|(start, _)| {
        let before = text.get(..start)?;
        let quote = before
            .chars()
            .next_back()
            .filter(|c| matches!(c, '"' | '\''))?;
        let tag = before.get(before.rfind('<')?..)?;
        let name = tag.strip_suffix(quote)?.trim_end().strip_suffix('=')?;
        let length = text.get(start..)?.bytes().take_while(|byte| *byte == b'*');
        let end = start + length.count();
        let is_value = tag.starts_with("<nvpair") && name.trim_end().ends_with("value");
        let is_whole = text.get(end..)?.starts_with(quote);
        let offset = |at| u32::try_from(at).ok();
        (is_value && is_whole).then_some(Span::new(offset(start)?, offset(end)?))
    })
}
