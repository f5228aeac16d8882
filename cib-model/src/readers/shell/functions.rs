//! Puts the commands of a script into the order in which they run.

use super::jumps::Jumps;
use super::{Command, MAX_BRANCHES, Syntax};
use crate::readers::draft::SpannedText;
use crate::text::hash::HashMap;
use crate::text::{Span, SyntaxError};

/// The limit for functions that call functions.
pub(super) const MAX_DEPTH: usize = 8;
/// The limit for the text that repeated calls add to a script, in KiB.
pub(super) const MAX_REPEATED_KIB: usize = 256;

/// Inserts the commands of a function after each of its calls.
pub(in crate::readers) struct CallOrder {
    ordered: Vec<Command>,
    functions: Vec<Function>,
    /// For each name: the index of its latest definition.
    by_name: HashMap<String, usize>,
    jumps: Jumps,
    syntax: Syntax,
    exit_traps: Vec<Command>,
    /// Whether `set -e` is in effect.
    exits_on_error: bool,
    /// Selects the commands for which a function is read again at each call.
    is_relevant: fn(&Command) -> bool,
    repeated_bytes: usize,
    limit_error: Option<SyntaxError>,
}

struct Function {
    name: Span,
    body: Vec<Command>,
    is_called: bool,
    /// Whether a command of the body is `"$@"`.
    runs_arguments: bool,
}

impl CallOrder {
    pub(in crate::readers) fn new(syntax: Syntax, is_relevant: fn(&Command) -> bool) -> Self {
        Self {
            ordered: Vec::new(),
            functions: Vec::new(),
            by_name: HashMap::default(),
            jumps: Jumps::new(syntax),
            syntax,
            exit_traps: Vec::new(),
            exits_on_error: false,
            is_relevant,
            repeated_bytes: 0,
            limit_error: None,
        }
    }

    /// Returns whether a command may call one of the functions that are defined so far.
    pub(in crate::readers) fn calls_function(&self, command: &Command) -> bool {
        self.has_function(command.name()) || self.indirect_call(command).is_some()
    }

    pub(in crate::readers) fn has_function(&self, name: &str) -> bool {
        self.by_name.contains_key(name)
    }

    /// Takes the next commands of the text, and returns those that run now.
    pub(in crate::readers) fn advance(&mut self, commands: Vec<Command>) -> Vec<Command> {
        self.append(commands, &[], 0);
        std::mem::take(&mut self.ordered)
    }

    /// Returns the commands of the exit traps, then those of the functions that were not called, each as a branch.
    pub(in crate::readers) fn finish(mut self, errors: &mut Vec<SyntaxError>) -> Vec<Command> {
        for trap in std::mem::take(&mut self.exit_traps) {
            match trap.argument().and_then(|it| self.by_name.get(it)) {
                Some(&index) => self.call(index, &trap.branches, true, 0),
                None => self.ordered.push(trap),
            }
        }
        for index in 0..self.functions.len() {
            let function = &self.functions[index];
            if !function.is_called {
                self.call(index, &[function.name.start()], true, 0);
            }
        }
        errors.extend(self.limit_error);
        // These functions can set further traps.
        self.ordered.append(&mut self.exit_traps);
        self.ordered
    }

    fn append(&mut self, commands: Vec<Command>, outer: &[u32], depth: usize) {
        let mut commands = commands.into_iter();
        let mut previous = None;
        while let Some(mut command) = commands.next() {
            if command.is_definition {
                continue;
            }
            if let Some(name) = command.function.take() {
                self.define(&name, command);
                continue;
            }

            self.exits_on_error = errexit_setting(&command).unwrap_or(self.exits_on_error);
            let called = self.by_name.get(command.name()).copied();
            let body = take_body(&mut command);
            let is_call = called.is_some() || body.is_some();
            let is_checked = is_call && self.is_checked(&command, commands.as_slice());
            command.calls_function = is_call && depth < MAX_DEPTH;
            command.runs_arguments =
                called.is_some_and(|index| self.functions[index].runs_arguments);
            command.branches.extend(outer);
            command.branches.truncate(MAX_BRANCHES);
            let branches = command.branches.clone();
            self.jumps
                .pass(&mut command, previous.map(|at| &self.ordered[at]));
            if command.runs_at_exit() {
                self.set_exit_trap(command);
                previous = None;
                continue;
            }

            let indirect = self.indirect_call(&command);
            let start = command.start();
            previous = Some(self.ordered.len());
            self.ordered.push(command);
            if let Some(body) = body {
                self.insert(body, &branches, is_checked, depth + 1);
            }
            if let Some(index) = called {
                self.call(index, &branches, is_checked, depth + 1);
            }
            if let Some(index) = indirect {
                self.call(index, &[&[start], &branches[..]].concat(), false, depth + 1);
            }
        }
    }

    fn insert(&mut self, body: Vec<Command>, branches: &[u32], is_checked: bool, depth: usize) {
        self.jumps.enter_call(is_checked);
        self.append(body, branches, depth);
        self.jumps.leave_call();
    }

    fn set_exit_trap(&mut self, trap: Command) {
        // It can replace the earlier trap, which then runs only if the script fails in between.
        if let Some(earlier) = self.exit_traps.last_mut() {
            earlier.branches.push(earlier.start());
            earlier.is_error_handler = trap.branches.is_empty();
        }
        self.exit_traps.push(trap);
    }

    /// Returns the function that a command may call again, as in `retry 3 setup` or `out=$(setup)`.
    fn indirect_call(&self, command: &Command) -> Option<usize> {
        let is_step = command.is_step();
        let arguments = command.words.iter().skip(1).filter(|_| !is_step);
        let substituted = command
            .substitutions
            .iter()
            .filter_map(|it| it.text().split_whitespace().next());
        let names = arguments.map(SpannedText::text).chain(substituted);
        let mut indexes = names.filter_map(|it| self.by_name.get(it).copied());
        indexes.find(|index| self.functions[*index].is_called)
    }

    /// Adds a command to the body of its function.
    fn define(&mut self, name: &SpannedText, command: Command) {
        let runs_arguments = command
            .words
            .iter()
            .find(|it| !matches!(it.text(), "eval" | "sudo"))
            .is_some_and(|it| matches!(it.text(), "$@" | "$*" | "${@}"));
        match self.functions.last_mut() {
            Some(function) if function.name == name.span() => {
                function.runs_arguments |= runs_arguments;
                function.body.push(command);
            }
            _ => {
                self.by_name
                    .insert(name.text().to_owned(), self.functions.len());
                self.functions.push(Function {
                    name: name.span(),
                    body: vec![command],
                    is_called: false,
                    runs_arguments,
                });
            }
        }
    }

    fn call(&mut self, index: usize, branches: &[u32], is_checked: bool, depth: usize) {
        let function = &mut self.functions[index];
        let span = Span::new(function.name.start(), function.name.start());
        let help = "run the script on a test cluster, then check the output of `cibadmin --query`";
        if depth > MAX_DEPTH {
            if !function.body.is_empty() {
                let message = format!(
                    "function calls are nested more than {MAX_DEPTH} levels deep: the deeper ones are not checked"
                );
                self.limit_error
                    .get_or_insert_with(|| SyntaxError::new(span, message, help));
            }
            return;
        }

        // Without its body, a recursive call adds nothing.
        let body = std::mem::take(&mut function.body);
        if std::mem::replace(&mut function.is_called, true) {
            self.repeated_bytes += body.iter().map(length).sum::<usize>();
            if self.repeated_bytes > MAX_REPEATED_KIB * 1024 {
                let message = format!(
                    "the function calls expand to more than {MAX_REPEATED_KIB} KiB: the remaining ones are not checked"
                );
                self.limit_error
                    .get_or_insert_with(|| SyntaxError::new(span, message, help));
                return;
            }
        }
        let first = self.ordered.len();
        self.insert(body.clone(), branches, is_checked, depth);
        let matters = |it: &Command| matches!(it.name(), "exit" | "exec") || (self.is_relevant)(it);
        if self.ordered[first..].iter().any(matters) {
            self.functions[index].body = body;
        }
    }

    /// Returns whether the caller fails if this call does, as in `setup || exit 1`.
    fn is_checked(&self, call: &Command, following: &[Command]) -> bool {
        const MAX_HANDLER_COMMANDS: usize = 8;
        let depends_on_call = |it: &&Command| it.branches.iter().any(|at| *at > call.start());
        let next = following.iter().take(MAX_HANDLER_COMMANDS);
        let mut handler = next.take_while(depends_on_call).peekable();
        if handler.peek().is_none() {
            // Mixed text arrives line by line, so its last command is unknown.
            let is_last =
                following.is_empty() && call.scopes.is_empty() && self.syntax == Syntax::Script;
            return self.exits_on_error || is_last;
        }
        handler.any(|it| it.has_error_status() || matches!(it.name(), "die" | "fatal" | "abort"))
    }
}

/// Takes the commands that the scanner has read for a call.
fn take_body(call: &mut Command) -> Option<Vec<Command>> {
    let mut body = call.body.take()?;
    for command in &mut body {
        command.may_repeat |= call.may_repeat;
        command.is_nested = true;
        command.conditions.extend(&call.conditions);
    }
    Some(body)
}

/// Returns whether a command such as `set -eu` or `set +o errexit` turns that option on, if it changes it.
fn errexit_setting(command: &Command) -> Option<bool> {
    let flags = command.argument().filter(|_| command.name() == "set")?;
    let is_named = command.words.iter().any(|it| it.text() == "errexit");
    (is_named || flags.contains('e')).then(|| flags.starts_with('-'))
}

/// Returns the length of a command and its here-document, in bytes.
fn length(command: &Command) -> usize {
    let texts = command.words.iter().chain(&command.input);
    texts.map(|it| it.text().len() + 1).sum()
}
