//! A program that a script runs, with where it runs and how certain that is.

use crate::input::calls::{Effect, Program, Wrappers, tools};
use crate::input::draft::SpannedText;
use crate::input::shell::{Command, Jump, base_name};
use crate::input::store::refusal::command_span;
use crate::text::{Span, SyntaxError};

/// What the enclosing commands and scripts pass on to a command.
#[derive(Debug, Clone, Default)]
pub(in crate::input) struct Surroundings {
    /// The node after `ssh`.
    pub(in crate::input) host: Option<SpannedText>,
    /// Whether the command may not run, or may run several times.
    pub(in crate::input) is_conditional: bool,
    /// The earlier jumps that can skip the command.
    pub(in crate::input) jumps: Vec<Jump>,
    /// Whether the text is only an argument or the input of a program that is no shell.
    pub(super) is_data: bool,
}

/// One run of a program.
#[derive(Debug, Clone)]
pub(in crate::input) struct Invocation {
    /// The program and its arguments, without keywords, wrappers and redirections.
    pub(in crate::input) words: Vec<SpannedText>,
    /// Whether the script calls another tool, such as `crm_resource`, for which `words` has the equivalent.
    pub(in crate::input) is_rewritten: bool,
    pub(in crate::input) span: Span,
    pub(in crate::input) surroundings: Surroundings,
    /// Whether this is an `exit` that always ends the whole script.
    pub(in crate::input) is_last: bool,
    /// The file after `>`.
    pub(in crate::input) output: Option<SpannedText>,
    /// The here-document, or the text from a pipe.
    pub(in crate::input) input: Option<SpannedText>,
    pub(in crate::input) error: Option<SyntaxError>,
}

impl Invocation {
    pub(super) fn new(command: &Command, wrappers: &Wrappers, surroundings: &Surroundings) -> Self {
        // A shell whose script is not known is itself the program.
        let start = if wrappers.script.is_some() {
            0
        } else {
            wrappers.length
        };
        Self {
            words: command.words[start..].to_vec(),
            is_rewritten: false,
            span: command.span.unwrap_or(Span::NONE),
            surroundings: surroundings.clone(),
            is_last: command.leaves_script() && !surroundings.is_conditional,
            output: command.output.clone(),
            input: command.input.clone(),
            error: command.error.clone(),
        }
    }

    /// Returns the program without its folder. For assignments alone, this is `:`.
    pub(in crate::input) fn name(&self) -> &str {
        self.words.first().map_or(":", |word| {
            if word.text().contains('=') {
                word.text()
            } else {
                base_name(word)
            }
        })
    }

    pub(in crate::input) fn program(&self) -> Option<Program> {
        Program::from_name(self.name()).filter(|_| !self.name().contains('='))
    }

    pub(in crate::input) fn arguments(&self) -> &[SpannedText] {
        self.words.get(1..).unwrap_or_default()
    }

    /// Classifies the call of a cluster tool. Returns `None` for any other program.
    pub(in crate::input) fn effect(&self) -> Option<Effect> {
        match self.program() {
            Some(program) => Some(program.effect(self.arguments())),
            None => tools::effect(self.name(), SpannedText::join(self.arguments()).text()),
        }
    }

    pub(in crate::input) fn name_span(&self) -> Span {
        match self.program() {
            Some(_) => command_span(&self.words),
            None => self.words.first().map_or(self.span, SpannedText::span),
        }
    }
}
