//! Reports an unconditional `exit` or `exec` before the last change of a script.

use super::{BlockKind, Reader};
use crate::readers::calls::{Effect, Program, Target, Wrappers};
use crate::readers::draft::SpannedText;
use crate::readers::shell::{self, Command, Separator};
use crate::readers::skipped::{Reason, SkippedCall};
use crate::text::hash::HashSet;

/// A command that ends every run of a script.
pub(super) struct Exit {
    name: SpannedText,
    earlier_changes: usize,
}

impl Reader<'_> {
    /// Returns the index of the `exit` that ends every run of a script.
    pub(super) fn find_exit(&self, commands: &[Command], script: &str) -> Option<usize> {
        // A script that is applied to a configuration already stops there.
        if self.lists_all() || self.contents.is_guide {
            return None;
        }

        let mut open_sessions = 0_usize;
        let mut is_chained = false;
        let mut branches_with_exit = HashSet::default();
        for (at, command) in commands.iter().enumerate() {
            // `if ready; then exit 0; else exit 1; fi`
            if let Some(branch) = command.branch_of_exit() {
                let opposite = command.opposite_branch;
                if opposite.is_some_and(|other| branches_with_exit.contains(&other)) {
                    return Some(at);
                }
                branches_with_exit.insert(branch);
            }
            if ends_with_two_exits(&commands[..=at]) {
                return Some(at);
            }

            let exits = command.leaves_script()
                || commands
                    .get(at + 1)
                    .is_some_and(|next| command.exits_before(next));
            if exits && command.branches.is_empty() && !is_chained {
                if open_sessions == 0 {
                    return Some(at);
                }
                open_sessions -= 1;
            } else if !shell::has_shebang(script) && !is_chained && opens_session(command) {
                // The file can be a record of what the user has typed.
                open_sessions += 1;
            }
            is_chained = match command.separator {
                Separator::Sequence => false,
                // `echo done && exit` tests nothing.
                Separator::And if matches!(command.name(), "echo" | "printf") => is_chained,
                _ => true,
            };
        }
        None
    }

    /// Returns the `exit` in a line of plain text. It needs a status, which nobody types only to leave a shell.
    pub(super) fn find_exit_in_text(&self, line: &[Command], text: &str) -> Option<Exit> {
        let command = &line[self.find_exit(line, text)?];
        (self.kind == BlockKind::Plain && command.words.len() > 1).then(|| Exit {
            name: command.words[0].clone(),
            earlier_changes: self.count_changes(),
        })
    }

    /// Reads all commands, and notes the one at the index `exit` if a change follows it.
    pub(super) fn read_with_exit(&mut self, mut commands: Vec<Command>, exit: usize) {
        let name = commands[exit].words[0].clone();
        let unreachable = commands.split_off(exit + 1);
        self.read_commands(commands, true);
        let earlier_changes = self.count_changes();
        self.read_commands(unreachable, true);
        self.note_if_early(&Exit {
            name,
            earlier_changes,
        });
    }

    /// Notes an exit if a change has been read since.
    pub(super) fn note_if_early(&mut self, exit: &Exit) {
        if self.count_changes() > exit.earlier_changes && !self.contents.is_guide {
            let (program, reason, span) = (Program::Pcs, Reason::EarlyExit, exit.name.span());
            self.contents.skipped.push(SkippedCall {
                program,
                reason,
                error: reason.error(exit.name.text(), program, span),
                command: span,
            });
        }
    }

    /// Counts the changes so far. The skipped calls include `pcs cluster cib-push`.
    fn count_changes(&self) -> usize {
        self.contents.parts.len() + self.contents.corosync_calls.len() + self.contents.skipped.len()
    }
}

/// Returns whether the last commands exit after both results of a test: `ready && exit 0 || exit 1`.
fn ends_with_two_exits(commands: &[Command]) -> bool {
    let [.., test, success, failure] = commands else {
        return false;
    };
    (test.separator, success.separator) == (Separator::And, Separator::Or)
        && success.leaves_script()
        && failure.leaves_script()
}

/// Returns whether a command starts an interactive shell: `ssh node1`, `sudo -i` or `crm configure`.
fn opens_session(command: &Command) -> bool {
    if command.input.is_some() {
        return false;
    }
    if let Some(Target::Program(at, program)) = Target::of(command, true) {
        return program.effect(&command.words[at + 1..]) == Effect::ReadsInput;
    }

    let wrappers = Wrappers::of(&command.words);
    wrappers.script.as_ref().is_some_and(SpannedText::is_empty) || command.name() == "su"
}
