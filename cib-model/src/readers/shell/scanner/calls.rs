//! Reads the body of a function again at each call, with the arguments and variables of that call.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::rc::Rc;

use super::Scanner;
use crate::readers::draft::SpannedText;
use crate::readers::shell::conditions::{Conditions, Truth, evaluate};
use crate::readers::shell::functions::{MAX_DEPTH, MAX_REPEATED_KIB};
use crate::readers::shell::variables::{Assignments, Variables, assigned_names};
use crate::readers::shell::{
    Command, Construct, Line, Separator, Syntax, assigned_name, base_name, is_cib_variable,
};
use crate::readers::store::refusal::refuse;
use crate::text::Span;
use crate::text::hash::HashMap;

/// The variables and functions that an inner script inherits, as in `$(...)` or a trap.
#[derive(Debug)]
pub(in crate::readers) struct Scope {
    variables: Variables,
    calls: Calls,
}

/// The functions of a script, and the calls that are open.
#[derive(Debug, Clone, Default)]
pub(super) struct Calls {
    functions: Rc<HashMap<String, Function>>,
    /// The span of the name of the function that runs.
    running: Option<Span>,
    depth: usize,
    repeated_bytes: Rc<Cell<usize>>,
    /// The number of commands so far that may be tests.
    tests: Rc<Cell<usize>>,
    conditions: Conditions,
    /// Whether a loop that is not unrolled has led here, so that variables can have other values the next time.
    may_repeat: bool,
    /// Whether the last command has left a `[[` open.
    is_in_test: bool,
}

#[derive(Debug, Clone)]
struct Function {
    name: Span,
    /// The lines that contain the definition.
    text: SpannedText,
    is_redefined: bool,
}

impl<'t> Scanner<'t> {
    /// Returns a scanner that follows the variables and the calls of functions in the order in which they run.
    pub(in crate::readers) fn in_run_order(script: &'t SpannedText, outer: Option<&Scope>) -> Self {
        let mut first_pass = Self::new(script, Syntax::Script);
        first_pass.assignments = Some(Assignments::default());
        let mut calls = outer.map_or_default(|scope| scope.calls.clone());
        for (name, mut function) in first_pass.read_definitions() {
            let functions = Rc::make_mut(&mut calls.functions);
            function.is_redefined = functions.contains_key(&name);
            functions.insert(name, function);
        }
        let mut scanner = Self::new(script, Syntax::Script);
        scanner.variables = Variables::new(first_pass.assignments.unwrap_or_default());
        match outer {
            Some(scope) => scanner.variables.inherit(&scope.variables),
            None => scanner.variables.follow_flow(),
        }
        scanner.calls = Some(calls);
        scanner
    }

    fn read_definitions(&mut self) -> Vec<(String, Function)> {
        let mut definitions = Vec::new();
        let mut names = Vec::new();
        let mut start = 0;
        let mut at = 0;
        while at < self.text.len() {
            let line = self.read_line(at);
            at = line.end;
            names.extend(line.commands.into_iter().filter_map(|it| it.function));
            names.dedup();
            if self.nesting.is_in_function() && at < self.text.len() {
                continue;
            }

            for name in names.drain(..) {
                let function = Function {
                    name: name.span(),
                    text: self.script.slice(start..at),
                    is_redefined: false,
                };
                definitions.push((name.text().to_owned(), function));
            }
            start = at;
        }
        definitions
    }

    /// Places and applies the next command. `end` is the offset of its separator.
    pub(super) fn follow(&mut self, command: &mut Command, end: u32) {
        let names = assigned_names(&command.words);
        let is_guarded = self.nesting.is_guarded();
        let keywords = self.nesting.place(command, end);
        if let Some(calls) = &mut self.calls {
            calls.conditions.enter(command, &keywords);
        }
        self.run(command, &names);
        if let Some(calls) = &mut self.calls {
            let truth = if is_guarded {
                None
            } else {
                calls.truth(command)
            };
            let is_negated = keywords.iter().any(|keyword| keyword.text() == "!");
            command.success = truth.map(|truth| if is_negated { truth.negated() } else { truth });
            calls.conditions.record(command, &keywords, end);
        }
    }

    /// Applies a command that may set the variables `names`, unless it is only being defined.
    fn run(&mut self, command: &mut Command, names: &BTreeSet<String>) {
        let uses_default = self.variables.take_default_use();
        let Some(calls) = &mut self.calls else { return };
        command.is_definition = command.function.take().map(|name| name.span()) != calls.running;
        // The scanner splits `[[ a && b ]]` into two commands.
        let continues_test = calls.is_in_test;
        calls.is_in_test = (continues_test || command.name() == "[[")
            && command.words.iter().all(|word| word.text() != "]]");
        if continues_test {
            command.words.clear();
        }
        if command.is_definition {
            return;
        }

        command.uses_default = uses_default;
        // `[ $status -eq 0 ] || exit $status` reports an error.
        if let [exit, status] = &mut command.words[..]
            && exit.text() == "exit"
            && is_status_variable(status.text())
            && !command.branches.is_empty()
        {
            *status = SpannedText::replaced("1", status.span());
        }
        self.add_scope(command);
        match self.called_function(command) {
            Some((function, at)) => {
                for name in names {
                    self.variables.forget(name);
                }
                self.call(&function, command, at);
            }
            None => self.variables.run(command, names),
        }
    }

    /// Gives a command the variables and functions for its inner scripts, if it has any.
    pub(super) fn add_scope(&self, command: &mut Command) {
        let is_shell = |word: &SpannedText| matches!(base_name(word), "bash" | "eval" | "sh");
        let Some(calls) = self.calls.as_ref().filter(|_| command.scope.is_none()) else {
            return;
        };
        let variables = if command.name() == "trap" {
            self.variables.constants()
        } else if !command.substitutions.is_empty() || command.words.iter().any(is_shell) {
            self.variables.clone()
        } else {
            return;
        };
        let calls = calls.inner(command);
        command.scope = Some(Rc::new(Scope { variables, calls }));
    }

    /// Clears the last commands of a line if they are the patterns before a `)` of `case`.
    pub(super) fn drop_patterns(&self, line: &mut Line) {
        if self.calls.is_none() || !self.nesting.is_in_case() {
            return;
        }
        for (at, pattern) in line.commands.iter_mut().rev().enumerate() {
            if at > 0 && pattern.separator != Separator::Pipe {
                break;
            }
            (pattern.words, pattern.body, pattern.error) = (Vec::new(), None, None);
        }
    }

    /// Returns the function that a command calls, and the index of its name.
    fn called_function(&self, command: &Command) -> Option<(Function, usize)> {
        let is_prefix = |word: &SpannedText| {
            matches!(word.text(), "eval" | "time")
                || assigned_name(word.text()).is_some_and(|name| !is_cib_variable(name))
        };
        let at = command.words.iter().position(|word| !is_prefix(word))?;
        let functions = &self.calls.as_ref()?.functions;
        Some((functions.get(command.words[at].text())?.clone(), at))
    }

    fn call(&mut self, function: &Function, command: &mut Command, at: usize) {
        let Some(mut calls) = self.calls.as_ref().map(|calls| calls.inner(command)) else {
            return;
        };

        calls
            .repeated_bytes
            .update(|bytes| bytes + function.text.text().len());
        if let Some(problem) = calls.problem(function) {
            let help = "list the commands that will run, one on each line";
            let error = refuse::<()>(command.words[at].span(), &problem, help).err();
            command.error = command.error.take().or(error);
            return;
        }

        (calls.running, calls.depth) = (Some(function.name), calls.depth + 1);
        let mut inner = Scanner::new(&function.text, Syntax::Script);
        inner.variables = self.variables.for_call(&command.words[at + 1..]);
        inner.calls = Some(calls);

        let mut body = Vec::new();
        let mut offset = 0;
        while offset < inner.text.len() {
            let line = inner.read_line(offset);
            offset = line.end;
            body.extend(line.commands.into_iter().filter(|it| !it.is_definition));
        }

        let is_complete = command.separator != Separator::Pipe
            && body.iter().all(|it| it.name() != "return")
            && !matches!(command.scopes.last(), Some((Construct::Subshell, _)));
        self.variables
            .return_from(&inner.variables, is_complete.then_some(&*command));
        command.error = command.error.take().or(inner.limit_error());
        command.body = Some(body);
    }
}

fn is_status_variable(word: &str) -> bool {
    let name = word.trim_matches(['$', '{', '}']).to_ascii_lowercase();
    word.starts_with('$') && matches!(&*name, "?" | "code" | "exit_code" | "rc" | "ret" | "status")
}

impl Calls {
    /// Returns the state at the start of a function or inner script of a command.
    fn inner(&self, command: &Command) -> Self {
        Self {
            functions: Rc::clone(&self.functions),
            depth: self.depth,
            repeated_bytes: Rc::clone(&self.repeated_bytes),
            tests: Rc::clone(&self.tests),
            may_repeat: self.may_repeat || command.may_repeat,
            ..Self::default()
        }
    }

    /// Returns the condition that a command succeeds. A function with one command has the status of that.
    fn truth(&self, command: &mut Command) -> Option<Truth> {
        if self.may_repeat || command.may_repeat || command.words.is_empty() {
            return None;
        }
        if let Some(body) = &command.body {
            let [only] = &body[..] else { return None };
            return only
                .success
                .filter(|_| only.branches.is_empty() && only.scopes.is_empty());
        }
        if let Some(value) = evaluate(&command.words) {
            return Some(Truth::Known(value));
        }

        self.tests.update(|count| count + 1);
        command.test = Some(self.tests.get());
        Some(Truth::Test {
            number: self.tests.get(),
            succeeds: true,
        })
    }

    fn problem(&self, function: &Function) -> Option<String> {
        if function.is_redefined {
            Some("the script defines the function twice".to_owned())
        } else if self.depth == MAX_DEPTH {
            Some(format!(
                "the calls are nested more than {MAX_DEPTH} levels deep"
            ))
        } else if self.repeated_bytes.get() > MAX_REPEATED_KIB * 1024 {
            Some(format!(
                "the calls expand to more than {MAX_REPEATED_KIB} KiB"
            ))
        } else {
            None
        }
    }
}
