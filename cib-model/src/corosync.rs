//! Parses `corosync.conf` as corosync does: nodes, links, timeouts and votes.
//!
//! Sources: corosync.conf(5), votequorum(5) and `exec/coroparse.c`. `tests/tests/daemons/corosync.rs` compares what is rejected
//! with `corosync -t`.
//!
//! ```
//! use cib_model::SourceFile;
//! use cib_model::corosync::CorosyncConf;
//!
//! let source = SourceFile::new("corosync.conf", "quorum {\n  two_node: 1\n}\n");
//! assert!(CorosyncConf::parse(&source).is_two_node());
//! ```

pub(crate) mod changes;
mod nodes;
mod parse;
pub(crate) mod qdevice;
pub(crate) mod quorum;
mod release;
pub(crate) mod running;
mod totem;
pub(crate) mod unloaded;
pub(crate) mod values;
pub(crate) mod votes;

use std::sync::OnceLock;

pub use nodes::{Link, Member};
pub(crate) use parse::recognises;
pub use quorum::{EvenSplit, QuorumDevice};
use release::ClusterRelease;
pub use release::Generation;
pub use totem::Transport;

use crate::facts::{self, CorosyncKey, CorosyncSection, CorosyncValue};
use crate::text::hash::HashMap;
use crate::text::{SourceFile, Span};
use crate::value::placeholder;

/// A parsed `corosync.conf`.
///
/// Corosync flattens the sections into dotted names such as `totem.token`. If a name is set twice, the last value wins,
/// even across sections. Only nodes, interfaces and loggers are kept separate.
///
/// ```
/// use cib_model::SourceFile;
/// use cib_model::corosync::CorosyncConf;
///
/// let source = SourceFile::new("corosync.conf", "totem {\n  token: 1000\n}\ntotem {\n  token: 5000\n}\n");
/// let conf = CorosyncConf::parse(&source);
/// assert!(conf.problems().is_empty());
/// assert_eq!(conf.value("totem.token").unwrap().value, "5000");
/// ```
#[derive(Debug)]
pub struct CorosyncConf<'c> {
    /// The source file that was parsed.
    pub source: &'c SourceFile,
    /// All sections. The first is the root, which represents the whole file.
    sections: Vec<Section<'c>>,
    entries: Vec<Entry<'c>>,
    /// Maps each dotted name to the index of its last entry in `entries`, so that lookups stay fast in large files.
    last: HashMap<String, usize>,
    problems: Vec<Problem>,
    cluster_release: OnceLock<ClusterRelease>,
    is_excerpt: bool,
}

/// A `name { ... }` section of `corosync.conf`, or the root section that represents the whole file.
#[derive(Debug)]
pub struct Section<'c> {
    /// The section name. Empty for the root.
    pub name: &'c str,
    /// The span of the name. For the root, the start of the file.
    pub span: Span,
    /// The full dotted path, such as `totem.interface`.
    pub path: String,
    /// The enclosing section.
    parent: Option<SectionId>,
    /// The indices of the entries directly in this section.
    entry_indices: Vec<usize>,
}

/// Identifies a section within a [`CorosyncConf`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct SectionId(usize);

/// A `key: value` line of `corosync.conf`.
#[derive(Debug, Clone, Copy)]
pub struct Entry<'c> {
    /// The key, without the section path.
    pub key: &'c str,
    /// The span of the key.
    pub key_span: Span,
    /// The value without surrounding whitespace.
    pub value: &'c str,
    /// The span of the value. If the value is missing, an empty span after the colon.
    pub value_span: Span,
    /// The section that contains the entry.
    pub section: SectionId,
}

/// A syntax error that makes corosync reject the file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Problem {
    /// The kind of syntax error.
    pub kind: ProblemKind,
    /// The location of the error.
    pub span: Span,
}

/// The kinds of syntax errors in `corosync.conf`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ProblemKind {
    /// The file begins with a byte order mark, which becomes part of the first word.
    #[error(
        "the file starts with a byte order mark, which corosync reads as part of the first name"
    )]
    Mark,
    /// The file is in UTF-16, as Windows PowerShell writes it.
    #[error("the file is in UTF-16 instead of UTF-8")]
    Utf16,
    /// A `{` without a matching `}`.
    #[error("the section is not closed by a `}}` on its own line")]
    Unclosed,
    /// A `}` without a matching `{`.
    #[error("the `}}` does not close a section")]
    StrayBrace,
    /// Text follows a `{` on the same line.
    #[error("text after `{{` on the same line")]
    BehindBrace,
    /// A `}` shares its line with other text.
    #[error("`}}` is not on its own line")]
    BesideBrace,
    /// A `{` without a name before it.
    #[error("there is no section name before `{{` on the same line")]
    NoName,
    /// A `:` without a key before it.
    #[error("the line has no key before `:`")]
    NoKey,
    /// A line that is not a section delimiter, an entry or a comment.
    #[error("the line is neither `key: value` nor the start or end of a section")]
    Neither,
    /// A line that exceeds corosync's limit of 510 bytes.
    #[error("the line is longer than 510 bytes")]
    LongLine,
    /// A dotted name that exceeds corosync's limit of 254 bytes.
    #[error("the name is longer than 254 bytes, including the names of its sections")]
    LongName,
    /// A name contains a character that corosync does not allow, such as a space.
    #[error("the name contains a character other than A-Z, a-z, 0-9, `.`, `_`, `-` and `/`")]
    Character,
    /// A dotted name that is shorter than three bytes.
    #[error("the name has fewer than three characters")]
    ShortName,
    /// A `logger_subsys` without `subsys`.
    #[error("the section `logger_subsys` has no `subsys`")]
    NoSubsys,
    /// A `logging_daemon` without `name`.
    #[error("the section `logging_daemon` has no `name`")]
    NoDaemon,
    /// A key other than `uid` and `gid` in `uidgid`, or than `memberaddr` in `member`.
    #[error("the key is not allowed in this section")]
    ForeignKey,
}

impl ProblemKind {
    /// Returns whether the error makes the nesting of sections ambiguous, so that the rest of the file cannot be
    /// checked.
    pub fn is_structural(self) -> bool {
        matches!(
            self,
            Self::Unclosed
                | Self::StrayBrace
                | Self::BehindBrace
                | Self::BesideBrace
                | Self::NoName
                | Self::Neither
                | Self::LongName
        )
    }
}

impl<'c> CorosyncConf<'c> {
    /// Returns the syntax errors that make corosync reject the file, in source order.
    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    /// Returns whether the nesting of sections is unambiguous, that is, no problem is structural, and the file is not
    /// an [excerpt](Self::is_excerpt).
    pub fn is_whole(&self) -> bool {
        let mut problems = self.problems.iter();
        !self.is_excerpt && !problems.any(|problem| problem.kind.is_structural())
    }

    /// Returns whether this is a template or an excerpt in a guide, so that the real file can have other settings too.
    pub fn is_excerpt(&self) -> bool {
        self.is_excerpt
    }

    /// Iterates over all sections, starting with the root.
    pub fn sections(&self) -> impl Iterator<Item = (SectionId, &Section<'c>)> {
        let sections = self.sections.iter().enumerate();
        sections.map(|(at, section)| (SectionId(at), section))
    }

    /// Returns the first section with a path such as `quorum.device`.
    pub fn section(&self, path: &str) -> Option<&Section<'c>> {
        self.sections_at(path).next().map(|(_, section)| section)
    }

    /// Iterates over all sections with this dotted path.
    pub fn sections_at(&self, path: &str) -> impl Iterator<Item = (SectionId, &Section<'c>)> {
        self.sections()
            .filter(move |(_, section)| section.path == path)
    }

    /// Returns all `key: value` entries in source order.
    pub fn entries(&self) -> &[Entry<'c>] {
        &self.entries
    }

    /// Returns the section that contains `entry`.
    pub fn section_of(&self, entry: &Entry<'c>) -> Option<&Section<'c>> {
        self.sections.get(entry.section.0)
    }

    /// Returns the effective entry for a dotted name such as `totem.token`, which is the last one in the file.
    pub fn value(&self, name: &str) -> Option<&Entry<'c>> {
        self.entries.get(*self.last.get(name)?)
    }

    /// Returns whether `entry` takes effect, that is, no later line sets the same name.
    pub fn counts(&self, entry: &Entry<'c>) -> bool {
        let Some(section) = self.section_of(entry) else {
            return false;
        };
        let last = self.value(&section.dotted_name(entry.key));
        last.is_some_and(|last| last.key_span == entry.key_span)
    }

    /// Returns the effective value of `name` as a number, or `None` if it is absent or invalid.
    pub fn number(&self, name: &str) -> Option<u64> {
        self.value(name)?.number()
    }

    /// Returns whether a flag such as `quorum.two_node` is set to a nonzero number.
    pub fn is_on(&self, name: &str) -> bool {
        self.number(name).is_some_and(|number| number > 0)
    }

    /// Looks up the section that contains `entry` in the table of known corosync sections.
    pub fn known_section(&self, entry: &Entry<'c>) -> Option<&'static CorosyncSection> {
        facts::corosync_section(&self.section_of(entry)?.path)
    }

    /// Looks up the key of `entry` in the table of known corosync keys.
    pub fn known_key(&self, entry: &Entry<'c>) -> Option<&'static CorosyncKey> {
        self.known_section(entry)?.key(entry.key)
    }

    /// Iterates over the entries directly in `section`, without those of nested sections.
    fn entries_in(&self, section: SectionId) -> impl DoubleEndedIterator<Item = &Entry<'c>> {
        let own = self
            .sections
            .get(section.0)
            .map(|section| &section.entry_indices)
            .into_iter()
            .flatten();
        own.filter_map(|at| self.entries.get(*at))
    }

    /// Returns the last entry with this key in `sections`, which must be in source order.
    fn last_entry_in(&self, sections: &[SectionId], key: &str) -> Option<&Entry<'c>> {
        let sections = sections.iter().rev();
        let mut entries = sections.flat_map(|section| self.entries_in(*section).rev());
        entries.find(|entry| entry.key == key)
    }
}

impl Section<'_> {
    /// Returns the dotted name of `key` in this section, such as `totem.token`.
    fn dotted_name(&self, key: &str) -> String {
        match self.path.as_str() {
            "" => key.to_owned(),
            path => format!("{path}.{key}"),
        }
    }
}

impl Entry<'_> {
    /// Parses the value as a number, as corosync does.
    pub fn number(&self) -> Option<u64> {
        let any = CorosyncValue::Number {
            least: 0,
            most: u64::MAX,
        };
        any.allows(self.value).then(|| self.value.parse().ok())?
    }

    /// Returns whether the value was masked with `***` before the file was shared, or is a placeholder.
    pub fn is_hidden(&self) -> bool {
        self.value.starts_with("***")
            || placeholder::is_unknown(self.value)
            || placeholder::is_redacted(self.value)
    }
}

#[cfg(test)]
mod tests;
