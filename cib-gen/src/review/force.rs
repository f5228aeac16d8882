//! Selects the refusals that `--force=ID` overrides.

use std::fmt;
use std::str::FromStr;

use crate::agent::UnknownName;

/// The id of a replacement that erases the state of a cluster, as a warning and as a refusal.
pub(crate) const STATUS_MISSING: &str = "gen/status-missing";

/// The id of a replacement that overwrites a part of the configuration that the base does not have.
pub(crate) const BASE_DIFFERS: &str = "gen/base-differs";

/// The ids of all refusals that can be overridden.
const IDS: [&str; 13] = [
    "gen/no-quorum",
    "gen/machine-of-another-node",
    "gen/online-node-fenced",
    "gen/fencing-impossible",
    "gen/service-stops",
    "gen/quorum-lost",
    "gen/failover-lost",
    "gen/fencing-lost",
    "gen/fence-race",
    "gen/survivor-changes",
    "gen/action-pending",
    STATUS_MISSING,
    BASE_DIFFERS,
];

/// A set of refusals to override, like `--force=ID,ID`. The default is empty.
///
/// ```
/// use cib_gen::ForcedIds;
///
/// let ids: ForcedIds = "gen/no-quorum,gen/fence-race".parse()?;
/// assert!(ids.contains("gen/no-quorum") && !ids.contains("gen/fencing-lost"));
/// assert!("gen/invalid-base".parse::<ForcedIds>().is_err());
/// # Ok::<(), cib_gen::UnknownName>(())
/// ```
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct ForcedIds([bool; IDS.len()]);

impl ForcedIds {
    /// Returns whether the refusal with this id is overridden.
    pub fn contains(self, id: &str) -> bool {
        self.iter().any(|forced| forced == id)
    }

    /// Returns the ids of both sets.
    #[must_use]
    pub(crate) fn union(self, other: Self) -> Self {
        Self(std::array::from_fn(|index| self.0[index] || other.0[index]))
    }

    fn iter(self) -> impl Iterator<Item = &'static str> {
        let entries = IDS.into_iter().zip(self.0);
        entries.filter_map(|(id, is_forced)| is_forced.then_some(id))
    }
}

impl FromStr for ForcedIds {
    type Err = UnknownName;

    /// Parses ids that are separated by commas. Fails for an id that is unknown or cannot be overridden.
    fn from_str(text: &str) -> Result<Self, UnknownName> {
        let mut forced = Self::default();
        for word in text.split(',') {
            let id = UnknownName::look_up(word.trim(), IDS, |id| id)?;
            forced = forced.union(Self(IDS.map(|known| known == id)));
        }
        Ok(forced)
    }
}

impl fmt::Debug for ForcedIds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}
