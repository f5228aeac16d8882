//! Puts crm definitions into a [`Store`] as tolerantly as a file needs it: a later definition replaces an earlier one,
//! and a group or clone can come before its members.

use std::collections::BTreeSet;

use super::edit::{self, Level};
use super::parse::definitions::Definition;
use super::parse::raw::RawXml;
use super::section::Section;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::refusal::Outcome;
use crate::readers::store::{Store, tree};
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::text::{Span, SyntaxError, quote_value};

/// The limit for the definitions of one id.
const MAX_ALTERNATIVES: usize = 100;

/// Collects the objects that crm commands define, and builds the configuration from them.
#[derive(Debug, Default)]
pub(super) struct ConfigBuilder {
    pub(super) store: Store,
    /// The command that defines each object.
    written: HashMap<(Section, String), SpannedText>,
    /// The members that are not in their group, clone or bundle yet, with the position of its definition.
    members: HashMap<String, (Span, Vec<SpannedText>)>,
    /// The ids of the resources inside raw XML, which crm also prints as separate commands.
    inside_xml: Vec<String>,
    /// The sections that are given as raw XML.
    raw_sections: HashMap<Section, SpannedText>,
    /// The nvsets that more than one command has added to.
    merged: BTreeSet<(Section, String)>,
    /// Whether the text is a sequence of calls, in which a later command may redefine an earlier object.
    is_call_sequence: bool,
    /// The definitions that later ones have replaced in such a sequence.
    pub(super) alternatives: Option<Box<Self>>,
    depth: usize,
    /// Set in the last of the alternatives if it had to drop a definition.
    pub(super) limit_error: Option<SyntaxError>,
    unread: Vec<SyntaxError>,
    /// The errors for members that may be defined outside this text.
    undefined: Vec<SyntaxError>,
    conflicts: Vec<Conflict>,
}

/// A resource that two groups or clones list as their member.
#[derive(Debug)]
pub(super) struct Conflict {
    /// The member, in the later definition.
    pub(super) member: SpannedText,
    pub(super) parent: String,
    /// The span of the earlier definition.
    pub(super) earlier: Span,
}

impl ConfigBuilder {
    pub(super) fn new(is_call_sequence: bool) -> Self {
        Self {
            is_call_sequence,
            ..Self::default()
        }
    }

    /// Adds a parsed definition. It replaces an earlier one with the same id, except that options and defaults are
    /// merged.
    pub(super) fn add(&mut self, definition: Definition, written: &SpannedText) {
        let Definition {
            section,
            element,
            members,
            ..
        } = definition;
        let key = (section, element.effective_id().to_owned());
        if section.has_nvsets()
            && self.written.contains_key(&key)
            && let Some(known) = self.nvset(&key)
        {
            known.merge(element);
            self.merged.insert(key);
            return;
        }

        let id = key.1.clone();
        let span = first_word_span(written);
        let earlier = self.written.insert(key, written.clone());
        let mut new = Some(element);
        let mut old = None;
        if earlier.is_some() {
            old = self.take(section, &id, &mut new);
        }
        if let Some(new) = new {
            let whole = self.store.section(section.tag(), span);
            if new.tag() == section.tag() {
                *whole = new;
            } else {
                self.store.add_to_section(section.tag(), new);
            }
        }
        if !members.is_empty() {
            self.members.insert(id.clone(), (span, members));
        }
        // An identical definition is only a repeated printout, not a conflict.
        let earlier = earlier.filter(|it| !id.is_empty() && it.text() != written.text());
        let Some((old, earlier)) = old.zip(earlier) else {
            return;
        };
        if self.is_call_sequence {
            return self.add_alternative(old, &earlier);
        }

        self.unread.push(SyntaxError::new(
            first_word_span(&earlier),
            format!(
                "{} is defined again below: crm ignores this definition",
                quote_value(&id)
            ),
            "remove one of the two definitions, or give one of them another name",
        ));
    }

    pub(super) fn add_raw(&mut self, raw: RawXml, written: &SpannedText) {
        if raw.is_section {
            self.raw_sections.insert(raw.section, raw.xml);
            return;
        }
        self.inside_xml.extend(raw.inner);
        let definition = Definition {
            section: raw.section,
            element: tree::raw(raw.xml, first_word_span(written)).with_default_id(raw.id),
            members: Vec::new(),
            is_complete: false,
        };
        self.add(definition, written);
    }

    fn nvset(&mut self, (section, id): &(Section, String)) -> Option<&mut Element> {
        let mut sets = self.store.existing_section(section.tag())?.elements_mut();
        sets.find(|it| it.tag() != tree::RAW && it.effective_id() == id)
    }

    /// Removes and returns the definition of an object. If it is a member, `new` takes its place.
    fn take(
        &mut self,
        section: Section,
        id: &str,
        new: &mut Option<Element>,
    ) -> Option<Definition> {
        let has_id = |it: &Element| it.effective_id() == id;
        let mut element = match section {
            Section::Resources if new.is_some() && self.store.parent(id).is_some() => {
                std::mem::replace(self.store.resource(id)?, new.take()?)
            }
            Section::Resources => self.store.take_anywhere(id)?,
            Section::Constraints => self.store.take_constraint(id)?,
            _ => self
                .store
                .existing_section(section.tag())?
                .extract_if(has_id)
                .pop()?,
        };
        let mut members = Vec::new();
        if section == Section::Resources {
            members = self.members.remove(id).unwrap_or((Span::NONE, members)).1;
            for member in element.extract_if(tree::is_resource) {
                members.extend(member.value("id").cloned());
                self.store.add(member);
            }
        }
        Some(Definition {
            section,
            element,
            members,
            is_complete: false,
        })
    }

    fn add_alternative(&mut self, definition: Definition, written: &SpannedText) {
        if self.depth < MAX_ALTERNATIVES {
            let new = || {
                Box::new(Self {
                    depth: self.depth + 1,
                    ..Self::new(true)
                })
            };
            self.alternatives
                .get_or_insert_with(new)
                .add(definition, written);
        } else if self.limit_error.is_none() {
            self.limit_error = Some(SyntaxError::new(
                first_word_span(written),
                format!(
                    "this definition has more than {MAX_ALTERNATIVES} alternatives: it is not checked"
                ),
                "split the file",
            ));
        }
    }

    /// Applies a deletion that may not run: the objects remain as alternatives.
    pub(super) fn set_aside(&mut self, ids: &[SpannedText]) {
        for (id, section) in ids
            .iter()
            .flat_map(|id| Section::ALL.map(|it| (id.text(), it)))
        {
            if let Some(written) = self.written.remove(&(section, id.to_owned()))
                && let Some(definition) = self.take(section, id, &mut None)
            {
                self.add_alternative(definition, &written);
            }
        }
    }

    /// Applies a command that changes existing objects.
    pub(super) fn edit(&mut self, level: Level, words: &[SpannedText]) -> Outcome {
        self.nest_members();
        if let Some(alternatives) = self
            .alternatives
            .as_mut()
            .filter(|_| level == Level::Resource)
        {
            // An alternative need not have the resource.
            alternatives.edit(level, words).ok();
        }
        edit::apply(&mut self.store, level, words, true)
    }

    /// Removes all objects.
    pub(super) fn clear(&mut self) {
        *self = Self::new(self.is_call_sequence);
    }

    pub(super) fn has(&self, section: Section) -> bool {
        self.raw_sections.contains_key(&section)
            || self.store.elements(section.tag()).next().is_some()
    }

    /// Returns the `<configuration>` element, the errors in its objects, those that count only if the text is a
    /// whole configuration, and the conflicts.
    pub(super) fn finish(mut self) -> (Element, [Vec<SyntaxError>; 2], Vec<Conflict>) {
        for key in std::mem::take(&mut self.merged) {
            self.nvset(&key).map(Element::keep_last_pairs);
        }

        self.nest_members();
        let start = self.written.values().map(first_word_span).min();
        let mut sections = self.store.into_sections();
        let mut configuration = Element::new("configuration", start.unwrap_or(Span::new(0, 0)));
        for section in Section::ALL {
            let known = sections
                .iter()
                .position(|it| it.tag() == section.tag() && !it.is_empty());
            match (self.raw_sections.remove(&section), known) {
                (Some(xml), _) => configuration.push_xml(xml),
                (None, Some(at)) => configuration.push(sections.swap_remove(at)),
                (None, None) => {}
            }
        }

        tree::unwrap(&mut configuration);
        (configuration, [self.unread, self.undefined], self.conflicts)
    }

    /// Moves resources into the groups, clones and bundles that list them as members.
    fn nest_members(&mut self) {
        for id in std::mem::take(&mut self.inside_xml) {
            self.store.take_top_level(&id);
        }

        let mut parents: Vec<_> = std::mem::take(&mut self.members).into_iter().collect();
        // Fill groups first, because a group can itself be moved into a clone.
        parents.stable_sort_by_cached_key(|(id, (span, _))| {
            (
                self.store
                    .resource(id)
                    .is_some_and(|it| it.tag() != "group"),
                *span,
                id.clone(),
            )
        });

        for (parent, (_, members)) in parents {
            let mut is_empty = true;
            for member in members {
                let is_outside = self
                    .store
                    .top_level(&parent)
                    .is_some_and(|it| it.effective_id() != member.text());
                match is_outside
                    .then(|| self.store.take_top_level(member.text()))
                    .flatten()
                {
                    Some(found) => {
                        self.store.add_member(&parent, found);
                        is_empty = false;
                    }
                    None => self.report_missing(&parent, &member),
                }
            }

            // Drop a container without members, because its contents are unknown.
            if is_empty {
                self.store.take_anywhere(&parent);
            }
        }
    }

    fn report_missing(&mut self, parent: &str, member: &SpannedText) {
        if let Some(earlier) = self.store.parent(member.text()).map(Element::span) {
            return self.conflicts.push(Conflict {
                member: member.clone(),
                parent: parent.to_owned(),
                earlier,
            });
        }
        let [parent, name] = [parent, member.text()].map(quote_value);
        self.undefined.push(SyntaxError::new(
            member.span(),
            format!("{parent} contains {name}, which is not defined: crm leaves it out"),
            format!("define {name}, or correct its name"),
        ));
    }
}

fn first_word_span(command: &SpannedText) -> Span {
    let text = command.text();
    let end = text.find(char::is_whitespace).unwrap_or(text.len());
    command.slice(0..end).span()
}
