//! Applies a script, and reports the commands that the prediction does not include.

use std::ops::Range;

use cib_model::diff::{DiffOptions, apply_script};
use cib_model::input::Translation;
use cib_model::internal::{SortedGroups, StableSort as _, UnfollowedReason, accept_commands};
use cib_model::secrets::Secrets;
use cib_model::{Parsed, SourceFile};

use super::{CompareError, NodeAction};
use crate::linter::allow::Directives;
use crate::linter::project::Project;
use crate::report::not_checked::{Cause, NotChecked, Topic, lines, syntax};
use crate::text::phrases::{name, short_comma_list};

const ACCEPT: &str = "to accept that a command is not followed, write `# cib-lint: allow(command-not-checked) REASON` above it";
const MAX_LINES: usize = 5;

/// The calls of one program that are not followed, for one reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Program {
    pub(super) name: String,
    /// The lines and the reason, such as `(lines 3, 7; accepted)`.
    pub(super) details: String,
}

/// A command of a script, and what the cluster does after it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ScriptStep {
    pub(super) line: Option<u32>,
    /// The command without secrets. It can be empty.
    pub(super) command: String,
    /// The sequence numbers of its actions on resources.
    pub(super) actions: Range<usize>,
    pub(super) node_actions: Vec<NodeAction>,
}

/// Applies a script without the commands that its comments accept. Returns `None` if the file is no script.
pub(super) fn apply(
    source: &SourceFile,
    old: &Parsed<'_>,
    options: &DiffOptions,
) -> Option<Translation> {
    let mut translation = apply_script(source, old, options)?;
    let allows = Directives::accepted_calls(source);
    let lines: Vec<_> = allows.iter().map(|allow| allow.covers).collect();
    accept_commands(&mut translation, &lines);
    Some(translation)
}

/// Returns the error for the commands that were refused, each with its remedy.
pub(super) fn refusal(
    source: &SourceFile,
    translation: &Translation,
    secrets: &Secrets<'_>,
) -> Option<CompareError> {
    let entries = translation.unread().iter().map(|error| {
        let message = format!("{}; {}", error.message, error.help);
        syntax::entry_at(source, error.span, &message, secrets)
    });
    let mut lines = lines::unread_lines(&entries.collect::<Vec<_>>());
    let mut commands = translation.unfollowed().iter();
    if commands.any(|it| it.reason == UnfollowedReason::Refused && !it.is_accepted) {
        lines.push(ACCEPT.to_owned());
    }
    (!lines.is_empty()).then(|| CompareError::Unreadable(lines.join("\n")))
}

/// Returns the programs that are not followed, in the order of their first lines, and an entry for each of their calls.
pub(super) fn programs(project: &Project<'_>) -> (Vec<Program>, Vec<NotChecked>) {
    let mut commands: Vec<_> = project
        .translation
        .map_or_default(Translation::unfollowed)
        .iter()
        .collect();
    commands.stable_sort_by_key(|it| (it.span, &it.program));
    commands.dedup_by_key(|it| (it.span, &it.program));

    let mut lines = SortedGroups::default();
    let mut entries = Vec::new();
    for command in commands {
        let mut program = command.program.clone();
        project.secrets.hide_in_value(&mut program);
        let reason = match command.reason {
            _ if command.is_accepted => "; accepted",
            UnfollowedReason::ErrorHandler => "; runs only after an error",
            UnfollowedReason::FalseCondition => "; its condition is false",
            _ => "",
        };
        let position = project.source.position(command.span.start());
        let message = format!("`{}` is not followed{reason}", name(&program));
        let mut entry = NotChecked::new(Cause::Partial, project.source.name(), message);
        entry.position = Some(position);
        entries.push(entry.about(if command.is_accepted {
            Topic::Accepted
        } else {
            Topic::General
        }));
        lines.push((program, reason), position.line);
    }

    let mut lines: Vec<_> = lines.into_iter().collect();
    lines.stable_sort_by_key(|(_, numbers)| numbers[0]);
    let programs = lines.into_iter().map(|((name, reason), mut numbers)| {
        numbers.dedup();
        let noun = if numbers.len() == 1 { "line" } else { "lines" };
        let numbers: Vec<_> = numbers.iter().map(u32::to_string).collect();
        let details = format!("({noun} {}{reason})", short_comma_list(&numbers, MAX_LINES));
        Program { name, details }
    });
    (programs.collect(), entries)
}

/// Returns the names of the programs, each once, separated by commas.
pub(super) fn names(programs: &[Program]) -> String {
    const MAX_NAMES: usize = 20;
    let mut seen = foldhash::HashSet::default();
    let names: Vec<_> = programs
        .iter()
        .map(|it| it.name.clone())
        .filter(|name| seen.insert(name.clone()))
        .collect();
    short_comma_list(&names, MAX_NAMES)
}
