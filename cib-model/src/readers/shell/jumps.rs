//! Tracks the commands that skip later ones: `break`, `continue`, `return`, `exit` and `exec`.

use super::{Command, Construct, Separator, Syntax};

/// One execution of a jump. The rest of the construct that it leaves runs only if the jump is not taken.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(in crate::readers) struct Jump {
    offset: u32,
    /// Tells apart the executions of one command, in a loop or in several calls.
    serial: usize,
    /// Whether it ends the script, and not only a function, loop or subshell.
    pub(in crate::readers) leaves_script: bool,
}

/// Marks the traps for errors and signals, and the commands of each branch that ends the script with an error.
pub(in crate::readers) fn mark_error_handlers(commands: &mut [Command]) {
    const SIGNALS: [&str; 9] = ["ERR", "HUP", "INT", "QUIT", "TERM", "1", "2", "3", "15"];
    for end in 0..commands.len() {
        let (earlier, rest) = commands.split_at_mut(end);
        let last = &mut rest[0];
        if last.name() == "trap" {
            let mut signals = last.words.iter().skip(2);
            last.is_error_handler |=
                signals.all(|word| SIGNALS.contains(&word.text().trim_start_matches("SIG")));
        }
        let is_fatal = last.name() == "exit" && last.has_error_status();
        let Some(branch) = last.branches.first().filter(|_| is_fatal) else {
            continue;
        };

        for command in earlier.iter_mut().rev() {
            // After a jump in the branch, the script may go on.
            let reaches_exit = last.jumps.iter().all(|jump| command.jumps.contains(jump));
            if !command.branches.contains(branch) || !reaches_exit {
                break;
            }
            command.is_error_handler = true;
        }
    }
}

/// A script, call, loop or subshell that is running.
struct Scope {
    /// The loop or subshell, and its offset. `None` for a script or call.
    construct: Option<(Construct, u32)>,
    /// Whether the script ends with an error if this scope does.
    is_error_fatal: bool,
    serial_at_start: usize,
    /// The latest jump out of this scope.
    jump: Option<Jump>,
}

/// The scopes around the current command, starting with the script.
pub(super) struct Jumps {
    scopes: Vec<Scope>,
    serial: usize,
    syntax: Syntax,
}

impl Jumps {
    pub(super) fn new(syntax: Syntax) -> Self {
        let mut jumps = Self {
            scopes: Vec::new(),
            serial: 0,
            syntax,
        };
        jumps.enter(None, true);
        jumps
    }

    pub(super) fn enter_call(&mut self, is_checked: bool) {
        let caller = &self.scopes[self.current_call()];
        self.enter(None, is_checked && caller.is_error_fatal);
    }

    pub(super) fn leave_call(&mut self) {
        self.leave(self.current_call());
    }

    /// Gives a command the jumps that can skip it, and records it if it is a jump.
    pub(super) fn pass(&mut self, command: &mut Command, previous: Option<&Command>) {
        let first = self.current_call() + 1;
        let pairs = self.scopes[first..].iter().zip(&command.scopes);
        let shared = pairs
            .take_while(|(open, own)| open.construct == Some(**own))
            .count();
        self.leave(first + shared);

        for construct in &command.scopes[shared..] {
            self.enter(Some(*construct), false);
        }

        command.jumps = self.scopes.iter().filter_map(|it| it.jump).collect();
        if let Some(target) = self.target(command, previous) {
            self.serial += 1;
            self.scopes[target].jump = Some(Jump {
                offset: command.start(),
                serial: self.serial,
                leaves_script: target == 0,
            });
        }
    }

    /// Returns the index of the scope that a command leaves. A fatal error does not count, because a script that
    /// fails has not built its cluster.
    fn target(&self, command: &Command, previous: Option<&Command>) -> Option<usize> {
        let argument = command.argument();
        let is_conditional = !command.branches.is_empty() || !command.jumps.is_empty();
        let shell = || self.open(Construct::Subshell).next().unwrap_or(0);
        let target = match command.name() {
            "break" | "continue" => {
                let count = argument.map_or(1, |it| it.parse().unwrap_or(usize::MAX));
                return self.open(Construct::Loop).take(count).last();
            }
            // In a terminal session, the user only leaves a shell.
            _ if self.syntax == Syntax::Mixed && !is_conditional => return None,
            "exec" => return argument.map(|_| shell()),
            "exit" => shell(),
            "return" => shell().max(self.current_call()),
            _ => return None,
        };
        let failed = previous.filter(|it| it.separator == Separator::Or);
        let is_error = command.has_error_status() || (failed.is_some() && argument == Some("$?"));
        let is_fatal = is_error && is_conditional && self.scopes[target].is_error_fatal;
        let is_unexpected = failed.is_some_and(Command::is_step) && argument != Some("0");
        (!is_fatal && !is_unexpected).then_some(target)
    }

    /// Returns the indexes of the scopes of one kind, starting with the innermost.
    fn open(&self, kind: Construct) -> impl Iterator<Item = usize> {
        let indexes = (0..self.scopes.len()).rev();
        indexes
            .filter(move |at| matches!(self.scopes[*at].construct, Some((own, _)) if own == kind))
    }

    fn current_call(&self) -> usize {
        let call = self.scopes.iter().rposition(|it| it.construct.is_none());
        call.unwrap_or(0)
    }

    fn enter(&mut self, construct: Option<(Construct, u32)>, is_error_fatal: bool) {
        self.scopes.push(Scope {
            construct,
            is_error_fatal,
            serial_at_start: self.serial,
            jump: None,
        });
    }

    /// Closes the scopes from this index on. A jump in a loop counts again at its end: a later iteration can take it.
    fn leave(&mut self, first: usize) {
        let is_loop = |scope: &Scope| matches!(scope.construct, Some((Construct::Loop, _)));
        let Some(closed) = self.scopes.drain(first..).find(is_loop) else {
            return;
        };
        self.serial += 1;
        let jumps = self.scopes.iter_mut().filter_map(|it| it.jump.as_mut());
        for jump in jumps.filter(|it| it.serial > closed.serial_at_start) {
            jump.serial = self.serial;
        }
    }
}
