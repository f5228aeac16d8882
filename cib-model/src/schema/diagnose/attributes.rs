//! Diagnoses missing, unknown, conflicting and invalid attributes of an element.

use super::Diagnoser;
use crate::schema::grammar::{self, Tag};
use crate::schema::violation::{Problem, RelatedRole, SchemaRange};
use crate::schema::{Datatype, versions};
use crate::text::suggest;
use crate::xml::RawAttr;

impl<'a> Diagnoser<'_, '_, 'a> {
    pub(super) fn check_attributes(&mut self) {
        self.check_values();
        let mut missing = self.form.required & !self.reading.present;
        let before = self.diagnosis.violations.len();

        for attribute in self.reading.unknown_attributes() {
            self.report_unknown_attribute(attribute, &mut missing);
        }

        if missing != 0 {
            let missing_names = self.attribute_names(missing);
            let later = self.diagnosis.violations.iter_mut().skip(before);
            let unknown_slot = later
                .map(|violation| &mut violation.problem)
                .find_map(|problem| match problem {
                    Problem::UnknownAttribute {
                        meant: None,
                        missing,
                        ..
                    } => Some(missing),
                    _ => None,
                });
            if let Some(unknown_slot) = unknown_slot {
                *unknown_slot = missing_names;
                missing = 0;
                self.record_possible_ids();
            }
        }
        if !self.report_conflicting_attributes(missing) {
            if missing != 0 {
                // If there are alternatives, the first one in the schema is the main suggestion.
                let is_all = self.missing_attribute_sets.contains(&missing);
                let sets = if is_all {
                    self.missing_attribute_sets.as_slice()
                } else {
                    &[missing]
                };
                let mut sets = sets.iter().map(|set| self.attribute_names(*set));
                let problem = Problem::MissingAttributes {
                    element: self.tag(),
                    names: sets.next().unwrap_or_default(),
                    instead: sets.collect(),
                };
                self.report(self.reading.node.tag_span(), problem);
            }

            for at in self.reading.mismatches(self.form).collect::<Vec<_>>() {
                let narrowed = self
                    .form
                    .narrowed
                    .iter()
                    .find(|(other, _)| usize::from(*other) == at);
                if let Some((_, expected)) = narrowed {
                    self.report_invalid_value(at, *expected);
                }
            }
        }
        if let Some(text) = self.reading.text {
            self.report(text, Problem::UnexpectedText { parent: self.tag() });
        }
    }

    /// Reports attribute values that do not match their datatype.
    fn check_values(&mut self) {
        for at in 0..self.reading.revision.attributes.len() {
            if self.reading.invalid >> at & 1 == 0 {
                continue;
            }
            if let Some((_, expected)) = self.reading.revision.attributes.get(at) {
                self.report_invalid_value(at, *expected);
            }
        }
    }

    fn report_invalid_value(&mut self, at: usize, expected: Datatype) {
        let (Some(attribute), Some((name, _))) = (
            self.reading.attribute(at),
            self.reading.revision.attributes.get(at),
        ) else {
            return;
        };
        let others = self.attribute_names(self.reading.present);
        let versions =
            versions::allowing_value(self.element, name, &attribute.value, &others, self.schema);
        let problem = Problem::InvalidValue {
            name,
            element: self.tag(),
            value: attribute.value.clone(),
            expected,
            versions: versions.and_then(SchemaRange::from_versions),
        };
        self.report(attribute.value_span, problem);
    }

    fn report_unknown_attribute(&mut self, attribute: &RawAttr<'a>, missing: &mut u32) {
        let element = self.tag();
        let name = attribute.name;
        if let Some(versions) = versions::allowing_attribute(self.element, name, self.schema)
            .and_then(SchemaRange::from_versions)
        {
            return self.report(
                attribute.name_span,
                Problem::AttributeOfOtherVersion {
                    name,
                    element,
                    versions,
                },
            );
        }

        let all = self.reading.revision.attributes;
        let absent = all
            .iter()
            .enumerate()
            .filter(|(at, _)| self.reading.present >> at & 1 == 0);
        let names = |set: u32| absent.clone().filter(move |(at, _)| set >> at & 1 == 1);
        let near = |set: u32| {
            let word = suggest(name, names(set).map(|(_, (name, _))| *name))?;
            names(set).find(|(_, (name, _))| *name == word)
        };
        let meant = near(*missing)
            .or_else(|| near(self.form.allowed))
            .or_else(|| near(u32::MAX));
        if let Some((at, (_, datatype))) = meant {
            *missing &= !(1 << at);
            if *datatype == Datatype::Id {
                self.diagnosis.intended_ids.push(attribute.value.clone());
            }
        }
        if name == "id" {
            self.diagnosis.intended_ids.push(attribute.value.clone());
        }
        let meant = meant.map(|(_, (name, _))| *name);
        let problem = Problem::UnknownAttribute {
            name,
            element,
            meant,
            missing: Vec::new(),
        };
        self.report(attribute.name_span, problem);
    }

    /// Records the values of all unknown attributes as intended ids, since any of them may be the missing `id`.
    fn record_possible_ids(&mut self) {
        let values = self
            .reading
            .unknown_attributes()
            .map(|attribute| attribute.value.clone());
        self.diagnosis.intended_ids.extend(values);
    }

    /// Reports the attributes that the form does not allow as one violation, at the first. Returns whether there were
    /// any.
    fn report_conflicting_attributes(&mut self, missing: u32) -> bool {
        let excluded = self.reading.present & !self.form.allowed;
        if excluded == 0 {
            return false;
        }

        let mut wrong = self
            .reading
            .attributes
            .iter()
            .filter(|(at, _)| at.is_some_and(|at| excluded >> at & 1 == 1));
        let Some((Some(at), first)) = wrong.next() else {
            return false;
        };

        let companions = self
            .reading
            .revision
            .forms
            .iter()
            .filter(|form| form.allowed >> at & 1 == 1);
        let together = companions.fold(0, |all, form| all | form.allowed);
        let mut others = self.attribute_names(self.reading.present & !together);
        if others.is_empty() {
            let selectors = self.form.narrowed.iter().map(|(at, _)| 1 << at);
            others = self.attribute_names(
                selectors.fold(0, |all, bit: u32| all | bit) & self.reading.present,
            );
        }
        if others.is_empty() {
            let allows = |tag: &Tag| {
                let mut forms = self.reading.revision.forms.iter();
                forms.any(|form| form.allowed >> at & 1 == 1 && form.content.allows(*tag))
            };
            let mut tags = self.reading.children.iter().filter_map(|child| child.tag);
            others.extend(tags.find(|tag| !allows(tag)).map(grammar::name));
        }
        let problem = Problem::AttributeConflict {
            name: first.name,
            element: self.tag(),
            others,
            missing: self.attribute_names(missing),
        };

        let mut violation = self.violation(first.name_span, self.reading.node, problem);
        for (_, other) in wrong {
            violation.add_related(RelatedRole::Other, other.name_span);
        }

        self.diagnosis.violations.push(violation);
        true
    }
}
