//! Rejects unusable CIBs: with redacted secrets, a default namespace or duplicate sections.

use cib_model::Parsed;
use cib_model::cib::RawElement;
use cib_model::internal::{first_masked_value, has_namespace};
use cib_model::xml::Root;

use crate::diagnostic::error::{Error, Input, Problem};

pub(super) fn check_structure(parsed: &Parsed<'_>) -> Result<(), Error> {
    let cib = &parsed.cib;
    // Writing a mask back would destroy the secret. `lrm://` is fine: the real CIB contains it (`cibsecret`).
    if let Some(masked) = first_masked_value(parsed) {
        return Err(Problem::Masked.at(Input::Base, masked));
    }
    if has_namespace(parsed) {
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
