//! Reads shell syntax: lists, pipelines, conditions, functions, redirections, here-documents and simple variables.
//!
//! This is not brush-parser, because that rejects a whole text for one placeholder such as `<address>` or one line of
//! output, and needs wasm-bindgen on WebAssembly. Here a syntax error affects only its own line.

mod conditions;
mod expansion;
mod functions;
pub(super) mod includes;
mod jumps;
mod loops;
mod nesting;
pub(crate) mod prompt;
mod quoting;
mod scanner;
mod secret_expansion;
mod semicolon;
pub(super) mod typography;
mod variables;
pub(super) mod words;

pub(super) use conditions::Truth;
pub(super) use expansion::may_be_secret;
pub(super) use functions::CallOrder;
pub(super) use jumps::{Jump, mark_error_handlers};
pub(super) use scanner::{Scanner, Scope};

use std::rc::Rc;

use crate::readers::draft::{Alteration, SpannedText};
use crate::text::{Span, SyntaxError};

/// The kind of text that a [`Scanner`] reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Syntax {
    /// Every line is shell syntax.
    Script,
    /// Commands are mixed with prose and output, so an apostrophe or `<<` may not be shell syntax.
    Mixed,
}

/// The operator after a command.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Separator {
    /// `;`, `&`, a parenthesis or the end of the line.
    #[default]
    Sequence,
    And,
    Or,
    Pipe,
}

/// The kind of a compound command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Construct {
    Loop,
    Subshell,
    /// `if`, `case` or braces.
    Other,
}

/// A simple command.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(super) struct Command {
    /// The program and its arguments, without quotes, keywords and redirections.
    pub(super) words: Vec<SpannedText>,
    /// The span from the first to the last word, including quotes.
    pub(super) span: Option<Span>,
    pub(super) separator: Separator,
    /// Whether the command is in a condition, loop or function.
    pub(super) is_nested: bool,
    /// Whether the command is in a loop that is not unrolled.
    pub(super) may_repeat: bool,
    /// Whether the command calls a function, whose commands follow it.
    pub(super) calls_function: bool,
    /// Whether that function runs its arguments as a command.
    pub(super) runs_arguments: bool,
    /// The commands of the function that this one calls, if the scanner [follows calls](Scanner::in_run_order).
    body: Option<Vec<Self>>,
    /// Whether such a scanner has read the command as a part of a definition, so that it does not run here.
    is_definition: bool,
    /// The variables and functions for the scripts inside the command.
    pub(super) scope: Option<Rc<Scope>>,
    /// Whether a word has the default value of a variable that the caller of the script can set.
    pub(super) uses_default: bool,
    /// Whether the command runs only after an error or a signal.
    pub(super) is_error_handler: bool,
    /// The offsets of the branches that must be taken for the command to run.
    pub(super) branches: Vec<u32>,
    /// For a command after `else`, the branch after `then`, if the `if` has no further one.
    pub(super) opposite_branch: Option<u32>,
    /// The conditions of some of those branches.
    pub(super) conditions: Vec<(u32, Truth)>,
    /// The number by which such a condition refers to this command.
    pub(super) test: Option<usize>,
    /// The condition that the command succeeds.
    success: Option<Truth>,
    /// The earlier jumps that can skip the command.
    pub(super) jumps: Vec<Jump>,
    /// The loops and subshells around the command, with their offsets, starting with the outermost.
    scopes: Vec<(Construct, u32)>,
    /// The name of the outermost function that contains the command.
    function: Option<SpannedText>,
    /// The file after `>`.
    pub(super) output: Option<SpannedText>,
    /// Whether that file follows `>>`.
    pub(super) appends: bool,
    /// The here-document or here-string.
    pub(super) input: Option<SpannedText>,
    /// The texts inside `$(...)` and backticks.
    pub(super) substitutions: Vec<SpannedText>,
    /// Whether a quote or bracket is not closed.
    pub(super) is_unclosed: bool,
    /// The first syntax error. The words are a best guess then.
    pub(super) error: Option<SyntaxError>,
    /// The first typographic character outside quotes. The words are those that were probably meant.
    pub(super) typography: Option<(Span, Alteration)>,
}

impl Command {
    /// Returns the program name without its directory.
    pub(super) fn name(&self) -> &str {
        self.words.first().map_or("", base_name)
    }

    /// Returns whether the command sets or clears the trap that runs when the script ends.
    pub(super) fn is_exit_trap(&self) -> bool {
        self.name() == "trap" && self.words.iter().any(|it| it.text() == "EXIT")
    }

    /// Returns whether the command is a trap that is set until the script ends, and runs then.
    pub(super) fn runs_at_exit(&self) -> bool {
        self.is_exit_trap() && self.scopes.is_empty()
    }

    /// Returns whether the command is an `exit` outside of functions, loops, subshells and pipelines.
    pub(super) fn leaves_script(&self) -> bool {
        self.name() == "exit"
            && !self.is_nested
            && self.scopes.is_empty()
            && self.separator != Separator::Pipe
    }

    /// Returns whether the command always ends the script before `next`: `exec`, or `exit` in braces or in a called function.
    pub(super) fn exits_before(&self, next: &Self) -> bool {
        let is_own_jump = |jump: &Jump| jump.leaves_script && !self.jumps.contains(jump);
        let follows_return = self.jumps.iter().any(|jump| !jump.leaves_script);
        matches!(self.name(), "exit" | "exec")
            && self.scopes.is_empty()
            && self.separator != Separator::Pipe
            && !follows_return
            && next.jumps.iter().any(is_own_jump)
    }

    /// Returns the branch in which this `exit` ends the script, if nothing else decides that.
    pub(super) fn branch_of_exit(&self) -> Option<u32> {
        let [branch] = self.branches[..] else {
            return None;
        };
        let ends_script = self.name() == "exit"
            && self.scopes.is_empty()
            && self.separator != Separator::Pipe
            && self.jumps.iter().all(|jump| jump.leaves_script);
        ends_script.then_some(branch)
    }

    /// Returns whether nothing remains of the command without its keywords.
    fn is_empty(&self) -> bool {
        self.words.is_empty() && self.substitutions.is_empty() && self.error.is_none()
    }

    /// Returns the first argument.
    fn argument(&self) -> Option<&str> {
        self.words.get(1).map(SpannedText::text)
    }

    fn start(&self) -> u32 {
        self.span.map_or(0, Span::start)
    }

    /// Returns whether the command is `exit` or `return` with a number other than 0.
    fn has_error_status(&self) -> bool {
        let status = self.argument().and_then(|it| it.parse::<i32>().ok());
        matches!(self.name(), "exit" | "return") && status.is_some_and(|it| it != 0)
    }

    /// Returns whether the command is expected to succeed, so that it is not a test.
    fn is_step(&self) -> bool {
        let has = |names: &[&str]| self.words.iter().any(|it| names.contains(&base_name(it)));
        // In `which pcs`, the name is not a call.
        let has_arguments = !matches!(
            self.words.last().map(base_name),
            Some("crm" | "pcs" | "]" | "]]")
        );
        matches!(self.name(), "cd" | "cp" | "echo" | "printf" | "sleep")
            || (has(&["crm", "pcs"])
                && has_arguments
                && !has(&["config", "list", "show", "status"]))
    }
}

/// The number of nested branches that are recorded for a command.
const MAX_BRANCHES: usize = 16;

/// The commands of a line, including its continuation lines and here-documents.
#[derive(Debug, Default)]
pub(super) struct Line {
    /// The first typographic character that matters even if the line has no call, such as a no-break space.
    pub(super) alteration: Option<(Span, Alteration)>,
    pub(super) commands: Vec<Command>,
    pub(super) comment: Option<Span>,
    /// The offset of the next line.
    pub(super) end: usize,
    /// Whether `end` is the start of the body of a loop, which runs again.
    pub(super) repeats: bool,
}

/// Returns a word without its directory: `pcs` for `/usr/sbin/pcs`.
pub(super) fn base_name(word: &SpannedText) -> &str {
    word.text().rsplit('/').next().unwrap_or_default()
}

/// Returns the variable name if a word has the form `NAME=VALUE`.
pub(super) fn assigned_name(word: &str) -> Option<&str> {
    let name = &word[..expansion::name_length(word)];
    (!name.is_empty() && word[name.len()..].starts_with('=')).then_some(name)
}

/// Returns whether an environment variable makes the tools use another CIB, as `CIB_file` does. `CIB_FILE` does not.
pub(super) fn is_cib_variable(name: &str) -> bool {
    let rest = name.strip_prefix("CIB_");
    rest.is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_lowercase()))
}

/// Returns whether a text starts with `#!`.
pub(super) fn has_shebang(text: &str) -> bool {
    text.trim_start_matches('\u{feff}').starts_with("#!")
}

/// Returns the offset of the next line feed, or the length of the text.
pub(super) fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |end| at + end)
}
