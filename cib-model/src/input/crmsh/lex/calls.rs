//! Extracts the commands from the calls of `crm configure` in a script, playbook or guide.

use std::ops::Range;

use crate::input::calls::{Calls, Effect, Prefix, Program, configure_end};
use crate::input::crmsh::detect;
use crate::input::draft::SpannedText;
use crate::input::paste;

/// A command that is passed as arguments to `crm configure`.
#[derive(Debug)]
pub(in crate::input) struct CalledCommand {
    /// The indexes of the lines that the call spans.
    pub(in crate::input) lines: Range<usize>,
    /// The command, joined into one line.
    pub(in crate::input) command: SpannedText,
}

/// Returns the calls that change the configuration, in order.
pub(in crate::input) fn find_commands(lines: &[SpannedText]) -> Vec<CalledCommand> {
    if !lines.iter().any(|line| line.text().contains("crm")) {
        return Vec::new();
    }
    let all = paste::join_lines(lines);
    let text = all.text();
    let ends: Vec<_> = text.match_indices('\n').map(|(at, _)| at).collect();
    let line_of = |at: usize| ends.partition_point(|end| *end < at);
    // If the file also has plain crm commands, a leading `#` is a comment rather than a root prompt.
    let has_comments = lines.iter().any(|line| detect::is_command(line.text()));
    let calls = Calls::find(text).all.into_iter().filter(|call| {
        call.program == Program::Crm
            && !(has_comments && call.prefix == Prefix::Hash)
            && call.effect(text) == Effect::Changes
    });
    let called = calls.filter_map(|call| {
        let start = call.arguments.start + configure_end(&text[call.arguments.clone()])?;
        Some(CalledCommand {
            lines: line_of(call.start)..line_of(call.arguments.end) + 1,
            command: join_lines(&all.slice(start..call.arguments.end)),
        })
    });
    called.collect()
}

/// Joins a command into one line: removes escaped newlines as a shell does, and turns others into spaces as YAML does.
fn join_lines(command: &SpannedText) -> SpannedText {
    let mut joined = SpannedText::default();
    let mut at = 0;
    for line in command.text().split_inclusive('\n') {
        let kept = line
            .strip_suffix("\\\n")
            .or_else(|| line.strip_suffix('\n'))
            .unwrap_or(line);
        let end = at + kept.len();
        joined.push(&command.slice(at..end));
        if kept.len() + 1 == line.len() {
            joined.push(&SpannedText::replaced(" ", command.slice(end..end).span()));
        }
        at += line.len();
    }
    joined
}
