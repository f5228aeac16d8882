//! What to do about a finding: the advice, the command in the syntax of the user's tool, and its effect.
//!
//! The `help` of a finding has all three as one text. The command is on the last line, where users can copy it:
//!
//! ```text
//! rename `netmask` to `cidr_netmask` (this restarts `vip` and `db`):
//! `pcs resource update vip cidr_netmask=24 netmask=`
//! ```

use cib_model::change::Change;
use cib_model::secrets::Secrets;
use cib_model::text::Language;
use cib_rules::Fix;
use cib_rules::finding::Help;

use super::effect::Effect;

/// The CIB that the rules saw, which the edits of a finding refer to.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Document {
    /// The source itself, which is well-formed XML.
    #[default]
    Xml,
    /// The part of malformed XML that could be recovered.
    Recovered,
    /// The translation of crm or pcs text.
    Translated,
    /// The alternative of the translation that has this index.
    Alternative(usize),
    /// An empty CIB, beside related files.
    Placeholder,
}

/// The change that a rule proposes for a finding, as the rule wrote it: it can contain secrets.
#[derive(Debug, Clone)]
pub(crate) struct Proposal {
    pub(crate) document: Document,
    /// The position of the finding among those of its rule, and the position of the rule.
    pub(crate) turn: (usize, usize),
    pub(crate) advice: Option<Help>,
    /// What the rule knows about the effect of the advice. The simulated effect of a command replaces it.
    pub(crate) disturbance: Option<String>,
    pub(crate) changes: Vec<Change>,
    pub(crate) fix: Option<Fix>,
    /// Whether Pacemaker rejects the document. No cluster has it then, and crm and pcs cannot load it.
    pub(crate) is_rejected: bool,
    /// Whether the advice asks for another change first, which a command would skip.
    pub(crate) has_first_step: bool,
}

/// The parts of a finding's help.
#[derive(Debug, Clone)]
pub(crate) struct Suggestion {
    pub(crate) advice: Help,
    pub(crate) command: Option<String>,
    pub(crate) effect: Option<Effect>,
}

impl Suggestion {
    pub(crate) fn new(
        mut advice: Help,
        mut command: Option<String>,
        language: Language,
        effect: Option<Effect>,
    ) -> Self {
        // An XML snippet cannot be run, so it is part of the sentence.
        if language == Language::Xml
            && let Some(snippet) = command.take()
        {
            append_code(&mut advice, " ", &snippet);
        }
        Self {
            advice,
            command,
            effect,
        }
    }

    /// Returns a phrase that can follow "this", such as "restarts `vip`".
    pub(crate) fn effect_summary(&self) -> Option<&str> {
        self.effect.as_ref()?.summary.as_deref()
    }

    pub(crate) fn redacted(&self, secrets: &Secrets<'_>) -> Self {
        let mut redacted = self.clone();
        redacted
            .advice
            .edit_parts(|part| secrets.hide_in_message(part));
        redacted.effect = redacted.effect.map(|effect| effect.redacted(secrets));
        if let Some(command) = &self.command {
            let quoted = format!("`{command}`");
            let mut masked = quoted.clone();
            secrets.hide_in_message(&mut masked);
            // Running the command with a masked value would do harm.
            if masked != quoted {
                (redacted.command, redacted.effect) = (None, None);
            }
        }
        redacted
    }

    pub(crate) fn help(&self) -> Help {
        let mut help = self.advice.clone();
        if let Some(effect) = self.effect_summary() {
            help.push_str(&format!(" (this {effect})"));
        }
        if let Some(command) = &self.command {
            append_code(&mut help, "\n", command);
        }
        help
    }
}

fn append_code(text: &mut Help, separator: &str, code: &str) {
    let colon = if text.ends_with('?') { "" } else { ":" };
    text.push_str(&format!("{colon}{separator}`{code}`"));
}
