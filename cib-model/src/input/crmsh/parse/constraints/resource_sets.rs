//! The resources of a constraint: `a b`, `( a b ) c:Master`, `[ a b ]`.

use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::values::implied;
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError, prose_list, quote_value};

/// What stands behind the colon of a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input) enum Detail {
    Role,
    Action,
}

/// A resource with what stands behind its colon.
#[derive(Debug, Clone)]
pub(in crate::input) struct Named {
    pub(in crate::input) id: Phrase,
    pub(in crate::input) detail: Option<Phrase>,
}

/// The resources of a constraint.
#[derive(Debug, Default)]
pub(in crate::input) struct Resources {
    /// Those that stand alone, without a bracket anywhere.
    pub(in crate::input) plain: Vec<Named>,
    /// The same as sets, for all constraints whose resources are not attributes.
    pub(in crate::input) sets: Vec<Element>,
}

const ROLES: [&str; 6] = [
    "Started",
    "Stopped",
    "Master",
    "Slave",
    "Promoted",
    "Unpromoted",
];
const ACTIONS: [&str; 4] = ["start", "stop", "promote", "demote"];

/// What crm writes before resources that are one set, though they could be attributes.
const SET: &str = "_rsc_set_";

impl Detail {
    /// The attribute of a resource set.
    fn attribute(self) -> &'static str {
        match self {
            Self::Role => "role",
            Self::Action => "action",
        }
    }

    /// As Pacemaker spells it, whatever the case of its letters.
    fn read(self, written: &Phrase) -> Result<Phrase, SyntaxError> {
        let known: &[&str] = match self {
            Self::Role => &ROLES,
            Self::Action => &ACTIONS,
        };
        let text = written.text();
        match known.iter().find(|it| it.eq_ignore_ascii_case(text)) {
            Some(same) if *same == text => Ok(written.clone()),
            Some(other) => Ok(implied(other, written.place())),
            None => {
                let kind = match self {
                    Self::Role => "a role",
                    Self::Action => "an action",
                };
                Err(SyntaxError {
                    message: format!("{} is not {kind}", quote_value(text)),
                    help: format!("write {}", listed(known)),
                    span: written.place(),
                })
            }
        }
    }
}

fn listed(words: &[&str]) -> String {
    prose_list(words.iter().map(|word| format!("`{word}`")), "or")
}

/// Reads resources as long as they come. `owner` is the id of the constraint.
pub(in crate::input) fn read(
    cursor: &mut Cursor<'_>,
    owner: &str,
    detail: Detail,
) -> Result<Resources, SyntaxError> {
    let mut reader = Reader {
        owner,
        detail,
        resources: Resources::default(),
        bracket: None,
        is_plain: true,
        open: None,
    };
    while let Some(word) = cursor.next_if(is_part) {
        if word.text().contains('=') {
            reader.attribute(word);
        } else {
            reader.word(word)?;
        }
    }
    if let Some((_, place)) = reader.bracket {
        return Err(SyntaxError {
            message: "the closing bracket is missing".to_owned(),
            help: "add the closing bracket behind the last resource of the set".to_owned(),
            span: place,
        });
    }
    reader.close();
    if !reader.is_plain {
        reader.resources.plain.clear();
    }
    Ok(reader.resources)
}

/// Resources, brackets, and what is said of a set. All other `name=value` are attributes of the constraint.
fn is_part(word: &str) -> bool {
    match word.split_once('=') {
        Some((name, _)) => matches!(name, "sequential" | "require-all"),
        None => !matches!(word, "{" | "}"),
    }
}

struct Reader<'o> {
    owner: &'o str,
    detail: Detail,
    resources: Resources,
    /// The bracket that is open.
    bracket: Option<(char, Span)>,
    is_plain: bool,
    /// The set that the next resource goes into, and what all of its resources have behind their colon.
    open: Option<(Element, Option<String>)>,
}

impl Reader<'_> {
    /// A resource, perhaps with brackets right before or behind it.
    fn word(&mut self, word: &Phrase) -> Result<(), SyntaxError> {
        let text = word.text();
        if text == SET {
            self.is_plain = false;
            return Ok(());
        }
        let start = text.len() - text.trim_start_matches(['(', '[']).len();
        for at in 0..start {
            let place = word.part(at..at + 1).place();
            self.close();
            self.is_plain = false;
            self.bracket = text[at..].chars().next().map(|bracket| (bracket, place));
        }
        let end = text.trim_end_matches([')', ']']).len().max(start);
        if start < end {
            self.resource(&word.part(start..end))?;
        }
        if end < text.len() {
            self.close();
            self.bracket = None;
        }
        Ok(())
    }

    fn resource(&mut self, word: &Phrase) -> Result<(), SyntaxError> {
        let (id, detail) = match word.split_once(':') {
            // The number of an instance, as old releases have it.
            Some((id, number)) if number.text().parse::<u32>().is_ok() => (id, Some(number)),
            Some((id, detail)) => (id, Some(self.detail.read(&detail)?)),
            None => (word.clone(), None),
        };
        let kind = detail.as_ref().map(|detail| detail.text().to_owned());
        if self.open.as_ref().is_some_and(|(_, open)| *open != kind) {
            self.close();
        }
        if self.open.is_none() {
            let mut set = self.new_set(id.place());
            if let Some(detail) = &detail {
                set.set(self.detail.attribute(), detail.place(), detail.clone());
            }
            self.open = Some((set, kind));
        }
        if let Some((set, _)) = &mut self.open {
            set.push(Element::new("resource_ref", id.place()).with("id", id.clone()));
        }
        self.resources.plain.push(Named { id, detail });
        Ok(())
    }

    fn new_set(&self, place: Span) -> Element {
        let mut set = Element::new("resource_set", place);
        if let Some((bracket, place)) = self.bracket {
            if bracket == '[' {
                set.set("require-all", place, implied("false", place));
            }
            set.set("sequential", place, implied("false", place));
        }
        let number = self.resources.sets.len();
        set.with_id_like(format!("{}-{number}", self.owner))
    }

    /// `sequential=true`, before, between or behind the resources of a set.
    fn attribute(&mut self, word: &Phrase) {
        self.is_plain = false;
        let Some((name, value)) = word.split_once('=') else {
            return;
        };
        let is_default = value.text() == "true";
        if let Some((set, _)) = &mut self.open {
            if is_default {
                set.unset(name.text());
            } else {
                set.set(name.text(), name.place(), value);
            }
        }
    }

    fn close(&mut self) {
        let set = self.open.take();
        self.resources.sets.extend(set.map(|(set, _)| set));
    }
}
