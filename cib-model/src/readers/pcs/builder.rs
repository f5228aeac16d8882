//! Collects the elements, gaps and errors that the pcs readers produce.

use super::config::nodes::Nodes;
use super::lex::outline::Entry;
use super::pairs;
use crate::cib::gap::Gap;
use crate::readers::corosync_setup::CorosyncSetup;
use crate::readers::draft::{Draft, DraftKind, Element, SpannedText};
use crate::readers::store::Store;
use crate::readers::store::nvsets::{Pair, update_nvset};
use crate::text::hash::HashSet;
use crate::text::{Span, SyntaxError};

/// Builds a [`Draft`] from pcs output or commands.
#[derive(Debug)]
pub(super) struct DraftBuilder {
    start: Span,
    pub(super) nodes: Nodes,
    /// The ids of the resources seen so far. pcs can show a resource more than once.
    resources: HashSet<String>,
    pub(super) store: Store,
    gaps: Vec<Gap>,
    /// Whether pcs has printed the text, rather than being called with it.
    is_output: bool,
    /// Whether the text is a whole output on its own, and so probably as pcs has printed it.
    pub(super) is_unedited: bool,
    /// The spans of the first lines of the resources of which the text omits a part, in order.
    pub(super) shortened: Vec<Span>,
    pub(super) unread: Vec<SyntaxError>,
    pub(super) ignored: Vec<SyntaxError>,
    /// The spans of the commands that were read or rejected, in order.
    pub(super) commands: Vec<Span>,
    /// The spans of the output lines that were read or rejected.
    pub(super) output: Vec<Span>,
    pub(super) unknown_ids: Vec<SpannedText>,
    /// The nodes and quorum settings of corosync, as far as the output shows them.
    pub(super) corosync: CorosyncSetup,
    pub(super) kind: DraftKind,
}

impl Default for DraftBuilder {
    fn default() -> Self {
        Self {
            start: Span::new(0, 0),
            nodes: Nodes::default(),
            resources: HashSet::default(),
            store: Store::default(),
            gaps: vec![Gap::Ids, Gap::Schema],
            is_output: false,
            is_unedited: false,
            shortened: Vec::new(),
            unread: Vec::new(),
            ignored: Vec::new(),
            commands: Vec::new(),
            output: Vec::new(),
            unknown_ids: Vec::new(),
            corosync: CorosyncSetup::default(),
            kind: DraftKind::Possible,
        }
    }
}

impl DraftBuilder {
    /// Creates the builder for the output of pcs.
    pub(super) fn new(start: Span) -> Self {
        Self {
            start,
            is_output: true,
            ..Self::default()
        }
    }

    /// Records a resource id, and returns whether it is new. pcs shows a fence device both in its group and in the
    /// device list.
    pub(super) fn register_resource(&mut self, resource: &str) -> bool {
        self.resources.insert(resource.to_owned())
    }

    /// Records that the text may omit this part of the configuration.
    pub(super) fn add_gap(&mut self, gap: Gap) {
        if !self.has_gap(gap) {
            self.gaps.push(gap);
        }
    }

    pub(super) fn has_gap(&self, gap: Gap) -> bool {
        self.gaps.contains(&gap)
    }

    pub(super) fn report_unreadable(&mut self, line: &SpannedText, expected: &str) {
        let message = if self.is_output {
            "cannot read this text of `pcs`: what it defines is not checked"
        } else {
            "pcs rejects this argument"
        };
        self.unread.push(SyntaxError::new(
            line.span(),
            message,
            format!("correct the line: write {expected} here"),
        ));
    }

    /// Reports an entry, including its nested lines, as unreadable.
    pub(super) fn report_unreadable_entry(&mut self, entry: &Entry, expected: &str) {
        self.report_unreadable(&entry.text, expected);
    }

    /// Records that an entry and the lines below it were read.
    pub(super) fn note_read(&mut self, entry: &Entry) {
        let lines = entry.walk().into_iter();
        self.output.extend(lines.map(|line| line.text.span()));
    }

    /// Applies `NAME=VALUE` words to an nvset of an existing resource.
    pub(super) fn update_nvset(
        &mut self,
        id: &SpannedText,
        tag: &'static str,
        span: &SpannedText,
        words: &[SpannedText],
    ) {
        let pairs = self.parse_pairs(words);
        if let Some(resource) = self.store.resource(id.text()) {
            update_nvset(resource, tag, span.span(), &pairs);
        }
    }

    /// Parses `NAME=VALUE` words, and reports all other words as errors.
    pub(super) fn parse_pairs(&mut self, words: &[SpannedText]) -> Vec<Pair> {
        let mut pairs = Vec::new();
        for word in words {
            match word.split_once('=') {
                Some((name, value)) => pairs.push((name, value)),
                None => self.report_unreadable(word, "`NAME=VALUE`"),
            }
        }
        pairs
    }

    /// Sets `NAME=VALUE` words as attributes of `element`.
    pub(super) fn set_attributes(&mut self, element: &mut Element, words: &[SpannedText]) {
        for (name, value) in self.parse_pairs(words) {
            let name = (name.text(), name.span());
            pairs::set_attribute(element, name, &value, self);
        }
    }

    /// Keeps only the last element with each id, because a guide can show a section several times.
    pub(super) fn remove_repeated(&mut self) {
        for mut section in std::mem::take(&mut self.store).into_sections() {
            let mut known = HashSet::default();
            let mut all = section.extract_if(|_| true);
            all.reverse();
            all.retain(|element| {
                element.effective_id().is_empty() || known.insert(element.effective_id().to_owned())
            });
            self.store.section(section.tag(), section.span());
            for element in all.into_iter().rev() {
                self.store.add_to_section(section.tag(), element);
            }
        }
    }

    pub(super) fn finish(mut self) -> Draft {
        if self.is_output {
            self.add_gap(Gap::NodeAttributes);
            if !self.nodes.has_capacities() {
                self.add_gap(Gap::NodeCapacities);
            }
        }

        for node in std::mem::take(&mut self.nodes).finish() {
            self.store.add_to_section("nodes", node);
        }

        Draft {
            ignored: self.ignored,
            commands: self.commands,
            output: self.output,
            configuration: self.store.into_configuration(self.start),
            gaps: self.gaps,
            unread: self.unread,
            damage: None,
            has_guessed_lines: false,
            unknown_ids: self.unknown_ids,
            mistakes: Vec::new(),
            corosync: self.corosync.sets_quorum().then_some(self.corosync),
            kind: self.kind,
            omitted_changes: Vec::new(),
        }
    }
}
