//! Adds commands to the help of findings, in the syntax of the user's tool.
//!
//! The command is on the last line of the help, in backticks, so that every format shows it and users can copy it.

use cib_model::change::{Change, Commands};
use cib_model::text::Language;
use cib_rules::finding::Finding;

/// Appends the command that makes the suggested changes of a finding, or of its fix, to its help.
pub(crate) fn with_command(mut finding: Finding, commands: &Commands<'_, '_>) -> Finding {
    let changes = changes(&mut finding, commands);
    let (Some(help), Some(command)) = (&mut finding.help, commands.of(&changes)) else {
        return finding;
    };
    let colon = if help.ends_with('?') { "" } else { ":" };
    let before = match commands.language() {
        // An XML snippet is part of the sentence.
        Language::Xml => " ",
        Language::Crm | Language::Pcs => "\n",
    };
    *help = [help, colon, before, "`", &command, "`"].concat();
    finding
}

/// Removes the help, the fix and the related locations from a finding.
pub(crate) fn strip_details(mut finding: Finding) -> Finding {
    (finding.help, finding.fix, finding.related) = (None, None, Vec::new());
    finding
}

fn changes(finding: &mut Finding, commands: &Commands<'_, '_>) -> Vec<Change> {
    match &finding.fix {
        Some(fix) if finding.changes.is_empty() && commands.language() != Language::Xml => {
            commands.changes_by(&fix.edits)
        }
        _ => std::mem::take(&mut finding.changes),
    }
}

/// Splits a help text into its prose and its command.
pub(crate) fn split(help: &str) -> (&str, Option<&str>) {
    match help.split_once('\n') {
        Some((words, command)) => (
            words.strip_suffix(':').unwrap_or(words),
            Some(command.trim_matches('`')),
        ),
        None => (help, None),
    }
}
