//! Configurations in a folder that are not XML. They are checked where there is no CIB beside them.

use std::fmt;

use cib_model::SourceFile;
use cib_model::input::OtherFormat;

use crate::text::sanitize::plain;

/// A configuration that only crm or pcs read.
#[derive(Debug)]
pub(super) struct ForeignSyntax {
    name: String,
    kind: OtherFormat,
}

impl ForeignSyntax {
    /// None for all other texts, and for a script: that tells how a cluster was made, not how it is.
    pub(super) fn of(source: &SourceFile) -> Option<Self> {
        if source.text().starts_with("#!") {
            return None;
        }
        let kind = OtherFormat::of(source)?;
        let is_configuration = matches!(
            kind,
            OtherFormat::Crm | OtherFormat::Pcs | OtherFormat::PcsCommands
        );
        is_configuration.then(|| Self {
            name: source.name().to_owned(),
            kind,
        })
    }
}

impl fmt::Display for ForeignSyntax {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, kind) = (plain(&self.name), self.kind);
        write!(
            f,
            "not checked: `{name}` is {}; the CIB beside it was checked instead; name the file to check it",
            kind.name()
        )
    }
}
