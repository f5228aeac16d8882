//! Finds the calls of `crm` and `pcs` that the readers can follow in a script, playbook or guide.
//!
//! This is not a shell parser. It follows lists (`cd x && pcs ...`), conditions, loops, a few wrappers (`sudo`, `ssh`), prompts and
//! quoted commands. [`super::skipped`] reports calls in any other form.

mod effect;
mod lines;
mod prose;
mod scanner;

use std::ops::Range;

pub(crate) use effect::{Effect, crm_level, operands};
pub(crate) use prose::is_sentence;

/// A program that configures a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Program {
    Crm,
    Pcs,
}

impl Program {
    /// Returns the program that a word runs, with or without a path.
    pub(crate) fn named(word: &str) -> Option<Self> {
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

/// The text before a call on its line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Prefix {
    /// Nothing, or only a YAML key such as `command:`.
    Bare,
    /// A shell prompt.
    Prompt,
    /// A `#` that is probably the prompt of root, but could start a comment.
    Hash,
    /// Other commands or wrappers.
    Other,
}

/// One call. Offsets are bytes of the scanned text.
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
        Effect::of(self.program, &text[self.arguments.clone()])
    }
}

/// The calls and the comments of a text, in order.
#[derive(Debug, Default)]
pub(crate) struct Calls {
    pub(crate) all: Vec<Call>,
    pub(crate) comments: Vec<Range<usize>>,
}

impl Calls {
    pub(crate) fn find(text: &str) -> Self {
        let mut calls = Self::default();
        for block in lines::blocks(text) {
            let mut found = scanner::scan(text, block.clone(), false);
            // Guides show the prompt of root as `#`. Next to calls without a prompt, it starts a comment.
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
