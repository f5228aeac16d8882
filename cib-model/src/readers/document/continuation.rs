//! Adds the arguments that a missing backslash has separated from their call, so that the mistake has one finding.

use super::BlockKind;
use crate::readers::calls::{Effect, Program, Target, find_target};
use crate::readers::draft::{Repairs, SpannedText};
use crate::readers::paste::{ADD_BACKSLASH, note_join};
use crate::readers::shell::{Line, Scanner, Separator, line_end};
use crate::text::SyntaxError;
use crate::text::syntax_error::ErrorKind;

/// Appends the following lines to the last command of `line`, as long as they look like its arguments. `start` is the
/// offset of the line.
pub(super) fn join_arguments(
    line: &mut Line,
    (block, start): (&SpannedText, usize),
    scanner: &mut Scanner<'_>,
    kind: BlockKind,
    repairs: &mut Repairs,
) {
    let text = block.text();
    let Some(command) = line
        .commands
        .last_mut()
        .filter(|it| it.separator == Separator::Sequence && !line.repeats)
    else {
        return;
    };
    let Some(Target::Program(at, program)) = find_target(&command.words, false) else {
        return;
    };
    if command.input.is_some() || program.effect(&command.words[at + 1..]) != Effect::Changes {
        return;
    }

    let own = &text[start..line.end];
    // Guides and mail wrap long commands. If the author used no backslash at all, none is missing.
    let is_wrapped = !own.contains("\\\n")
        && (matches!(kind, BlockKind::Code | BlockKind::Prose)
            || (kind == BlockKind::Plain && program == Program::Crm));

    let mut following = Vec::new();
    while line.end < text.len() && following.is_empty() {
        let next = &text[line.end..line_end(text, line.end)];
        if !is_arguments(next, indent(next) > indent(own), kind) {
            break;
        }

        let span = block
            .slice(line.end..line.end + next.len())
            .trimmed()
            .span();
        if is_wrapped {
            let next = block.slice(line.end..line.end + next.len());
            note_join(&block.slice(start..line.end).trimmed(), &next, repairs);
        } else {
            command.error.get_or_insert_with(|| {
                let message = format!(
                    "the line before does not end in a backslash: {} does not get these arguments",
                    program.name()
                );
                SyntaxError::new(span, message, ADD_BACKSLASH)
                    .with_kind(ErrorKind::MissingBackslash)
            });
        }
        let next = scanner.read_line(line.end);
        let mut commands = next.commands.into_iter();
        if let Some(more) = commands.next() {
            command.words.extend(more.words);
            command.typography = command.typography.or(more.typography);
            command.span = command
                .span
                .zip(more.span)
                .map(|(one, other)| one.union(other));
        }
        following.extend(commands);
        line.end = next.end;
    }
    line.commands.extend(following);
}

/// Returns whether a line looks like arguments of crm or pcs, rather than like a command, an assignment or output.
fn is_arguments(line: &str, is_indented: bool, kind: BlockKind) -> bool {
    let mut words = line.split_whitespace();
    let first = words.next().unwrap_or_default();
    let second = words.next().unwrap_or_default();
    if let Some((name, _)) = first.split_once('=') {
        let is_name = name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '-')
            && name
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
        let is_ours =
            name.contains('-') || name.starts_with("pcmk_") || matches!(second, "op" | "meta");
        let is_lower_case = !name.contains(|c: char| c.is_ascii_uppercase());
        let is_text = matches!(kind, BlockKind::Code | BlockKind::Prose);
        // `out=$(pcs ...)` and `step="pcs ..."` are assignments that can contain a call.
        let is_open = first.contains("$(")
            || first.contains("=`")
            || (first.contains("=\"") && !line.trim_end().ends_with('\\') && !first.ends_with('"'));
        return is_name
            && (is_ours
                || (is_indented && (is_text || is_lower_case))
                || (is_text && is_lower_case && !is_open));
    }

    let is_agent = ["ocf:", "stonith:", "systemd:", "lsb:"]
        .iter()
        .any(|it| first.starts_with(it));
    is_agent
        || (matches!(
            first,
            "op" | "meta" | "params" | "operations" | "promotable" | "clone"
        ) && (line.contains('=') || matches!(second, "" | "\\")))
        || matches!(
            first,
            "--group" | "--clone" | "--master" | "--disabled" | "--force"
        )
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t']).len()
}
