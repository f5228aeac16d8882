//! The names and values that Pacemaker upgrades rename, move, remove or deprecate.

use crate::facts::{
    RETIRED_AGENT_CLASSES, RETIRED_FENCE_PARAMETERS, RETIRED_OPTION_VALUES, RETIRED_OPTIONS,
};
use crate::value::Version;

/// An option, fence parameter or agent class that a Pacemaker release deprecated or removed.
#[derive(Debug, Clone, Copy)]
pub struct Retired {
    /// The retired name.
    pub name: &'static str,
    /// The values to which the entry applies. Empty if it applies to all values.
    pub values: &'static [&'static str],
    /// A prefix that the upgrade strips from the value. Values without this prefix are dropped.
    pub value_prefix: Option<&'static str>,
    /// The new name, if it was renamed.
    pub to: Option<&'static str>,
    /// The CIB section to which the upgrade moves the setting.
    pub section: Option<&'static str>,
    /// The replacement value.
    pub new_value: Option<&'static str>,
    /// The first release that warns about it.
    pub deprecated: Option<Version>,
    /// The first release that no longer reads it.
    pub removed: Option<Version>,
    /// The schema version whose upgrade step rewrites it.
    pub schema: Option<Version>,
    /// The advice, if that differs from [`to`](Self::to).
    pub instead: Option<Instead>,
    /// Whether the cluster sets it itself, so that its removal does not affect users.
    pub by_cluster: bool,
}

/// The advice for a retired name, as an imperative phrase.
#[derive(Debug, Clone, Copy)]
pub enum Instead {
    /// Nothing replaces it.
    Removal(&'static str),
    /// The user must take this step before the removal.
    Replacement(&'static str),
}

impl Instead {
    /// Returns the phrase.
    pub fn advice(self) -> &'static str {
        let (Self::Removal(advice) | Self::Replacement(advice)) = self;
        advice
    }
}

impl Retired {
    fn matches(&self, name: &str, value: &str) -> bool {
        self.name == name && (self.values.is_empty() || self.values.contains(&value))
    }
}

/// Returns the retirement entry for a cluster option with this name and value, if any.
///
/// ```
/// let retired = cib_model::facts::retired_option("dc_deadtime", "20s").unwrap();
/// assert_eq!(retired.to, Some("dc-deadtime"));
/// ```
pub fn retired_option(name: &str, value: &str) -> Option<&'static Retired> {
    RETIRED_OPTIONS.iter().find(|row| row.matches(name, value))
}

/// Returns the retirement entry for the value of a cluster option, regardless of whether its name is retired.
/// Case-sensitive.
pub fn retired_option_value(name: &str, value: &str) -> Option<&'static Retired> {
    RETIRED_OPTION_VALUES
        .iter()
        .find(|row| row.matches(name, value))
}

/// Returns the retirement entry for one of Pacemaker's own fence device parameters, if any.
pub fn retired_fence_parameter(name: &str) -> Option<&'static Retired> {
    RETIRED_FENCE_PARAMETERS.iter().find(|row| row.name == name)
}

/// Returns the retirement entry for an agent class, if any. Ignores case, as the schema upgrade does.
pub fn retired_agent_class(class: &str) -> Option<&'static Retired> {
    RETIRED_AGENT_CLASSES
        .iter()
        .find(|row| row.name.eq_ignore_ascii_case(class))
}
