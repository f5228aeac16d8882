//! Creates `not_checked` entries for text that could not be parsed.

use cib_model::corosync::ProblemKind;
use cib_model::input::{Companions, FileId, HostFiles, Translation};
use cib_model::secrets::Secrets;
use cib_model::text::SyntaxError;
use cib_model::{SourceFile, Span};

use super::{Cause, NotChecked};

/// Creates the entry for a span of a file.
pub(crate) fn entry_at(
    source: &SourceFile,
    span: Span,
    message: &str,
    secrets: &Secrets<'_>,
) -> NotChecked {
    let mut entry = NotChecked::new(Cause::Syntax, source.name(), message);
    entry.position = Some(source.position(span.start()));
    secrets.hide_in_message(&mut entry.message);
    entry
}

/// Returns the reasons why a translation is not exactly the one configuration that its text describes.
pub(crate) fn inexact(translation: &Translation) -> impl Iterator<Item = SyntaxError> {
    let untranslated = translation.unread().iter().chain(translation.ignored());
    untranslated.cloned().chain(translation.ambiguity())
}

/// Returns the entries for the related files of a CIB. `companions` were read from `sources`.
pub(crate) fn companion_entries(
    sources: &[SourceFile],
    companions: &Companions<'_>,
    secrets: &Secrets<'_>,
) -> Vec<NotChecked> {
    let domains = companions
        .malformed
        .iter()
        .map(|error| (error.file, error.span, error.message.clone()));
    let corosync = companions.corosync.iter().filter_map(|conf| {
        let mut problems = conf.problems().iter().filter(|it| it.kind.is_structural());
        // A missing brace also leaves the outer sections open: the innermost one has the mistake.
        let other = problems.clone().find(|it| it.kind != ProblemKind::Unclosed);
        let problem = other.or_else(|| problems.next_back())?;
        Some((conf.file, problem.span, problem.kind.to_string()))
    });
    let daemons = companions.daemons.iter().filter_map(|conf| {
        let problem = conf.problems.first()?;
        Some((
            conf.file,
            problem.span,
            format!("the line {}", problem.kind),
        ))
    });
    let problems = domains.chain(corosync).chain(daemons);
    let entries = problems.filter_map(|(file, span, message)| match file {
        FileId::Companion(index) => Some(entry_at(sources.get(index)?, span, &message, secrets)),
        FileId::Cib => None,
    });
    entries.collect()
}

/// Returns the entries for the host files that cannot be read. `hosts` were read from `sources`.
pub(crate) fn host_entries(
    sources: &[SourceFile],
    hosts: &HostFiles<'_>,
    secrets: &Secrets<'_>,
) -> Vec<NotChecked> {
    const UNNAMED: &str =
        "the path does not tell the unit; put the drop-in into a folder such as `sbd.service.d`";
    let malformed = hosts
        .malformed
        .iter()
        .map(|it| (it.file, it.span, &*it.message));
    let unnamed = hosts
        .unnamed_units
        .iter()
        .map(|file| (*file, Span::new(0, 0), UNNAMED));
    let entries = malformed
        .chain(unnamed)
        .filter_map(|(file, span, message)| match file {
            FileId::Companion(index) => Some(entry_at(sources.get(index)?, span, message, secrets)),
            FileId::Cib => None,
        });
    entries.collect()
}
