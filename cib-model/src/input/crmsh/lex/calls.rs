//! Extracts the commands from the calls of `crm configure` in a script, playbook or guide.

use std::ops::Range;

use crate::input::calls::{Calls, Effect, Prefix, Program, crm_level};
use crate::input::crmsh::detect;
use crate::input::draft::Phrase;
use crate::input::paste;

/// The command after `crm configure`.
#[derive(Debug)]
pub(in crate::input) struct Called {
    /// The indexes of the lines that the call spans.
    pub(in crate::input) lines: Range<usize>,
    /// The command on one line.
    pub(in crate::input) command: Phrase,
}

/// Returns the calls that change the configuration, in order.
pub(in crate::input) fn find(lines: &[Phrase]) -> Vec<Called> {
    if !lines.iter().any(|line| line.text().contains("crm")) {
        return Vec::new();
    }
    let all = paste::joined(lines);
    let text = all.text();
    let ends: Vec<_> = text.match_indices('\n').map(|(at, _)| at).collect();
    let line_of = |at: usize| ends.partition_point(|end| *end < at);
    // In a file with other commands for crm, `#` starts a comment.
    let has_comments = lines.iter().any(|line| detect::is_command(line.text()));
    let calls = Calls::find(text).all.into_iter().filter(|call| {
        call.program == Program::Crm
            && !(has_comments && call.prefix == Prefix::Hash)
            && call.effect(text) == Effect::Changes
    });
    let called = calls.filter_map(|call| {
        let start = call.arguments.start + crm_level(&text[call.arguments.clone()])?;
        Some(Called {
            lines: line_of(call.start)..line_of(call.arguments.end) + 1,
            command: on_one_line(&all.part(start..call.arguments.end)),
        })
    });
    called.collect()
}

/// Removes escaped line ends as a shell does, and replaces other line ends with blanks as YAML does.
fn on_one_line(command: &Phrase) -> Phrase {
    let mut joined = Phrase::default();
    let mut at = 0;
    for line in command.text().split_inclusive('\n') {
        let kept = line
            .strip_suffix("\\\n")
            .or_else(|| line.strip_suffix('\n'))
            .unwrap_or(line);
        let end = at + kept.len();
        joined.push(&command.part(at..end));
        if kept.len() + 1 == line.len() {
            joined.push(&Phrase::instead(" ", command.part(end..end).place()));
        }
        at += line.len();
    }
    joined
}
