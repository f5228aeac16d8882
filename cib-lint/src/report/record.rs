//! The identity of a finding, and all that the linter knows about it beyond the public [`ReportedFinding`].
//!
//! A record is created with the finding, and stays with the file of the finding after that is accepted.

use std::borrow::Cow;
use std::hash::BuildHasher as _;
use std::sync::atomic::{AtomicU64, Ordering};

use cib_model::Span;
use cib_rules::internal::{CoreCheck, FencingEffect, Impact, Meaning, ids};
use cib_rules::{Category, Rule, Severity};
use foldhash::fast::FixedState;

use super::ReportedFinding;
use super::suggestion::{Proposal, Suggestion};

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

/// The identity, state, cause and suggestion of one finding.
#[derive(Debug, Clone)]
pub(crate) struct Record {
    pub(crate) id: FindingId,
    pub(crate) rule: &'static Rule,
    /// The severity that the rule gave, whatever the settings make of it.
    pub(crate) severity: Severity,
    pub(crate) meaning: Meaning,
    /// Whether all nodes were judged with this finding, and none lacks a working device.
    pub(crate) breaks_no_node: bool,
    /// Whether the finding applies only in a later period.
    pub(crate) is_later: bool,
    pub(crate) state: State,
    /// The resource whose operation is the subject. An allow may name it instead.
    pub(crate) owner: Option<Box<str>>,
    /// The finding whose correction also removes this one. There are no cycles.
    pub(crate) cause: Option<FindingId>,
    /// See [`Finding::plural`](cib_rules::finding::Finding::plural). Secrets are redacted.
    pub(crate) plural: Option<Cow<'static, str>>,
    /// The change that the rule proposes, until a preview has turned it into a suggestion.
    pub(crate) proposal: Option<Box<Proposal>>,
    /// The parts of the help, if it has a command or an effect. Secrets are redacted.
    pub(crate) suggestion: Option<Box<Suggestion>>,
    key: Key,
}

impl Record {
    pub(crate) fn new(rule: &'static Rule, severity: Severity) -> Self {
        static NEXT_ID: AtomicU64 = AtomicU64::new(0);
        Self {
            id: FindingId(NEXT_ID.fetch_add(1, Ordering::Relaxed)),
            rule,
            severity,
            meaning: Meaning::NOT_CORE,
            breaks_no_node: false,
            is_later: false,
            state: State::Open,
            owner: None,
            cause: None,
            plural: None,
            proposal: None,
            suggestion: None,
            key: Key(Span::NONE, 0),
        }
    }

    /// Ties the record to its public finding, which must not move afterwards.
    pub(crate) fn attach_to(&mut self, finding: &ReportedFinding) {
        self.key = Key::of(finding);
    }

    /// Returns what the finding does to a core check. `None` if it does not concern that check.
    pub(crate) fn impact_on(&self, check: CoreCheck) -> Option<Impact> {
        self.meaning
            .concerns(check)
            .then(|| impact_on(check, self.rule, self.meaning, self.breaks_no_node))
    }

    pub(crate) fn breaks_fencing(&self) -> bool {
        // Enabling fencing is the correction of this one.
        self.meaning.effect != FencingEffect::None && self.rule.id != ids::FENCING_DISABLED
    }
}

/// Returns what a finding does to a core check that it concerns. `cib-lint fencing` fails for the same findings.
pub(crate) fn impact_on(
    check: CoreCheck,
    rule: &Rule,
    meaning: Meaning,
    breaks_no_node: bool,
) -> Impact {
    // The verdicts on the nodes know whether a second device makes up for a broken one.
    let is_in_verdicts =
        check == CoreCheck::Fencing && meaning.effect.disputes_fencing() && breaks_no_node;
    // A false success in any level has broken its node. So here, no node uses that device.
    let endangers_data = meaning.impact == Impact::Fails
        && rule.category == Category::Safety
        && meaning.effect != FencingEffect::FalseSuccess;
    if is_in_verdicts && !endangers_data {
        return Impact::Warns;
    }
    meaning.impact
}

/// Leads from a public finding to its record. A position in the report would not do: callers may edit the report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Key(Span, u64);

impl Key {
    fn of(finding: &ReportedFinding) -> Self {
        let content = (finding.rule.id, &finding.subject.id, &finding.message);
        Self(
            finding.primary.span,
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
        self.0.sort_by_key(|record| record.key);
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

    pub(crate) fn of_mut(&mut self, finding: &ReportedFinding) -> Option<&mut Record> {
        let index = self.position(finding)?;
        self.0.get_mut(index)
    }

    /// Removes the record of a finding that moves to another file.
    #[cfg(feature = "cli")]
    pub(crate) fn take(&mut self, finding: &ReportedFinding) -> Option<Record> {
        Some(self.0.remove(self.position(finding)?))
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
