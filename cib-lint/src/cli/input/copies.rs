//! Detects copies of a configuration in the same folder. Two CIBs would count as two clusters, and `corosync.conf`
//! could not be assigned to either. A mere backup must not have that effect.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};

use cib_model::input::FileKind;
use cib_model::internal::StableSort as _;
use cib_model::{Cib, Parsed, SourceFile, parse};

use super::InputFile;
use crate::input::host;
use crate::linter::analysis::free_xml_trees;
use crate::names;
use crate::report::identity::Identity;
use crate::text::sanitize::plain;

/// Files that are skipped as copies or other versions of a linted file.
#[derive(Debug)]
pub(super) struct Copies {
    pub(super) original_name: String,
    pub(super) names: Vec<String>,
}

impl Copies {
    pub(super) fn by_original(copies: &[SkippedCopy]) -> Vec<Self> {
        let mut groups: Vec<Self> = Vec::new();
        for copy in copies {
            let name = copy.file.source.name().to_owned();
            let mut known = groups.iter_mut();
            match known.find(|group| group.original_name == copy.original.name) {
                Some(group) => group.names.push(name),
                None => groups.push(Self {
                    original_name: copy.original.name.clone(),
                    names: vec![name],
                }),
            }
        }
        groups
    }
}

/// A file that is skipped as a copy. The review of a change still needs it, because the change can edit it.
#[derive(Debug)]
pub(in crate::cli) struct SkippedCopy {
    pub(in crate::cli) file: InputFile,
    pub(in crate::cli) original: Original,
}

/// The file that is checked instead of a copy.
#[derive(Debug)]
pub(in crate::cli) struct Original {
    pub(in crate::cli) name: String,
    /// Whether it has the same configuration as the copy.
    pub(in crate::cli) is_equal: bool,
}

/// Finds the copies among the files of a folder. Returns the original for the index of each. An unreadable file never counts
/// as a copy, because its original is unknown.
pub(super) fn find(files: &[(PathBuf, SourceFile)]) -> BTreeMap<usize, Original> {
    let mut candidates: Vec<_> = files
        .iter()
        .enumerate()
        // The copies of a host file come from different nodes.
        .filter(|(_, (_, source))| host::kind(source).is_none())
        .map(|(at, (path, source))| Candidate::new(at, path, source))
        .collect();
    // Prefer files without a backup name as originals, and among those the newest version.
    candidates.stable_sort_by_key(|it| (it.is_backup, std::cmp::Reverse(it.version())));

    let mut kept: Vec<Candidate<'_>> = Vec::new();
    let mut copies = BTreeMap::new();
    for candidate in candidates {
        let originals = kept.iter().filter(|kept| candidate.is_copy_of(kept));
        let original =
            originals.min_by_key(|kept| !names::is_named_after(candidate.path, kept.path));
        let Some(original) = original else {
            kept.push(candidate);
            continue;
        };
        let original = Original {
            name: original.source.name().to_owned(),
            is_equal: candidate.has_same_configuration(original),
        };
        copies.insert(candidate.at, original);
    }
    free_xml_trees(files.iter().map(|(_, source)| source));
    copies
}

struct Candidate<'f> {
    at: usize,
    path: &'f Path,
    source: &'f SourceFile,
    kind: FileKind,
    /// The parsed document, if the file is a well-formed CIB.
    parsed: Option<Parsed<'f>>,
    is_backup: bool,
}

impl<'f> Candidate<'f> {
    fn new(at: usize, path: &'f Path, source: &'f SourceFile) -> Self {
        let kind = FileKind::of(source).unwrap_or(FileKind::Cib);
        let cib = (kind == FileKind::Cib).then_some(source);
        Self {
            at,
            path,
            source,
            kind,
            parsed: cib.and_then(|source| parse(source).ok()),
            is_backup: source.compression().is_some() || names::is_backup(path),
        }
    }

    fn cib(&self) -> Option<&Cib<'f>> {
        self.parsed.as_ref().map(|parsed| &parsed.cib)
    }

    fn version(&self) -> [u32; 3] {
        self.cib().map_or_default(Cib::version)
    }

    fn is_copy_of(&self, original: &Self) -> bool {
        if original.kind != self.kind {
            return false;
        }
        if self.kind != FileKind::Cib {
            // Each node has its own corosync.conf and a hypervisor has many domains, so only the name identifies a
            // copy.
            return self.is_backup && names::is_named_after(self.path, original.path);
        }
        // The damaged input of the scheduler can be the one that shows the failure.
        let is_damaged = self.parsed.is_none() && names::is_scheduler_input(self.path);
        (self.is_backup && !is_damaged && !self.belongs_to_other_cluster(original))
            || self.has_same_configuration(original)
    }

    /// Returns whether both files have the same configuration, ignoring version counters and status.
    fn has_same_configuration(&self, other: &Self) -> bool {
        match (self.cib(), other.cib()) {
            // The result of an XPath query may contain elements outside of any configuration section.
            (Some(cib), Some(other)) if cib.configuration.is_some() => {
                cib.configuration == other.configuration
                    && cib.extra.elements == other.extra.elements
            }
            _ => self.source.content() == other.source.content(),
        }
    }

    /// Returns whether two CIBs belong to different clusters: the cluster names differ, or they share no node.
    fn belongs_to_other_cluster(&self, other: &Self) -> bool {
        let (Some(cib), Some(other)) = (self.cib(), other.cib()) else {
            return false;
        };
        Identity::from_cib(cib).differs_from(&Identity::from_cib(other))
    }
}

impl fmt::Display for Copies {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        /// The maximum number of names in the note.
        const MAX_NAMES: usize = 5;
        let original_name = plain(&self.original_name);
        let shown: Vec<_> = self
            .names
            .iter()
            .take(MAX_NAMES)
            .map(|name| format!("`{}`", plain(name)))
            .collect();
        write!(f, "not checked: {}", shown.join(", "))?;
        let more = self.names.len() - shown.len();
        if more > 0 {
            write!(f, " and {more} more")?;
        }
        f.write_str(if self.names.len() == 1 {
            " is a copy or another version"
        } else {
            " are copies or other versions"
        })?;
        write!(f, " of `{original_name}`; name a file to check it")
    }
}
