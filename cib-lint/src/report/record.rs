//! The identity of a finding, and all that the linter knows about it beyond the public [`ReportedFinding`].
//!
//! A record is created with the finding, and stays with the file of the finding after that is accepted.

use std::borrow::Cow;
use std::hash::BuildHasher as _;
use std::sync::atomic::{AtomicU64, Ordering};

use cib_model::input::FileId;
use cib_model::internal::StableSort as _;
use cib_model::secrets::Secrets;
use cib_model::{SourceFile, Span};
use cib_rules::finding::{Affected, Finding};
use cib_rules::internal::{Classification, FencingEffect, ids};
use cib_rules::{Rule, Severity};
use foldhash::fast::FixedState;

use super::core_reason::Concerned;
use super::mistake::Mistake;
use super::objects::with_open_objects;
use super::suggestion::{Proposal, Suggestion};
use super::{Location, ReportedFinding};

/// Identifies a finding. Ids are unique in the process, so they stay valid when reviews are joined. No output has them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct FindingId(u64);

/// Whether a finding is reported, or why not.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum State {
    Open,
    /// An allow accepts the finding.
    Accepted,
    /// A baseline has the finding.
    Known,
    /// The rule is not selected, and ran only for its core check.
    Ignored,
}

/// The worst verdict on a node that a finding is responsible for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NodeHarm {
    Disputed,
    Broken,
}

/// The identity, state, cause and suggestion of one finding.
#[derive(Debug, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
pub(crate) struct Record {
    pub(crate) id: FindingId,
    pub(crate) rule: &'static Rule,
    /// The severity that the rule gave, whatever the settings make of it.
    pub(crate) severity: Severity,
    /// Whether the user has set the severity, so that nothing raises it.
    pub(crate) has_own_severity: bool,
    /// Whether the budget did not suffice to try the fix.
    pub(crate) is_fix_unverified: bool,
    pub(crate) classification: Classification,
    /// Whether all nodes were judged with this finding, and none lacks a working device. The votes can still break one.
    pub(crate) no_node_lacks_device: bool,
    pub(crate) node_harm: Option<NodeHarm>,
    /// Set for a finding about a core check.
    pub(crate) concerned: Option<Box<Concerned>>,
    /// The help of a finding about a core check, or of a cause, which the report lacks once the finding is closed. Secrets are
    /// redacted.
    pub(crate) help: Option<String>,
    /// The line of an open finding.
    pub(crate) line: u32,
    /// Whether the finding applies only in a later period.
    pub(crate) is_later: bool,
    /// Secrets are redacted.
    pub(crate) mistake: Mistake,
    pub(crate) state: State,
    /// The resource whose operation is the subject. An allow may name it instead.
    pub(crate) owner: Option<Box<str>>,
    /// The objects of a finding that stands for several, without those that an allow accepts. Secrets are redacted.
    pub(crate) affected: Vec<Affected>,
    /// For each affected object, by its id: where the finding points and what it says if the others are accepted. The
    /// message is the text of the location.
    pub(crate) object_messages: Vec<(String, Location)>,
    /// Whether the subject owns the affected objects, as a resource owns its parameters, instead of being one of them.
    pub(crate) subject_owns_affected: bool,
    /// The finding whose correction also removes this one. There are no cycles.
    pub(crate) cause: Option<FindingId>,
    /// See [`Finding::plural`](cib_rules::finding::Finding::plural). Secrets are redacted.
    pub(crate) plural: Option<Cow<'static, str>>,
    /// The change that the rule proposes, until a preview has turned it into a suggestion.
    pub(crate) proposal: Option<Box<Proposal>>,
    /// The parts of the help, if it has a command or an effect. Secrets are redacted.
    pub(crate) suggestion: Option<Box<Suggestion>>,
    /// Set if several plays use the file of the finding.
    pub(crate) shared: Option<Box<SharedBy>>,
    key: Key,
}

/// The clusters that have a finding in a file that several plays use.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct SharedBy {
    /// The main file of each.
    pub(crate) clusters: Vec<usize>,
    /// Their names, for people.
    pub(crate) titles: String,
}

impl Record {
    pub(crate) fn new(rule: &'static Rule, severity: Severity) -> Self {
        static NEXT_ID: AtomicU64 = AtomicU64::new(0);
        Self {
            id: FindingId(NEXT_ID.fetch_add(1, Ordering::Relaxed)),
            rule,
            severity,
            has_own_severity: false,
            is_fix_unverified: false,
            classification: Classification::NOT_CORE,
            no_node_lacks_device: false,
            node_harm: None,
            concerned: None,
            help: None,
            line: 0,
            is_later: false,
            mistake: Mistake::default(),
            state: State::Open,
            owner: None,
            affected: Vec::new(),
            object_messages: Vec::new(),
            subject_owns_affected: false,
            cause: None,
            plural: None,
            proposal: None,
            suggestion: None,
            shared: None,
            key: Key(Span::NONE, "", 0),
        }
    }

    /// Takes over the affected objects of a finding, each once. `source` is the file of the finding.
    pub(crate) fn take_affected(
        &mut self,
        finding: &mut Finding,
        source: &SourceFile,
        secrets: &Secrets<'_>,
    ) {
        let subject = &finding.subject;
        self.affected = std::mem::take(&mut finding.affected);
        self.subject_owns_affected = !subject.id.is_empty()
            && !self.affected.is_empty()
            && self
                .affected
                .iter()
                .all(|affected| affected.object != *subject);

        self.affected
            .stable_sort_by(|one, other| one.object.id.cmp(&other.object.id));
        self.affected.dedup_by(|next, kept| {
            let is_same = next.object == kept.object;
            if is_same {
                kept.aliases.append(&mut next.aliases);
            }
            is_same
        });
        for affected in &mut self.affected {
            secrets.hide_in_value(&mut affected.object.id);
            if let Some((span, mut message)) = affected.alone.take().map(|alone| *alone)
                && finding.primary.file == FileId::Cib
            {
                secrets.hide_in_message(&mut message);
                let location = Location::new(span, message, source);
                self.object_messages
                    .push((affected.object.id.clone(), location));
            }
        }
    }

    /// Ties the record to its public finding, which may then change only through [`Records::edit`].
    pub(crate) fn attach_to(&mut self, finding: &ReportedFinding) {
        self.key = Key::of(finding);
        self.line = finding.primary.start.line;
    }

    /// Returns whether the subject is merely the first of several independent objects. Operations belong to one resource.
    pub(crate) fn has_arbitrary_subject(&self, finding: &ReportedFinding) -> bool {
        let subject = &finding.subject;
        self.affected.len() > 1
            && !self.subject_owns_affected
            && !subject.id.is_empty()
            && subject.kind != "op"
    }

    /// Returns the location of one of the objects, with the message about it alone as its text.
    pub(crate) fn location_of(&self, id: &str) -> Option<&Location> {
        let (_, location) = self.object_messages.iter().find(|(own, _)| own == id)?;
        Some(location)
    }

    /// Returns whether the finding counts as an error, whatever its rule says, because it leaves a node broken.
    pub(crate) fn is_raised_to_error(&self) -> bool {
        self.node_harm == Some(NodeHarm::Broken) && !self.has_own_severity
    }

    /// Returns whether the finding has any effect on fencing, so that it should be corrected before fencing is enabled.
    pub(crate) fn breaks_fencing(&self) -> bool {
        self.classification.effect != FencingEffect::None && self.rule.id != ids::FENCING_DISABLED
    }
}

/// Leads from a public finding to its record. A position in the report would not do: callers may edit the report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Key(Span, &'static str, u64);

impl Key {
    fn of(finding: &ReportedFinding) -> Self {
        let content = (&finding.subject.id, &finding.message);
        Self(
            finding.primary.span,
            finding.rule.id,
            FixedState::default().hash_one(content),
        )
    }
}

/// The records of one file, sorted by key.
#[derive(Debug, Clone, Default)]
pub(crate) struct Records(Vec<Record>);

impl Records {
    pub(crate) fn extend(&mut self, records: impl IntoIterator<Item = Record>) {
        self.0.extend(records);
        self.0.stable_sort_by_key(|record| record.key);
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Record> {
        self.0.iter()
    }

    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Record> {
        self.0.iter_mut()
    }

    pub(crate) fn of(&self, finding: &ReportedFinding) -> Option<&Record> {
        self.0.get(self.position(finding)?)
    }

    /// Returns the severity with which a finding counts, apart from its consequences.
    pub(crate) fn severity_of(&self, finding: &ReportedFinding) -> Severity {
        match finding.severity {
            Severity::Warning if self.of(finding).is_some_and(Record::is_raised_to_error) => {
                Severity::Error
            }
            severity => severity,
        }
    }

    pub(crate) fn of_mut(&mut self, finding: &ReportedFinding) -> Option<&mut Record> {
        let index = self.position(finding)?;
        self.0.get_mut(index)
    }

    /// Removes the record of a finding that moves to another file.
    pub(crate) fn take(&mut self, finding: &ReportedFinding) -> Option<Record> {
        Some(self.0.remove(self.position(finding)?))
    }

    /// Adds to the message of a finding which of its objects are still open, as in "(new for `b` and `c`)". If its rule can,
    /// the finding then describes the first of them, and moves there.
    pub(crate) fn name_open_objects(
        &mut self,
        finding: &mut ReportedFinding,
        label: &str,
        ids: &[String],
    ) {
        let own = self
            .of(finding)
            .and_then(|record| record.location_of(ids.first()?))
            .cloned();
        self.edit(finding, |finding| {
            // The message and the location are those of the first object, which may not be open.
            if let Some(mut location) = own {
                finding.message = std::mem::take(&mut location.text);
                finding.primary = location;
                finding.related.clear();
            }
            finding.message = with_open_objects(&finding.message, label, ids);
        });
    }

    /// Changes a finding, and keeps its record.
    pub(crate) fn edit(
        &mut self,
        finding: &mut ReportedFinding,
        change: impl FnOnce(&mut ReportedFinding),
    ) {
        let record = self.take(finding);
        change(finding);
        if let Some(mut record) = record {
            record.attach_to(finding);
            let index = self.0.partition_point(|other| other.key < record.key);
            self.0.insert(index, record);
        }
    }

    /// Records why a finding has left the report.
    pub(crate) fn close(&mut self, finding: &ReportedFinding, state: State) {
        if let Some(record) = self.of_mut(finding) {
            record.state = state;
        }
    }

    /// Returns the index of the record. Of several identical findings, an open one comes first.
    fn position(&self, finding: &ReportedFinding) -> Option<usize> {
        let key = Key::of(finding);
        let first = self.0.partition_point(|record| record.key < key);
        let mut equal = self.0[first..]
            .iter()
            .take_while(|record| record.key == key)
            .peekable();
        equal.peek()?;
        let open = equal.position(|record| record.state == State::Open);
        Some(first + open.unwrap_or_default())
    }
}
