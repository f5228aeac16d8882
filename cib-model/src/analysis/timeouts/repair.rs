//! Computes values that satisfy the whole chain of timeouts, and not only one inequality.

use std::collections::{BTreeMap, BTreeSet};

use super::{TimeoutLink, needed_for};
use crate::value::Duration;

/// The values that the timeouts of a chain need. A setting is identified by its name in messages, which is the same on
/// all nodes.
#[derive(Debug)]
pub struct TimeoutRepair<'l> {
    /// The new value of each setting that is too short, now or after another one is raised.
    raised: BTreeMap<&'l str, Duration>,
    /// For each raised setting, the settings that are too short for its new value.
    dependents: BTreeMap<&'l str, BTreeSet<&'l str>>,
}

impl<'l> TimeoutRepair<'l> {
    /// Raises each timeout as far as necessary. One pass is enough, because `links` start with the lowest layer.
    pub fn new(links: &'l [TimeoutLink<'_>]) -> Self {
        let mut raised = BTreeMap::new();
        let mut dependents: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for link in links {
            let terms = link.terms.iter().map(|term| {
                let new = raised.get(term.name.as_str()).copied();
                term.value.max(new.unwrap_or(term.value))
            });
            let mut needed = needed_for(link.inequality, terms);
            let is_optional_delay =
                link.longer.value == Duration::ZERO && needed <= link.inequality.tolerance;
            if link.inequality.is_strict {
                needed = needed.plus(Duration::from_seconds(1));
            }
            if link.longer.value >= needed || is_optional_delay {
                continue;
            }
            let name = link.longer.name.as_str();
            // SBD and most agents accept only whole seconds.
            let needed = Duration::from_seconds(needed.milliseconds().div_ceil(1000));
            let value = raised.entry(name).or_insert(needed);
            *value = needed.max(*value);
            for term in &link.terms {
                if raised.contains_key(term.name.as_str()) {
                    dependents
                        .entry(term.name.as_str())
                        .or_default()
                        .insert(name);
                }
            }
        }
        Self { raised, dependents }
    }

    /// Returns the lowest value of a setting that satisfies all inequalities, or `None` if it is long enough.
    pub fn value(&self, name: &str) -> Option<Duration> {
        self.raised.get(name).copied()
    }

    /// Returns the settings that must be raised with this one, directly or indirectly, and their new values.
    pub fn dependents(&self, name: &str) -> BTreeMap<&'l str, Duration> {
        let mut found = BTreeMap::new();
        for &dependent in self.dependents.get(name).into_iter().flatten() {
            found.extend(self.value(dependent).map(|value| (dependent, value)));
            found.append(&mut self.dependents(dependent));
        }
        found
    }
}
