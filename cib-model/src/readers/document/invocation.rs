//! A program that a script runs, with where it runs and how certain that is.

use crate::readers::calls::{Effect, Program, Wrappers, tools};
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::{Command, Jump, Separator, Truth, base_name};
use crate::readers::store::refusal::command_span;
use crate::text::{Span, SyntaxError};

/// What the enclosing commands and scripts pass on to a command.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(in crate::readers) struct Surroundings {
    /// The node after `ssh`.
    pub(in crate::readers) host: Option<SpannedText>,
    /// Whether the command may not run, or may run several times, for other reasons than its `conditions`.
    pub(in crate::readers) is_conditional: bool,
    pub(in crate::readers) conditions: Vec<Truth>,
    /// The earlier jumps that can skip the command.
    pub(in crate::readers) jumps: Vec<Jump>,
    /// Whether the command runs only after an error or a signal.
    pub(in crate::readers) is_error_handler: bool,
    /// Whether the script goes on if the command fails, as after `|| true`.
    pub(in crate::readers) ignores_failure: bool,
    /// Whether a word has the default value of a variable that the caller of the script can set.
    pub(in crate::readers) uses_default: bool,
    /// Whether the command lacks the variables that the script has exported, as after `sudo` or `ssh`.
    pub(in crate::readers) lacks_environment: bool,
    /// The span of the trap that runs the command when the script ends.
    pub(in crate::readers) exit_trap: Option<Span>,
    /// Whether the text is only an argument or the input of a program that is no shell.
    pub(super) is_data: bool,
}

impl Surroundings {
    /// Adds what is known about a command. `next` is the one after it.
    pub(super) fn enter(&mut self, command: &Command, next: Option<&Command>) {
        let is_harmless = |next: &Command| is_listed("true : echo printf log warn", next.name());
        if command.runs_at_exit() {
            self.exit_trap = command.span;
        } else {
            self.is_conditional |= command.name() == "trap";
            self.jumps.extend(&command.jumps);
        }
        let has_condition = |branch: &u32| command.conditions.iter().any(|(own, _)| own == branch);
        self.is_conditional |= command.may_repeat || !command.branches.iter().all(has_condition);
        self.conditions
            .extend(command.conditions.iter().map(|(_, truth)| truth));
        self.is_error_handler |= command.is_error_handler;
        self.ignores_failure |= command.separator == Separator::Or && next.is_some_and(is_harmless);
        self.uses_default |= command.uses_default;
    }
}

/// One run of a program.
#[derive(Debug, Clone)]
pub(in crate::readers) struct Invocation {
    /// The program and its arguments, without keywords, wrappers and redirections.
    pub(in crate::readers) words: Vec<SpannedText>,
    /// The program and its arguments before any rewriting. Only a script that is applied has them.
    pub(in crate::readers) written_words: Vec<SpannedText>,
    /// The tool that the script calls, such as `crm_resource`, if `words` has the equivalent call of crm or pcs.
    pub(in crate::readers) rewritten_tool: Option<SpannedText>,
    /// Whether a shell runs a script that is not known, as in `sh deploy` or `ssh node1 <deploy`.
    pub(in crate::readers) is_script_file: bool,
    pub(in crate::readers) span: Span,
    pub(in crate::readers) surroundings: Surroundings,
    /// Whether this is an `exit` that always ends the whole script.
    pub(in crate::readers) is_last: bool,
    /// The number by which the conditions of later commands refer to this one.
    pub(in crate::readers) test: Option<usize>,
    /// The file after `>`.
    pub(in crate::readers) output: Option<SpannedText>,
    /// Whether that file follows `>>`.
    pub(in crate::readers) appends: bool,
    /// The here-document, or the text from a pipe.
    pub(in crate::readers) input: Option<SpannedText>,
    pub(in crate::readers) error: Option<SyntaxError>,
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
            written_words: Vec::new(),
            rewritten_tool: None,
            is_script_file: wrappers.runs_file || wrappers.script.is_some(),
            span: command.span.unwrap_or(Span::NONE),
            surroundings: surroundings.clone(),
            is_last: command.leaves_script() && command.branches.is_empty(),
            test: command.test,
            output: command.output.clone(),
            appends: command.appends,
            input: command.input.clone(),
            error: command.error.clone(),
        }
    }

    /// Returns the program without its folder. For assignments alone, this is `:`.
    pub(in crate::readers) fn name(&self) -> &str {
        self.words.first().map_or(":", |word| {
            if word.text().contains('=') {
                word.text()
            } else {
                base_name(word)
            }
        })
    }

    pub(in crate::readers) fn program(&self) -> Option<Program> {
        Program::from_name(self.name()).filter(|_| !self.name().contains('='))
    }

    pub(in crate::readers) fn arguments(&self) -> &[SpannedText] {
        self.words.get(1..).unwrap_or_default()
    }

    /// Classifies the call of a cluster tool. Returns `None` for any other program.
    pub(in crate::readers) fn effect(&self) -> Option<Effect> {
        match self.program() {
            Some(program) => Some(program.effect(self.arguments())),
            None => tools::effect(self.name(), SpannedText::join(self.arguments()).text()),
        }
    }

    pub(in crate::readers) fn name_span(&self) -> Span {
        match self.program() {
            Some(_) => command_span(&self.words),
            None => self.words.first().map_or(self.span, SpannedText::span),
        }
    }
}
