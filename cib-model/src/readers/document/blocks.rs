//! Separates the shell commands of a block from its other lines.

mod commands;
mod early_exit;

use std::rc::Rc;

use super::invocation::Surroundings;
use super::session::{Lead, emphasized, is_hash_a_prompt, logical_line_end, may_be_shell};
use super::{Block, BlockKind, Condition, Contents, continuation, languages};
use crate::readers::calls::{self, Target, Wrappers, is_sentence, tools};
use crate::readers::draft::SpannedText;
use crate::readers::shell::{CallOrder, Command, Scanner, Scope, Syntax, assigned_name};
use crate::readers::{crmsh, paste, skipped};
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
        surroundings: Surroundings::default(),
        scope: None,
        handled: Vec::new(),
    };
    let text = reader.read_block(&block.text);
    let handled = reader.handled;
    let is_guide = matches!(block.kind, BlockKind::Code | BlockKind::Prose);
    contents
        .skipped
        .extend(skipped::find_mentions(&text, handled, is_guide));
    if block.is_conditional {
        contents.branches.push(text.span(), &block.conditions);
    }
}

struct Reader<'c> {
    contents: &'c mut Contents,
    kind: BlockKind,
    is_optional: bool,
    depth: usize,
    /// The conditions of the current command.
    conditions: Vec<Condition>,
    surroundings: Surroundings,
    /// The variables and functions that the next inner script inherits.
    scope: Option<Rc<Scope>>,
    /// The spans of the calls, definitions and comments, which need no search for missed calls.
    handled: Vec<Span>,
}

impl Reader<'_> {
    /// Returns whether every program is listed, and not only the cluster tools.
    fn lists_all(&self) -> bool {
        self.contents.invocations.is_some()
    }

    fn is_wanted(&self, script: &SpannedText) -> bool {
        self.lists_all() || calls::mentions_program(script.text())
    }

    /// Reads a block, and returns its text without the damage from copying.
    fn read_block(&mut self, text: &SpannedText) -> SpannedText {
        let resolved = paste::conflicts::first_versions(text).map(|(resolved, errors)| {
            self.contents.errors.extend(errors);
            resolved
        });
        let text = resolved.as_ref().unwrap_or(text);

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

    fn scanner<'t>(&mut self, block: &'t SpannedText, syntax: Syntax) -> Scanner<'t> {
        if self.lists_all() && syntax == Syntax::Script {
            return Scanner::in_run_order(block, self.scope.take().as_deref());
        }
        Scanner::new(block, syntax).with_variables()
    }

    fn read_lines(&mut self, block: &SpannedText) {
        let text = block.text();
        let is_script = self.kind == BlockKind::Script;
        let syntax = if is_script {
            Syntax::Script
        } else {
            Syntax::Mixed
        };
        let mut scanner = self.scanner(block, syntax);
        let mut order = CallOrder::new(syntax, may_call);
        let hash_is_prompt =
            !is_script && self.kind != BlockKind::Data && is_hash_a_prompt(text, self.kind);
        let has_variables = text.contains('$');

        let mut others = Vec::new();
        let mut script = Vec::new();
        let mut exit_in_text = None;
        let mut at = 0;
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
            let is_definition = (!lead.is_prompt || omits_program)
                && !self.lists_all()
                && crmsh::is_definition(typed);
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
                repairs.note_alteration(line.alteration.filter(|_| is_script));
                // The calls can get their values from these commands.
                for command in line.commands.iter().filter(|it| sets_variable(it)) {
                    repairs.note_alteration(command.typography.filter(|_| has_variables));
                }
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
                let commands = order.advance(line.commands);
                exit_in_text = exit_in_text.or_else(|| self.find_exit_in_text(&commands, text));
                scanner.discard_after(end);
            }
            others.extend(paste::lines(&block.slice(at..end)));
            at = end;
        }

        if let Some(exit) = exit_in_text {
            self.note_if_early(&exit);
        }
        self.contents.errors.extend(scanner.limit_error());
        let mut commands = order.advance(script);
        if let Some(exit) = self.find_exit(&commands, text) {
            self.read_with_exit(std::mem::take(&mut commands), exit);
        }
        commands.extend(order.finish(&mut self.contents.errors));
        self.read_commands(commands, is_script);
        languages::read(others, self.kind, self.contents);
    }

    fn read_nested(&mut self, text: &SpannedText, kind: BlockKind, is_optional: bool) {
        if self.depth == MAX_DEPTH {
            if self.is_wanted(text) {
                self.handled.push(text.span());
                let message = format!(
                    "scripts are nested more than {MAX_DEPTH} levels deep: this one is not checked"
                );
                let help = "move the commands to a separate file";
                self.contents
                    .errors
                    .push(SyntaxError::new(text.slice(0..0).span(), message, help));
            }
            return;
        }

        let outer = (self.kind, self.is_optional, self.depth);
        (self.kind, self.is_optional, self.depth) =
            (kind, self.is_optional || is_optional, self.depth + 1);
        self.read_block(text);
        (self.kind, self.is_optional, self.depth) = outer;
    }
}

/// Returns whether a command, or a script that it embeds, may call crm or pcs.
fn may_call(command: &Command) -> bool {
    let mut scripts = command.substitutions.iter().chain(&command.input);
    calls::find_target(&command.words, true).is_some()
        || calls_other_tool(command)
        || scripts.any(|it| calls::mentions_program(it.text()))
}

fn sets_variable(command: &Command) -> bool {
    matches!(
        command.name(),
        "for" | "export" | "local" | "readonly" | "declare"
    ) || command
        .words
        .first()
        .is_some_and(|word| assigned_name(word.text()).is_some())
}

/// Returns whether a command in mixed text is a call or has a here-document, and so cannot be prose or tool output.
fn is_relevant(command: &Command) -> bool {
    command.input.is_some()
        || calls_other_tool(command)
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

fn calls_other_tool(command: &Command) -> bool {
    tools::rewrite(&command.words[Wrappers::of(&command.words).length..], None).is_some()
}
