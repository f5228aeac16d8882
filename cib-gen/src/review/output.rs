//! Writes a reviewed result in the format of its review, and in the encoding of its base.

use std::borrow::Cow;

use cib_model::SourceFile;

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
    /// A whole CIB keeps the encoding of its base, except UTF-16, which `cibadmin` cannot read from a pipe. All else is UTF-8.
    ///
    /// # Errors
    ///
    /// [`Problem::NoWords`] if the format cannot express all changes, and [`Problem::Encoding`] if the encoding cannot.
    pub fn emit(&self) -> Result<Vec<u8>, Error> {
        let is_utf16 = |base: &SourceFile| base.encoding().name().starts_with("UTF-16");
        if self.inputs.format == Format::Xml && self.inputs.base.as_ref().is_some_and(is_utf16) {
            return Ok(relabel_as_utf8(&self.generated.document).into_bytes());
        }
        self.emit_for_file()
    }

    /// Like [`emit`](Self::emit), but keeps any encoding.
    pub(crate) fn emit_for_file(&self) -> Result<Vec<u8>, Error> {
        let Inputs { base, format, .. } = &self.inputs;
        let review = || (Some(self.safety), self.messages());
        let text = render(&self.generated, base.as_ref(), *format, review)?;
        let (Some(base), Format::Xml) = (base, format) else {
            return Ok(text.into_bytes());
        };
        base.with_text(text)
            .to_bytes()
            .map(Cow::into_owned)
            .map_err(|error| {
                Problem::Encoding {
                    name: base.name().to_owned(),
                    reason: error.to_string(),
                }
                .in_spec(None)
            })
    }
}

/// Removes the byte order mark, and changes UTF-16 to UTF-8 in the XML declaration.
fn relabel_as_utf8(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}');
    let declaration = text.find("?>").filter(|_| text.starts_with("<?xml"));
    let (declaration, rest) = text.split_at(declaration.unwrap_or_default());
    let lower = declaration.to_ascii_lowercase();
    let Some(start) = lower.find("utf-16") else {
        return text.to_owned();
    };
    let name = declaration[start..].split(['"', '\'']).next();
    let end = start + name.map_or(0, str::len);
    format!(
        "{}UTF-8{}{rest}",
        &declaration[..start],
        &declaration[end..]
    )
}
