//! Computes values that satisfy the whole chain of timeouts, and not only one inequality.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::{TimeoutChain, TimeoutLink, TimerValue, needed_for};
use crate::facts::Harm;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::value::Duration;

/// The values that the timeouts of a chain need. A setting is identified by its name in messages, which is the same on
/// all nodes.
#[derive(Debug, Default)]
pub struct TimeoutRepair<'c> {
    /// Each setting that is too short, now or after another one is raised, with its new value.
    raised: HashMap<String, TimerValue<'c>>,
    /// For each raised setting, the settings that are too short for its new value.
    dependents: HashMap<String, BTreeSet<String>>,
}

impl<'c> TimeoutRepair<'c> {
    /// Raises each timeout to its minimum, if it has one, and then as far as the chain needs.
    pub fn new(chain: &TimeoutChain<'c>, minimums: &HashMap<String, Duration>) -> Self {
        let mut repair = Self::default();
        for old in &chain.values {
            if let Some(minimum) = minimums.get(&old.name).filter(|it| old.value < **it) {
                repair.raise(old, *minimum);
            }
        }
        // One pass is enough, because the links start with the lowest layer.
        for link in chain.links_with(&chain.latent) {
            repair.satisfy(&link);
        }
        repair
    }

    fn satisfy(&mut self, link: &TimeoutLink<'c>) {
        let terms = link.terms.iter().map(|term| {
            let new = self.setting(&term.name);
            new.map_or(term.value, |new| new.value.max(term.value))
        });
        let mut needed = needed_for(link.inequality, terms);
        let is_optional_delay =
            link.longer.value == Duration::ZERO && needed <= link.inequality.tolerance;
        if link.inequality.is_strict {
            needed = needed.plus(Duration::from_seconds(1));
        }
        if link.longer.value >= needed || is_optional_delay {
            return;
        }

        let percent = 100 + link.inequality.margin;
        let milliseconds = needed.milliseconds().saturating_mul(percent) / 100;
        // SBD and most agents accept only whole seconds.
        self.raise(
            &link.longer,
            Duration::from_seconds(milliseconds.div_ceil(1000)),
        );

        // A delay that is off and only advisable is no reason to wait with another timeout.
        if link.longer.value == Duration::ZERO && link.inequality.harm == Harm::Advice {
            return;
        }
        for term in &link.terms {
            if self.raised.contains_key(&term.name) {
                let dependents = self.dependents.entry(term.name.clone()).or_default();
                dependents.insert(link.longer.name.clone());
            }
        }
    }

    fn raise(&mut self, old: &TimerValue<'c>, value: Duration) {
        let new = self
            .raised
            .entry(old.name.clone())
            .or_insert_with(|| old.clone());
        new.value = new.value.max(value);
    }

    /// Returns a setting with the lowest value that satisfies everything, or `None` if it is long enough.
    pub fn setting(&self, name: &str) -> Option<&TimerValue<'c>> {
        self.raised.get(name)
    }

    /// Returns the settings that must be raised with this one, directly or not, in the order in which to raise them.
    pub fn dependents(&self, name: &str) -> Vec<&TimerValue<'c>> {
        let mut names = BTreeSet::new();
        let mut open = vec![name];
        while let Some(next) = open.pop() {
            let direct = self.dependents.get(next).into_iter().flatten();
            open.extend(direct.filter(|it| names.insert(*it)).map(String::as_str));
        }
        let mut found: Vec<_> = names.iter().filter_map(|it| self.setting(it)).collect();
        found.stable_sort_by_key(|it| Reverse(it.timer));
        found
    }
}
