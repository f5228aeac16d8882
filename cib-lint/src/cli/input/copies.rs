//! Copies of a configuration in the same folder. Two CIBs would be two clusters, and then nobody knows to which of them
//! `corosync.conf` belongs: a mere copy must not have that effect.

use std::fmt;
use std::path::{Path, PathBuf};

use cib_model::input::FileKind;
use cib_model::{Cib, Parsed, SourceFile, parse};

use crate::input::archive::version;
use crate::input::names;
use crate::report::identity::Identity;
use crate::text::sanitize::plain;

/// Files that are not linted, because they are copies or other versions of one that is.
#[derive(Debug)]
pub(super) struct Copies {
    pub(super) of: String,
    pub(super) names: Vec<String>,
}

/// The files of a folder that stand for others: by their places, each with the place of what it is a copy of. What cannot
/// be read is not among them, because nobody knows of what it is a copy.
pub(super) fn find(files: &[(PathBuf, SourceFile)]) -> Vec<(usize, usize)> {
    let mut candidates: Vec<_> = files
        .iter()
        .enumerate()
        .map(|(at, (path, source))| Candidate::new(at, path, source))
        .collect();
    // What is called like a copy is one only where there is something else; of several, the newest stays.
    candidates.sort_by_key(|it| (it.is_spare, std::cmp::Reverse(it.version())));
    let mut kept: Vec<Candidate<'_>> = Vec::new();
    let mut copies = Vec::new();
    for candidate in candidates {
        let originals = kept.iter().filter(|kept| candidate.is_copy_of(kept));
        let original =
            originals.min_by_key(|kept| !names::is_named_after(candidate.path, kept.path));
        match original {
            Some(original) => copies.push((candidate.at, original.at)),
            None => kept.push(candidate),
        }
    }
    copies.sort_unstable();
    copies
}

struct Candidate<'f> {
    at: usize,
    path: &'f Path,
    source: &'f SourceFile,
    kind: FileKind,
    /// Of a CIB that is well-formed.
    parsed: Option<Parsed<'f>>,
    is_spare: bool,
}

impl<'f> Candidate<'f> {
    fn new(at: usize, path: &'f Path, source: &'f SourceFile) -> Self {
        let kind = FileKind::of(source).unwrap_or(FileKind::Cib);
        let cib = Some(source).filter(|_| kind == FileKind::Cib);
        Self {
            at,
            path,
            source,
            kind,
            parsed: cib.and_then(|source| parse(source).ok()),
            is_spare: source.compression().is_some() || names::is_spare(path),
        }
    }

    fn cib(&self) -> Option<&Cib<'f>> {
        self.parsed.as_ref().map(|parsed| &parsed.cib)
    }

    fn version(&self) -> [u32; 3] {
        self.cib().map(version).unwrap_or_default()
    }

    fn is_copy_of(&self, original: &Self) -> bool {
        if original.kind != self.kind {
            return false;
        }
        if self.kind != FileKind::Cib {
            // Nodes have a corosync.conf each, and hypervisors many domains.
            return self.is_spare && names::is_named_after(self.path, original.path);
        }
        self.is_spare && !self.is_of_another_cluster(original) || self.says_the_same_as(original)
    }

    /// Whether the configuration is the same, whatever its version and its status are.
    fn says_the_same_as(&self, other: &Self) -> bool {
        match (self.cib(), other.cib()) {
            // What an XPath query finds may have no place in a configuration.
            (Some(cib), Some(other)) if cib.configuration.is_some() => {
                cib.configuration == other.configuration
                    && cib.extra.elements == other.extra.elements
            }
            _ => self.source.content() == other.source.content(),
        }
    }

    /// Whether two configurations cannot be versions of one: the name of the cluster differs, or they share no node.
    fn is_of_another_cluster(&self, other: &Self) -> bool {
        let (Some(cib), Some(other)) = (self.cib(), other.cib()) else {
            return false;
        };
        Identity::of(cib).differs_from(&Identity::of(other))
    }
}

impl fmt::Display for Copies {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        /// How many names a note has.
        const SHOWN: usize = 5;
        let of = plain(&self.of);
        let shown = self.names.iter().take(SHOWN);
        let shown: Vec<_> = shown.map(|name| format!("`{}`", plain(name))).collect();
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
        write!(f, " of `{of}`; name a file to check it")
    }
}
