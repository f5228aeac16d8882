//! Parses `/etc/fstab`. Sources: fstab(5) and systemd.mount(5).

use super::word::{self, Word};
use crate::text::SourceFile;

/// A line of `fstab`.
#[derive(Debug)]
#[non_exhaustive]
pub struct Mount<'c> {
    /// The device, or the network share or directory that is mounted.
    pub device: Word<'c>,
    /// The mount point.
    pub directory: Word<'c>,
    /// The type of the file system.
    pub fstype: Word<'c>,
    options: &'c str,
}

impl<'c> Mount<'c> {
    /// Parses all lines. Like `mount`, it skips those with fewer than three fields.
    pub fn parse_all(source: &'c SourceFile) -> Vec<Self> {
        word::content_lines(source)
            .filter_map(Self::parse)
            .collect()
    }

    fn parse(line: Word<'c>) -> Option<Self> {
        let mut fields = line.split(char::is_whitespace);
        Some(Self {
            device: fields.next()?,
            directory: fields.next()?,
            fstype: fields.next()?,
            options: fields.next().map_or("", |it| it.text),
        })
    }

    /// Returns the mount point, in which `\040` stands for a space.
    pub fn path(&self) -> String {
        self.directory.text.replace("\\040", " ")
    }

    /// Returns whether the host mounts the file system by itself: at boot, or on first access.
    pub fn is_automatic(&self) -> bool {
        let mut options = self.options.split(',');
        let mut systemd = options
            .clone()
            .filter_map(|it| it.strip_prefix("x-systemd.")?.split('=').next());
        systemd.any(|it| matches!(it, "automount" | "wanted-by" | "required-by"))
            || options.rfind(|it| matches!(*it, "auto" | "noauto")) != Some("noauto")
    }
}

/// Returns whether a file with this name and first line is an `fstab`. The list of current mounts has the same format.
pub(super) fn recognises(name: &str, first: Word<'_>) -> bool {
    let Some(mount) = Mount::parse(first) else {
        return false;
    };
    let has_directory =
        mount.directory.text.starts_with('/') || matches!(mount.directory.text, "none" | "swap");
    let numbers: Vec<_> = first.text.split_whitespace().skip(4).take(3).collect();
    let has_numbers = numbers.len() == 2 && numbers.iter().all(|it| it.parse::<u8>().is_ok());
    let is_current = name.contains("mtab") || name.contains("mounts");
    has_directory && (name.contains("fstab") || (has_numbers && !is_current))
}
