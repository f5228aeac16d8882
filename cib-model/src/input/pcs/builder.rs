//! Collects the elements, gaps and errors that the pcs readers produce.

use std::collections::HashSet;

use super::config::nodes::Nodes;
use super::config::operations;
use super::lex::outline::Entry;
use crate::cib::gap::Gap;
use crate::input::draft::{Draft, Element, SpannedText};
use crate::text::{Span, SyntaxError};

/// Builds a [`Draft`] from pcs output or commands.
#[derive(Debug)]
pub(super) struct DraftBuilder {
    start: Span,
    pub(super) nodes: Nodes,
    /// The agents whose operations may be shared between resources through `id-ref`.
    shared: HashSet<String>,
    /// The ids of the resources seen so far. pcs can show a resource more than once.
    resources: HashSet<String>,
    sections: Vec<Element>,
    gaps: Vec<Gap>,
    pub(super) unread: Vec<SyntaxError>,
    pub(super) ignored: Vec<SyntaxError>,
    /// The spans of the commands that were read or rejected, in order.
    pub(super) commands: Vec<Span>,
    /// The spans of the output lines that were read or rejected.
    pub(super) output: Vec<Span>,
}

impl DraftBuilder {
    pub(super) fn new(start: Span, shared: HashSet<String>) -> Self {
        Self {
            start,
            nodes: Nodes::default(),
            shared,
            resources: HashSet::new(),
            sections: Vec::new(),
            gaps: vec![Gap::Ids, Gap::Schema],
            unread: Vec::new(),
            ignored: Vec::new(),
            commands: Vec::new(),
            output: Vec::new(),
        }
    }

    /// Appends an element to a section, and creates the section if needed.
    pub(super) fn add_to_section(&mut self, section: &'static str, element: Element) {
        let span = element.span();
        self.section(section, span).push(element);
    }

    /// Returns a section, and creates it at `span` if needed. The section then counts as known, even if it stays empty.
    pub(super) fn section(&mut self, name: &'static str, span: Span) -> &mut Element {
        let known = self
            .sections
            .iter()
            .position(|section| section.tag() == name);
        let at = known.unwrap_or_else(|| {
            self.sections.push(Element::new(name, span));
            self.sections.len() - 1
        });
        &mut self.sections[at]
    }

    /// Returns a section if it already exists.
    pub(super) fn existing_section(&mut self, name: &str) -> Option<&mut Element> {
        let mut sections = self.sections.iter_mut();
        sections.find(|section| section.tag() == name)
    }

    /// Returns whether a resource that is shown without operations may refer to those of another resource.
    pub(super) fn may_share_operations(&self, resource: &Entry) -> bool {
        operations::agent_key(resource).is_some_and(|agent| self.shared.contains(&agent))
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
        self.unread.push(SyntaxError {
            message: "cannot read this text of `pcs`: what it defines is not checked".to_owned(),
            help: format!("correct the line: cib-lint expects {expected} here"),
            span: line.span(),
        });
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

    /// Keeps only the last element with each id, because a guide can show a section several times.
    pub(super) fn remove_repeated(&mut self) {
        for section in &mut self.sections {
            let mut known = HashSet::new();
            let mut all = section.extract_if(|_| true);
            all.reverse();
            all.retain(|it| {
                it.effective_id().is_empty() || known.insert(it.effective_id().to_owned())
            });
            all.into_iter().rev().for_each(|it| section.push(it));
        }
    }

    /// Takes over the command spans and errors of another builder, and returns its sections.
    pub(super) fn absorb(&mut self, other: Self) -> Vec<Element> {
        self.unread.extend(other.unread);
        self.ignored.extend(other.ignored);
        self.commands.extend(other.commands);
        self.nodes.changed.extend(other.nodes.changed);
        other.sections
    }

    pub(super) fn finish(mut self) -> Draft {
        if self.nodes.are_partial() {
            self.add_gap(Gap::Nodes);
        }
        for node in std::mem::take(&mut self.nodes).finish() {
            self.add_to_section("nodes", node);
        }
        let mut configuration = Element::new("configuration", self.start);
        for section in self.sections {
            configuration.push(section);
        }
        Draft {
            ignored: self.ignored,
            commands: self.commands,
            output: self.output,
            configuration,
            gaps: self.gaps,
            unread: self.unread,
            damage: None,
        }
    }
}
