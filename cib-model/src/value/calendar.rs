//! Timestamps and their conversion to calendar dates.
//!
//! Uses the proleptic Gregorian calendar, like Pacemaker's `lib/common/iso8601.c`.

use std::fmt;

/// The number of seconds in a day. Leap seconds are ignored.
pub(crate) const DAY: i64 = 86_400;

/// A point in time, in seconds since 1970-01-01T00:00:00Z.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DateTime(i64);

impl DateTime {
    /// A time before any date that a configuration can contain.
    pub const EARLIEST: Self = Self(i64::MIN);
    /// A time after any date that a configuration can contain.
    pub const LATEST: Self = Self(i64::MAX);

    /// Creates a time from a Unix timestamp.
    pub const fn from_epoch_seconds(seconds: i64) -> Self {
        Self(seconds)
    }

    /// Returns midnight UTC at the start of the given day.
    pub const fn utc(year: i64, month: u8, day: u8) -> Self {
        Self(days_since_epoch(year, month as i64, day as i64) * DAY)
    }

    /// Returns the Unix timestamp.
    pub const fn epoch_seconds(self) -> i64 {
        self.0
    }

    /// Converts to the local date and time in a zone that is `offset` seconds ahead of UTC.
    pub(crate) fn in_zone(self, offset: i64) -> CalendarTime {
        let local = self.0.saturating_add(offset);
        CalendarTime {
            day: CalendarDay::new(local.div_euclid(DAY)),
            hour: local.rem_euclid(DAY) / 3600,
            minute: local.rem_euclid(3600) / 60,
            second: local.rem_euclid(60),
        }
    }
}

impl fmt::Display for DateTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = self.in_zone(0);
        let CalendarDay {
            year,
            month,
            monthday,
            ..
        } = time.day;
        write!(f, "{year:04}-{month:02}-{monthday:02}")?;
        let hour = time.hour;
        let minute = time.minute;
        let second = time.second;
        write!(f, "T{hour:02}:{minute:02}:{second:02}Z")
    }
}

/// A date and a time of day, split into the fields of a `<date_spec>`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CalendarTime {
    /// The date.
    pub day: CalendarDay,
    /// The hour, from 0 to 23.
    pub hour: i64,
    /// The minute, from 0 to 59.
    pub minute: i64,
    /// The second, from 0 to 59.
    pub second: i64,
}

impl CalendarTime {
    /// Returns the field that corresponds to a `<date_spec>` attribute, such as `hours`.
    pub(crate) fn part(&self, name: &str) -> Option<i64> {
        match name {
            "hours" => Some(self.hour),
            "minutes" => Some(self.minute),
            "seconds" => Some(self.second),
            _ => self.day.part(name),
        }
    }
}

/// A date in its calendar, ordinal and ISO week forms.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CalendarDay {
    /// The Gregorian year.
    pub year: i64,
    /// The month, from 1 (January) to 12.
    pub month: i64,
    /// The day of the month, from 1.
    pub monthday: i64,
    /// The day of the year, from 1.
    pub yearday: i64,
    /// The ISO week-numbering year: the year that contains the Thursday of this week.
    pub weekyear: i64,
    /// The ISO week number, from 1 to 53.
    pub week: i64,
    /// The day of the week, from 1 (Monday) to 7.
    pub weekday: i64,
}

impl CalendarDay {
    /// Returns the field that corresponds to a `<date_spec>` attribute, such as `months`. Time fields return `None`.
    pub(crate) fn part(&self, name: &str) -> Option<i64> {
        match name {
            "years" => Some(self.year),
            "months" => Some(self.month),
            "monthdays" => Some(self.monthday),
            "yeardays" => Some(self.yearday),
            "weekyears" => Some(self.weekyear),
            "weeks" => Some(self.week),
            "weekdays" => Some(self.weekday),
            _ => None,
        }
    }

    /// Creates the date that is `days` days after 1970-01-01.
    pub(crate) fn new(days: i64) -> Self {
        let (year, month, monthday) = date_from_days(days);
        // 1970-01-01 was a Thursday.
        let weekday = (days + 3).rem_euclid(7) + 1;
        let thursday = days + 4 - weekday;
        let (weekyear, _, _) = date_from_days(thursday);
        Self {
            year,
            month,
            monthday,
            yearday: days - days_since_epoch(year, 1, 1) + 1,
            weekyear,
            week: (thursday - days_since_epoch(weekyear, 1, 1)) / 7 + 1,
            weekday,
        }
    }
}

/// Returns the number of days from 1970-01-01 to a date. A `day` beyond the end of the month carries into the next.
///
/// The computation starts each year in March, so that the leap day comes last. An era of 400 years has 146,097 days.
pub(crate) const fn days_since_epoch(year: i64, month: i64, day: i64) -> i64 {
    let year = if month <= 2 { year - 1 } else { year };
    let era = year.div_euclid(400);
    let of_era = year.rem_euclid(400);
    let of_year = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
    era * 146_097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719_468
}

/// Converts days since 1970-01-01 to year, month and day of the month.
fn date_from_days(days: i64) -> (i64, i64, i64) {
    let days = days + 719_468;
    let era = days.div_euclid(146_097);
    let of_era = days.rem_euclid(146_097);
    let year = (of_era - of_era / 1460 + of_era / 36_524 - of_era / 146_096) / 365;
    let of_year = of_era - (365 * year + year / 4 - year / 100);
    let month = (5 * of_year + 2) / 153;
    let monthday = of_year - (153 * month + 2) / 5 + 1;
    let month = if month < 10 { month + 3 } else { month - 9 };
    let year = year + era * 400 + i64::from(month <= 2);
    (year, month, monthday)
}

/// Returns the number of days in a month.
pub(crate) const fn days_in_month(year: i64, month: i64) -> i64 {
    if month == 12 {
        31
    } else {
        days_since_epoch(year, month + 1, 1) - days_since_epoch(year, month, 1)
    }
}

/// Returns the number of days in a year.
pub(crate) const fn days_in_year(year: i64) -> i64 {
    days_since_epoch(year + 1, 1, 1) - days_since_epoch(year, 1, 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn computes_calendar_and_iso_week_fields() {
        let of = |year, month, day| CalendarDay::new(days_since_epoch(year, month, day));
        let new_year = of(2027, 1, 1);
        assert_eq!(
            (new_year.weekyear, new_year.week, new_year.weekday),
            (2026, 53, 5)
        );
        let last = of(2024, 12, 31);
        assert_eq!((last.yearday, last.weekyear, last.week), (366, 2025, 1));
        assert_eq!((days_in_month(2024, 2), days_in_month(1900, 2)), (29, 28));
        assert_eq!((days_in_month(2026, 12), days_in_year(2000)), (31, 366));
        for days in -800_000..800_000 {
            let (year, month, day) = date_from_days(days);
            assert_eq!(days_since_epoch(year, month, day), days);
        }
    }

    #[test]
    fn displays_time_in_utc() {
        assert_eq!(
            DateTime::from_epoch_seconds(0).to_string(),
            "1970-01-01T00:00:00Z"
        );
        assert_eq!(
            DateTime::from_epoch_seconds(-1).to_string(),
            "1969-12-31T23:59:59Z"
        );
        assert_eq!(
            DateTime::utc(2026, 7, 1).to_string(),
            "2026-07-01T00:00:00Z"
        );
    }
}
