//! What the commands define, put where it belongs in a configuration.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use super::objects::{Made, Object, Objects};
use super::parse::definitions::Definition;
use super::parse::raw::Raw;
use super::references;
use super::section::Section;
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError, quote_value};

/// What has been defined so far.
#[derive(Debug, Default)]
pub(in crate::input) struct Assembly {
    objects: Objects,
    /// The sets that several commands have added to.
    merged: BTreeSet<(Section, String)>,
    /// Whether the text is a history, in which a later command may change what an earlier one has defined.
    is_history: bool,
    unread: Vec<SyntaxError>,
}

impl Assembly {
    pub(in crate::input) fn new(is_history: bool) -> Self {
        Self {
            is_history,
            ..Self::default()
        }
    }

    /// Adds what a command defines. A later definition takes the place of an earlier one; options add up.
    pub(in crate::input) fn put(&mut self, definition: Definition, written: &Phrase) {
        let Definition {
            section,
            element,
            members,
            ..
        } = definition;
        let id = element.value("id").map_or("", Phrase::text).to_owned();
        if section.is_of_sets()
            && let Some(known) = self.objects.element_mut(section, &id)
        {
            known.merge(element);
            self.merged.insert((section, id));
            return;
        }
        self.push(Object {
            section,
            id,
            made: Made::Element(element),
            members,
            written: written.clone(),
        });
    }

    pub(in crate::input) fn put_raw(&mut self, raw: Raw, written: &Phrase) {
        self.push(Object {
            section: raw.section,
            id: raw.id.clone(),
            made: Made::Raw(raw),
            members: Vec::new(),
            written: written.clone(),
        });
    }

    fn push(&mut self, object: Object) {
        let text = object.written.text().to_owned();
        let replaced = self.objects.push(object);
        // What is printed twice is the same twice.
        let differs = |known: &Object| !known.id.is_empty() && known.written.text() != text;
        if let Some(known) = replaced.filter(differs).filter(|_| !self.is_history) {
            let name = quote_value(&known.id);
            self.unread.push(SyntaxError {
                message: format!("{name} is defined again below: crm ignores this definition"),
                help: "remove one of the two definitions, or give one of them another name"
                    .to_owned(),
                span: first_word(&known.written),
            });
        }
    }

    /// The names of the nodes that are known so far.
    pub(in crate::input) fn nodes(&self) -> Vec<String> {
        let nodes = self.objects.iter();
        let nodes = nodes.filter(|it| it.section == Section::Nodes);
        let names = nodes.filter_map(|object| match &object.made {
            Made::Element(node) => node.value("uname").map(|name| name.text().to_owned()),
            Made::Raw(_) => None,
        });
        names.collect()
    }

    /// Adds an operation to a resource that has a command of its own.
    pub(in crate::input) fn add_operation(&mut self, resource: &Phrase, operation: Element) {
        let resource = self
            .objects
            .element_mut(Section::Resources, resource.text());
        if let Some(element) = resource {
            element.push_into("operations", operation);
        }
    }

    /// Takes definitions away.
    pub(in crate::input) fn remove(&mut self, names: &[Phrase]) {
        for name in names {
            for section in Section::ALL {
                self.objects.take(section, name.text());
            }
        }
    }

    pub(in crate::input) fn has(&self, section: Section) -> bool {
        self.objects.iter().any(|object| object.section == section)
    }

    /// Makes references lead somewhere. Whether there are resources of which too little is known.
    pub(in crate::input) fn resolve(&mut self) -> bool {
        references::resolve(&mut self.objects)
    }

    /// The whole configuration, and what was wrong with the objects in it. Sections that are `known` are there even if
    /// nothing is in them.
    pub(in crate::input) fn finish(
        mut self,
        known: &[Section],
        is_whole: bool,
    ) -> (Element, Vec<SyntaxError>) {
        for (section, id) in &self.merged {
            if let Some(set) = self.objects.element_mut(*section, id) {
                set.keep_last_pairs();
            }
        }
        self.drop_copies();
        self.nest(is_whole);
        let mut sections: BTreeMap<Section, Vec<Object>> = BTreeMap::new();
        for section in known {
            sections.entry(*section).or_default();
        }
        for object in self.objects.into_all() {
            sections.entry(object.section).or_default().push(object);
        }
        let objects = sections.values().flatten();
        let start = objects.map(|object| first_word(&object.written)).min();
        let start = start.unwrap_or(Span::new(0, 0));
        let mut configuration = Element::new("configuration", start);
        for (section, objects) in sections {
            write(section, objects, start, &mut configuration);
        }
        (configuration, self.unread)
    }

    /// What is printed as XML has its members in it, and they are printed on their own, too.
    fn drop_copies(&mut self) {
        let raws = self.objects.iter().filter_map(|object| match &object.made {
            Made::Raw(raw) => Some(&raw.inner),
            Made::Element(_) => None,
        });
        let inner: Vec<String> = raws.flatten().cloned().collect();
        for id in inner {
            self.objects.take(Section::Resources, &id);
        }
    }

    /// Puts resources into those that name them.
    fn nest(&mut self, is_whole: bool) {
        let holders = self.objects.iter().filter_map(|object| match &object.made {
            Made::Element(element) if !object.members.is_empty() => {
                Some((element.tag() != "group", object.id.clone()))
            }
            _ => None,
        });
        let mut holders: Vec<_> = holders.collect();
        // What is in a group is there before the group is in a clone.
        holders.sort_by_key(|(is_outer, _)| *is_outer);
        let mut taken = HashSet::new();
        for (_, holder) in holders {
            self.fill(&holder, &mut taken, is_whole);
        }
    }

    /// Moves the members of a resource into it.
    fn fill(&mut self, holder: &str, taken: &mut HashSet<String>, is_whole: bool) {
        let Some((at, mut object)) = self.objects.take(Section::Resources, holder) else {
            return;
        };
        let mut is_empty = true;
        for member in std::mem::take(&mut object.members) {
            let found = self.objects.take(Section::Resources, member.text());
            let (Some((_, found)), Made::Element(element)) = (found, &mut object.made) else {
                let is_taken = taken.contains(member.text());
                self.unread
                    .extend(missing(holder, &member, is_taken, is_whole));
                continue;
            };
            taken.insert(found.id);
            match found.made {
                Made::Element(found) => element.push(found),
                Made::Raw(raw) => element.push_xml(raw.xml),
            }
            is_empty = false;
        }
        // Of one without members nobody knows what it is.
        if !is_empty {
            self.objects.put_back(at, object);
        }
    }
}

/// What to say of a member that is not there. Nothing if it may be defined elsewhere.
fn missing(holder: &str, member: &Phrase, is_taken: bool, is_whole: bool) -> Option<SyntaxError> {
    let (holder, name) = (quote_value(holder), quote_value(member.text()));
    let (message, help) = if is_taken {
        (
            format!("{name} is already in another resource: crm rejects {holder}"),
            format!("remove {name} from one of the two"),
        )
    } else if is_whole {
        (
            format!("{holder} contains {name}, which is not defined: crm leaves it out"),
            format!("define {name}, or correct its name"),
        )
    } else {
        return None;
    };
    Some(SyntaxError {
        message,
        help,
        span: member.place(),
    })
}

fn write(section: Section, objects: Vec<Object>, start: Span, configuration: &mut Element) {
    let first = objects.first();
    let place = first.map_or(start, |first| first_word(&first.written));
    let mut whole = Element::new(section.tag(), place);
    for object in objects {
        match object.made {
            Made::Element(element) if element.tag() == section.tag() => whole = element,
            Made::Element(element) => whole.push(element),
            Made::Raw(raw) if raw.is_section => return configuration.push_xml(raw.xml),
            Made::Raw(raw) => whole.push_xml(raw.xml),
        }
    }
    configuration.push(whole);
}

fn first_word(command: &Phrase) -> Span {
    let text = command.text();
    let end = text.find(char::is_whitespace).unwrap_or(text.len());
    command.part(0..end).place()
}
