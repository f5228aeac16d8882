//! What has been read so far.

use std::collections::HashSet;

use super::config::nodes::Nodes;
use super::config::operations;
use super::lex::outline::Entry;
use crate::cib::gap::Gap;
use crate::input::draft::{Draft, Element, Phrase};
use crate::text::{Span, SyntaxError};

/// The configuration while it is put together.
#[derive(Debug)]
pub(super) struct Sheet {
    start: Span,
    pub(super) nodes: Nodes,
    /// The agents whose operations several resources may share.
    shared: HashSet<String>,
    /// The ids of the resources, each of which pcs may show several times.
    resources: HashSet<String>,
    sections: Vec<Element>,
    gaps: Vec<Gap>,
    pub(super) unread: Vec<SyntaxError>,
    pub(super) ignored: Vec<SyntaxError>,
    /// The commands that were read or rejected, in order.
    pub(super) commands: Vec<Span>,
    /// The lines of output that were read or rejected.
    pub(super) output: Vec<Span>,
}

impl Sheet {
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

    /// Puts an element into a section.
    pub(super) fn put(&mut self, section: &'static str, element: Element) {
        let place = element.place();
        self.section(section, place).push(element);
    }

    /// The section of that name, which the text speaks of at `place`: it is known, even if nothing is in it.
    pub(super) fn section(&mut self, name: &'static str, place: Span) -> &mut Element {
        let known = self
            .sections
            .iter()
            .position(|section| section.tag() == name);
        let at = known.unwrap_or_else(|| {
            self.sections.push(Element::new(name, place));
            self.sections.len() - 1
        });
        &mut self.sections[at]
    }

    /// The section of that name, if there is something about it.
    pub(super) fn known(&mut self, name: &str) -> Option<&mut Element> {
        let mut sections = self.sections.iter_mut();
        sections.find(|section| section.tag() == name)
    }

    /// Whether a resource that shows no operations may have those of another.
    pub(super) fn shares(&self, resource: &Entry) -> bool {
        operations::agent_of(resource).is_some_and(|agent| self.shared.contains(&agent))
    }

    /// Whether a resource of that id is new. Fence devices in a group are shown there and among the fence devices.
    pub(super) fn is_new(&mut self, resource: &str) -> bool {
        self.resources.insert(resource.to_owned())
    }

    /// The text leaves this open.
    pub(super) fn lacks(&mut self, gap: Gap) {
        if !self.has(gap) {
            self.gaps.push(gap);
        }
    }

    pub(super) fn has(&self, gap: Gap) -> bool {
        self.gaps.contains(&gap)
    }

    pub(super) fn cannot_read(&mut self, line: &Phrase, expected: &str) {
        self.unread.push(SyntaxError {
            message: "cannot read this text of `pcs`: what it defines is not checked".to_owned(),
            help: format!("correct the line: cib-lint expects {expected} here"),
            span: line.place(),
        });
    }

    /// The same for an entry, with all that is below it.
    pub(super) fn cannot_read_entry(&mut self, entry: &Entry, expected: &str) {
        self.cannot_read(&entry.text, expected);
    }

    /// Records that an entry and the lines below it were read.
    pub(super) fn note_read(&mut self, entry: &Entry) {
        let lines = entry.walk().into_iter();
        self.output.extend(lines.map(|line| line.text.place()));
    }

    /// Returns whether a command overlaps a line.
    pub(super) fn has_command_in(&self, line: Span) -> bool {
        let next = self.commands.partition_point(|it| it.end() <= line.start());
        self.commands
            .get(next)
            .is_some_and(|it| it.start() < line.end())
    }

    /// Takes over the commands and flaws of another sheet, and returns its sections.
    pub(super) fn absorb(&mut self, other: Self) -> Vec<Element> {
        self.unread.extend(other.unread);
        self.ignored.extend(other.ignored);
        self.commands.extend(other.commands);
        other.sections
    }

    pub(super) fn finish(mut self) -> Draft {
        for node in std::mem::take(&mut self.nodes).finish() {
            self.put("nodes", node);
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
