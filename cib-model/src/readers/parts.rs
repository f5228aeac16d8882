//! What `document` hands to the readers of crm and pcs.

use super::calls::{Call, CallText};
use super::draft::SpannedText;
use crate::facts::command_forms::ToolReleases;
use crate::text::Span;

/// What is known about a hand-written crm file or a script besides its commands.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CrmContext {
    /// The nodes of its `corosync.conf`. They count if the file has no `node` line.
    pub nodes: Vec<String>,
    /// Whether the user has declared that the file is the whole configuration.
    pub is_whole: bool,
    /// The lines of a script that run another one, where the user has declared that it does not change the cluster. They are
    /// trimmed.
    pub accepted_lines: Vec<String>,
    /// The releases of pcs and crmsh, if the user has named the release of Pacemaker or the platform.
    pub tools: Option<ToolReleases>,
}

/// What a reader needs to know about the file that its parts come from.
pub(super) struct Outline<'f> {
    pub(super) context: &'f CrmContext,
    /// Whether the file explains commands, so that it can show alternatives and undo its own steps.
    pub(super) is_guide: bool,
    /// Whether the file is a script, playbook, template or marked-up guide, rather than plain text.
    pub(super) is_structured: bool,
    /// The text of each call of crm or pcs, including queries.
    pub(super) call_texts: &'f [CallText],
    /// Returns whether the commands at two spans may never both run.
    pub(super) may_exclude: &'f dyn Fn(Span, Span) -> bool,
}

/// A part of a file that changes or shows the configuration.
#[derive(Debug)]
pub(super) enum Part {
    Call(Call),
    Crm(CrmText),
    /// The lines of `pcs config` or a similar query.
    PcsOutput(Vec<SpannedText>),
}

impl Part {
    /// Returns false for a listing, which no command passes to the cluster.
    pub(super) fn is_change(&self) -> bool {
        match self {
            Self::Call(_) => true,
            Self::Crm(text) => text.trust == Trust::Input,
            Self::PcsOutput(_) => false,
        }
    }

    /// Returns the span of the call, or of the first line.
    pub(super) fn span(&self) -> Span {
        let lines = match self {
            Self::Call(call) => return call.span,
            Self::Crm(text) => &text.lines,
            Self::PcsOutput(lines) => lines,
        };
        lines.first().map_or(Span::NONE, SpannedText::span)
    }
}

/// Consecutive lines with crm commands or the output of `crm configure show`.
#[derive(Debug)]
pub(super) struct CrmText {
    pub(super) lines: Vec<SpannedText>,
    pub(super) trust: Trust,
    /// Whether a terminal may have wrapped the lines.
    pub(super) may_be_wrapped: bool,
    /// Whether a backslash at the end shows that text was lost. Templates and guides often have one too many.
    pub(super) may_be_truncated: bool,
    /// Whether crm runs each line as a command. It adds no defaults to the lines that it loads.
    pub(super) is_typed: bool,
}

/// How certain it is that the lines of a [`CrmText`] are meant for crm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Trust {
    /// A script passes them to crm.
    Input,
    /// The first line is a command.
    File,
    /// Some lines are commands, and others are not.
    Mixed,
    /// Most lines are prose.
    Prose,
}
