//! Parses the resources of a constraint: `a b`, `( a b ) c:Master`, `[ a b ]`.

use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::values::implied;
use crate::readers::draft::{Element, SpannedText};
use crate::text::{Span, SyntaxError, prose_list, quote_value};

/// The meaning of the suffix in `resource:suffix`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum SuffixKind {
    Role,
    Action,
}

/// A resource id with its optional role, action or instance number.
#[derive(Debug, Clone)]
pub(in crate::readers) struct ResourceRef {
    pub(in crate::readers) id: SpannedText,
    pub(in crate::readers) detail: Option<SpannedText>,
}

/// The resources of a constraint, both as a plain list and as resource sets.
#[derive(Debug, Default)]
pub(in crate::readers) struct Resources {
    /// The resources as a plain list. Empty if the command uses any set syntax.
    pub(in crate::readers) plain: Vec<ResourceRef>,
    /// The resources as `<resource_set>` elements, for constraints that cannot name them in attributes.
    pub(in crate::readers) sets: Vec<Element>,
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

/// The marker that crm prints before a resource set that would otherwise look like a plain constraint.
const SET_MARKER: &str = "_rsc_set_";

impl SuffixKind {
    /// Returns the name of the matching `<resource_set>` attribute.
    fn attribute(self) -> &'static str {
        match self {
            Self::Role => "role",
            Self::Action => "action",
        }
    }

    /// Parses a role or action, ignoring case, and returns Pacemaker's spelling.
    fn parse(self, written: &SpannedText) -> Result<SpannedText, SyntaxError> {
        let known: &[&str] = match self {
            Self::Role => &ROLES,
            Self::Action => &ACTIONS,
        };
        let text = written.text();
        match known.iter().find(|it| it.eq_ignore_ascii_case(text)) {
            Some(same) if *same == text => Ok(written.clone()),
            Some(other) => Ok(implied(other, written.span())),
            None => {
                let kind = match self {
                    Self::Role => "a role",
                    Self::Action => "an action",
                };
                Err(SyntaxError::new(
                    written.span(),
                    format!("{} is not {kind}", quote_value(text)),
                    format!("write {}", format_choices(known)),
                ))
            }
        }
    }
}

fn format_choices(words: &[&str]) -> String {
    prose_list(words.iter().map(|word| format!("`{word}`")), "or")
}

/// Parses all resources that follow. `owner` is the id of the constraint.
pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    owner: &str,
    detail: SuffixKind,
) -> Result<Resources, SyntaxError> {
    let mut reader = SetParser {
        owner,
        detail,
        resources: Resources::default(),
        bracket: None,
        is_plain: true,
        open: None,
    };

    while let Some(word) = cursor.next_if(is_set_token) {
        if word.text().contains('=') {
            reader.set_option(word);
        } else {
            reader.push_word(word)?;
        }
    }

    if let Some((_, span)) = reader.bracket {
        return Err(SyntaxError::new(
            span,
            "the closing bracket is missing",
            "add the closing bracket behind the last resource of the set",
        ));
    }

    reader.close_set();
    if !reader.is_plain {
        reader.resources.plain.clear();
    }
    Ok(reader.resources)
}

/// Returns whether a word is a resource, bracket or set option. Any other `name=value` is an option of the constraint.
fn is_set_token(word: &str) -> bool {
    match word.split_once('=') {
        Some((name, _)) => matches!(name, "sequential" | "require-all"),
        None => !matches!(word, "{" | "}"),
    }
}

struct SetParser<'o> {
    owner: &'o str,
    detail: SuffixKind,
    resources: Resources,
    /// The opening bracket that is not closed yet, and its span.
    bracket: Option<(char, Span)>,
    is_plain: bool,
    /// The current set, and the role or action that its resources share.
    open: Option<(Element, Option<String>)>,
}

impl SetParser<'_> {
    /// Parses a resource and any brackets that are attached to it.
    fn push_word(&mut self, word: &SpannedText) -> Result<(), SyntaxError> {
        let text = word.text();
        if text == SET_MARKER {
            self.is_plain = false;
            return Ok(());
        }

        let start = text.len() - text.trim_start_matches(['(', '[']).len();
        for at in 0..start {
            let span = word.slice(at..at + 1).span();
            self.close_set();
            self.is_plain = false;
            self.bracket = text[at..].chars().next().map(|bracket| (bracket, span));
        }

        let end = text.trim_end_matches([')', ']']).len().max(start);
        if start < end {
            self.push_resource(&word.slice(start..end))?;
        }
        if end < text.len() {
            if self.bracket.is_none() {
                return Err(SyntaxError::new(
                    word.span(),
                    "the opening bracket is missing",
                    "add it before the first resource of the set",
                ));
            }
            self.close_set();
            self.bracket = None;
        }
        Ok(())
    }

    fn push_resource(&mut self, word: &SpannedText) -> Result<(), SyntaxError> {
        let (id, detail) = match word.split_once(':') {
            // Old releases allow a clone instance number here.
            Some((id, number)) if number.text().parse::<u32>().is_ok() => (id, Some(number)),
            Some((id, detail)) => (id, Some(self.detail.parse(&detail)?)),
            None => (word.clone(), None),
        };
        let kind = detail.as_ref().map(|detail| detail.text().to_owned());
        if self.open.as_ref().is_some_and(|(_, open)| *open != kind) {
            self.close_set();
        }
        if self.open.is_none() {
            let mut set = self.new_set(id.span());
            if let Some(detail) = &detail {
                set.set(self.detail.attribute(), detail.span(), detail.clone());
            }
            self.open = Some((set, kind));
        }
        if let Some((set, _)) = &mut self.open {
            set.push(Element::new("resource_ref", id.span()).with("id", id.clone()));
        }
        self.resources.plain.push(ResourceRef { id, detail });
        Ok(())
    }

    fn new_set(&self, span: Span) -> Element {
        let mut set = Element::new("resource_set", span);
        if let Some((bracket, span)) = self.bracket {
            if bracket == '[' {
                set.set("require-all", span, implied("false", span));
            }
            set.set("sequential", span, implied("false", span));
        }
        let number = self.resources.sets.len();
        set.with_default_id(format!("{}-{number}", self.owner))
    }

    /// Applies a set option such as `sequential=true`, which can come before, between or after the resources.
    fn set_option(&mut self, word: &SpannedText) {
        self.is_plain = false;
        let Some((name, value)) = word.split_once('=') else {
            return;
        };
        let is_default = value.text() == "true";
        if let Some((set, _)) = &mut self.open {
            if is_default {
                set.unset(name.text());
            } else {
                set.set(name.text(), name.span(), value);
            }
        }
    }

    fn close_set(&mut self) {
        let set = self.open.take();
        self.resources.sets.extend(set.map(|(set, _)| set));
    }
}
