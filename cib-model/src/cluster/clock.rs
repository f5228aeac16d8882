//! The time at which rules with dates are evaluated, and the later times at which their results change.

mod recurring;

use std::collections::BTreeSet;

use recurring::Recurring;

use super::Cluster;
use super::options::index_by_alias;
use super::rules::evaluate::{AttributeValue, Environment, Subject};
use crate::cib::{Condition, DateExpression, Rule};
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::value::DateTime;

/// The maximum number of fixed dates.
const MAX_DATES: usize = 64;
/// The maximum number of recurring expressions.
const MAX_RECURRING: usize = 16;
/// The maximum number of times at which the rules are evaluated.
const MAX_TIMES: usize = 2_000;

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

    /// Returns the rules on which the options and the placement of fence devices depend, if they have a date that has not
    /// expired.
    fn dated_core_rules(&self, now: DateTime) -> Vec<DatedRule<'_>> {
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

        let mut found = Vec::new();
        for rule in rules {
            let rule = self.resolved_rule(rule);
            let mut dates = Vec::new();
            collect_dates(rule, &mut dates);
            dates.retain(|date| self.span_of_date(date).until >= now);
            if !dates.is_empty() {
                found.push(DatedRule { rule, dates });
            }
        }
        found.stable_sort_by_key(|dated| dated.rule.place.tag);
        found.dedup_by_key(|dated| dated.rule.place.tag);
        found
    }
}

/// A rule, with its date expressions at any depth.
struct DatedRule<'c> {
    rule: &'c Rule<'c>,
    dates: Vec<&'c DateExpression<'c>>,
}

/// What the time makes of a rule.
#[derive(PartialEq, Eq, Hash)]
enum RuleState {
    Decided(bool),
    /// The rule also depends on the node. These are the results of its dates.
    Open(Vec<bool>),
}

impl DatedRule<'_> {
    fn state(&self, cluster: &Cluster<'_>, time: DateTime, zone: i64) -> RuleState {
        let environment = Environment {
            clock: Some((time, zone)),
            subject: Subject::Node(&|_| AttributeValue::Unknown),
        };
        if let Ok(holds) = cluster.evaluate(self.rule, environment) {
            return RuleState::Decided(holds);
        }
        let dates = self.dates.iter();
        RuleState::Open(
            dates
                .map(|date| cluster.date_holds(date, time, zone))
                .collect(),
        )
    }
}

/// Returns whether an option or the placement of a fence device could differ now if the nodes did not use UTC.
pub fn depends_on_time_zone(cluster: &Cluster<'_>) -> bool {
    let Some(now) = cluster.now else {
        return false;
    };
    cluster.dated_core_rules(now).iter().any(|rule| {
        let in_utc = rule.state(cluster, now, 0);
        (-12..=14).any(|hours| rule.state(cluster, now, hours * 3600) != in_utc)
    })
}

/// Returns the periods of a cluster from its time on. There are none if it has no time, or nothing changes.
pub fn periods(cluster: &Cluster<'_>) -> Periods {
    let Some(now) = cluster.now else {
        return Periods::default();
    };
    let rules = cluster.dated_core_rules(now);
    let (times, is_partial) = times_of_change(cluster, &rules, now);

    let mut numbers = HashMap::default();
    let mut starts = Vec::new();
    for time in times {
        let states: Vec<_> = rules
            .iter()
            .map(|rule| rule.state(cluster, time, 0))
            .collect();
        let next = numbers.len();
        starts.push((time, *numbers.entry(states).or_insert(next)));
    }
    if numbers.len() == 1 {
        starts.clear();
    }
    Periods { starts, is_partial }
}

/// Returns `now` and the later times at which a rule can change, and whether a limit has left some out.
fn times_of_change(
    cluster: &Cluster<'_>,
    rules: &[DatedRule<'_>],
    now: DateTime,
) -> (Vec<DateTime>, bool) {
    let mut fixed = BTreeSet::from([now, DateTime::LATEST]);
    let mut specs = Vec::new();
    for date in rules.iter().flat_map(|rule| &rule.dates) {
        match date.date_specs.first() {
            Some(spec) if date.is_date_spec() => {
                specs.push(spec.spec_parts());
                // Its `years` can lie beyond one cycle of the calendar.
                let span = cluster.span_of_date(date);
                fixed.extend([span.from, span.until]);
            }
            _ => fixed.extend(cluster.changes_of_range(date)),
        }
    }
    let fixed: Vec<_> = fixed.range(now..).copied().collect();
    let intervals = fixed.windows(2);
    let has_too_many = intervals.len() > MAX_DATES || specs.len() > MAX_RECURRING;

    specs.truncate(MAX_RECURRING);
    let recurring = Recurring::new(specs);
    let mut all = intervals
        .take(MAX_DATES)
        .flat_map(|ends| std::iter::once(ends[0]).chain(recurring.changes(ends[0], ends[1])));
    let times = all.by_ref().take(MAX_TIMES).collect();
    (times, has_too_many || all.next().is_some())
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
