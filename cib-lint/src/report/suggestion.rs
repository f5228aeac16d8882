//! What to do about a finding: the advice, the command in the syntax of the user's tool, and its effect.
//!
//! The `help` of a finding has all three as one text. The command is on the last line, where users can copy it:
//!
//! ```text
//! rename `netmask` to `cidr_netmask` (this restarts `vip` and `db`):
//! `pcs resource update vip cidr_netmask=24 netmask=`
//! ```

use cib_model::secrets::Secrets;
use cib_model::text::Language;
use foldhash::HashMap;

use super::effect::Effect;

/// The parts of a finding's help.
#[derive(Debug, Clone)]
pub(crate) struct Suggestion {
    pub(crate) advice: String,
    pub(crate) command: Option<String>,
    pub(crate) effect: Option<Effect>,
}

impl Suggestion {
    pub(crate) fn new(
        mut advice: String,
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
        secrets.hide_in_message(&mut redacted.advice);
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

    fn help(&self) -> String {
        let mut help = self.advice.clone();
        if let Some(effect) = self.effect_summary() {
            help.extend([" (this ", effect, ")"]);
        }
        if let Some(command) = &self.command {
            append_code(&mut help, "\n", command);
        }
        help
    }
}

fn append_code(text: &mut String, separator: &str, code: &str) {
    let colon = if text.ends_with('?') { "" } else { ":" };
    text.extend([colon, separator, "`", code, "`"]);
}

/// The suggestions of one cluster. The public findings can get no field for them, so their help serves as the key.
#[derive(Debug, Default)]
pub(crate) struct Suggestions(HashMap<String, Suggestion>);

impl Suggestions {
    /// Records a suggestion, and returns the help for its finding.
    pub(crate) fn add(&mut self, suggestion: Suggestion) -> String {
        if suggestion.command.is_none() && suggestion.effect.is_none() {
            return suggestion.advice;
        }
        let help = suggestion.help();
        self.0.insert(help.clone(), suggestion);
        help
    }

    /// Returns the parts of a finding's help. `None` if it is only advice.
    pub(crate) fn get(&self, help: Option<&str>) -> Option<&Suggestion> {
        self.0.get(help?)
    }

    pub(crate) fn append(&mut self, other: Self) {
        self.0.extend(other.0);
    }
}
