//! Links each branch to the test that decides it, where that is one simple command.

use super::{Command, Separator};
use crate::readers::draft::SpannedText;
use crate::text::hash::HashMap;

/// The condition under which a branch is taken.
#[derive(Debug, Clone, Copy)]
pub(in crate::readers) enum Truth {
    /// A comparison of literal values has this result.
    Known(bool),
    /// The command with this [number](Command::test) succeeds, or else fails.
    Test { number: usize, succeeds: bool },
}

impl Truth {
    pub(super) fn negated(self) -> Self {
        match self {
            Self::Known(value) => Self::Known(!value),
            Self::Test { number, succeeds } => Self::Test {
                number,
                succeeds: !succeeds,
            },
        }
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct Conditions {
    /// The conditions of the branches, by their offsets.
    branches: HashMap<u32, Option<Truth>>,
    /// The condition of each `if` that is open.
    open: Vec<Option<Truth>>,
    /// Whether the innermost `if` has not reached its `then`.
    awaits_then: bool,
}

impl Conditions {
    /// Passes the keywords before a command, and gives it the conditions of its branches.
    pub(super) fn enter(&mut self, command: &mut Command, keywords: &[SpannedText]) {
        for keyword in keywords {
            let start = keyword.span().start();
            let innermost = self.open.last().copied().flatten();
            match keyword.text() {
                "if" => self.open.push(None),
                "then" => drop(self.branches.insert(start, innermost)),
                "else" => drop(self.branches.insert(start, innermost.map(Truth::negated))),
                "elif" => self.decide(None),
                "fi" => drop(self.open.pop()),
                _ => continue,
            }
            self.awaits_then = false;
        }

        // The last of several tests decides.
        if self.awaits_then && !command.words.is_empty() {
            self.decide(None);
        }
        let truth = |branch: &u32| Some((*branch, (*self.branches.get(branch)?)?));
        command.conditions = command.branches.iter().filter_map(truth).collect();
        let mut conditions = command.conditions.iter();
        if matches!(command.name(), "break" | "continue" | "exit" | "return")
            && conditions.any(|(_, truth)| matches!(truth, Truth::Known(false)))
        {
            command.words.clear();
        }
    }

    /// Records a command as the test of the branches after it. `end` is the offset of its separator.
    pub(super) fn record(&mut self, command: &Command, keywords: &[SpannedText], end: u32) {
        let truth = command.success;
        match command.separator {
            Separator::Sequence if keywords.iter().any(|keyword| keyword.text() == "if") => {
                self.decide(truth);
                self.awaits_then = true;
            }
            Separator::And => {
                // In `a || b && c`, `c` also runs if `b` does not.
                if let (None, Some(branch)) = (truth, command.branches.first()) {
                    self.branches.remove(branch);
                }
                self.branches.insert(end, truth);
            }
            Separator::Or => drop(self.branches.insert(end, truth.map(Truth::negated))),
            _ => {}
        }
    }

    fn decide(&mut self, truth: Option<Truth>) {
        if let Some(innermost) = self.open.last_mut() {
            *innermost = truth;
        }
    }
}

/// Returns the result of a test such as `[ 0 = 1 ]`, if it has only literal values.
pub(super) fn evaluate(words: &[SpannedText]) -> Option<bool> {
    let words: Vec<_> = words.iter().map(SpannedText::text).collect();
    let operands = match words[..] {
        [result @ ("true" | "false")] => return Some(result == "true"),
        ["[", ref operands @ .., "]"]
        | ["[[", ref operands @ .., "]]"]
        | ["test", ref operands @ ..] => operands,
        _ => return None,
    };
    if operands
        .iter()
        .any(|word| word.contains(['$', '`', '*', '?', '[', '{', '<']))
    {
        return None;
    }

    let number = |word: &str| word.parse::<i64>().ok();
    match *operands {
        [operator @ ("-n" | "-z"), text] => Some(text.is_empty() == (operator == "-z")),
        [left, operator @ ("=" | "==" | "!="), right] => {
            Some((left == right) == (operator != "!="))
        }
        [left, operator @ ("-eq" | "-ne"), right] => {
            Some((number(left)? == number(right)?) == (operator == "-eq"))
        }
        _ => None,
    }
}
