//! Sorts raw files into clusters: decodes them, unpacks archives, and recognizes the files that are not configuration.
//!
//! This module does no I/O. The command reads files and folders itself; a caller that already has the bytes uses [`read`].
//!
//! ```
//! let files = vec![("cib.xml".to_owned(), b"<nodes/>".to_vec())];
//! let inputs = cib_lint::input::read(files);
//! assert_eq!(inputs.sources.len(), 1);
//! ```

pub(crate) mod archive;
pub(crate) mod content;
pub(crate) mod names;
mod note;
pub(crate) mod reports;

use std::path::Path;

use archive::Form;
use cib_model::SourceFile;
use cib_model::input::{FileKind, OtherFormat, SourceError, Translation};
use cib_model::xml::XmlRecovery;
pub(crate) use note::Note;

use crate::linter::Linter;
use crate::report::not_checked::NotChecked;
use crate::text::sanitize::plain;

/// How many GiB of an archive are unpacked where nobody says otherwise.
pub(crate) const UNPACK_LIMIT: u64 = 4;

/// The files of a cluster, and what there is to say about them.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Inputs {
    /// The files that can be checked.
    pub sources: Vec<SourceFile>,
    /// What could not be read, and what was chosen of an archive: a sentence each.
    pub notes: Vec<String>,
    /// The files that were not checked. Add them to [`Review::not_checked`](crate::linter::suppress::review::Review::not_checked).
    pub not_checked: Vec<NotChecked>,
}

/// Why a file is none of those of a cluster.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Unfit {
    #[error("{name} {reason}{}", expected(*.reason))]
    NoText { name: String, reason: SourceError },
    #[error("{name} is not a file that cib-lint can check{EXPECTED}")]
    UnknownKind { name: String },
    #[error("{name} is not a cluster configuration: {reason}")]
    Foreign { name: String, reason: String },
    #[error(
        "{name} is a report, not a cluster configuration; to compare with a JSON report, use --baseline"
    )]
    Report { name: String },
    #[error("{name} is an archive: open it alone")]
    Archive { name: String },
}

pub(crate) const EXPECTED: &str = " (expected: the XML of a CIB or of one section, as `cibadmin --query` prints it; the output of \
                                   `crm configure show` or `pcs config`; corosync.conf; libvirtd.conf; or a domain, as \
                                   `virsh dumpxml` prints it)";

/// What is expected, where the reason does not say what to do.
fn expected(reason: SourceError) -> &'static str {
    match reason {
        SourceError::Empty | SourceError::Binary => EXPECTED,
        _ => "",
    }
}

/// Reads files of one cluster, or one archive, each with its name, as the command does.
pub fn read(files: Vec<(String, Vec<u8>)>) -> Inputs {
    let is_alone = files.len() == 1;
    let (mut sources, mut notes) = (Vec::new(), Vec::new());
    for (name, bytes) in files {
        match Form::of(&*bytes) {
            Some(form) if is_alone => {
                let unpacked = archive::read(form, &name, &bytes, UNPACK_LIMIT);
                notes.extend(unpacked.notes);
                let files = unpacked.clusters.into_iter().flat_map(|it| it.files);
                sources.extend(files.map(|file| file.source));
            }
            Some(_) => {
                let shown = plain(&name).into_owned();
                notes.push(Note::unread(&name, Unfit::Archive { name: shown }));
            }
            None => match text(&name, bytes).and_then(fit) {
                Ok(source) => sources.push(source),
                Err(unfit) => notes.push(Note::unread(&name, unfit)),
            },
        }
    }
    notes.extend(apart(&sources).map(Note::Choice));
    Inputs {
        sources,
        not_checked: notes.iter().filter_map(Note::entry).cloned().collect(),
        notes: notes.iter().map(Note::to_string).collect(),
    }
}

/// What to say where files cannot be linted together.
pub(crate) fn apart(sources: &[SourceFile]) -> Option<String> {
    let cibs = sources
        .iter()
        .filter(|source| FileKind::is_read_as_cib(source));
    let cibs = cibs.count();
    let unclear = cibs > 1 && cibs < sources.len();
    unclear.then(|| {
        format!(
            "found {cibs} CIBs: each file is checked on its own; to check files together, name those of one cluster"
        )
    })
}

/// The text of a file.
pub(crate) fn text(name: &str, bytes: Vec<u8>) -> Result<SourceFile, Unfit> {
    SourceFile::from_bytes(name, bytes).map_err(|reason| {
        let name = plain(name).into_owned();
        Unfit::NoText { name, reason }
    })
}

/// Whether a text is one of the files of a cluster, or has one in it: what is wrong with that is for the linter to say.
pub(crate) fn is_ours(source: &SourceFile) -> bool {
    FileKind::of(source).is_some()
        || content::holds_configuration(Path::new(source.name()), source.text())
}

/// Gives a text back that can be one of the files of a cluster. Somebody named it, so that it should be one.
pub(crate) fn fit(source: SourceFile) -> Result<SourceFile, Unfit> {
    let name = plain(source.name()).into_owned();
    if reports::is_report(&source) {
        return Err(Unfit::Report { name });
    }
    if is_ours(&source) || Translation::reads(&source) {
        return Ok(source);
    }
    match foreign(&source) {
        Some(reason) => Err(Unfit::Foreign { name, reason }),
        None if !source.content().starts_with('<') && XmlRecovery::of(&source).rest().is_none() => {
            Err(Unfit::UnknownKind { name })
        }
        // What is not even XML is worth a finding with its place.
        None => Ok(source),
    }
}

/// What is said of a file that is known to be something else, and of XML of another kind.
fn foreign(source: &SourceFile) -> Option<String> {
    if let Some(kind) = OtherFormat::of(source) {
        return Some(format!("{}; {}", kind.message(), kind.help()));
    }
    // Linting a text looks for its secrets first, which takes long in a large log.
    if !source.content().starts_with('<') {
        return None;
    }
    let report = Linter::default().lint(source);
    let id = cib_rules::reading::FOREIGN_DOCUMENT.id;
    let finding = report.findings().find(|finding| finding.rule.id == id);
    finding.map(|finding| {
        let help = finding.help.iter().map(String::as_str);
        let words: Vec<_> = std::iter::once(&*finding.message).chain(help).collect();
        plain(&words.join("; ")).into_owned()
    })
}
