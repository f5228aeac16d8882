//! Reports an unconditional `exit` before the last change of a script.

use super::Reader;
use crate::readers::calls::{Effect, Program, Target, Wrappers};
use crate::readers::draft::SpannedText;
use crate::readers::shell::{self, Command, Separator};
use crate::readers::skipped::{Reason, SkippedCall};

impl Reader<'_> {
    /// Returns the index of the `exit` that ends every run of a script.
    pub(super) fn find_exit(&self, commands: &[Command], script: &str) -> Option<usize> {
        // A script that is applied to a configuration already stops there.
        if self.lists_all() || self.contents.is_guide {
            return None;
        }

        let mut open_sessions = 0_usize;
        let mut is_chained = false;
        for (at, command) in commands.iter().enumerate() {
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

    /// Reads all commands, and notes the one at the index `exit` if a change follows it.
    pub(super) fn read_with_exit(&mut self, mut commands: Vec<Command>, exit: usize) {
        let span = commands[exit].words[0].span();
        let unreachable = commands.split_off(exit + 1);
        self.read_commands(commands, true);
        let earlier_changes = self.count_changes();
        self.read_commands(unreachable, true);
        if self.count_changes() > earlier_changes {
            let (program, reason) = (Program::Pcs, Reason::EarlyExit);
            self.contents.skipped.push(SkippedCall {
                program,
                reason,
                error: reason.error("exit", program, span),
                command: span,
            });
        }
    }

    /// Counts the changes so far. The skipped calls include `pcs cluster cib-push`.
    fn count_changes(&self) -> usize {
        self.contents.parts.len() + self.contents.corosync_calls.len() + self.contents.skipped.len()
    }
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
