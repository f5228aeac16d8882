//! Separates the shell commands of a block from its other lines, and follows the scripts and files that they embed.

use super::session::{Lead, emphasized, is_hash_a_prompt, logical_line_end, may_be_shell};
use super::{Block, BlockKind, Condition, Contents, Part, continuation, languages};
use crate::input::calls::{self, Call, Effect, Program, Target, is_sentence};
use crate::input::crmsh::{self, CrmText, Trust};
use crate::input::draft::{Repair, SpannedText};
use crate::input::paste;
use crate::input::shell::{self, CallOrder, Command, Scanner, Separator, Syntax};
use crate::input::skipped::{self, Reason, SkippedCall};
use crate::text::{Span, SyntaxError};

/// The limit for scripts within scripts, such as `ssh node1 "sh -c '...'"`.
const MAX_DEPTH: usize = 8;

/// Adds the contents of a block. With `is_optional`, its calls may not run.
pub(super) fn read(block: &Block, is_optional: bool, contents: &mut Contents) {
    let mut reader = Reader {
        contents,
        kind: block.kind,
        is_optional,
        depth: 0,
        conditions: block.conditions.clone(),
        handled: Vec::new(),
    };
    let text = reader.read_block(&block.text);
    let handled = reader.handled;
    let is_guide = matches!(block.kind, BlockKind::Code | BlockKind::Prose);
    contents
        .skipped
        .extend(skipped::find_mentions(&text, handled, is_guide));
    contents
        .branches
        .extend(block.is_conditional.then(|| text.span()));
}

struct Reader<'c> {
    contents: &'c mut Contents,
    kind: BlockKind,
    is_optional: bool,
    depth: usize,
    /// The conditions of the current command.
    conditions: Vec<Condition>,
    /// The spans of the calls, definitions and comments, which need no search for missed calls.
    handled: Vec<Span>,
}

impl Reader<'_> {
    /// Reads a block, and returns its text without the damage from copying.
    fn read_block(&mut self, text: &SpannedText) -> SpannedText {
        let repairs = &mut self.contents.repairs;
        let lines = match self.kind {
            BlockKind::Script | BlockKind::Data => paste::lines(text).collect(),
            BlockKind::Prose => paste::clean_lines(text, repairs).collect(),
            BlockKind::Code => paste::unpadded_lines(text, repairs),
            BlockKind::Plain => {
                paste::rejoin_commands(paste::unpadded_lines(text, repairs), repairs)
            }
        };
        let text = paste::join_lines(lines);
        if matches!(self.kind, BlockKind::Code | BlockKind::Data) {
            self.contents.blocks.push(text.span());
        }
        self.read_lines(&text);
        self.contents.record_conditions(&self.conditions);
        text
    }

    fn read_lines(&mut self, block: &SpannedText) {
        let text = block.text();
        let is_script = self.kind == BlockKind::Script;
        let syntax = if is_script {
            Syntax::Script
        } else {
            Syntax::Mixed
        };
        let mut scanner = Scanner::new(block, syntax).with_variables();
        let mut order = CallOrder::new(syntax, may_call);
        let hash_is_prompt =
            !is_script && self.kind != BlockKind::Data && is_hash_a_prompt(text, self.kind);
        let (mut others, mut script, mut at) = (Vec::new(), Vec::new(), 0);
        while at < text.len() {
            let end = logical_line_end(text, at, hash_is_prompt);
            let written = &text[at..end];
            let lead = if is_script {
                Lead::default()
            } else {
                Lead::of(written, hash_is_prompt)
            };
            let typed = written[lead.length..].trim();
            // Guides omit the program name of `crm configure`.
            let omits_program = lead.is_prompt && typed.starts_with("configure ");
            let is_definition = (!lead.is_prompt || omits_program) && crmsh::is_definition(typed);
            if is_definition || typed.starts_with('#') {
                self.handled.push(block.slice(at..end).span());
                at += if omits_program { lead.length } else { 0 };
            } else if let Some(inner) =
                emphasized(&block.slice(at + lead.length..end)).filter(|_| !is_script)
            {
                self.read_nested(
                    &inner,
                    if lead.is_prompt {
                        BlockKind::Code
                    } else {
                        self.kind
                    },
                    false,
                );
                at = end;
                continue;
            } else if is_script
                || lead.is_prompt
                || scanner.awaits_command()
                || may_be_shell(typed, self.kind, &order)
            {
                let mut line = scanner.read_line(at + lead.length);
                let repairs = &mut self.contents.repairs;
                continuation::join_arguments(
                    &mut line,
                    (block, at),
                    &mut scanner,
                    self.kind,
                    repairs,
                );
                let is_executed = is_script || lead.is_prompt;
                let is_read = |it: &Command| is_relevant(it) || order.calls_function(it);
                if is_executed || line.commands.iter().any(is_read) {
                    self.handled.extend(line.comment);
                    self.contents.is_guide |= lead.is_prompt && self.kind == BlockKind::Plain;
                    at = line.end;
                    if is_script {
                        script.extend(line.commands);
                    } else {
                        languages::read(std::mem::take(&mut others), self.kind, self.contents);
                        self.read_commands(order.advance(line.commands), is_executed);
                    }
                    continue;
                }
                // The line can still be a jump.
                order.advance(line.commands);
                scanner.discard_after(end);
            }
            others.extend(paste::lines(&block.slice(at..end)));
            at = end;
        }
        let mut commands = order.advance(script);
        commands.extend(order.finish(&mut self.contents.errors));
        self.read_commands(commands, is_script);
        languages::read(others, self.kind, self.contents);
    }

    fn read_nested(&mut self, text: &SpannedText, kind: BlockKind, is_optional: bool) {
        if self.depth == MAX_DEPTH {
            if calls::mentions_program(text.text()) {
                self.handled.push(text.span());
                self.contents.errors.push(SyntaxError {
                    message: format!("scripts are nested more than {MAX_DEPTH} levels deep: this one is not checked"),
                    help: "move the commands to a separate file".to_owned(),
                    span: text.slice(0..0).span(),
                });
            }
            return;
        }
        let outer = (self.kind, self.is_optional, self.depth);
        (self.kind, self.is_optional, self.depth) =
            (kind, self.is_optional || is_optional, self.depth + 1);
        self.read_block(text);
        (self.kind, self.is_optional, self.depth) = outer;
    }

    fn read_commands(&mut self, commands: Vec<Command>, is_executed: bool) {
        // The text that the previous command writes to a pipe, if it is known.
        let mut piped: Option<Option<SpannedText>> = None;
        let mut is_guarded = false;
        self.contents.record_conditions(&self.conditions);
        let outer = self.conditions.len();
        for mut command in commands {
            let branches = command.branches.iter().copied();
            self.conditions.extend(branches.map(Condition::Branch));
            let jumps = command.jumps.iter().copied();
            self.conditions.extend(jumps.map(Condition::NoJump));
            let is_optional = command.is_nested || is_guarded;
            is_guarded = command.separator == Separator::Or;
            for inner in std::mem::take(&mut command.substitutions) {
                if calls::mentions_program(inner.text()) && is_executed {
                    self.read_nested(&inner, BlockKind::Script, is_optional);
                }
            }
            let is_piped = piped.is_some();
            command.input = command.input.take().or(piped.take().flatten());
            if command.separator == Separator::Pipe {
                piped = Some(take_printed(&mut command));
            }
            let target = calls::find_target(&command.words, is_executed);
            if let Some(Target::Program(at, _) | Target::Script(at)) = target {
                let before = &command.words[..at];
                let wrapper =
                    calls::remote_target(before).or_else(|| calls::unknown_wrapper(before));
                self.conditions.extend(wrapper.map(Condition::Named));
            }
            for copy in calls::pushed_copies(&command.words) {
                self.contents.record_push(&copy, &self.conditions);
            }
            match target {
                Some(Target::Program(at, program)) => {
                    let copy = calls::changed_copy(&command.words, at, program);
                    self.conditions.extend(copy.map(Condition::Pushed));
                    let name = command.words[at].clone();
                    let end = command.span.map_or(0, Span::end).max(name.span().end());
                    let call = Call {
                        program,
                        span: Span::new(name.span().start(), end),
                        name,
                        arguments: command.words.split_off(at + 1),
                        is_optional: self.is_optional || is_optional,
                        is_in_prose: self.kind == BlockKind::Prose && !is_executed,
                    };
                    if is_optional && self.kind == BlockKind::Script && !self.is_optional {
                        self.contents.branches.push(call.span);
                    }
                    self.read_call(call, command, is_executed, is_piped);
                }
                Some(Target::Script(at)) => {
                    // These programs join all their arguments into one script.
                    let mut wrappers = command.words[..at].iter().map(shell::base_name);
                    let is_joined = wrappers.any(|it| matches!(it, "ssh" | "eval"))
                        && !command.words[at - 1].text().ends_with("-c");
                    let end = if is_joined {
                        command.words.len()
                    } else {
                        at + 1
                    };
                    let script = SpannedText::join(&command.words[at..end]);
                    if command.name() == "trap" && !command.is_exit_trap() {
                        self.conditions
                            .push(Condition::Quoted(script.span().start()));
                    }
                    self.read_nested(&script, BlockKind::Script, true);
                }
                None => self.read_data(command, is_optional),
            }
            self.contents.record_conditions(&self.conditions);
            self.conditions.truncate(outer);
        }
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
        let follows_own = self.contents.parts.last().is_some_and(|part| match part {
            Part::Call(earlier) => earlier.program == call.program,
            Part::Crm(_) => call.program == Program::Crm,
            Part::PcsOutput(_) => false,
        });
        let is_certain = !call.is_optional && !self.contents.is_guide;
        if calls::is_reset(call.program, &call.arguments) {
            effect = if follows_own {
                Effect::Changes
            } else {
                Effect::Nothing
            };
        } else if effect == Effect::Unsupported
            && follows_own
            && is_certain
            && calls::is_edit(call.program, &call.arguments)
        {
            effect = Effect::Changes;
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
            return;
        }
        if let Some(error) = command.error {
            // The words after a missing quote are only a guess.
            if error.message.contains("is missing") {
                let reason = if call.is_in_prose {
                    Reason::Ambiguous
                } else {
                    Reason::Arguments
                };
                let skipped = SkippedCall {
                    error,
                    ..SkippedCall::new(&call, reason)
                };
                return self.contents.skipped.push(skipped);
            }
            if call.is_in_prose {
                self.contents.repairs.note(Repair::Joined, error.span);
            } else {
                self.contents.errors.push(error);
            }
        }
        self.contents.parts.push(Part::Call(call));
    }

    /// Reads the text that a command other than a call passes on: a here-document, a file that it writes, or a variable.
    fn read_data(&mut self, mut command: Command, is_optional: bool) {
        let name = command.name().to_owned();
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
        {
            self.conditions
                .push(Condition::Quoted(value.span().start()));
            self.read_nested(&value, BlockKind::Prose, true);
        }
    }
}

/// Returns whether a command, or a script that it embeds, may call crm or pcs.
fn may_call(command: &Command) -> bool {
    let mut scripts = command.substitutions.iter().chain(&command.input);
    calls::find_target(&command.words, true).is_some()
        || scripts.any(|it| calls::mentions_program(it.text()))
}

/// Returns whether a command in mixed text is a call or has a here-document, and so cannot be prose or tool output.
fn is_relevant(command: &Command) -> bool {
    command.input.is_some()
        || match calls::find_target(&command.words, false) {
            Some(Target::Program(at, _)) => !is_prose(&command.words[at + 1..]),
            target => target.is_some(),
        }
}

/// Returns whether the words after a program name are the rest of a sentence.
fn is_prose(words: &[SpannedText]) -> bool {
    let words: Vec<_> = words.iter().map(SpannedText::text).collect();
    let text = words.join(" ");
    !text.contains('=') && is_sentence(&text)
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
