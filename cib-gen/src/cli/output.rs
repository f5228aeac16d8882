//! The format of the result, and where it is written.

use std::ffi::OsString;
use std::path::Path;

use cib_lint::system::output_stream::OutputStream;
use cib_model::SourceFile;
use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};

use super::message::Failure;
use crate::emit::Format;

pub(super) const OVERWRITES_INPUT: Failure =
    Failure::Usage("`--output` would overwrite an input file: choose another name");

#[derive(Debug, Args)]
pub(super) struct OutputArguments {
    /// The output format. For a busy cluster, use patch
    #[arg(long, value_name = "FORMAT", default_value = "xml", value_parser = format_value_parser(), conflicts_with = "diff")]
    pub(super) format: Format,
    /// Write to this file instead of stdout
    #[arg(short, long, value_name = "FILE", conflicts_with = "diff")]
    output: Option<OsString>,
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
        sources: impl Iterator<Item = &'f Path>,
        base: Option<&'f Path>,
    ) -> Result<(), Failure> {
        let Some(output) = &self.output else {
            return Ok(());
        };
        if output == "-" {
            return Err(Failure::Usage(
                "`--output -` would create a file named `-`: remove `--output` to write to stdout",
            ));
        }

        let base = base.filter(|_| self.format != Format::Xml);
        if sources.chain(base).any(|file| self.is_output(file)) {
            return Err(OVERWRITES_INPUT);
        }
        Ok(())
    }

    /// Refuses to replace a compressed base with plain text.
    pub(super) fn check_base(
        &self,
        path: Option<&Path>,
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
    pub(super) fn is_output(&self, file: &Path) -> bool {
        let Destination::File(output) = self.destination() else {
            return false;
        };
        let output = output.canonicalize().ok();
        output.is_some() && output == file.canonicalize().ok()
    }

    pub(super) fn destination(&self) -> Destination<'_> {
        let Some(path) = self.output.as_ref().map(Path::new) else {
            return Destination::Stream(OutputStream::STDOUT);
        };
        OutputStream::named(path).map_or(Destination::File(path), Destination::Stream)
    }
}

/// Where the result is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Destination<'a> {
    File(&'a Path),
    /// Standard output, or the stream that `--output` names, such as `/dev/fd/3`.
    Stream(OutputStream),
}
