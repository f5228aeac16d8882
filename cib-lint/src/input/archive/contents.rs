//! What was found in an archive, and how much of it there may be.

use std::io::{self, Read};

use super::member::{Member, Role};
use crate::input::content;

/// The number of gaps of one kind that are kept. One is enough to make the check incomplete.
const MOST_GAPS: usize = 5;

/// What an archive has of a cluster.
#[derive(Debug, Default)]
pub(crate) struct Contents {
    pub(crate) members: Vec<Member>,
    gaps: Vec<Gap>,
    /// The newest input of the scheduler, and when it was written: there may be thousands.
    input: Option<(u64, Member)>,
}

/// Why something is missing that may tell of the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Gap {
    /// This archive is truncated or damaged. The path of the outermost one is empty.
    Damaged(String),
    /// It unpacks to more than is allowed.
    Endless,
    /// It unpacks to so many times its size that it is no archive of logs.
    Dense,
    /// This file is larger than is allowed.
    Large(String),
    /// The path or the link of this file leads out of the archive.
    Outside(String),
    /// This file is encrypted, has an unknown format, or is nested too deeply.
    Unsupported(String),
    /// This file cannot be read.
    #[cfg_attr(
        not(feature = "cli"),
        expect(dead_code, reason = "only the command reads unpacked archives")
    )]
    Unreadable(String),
}

impl Gap {
    fn path_mut(&mut self) -> Option<&mut String> {
        match self {
            Self::Damaged(path)
            | Self::Large(path)
            | Self::Outside(path)
            | Self::Unsupported(path)
            | Self::Unreadable(path) => Some(path),
            Self::Endless | Self::Dense => None,
        }
    }
}

/// How much is unpacked and kept.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Room {
    unpacked: u64,
    kept: u64,
}

impl Room {
    /// How much of an archive are files that tell of the cluster: one part of so many.
    pub(crate) const SHARE: u64 = 32;

    /// For an archive that unpacks to so many bytes.
    pub(crate) fn new(unpacked: u64) -> Self {
        Self {
            unpacked,
            kept: unpacked / Self::SHARE,
        }
    }

    /// For an archive that unpacks to so many GiB.
    pub(crate) fn of_gib(unpacked: u64) -> Self {
        Self::new(unpacked.saturating_mul(1 << 30))
    }

    /// How much may be unpacked.
    pub(crate) fn unpacked(self) -> u64 {
        self.unpacked
    }

    /// Takes so many bytes from what may stay in memory. Returns false, and takes nothing, if they do not fit.
    pub(crate) fn reserve(&mut self, size: u64) -> bool {
        let left = self.kept.checked_sub(size);
        self.kept = left.unwrap_or(self.kept);
        left.is_some()
    }
}

impl Contents {
    /// Reads a file with this size and time of change, if it fits.
    pub(crate) fn read(
        &mut self,
        path: String,
        role: Role,
        (size, changed): (u64, u64),
        file: &mut dyn Read,
        room: &mut Room,
    ) -> io::Result<()> {
        let mut bytes = Vec::new();
        file.take(size.min(content::START))
            .read_to_end(&mut bytes)?;
        if role == Role::Xml && !content::starts_as_cib(&bytes) {
            return Ok(());
        }
        if !room.reserve(size.saturating_add((path.len() + size_of::<Member>()) as u64)) {
            self.add_gap(Gap::Large(path));
            return Ok(());
        }
        // Asking for one more byte makes a zip archive verify its checksum.
        let rest = size - bytes.len() as u64 + 1;
        file.take(rest).read_to_end(&mut bytes)?;
        if bytes.len() as u64 != size {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        self.add(Member { path, role, bytes }, changed, room);
        Ok(())
    }

    pub(crate) fn add_gap(&mut self, gap: Gap) {
        let kind = std::mem::discriminant(&gap);
        let alike = self
            .gaps
            .iter()
            .filter(|it| std::mem::discriminant(*it) == kind);
        if alike.count() < MOST_GAPS && !self.gaps.contains(&gap) {
            self.gaps.push(gap);
        }
    }

    /// Adds a file. Of the inputs of the scheduler only the newest stays, and others have its room.
    fn add(&mut self, member: Member, changed: u64, room: &mut Room) {
        if member.role != Role::SchedulerInput {
            return self.members.push(member);
        }
        let is_newer = self.input.as_ref().is_none_or(|(last, _)| *last < changed);
        let dropped = if is_newer {
            let last = self.input.replace((changed, member));
            last.map(|(_, last)| last)
        } else {
            Some(member)
        };
        room.kept +=
            dropped.map_or(0, |it| it.bytes.len() + it.path.len() + size_of::<Member>()) as u64;
    }

    /// Adds what is in an archive at this path.
    pub(crate) fn add_below(&mut self, path: &str, inner: Self) {
        let below = |inner: &str| match inner {
            "" => path.to_owned(),
            _ => format!("{path}!{inner}"),
        };
        let (members, gaps) = inner.into_members();
        self.members
            .extend(members.into_iter().map(|member| Member {
                path: below(&member.path),
                ..member
            }));
        for mut gap in gaps {
            if let Some(path) = gap.path_mut() {
                *path = below(path);
            }
            self.add_gap(gap);
        }
    }

    /// Takes the folder that everything is in out of all names.
    pub(crate) fn strip(&mut self, root: &str) {
        let input = self.input.iter_mut().map(|(_, member)| member);
        let paths = self.members.iter_mut().chain(input).map(|it| &mut it.path);
        let gaps = self.gaps.iter_mut().filter_map(Gap::path_mut);
        for path in paths.chain(gaps) {
            if let Some(short) = path.strip_prefix(root) {
                *path = short.to_owned();
            }
        }
    }

    /// All files by their paths, and what is missing.
    pub(crate) fn into_members(self) -> (Vec<Member>, Vec<Gap>) {
        let mut members = self.members;
        members.extend(self.input.map(|(_, member)| member));
        members.sort_by(|one, other| one.path.cmp(&other.path));
        (members, self.gaps)
    }
}
