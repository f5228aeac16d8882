//! Tracks the conditions, loops and functions around the commands of a script.

use super::{Command, MAX_BRANCHES, Separator, base_name};
use crate::input::draft::SpannedText;
use crate::text::Span;

/// The state between two commands. A branch is identified by the offset at which it starts.
#[derive(Default)]
pub(super) struct Nesting {
    /// For each open condition, loop, group and function: its current branch, unless its commands always run.
    levels: Vec<Option<u32>>,
    /// The open function, and the number of levels outside of it.
    function: Option<(String, usize)>,
    /// The branch after `&&` or `||`.
    guard: Option<u32>,
    /// The number of open parentheses in that branch.
    subshells: usize,
    /// For each loop whose `do` is still to come: whether its body may not run at all.
    loop_heads: Vec<bool>,
}

impl Nesting {
    /// Removes the keywords at the start of the next command, and records what surrounds it.
    pub(super) fn place(&mut self, command: &mut Command) {
        let keywords = self.read_keywords(&command.words);
        command.words.drain(..keywords);
        command.is_nested = !self.levels.is_empty();
        command.function = self.function.as_ref().map(|(name, _)| name.clone());
        let levels = self.levels.iter().rev().take(MAX_BRANCHES);
        command.branches = levels.chain([&self.guard]).flatten().copied().collect();
        let end = command.span.map(Span::end);
        match command.separator {
            Separator::Or => self.guard = end,
            Separator::And if !is_step(command) => self.guard = end,
            Separator::Sequence if !command.words.is_empty() && self.subshells == 0 => {
                self.guard = None;
            }
            _ => {}
        }
    }

    /// Passes the operator at the start of `rest`, after the command that it ends.
    pub(super) fn pass_operator(&mut self, rest: &str, offset: u32) {
        match rest.as_bytes() {
            [b';', b';', ..] => self.start_branch(offset),
            [b'(', ..] if self.guard.is_some() => self.subshells += 1,
            [b')', ..] if self.subshells > 0 => {
                self.subshells -= 1;
                self.guard.take_if(|_| self.subshells == 0);
            }
            _ => {}
        }
    }

    fn start_branch(&mut self, offset: u32) {
        if let Some(level) = self.levels.last_mut() {
            *level = Some(offset);
        }
    }

    /// Returns the number of leading keywords, and updates the levels.
    fn read_keywords(&mut self, words: &[SpannedText]) -> usize {
        for (at, word) in words.iter().enumerate() {
            let next = words.get(at + 1).map_or("", SpannedText::text);
            let is_function = next == "()" || at > 0 && words[at - 1].text() == "function";
            match word.text() {
                "for" | "select" => {
                    self.levels.push(self.guard.take());
                    self.loop_heads.push(!has_certain_item(&words[at..]));
                    return words.len();
                }
                "while" | "until" => {
                    self.levels.push(self.guard.take());
                    self.loop_heads.push(true);
                }
                "do" => {
                    if self.loop_heads.pop() == Some(true) {
                        self.start_branch(word.span().start());
                    }
                }
                "case" => {
                    self.levels.push(Some(word.span().start()));
                    return words.len();
                }
                "if" | "{" => self.levels.push(self.guard.take()),
                "fi" | "done" | "esac" | "}" => {
                    self.levels.pop();
                    self.function
                        .take_if(|(_, depth)| self.levels.len() <= *depth);
                }
                "then" | "else" | "elif" => self.start_branch(word.span().start()),
                "!" | "function" | "()" => {}
                text if is_function
                    || text.ends_with("()") && !text.contains('=')
                    || text.ends_with("(){") =>
                {
                    let name = text.trim_end_matches(['(', ')', '{']);
                    self.function
                        .get_or_insert((name.to_owned(), self.levels.len()));
                    self.levels.extend(text.ends_with('{').then_some(None));
                }
                _ => return at,
            }
        }
        words.len()
    }
}

/// Returns whether the words are the head of a `for` loop whose list cannot be empty, such as `for n in 1 2`.
fn has_certain_item(head: &[SpannedText]) -> bool {
    let is_expanded = |item: &SpannedText| {
        item.text().contains(['$', '`', '*', '?']) || item.text().contains("{{")
    };
    match head {
        [keyword, _, is_in, first, ..] => {
            keyword.text() == "for" && is_in.text() == "in" && !is_expanded(first)
        }
        _ => false,
    }
}

/// Returns whether a command before `&&` is expected to succeed, so that it is not a test.
fn is_step(command: &Command) -> bool {
    let has = |names: &[&str]| {
        command
            .words
            .iter()
            .any(|it| names.contains(&base_name(it)))
    };
    matches!(command.name(), "cd" | "echo" | "sleep")
        || has(&["crm", "pcs"]) && !has(&["config", "list", "show", "status"])
}
