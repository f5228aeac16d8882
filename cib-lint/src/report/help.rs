//! What to do about a finding, in the words of the tool that the user has.
//!
//! The command stands on the last line of the help, between backticks, so that every format has it, and people can copy it.

use cib_model::change::{Change, Commands};
use cib_model::text::Language;
use cib_rules::finding::Finding;

/// Adds the command that makes the changes of a finding, or of its fix, to its help.
pub(crate) fn with_command(mut finding: Finding, commands: &Commands<'_, '_>) -> Finding {
    let changes = changes(&mut finding, commands);
    let (Some(help), Some(command)) = (&mut finding.help, commands.of(&changes)) else {
        return finding;
    };
    let colon = if help.ends_with('?') { "" } else { ":" };
    let before = match commands.language() {
        // What is added to XML is a part of the sentence.
        Language::Xml => " ",
        Language::Crm | Language::Pcs => "\n",
    };
    *help = [help, colon, before, "`", &command, "`"].concat();
    finding
}

/// A finding without its help, its fix and its other places.
pub(crate) fn left_out(mut finding: Finding) -> Finding {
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

/// The words of a help, and its command.
pub(crate) fn split(help: &str) -> (&str, Option<&str>) {
    match help.split_once('\n') {
        Some((words, command)) => (
            words.strip_suffix(':').unwrap_or(words),
            Some(command.trim_matches('`')),
        ),
        None => (help, None),
    }
}
