//! The time at which rules with dates are evaluated, and the later times at which their results change.

use std::collections::BTreeSet;

use super::Cluster;
use super::options::index_by_alias;
use crate::cib::{Condition, DateExpression, DateParts, Rule};
use crate::value::{DAY, DateTime};

/// The number of changes of a recurring date expression that are followed, from now and from each fixed date.
const CHANGES_OF_RECURRING: usize = 16;
/// The number of days, hours, minutes or seconds in which these changes are sought. A year has 8,784 hours.
const MAX_STEPS: i64 = 10_000;
/// The maximum number of fixed dates, and of recurring expressions.
const MAX_DATES: usize = 16;

/// The periods in which the cluster options and the location constraints of fence devices stay the same.
#[derive(Debug, Default)]
pub struct Periods {
    /// The start of each period, the first of which is now, with a number that equal periods share. Numbers start at 0,
    /// and appear in ascending order.
    pub starts: Vec<(DateTime, usize)>,
    /// Whether there are too many dates, so that the later ones are missing.
    pub is_partial: bool,
}

/// # The time
impl Cluster<'_> {
    /// Evaluates the rules with dates at this time, in UTC: those of cluster options, of the location constraints of fence
    /// devices, and in a drill. Without a time, what depends on them is unknown.
    ///
    /// Call this before any query, because results are cached.
    #[must_use]
    pub fn at(mut self, now: Option<DateTime>) -> Self {
        self.now = now;
        if self.cib.property_sets().any(|set| !set.rules.is_empty()) {
            self.option_values = self.option_values_at(now.map(|now| (now, 0)));
            self.options_by_alias = index_by_alias(&self.option_values, self.version);
        }
        self
    }

    /// Returns the time that was given to [`Cluster::at`].
    pub fn now(&self) -> Option<DateTime> {
        self.now
    }

    /// Returns the date expressions on which the options and the placement of fence devices depend, unless they have
    /// expired.
    fn current_core_dates(&self, now: DateTime) -> Vec<&DateExpression<'_>> {
        let mut rules = Vec::new();
        for set in self.cib.property_sets() {
            rules.extend(&self.references.set(set).rules);
        }
        if self
            .cib
            .locations()
            .any(|location| !location.rules.is_empty())
        {
            for device in self.fence_devices() {
                let constraints = self.constraints_on(&device.resource);
                rules.extend(constraints.locations().flat_map(|location| &location.rules));
            }
        }

        let mut dates = Vec::new();
        for rule in rules {
            collect_dates(self.resolved_rule(rule), &mut dates);
        }
        dates.retain(|date| self.span_of_date(date).until >= now);
        dates.sort_by_key(|date| date.place.tag);
        dates.dedup_by_key(|date| date.place.tag);
        dates
    }

    /// Returns the next times at which the result of a `date_spec` changes.
    fn changes_of_spec(
        &self,
        date: &DateExpression<'_>,
        spec: &DateParts<'_>,
        from: DateTime,
    ) -> Vec<DateTime> {
        let units = spec.spec_parts().into_iter().map(|part| part.fact.seconds);
        let step = units.fold(DAY, i64::min);
        let first = from.epoch_seconds().div_euclid(step);

        let mut changes = Vec::new();
        let mut held = self.date_holds(date, from, 0);
        for number in first + 1..first + MAX_STEPS {
            let time = DateTime::from_epoch_seconds(number * step);
            if self.date_holds(date, time, 0) != held {
                held = !held;
                changes.push(time);
            }
            if changes.len() == CHANGES_OF_RECURRING {
                break;
            }
        }
        changes
    }
}

/// Returns the periods of a cluster from its time on. There are none if it has no time, or nothing changes.
pub fn periods(cluster: &Cluster<'_>) -> Periods {
    let Some(now) = cluster.now else {
        return Periods::default();
    };
    let dates = cluster.current_core_dates(now);

    let mut fixed = BTreeSet::from([now]);
    let mut recurring = Vec::new();
    for date in &dates {
        match date.date_specs.first() {
            Some(spec) if date.is_date_spec() => recurring.push((date, spec)),
            _ => fixed.extend(cluster.changes_of_range(date).filter(|time| *time > now)),
        }
    }
    let is_partial = fixed.len() > MAX_DATES || recurring.len() > MAX_DATES;

    let mut times = BTreeSet::new();
    for start in fixed.into_iter().take(MAX_DATES) {
        times.insert(start);
        for (date, spec) in recurring.iter().take(MAX_DATES) {
            times.extend(cluster.changes_of_spec(date, spec, start));
        }
    }
    if times.len() == 1 {
        return Periods::default();
    }

    let mut states: Vec<Vec<bool>> = Vec::new();
    let mut starts = Vec::new();
    for time in times {
        let results = dates.iter().map(|date| cluster.date_holds(date, time, 0));
        let state: Vec<_> = results.collect();
        let known = states.iter().position(|earlier| *earlier == state);
        starts.push((time, known.unwrap_or(states.len())));
        if known.is_none() {
            states.push(state);
        }
    }
    Periods { starts, is_partial }
}

fn collect_dates<'r, 'c>(rule: &'r Rule<'c>, dates: &mut Vec<&'r DateExpression<'c>>) {
    for condition in &rule.conditions {
        match condition {
            Condition::Date(date) => dates.push(date),
            Condition::Rule(inner) => collect_dates(inner, dates),
            _ => {}
        }
    }
}
