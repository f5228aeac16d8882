//! Pacemaker's cluster options, with their types, defaults and releases.

use crate::facts::{CLUSTER_OPTIONS, ReadBy};
use crate::value::Version;

/// A cluster option.
#[derive(Debug, Clone, Copy)]
pub struct ClusterOption {
    /// The option name.
    pub name: &'static str,
    /// The part of a comparison that reads a changed value.
    pub read_by: ReadBy,
    /// The type of the value.
    pub kind: OptionKind,
    /// The value that applies if the option is absent or invalid.
    pub(in crate::facts) default: Option<&'static str>,
    /// The allowed values, if the type is an enum.
    pub values: &'static [EnumValue],
    /// Whether Pacemaker ignores case in the values of the enum.
    pub any_case: bool,
    /// The first release that reads it.
    pub since: Version,
    /// The first release of each older branch to which the option was backported.
    pub(in crate::facts) backported: &'static [Version],
    /// The new name of the option, which takes precedence if both are set.
    pub renamed_to: Option<&'static str>,
    /// The earlier default, and the release that changed it.
    pub(in crate::facts) former_default: Option<(&'static str, Version)>,
    pub(in crate::facts) min: Option<i64>,
    /// Whether the cluster sets the option itself.
    pub by_cluster: bool,
    /// Whether Pacemaker's documentation states that a need to change the option indicates a bug.
    pub internal: bool,
    /// The condition on another option without which this one has no effect.
    pub needs: Option<Needs>,
}

/// A condition on another cluster option.
#[derive(Debug, Clone, Copy)]
pub struct Needs {
    /// The name of the other option.
    pub option: &'static str,
    /// The other option must have one of these values.
    pub values: &'static [&'static str],
}

impl ClusterOption {
    /// Returns the value that a release uses if the option is absent or invalid.
    pub fn default_in(&self, release: Version) -> Option<&'static str> {
        match self.former_default {
            Some((former, until)) if release < until => Some(former),
            _ => self.default,
        }
    }

    /// Returns the minimum value, if there is one.
    pub fn lowest(&self) -> Option<i64> {
        self.min
    }

    /// Returns whether the option was introduced in or before a release, including backports. Does not consider
    /// removal.
    pub fn is_known_to(&self, release: Version) -> bool {
        let branch = |version: Version| (version.major, version.minor);
        let mut backported = self.backported.iter();
        self.since <= release
            || backported.any(|first| branch(*first) == branch(release) && *first <= release)
    }
}

/// The value type of a cluster option or meta-attribute.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names are those of the types in `value`")]
pub enum OptionKind {
    Boolean,
    Duration,
    Enum,
    Integer,
    NonnegativeInteger,
    Percentage,
    Score,
    String,
    Timeout,
    Version,
}

/// One allowed value of an enum option.
#[derive(Debug, Clone, Copy)]
pub struct EnumValue {
    /// The value as written in the CIB.
    pub name: &'static str,
    /// The first release that supports the value.
    pub since: Version,
}

/// Returns the cluster option with this name.
///
/// ```
/// let option = cib_model::facts::cluster_option("stonith-enabled").unwrap();
/// assert_eq!(option.renamed_to, Some("fencing-enabled"));
/// ```
pub fn cluster_option(name: &str) -> Option<&'static ClusterOption> {
    let at = CLUSTER_OPTIONS
        .binary_search_by(|option| option.name.cmp(name))
        .ok()?;
    CLUSTER_OPTIONS.get(at)
}

/// Returns the new and old names of a cluster option that `version` reads, in order of precedence.
pub fn spellings(name: &str, version: Version) -> impl Iterator<Item = &'static ClusterOption> {
    let option = cluster_option(name);
    let new = option
        .and_then(|option| option.renamed_to)
        .and_then(cluster_option)
        .or(option);
    let old = CLUSTER_OPTIONS
        .iter()
        .find(|old| new.is_some_and(|new| old.renamed_to == Some(new.name)));
    new.into_iter()
        .chain(old)
        .filter(move |option| option.is_known_to(version))
}

/// Returns the cluster options of all releases, sorted by name.
pub fn cluster_options() -> &'static [ClusterOption] {
    CLUSTER_OPTIONS
}
