//! Chooses the form that an invalid element was probably intended to have.

use crate::schema::Datatype;
use crate::schema::grammar::Form;
use crate::schema::reading::MatchedElement;
use crate::text::suggest;

/// The allowed form that is closest to an invalid element.
pub(super) struct ClosestForm {
    pub(super) form: &'static Form,
    /// The minimal sets of missing attributes, each of which alone would make the element valid.
    pub(super) missing_attribute_sets: Vec<u32>,
}

impl ClosestForm {
    pub(super) fn find(reading: &MatchedElement<'_, '_>) -> Option<Self> {
        let misspelled_attributes = misspelled_attributes(reading);
        let forms = reading.revision.forms.iter();
        let form =
            forms.min_by_key(|form| distance_to_form(reading, form, misspelled_attributes))?;
        Some(Self {
            form,
            missing_attribute_sets: missing_attribute_sets(reading),
        })
    }
}

fn missing_attribute_sets(reading: &MatchedElement<'_, '_>) -> Vec<u32> {
    let forms = reading.revision.forms.iter();
    let sets: Vec<u32> = forms
        .filter(|form| reading.matches_except_missing_attributes(form))
        .map(|form| form.required & !reading.present)
        .collect();
    let is_least = |set: &u32| sets.iter().all(|other| other == set || other & !set != 0);
    let mut least: Vec<u32> = sets.iter().copied().filter(is_least).collect();
    least.dedup();
    least
}

/// Returns the mask of attributes that are present under a misspelled name.
fn misspelled_attributes(reading: &MatchedElement<'_, '_>) -> u32 {
    let all = reading.revision.attributes;
    let absent = all
        .iter()
        .enumerate()
        .filter(|(at, _)| reading.present >> at & 1 == 0);
    let meant = reading.unknown_attributes().filter_map(|attribute| {
        let word = suggest(attribute.name, absent.clone().map(|(_, (name, _))| *name))?;
        absent
            .clone()
            .find(|(_, (name, _))| *name == word)
            .map(|(at, _)| 1 << at)
    });
    meant.fold(0, |all, bit: u32| all | bit)
}

/// Computes the distance between an element and a form. A value that selects another form weighs more than a missing or
/// extra attribute.
fn distance_to_form(
    reading: &MatchedElement<'_, '_>,
    form: &Form,
    misspelled_attributes: u32,
) -> u32 {
    let mismatches = reading.mismatches(form).map(|at| {
        let mut narrowed = form.narrowed.iter();
        let is_ban = narrowed.any(|(other, datatype)| {
            usize::from(*other) == at && matches!(datatype, Datatype::NoneOf(_))
        });
        if is_ban { 3 } else { 4 }
    });
    let missing = (form.required & !(reading.present | misspelled_attributes)).count_ones();
    let excluded = (reading.present & !form.allowed).count_ones();
    let unexpected = reading
        .children
        .iter()
        .filter(|child| !child.tag.is_some_and(|tag| form.content.allows(tag)));
    let unexpected = u32::try_from(unexpected.count()).unwrap_or(u32::MAX);
    let particles = form
        .content
        .particles
        .iter()
        .filter(|particle| particle.required);
    let absent = particles.filter(|particle| {
        !reading
            .children
            .iter()
            .any(|child| child.tag.is_some_and(|tag| particle.has(tag)))
    });
    let absent = u32::try_from(absent.count()).unwrap_or(u32::MAX);
    let most = u32::MAX / 8;
    let standing = 3 * (missing + excluded) + mismatches.sum::<u32>();
    standing + 4 * (unexpected.min(most) + absent.min(most)).min(most)
}
