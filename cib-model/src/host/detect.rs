//! Detects the type of a host file.

use super::word::{self, Assignment, Word};
use super::{fstab, lvm, unit, unit_states};
use crate::text::SourceFile;

/// The type of a file from a cluster node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum HostFileKind {
    /// `/etc/sysconfig/sbd` or `/etc/default/sbd`.
    SbdConfig,
    /// The output of `sbd dump`.
    SbdDump,
    /// `drbd.conf`, a file that it includes, or the output of `drbdadm dump`.
    Drbd,
    /// `/etc/fstab`.
    Fstab,
    /// `lvm.conf`, `lvmlocal.conf`, or the output of `lvmconfig`.
    Lvm,
    /// A systemd unit or drop-in, or the output of `systemctl cat`.
    Unit,
    /// The output of `systemctl list-unit-files`, `status` or `is-enabled`.
    UnitStates,
    /// The output of `corosync-quorumtool -s`, if the file has the name of that program.
    RunningVotes,
}

/// The starts of lines that show a CIB, or crm or pcs syntax. A text that has both is read as the cluster's configuration.
const CONFIGURATION: [&str; 8] = [
    "<cib",
    "primitive ",
    "property ",
    "Resource: ",
    "crm configure ",
    "pcs resource create",
    "pcs stonith create",
    "pcs property set",
];

impl HostFileKind {
    /// Detects the type of a file from its first lines. The name decides only where the content is ambiguous.
    pub fn of(source: &SourceFile) -> Option<Self> {
        let name = source
            .name()
            .rsplit(['/', '\\', '!'])
            .next()
            .unwrap_or_default();
        let content = source.content();
        if content.starts_with('<') || source.play.is_some() {
            return None;
        }

        let kind = match word::content_lines(source).next() {
            // `/etc/sysconfig/sbd` is a shell fragment, but the script that starts SBD has that name too.
            _ if content.starts_with("#!") => Self::of_name(source, name)
                .filter(|_| word::content_lines(source).all(|it| Assignment::parse(it).is_some())),
            Some(first) => {
                Self::of_content(source, name, first).or_else(|| Self::of_name(source, name))
            }
            None => Self::of_comments(source, name),
        }?;
        let is_configuration = |line: Word<'_>| {
            let command = word::command(line.text).filter(|_| !line.text.starts_with('#'));
            let text = command.unwrap_or(line.text);
            CONFIGURATION.iter().any(|it| text.starts_with(it)) && !text.contains(" show")
        };
        (!word::lines(source).any(is_configuration)).then_some(kind)
    }

    /// Returns whether hosts outside of any cluster have such files too.
    pub fn is_generic(self) -> bool {
        !matches!(self, Self::SbdConfig | Self::SbdDump | Self::Drbd)
    }

    fn of_content(source: &SourceFile, name: &str, first: Word<'_>) -> Option<Self> {
        let starts = |starts: &[&str]| starts.iter().any(|it| first.text.starts_with(it));
        let kind = if starts(&["==Dumping header", "Header version", "Timeout (watchdog)"]) {
            Self::SbdDump
        } else if first.text == "Quorum information" && name.contains("corosync-quorumtool") {
            Self::RunningVotes
        } else if is_sbd_config(source, first) {
            Self::SbdConfig
        } else if unit::recognises(source, first) {
            Self::Unit
        } else if is_drbd(source, first) {
            Self::Drbd
        } else if lvm::recognises(source, name, first) {
            Self::Lvm
        } else if fstab::recognises(name, first) {
            Self::Fstab
        } else if unit_states::recognises(source, first) {
            Self::UnitStates
        } else {
            return None;
        };
        Some(kind)
    }

    /// Detects a file with a usual name whose first line is damaged, if a later line agrees.
    fn of_name(source: &SourceFile, name: &str) -> Option<Self> {
        let kind = match name.rsplit_once('.') {
            Some((_, "res")) => Self::Drbd,
            _ => Self::of_comments(source, name)?,
        };
        let agrees = |line: Word<'_>| match kind {
            Self::Drbd => has_drbd_marker(line),
            Self::SbdConfig => line.text.starts_with("SBD_"),
            Self::Fstab => line.text.contains('/'),
            _ => line.text.contains('='),
        };
        word::content_lines(source).any(agrees).then_some(kind)
    }

    /// Detects a file that has only comments.
    fn of_comments(source: &SourceFile, name: &str) -> Option<Self> {
        match name {
            "fstab" => Some(Self::Fstab),
            "lvm.conf" | "lvmlocal.conf" => Some(Self::Lvm),
            "drbd.conf" | "global_common.conf" => Some(Self::Drbd),
            "sbd" => Some(Self::SbdConfig),
            _ => unit::is_named_like_unit(source.name()).then_some(Self::Unit),
        }
    }
}

/// Returns whether most of the leading assignments are those of SBD. The environment files of other programs can have a few.
fn is_sbd_config(source: &SourceFile, first: Word<'_>) -> bool {
    let is_sbd = |line: &Word<'_>| {
        line.text.trim_start_matches("export ").starts_with("SBD_") && line.text.contains('=')
    };
    if !is_sbd(&first) && Assignment::parse(first).is_none() {
        return false;
    }
    let lines =
        word::content_lines(source).take_while(|it| is_sbd(it) || Assignment::parse(*it).is_some());
    2 * lines.clone().filter(is_sbd).count() > lines.count()
}

fn has_drbd_marker(line: Word<'_>) -> bool {
    const MARKERS: [&str; 11] = [
        "meta-disk",
        "device minor",
        "node-id",
        "/dev/drbd",
        "/lib/drbd/",
        "drbd.d/",
        "usage-count",
        "allow-two-primaries",
        "after-sb-",
        "fencing resource-",
        "protocol C;",
    ];
    MARKERS.iter().any(|it| line.text.contains(it))
}

fn is_drbd(source: &SourceFile, first: Word<'_>) -> bool {
    let head = first.text.split(['{', '#']).next().unwrap_or_default();
    let starts_well = match head.split_whitespace().take(3).collect::<Vec<_>>()[..] {
        ["global" | "common" | "skip"] | ["resource" | "include", _] => true,
        ["resource", ..] => first.is_unknown(),
        [keyword, ..] => keyword.starts_with("require-drbd-module"),
        [] => false,
    };
    let is_named =
        source.name().ends_with("global_common.conf") || source.name().ends_with("drbd.conf");
    starts_well && (is_named || word::content_lines(source).any(has_drbd_marker))
}
