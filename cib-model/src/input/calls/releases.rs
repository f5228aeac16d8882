//! The text of a call, and whether a release of pcs or crmsh rejects it.

use super::{Program, is_listed};
use crate::facts::command_forms::ToolReleases;
use crate::input::draft::{SpannedText, values};
use crate::text::{SyntaxError, quote_value};

/// The arguments of a call in one text: its operands, followed by its options without their values.
#[derive(Debug, Clone)]
pub(crate) struct CallText {
    program: Program,
    text: SpannedText,
}

impl CallText {
    pub(crate) fn new(program: Program, arguments: &[SpannedText]) -> Self {
        let (mut operands, mut options) = (Vec::new(), Vec::new());
        let mut words = arguments.iter();
        while let Some(word) = words.next() {
            let text = word.text();
            if text.starts_with("--")
                || (text.len() == 2 && text.starts_with('-') && text.parse::<i8>().is_err())
            {
                options.push(word.clone());
                if program.takes_value(text) {
                    words.next();
                }
            } else if text.contains('=') || values::is_unknown(text) {
                // The words inside a value are no keywords.
                operands.push(word.replace(" ", "_"));
            } else {
                operands.push(word.clone());
            }
        }
        Self {
            program,
            text: SpannedText::join(operands.iter().chain(&options)),
        }
    }

    pub(crate) fn contains(&self, words: &str) -> bool {
        self.text.text().contains(words)
    }

    /// Returns the nodes of `pcs cluster setup`, or none if they are not certain. `None` for another call.
    pub(crate) fn nodes_of_setup(&self) -> Option<Vec<SpannedText>> {
        const FLAGS: &str = "--name --start --enable --force --wait --local --no-keys-sync";
        self.text.text().strip_prefix("cluster setup ")?;
        let words = crate::input::shell::words::split(&self.text).ok()?;
        // With pcs 0.9, the value of another option would look like a node.
        let is_certain = words
            .iter()
            .map(SpannedText::text)
            .all(|word| !word.starts_with('-') || word.contains('=') || is_listed(FLAGS, word));
        let first = if self.contains("--name") { 2 } else { 3 };
        let mut nodes = Vec::new();
        for word in words.iter().skip(first).take_while(|word| {
            !word.text().starts_with('-') && !is_listed("transport totem quorum", word.text())
        }) {
            if !is_certain || values::is_open(word.text()) {
                return Some(Vec::new());
            }
            if !word.text().contains('=') {
                nodes.push(word.split_once(',').map_or(word.clone(), |(name, _)| name));
            }
        }
        Some(nodes)
    }

    /// Returns an error for each form that these releases reject. `is_device` is `None` for an unknown resource.
    pub(crate) fn rejected_by(
        &self,
        tools: ToolReleases,
        is_device: impl Fn(&str) -> Option<bool>,
    ) -> Vec<SyntaxError> {
        let mut errors = Vec::new();
        for (form, range) in tools.rejected_forms(self.program.name(), self.text.text()) {
            let word = self.text.slice(range);
            if form.is_device.is_none() || form.is_device == is_device(word.text()) {
                errors.push(SyntaxError {
                    message: format!(
                        "{} reject this use of {}",
                        form.rejecting_releases(),
                        quote_value(word.text())
                    ),
                    help: form.instead.to_owned(),
                    span: word.span(),
                });
            }
        }
        errors
    }
}
