//! Follows each shell command through its wrappers and inner scripts, for the lint and for `diff`.

use super::{Reader, is_prose, may_call};
use crate::readers::calls::{self, Call, CallText, Effect, Program, Target, Wrappers, tools};
use crate::readers::corosync_setup::{concerns_corosync, device_error, is_open_quorum_call};
use crate::readers::crmsh::{self, CrmText, Trust};
use crate::readers::document::format::INTERPRETERS;
use crate::readers::document::{BlockKind, Condition, CorosyncCall, Invocation, Part};
use crate::readers::draft::{Repair, SpannedText};
use crate::readers::paste;
use crate::readers::shell::{self, Command, Separator};
use crate::readers::skipped::{self, Reason, SkippedCall};
use crate::text::{Span, SyntaxError};

/// How a command is reached.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
struct Position {
    /// Whether it is in a script or after a prompt, so that it cannot be a sentence.
    is_executed: bool,
    is_optional: bool,
    is_piped: bool,
    /// Whether it is a fallback or has one, as in `pcs host auth || pcs cluster auth`.
    may_fail: bool,
}

impl Reader<'_> {
    pub(super) fn read_commands(&mut self, mut commands: Vec<Command>, is_executed: bool) {
        if self.lists_all() {
            shell::mark_error_handlers(&mut commands);
        }
        // The text that the previous command writes to a pipe, if it is known.
        let mut piped: Option<Option<SpannedText>> = None;
        let mut is_guarded = false;
        self.contents.record_conditions(&self.conditions);
        let outer_conditions = self.conditions.len();
        let outer = self.surroundings.clone();

        let mut commands = commands.into_iter().peekable();
        while let Some(mut command) = commands.next() {
            self.conditions
                .extend(command.branches.iter().copied().map(Condition::Branch));
            self.conditions
                .extend(command.jumps.iter().copied().map(Condition::NoJump));
            self.surroundings.enter(&command, commands.peek());
            let position = Position {
                is_executed,
                is_optional: command.is_nested || is_guarded,
                is_piped: piped.is_some(),
                may_fail: is_guarded
                    || (command.separator == Separator::Or
                        && commands.peek().is_some_and(may_call)),
            };
            is_guarded = command.separator == Separator::Or;

            for inner in std::mem::take(&mut command.substitutions) {
                // `$((...))` is arithmetic.
                let is_arithmetic =
                    inner.text().starts_with('(') && !calls::mentions_program(inner.text());
                if self.is_wanted(&inner) && is_executed && !is_arithmetic {
                    self.scope.clone_from(&command.scope);
                    self.read_nested(&inner, BlockKind::Script, position.is_optional);
                }
            }

            command.input = command.input.take().or(piped.take().flatten());
            if command.separator == Separator::Pipe {
                piped = Some(take_printed(&mut command));
                if commands.peek().is_some_and(may_call) {
                    self.contents.repairs.note_alteration(command.typography);
                }
            }
            self.read_command(command, position);
            self.contents.record_conditions(&self.conditions);
            self.conditions.truncate(outer_conditions);
            self.surroundings.clone_from(&outer);
        }
    }

    fn read_command(&mut self, mut command: Command, position: Position) {
        if self.lists_all() && command.calls_function && command.error.is_none() {
            return;
        }

        let wrappers = Wrappers::of(&command.words);
        self.surroundings.lacks_environment |= wrappers.resets_environment;
        self.surroundings.host = wrappers.host.clone().or(self.surroundings.host.take());
        let written_words = self
            .lists_all()
            .then(|| command.words[wrappers.length..].to_vec());
        let tool = self.rewrite_tool(&mut command, wrappers.length);
        let script = wrappers.script.as_ref().and_then(|script| {
            if script.is_empty() {
                command.input.as_ref()
            } else {
                Some(script)
            }
        });
        if let Some(script) = script.filter(|_| self.lists_all() && command.error.is_none()) {
            self.scope = command.scope.clone().filter(|_| wrappers.host.is_none());
            return self.read_nested(script, BlockKind::Script, true);
        }

        let mut invocation = Invocation::new(&command, &wrappers, &self.surroundings);
        invocation.rewritten_tool.clone_from(&tool);
        invocation.written_words = written_words.unwrap_or_default();
        invocation.is_last &= self.depth == 0;
        // A shell on another node reads a script that is not known.
        if script.is_none()
            && wrappers.script.is_some()
            && wrappers.host.is_some()
            && self.kind == BlockKind::Script
        {
            self.contents.operations.push(invocation.span);
        }
        self.record(invocation);

        self.read_target(command, wrappers, tool, position);
    }

    /// Reads the call, script or data in a command. `tool` is the name that the script has instead of `crm` or `pcs`.
    fn read_target(
        &mut self,
        mut command: Command,
        wrappers: Wrappers,
        tool: Option<SpannedText>,
        position: Position,
    ) {
        let target = Target::of(&command, position.is_executed);
        if let Some(Target::Program(at, _) | Target::Script(at)) = target {
            let before = &command.words[..at];
            let wrapper = calls::remote_target(before).or_else(|| calls::unknown_wrapper(before));
            self.conditions.extend(wrapper.map(Condition::Named));
        }
        self.contents.follow_copies(&command, &self.conditions);
        match target {
            Some(Target::Program(at, program)) => {
                let copy = calls::changed_copy(&command.words, at, program);
                let copy = copy.or_else(|| self.contents.exported_copy.clone());
                self.conditions.extend(copy.map(Condition::Pushed));
                let mut arguments = command.words.split_off(at + 1);
                if command.name() == "xargs" {
                    arguments.push(SpannedText::replaced("$INPUT", command.words[at].span()));
                }
                if tool.is_none() && (position.is_executed || !is_prose(&arguments)) {
                    if !position.may_fail {
                        let index = self.contents.call_texts.len();
                        self.contents
                            .required_calls
                            .push((index, self.conditions.clone()));
                    }
                    self.contents
                        .call_texts
                        .push(CallText::new(program, &arguments));
                }
                let name = tool.unwrap_or_else(|| command.words[at].clone());
                let end = command.span.map_or(0, Span::end).max(name.span().end());
                let call = Call {
                    program,
                    span: Span::new(name.span().start(), end),
                    name,
                    arguments,
                    is_optional: self.is_optional || position.is_optional,
                    is_in_prose: self.kind == BlockKind::Prose && !position.is_executed,
                };
                if position.is_optional && self.kind == BlockKind::Script && !self.is_optional {
                    self.contents.branches.push(call.span, &self.conditions);
                }
                self.read_call(call, command, position.is_executed, position.is_piped);
            }
            Some(Target::Script(at)) => {
                let script = wrappers
                    .script
                    .filter(|_| wrappers.length == at)
                    .unwrap_or_else(|| command.words[at].clone());
                if command.name() == "trap" && !command.is_exit_trap() {
                    self.conditions
                        .push(Condition::Quoted(script.span().start()));
                }
                if position.is_executed {
                    self.contents.repairs.note_alteration(command.typography);
                }
                self.read_nested(&script, BlockKind::Script, true);
            }
            None => {
                self.note_wrapped_tool(&command, wrappers.length, position);
                self.read_data(command, position.is_optional);
            }
        }
    }

    /// Replaces the call of a tool such as `crm_attribute` with its equivalent, and returns the name of that tool.
    fn rewrite_tool(&self, command: &mut Command, start: usize) -> Option<SpannedText> {
        // The lint keeps what crm and pcs define apart, so continue with the same program.
        let words = tools::rewrite(
            &command.words[start..],
            self.last_program().filter(|_| !self.lists_all()),
        )?;
        command.words.splice(start.., words).next()
    }

    fn last_program(&self) -> Option<Program> {
        match self.contents.parts.last()? {
            Part::Call(call) => Some(call.program),
            Part::Crm(_) => Some(Program::Crm),
            Part::PcsOutput(_) => None,
        }
    }

    /// Notes a tool such as `cibadmin` behind an unknown wrapper.
    fn note_wrapped_tool(&mut self, command: &Command, start: usize, position: Position) {
        let Some((wrapper, rest)) = command.words[start..].split_first() else {
            return;
        };
        let may_run =
            command.runs_arguments || !calls::ignores_arguments(shell::base_name(wrapper));
        if position.is_executed
            && may_run
            && let Some(at) = rest
                .iter()
                .position(|word| tools::names().any(|name| name == shell::base_name(word)))
        {
            self.note_tool(&rest[at..]);
        }
    }

    /// Notes the call of another cluster tool than crm and pcs, unless it only reads.
    fn note_tool(&mut self, words: &[SpannedText]) {
        let Some((name, arguments)) = words.split_first() else {
            return;
        };

        let arguments = SpannedText::join(arguments);
        match tools::effect(shell::base_name(name), arguments.text()) {
            Some(Effect::Acts) => self.contents.operations.push(name.span()),
            Some(Effect::Unsupported) => {
                let program = Program::Pcs;
                let reason = Reason::Unsupported;
                let command = name.span().union(arguments.span());
                self.handled.push(command);
                self.contents.skipped.push(SkippedCall {
                    program,
                    reason,
                    error: reason.error(name.text(), program, name.span()),
                    command,
                });
            }
            _ => {}
        }
    }

    fn record(&mut self, invocation: Invocation) {
        self.note_tool(&invocation.words);
        if let Some(all) = self
            .contents
            .invocations
            .as_mut()
            .filter(|_| !self.surroundings.is_data)
        {
            all.push(invocation);
        }
        // The invocation stands for the scripts in its arguments and input, too.
        self.surroundings.is_data = true;
    }

    fn read_call(&mut self, call: Call, command: Command, is_executed: bool, is_piped: bool) {
        if !is_executed && is_prose(&call.arguments) {
            return;
        }

        // With nested quotes, the arguments can end up outside the inner script.
        if self.depth == 0 || !call.arguments.is_empty() || command.input.is_some() {
            self.handled.push(call.span);
        }
        self.contents.has_calls = true;
        let mut effect = call.program.effect(&call.arguments);
        // An edit matters only for what earlier commands have defined.
        let setup = self.contents.setups().next().map(|setup| setup.program);
        let follows_own = self.last_program().or(setup) == Some(call.program);
        // Under such conditions, a later task can certainly undo the edit.
        let is_plain_task =
            self.contents.play.is_some() && self.conditions.iter().all(Condition::is_constant);
        let is_certain = is_plain_task || (!call.is_optional && !self.contents.is_guide);
        if calls::is_reset(call.program, &call.arguments) {
            effect = if follows_own {
                Effect::Changes
            } else {
                Effect::Acts
            };
        } else if effect == Effect::Unsupported
            && follows_own
            && is_certain
            && calls::is_edit(call.program, &call.arguments)
        {
            effect = Effect::Changes;
        } else if matches!(effect, Effect::Unknown { .. }) && is_open_quorum_call(&call) {
            effect = Effect::Acts;
        }
        // A sentence can quote a command, with any punctuation.
        let is_sentence = call.is_in_prose && effect != Effect::Changes;
        if effect != Effect::Reads && !is_sentence {
            self.contents.repairs.note_alteration(command.typography);
        }
        let reads_input =
            call.program == Program::Crm && matches!(effect, Effect::ReadsInput | Effect::Loads);
        let reason = match command.input {
            Some(input) if reads_input => {
                self.handled.push(input.span());
                self.contents.blocks.push(input.span());
                let lines = paste::lines(&input).collect();
                let text = CrmText {
                    lines,
                    trust: Trust::Input,
                    may_be_wrapped: false,
                    may_be_truncated: false,
                    is_typed: !call.subcommands().contains(&"load"),
                };
                return self.contents.parts.push(Part::Crm(text));
            }
            None if reads_input && is_piped => Some(Reason::File),
            _ => skipped::reason(&call, effect, is_executed),
        };
        if let Some(reason) = reason {
            return self.contents.skipped.push(SkippedCall::new(&call, reason));
        }
        if effect != Effect::Changes {
            self.contents
                .operations
                .extend((effect == Effect::Acts).then(|| call.name.span()));
            if effect == Effect::Acts && concerns_corosync(&call) {
                self.read_corosync_call(call, command.error);
            }
            return;
        }

        if let Some(error) = command.error {
            // The words after a missing quote are only a guess.
            if command.is_unclosed {
                return self.reject(&call, error);
            }

            if call.is_in_prose {
                self.contents.repairs.note(Repair::Joined, error.span);
            } else {
                self.contents.errors.push(error);
            }
        }
        self.contents.parts.push(Part::Call(call));
    }

    fn read_corosync_call(&mut self, call: Call, syntax_error: Option<SyntaxError>) {
        if self.kind == BlockKind::Script {
            self.contents.errors.extend(syntax_error);
        }
        if let Some(error) = device_error(&call) {
            return self.reject(&call, error);
        }

        let mut conditions = self.conditions.clone();
        // `corosync.conf` has no copy.
        conditions.retain(|condition| !matches!(condition, Condition::Pushed(_)));
        self.contents
            .corosync_calls
            .push(CorosyncCall { call, conditions });
    }

    fn reject(&mut self, call: &Call, error: SyntaxError) {
        let reason = if call.is_in_prose {
            Reason::Ambiguous
        } else {
            Reason::Arguments
        };
        let skipped = SkippedCall {
            error,
            ..SkippedCall::new(call, reason)
        };
        self.contents.skipped.push(skipped);
    }

    /// Reads the text that a command other than a call passes on: a here-document, a file that it writes, or a variable.
    fn read_data(&mut self, mut command: Command, is_optional: bool) {
        let name = command.name().to_owned();
        let is_interpreter = INTERPRETERS.iter().any(|it| name.starts_with(it));
        let is_shown = name == "cat" && command.output.is_none();
        let is_shell = command
            .words
            .iter()
            .any(|it| matches!(shell::base_name(it), "sh" | "bash" | "ssh" | "su"));
        let text = match &command.output {
            Some(file) if !file.text().starts_with(['&', '2']) && !file.text().contains("log") => {
                take_printed(&mut command)
            }
            _ => None,
        };
        if let Some(text) = text.or(command.input) {
            let kind = match text.text() {
                // `: <<END` comments out several lines.
                _ if name == ":" => return self.handled.push(text.span()),
                _ if is_interpreter => return,
                script if is_shell || shell::has_shebang(script) => BlockKind::Script,
                _ if is_shown => BlockKind::Prose,
                _ => BlockKind::Data,
            };
            let condition = if is_shell {
                calls::remote_target(&command.words).map(Condition::Named)
            } else {
                Some(Condition::Quoted(text.span().start()))
            };
            self.conditions.extend(condition);
            return self.read_nested(&text, kind, is_optional || !is_shell);
        }

        let assignment = command
            .words
            .last()
            .filter(|it| shell::assigned_name(it.text()).is_some());
        if let Some((_, value)) = assignment
            .and_then(|it| it.split_once('='))
            .filter(|_| command.words.len() <= 2)
            && (calls::mentions_program(value.text())
                || value.text().lines().any(crmsh::is_definition))
            && !value.text().starts_with("$(")
            // `PCS="sudo pcs"` only names the program.
            && !matches!(value.text().rsplit([' ', '/']).next(), Some("pcs" | "crm"))
        {
            self.conditions
                .push(Condition::Quoted(value.span().start()));
            self.read_nested(&value, BlockKind::Prose, true);
        }
    }
}

/// Takes the text that `cat`, `tee` or `echo` prints.
fn take_printed(command: &mut Command) -> Option<SpannedText> {
    match command.name() {
        "cat" | "tee" => command.input.take(),
        "echo" | "printf" => {
            let words = command.words[1..]
                .iter()
                .skip_while(|it| it.text().starts_with('-'));
            Some(SpannedText::join(words).replace("\\n", "\n"))
        }
        _ => None,
    }
}
