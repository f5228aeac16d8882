//! The format of the result, and where it is written.

use std::ffi::OsString;
use std::path::Path;

use cib_lint::system::atomic_write;
use cib_model::SourceFile;
use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};

use super::message::Failure;
use crate::diagnostic::note::Note;
use crate::emit::Format;

/// The danger of the formats `xml` and `configuration` without a base.
const DELETES_EVERYTHING: &str = "this is a new configuration: with `--scope configuration`, `cibadmin --replace` deletes all \
    resources and nodes of a cluster; use `--live` to add the fencing to one";

#[derive(Debug, Args)]
pub(super) struct OutputArguments {
    /// The output format. For a busy cluster, use patch
    #[arg(long, alias = "commands", value_name = "FORMAT", default_value = "xml", value_parser = format_value_parser(), conflicts_with = "diff")]
    pub(super) format: Format,
    /// Write to this file instead of stdout
    #[arg(short, long, value_name = "FILE", conflicts_with = "diff")]
    pub(super) output: Option<OsString>,
}

fn format_value_parser() -> impl TypedValueParser<Value = Format> {
    let value = |format: Format| {
        let value = PossibleValue::new(format.name());
        match format {
            Format::Xml => value.help("The whole CIB"),
            Format::Configuration => value.help("Only the <configuration> element"),
            Format::Patch => value.help("The changes, for `cibadmin --patch`"),
            Format::Crmsh => value
                .alias("crm")
                .help("The changes, for `crm configure load update`; `crm` is also accepted"),
            Format::Pcs => value.help("The changes as a script of pcs commands"),
            Format::Json => value.help("The devices and levels as JSON, without secrets"),
        }
    };
    PossibleValuesParser::new(Format::ALL.map(value)).map(move |name| {
        let mut formats = Format::ALL.into_iter();
        let named = formats.find(|format| value(*format).matches(&name, false));
        named.unwrap_or(Format::Xml)
    })
}

impl OutputArguments {
    /// Refuses to overwrite an input, before anything is read. Only the format `xml` may replace its base, because it
    /// contains the whole configuration.
    pub(super) fn check<'f>(
        &self,
        sources: impl Iterator<Item = &'f OsString>,
        base: Option<&'f OsString>,
    ) -> Result<(), Failure> {
        let Some(output) = &self.output else {
            return Ok(());
        };
        if output == "-" {
            return Err(Failure::Usage(
                "`--output -` would create a file with the name `-`: remove `--output` to write to stdout",
            ));
        }

        let base = base.filter(|_| self.format != Format::Xml);
        if sources.chain(base).any(|file| self.is_output(file)) {
            return Err(Failure::Usage(
                "`--output` would overwrite an input file: choose another name",
            ));
        }
        Ok(())
    }

    /// Refuses to replace a compressed base with plain text.
    pub(super) fn check_base(
        &self,
        path: Option<&OsString>,
        base: Option<&SourceFile>,
    ) -> Result<(), Failure> {
        let is_compressed = base.is_some_and(|base| base.compression().is_some());
        if is_compressed && path.is_some_and(|path| self.is_output(path)) {
            return Err(Failure::Usage(
                "`--output` would replace the compressed base with plain text: choose another name",
            ));
        }
        Ok(())
    }

    /// Whether `--output` refers to this existing file.
    fn is_output(&self, file: &OsString) -> bool {
        let whole = |file: &OsString| Path::new(file).canonicalize().ok();
        let output = self.output.as_ref().and_then(whole);
        output.is_some() && output == whole(file)
    }

    /// Returns the danger of the selected format.
    pub(super) fn warning(&self, base: Option<&SourceFile>) -> Option<String> {
        match (self.format, base) {
            (Format::Configuration, Some(_)) => Some(Note::Unguarded.to_string()),
            (Format::Configuration, None) => Some(DELETES_EVERYTHING.to_owned()),
            _ => None,
        }
    }

    /// Returns the summary's note about a result without a base, unless the format already has a warning.
    pub(super) fn note_without_base(&self) -> Option<&'static str> {
        match self.format {
            Format::Configuration => None,
            Format::Xml => Some(DELETES_EVERYTHING),
            Format::Patch | Format::Crmsh | Format::Pcs | Format::Json => Some(
                "these are the changes to an empty configuration: use `--live` to add the fencing to a running cluster",
            ),
        }
    }

    /// Writes the text to the output file, or returns the bytes for stdout. A whole configuration keeps the encoding of
    /// its base, except that `cibadmin` cannot read UTF-16 from a pipe.
    pub(super) fn write_or_return(
        &self,
        text: String,
        base: Option<&SourceFile>,
    ) -> Result<Vec<u8>, Failure> {
        let is_piped = |base: &SourceFile| {
            self.output.is_none() && base.encoding().name().starts_with("UTF-16")
        };
        if self.format == Format::Xml && base.is_some_and(is_piped) {
            return Ok(relabel_as_utf8(&text).into_bytes());
        }

        let bytes = match base.filter(|_| self.format == Format::Xml) {
            None => text.into_bytes(),
            Some(base) => {
                let result = base.with_text(text);
                let bytes = result.to_bytes().map_err(|source| Failure::Encoding {
                    name: base.name().to_owned(),
                    source,
                })?;
                bytes.into_owned()
            }
        };
        let Some(output) = &self.output else {
            return Ok(bytes);
        };

        let path = Path::new(output);
        atomic_write::put_bytes(path, &bytes).map_err(|reason| Failure::File {
            name: path.to_string_lossy().into_owned(),
            reason,
        })?;
        Ok(Vec::new())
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
