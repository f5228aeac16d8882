//! Finds the times at which the `date_spec` expressions of a cluster take each combination of results.
//!
//! A `date_spec` is true if both the day and the time of day match. Days on which the same expressions match therefore run
//! alike, and only the first few of each kind are listed.

use crate::cluster::rules::dates::SpecPart;
use crate::text::hash::HashMap;
use crate::value::{CalendarDay, DAY, DateTime};

/// After 28 years, each date falls on the same weekday again.
const CALENDAR_CYCLE_DAYS: i64 = 28 * 366;
/// A message names a period and its repetition, and the first day may be nearly over.
const DAYS_OF_EACH_KIND: usize = 3;

pub(super) struct Recurring<'p, 'a> {
    specs: Vec<Vec<SpecPart<'p, 'a>>>,
    /// The seconds after midnight at which a result can change, including 0.
    times_of_day: Vec<i64>,
}

impl<'p, 'a> Recurring<'p, 'a> {
    pub(super) fn new(specs: Vec<Vec<SpecPart<'p, 'a>>>) -> Self {
        let units = specs.iter().flatten().map(|part| part.fact.seconds);
        let step = units.fold(DAY, i64::min);

        let mut times_of_day = Vec::new();
        let mut previous = Vec::new();
        for second in (0..DAY / step).map(|number| number * step) {
            let time = DateTime::from_epoch_seconds(second).in_zone(0);
            let results = match_each(&specs, |part| {
                time.part(part.fact.name)
                    .filter(|_| part.fact.seconds < DAY)
            });
            if results != previous {
                times_of_day.push(second);
                previous = results;
            }
        }
        Self {
            specs,
            times_of_day,
        }
    }

    /// Returns times between `from` and `until`, in order. They include the first two of each change of the results.
    pub(super) fn changes(
        &self,
        from: DateTime,
        until: DateTime,
    ) -> impl Iterator<Item = DateTime> {
        let [first, last] = [from, until].map(|time| time.epoch_seconds().div_euclid(DAY));
        let cycle = if self.specs.is_empty() {
            0
        } else {
            CALENDAR_CYCLE_DAYS
        };

        let mut days = Vec::new();
        let mut counts: HashMap<_, usize> = HashMap::default();
        let mut yesterday = Vec::new();
        for number in first..=last.min(first + cycle) {
            let day = CalendarDay::new(number);
            let today = match_each(&self.specs, |part| day.part(part.fact.name));
            // What changes at midnight also depends on the day before.
            let count = counts.entry((yesterday, today.clone())).or_default();
            if *count < DAYS_OF_EACH_KIND {
                *count += 1;
                days.push(number);
            }
            yesterday = today;
        }

        days.into_iter()
            .flat_map(|day| {
                self.times_of_day
                    .iter()
                    .map(move |second| day * DAY + second)
            })
            .map(DateTime::from_epoch_seconds)
            .filter(move |time| from < *time && *time < until)
    }
}

/// Returns for each expression whether all parts match that have a value.
fn match_each(
    specs: &[Vec<SpecPart<'_, '_>>],
    value: impl Fn(&SpecPart<'_, '_>) -> Option<i64>,
) -> Vec<bool> {
    let matches = |part: &SpecPart<'_, '_>| value(part).is_none_or(|value| part.matches(value));
    specs
        .iter()
        .map(|parts| parts.iter().all(matches))
        .collect()
}
