//! A warning or a note of a review.

use std::fmt;

use super::note::Note;

/// A warning or a note, as the command prints it. Secrets are masked.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct Message {
    /// The description. That of a finding of cib-lint has the id of its rule.
    pub text: String,
    /// The remedy, unless the text has it.
    pub help: Option<String>,
    /// The location as `file:line:column`, if it is in an input file.
    pub place: Option<String>,
    /// The ids of what it reports: rules of cib-lint, and cib-gen's own ids, which start with `gen/`. A warning has at
    /// least one.
    pub rules: Vec<String>,
    #[serde(skip)]
    pub(crate) kind: Kind,
}

/// The importance of a message, in the order in which the command prints them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// A note that repeats one of the changes of the summary, for output without them.
    Change,
    Note,
    /// A note that is true of most runs, and accompanies only the summary of a change.
    Background,
    Warning,
}

impl Message {
    pub(crate) fn new(kind: Kind, text: impl Into<String>, help: Option<&str>) -> Self {
        Self {
            text: text.into(),
            help: help.map(str::to_owned),
            place: None,
            rules: Vec::new(),
            kind,
        }
    }

    pub(crate) fn of_note(note: &Note, help: Option<&str>) -> Self {
        let kind = match note {
            Note::FencingWasOff { .. } | Note::Pruned { .. } | Note::DelayRemoved { .. } => {
                Kind::Change
            }
            _ if note.is_warning() => Kind::Warning,
            _ => Kind::Note,
        };
        Self {
            rules: note.rules(),
            ..Self::new(kind, note.to_string(), help)
        }
    }

    pub(crate) fn with_rule(mut self, id: impl Into<String>) -> Self {
        self.rules.push(id.into());
        self
    }

    /// Takes over the facts of another message about the same thing, and keeps its own remedy.
    pub(crate) fn absorb(&mut self, other: Self) {
        self.text.extend(["; ", &other.text]);
        self.help = self.help.take().or(other.help);
        self.place = self.place.take().or(other.place);
        for rule in other.rules {
            if !self.rules.contains(&rule) {
                self.rules.push(rule);
            }
        }
    }
}

impl fmt::Display for Message {
    /// Writes the text, and the location and the help on further lines.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)?;
        if let Some(place) = &self.place {
            write!(f, "\n --> {place}")?;
        }
        match &self.help {
            Some(help) => write!(f, "\n  help: {help}"),
            None => Ok(()),
        }
    }
}
