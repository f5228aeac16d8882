//! Splits a file into the parts that the crm, pcs and corosync readers understand.
//!
//! This takes two steps. The parser of the outer [`Format`] returns [`Block`]s, such as the code blocks of a guide or
//! the commands of a playbook. Then [`blocks`] detects the languages in each block. All text keeps its spans in the
//! original file.

mod blocks;
mod branches;
mod conditions;
mod continuation;
mod copies;
mod corosync;
mod examples;
pub(crate) mod format;
mod html;
mod invocation;
mod languages;
mod literal;
mod markdown;
mod modules;
pub(crate) mod play;
mod playbook;
mod readable;
mod runbook;
mod session;
mod stale_pushes;
mod task_conditions;
mod template;

pub(super) use branches::Branches;
use conditions::Condition;
pub(super) use format::Format;
pub(super) use invocation::Invocation;
pub(super) use readable::contents;
pub(super) use runbook::Runbook;

use super::calls::{Call, CallText, Program};
use super::corosync_setup::is_setup;
use super::draft::{Repairs, SpannedText};
pub(super) use super::parts::Part;
use super::skipped::{Reason, SkippedCall, find_mentions};
use crate::text::hash::{HashMap, HashSet};
use crate::text::{SourceFile, Span, SyntaxError};
use crate::xml::root::{self, Root};

/// A piece of a file that has one origin, such as a code block or a here-document.
#[derive(Debug)]
struct Block {
    text: SpannedText,
    kind: BlockKind,
    /// Whether the block is an example, or a task that runs only under a condition.
    is_conditional: bool,
    /// The conditions of a task.
    conditions: Vec<Condition>,
}

impl Block {
    fn new(text: SpannedText, kind: BlockKind) -> Self {
        Self {
            text,
            kind,
            is_conditional: kind == BlockKind::Code,
            conditions: Vec::new(),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum BlockKind {
    /// A shell script.
    Script,
    /// A whole file without markup: tool output, a terminal session, or a mail.
    Plain,
    /// A code block of a guide, in which `#` can be a prompt.
    Code,
    /// The content of a file that a script or playbook writes.
    Data,
    /// Text for human readers. Only lines that cannot be anything but a command are read.
    Prose,
}

/// A call that can change `corosync.conf`.
#[derive(Debug)]
pub(super) struct CorosyncCall {
    pub(super) call: Call,
    conditions: Vec<Condition>,
}

/// What the readers need to know about the playbook or role that a text joins.
#[derive(Debug)]
pub(super) struct PlayOutline {
    /// The spans of the definitions of variables that a report can show.
    pub(super) definitions: Vec<Span>,
    /// The hosts that get a `corosync.conf`. Empty if there is no inventory.
    pub(super) corosync_hosts: Option<Vec<SpannedText>>,
    /// Whether no other file can add commands.
    pub(super) is_followed: bool,
}

/// The contents of a file. A template has one for each combination of its branches.
#[derive(Debug, Default)]
pub(super) struct Contents {
    pub(super) context: super::parts::CrmContext,
    /// The parts, in the order in which they take effect.
    pub(super) parts: Vec<Part>,
    /// The conditions of each part.
    conditions: Vec<Vec<Condition>>,
    /// For each copy of the CIB: the indexes of the parts that have changed it since its last push.
    unpushed: HashMap<String, Vec<usize>>,
    /// The copies that a command other than a push may have loaded since their last change.
    used_copies: HashSet<String>,
    /// For each copy that pcs has saved or pushed: the number of parts at that time.
    saved_copies: HashMap<String, usize>,
    stale_pushes: Vec<stale_pushes::StalePush>,
    /// The copy that `export CIB_file=...` has selected.
    exported_copy: Option<String>,
    /// The spans of a guide's optional sections and commented-out blocks.
    examples: Vec<Span>,
    /// The calls that can change `corosync.conf`, in the order in which they run.
    pub(super) corosync_calls: Vec<CorosyncCall>,
    /// The lines of each `corosync.conf`.
    pub(super) corosync: Vec<Vec<Span>>,
    /// The fragments of CIB XML.
    pub(super) xml: Vec<SpannedText>,
    /// The code blocks with variables of the Ansible role `ha_cluster`.
    pub(super) role_variables: Vec<SpannedText>,
    pub(super) skipped: Vec<SkippedCall>,
    /// The text of each call of crm or pcs, including queries.
    pub(super) call_texts: Vec<CallText>,
    /// The index and the conditions of each of them that has to succeed, unlike those in `pcs ... || pcs ...`.
    required_calls: Vec<(usize, Vec<Condition>)>,
    /// The spans of the calls that act on the running cluster, and leave nothing to check.
    pub(super) operations: Vec<Span>,
    /// Every program that a script runs, in order. `None` if only the calls of crm and pcs are wanted.
    invocations: Option<Vec<Invocation>>,
    /// Shell and YAML syntax errors, and exceeded limits.
    pub(super) errors: Vec<SyntaxError>,
    pub(super) repairs: Repairs,
    /// The spans of the code blocks and here-documents.
    pub(super) blocks: Vec<Span>,
    pub(super) branches: Branches,
    /// Whether the file explains commands, so that it can show alternatives and undo its own steps.
    pub(super) is_guide: bool,
    /// Whether the file is a script, playbook, template or marked-up guide, rather than plain text.
    pub(super) is_structured: bool,
    /// Whether the file calls crm or pcs, even if only for a query.
    pub(super) has_calls: bool,
    pub(super) play: Option<PlayOutline>,
}

impl Contents {
    /// Returns the calls that change the configuration.
    pub(super) fn calls(&self) -> impl Iterator<Item = &Call> {
        self.parts.iter().filter_map(|part| match part {
            Part::Call(call) => Some(call),
            _ => None,
        })
    }

    /// Returns the calls of `pcs cluster setup`.
    pub(super) fn setups(&self) -> impl Iterator<Item = &Call> {
        let calls = self.corosync_calls.iter().map(|call| &call.call);
        calls.filter(|call| is_setup(call))
    }

    /// Returns whether the text has what a call loads: guides print the file, and scripts build it with `pcs -f`.
    pub(super) fn shows_file(&self, skipped: &SkippedCall) -> bool {
        match skipped.program {
            Program::Crm => self.parts.iter().any(|part| matches!(part, Part::Crm(_))),
            Program::Pcs => self
                .calls()
                .any(|call| call.arguments.iter().any(|word| word.text() == "-f")),
        }
    }

    /// Returns the skipped calls whose changes are not known from other parts of the text.
    pub(super) fn unread_calls(&self) -> impl Iterator<Item = &SkippedCall> {
        let skipped = self.skipped.iter();
        skipped.filter(|call| call.reason != Reason::File || !self.shows_file(call))
    }

    /// Returns whether any command can change the configuration.
    pub(super) fn has_changes(&self) -> bool {
        self.has_configuration() || !self.skipped.is_empty()
    }

    /// Returns whether the file has crm or pcs commands or output. A call without operands is not enough.
    pub(super) fn has_configuration(&self) -> bool {
        self.parts.iter().any(|part| match part {
            Part::Call(call) => !call.is_in_prose || call.arguments.len() > 2,
            _ => true,
        })
    }
}

/// Splits a file. Returns several results for a template with branches, and at least one.
pub(super) fn split(source: &SourceFile, format: Format) -> Vec<Contents> {
    let text = source.text().trim_start_matches('\u{feff}');
    let text = SpannedText::verbatim(text, source.text().len() - text.len());
    let Some(template) = template::Template::parse(&text) else {
        return vec![split_text(&text, format, false)];
    };

    let variants = template.variants();
    let mut all: Vec<_> = variants.map(|it| split_text(&it, format, true)).collect();
    for contents in &mut all {
        // A branch can decide a part of any call.
        contents.required_calls.clear();
        // In a branch, `exit` is a guard.
        contents.skipped.retain(|call| {
            call.reason != Reason::EarlyExit
                || template.conditions_at(call.command.start()).is_empty()
        });
        for (part, conditions) in contents.parts.iter().zip(&mut contents.conditions) {
            if !matches!(part, Part::PcsOutput(_)) {
                conditions.extend_from_slice(template.conditions_at(part.span().start()));
            }
        }
    }

    if let Some(first) = all.first_mut() {
        first.errors.extend(template.limit_error());
        for code in template.statements() {
            first
                .skipped
                .extend(find_mentions(&code, Vec::new(), false));
        }
    }
    all
}

/// Returns every program that a shell script runs, and the errors for parts that cannot be read.
pub(super) fn invocations(script: &SpannedText) -> (Vec<Invocation>, Vec<SyntaxError>) {
    let mut contents = Contents {
        invocations: Some(Vec::new()),
        ..Contents::default()
    };
    blocks::read(
        &Block::new(script.clone(), BlockKind::Script),
        false,
        &mut contents,
    );
    contents.errors.extend(contents.repairs.alteration_error());
    (contents.invocations.unwrap_or_default(), contents.errors)
}

fn split_text(text: &SpannedText, format: Format, is_template: bool) -> Contents {
    let mut contents = Contents {
        is_guide: format.is_guide(),
        is_structured: is_template || format != Format::Plain,
        ..Contents::default()
    };
    let whole = |kind| vec![Block::new(text.clone(), kind)];
    let blocks = match format {
        Format::Plain if is_template => whole(BlockKind::Data),
        Format::Plain => whole(BlockKind::Plain),
        Format::Script => whole(BlockKind::Script),
        Format::Markdown => markdown::blocks(text),
        Format::ReStructuredText => literal::restructured_text_blocks(text),
        Format::AsciiDoc => literal::asciidoc_blocks(text),
        Format::Html => html::blocks(text),
        Format::Yaml => playbook::blocks(text, &mut contents.errors, &mut contents.skipped)
            .unwrap_or_else(|| whole(BlockKind::Data)),
    };
    let is_optional = is_template || !matches!(format, Format::Plain | Format::Script);
    if format.is_guide() {
        contents.examples = examples::find(&blocks, format);
    }

    for block in blocks {
        if block.kind == BlockKind::Code
            && block.text.text().contains("ha_cluster_")
            && !is_synopsis(block.text.text())
        {
            contents.role_variables.push(block.text.clone());
        }
        // A guide can show a playbook. If that is only an excerpt, its syntax errors are not mistakes.
        let is_playbook = block.kind == BlockKind::Code && format::is_playbook(block.text.text());

        let tasks = is_playbook
            .then(|| playbook::blocks(&block.text, &mut Vec::new(), &mut contents.skipped));
        for block in tasks.flatten().unwrap_or_else(|| vec![block]) {
            blocks::read(&block, is_optional, &mut contents);
        }
    }

    // In a template, the root element is enough. `languages` asks for more, because a guide can show any XML.
    if is_template
        && format == Format::Plain
        && contents.xml.is_empty()
        && !contents.has_configuration()
        && is_cib_xml(text.text())
    {
        contents.xml.push(text.trimmed());
    }

    contents.keep_first_steps();
    contents
}

/// Returns whether a text is a CIB, one of its sections, or an element of a section.
fn is_cib_xml(text: &str) -> bool {
    let is_cib_tag = |tag| Root::of_tag(tag) != Root::Unknown || root::is_part(tag, text);
    root::root_tag(text).is_some_and(is_cib_tag) && root::has_cib_marks(text)
}

/// Splits a text into these ranges of code, and the prose between them.
fn with_prose(text: &SpannedText, code: Vec<(std::ops::Range<usize>, SpannedText)>) -> Vec<Block> {
    let prose = |range| Block::new(text.slice(range), BlockKind::Prose);
    let mut blocks = Vec::new();
    let mut at = 0;
    for (range, text) in code {
        blocks.push(prose(at..range.start.max(at)));
        blocks.push(Block::new(text, BlockKind::Code));
        at = range.end.max(at);
    }
    blocks.push(prose(at..text.text().len()));
    blocks
}

/// Returns whether YAML describes a syntax, with stand-ins such as `your-node` or `option-value`.
fn is_synopsis(text: &str) -> bool {
    text.lines()
        .filter_map(|line| line.trim_end().split_once(": "))
        .any(|(_, value)| {
            value.starts_with("your-")
                || value
                    .rsplit_once(['-', '_'])
                    .is_some_and(|(_, last)| last == "value" || value.starts_with("resource-id"))
        })
}
