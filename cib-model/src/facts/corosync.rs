//! The valid sections and keys of `corosync.conf`.

use super::{
    COROSYNC_NEEDS_RESTART, COROSYNC_READ_AT_START, COROSYNC_SAME_ON_ALL_NODES, COROSYNC_SECTIONS,
};
use crate::value::Version;

/// A section of corosync.conf.
#[derive(Debug, Clone, Copy)]
pub struct CorosyncSection {
    /// The dotted path of the section, such as `totem.interface`. Empty for the top level.
    pub path: &'static str,
    /// The first corosync release that no longer reads the section.
    pub until: Option<Version>,
    /// The recommended replacement, as an imperative phrase.
    pub instead: Option<&'static str>,
    /// The program that reads the section, if it is not corosync. `corosync -t` does not check such values.
    pub reader: Option<&'static str>,
    /// Whether the section may contain keys and subsections that are not listed here.
    pub open: bool,
    /// The known keys of the section.
    pub keys: &'static [CorosyncKey],
}

/// A key in a section of `corosync.conf`.
#[derive(Debug, Clone, Copy)]
pub struct CorosyncKey {
    /// The key name. A trailing `*` matches any suffix.
    pub name: &'static str,
    /// The type of the value.
    pub kind: CorosyncValue,
    /// The value that applies if the key is absent.
    pub default: Option<&'static str>,
    /// The first corosync release that reads the key, or `None` if all earlier releases do.
    pub since: Option<Version>,
    /// The first corosync release that no longer reads the key.
    pub until: Option<Version>,
    /// The recommended replacement, as an imperative phrase.
    pub instead: Option<&'static str>,
}

/// The value type of a key in `corosync.conf`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CorosyncValue {
    /// An integer in a range. Corosync does not start with any other value.
    Number {
        /// The minimum value.
        least: i64,
        /// The maximum value.
        most: u64,
    },
    /// One of several case-sensitive words.
    Choice {
        /// The values to suggest to the user.
        values: &'static [&'static str],
        /// Further values that are accepted but not suggested.
        hidden: &'static [&'static str],
        /// The effect of any other value.
        otherwise: Otherwise,
    },
    /// Any text.
    Text,
}

/// The effect of an unrecognized value in `corosync.conf`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Otherwise {
    /// The program rejects the value and does not start.
    Refused,
    /// The program fails later during startup; `corosync -t` does not detect the error.
    Fails,
    /// The value is silently ignored, as if the key were absent.
    Default,
}

impl CorosyncSection {
    /// Returns the key with this name, from any corosync release.
    pub fn key(&self, name: &str) -> Option<&'static CorosyncKey> {
        self.keys
            .iter()
            .find(|key| match key.name.strip_suffix('*') {
                Some(start) => name.starts_with(start),
                None => key.name == name,
            })
    }
}

impl CorosyncValue {
    /// Returns whether corosync accepts the value.
    ///
    /// Numbers are parsed as by `strtoll`: in base ten, with an optional sign, after any whitespace.
    pub fn allows(&self, value: &str) -> bool {
        match self {
            Self::Number { least, most } => {
                let number = value.parse::<i128>();
                number
                    .is_ok_and(|number| (i128::from(*least)..=i128::from(*most)).contains(&number))
            }
            Self::Choice { values, hidden, .. } => {
                values.contains(&value) || hidden.contains(&value)
            }
            Self::Text => true,
        }
    }
}

/// Returns the section with a path such as `totem.interface`, from any corosync release.
///
/// ```
/// use cib_model::facts;
///
/// let totem = facts::corosync_section("totem").unwrap();
/// assert_eq!(totem.key("token").unwrap().default, Some("3000"));
/// assert!(facts::corosync_section("quorum.device").unwrap().key("model").is_some());
/// ```
pub fn corosync_section(path: &str) -> Option<&'static CorosyncSection> {
    COROSYNC_SECTIONS
        .iter()
        .find(|section| section.path == path)
}

/// Returns all sections of `corosync.conf` that any release reads.
pub fn corosync_sections() -> &'static [CorosyncSection] {
    COROSYNC_SECTIONS
}

/// Returns whether corosync reads a quorum setting such as `quorum.wait_for_all` only when it starts.
pub fn corosync_needs_restart(setting: &str) -> bool {
    COROSYNC_NEEDS_RESTART.contains(&setting)
}

/// Returns whether a setting such as `system.sched_rr` needs a restart, which one node after another can have.
pub fn corosync_reads_at_start(setting: &str) -> bool {
    COROSYNC_READ_AT_START.contains(&setting)
}

/// Returns whether nodes lose contact if they differ in a setting such as `totem.transport`.
pub fn corosync_needs_same_value(setting: &str) -> bool {
    COROSYNC_SAME_ON_ALL_NODES.contains(&setting)
}
