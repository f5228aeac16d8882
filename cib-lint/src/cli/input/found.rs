//! Classifies files that were found in a folder rather than named by the user.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::host::HostFileKind;
use cib_model::input::{FileKind, OtherFormat, SourceError, Translation};
use cib_model::internal::is_program_source;
use cib_model::text::Compression;

use super::InputError;
use crate::input::{self, InputRejection, content, host, reports};
use crate::linter::whole::has_only_comments;
use crate::names;
use crate::report::not_checked::Omission;

/// The texts that show that a file configures a cluster.
const DEFINITIONS: [&str; 7] = [
    "pcs resource create",
    "pcs stonith create",
    "pcs property set",
    "crm configure primitive",
    "totem {",
    "meta-disk internal",
    "usage-count ",
];

/// The classification of a file found in a folder.
pub(super) enum FoundFile {
    /// A possible cluster file.
    Cluster(SourceFile),
    /// The output of crm or pcs.
    Output(SourceFile),
    /// A script, playbook, guide, template or example, which is checked on its own.
    Document(SourceFile),
    /// A text that configures a cluster in a form that is not read, such as program source.
    Program,
    /// The output of `pcs status` or a similar command.
    Status,
    /// A resource agent or fence agent.
    Agent,
    /// A report of cib-lint, or another report for a build server.
    Report,
    /// An unrelated file, or the backup of a host file.
    Other,
}

impl FoundFile {
    pub(super) fn new(path: &Path, bytes: Vec<u8>) -> Result<Self, InputError> {
        let may_be_skipped = !names::is_named_like_configuration(path) && !names::is_archive(path);
        let start = may_be_skipped.then(|| ascii_prefix(&bytes));
        let source = match input::decode(&path.to_string_lossy(), bytes) {
            Ok(source) => source,
            Err(InputRejection::NotText { reason, .. })
                if start.is_some_and(|start| !belongs_to_cluster(path, start, reason)) =>
            {
                return Ok(Self::Other);
            }
            Err(error) => return Err(error.into()),
        };
        if source.text().starts_with("#!")
            && path.extension().is_none_or(|extension| extension != "sh")
            && ["<resource-agent", "getconfignames", "from fencing import"]
                .iter()
                .any(|mark| source.text().contains(mark))
        {
            return Ok(Self::Agent);
        }
        if is_program_source(&source) {
            let is_relevant = DEFINITIONS.iter().any(|it| source.text().contains(it));
            return Ok(if is_relevant {
                Self::Program
            } else {
                Self::Other
            });
        }
        if may_be_skipped && is_unrelated(&source) {
            return Ok(Self::Other);
        }
        if reports::is_report(&source) {
            return Ok(Self::Report);
        }

        let is_template = || host::is_template(path, &source) && !names::is_sidecar(path);
        if let Some(kind) = host::kind(&source) {
            return Ok(if host::is_installed(path, &source) {
                Self::Cluster(source)
            } else if !kind.is_generic() && is_template() {
                Self::Document(source)
            } else {
                Self::Other
            });
        }

        let is_example = || FileKind::of(&source) == Some(FileKind::Corosync) && is_template();
        Ok(if input::is_document(&source) || is_example() {
            Self::Document(source)
        } else if may_be_skipped && Translation::reads(&source) {
            Self::Output(source)
        } else if may_be_skipped
            && source.content().starts_with("<!--")
            && path.extension().is_none_or(|extension| extension != "xml")
            && !source.text().contains(" id=")
            && !source.text().contains("<cib")
        {
            // Markdown and many templates start with a comment.
            Self::Other
        } else if !may_be_skipped || input::is_cluster_file(&source) {
            Self::Cluster(input::validate(source)?)
        } else if DEFINITIONS.iter().any(|it| source.text().contains(it)) {
            Self::Program
        } else if OtherFormat::of(&source) == Some(OtherFormat::Status) {
            Self::Status
        } else {
            Self::Other
        })
    }
}

/// Returns what the run omits if it skips this file. `None` if its name promises no configuration, or if it has only comments.
pub(super) fn omission(path: &Path, bytes: &[u8]) -> Option<Omission> {
    if !names::has_cluster_extension(path) {
        return None;
    }

    // A byte order mark is no text, in any encoding.
    let text = ascii_prefix(bytes);
    let text = text
        .trim_start_matches(['\u{feff}', char::REPLACEMENT_CHARACTER])
        .trim();
    if text.is_empty() {
        return Some(Omission::EmptyFile);
    }
    let is_xml_comment = text.starts_with("<!--") && text.find("-->") == Some(text.len() - 3);
    (!has_only_comments(text) && !is_xml_comment).then_some(Omission::UnknownFile)
}

/// Returns whether a text has nothing to do with a cluster, even if it starts like XML.
fn is_unrelated(source: &SourceFile) -> bool {
    source.content().starts_with("<?php") || !may_be_relevant(source) || is_foreign_xml(source)
}

/// Returns false for a text that no reader can recognize. Most files of a repository end here, without being parsed.
fn may_be_relevant(source: &SourceFile) -> bool {
    const WORDS: &str = "meta-disk usage-count pcs PCS crm CRM cib pacemaker ha_cluster totem quorum nodelist primitive ocf: stonith class= rsc_ \
        fencing Constraints: Properties: -inf inf: listen_ auth_ unix_sock";
    source.content().starts_with('<')
        || Path::new(source.name())
            .extension()
            .is_some_and(|it| it == "crm")
        || HostFileKind::of(source).is_some()
        || WORDS.split(' ').any(|it| source.text().contains(it))
}

/// Returns whether a file shares only its root, such as `<configuration>` or `<resources>`, with a part of a CIB.
fn is_foreign_xml(source: &SourceFile) -> bool {
    source.content().starts_with('<')
        && !cib_model::internal::has_cib_marks(source.text())
        && FileKind::of(source) == Some(FileKind::Cib)
}

/// Returns the ASCII text at the start of a file, whatever its encoding. Compressed data is unpacked first.
fn ascii_prefix(bytes: &[u8]) -> String {
    const START: usize = 1 << 16;
    let unpacked = Compression::of(bytes).map(|it| it.unpack_start(START, bytes));
    let bytes = unpacked.as_deref().unwrap_or(bytes);
    let start: Vec<u8> = bytes
        .iter()
        .take(START)
        .filter(|byte| **byte != 0)
        .copied()
        .collect();
    String::from_utf8_lossy(&start).into_owned()
}

/// Returns whether an undecodable file belongs to a cluster. Silently skipping it, for an accent in a comment or a
/// truncated end, would check the other files without it.
fn belongs_to_cluster(path: &Path, start: String, reason: SourceError) -> bool {
    if reason == SourceError::TooManyCommands {
        return true;
    }
    let is_damaged = matches!(reason, SourceError::Damaged(_));
    let is_unread = matches!(reason, SourceError::UnreadCompression { .. });
    if is_unread || (is_damaged && start.is_empty()) {
        return names::may_be_configuration(path);
    }
    // A crash can leave NUL bytes in a text. A really binary file has other control characters too.
    let is_padded = reason == SourceError::Binary
        && !start.contains(|c: char| c.is_ascii_control() && !c.is_ascii_whitespace());
    if is_padded && Translation::reads(&SourceFile::new(path.to_string_lossy(), start.as_str())) {
        return true;
    }

    let start = SourceFile::new("", start);
    let is_cluster_file = || {
        content::contains_configuration(path, start.text())
            // A truncated CIB can end before anything that identifies it.
            || (FileKind::of(&start).is_some() && (is_damaged || !is_unrelated(&start)))
            || (host::kind(&start).is_some_and(|it| !it.is_generic())
                && host::is_installed(path, &start))
    };
    let is_misencoded = matches!(reason, SourceError::Misencoded { .. });
    (is_damaged || is_padded || is_misencoded) && is_cluster_file()
}
