//! The one CIB that a command is about.

use std::error::Error;

use cib_model::input::{Companions, FileKind, Translation};
use cib_model::secrets::Secrets;
use cib_model::{Parsed, SourceFile, XmlError, parse};

use crate::cli::args::ClusterArgs;
use crate::cli::{input, output};
use crate::report::not_checked::{NotChecked, lines, syntax};
use crate::text::sanitize::plain;

/// Why a command cannot tell which CIB it is about, or cannot read it.
#[derive(Debug, thiserror::Error)]
enum CibError {
    #[error("{name}:{line}:{column}: {reason}")]
    Syntax {
        name: String,
        line: u32,
        column: u32,
        reason: String,
    },
    #[error("found no CIB; name the CIB of the cluster")]
    NoCib,
    #[error("found {0} CIBs; name the files of one cluster")]
    SeveralCibs(usize),
}

/// The result of a command, and the parts of the input that it does not cover.
pub(in crate::cli) struct Answer<T> {
    pub(in crate::cli) report: T,
    pub(in crate::cli) not_checked: Vec<NotChecked>,
}

/// Computes a report from the CIB among the inputs and its related files. `ask` can add to the record of what was not checked.
///
/// Returns None if any part of the input cannot be read, after printing why: an answer about the rest could be wrong.
pub(in crate::cli) fn with<T>(
    args: &ClusterArgs,
    ask: impl FnOnce(&Parsed<'_>, &Companions<'_>, &mut Vec<NotChecked>) -> Result<T, Box<dyn Error>>,
) -> Result<Option<Answer<T>>, Box<dyn Error>> {
    let inputs = input::read(&args.paths, args.live, args.archive.unpack_limit);
    inputs.tell();
    if !inputs.is_complete() {
        return Ok(None);
    }
    let mut not_checked = inputs.not_checked();
    let files = inputs.clusters.into_iter().flatten();
    let sources: Vec<_> = files.map(|read| read.source).collect();
    let source = only_cib(&sources)?;
    let translation = Translation::of(source);
    let parsed = match &translation {
        Some(translation) => translation.parse(),
        None => parse(source),
    };
    let parsed = parsed.map_err(|error| malformed(source, &error))?;
    let (companions, secrets) = (Companions::read(&sources), Secrets::of(&sources));
    let flaws = translation.iter().flat_map(syntax::untranslated);
    let flaws = flaws.map(|flaw| syntax::at(source, flaw.span, &flaw.message, &secrets));
    let mut unread: Vec<_> = flaws.collect();
    unread.extend(syntax::of_companions(&sources, &companions, &secrets));
    if !unread.is_empty() {
        output::complain_each(&lines::unread(&unread));
        return Ok(None);
    }
    let report = ask(&parsed, &companions, &mut not_checked)?;
    Ok(Some(Answer {
        report,
        not_checked,
    }))
}

impl<T> Answer<T> {
    /// Prints what could not be judged on stderr, for formats that have no place for it.
    pub(in crate::cli) fn tell(&self) {
        let lines = lines::unjudged(&self.not_checked);
        output::complain_each(&lines);
    }
}

fn only_cib(sources: &[SourceFile]) -> Result<&SourceFile, CibError> {
    // XML that is not well-formed may be a CIB; then its place is worth saying.
    let cibs = sources.iter().filter(|it| FileKind::is_read_as_cib(it));
    let cibs: Vec<_> = cibs.collect();
    match cibs[..] {
        [] => Err(CibError::NoCib),
        [source] => Ok(source),
        _ => {
            let mut xml = cibs.iter().filter(|it| !Translation::reads(it));
            let error = xml.find_map(|source| Some(malformed(source, &parse(source).err()?)));
            Err(error.unwrap_or(CibError::SeveralCibs(cibs.len())))
        }
    }
}

fn malformed(source: &SourceFile, error: &XmlError) -> CibError {
    let place = source.position(error.span.start());
    CibError::Syntax {
        name: plain(source.name()).into_owned(),
        line: place.line,
        column: place.column,
        reason: plain(&error.message).into_owned(),
    }
}
