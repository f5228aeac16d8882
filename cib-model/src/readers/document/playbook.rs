//! Extracts the commands and embedded files of Ansible playbooks, Salt states and other YAML.

use std::rc::Rc;

use super::task_conditions::{TaskConditions, has_salt_test};
use super::{Block, BlockKind, Condition, modules};
use crate::readers::calls::{Effect, Program, mentions_program, tools};
use crate::readers::draft::{SpannedText, values};
use crate::readers::shell::may_be_secret;
use crate::readers::skipped::{SkippedCall, find_mentions};
use crate::readers::yaml::{self, Entry, Node, Value};
use crate::text::hash::HashSet;
use crate::text::{Span, SyntaxError};

/// The limit for the text that all loops of a file expand to, in bytes.
const MAX_LOOP_BYTES: usize = 1 << 20;

const LOOP_KEYS: [&str; 3] = ["loop", "with_items", "with_list"];
/// The endings of keys whose values describe or test a task.
const DESCRIPTION_KEYS: [&str; 11] = [
    "name",
    "msg",
    "description",
    "when",
    "until",
    "that",
    "label",
    "regexp",
    "prompt",
    "tags",
    "notify",
];
/// The parameters that Ansible removes from a command in free form.
const MODULE_PARAMETERS: [&str; 5] = ["creates=", "removes=", "chdir=", "executable=", "warn="];

/// How the strings below a key are used.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Usage {
    Shell,
    /// A script directly after the name of a module, as in `shell: ...`. Ansible splits and joins it before the shell runs.
    FreeForm,
    /// The module `command`, which uses no shell: a line break only separates words, and a `;` ends no list of nodes.
    Command,
    Other,
}

/// The literal items of a loop, and the name of its variable.
#[derive(Clone, Copy)]
struct Loop<'y> {
    items: &'y [Rc<Node>],
    variable: &'y str,
}

/// Returns the blocks of a YAML file, or `None` if it is not valid YAML. Adds the calls outside them to `skipped`.
pub(super) fn blocks(
    text: &SpannedText,
    errors: &mut Vec<SyntaxError>,
    skipped: &mut Vec<SkippedCall>,
) -> Option<Vec<Block>> {
    let roots = match yaml::parse_template(text) {
        Ok(roots) => roots,
        Err(error) => {
            errors.extend(mentions_program(text.text()).then_some(error));
            return None;
        }
    };
    // Any plain text is a valid YAML scalar.
    if roots
        .iter()
        .all(|it| matches!(it.value, Value::Null | Value::Scalar(_)))
    {
        return None;
    }

    let (blocks, mut read) = task_blocks(&roots, errors, skipped);
    read.extend(comments(text));
    skipped.extend(find_mentions(text, read, false));
    Some(blocks)
}

/// Returns the blocks in parsed YAML, and the spans of the strings that were read.
pub(super) fn task_blocks(
    roots: &[Rc<Node>],
    errors: &mut Vec<SyntaxError>,
    skipped: &mut Vec<SkippedCall>,
) -> (Vec<Block>, Vec<Span>) {
    let mut walker = Walker {
        visited: HashSet::default(),
        blocks: Vec::new(),
        read: Vec::new(),
        loop_bytes: 0,
        tasks: TaskConditions::default(),
        errors,
        skipped,
    };
    for root in roots {
        walker.walk(root, Usage::Other, None);
    }
    (walker.blocks, walker.read)
}

/// Returns the spans from each `#` that can start a comment to the end of its line.
fn comments(text: &SpannedText) -> impl Iterator<Item = Span> {
    let mut end = 0;
    text.text().split_inclusive('\n').filter_map(move |line| {
        end += line.len();
        let start = line.find(" #").filter(|_| !line.starts_with('#'));
        let start = start.or(line.starts_with('#').then_some(0))?;
        Some(text.slice(end - line.len() + start..end).span())
    })
}

struct Walker<'y> {
    visited: HashSet<*const Node>,
    blocks: Vec<Block>,
    /// The spans of the strings that are blocks or descriptions.
    read: Vec<Span>,
    loop_bytes: usize,
    tasks: TaskConditions,
    errors: &'y mut Vec<SyntaxError>,
    skipped: &'y mut Vec<SkippedCall>,
}

impl<'y> Walker<'y> {
    /// Collects the blocks below a node. Returns whether they use the variable of the loop.
    fn walk(&mut self, node: &'y Node, usage: Usage, repeated: Option<Loop<'y>>) -> bool {
        // An alias repeats what was read at its anchor.
        if !self.visited.insert(node) {
            return false;
        }
        if let Some(text) = node.literal() {
            self.read.push(text.span());
            // One line of output, as a test expects it, lacks the lines that belong to it.
            if usage == Usage::Other
                && !text.text().trim().contains('\n')
                && crate::readers::pcs::is_output_line(text.text())
            {
                return false;
            }
            if usage == Usage::FreeForm {
                return self.push(&trim_after_backslashes(text), Usage::Shell, repeated);
            }
            return self.push(text, usage, repeated);
        }
        let Value::List(items) = &node.value else {
            return self.walk_mapping(node, usage, repeated);
        };
        if let Some(command) = argument_list(items, usage) {
            self.read.push(command.span());
            return self.push(&command, Usage::Command, repeated);
        }

        let first = self.blocks.len();
        let walk = |used, item: &'y Rc<Node>| self.walk(item, usage, repeated) | used;
        let is_used = items.iter().fold(false, walk);
        if has_salt_test(items) {
            self.restrict(first, &[Condition::Branch(node.span.start())]);
        }
        is_used
    }

    /// Adds conditions to the blocks from this index on.
    fn restrict(&mut self, first: usize, conditions: &[Condition]) {
        for block in &mut self.blocks[first..] {
            block.conditions.extend_from_slice(conditions);
        }
    }

    fn walk_mapping(&mut self, node: &'y Node, outer: Usage, repeated: Option<Loop<'y>>) -> bool {
        let list = LOOP_KEYS.iter().find_map(|key| node.get(key));
        let repeated = match list.map(|it| &it.value) {
            Some(Value::List(items)) => {
                let name = node.get("loop_control").and_then(|it| it.get("loop_var"));
                let variable = name.map_or("item", Node::as_str);
                Some(Loop { items, variable })
            }
            Some(_) => None,
            None => repeated,
        };
        let conditions = self.tasks.enter(node);
        let mut is_used = false;
        let first = self.blocks.len();

        for entry in node.entries() {
            let key = entry.key.as_str();
            let value = &entry.value;
            if LOOP_KEYS.contains(&key) {
                continue;
            }

            let module = modules::command(entry, node, self.skipped);
            if let Some(command) = module.or_else(|| salt_id(entry)) {
                self.read.push(command.span());
                is_used |= self.push(&command, Usage::Shell, repeated);
                continue;
            }

            let usage = match key.rsplit('.').next().unwrap_or_default() {
                "command" | "argv" => Usage::Command,
                "cmd" | "name" | "names" if outer != Usage::Other => outer,
                "shell" | "raw" | "action" | "local_action"
                    if outer == Usage::Other && value.literal().is_some() =>
                {
                    Usage::FreeForm
                }
                "shell" | "cmd" | "raw" | "script" | "run" | "runcmd" | "action"
                | "local_action" => Usage::Shell,
                _ if key.starts_with("cmd.") => Usage::Shell,
                key if DESCRIPTION_KEYS.iter().any(|it| key.ends_with(it)) => {
                    let texts = value.literals().filter(|it| !it.text().contains("lookup("));
                    self.read.extend(texts.map(SpannedText::span));
                    continue;
                }
                _ => Usage::Other,
            };
            let start = self.blocks.len();
            is_used |= self.walk(value, usage, repeated);
            if matches!(key, "handlers" | "rescue") {
                for block in &mut self.blocks[start..] {
                    let offset = block.text.span().start();
                    block.conditions.push(Condition::Branch(offset));
                }
            }
        }

        if let Some(list) = list.filter(|_| !is_used) {
            is_used = self.walk(list, Usage::Other, None);
        }
        self.restrict(first, &conditions);
        if node.get("when").is_some() {
            self.blocks[first..]
                .iter_mut()
                .for_each(|it| it.is_conditional = true);
        }
        is_used
    }

    /// Adds the block for a string, once for each item if it uses the variable of the loop.
    fn push(&mut self, text: &SpannedText, usage: Usage, repeated: Option<Loop<'y>>) -> bool {
        let repeated =
            repeated.filter(|it| usage != Usage::Other && text.text().contains(it.variable));
        let Some(Loop { items, variable }) = repeated.filter(|_| self.loop_bytes <= MAX_LOOP_BYTES)
        else {
            self.blocks.push(block(text.clone(), usage));
            return false;
        };

        let mut is_used = false;
        for item in items {
            let expanded = substitute(text, |it| look_up(it, variable, item), &mut self.read);
            is_used |= expanded.text() != text.text();
            self.loop_bytes += expanded.text().len().max(text.text().len());
            if self.loop_bytes > MAX_LOOP_BYTES {
                let message =
                    "the loops expand to more than 1 MiB: the remaining items are not checked";
                let help = "run the playbook on a test cluster, then check the output of `cibadmin --query`";
                self.errors
                    .push(SyntaxError::new(text.slice(0..0).span(), message, help));
                break;
            }
            self.blocks.push(block(expanded, usage));
        }
        is_used
    }
}

/// Removes the spaces after a backslash that is the last word of its line, outside quotes. Ansible continues such a line
/// (`split_args` in `parsing/splitter.py`).
fn trim_after_backslashes(script: &SpannedText) -> SpannedText {
    let mut trimmed = SpannedText::default();
    let mut quote = None;
    let (mut copied, mut start) = (0, 0);
    for line in script.text().split('\n') {
        let mut previous = ' ';
        for c in line.chars() {
            match quote {
                _ if previous == '\\' => {}
                None if matches!(c, '"' | '\'') => quote = Some(c),
                Some(open) if open == c => quote = None,
                _ => {}
            }
            previous = c;
        }

        let words = line.trim_end_matches(' ');
        let spaces = start + words.len()..start + line.len();
        start = spaces.end + 1;
        if quote.is_some() || spaces.is_empty() || words.rsplit(' ').next() != Some("\\") {
            continue;
        }
        // Ansible fills in the variables later, so their values keep the spaces.
        let is_written = script
            .slice(spaces.clone())
            .parts()
            .all(|part| part.is_verbatim);
        if is_written {
            trimmed.push(&script.slice(copied..spaces.start));
            copied = spaces.end;
        }
    }
    trimmed.push(&script.slice(copied..script.text().len()));
    trimmed
}

/// Returns the id of a Salt state if that is its command.
fn salt_id(state: &Entry) -> Option<SpannedText> {
    let function = state.value.entries().first();
    let name = function.map_or(state.value.as_str(), |it| it.key.as_str());
    let mut arguments = function.into_iter().flat_map(|it| it.value.items());
    let is_command = name.starts_with("cmd.")
        && !arguments.any(|it| it.get("name").or_else(|| it.get("names")).is_some());
    state.key.literal().filter(|_| is_command).cloned()
}

/// Joins a list such as `[sudo, pcs, property, set, a=b]` into a command. Elsewhere than in a task, it can be a list of
/// packages.
fn argument_list(items: &[Rc<Node>], usage: Usage) -> Option<SpannedText> {
    let program =
        |it: &Node| Program::from_name(it.as_str()).filter(|_| !it.as_str().contains(' '));
    let mut numbered = items.iter().enumerate();
    let found = numbered.find_map(|(at, it)| Some((at, program(it)?)));
    let has_tool = items
        .iter()
        .any(|it| tools::names().any(|name| it.as_str().ends_with(name)));
    if found.is_none() && !has_tool {
        return None;
    }
    let words: Option<Vec<_>> = items.iter().map(|it| it.literal().cloned()).collect();
    let words = words?;
    let is_call = usage != Usage::Other
        || found.is_some_and(|(at, program)| program.effect(&words[at + 1..]) == Effect::Changes);
    is_call.then(|| SpannedText::join(&words.iter().map(modules::quoted).collect::<Vec<_>>()))
}

/// Evaluates `item`, `item.key` or `item['key']`.
fn look_up<'y>(expression: &str, variable: &str, item: &'y Node) -> Option<&'y SpannedText> {
    const MAX_VALUE_LENGTH: usize = 4096;
    let path = expression.strip_prefix(variable)?;
    let key = path
        .strip_prefix('.')
        .or_else(|| path.strip_prefix('[')?.strip_suffix(']'));
    let node = match key {
        Some(key) => item.get(key.trim_matches(['"', '\'']))?,
        None => path.is_empty().then_some(item)?,
    };
    node.literal()
        .filter(|it| it.text().len() <= MAX_VALUE_LENGTH)
}

/// Replaces the expressions that `look_up` can evaluate. A value gets the span of its expression, unless it is most of
/// the command. Adds the spans of the values to `read`.
fn substitute<'y>(
    text: &SpannedText,
    look_up: impl Fn(&str) -> Option<&'y SpannedText>,
    read: &mut Vec<Span>,
) -> SpannedText {
    let all = text.text();
    let mut expanded = SpannedText::default();
    let mut copied = 0;
    for (at, _) in all.match_indices("{{") {
        let Some(length) = values::placeholder_length(&all[at..]).filter(|_| at >= copied) else {
            continue;
        };
        let Some(value) = all
            .get(at + 2..at + length - 2)
            .and_then(|it| look_up(it.trim()))
        else {
            continue;
        };

        let is_only = copied == 0 && all[at + length..].trim().is_empty();
        if is_only
            && value.text().split_whitespace().count() >= all[..at].split_whitespace().count()
        {
            let start = value.span().start();
            expanded.push(&SpannedText::replaced(&all[..at], Span::new(start, start)));
            expanded.push(value);
            read.push(value.span());
            return expanded;
        }

        let name = all[..at].trim_end().rsplit(' ').next().unwrap_or_default();
        let is_secret = [name, &all[at..at + length], value.text()]
            .into_iter()
            .any(may_be_secret);
        if !is_secret && expanded.text().len() <= MAX_LOOP_BYTES {
            expanded.push(&text.slice(copied..at));
            copied = at + length;
            read.push(value.span());
            expanded.push(&SpannedText::replaced(
                value.text(),
                text.slice(at..copied).span(),
            ));
        }
    }

    expanded.push(&text.slice(copied..all.len()));
    expanded
}

fn block(text: SpannedText, usage: Usage) -> Block {
    if usage == Usage::Other {
        let is_file = text.text().trim().contains('\n');
        let kind = if is_file {
            BlockKind::Data
        } else {
            BlockKind::Prose
        };
        return Block {
            conditions: vec![Condition::Quoted(text.span().start())],
            ..Block::new(text, kind)
        };
    }

    let mut script = SpannedText::default();
    let mut at = 0;
    for word in text.text().split_inclusive([' ', '\n']) {
        let content = word.trim_end_matches([' ', '\n']);
        let end = at + content.len();
        let next = at + word.len();
        if !MODULE_PARAMETERS
            .iter()
            .any(|it| word.starts_with(it) && !word.contains("{{"))
        {
            let is_list = word.starts_with("pcmk_") && !word.contains(['"', '\'', '\\']);
            let word = text.slice(at..end);
            if usage == Usage::Command && is_list {
                script.push(&word.replace(";", "\\;"));
            } else {
                script.push(&word);
            }
        }
        let separator = text.slice(end..next);
        if usage == Usage::Command && separator.text() == "\n" {
            script.push(&SpannedText::replaced(" ", separator.span()));
        } else {
            script.push(&separator);
        }
        at = next;
    }
    Block::new(script, BlockKind::Script)
}
