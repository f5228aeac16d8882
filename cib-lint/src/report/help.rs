//! The help of a finding: its advice, the effect of following it, and the command in the syntax of the user's tool.
//!
//! All three are one text, so that every format shows them. The command is on the last line, where users can copy it:
//!
//! ```text
//! rename `netmask` to `cidr_netmask` (this restarts `vip` and `db`):
//! `pcs resource update vip cidr_netmask=24 netmask=`
//! ```

use cib_model::text::Language;
use cib_rules::finding::Finding;

const EFFECT_START: &str = " (this ";

/// Appends an effect and a command to the advice.
pub(crate) fn append(
    help: &mut String,
    effect: Option<&str>,
    command: Option<&str>,
    language: Language,
) {
    if let Some(effect) = effect {
        help.extend([EFFECT_START, effect, ")"]);
    }
    if let Some(command) = command {
        let colon = if help.ends_with('?') { "" } else { ":" };
        // An XML snippet is part of the sentence.
        let separator = if language == Language::Xml { " " } else { "\n" };
        help.extend([colon, separator, "`", command, "`"]);
    }
}

/// Removes the help, the fix and the related locations from a finding.
pub(crate) fn strip_details(mut finding: Finding) -> Finding {
    (finding.help, finding.fix, finding.related) = (None, None, Vec::new());
    finding
}

/// The parts of a help text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Parts<'h> {
    pub(crate) advice: &'h str,
    /// The effect without its subject, such as "restarts `vip`".
    pub(crate) effect: Option<&'h str>,
    pub(crate) command: Option<&'h str>,
}

/// Splits a help text into its parts.
pub(crate) fn split(help: &str) -> Parts<'_> {
    let (words, command) = match help.split_once('\n') {
        Some((words, command)) => (
            words.strip_suffix(':').unwrap_or(words),
            Some(command.trim_matches('`')),
        ),
        None => (help, None),
    };
    let parts = words
        .strip_suffix(')')
        .and_then(|it| it.rsplit_once(EFFECT_START));
    Parts {
        advice: parts.map_or(words, |(advice, _)| advice),
        effect: parts.map(|(_, effect)| effect),
        command,
    }
}
