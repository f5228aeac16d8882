//! Tracks the conditions, loops and functions around the commands of a script.

use super::{Command, Construct, MAX_BRANCHES, Separator};
use crate::readers::draft::SpannedText;

/// The state between two commands. A branch is identified by the offset at which it starts.
#[derive(Default)]
pub(super) struct Nesting {
    levels: Vec<Level>,
    /// The name of the open function, and the number of levels outside of it.
    function: Option<(SpannedText, usize)>,
    /// The branch after `&&` or `||`.
    guard: Option<u32>,
    /// The offsets of the loops whose test is being read, and may fail at once.
    loop_tests: Vec<u32>,
    /// Whether the scanner reads the body of the next loop once for each item.
    pub(super) unrolls_next_loop: bool,
    /// Whether a jump has more constructs around it than are recorded, so that its target is unknown.
    pub(super) is_too_deep: bool,
}

/// A construct that is open.
struct Level {
    construct: Construct,
    start: u32,
    /// The current branch of this or an outer construct, unless the commands always run.
    branch: Option<u32>,
    /// Whether this or an outer construct is a loop that is not unrolled.
    may_repeat: bool,
    is_case: bool,
    has_elif: bool,
    /// After `else`, the branch after `then`, if there is only one.
    opposite_branch: Option<u32>,
}

impl Nesting {
    /// Removes the keywords at the start of the next command, and records what surrounds it. `end` is the offset of
    /// its separator. Returns the keywords.
    pub(super) fn place(&mut self, command: &mut Command, end: u32) -> Vec<SpannedText> {
        let count = self.read_keywords(&command.words);
        let keywords = command.words.drain(..count).collect();
        if !command.words.is_empty() {
            self.end_function();
        }
        command.function = self.function.as_ref().map(|(name, _)| name.clone());
        command.may_repeat = self.may_repeat();
        let inner = || self.levels.iter().rev().take(MAX_BRANCHES);
        command.is_nested =
            inner().any(|it| it.construct != Construct::Subshell || it.branch.is_some());
        let branches = inner().filter_map(|it| it.branch);
        command.branches = self.guard.into_iter().chain(branches).collect();
        command.branches.dedup();
        command.opposite_branch = self.levels.last().and_then(|level| level.opposite_branch);
        let outer = self.levels.iter().take(MAX_BRANCHES);
        let scopes = outer.filter(|it| it.construct != Construct::Other);
        command.scopes = scopes.map(|it| (it.construct, it.start)).collect();
        self.is_too_deep |= self.levels.len() > MAX_BRANCHES
            && matches!(command.name(), "break" | "continue" | "exit" | "return");
        match command.separator {
            Separator::Or => self.guard = Some(end),
            Separator::And if !command.is_step() => self.guard = Some(end),
            Separator::Sequence if !command.words.is_empty() => self.guard = None,
            _ => {}
        }
        keywords
    }

    /// Passes the operator at the start of `rest`, after the command that it ends.
    pub(super) fn pass_operator(&mut self, rest: &str, offset: u32) {
        match rest.as_bytes() {
            [b';', b';' | b'&', ..] => self.start_branch(offset),
            [b'(', ..] => self.open(Construct::Subshell, offset),
            // Any other parenthesis ends a pattern of `case`.
            [b')', ..] if self.is_in_subshell() => self.close(),
            _ => {}
        }
    }

    /// Returns whether the next command follows `&&` or `||`.
    pub(super) fn is_guarded(&self) -> bool {
        self.guard.is_some()
    }

    pub(super) fn depth(&self) -> usize {
        self.levels.len()
    }

    pub(super) fn is_in_function(&self) -> bool {
        self.function.is_some()
    }

    /// Returns whether the next command is still in the branch, loop or subshell that starts at this offset.
    pub(super) fn is_in(&self, branch: u32) -> bool {
        self.guard == Some(branch)
            || self
                .levels
                .iter()
                .rev()
                .take(MAX_BRANCHES)
                .any(|level| level.branch == Some(branch) || level.start == branch)
    }

    fn may_repeat(&self) -> bool {
        self.levels.last().is_some_and(|level| level.may_repeat)
    }

    fn open(&mut self, construct: Construct, start: u32) {
        let branch = self.guard.take().or_else(|| self.levels.last()?.branch);
        let may_repeat = self.may_repeat()
            || (construct == Construct::Loop && !std::mem::take(&mut self.unrolls_next_loop));
        self.levels.push(Level {
            construct,
            start,
            branch,
            may_repeat,
            is_case: false,
            has_elif: false,
            opposite_branch: None,
        });
    }

    fn close(&mut self) {
        self.levels.pop();
        self.end_function();
    }

    /// Ends the function if its body is not open.
    fn end_function(&mut self) {
        self.function
            .take_if(|(_, depth)| self.levels.len() <= *depth);
    }

    /// Returns whether the innermost construct is a `case`, in which `)` ends a pattern.
    pub(super) fn is_in_case(&self) -> bool {
        self.levels.last().is_some_and(|level| level.is_case)
    }

    fn is_in_subshell(&self) -> bool {
        self.levels.last().map(|it| it.construct) == Some(Construct::Subshell)
    }

    fn start_branch(&mut self, offset: u32) {
        if let Some(level) = self.levels.last_mut() {
            level.branch = Some(offset);
        }
    }

    /// Starts the branch after `else` or `elif`.
    fn start_alternative(&mut self, keyword: &str, offset: u32) {
        if let Some(level) = self.levels.last_mut() {
            level.has_elif |= keyword == "elif";
            level.opposite_branch = if level.has_elif { None } else { level.branch };
        }
        self.start_branch(offset);
    }

    /// Returns the number of leading keywords, and updates the levels.
    fn read_keywords(&mut self, words: &[SpannedText]) -> usize {
        for (at, word) in words.iter().enumerate() {
            let next = words.get(at + 1).map_or("", SpannedText::text);
            let is_function =
                matches!(next, "()" | "(){") || (at > 0 && words[at - 1].text() == "function");
            let start = word.span().start();
            match word.text() {
                "for" | "select" => {
                    self.open(Construct::Loop, start);
                    if !has_certain_item(&words[at..]) {
                        self.start_branch(start);
                    }
                    return words.len();
                }
                keyword @ ("while" | "until") => {
                    self.open(Construct::Loop, start);
                    let is_endless = keyword == "while" && matches!(next, "true" | ":");
                    self.loop_tests.extend((!is_endless).then_some(start));
                }
                "do" => {
                    let innermost = self.levels.last().map(|it| it.start);
                    if self
                        .loop_tests
                        .pop_if(|it| Some(*it) == innermost)
                        .is_some()
                    {
                        self.start_branch(start);
                    }
                }
                "case" => {
                    self.open(Construct::Other, start);
                    self.start_branch(start);
                    if let Some(level) = self.levels.last_mut() {
                        level.is_case = true;
                    }
                    return words.len();
                }
                "if" | "{" => self.open(Construct::Other, start),
                "fi" | "done" | "esac" | "}" => {
                    // A parenthesis that is still open was not a subshell.
                    while self.is_in_subshell() {
                        self.close();
                    }
                    self.close();
                }
                "then" => self.start_branch(start),
                keyword @ ("else" | "elif") => self.start_alternative(keyword, start),
                "!" | "function" | "()" => {}
                text if is_function
                    || (text.ends_with("()") && !text.contains('='))
                    || text.ends_with("(){") =>
                {
                    let name = word.slice(0..text.trim_end_matches(['(', ')', '{']).len());
                    let (_, depth) = self.function.get_or_insert((name, self.levels.len()));
                    // The calls of an inner function are not followed.
                    if *depth < self.levels.len() {
                        self.guard = Some(start);
                    }
                    if text.ends_with('{') {
                        self.open(Construct::Other, start);
                    }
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
