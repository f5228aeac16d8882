//! Finds the calls of `crm` and `pcs` that the readers can follow in a script, playbook or guide.
//!
//! This is not a shell parser. It follows lists (`cd x && pcs ...`), conditions, loops, a few wrappers (`sudo`, `ssh`), prompts and
//! quoted commands. [`super::skipped`] reports calls in any other form.

mod effect;
mod lines;
mod prose;
mod scanner;

use std::ops::Range;

pub(crate) use effect::{Effect, configure_end, operands};
pub(crate) use prose::is_sentence;

/// A program that configures a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Program {
    Crm,
    Pcs,
}

impl Program {
    /// Parses a program name, with or without a path: `pcs`, `/usr/sbin/crm`.
    pub(crate) fn from_name(word: &str) -> Option<Self> {
        match word.rsplit('/').next() {
            Some("crm") => Some(Self::Crm),
            Some("pcs") => Some(Self::Pcs),
            _ => None,
        }
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Crm => "crm",
            Self::Pcs => "pcs",
        }
    }
}

/// The kind of text that precedes a crm or pcs call on its line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Prefix {
    /// Nothing, or only a YAML key such as `command:`.
    Bare,
    /// A shell prompt.
    Prompt,
    /// A `#` that is probably a root prompt, but could start a comment.
    Hash,
    /// Other commands or wrappers.
    Other,
}

/// An invocation of `crm` or `pcs`. Offsets are byte offsets in the scanned text.
#[derive(Debug, Clone)]
pub(crate) struct Call {
    pub(crate) program: Program,
    /// The start of the program's name.
    pub(crate) start: usize,
    /// The arguments, without a trailing redirection or comment. They can span several lines.
    pub(crate) arguments: Range<usize>,
    /// Whether the whole call is in quotes, as in `ssh node1 'pcs ...'`.
    pub(crate) is_quoted: bool,
    pub(crate) prefix: Prefix,
}

impl Call {
    /// Returns what the call does to the configuration.
    pub(crate) fn effect(&self, text: &str) -> Effect {
        Effect::classify(self.program, &text[self.arguments.clone()])
    }
}

/// The crm and pcs calls and the comments of a text, in source order.
#[derive(Debug, Default)]
pub(crate) struct Calls {
    pub(crate) all: Vec<Call>,
    pub(crate) comments: Vec<Range<usize>>,
}

impl Calls {
    pub(crate) fn find(text: &str) -> Self {
        let mut calls = Self::default();
        for block in lines::markdown_blocks(text) {
            let mut found = scanner::scan(text, block.clone(), false);
            // Guides show the root prompt as `#`. In a block that has calls without a prompt, `#` starts a comment
            // instead.
            let is_bare = |call: &Call| {
                call.prefix == Prefix::Bare && !matches!(call.effect(text), Effect::Unknown { .. })
            };
            if !is_script(text) && !found.comments.is_empty() && !found.all.iter().any(is_bare) {
                found = scanner::scan(text, block, true);
            }
            calls.all.append(&mut found.all);
            calls.comments.append(&mut found.comments);
        }
        calls
    }
}

/// Returns whether a text starts with `#!`.
pub(crate) fn is_script(text: &str) -> bool {
    text.starts_with("#!")
}

#[cfg(test)]
mod tests;
