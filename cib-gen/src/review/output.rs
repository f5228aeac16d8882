//! Writes a reviewed result in the format of its review.

use std::borrow::Cow;

use cib_model::SourceFile;
use cib_model::internal::declared_value;
use cib_model::text::Encoding;

use super::Reviewed;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::message::Message;
use crate::emit::{Format, render};

/// The base and the format for which a result was reviewed.
#[derive(Debug, Clone)]
pub(super) struct Inputs {
    pub(super) base: Option<SourceFile>,
    pub(super) format: Format,
    /// A warning about the machine on which the command runs.
    pub(super) warning: Option<Message>,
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
        self.inputs.warning = Some(warning);
    }

    /// Returns the bytes that the command prints: the result in the [format](super::ReviewOptions::format) of the review.
    ///
    /// They are always UTF-8, because `cibadmin` 2.1 ignores the declaration of another encoding in a pipe.
    ///
    /// # Errors
    ///
    /// [`Problem::NoWords`] if the format cannot express all changes.
    pub fn emit(&self) -> Result<Vec<u8>, Error> {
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
        let text = self.render()?;
        let (Some(base), Format::Xml) = (base, format) else {
            return Ok(text.into_bytes());
        };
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
