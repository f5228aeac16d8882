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
pub(crate) mod host;
mod note;
pub(crate) mod reports;

use std::path::Path;

use archive::ArchiveKind;
use cib_model::SourceFile;
use cib_model::host::HostFileKind;
use cib_model::input::{FileKind, OtherFormat, SourceError, Translation};
use cib_model::internal::is_program_source;
use cib_model::xml::XmlRecovery;
pub(crate) use note::Note;

use crate::linter::{foreign_xml, project};
use crate::report::not_checked::NotChecked;
use crate::text::sanitize::plain;

/// The default limit for unpacking an archive, in GiB.
pub(crate) const UNPACK_LIMIT: u64 = 4;

/// The files of a cluster, and notes about reading them.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Inputs {
    /// The files that can be checked.
    pub sources: Vec<SourceFile>,
    /// One sentence for each file that could not be read, and for each choice made in an archive.
    pub notes: Vec<String>,
    /// The files that were not checked. Add them to [`Review::not_checked`](crate::linter::review::Review::not_checked).
    pub not_checked: Vec<NotChecked>,
}

/// The reason why a file cannot be linted as part of a cluster.
#[derive(Debug, thiserror::Error)]
pub(crate) enum InputRejection {
    #[error("{name} {reason}{}", expected_input_hint(*.reason))]
    NotText { name: String, reason: SourceError },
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

pub(crate) const EXPECTED: &str = " (expected: the XML of a CIB; crm or pcs text that defines resources, constraints or \
                                   options; or settings of corosync, libvirt, SBD, DRBD, LVM, fstab or systemd)";

/// Returns the hint about expected input, for errors whose message does not suggest a remedy.
fn expected_input_hint(reason: SourceError) -> &'static str {
    match reason {
        SourceError::Empty | SourceError::Binary => EXPECTED,
        _ => "",
    }
}

/// Reads the files of one cluster, or a single archive, as the command does. Each file is a name and its bytes.
pub fn read(files: Vec<(String, Vec<u8>)>) -> Inputs {
    let is_alone = files.len() == 1;
    let mut sources = Vec::new();
    let mut notes = Vec::new();
    for (name, bytes) in files {
        match ArchiveKind::detect(&*bytes) {
            Some(form) if is_alone => {
                let unpacked = archive::read(form, &name, &bytes, UNPACK_LIMIT);
                notes.extend(unpacked.notes);
                let files = unpacked.clusters.into_iter().flat_map(|it| it.files);
                sources.extend(files.map(|file| file.source));
            }
            Some(_) => {
                let shown = plain(&name).into_owned();
                notes.push(Note::unreadable(
                    &name,
                    InputRejection::Archive { name: shown },
                ));
            }
            None => match decode(&name, bytes).and_then(validate) {
                Ok(source) => sources.push(source),
                Err(unfit) => notes.push(Note::unreadable(&name, unfit)),
            },
        }
    }

    notes.extend(multiple_cibs_note(&sources).map(Note::Choice));
    Inputs {
        sources,
        not_checked: notes.iter().filter_map(Note::entry).cloned().collect(),
        notes: notes.iter().map(Note::to_string).collect(),
    }
}

/// A kind of file of which a cluster has only one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum UniqueFile {
    /// The CIB, also as the output of crm or pcs.
    Cib,
    /// `corosync.conf`.
    Corosync,
    /// An archive, which has all files of the cluster.
    Archive,
}

impl UniqueFile {
    /// Returns the kind of a file. `None` for any other, such as a libvirt domain, or a file that [`read`] rejects.
    pub fn of(name: &str, bytes: Vec<u8>) -> Option<Self> {
        if ArchiveKind::detect(&*bytes).is_some() {
            return Some(Self::Archive);
        }

        let source = decode(name, bytes).and_then(validate).ok()?;
        if FileKind::is_read_as_cib(&source) {
            return Some(Self::Cib);
        }
        (FileKind::of(&source) == Some(FileKind::Corosync)).then_some(Self::Corosync)
    }
}

/// Returns a note if the files cannot be linted together because they include several CIBs.
pub(crate) fn multiple_cibs_note(sources: &[SourceFile]) -> Option<String> {
    let cibs = project::cibs(sources).count();
    let is_relevant =
        |source: &&SourceFile| !host::kind(source).is_some_and(HostFileKind::is_generic);
    let unclear = cibs > 1 && cibs < sources.iter().filter(is_relevant).count();
    unclear.then(|| {
        format!(
            "found {cibs} CIBs: each file is checked on its own; to check files together, name those of one cluster"
        )
    })
}

/// Decodes a file to text.
pub(crate) fn decode(name: &str, bytes: Vec<u8>) -> Result<SourceFile, InputRejection> {
    SourceFile::from_bytes(name, bytes).map_err(|reason| {
        let name = plain(name).into_owned();
        InputRejection::NotText { name, reason }
    })
}

/// Returns whether a text is a script, playbook, template or guide, or has variables of the Ansible role. Such a file
/// shows how a cluster is built, and is checked on its own.
#[cfg(feature = "cli")]
pub(crate) fn is_document(source: &SourceFile) -> bool {
    let is_output = || {
        matches!(
            OtherFormat::of(source),
            Some(OtherFormat::Crm | OtherFormat::Pcs | OtherFormat::PcsCommands)
        )
    };
    Translation::reads(source) && (source.text().starts_with("#!") || !is_output())
}

/// Returns whether a text is a cluster file or contains one. The linter reports any syntax problems.
pub(crate) fn is_cluster_file(source: &SourceFile) -> bool {
    FileKind::of(source).is_some()
        || host::kind(source).is_some()
        || content::contains_configuration(Path::new(source.name()), source.text())
}

/// Accepts a text that can be a cluster file, and explains why any other is rejected. Use it for files that the user
/// named.
pub(crate) fn validate(source: SourceFile) -> Result<SourceFile, InputRejection> {
    let name = plain(source.name()).into_owned();
    if reports::is_report(&source) {
        return Err(InputRejection::Report { name });
    }
    if is_program_source(&source) {
        let reason = "this is program source, which cib-lint does not read".to_owned();
        return Err(InputRejection::Foreign { name, reason });
    }
    if is_cluster_file(&source) || Translation::reads(&source) {
        return Ok(source);
    }

    match describe_foreign_file(&source) {
        Some(reason) => Err(InputRejection::Foreign { name, reason }),
        None if !source.content().starts_with('<') && XmlRecovery::of(&source).rest().is_none() => {
            Err(InputRejection::UnknownKind { name })
        }
        // Malformed XML is accepted, so that it gets a finding with a position.
        None => Ok(source),
    }
}

/// Describes a file that has another known format, or is XML of another kind.
fn describe_foreign_file(source: &SourceFile) -> Option<String> {
    if let Some(kind) = OtherFormat::of(source) {
        return Some(format!("{}; {}", kind.message(), kind.help()));
    }
    let finding = foreign_xml(source)?;
    Some(plain(&format!("{}; {}", finding.message, finding.help?)).into_owned())
}
