//! Evaluates the date expressions of rules.

use crate::cib::{Attr, DateExpression, DateParts};
use crate::cluster::Cluster;
use crate::facts::{self, DatePart};
use crate::value::{
    CalendarDay, CalendarLength, DAY, Date, DateTime, Duration, Integer, NumberRange, Scalar as _,
    Version, WrittenDate, days_in_month, days_in_year, days_since_epoch,
};

/// The inclusive period outside which a condition is never true. It need not be true for the whole period.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimeSpan {
    /// The first second of the period.
    pub from: DateTime,
    /// The last second of the period.
    pub until: DateTime,
}

/// One attribute of a `<date_spec>`, such as `hours` or `weekdays`.
#[derive(Debug, Clone, Copy)]
pub struct SpecPart<'p, 'a> {
    /// The definition of the attribute, with its name and valid range.
    pub fact: &'static DatePart,
    /// The attribute as written.
    pub attr: &'p Attr<'a>,
    /// The range of matching values, or `None` if Pacemaker cannot parse it.
    pub range: Option<NumberRange>,
}

/// The `operation` of a date expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DateOperation {
    InRange,
    Later,
    Earlier,
    Spec,
}

/// The first release in which an expression with an invalid part is false. Older releases ignore that part.
const STRICT_RULES_SINCE: Version = Version::new(3, 0, 0);
/// The first release that recognizes a UTC offset directly after the time, without a space.
const ATTACHED_OFFSETS_SINCE: Version = Version::new(3, 0, 2);

impl TimeSpan {
    /// The period that contains all times.
    pub(crate) const EVER: Self = Self {
        from: DateTime::EARLIEST,
        until: DateTime::LATEST,
    };
    /// The empty period.
    const NEVER: Self = Self {
        from: DateTime::LATEST,
        until: DateTime::EARLIEST,
    };

    /// Returns whether the period is empty.
    pub fn is_never(self) -> bool {
        self.from > self.until
    }

    /// Returns the intersection of two periods.
    #[must_use]
    pub(crate) fn and(self, other: Self) -> Self {
        Self {
            from: self.from.max(other.from),
            until: self.until.min(other.until),
        }
    }

    /// Returns the smallest period that contains both.
    #[must_use]
    pub(crate) fn or(self, other: Self) -> Self {
        match (self.is_never(), other.is_never()) {
            (true, _) => other,
            (_, true) => self,
            _ => Self {
                from: self.from.min(other.from),
                until: self.until.max(other.until),
            },
        }
    }
}

impl SpecPart<'_, '_> {
    /// Returns whether the range is well-formed but contains no possible value, as in `months="13"`.
    pub fn is_out_of_range(&self) -> bool {
        self.range.is_some_and(|range| {
            range.high.is_some_and(|high| high < self.fact.low)
                || self
                    .fact
                    .high
                    .zip(range.low)
                    .is_some_and(|(most, low)| low > most)
        })
    }

    pub(in crate::cluster) fn matches(&self, value: i64) -> bool {
        self.range.is_none_or(|range| range.contains(value))
    }
}

impl<'a> DateParts<'a> {
    /// Returns the attributes that a `<date_spec>` sets, from the longest unit to the shortest.
    pub fn spec_parts(&self) -> Vec<SpecPart<'_, 'a>> {
        let all = facts::date_parts().iter();
        let said = all.filter_map(|fact| Some((fact, self.part(fact.name)?)));
        said.map(|(fact, attr)| SpecPart {
            fact,
            attr,
            range: NumberRange::read(attr.as_str()).ok(),
        })
        .collect()
    }

    /// Returns the attributes that a `<duration>` sets, each with its name.
    pub fn length_parts(&self) -> impl Iterator<Item = (&'static str, &Attr<'a>)> {
        let names = [
            "years", "months", "weeks", "days", "hours", "minutes", "seconds",
        ];
        names
            .into_iter()
            .filter_map(|name| Some((name, self.part(name)?)))
    }

    /// Returns the length of a `<duration>`, ignoring attributes that are not valid numbers.
    fn length(&self) -> CalendarLength {
        const MOST: i64 = i32::MAX as i64;
        let number = |name| {
            let read = self
                .part(name)
                .and_then(|attr| Integer::read(attr.as_str()).ok());
            read.filter(|number| (-MOST..=MOST).contains(number))
                .unwrap_or(0)
        };
        CalendarLength {
            years: number("years"),
            months: number("months"),
            days: number("weeks") * 7 + number("days"),
            seconds: number("hours") * 3600 + number("minutes") * 60 + number("seconds"),
        }
    }

    /// Returns whether any calendar day matches all attributes of a `<date_spec>`. February 31, for example, does not
    /// exist.
    pub fn has_possible_day(&self) -> bool {
        let parts = self.spec_parts();
        let allows = |name: &str, value: i64| {
            let part = parts.iter().find(|part| part.fact.name == name);
            part.is_none_or(|part| part.matches(value))
        };
        let counted = ["years", "weekyears", "weeks", "yeardays"];
        if !parts.iter().any(|part| counted.contains(&part.fact.name)) {
            // Every day of a month falls on every weekday in some leap year.
            const LEAP: i64 = 2024;
            let mut months = (1..=12).filter(|month| allows("months", *month));
            return months.any(|month| {
                let mut days = 1..=days_in_month(LEAP, month);
                days.any(|day| allows("monthdays", day))
            });
        }

        let years = self.years();
        // Forty consecutive years include every combination of year length and first weekday.
        let last = years.1.min(years.0.saturating_add(40));
        let mut days = (years.0..=last).flat_map(|year| {
            let first = days_since_epoch(year, 1, 1);
            first..first + days_in_year(year)
        });
        days.any(|day| {
            let day = CalendarDay::new(day);
            let mut parts = parts.iter();
            parts.all(|part| {
                day.part(part.fact.name)
                    .is_none_or(|value| part.matches(value))
            })
        })
    }

    /// Returns the minimum time for which a `<date_spec>` stays true: the range of its shortest unit.
    ///
    /// Returns `None` if that range is unbounded or invalid, or there are no attributes.
    pub fn shortest_stretch(&self) -> Option<Duration> {
        let parts = self.spec_parts();
        let part = parts.last()?;
        let range = part.range?;
        let low = range.low.unwrap_or(part.fact.low).max(part.fact.low);
        let high = range.high.or(part.fact.high)?;
        let high = part.fact.high.map_or(high, |most| high.min(most));
        let length = (high - low)
            .checked_add(1)?
            .checked_mul(part.fact.seconds)?;
        Some(Duration::from_seconds(u64::try_from(length).ok()?))
    }

    /// Returns the first and the last year that a `<date_spec>` allows.
    fn years(&self) -> (i64, i64) {
        const LAST: i64 = 9999;
        let range = |name, slack: i64| {
            let range = self
                .part(name)
                .and_then(|attr| NumberRange::read(attr.as_str()).ok());
            let low = range.and_then(|range| range.low).unwrap_or(1);
            let high = range.and_then(|range| range.high).unwrap_or(LAST);
            (low.saturating_sub(slack), high.saturating_add(slack))
        };
        let years = range("years", 0);
        let weekyears = range("weekyears", 1);
        let first = years.0.max(weekyears.0).max(1);
        (first, years.1.min(weekyears.1).min(LAST))
    }

    /// Returns the period in which a `<date_spec>` can be true, in any time zone.
    fn span(&self) -> TimeSpan {
        let (first, last) = self.years();
        if first > last {
            return TimeSpan::NEVER;
        }
        let bounded = |name| self.part(name).is_some();
        if !bounded("years") && !bounded("weekyears") {
            return TimeSpan::EVER;
        }
        let from = DateTime::utc(first, 1, 1).epoch_seconds() - DAY;
        let until = DateTime::utc(last + 1, 1, 1).epoch_seconds() + DAY;
        TimeSpan {
            from: DateTime::from_epoch_seconds(from),
            until: DateTime::from_epoch_seconds(until),
        }
    }
}

impl<'a> DateExpression<'a> {
    /// Returns the `start` and `end` attributes, each only if the expression's operation uses it.
    pub fn dates(&self) -> [Option<&Attr<'a>>; 2] {
        let start = self.start.as_ref();
        let end = self.end.as_ref();
        match parse_operation(self) {
            Some(DateOperation::InRange) => [start, end],
            Some(DateOperation::Later) => [start, None],
            Some(DateOperation::Earlier) => [None, end],
            Some(DateOperation::Spec) | None => [None, None],
        }
    }

    /// Returns whether the operation is `date_spec`, which matches parts of the date such as the weekday.
    pub fn is_date_spec(&self) -> bool {
        parse_operation(self) == Some(DateOperation::Spec)
    }

    /// Returns whether the operation is `in_range`, which uses a start and an end or duration.
    pub fn is_in_range(&self) -> bool {
        parse_operation(self) == Some(DateOperation::InRange)
    }
}

/// # Rules: dates
impl Cluster<'_> {
    /// Parses a date as the cluster's release does.
    pub fn date(&self, text: &str) -> Option<WrittenDate> {
        let date = Date::read(text).ok()?;
        Some(if self.version < ATTACHED_OFFSETS_SINCE {
            date.without_glued_offset()
        } else {
            date
        })
    }

    /// Returns whether this release treats an expression with an invalid part as false. Older releases ignore that
    /// part.
    pub fn is_strict_with_rules(&self) -> bool {
        self.version >= STRICT_RULES_SINCE
    }

    /// Returns the end of an `in_range` expression: its valid `end`, or else its start plus its duration.
    fn range_end(&self, expression: &DateExpression<'_>) -> Option<WrittenDate> {
        let end = expression
            .end
            .as_ref()
            .and_then(|end| self.date(end.as_str()));
        end.or_else(|| {
            let start = self.date(expression.start.as_ref()?.as_str())?;
            Some(start.plus(&expression.durations.first()?.length()))
        })
    }

    /// Returns the period in which a date expression can be true, in any time zone. A time without a date can be on any
    /// day.
    pub fn span_of_date(&self, expression: &DateExpression<'_>) -> TimeSpan {
        let date = |attr: &Option<Attr<'_>>| self.date(attr.as_ref()?.as_str());
        let mut span = TimeSpan::EVER;
        match parse_operation(expression) {
            Some(DateOperation::InRange) => {
                if let Some(start) = date(&expression.start) {
                    span.from = start.earliest();
                }
                if let Some(end) = self.range_end(expression) {
                    span.until = end.latest();
                }
            }
            Some(DateOperation::Later) => {
                if let Some(start) = date(&expression.start) {
                    span.from = add_seconds(start.earliest(), 1);
                }
            }
            Some(DateOperation::Earlier) => {
                if let Some(end) = date(&expression.end) {
                    span.until = add_seconds(end.latest(), -1);
                }
            }
            Some(DateOperation::Spec) => {
                if let Some(spec) = expression.date_specs.first() {
                    span = spec.span();
                }
            }
            None => {}
        }
        span
    }

    /// Returns the first second in which a date expression other than a `date_spec` is true, and the first in which it is
    /// false again, in UTC.
    pub(in crate::cluster) fn changes_of_range(
        &self,
        expression: &DateExpression<'_>,
    ) -> impl Iterator<Item = DateTime> + use<> {
        let in_utc = |date: WrittenDate| date.in_zone(0);
        let [start, end] = expression
            .dates()
            .map(|attr| self.date(attr?.as_str()).map(in_utc));
        let changes = if expression.is_in_range() {
            let last = self.range_end(expression).map(in_utc);
            [start, last.map(|last| add_seconds(last, 1))]
        } else {
            [start.map(|start| add_seconds(start, 1)), end]
        };
        changes.into_iter().flatten()
    }

    /// Evaluates a date expression at the time `now`. `zone` is the nodes' offset from UTC in seconds.
    pub fn date_holds(&self, expression: &DateExpression<'_>, now: DateTime, zone: i64) -> bool {
        let strict = self.is_strict_with_rules();
        let read = |attr: &Option<Attr<'_>>| {
            let date = self.date(attr.as_ref()?.as_str());
            Some(date.map(|date| date.in_zone(zone)))
        };
        let start = read(&expression.start);
        let end = read(&expression.end);
        match parse_operation(expression) {
            Some(DateOperation::InRange) => {
                if strict && (start == Some(None) || end == Some(None)) {
                    return false;
                }
                let start = start.flatten();
                let end = self.range_end(expression);
                let end = end.map(|end| end.in_zone(zone));
                (start.is_some() || end.is_some())
                    && start.is_none_or(|start| start <= now)
                    && end.is_none_or(|end| now <= end)
            }
            Some(DateOperation::Later) => start.flatten().is_some_and(|start| start < now),
            Some(DateOperation::Earlier) => end.flatten().is_some_and(|end| now < end),
            Some(DateOperation::Spec) => {
                let time = now.in_zone(zone);
                expression.date_specs.first().is_some_and(|spec| {
                    spec.spec_parts().iter().all(|part| {
                        let value = time.part(part.fact.name);
                        value.is_some_and(|value| part.matches(value))
                            && !(strict && part.range.is_none())
                    })
                })
            }
            None => false,
        }
    }
}

fn parse_operation(expression: &DateExpression<'_>) -> Option<DateOperation> {
    let Some(operation) = &expression.operation else {
        return Some(DateOperation::InRange);
    };
    let known = [
        ("in_range", DateOperation::InRange),
        ("gt", DateOperation::Later),
        ("lt", DateOperation::Earlier),
        ("date_spec", DateOperation::Spec),
    ];
    let mut known = known.into_iter();
    let found = known.find(|(name, _)| operation.as_str().eq_ignore_ascii_case(name));
    found.map(|(_, operation)| operation)
}

/// Adds seconds to a time, except to the sentinels `EARLIEST` and `LATEST`.
fn add_seconds(time: DateTime, seconds: i64) -> DateTime {
    if time == DateTime::EARLIEST || time == DateTime::LATEST {
        return time;
    }
    DateTime::from_epoch_seconds(time.epoch_seconds() + seconds)
}

#[cfg(test)]
mod tests;
