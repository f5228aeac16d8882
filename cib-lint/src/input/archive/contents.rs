//! The files collected from an archive, and the memory limits for them.

use std::io::{self, Read};

use cib_model::internal::StableSort as _;
use cib_model::text::limits;

use super::member::{Member, Role};
use crate::input::content;

/// The maximum number of omissions of one kind that are kept. One is enough to make the check incomplete.
const MAX_OMISSIONS: usize = 5;

/// The cluster files found in an archive, and the parts that could not be read.
#[derive(Debug, Default)]
pub(crate) struct Contents {
    pub(crate) members: Vec<Member>,
    omissions: Vec<Omission>,
    /// The newest scheduler input. An archive may have thousands.
    input: Option<Member>,
}

/// The reason why a part of an archive was not read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Omission {
    /// This archive is truncated or damaged. The path of the outermost one is empty.
    Damaged(String),
    /// The archive unpacks to more than the limit.
    UnpackLimit,
    /// The compression ratio is too high for an archive of logs.
    CompressionRatio,
    /// This file exceeds the size limit.
    TooLarge(String),
    /// The path or link target of this file points outside the archive.
    Outside(String),
    /// This file is encrypted, has an unknown format, or is nested too deeply.
    Unsupported(String),
    /// This file may be a script, playbook or guide. These are checked only in folders.
    Document(String),
    /// This file cannot be read.
    #[cfg_attr(
        not(feature = "cli"),
        expect(dead_code, reason = "only the command reads unpacked archives")
    )]
    Unreadable(String),
}

impl Omission {
    fn path_mut(&mut self) -> Option<&mut String> {
        match self {
            Self::Damaged(path)
            | Self::TooLarge(path)
            | Self::Outside(path)
            | Self::Unsupported(path)
            | Self::Document(path)
            | Self::Unreadable(path) => Some(path),
            Self::UnpackLimit | Self::CompressionRatio => None,
        }
    }
}

/// The limits on the bytes that are unpacked and kept in memory.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Budget {
    unpacked: u64,
    kept: u64,
    /// Whether all scheduler inputs are kept, instead of only the newest.
    pub(crate) keeps_series: bool,
}

impl Budget {
    /// The files kept in memory may take up one in this many bytes of the unpack limit.
    pub(crate) const MEMORY_DIVISOR: u64 = 32;

    /// Creates a budget with an unpack limit in bytes.
    pub(crate) fn new(unpacked: u64) -> Self {
        Self {
            unpacked,
            kept: unpacked / Self::MEMORY_DIVISOR,
            keeps_series: false,
        }
    }

    /// Creates a budget with an unpack limit in GiB.
    pub(crate) fn from_gib(unpacked: u64) -> Self {
        Self::new(unpacked.saturating_mul(1 << 30))
    }

    /// Returns the unpack limit in bytes.
    pub(crate) fn unpacked(self) -> u64 {
        self.unpacked
    }

    /// Reserves `size` bytes of the memory budget. Returns false, and reserves nothing, if they do not fit.
    pub(crate) fn reserve(&mut self, size: u64) -> bool {
        let left = self.kept.checked_sub(size);
        self.kept = left.unwrap_or(self.kept);
        left.is_some()
    }
}

impl Contents {
    /// Reads a file with this size and modification time, if it fits into the budget.
    pub(crate) fn read(
        &mut self,
        path: String,
        role: Role,
        (size, changed): (u64, u64),
        file: &mut dyn Read,
        budget: &mut Budget,
    ) -> io::Result<()> {
        let mut bytes = Vec::new();
        file.take(size.min(content::START))
            .read_to_end(&mut bytes)?;
        // Other programs use the same names for large binary files, such as `*.res`.
        let is_binary = role == Role::Host && size > limits::HOST_FILE as u64 && bytes.contains(&0);
        if is_binary || (role == Role::Xml && !content::starts_as_cib(&bytes)) {
            return Ok(());
        }
        if !budget.reserve(size.saturating_add((path.len() + size_of::<Member>()) as u64)) {
            self.add_omission(Omission::TooLarge(path));
            return Ok(());
        }

        // Asking for one more byte makes a zip archive verify its checksum.
        let rest = size - bytes.len() as u64 + 1;
        file.take(rest).read_to_end(&mut bytes)?;
        if bytes.len() as u64 != size {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }

        self.add(
            Member {
                path,
                role,
                bytes,
                changed,
            },
            budget,
        );
        Ok(())
    }

    pub(crate) fn add_omission(&mut self, omission: Omission) {
        let kind = std::mem::discriminant(&omission);
        let alike = self
            .omissions
            .iter()
            .filter(|it| std::mem::discriminant(*it) == kind);
        if alike.count() < MAX_OMISSIONS && !self.omissions.contains(&omission) {
            self.omissions.push(omission);
        }
    }

    /// Adds a file. Only the newest scheduler input is kept, and the budget of the others is released.
    fn add(&mut self, member: Member, budget: &mut Budget) {
        if member.role != Role::SchedulerInput || budget.keeps_series {
            return self.members.push(member);
        }
        let is_newer = self
            .input
            .as_ref()
            .is_none_or(|last| last.changed < member.changed);
        let dropped = if is_newer {
            self.input.replace(member)
        } else {
            Some(member)
        };
        budget.kept +=
            dropped.map_or(0, |it| it.bytes.len() + it.path.len() + size_of::<Member>()) as u64;
    }

    /// Adds the contents of a nested archive, which is at `path`.
    pub(crate) fn add_nested(&mut self, path: &str, inner: Self) {
        let below = |inner: &str| match inner {
            "" => path.to_owned(),
            _ => format!("{path}!{inner}"),
        };
        let (members, omissions) = inner.into_members();
        self.members
            .extend(members.into_iter().map(|member| Member {
                path: below(&member.path),
                ..member
            }));
        for mut omission in omissions {
            if let Some(path) = omission.path_mut() {
                *path = below(path);
            }
            self.add_omission(omission);
        }
    }

    /// Removes the common root folder from all paths.
    pub(crate) fn strip(&mut self, root: &str) {
        let input = self.input.iter_mut();
        let paths = self.members.iter_mut().chain(input).map(|it| &mut it.path);
        let omissions = self.omissions.iter_mut().filter_map(Omission::path_mut);
        for path in paths.chain(omissions) {
            if let Some(short) = path.strip_prefix(root) {
                *path = short.to_owned();
            }
        }
    }

    /// Returns all files, sorted by path, and the omissions.
    pub(crate) fn into_members(self) -> (Vec<Member>, Vec<Omission>) {
        let mut members = self.members;
        members.extend(self.input);
        members.stable_sort_by(|one, other| one.path.cmp(&other.path));
        (members, self.omissions)
    }
}
