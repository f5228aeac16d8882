//! Writes a reviewed result in the format of its review.

use std::borrow::Cow;

use cib_model::SourceFile;
use cib_model::internal::{ambiguous_character, declared_value};
use cib_model::text::Encoding;

use super::Reviewed;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::message::Message;
#[cfg(feature = "cli")]
use crate::diagnostic::note::Note;
use crate::emit::{Format, render};

/// The base and the format for which a result was reviewed.
#[derive(Debug, Clone)]
pub(super) struct Inputs {
    pub(super) base: Option<SourceFile>,
    pub(super) format: Format,
    /// The warnings about the machine and the pipeline in which the command runs.
    pub(super) warnings: Vec<Message>,
}

/// Compares the text of the bases, and not their names.
impl PartialEq for Inputs {
    fn eq(&self, other: &Self) -> bool {
        self.format == other.format
            && self.base.as_ref().map(SourceFile::text) == other.base.as_ref().map(SourceFile::text)
    }
}

impl Eq for Inputs {}

impl Reviewed {
    /// Adds a warning that only the command can give.
    #[cfg(feature = "cli")]
    pub(crate) fn add_warning(&mut self, warning: Message) {
        self.inputs.warnings.push(warning);
    }

    /// Removes a note that does not apply to this use of the result. Returns whether there was one.
    #[cfg(feature = "cli")]
    pub(crate) fn remove_note(&mut self, note: &Note) -> bool {
        let notes = &mut self.generated.plan.notes;
        notes.extract_if(.., |it| it == note).count() > 0
    }

    /// Returns the bytes that the command prints: the result in the [format](super::ReviewOptions::format) of the review.
    ///
    /// They are always UTF-8, because `cibadmin` 2.1 ignores the declaration of another encoding in a pipe.
    ///
    /// # Errors
    ///
    /// [`Problem::NoWords`] if the format cannot express all changes, and [`Problem::AmbiguousCharacter`] if the conversion
    /// to UTF-8 could change a value.
    pub fn emit(&self) -> Result<Vec<u8>, Error> {
        if self.inputs.format.replaces_configuration()
            && let Some(span) = self.inputs.base.as_ref().and_then(ambiguous_character)
        {
            return Err(Problem::AmbiguousCharacter.at(Input::Base, span));
        }

        let text = self.render()?;
        Ok(match &self.inputs.base {
            Some(base) if self.inputs.format == Format::Xml => relabel_as_utf8(&text, base),
            _ => text,
        }
        .into_bytes())
    }

    fn render(&self) -> Result<String, Error> {
        let review = || (self.safety, self.messages());
        let Inputs { base, format, .. } = &self.inputs;
        render(&self.generated, base.as_ref(), *format, review)
    }

    /// Like [`emit`](Self::emit), but a whole CIB keeps the encoding of its base, as with `--output`.
    ///
    /// # Errors
    ///
    /// Also [`Problem::Encoding`], if the result cannot be written in that encoding.
    pub fn emit_for_file(&self) -> Result<Vec<u8>, Error> {
        let Inputs { base, format, .. } = &self.inputs;
        let (Some(base), Format::Xml) = (base, format) else {
            return self.emit();
        };
        let text = self.render()?;
        base.encode(&text).map(Cow::into_owned).map_err(|error| {
            Problem::Encoding {
                name: base.name().to_owned(),
                reason: error.to_string(),
            }
            .in_spec(None)
        })
    }
}

/// Changes the encoding in the XML declaration to UTF-8, and removes the byte order mark of another encoding.
fn relabel_as_utf8(text: &str, base: &SourceFile) -> String {
    let content = text.trim_start_matches('\u{feff}');
    let keeps_mark = !base.encoding().is_some_and(Encoding::is_utf16);
    let mark = if keeps_mark {
        &text[..text.len() - content.len()]
    } else {
        ""
    };
    match declared_value(content, "encoding") {
        Some(name) if !content[name.clone()].eq_ignore_ascii_case("UTF-8") => {
            format!(
                "{mark}{}UTF-8{}",
                &content[..name.start],
                &content[name.end..]
            )
        }
        _ => format!("{mark}{content}"),
    }
}
