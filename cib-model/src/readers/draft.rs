//! The intermediate result of reading a crm or pcs text: XML elements whose names and values have source spans.

pub(super) mod corosync;
pub(super) mod element;
pub(super) mod repairs;
pub(super) mod spanned_text;
pub(super) mod unapplied;
pub(super) mod values;
pub(super) mod writer;

pub(super) use element::Element;
pub(super) use repairs::{Alteration, Repair, Repairs};
pub(super) use spanned_text::SpannedText;

use crate::cib::gap::Gap;
use crate::text::{Span, SyntaxError};
use corosync::CorosyncSetup;

/// The result of reading a crm or pcs text, before it is written as XML.
#[derive(Debug, Clone)]
pub(crate) struct Draft {
    /// The `<configuration>` element, with only the sections that the text contains.
    pub(crate) configuration: Element,
    /// The parts of the configuration that the text may omit.
    pub(crate) gaps: Vec<Gap>,
    /// Errors for the parts of the text that could not be read.
    pub(crate) unread: Vec<SyntaxError>,
    /// Diagnostics for commands that are valid but were not applied.
    pub(crate) ignored: Vec<SyntaxError>,
    /// A summary of the copy-and-paste damage that was repaired.
    pub(crate) damage: Option<SyntaxError>,
    /// Whether that repair has altered, joined or skipped lines.
    pub(crate) has_guessed_lines: bool,
    /// The spans of the commands that were read or rejected.
    pub(crate) commands: Vec<Span>,
    /// The spans of all other lines that were read or rejected, such as tool output.
    pub(crate) output: Vec<Span>,
    /// The ids that commands change although no earlier one creates them. Each has an entry in `ignored`.
    pub(crate) unknown_ids: Vec<SpannedText>,
    /// The valid commands that cannot have their intended effect.
    pub(crate) mistakes: Vec<(Mistake, SyntaxError)>,
    /// The settings of corosync that the text makes or shows.
    pub(in crate::readers) corosync: Option<CorosyncSetup>,
    pub(crate) kind: DraftKind,
    /// The changes that this configuration assumes not to run, although no variable prevents them.
    pub(crate) omitted_changes: Vec<RunTimeChange>,
}

/// A change that depends only on the host or on a registered result.
#[derive(Debug, Clone)]
pub(crate) struct RunTimeChange {
    pub(in crate::readers) span: Span,
    /// The words that can be ids or the names of options.
    pub(in crate::readers) names: Vec<String>,
}

/// The relation of a configuration to the cluster that its text describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DraftKind {
    /// The cluster may have this configuration.
    Possible,
    /// A tool has printed the whole configuration of the cluster.
    Dump,
    /// The text only shows these statements. They are checked, but the cluster does not get them.
    Example,
}

/// The reason why a valid command cannot have its intended effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mistake {
    /// It names a resource or node that the new cluster does not have.
    UnknownId,
    /// It changes a copy of the CIB that no command loads into the cluster.
    NeverPushed,
    /// It pushes a copy of the CIB that lacks the latest changes of the cluster.
    StalePush,
    /// It names a resource that only a later command creates.
    CreatedLater,
    /// It puts a constraint on a resource inside a clone.
    InsideClone,
}

impl Draft {
    /// Creates the draft of an excerpt that defines nothing.
    pub(crate) fn empty() -> Self {
        Self {
            configuration: Element::new("configuration", Span::new(0, 0)),
            gaps: [&[Gap::Ids, Gap::Schema], &Gap::OF_EXCERPT[..]].concat(),
            unread: Vec::new(),
            ignored: Vec::new(),
            damage: None,
            has_guessed_lines: false,
            commands: Vec::new(),
            output: Vec::new(),
            unknown_ids: Vec::new(),
            mistakes: Vec::new(),
            corosync: None,
            kind: DraftKind::Possible,
            omitted_changes: Vec::new(),
        }
    }

    /// Takes over the diagnostics and statements of another draft.
    pub(crate) fn take_notes(&mut self, other: &mut Self) {
        self.unread.append(&mut other.unread);
        self.ignored.append(&mut other.ignored);
        self.commands.append(&mut other.commands);
        self.output.append(&mut other.output);
        self.mistakes.append(&mut other.mistakes);
    }
}

/// A name and its value. An empty value removes the pair.
pub(in crate::readers) type Pair = (SpannedText, SpannedText);
