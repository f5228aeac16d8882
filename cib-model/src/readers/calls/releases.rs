//! The text of a call, and whether a release of pcs or crmsh rejects it.

use super::Program;
use crate::facts::command_forms::{ToolReleases, rejected_by_pcs};
use crate::readers::draft::{SpannedText, values};
use crate::readers::shell::words;
use crate::text::{SyntaxError, quote_value};

/// The arguments of a call in one text: its operands, followed by its options without their values.
#[derive(Debug, Clone)]
pub(crate) struct CallText {
    program: Program,
    text: SpannedText,
    /// The releases that the set-up needs, if that runs whenever this call does.
    pub(crate) implied_tools: Option<ToolReleases>,
    /// Whether other calls decide `implied_tools` instead, because they contradict the set-up.
    pub(crate) is_setup_overruled: bool,
}

impl CallText {
    pub(crate) fn new(program: Program, arguments: &[SpannedText]) -> Self {
        let mut operands = Vec::new();
        let mut options = Vec::new();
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
            implied_tools: None,
            is_setup_overruled: false,
        }
    }

    pub(crate) fn contains(&self, words: &str) -> bool {
        self.text.text().contains(words)
    }

    /// Returns the id of the fence device that the call creates.
    pub(crate) fn created_device(&self) -> Option<&str> {
        let arguments = self.text.text().strip_prefix("stonith create ")?;
        arguments.split(' ').next()
    }

    /// Returns the releases that accept this call if it is `pcs cluster setup`.
    pub(crate) fn releases_of_setup(&self) -> Option<ToolReleases> {
        let name = self
            .text
            .text()
            .strip_prefix("cluster setup ")?
            .split(' ')
            .next()?;
        if self.contains("--name") {
            return Some(ToolReleases::of_pcs(9, 9));
        }
        // A variable can stand for `--name`.
        (!values::is_unknown(name) && !name.starts_with('-'))
            .then(|| ToolReleases::of_pcs(10, u16::MAX))
    }

    /// Returns whether only pcs 0.9 accepts the call.
    pub(crate) fn needs_old_pcs(&self) -> bool {
        let mut forms = rejected_by_pcs(10, self.text.text());
        self.program == Program::Pcs && forms.any(|form| form.removed.is_some())
    }

    /// Returns whether only pcs 0.10 and later accept the call.
    pub(crate) fn needs_new_pcs(&self) -> bool {
        let is_new_setup = self.contains("cluster setup") && !self.contains("--name");
        self.program == Program::Pcs
            && (is_new_setup || rejected_by_pcs(9, self.text.text()).next().is_some())
    }

    /// Returns an error for each form that these releases reject. `is_device` is `None` for an unknown resource.
    pub(crate) fn rejected_by(
        &self,
        tools: ToolReleases,
        is_device: impl Fn(&str) -> Option<bool>,
    ) -> Vec<SyntaxError> {
        let mut errors = Vec::new();
        for (form, range) in tools.rejected_forms(self.program.name(), self.text.text()) {
            let found = self.text.slice(range);
            let word = match form.is_device {
                Some(_) => words::split(&found)
                    .unwrap_or_default()
                    .into_iter()
                    .find(|id| is_device(id.text()) == form.is_device),
                None => Some(found),
            };
            if let Some(word) = word {
                errors.push(SyntaxError::new(
                    word.span(),
                    format!(
                        "{} reject this use of {}",
                        form.rejecting_releases(),
                        quote_value(word.text())
                    ),
                    form.instead,
                ));
            }
        }
        errors
    }
}
