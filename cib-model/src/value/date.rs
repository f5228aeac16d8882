//! Parses ISO 8601 dates as Pacemaker does.

use std::fmt;

use super::calendar::{DAY, DateTime, days_in_month, days_in_year, days_since_epoch};
use super::{CalendarDay, InvalidValue, Scalar};

/// A date with optional time and zone, in the ISO 8601 forms that Pacemaker accepts.
///
/// Parsing mimics C's `scanf`: text after a number is ignored unless the format needs it (`lib/common/iso8601.c`,
/// tested with the `iso8601` command).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Date {}

impl Scalar for Date {
    type Value = WrittenDate;

    fn read(text: &str) -> Result<WrittenDate, InvalidValue> {
        parse_date(text).ok_or(InvalidValue {
            expected: "a date such as 2026-01-31 or 2026-01-31T20:00:00Z",
        })
    }
}

/// A parsed date. If it omits the zone or the day, the exact time depends on where and when it is evaluated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WrittenDate {
    /// Days since 1970-01-01. `None` if only a time is given, which means the current day.
    day: Option<i64>,
    /// Seconds since midnight.
    second: i64,
    /// The UTC offset in seconds. `None` means the node's local time.
    offset: Option<i64>,
    has_glued_offset: bool,
    has_time: bool,
    is_plain: bool,
}

impl fmt::Display for WrittenDate {
    /// Formats the date in UTC if its zone is known, else as local time.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let date = self.in_zone(0).to_string();
        let local = date.trim_end_matches('Z');
        f.write_str(if self.offset.is_some() { &date } else { local })
    }
}

/// The largest and smallest UTC offsets of real time zones, in seconds.
const MAX_UTC_OFFSET: i64 = 14 * 3600;
const MIN_UTC_OFFSET: i64 = -12 * 3600;

impl WrittenDate {
    /// Returns the earliest time that this date can mean in any time zone.
    pub(crate) fn earliest(self) -> DateTime {
        let day = self.day.map(|_| self.in_zone(MAX_UTC_OFFSET));
        day.unwrap_or(DateTime::EARLIEST)
    }

    /// Returns the latest time that this date can mean in any time zone.
    pub(crate) fn latest(self) -> DateTime {
        let day = self.day.map(|_| self.in_zone(MIN_UTC_OFFSET));
        day.unwrap_or(DateTime::LATEST)
    }

    /// Resolves the date for a local zone that is `offset` seconds ahead of UTC. A missing day counts as 1970-01-01.
    pub fn in_zone(self, offset: i64) -> DateTime {
        let local = self.day.unwrap_or_default() * DAY + self.second;
        DateTime::from_epoch_seconds(local - self.offset.unwrap_or(offset))
    }

    /// Returns whether the UTC offset follows the time without a space, as in `20:00+02:00`. Pacemaker before 3.0.2
    /// recognizes an offset only after a space (ClusterLabs/pacemaker#3957).
    pub fn has_glued_offset(self) -> bool {
        self.has_glued_offset
    }

    /// Returns the date as Pacemaker before 3.0.2 parses it, ignoring an offset that has no space before it.
    #[must_use]
    pub fn without_glued_offset(self) -> Self {
        let offset = self.offset.filter(|_| !self.has_glued_offset);
        Self { offset, ..self }
    }

    /// Returns whether the text is a clean ISO 8601 date without extra text, so that its meaning is unambiguous.
    pub fn is_plain(self) -> bool {
        self.is_plain
    }

    /// Returns whether the text includes a day. A time alone refers to the current day.
    pub fn has_day(self) -> bool {
        self.day.is_some()
    }

    /// Returns whether the text includes a time. A date alone means midnight UTC.
    pub fn has_time(self) -> bool {
        self.has_time
    }

    /// Adds a duration as Pacemaker does: adding years keeps the day of the year, and adding months keeps the day of
    /// the month, limited to the month's length.
    #[must_use]
    pub(crate) fn plus(self, length: &CalendarLength) -> Self {
        let Some(day) = self.day else {
            return self;
        };

        let CalendarDay { year, yearday, .. } = CalendarDay::new(day);
        let CalendarDay {
            year,
            month,
            monthday,
            ..
        } = CalendarDay::new(days_since_epoch(year + length.years, 1, 1) + yearday - 1);
        let month = year * 12 + month - 1 + length.months;
        let year = month.div_euclid(12);
        let month = month.rem_euclid(12) + 1;
        let monthday = monthday.min(days_in_month(year, month));
        let days = days_since_epoch(year, month, monthday) + length.days;
        let second = self.second + length.seconds;
        Self {
            day: Some(days + second.div_euclid(DAY)),
            second: second.rem_euclid(DAY),
            ..self
        }
    }
}

/// A duration in calendar units, whose length in seconds depends on the start date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct CalendarLength {
    /// The number of years.
    pub years: i64,
    /// The number of months.
    pub months: i64,
    /// The number of days.
    pub days: i64,
    /// The number of seconds.
    pub seconds: i64,
}

fn parse_date(text: &str) -> Option<WrittenDate> {
    let (day, time) = if text.starts_with('T') || text.as_bytes().get(2) == Some(&b':') {
        (None, Some(text.strip_prefix('T').unwrap_or(text)))
    } else if is_epoch(text) {
        (Some(0), None)
    } else {
        let after = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == '-' || c == 'W');
        (Some(parse_day(text)?), after.strip_prefix([' ', 'T']))
    };
    let Some(time) = time else {
        return Some(WrittenDate {
            day,
            second: 0,
            offset: Some(0),
            has_glued_offset: false,
            has_time: false,
            is_plain: is_plain(text),
        });
    };

    let second = parse_time_of_day(time)?;
    let zone = time.find('Z').or_else(|| time.find([' ', '+', '-']));
    let offset = match zone {
        Some(at) => Some(parse_utc_offset(time.get(at..)?.trim_start())?),
        None => None,
    };
    Some(WrittenDate {
        day: day.map(|day| day + second / DAY),
        second: second % DAY,
        offset,
        has_glued_offset: zone
            .is_some_and(|at| matches!(time.as_bytes().get(at), Some(b'+' | b'-'))),
        has_time: true,
        is_plain: is_plain(text),
    })
}

/// Returns whether the entire text matches an ISO 8601 form. One-digit months and days, and a space before the UTC
/// offset, are allowed.
fn is_plain(text: &str) -> bool {
    const DAYS: [&str; 7] = [
        "d-d-d", "d-d-dd", "d-dd-d", "d-dd-dd", "d-ddd", "d-Wdd-d", "ddddd",
    ];
    const TIMES: [&str; 5] = ["dd:dd:dd", "dd:dd", "dd", "dddd", "dddddd"];
    const OFFSETS: [&str; 3] = ["dd:dd", "dddd", "dd"];
    if text.eq_ignore_ascii_case("epoch") {
        return true;
    }

    let shape: String = text
        .chars()
        .map(|c| if c.is_ascii_digit() { 'd' } else { c })
        .collect();
    // The year must have four digits. Strip three; each pattern in `DAYS` starts with the fourth.
    let Some(shape) = shape.strip_prefix("ddd") else {
        return false;
    };

    let (day, time) = match shape.split_once(['T', ' ']) {
        Some((day, time)) => (day, Some(time)),
        None => (shape, None),
    };
    let is_day = DAYS.contains(&day);
    let Some(time) = time else {
        return is_day;
    };

    let (time, is_offset) = match (time.strip_suffix('Z'), time.split_once(['+', '-'])) {
        (Some(time), _) => (time, true),
        (None, Some((time, offset))) => (time, OFFSETS.contains(&offset)),
        (None, None) => (time, true),
    };
    let time = time.strip_suffix(' ').unwrap_or(time);
    let (time, fraction) = time.split_once('.').unwrap_or((time, "d"));
    let is_fraction = !fraction.is_empty() && fraction.bytes().all(|byte| byte == b'd');
    is_day && is_offset && is_fraction && TIMES.contains(&time)
}

/// Returns whether the text starts with the keyword `epoch`, which means 1970-01-01.
fn is_epoch(text: &str) -> bool {
    let word = text.get(..5);
    let after = text.get(5..).and_then(|text| text.chars().next());
    word.is_some_and(|word| word.eq_ignore_ascii_case("epoch"))
        && after.is_none_or(|c| c == '/' || c.is_ascii_whitespace())
}

/// Parses a calendar, ordinal or week date into days since 1970-01-01, using the first form that matches.
fn parse_day(text: &str) -> Option<i64> {
    const MOST: i64 = i32::MAX as i64;
    let dashed = scan_numbers(text, "-", [usize::MAX; 3]);
    let (year, rest) = match dashed[..] {
        [year, month, day] => (year, DateForm::Month(month, day)),
        [_] => match scan_numbers(text, "", [4, 2, 2])[..] {
            [year, month, day] => (year, DateForm::Month(month, day)),
            _ => match scan_numbers(text, "-W", [usize::MAX; 2])[..] {
                [year, week] => {
                    let (_, week_and_day) = text.split_once('W')?;
                    let [_, day] = scan_numbers(week_and_day, "-", [usize::MAX; 2])[..] else {
                        return None;
                    };
                    (year, DateForm::Week(week, day))
                }
                _ => return None,
            },
        },
        [year, day] => (year, DateForm::Year(day)),
        _ => return None,
    };
    if !(1..=MOST).contains(&year) {
        return None;
    }

    match rest {
        DateForm::Month(month, day) => {
            let fits = (1..=12).contains(&month) && (1..=days_in_month(year, month)).contains(&day);
            fits.then(|| days_since_epoch(year, month, day))
        }
        DateForm::Year(day) => {
            let fits = (1..=days_in_year(year)).contains(&day);
            fits.then(|| days_since_epoch(year, 1, day))
        }
        DateForm::Week(week, day) => {
            // January 4 is always in ISO week 1.
            let fourth = days_since_epoch(year, 1, 4);
            let monday = fourth + 1 - CalendarDay::new(fourth).weekday;
            let found = monday + (week - 1) * 7 + day - 1;
            let fits = (1..=53).contains(&week)
                && (1..=7).contains(&day)
                && CalendarDay::new(found).weekyear == year;
            fits.then_some(found)
        }
    }
}

enum DateForm {
    Month(i64, i64),
    Year(i64),
    Week(i64, i64),
}

/// Parses up to `N` leading numbers separated by `between`, each with at most the given number of digits.
fn scan_numbers<const N: usize>(text: &str, between: &str, widths: [usize; N]) -> Vec<i64> {
    let mut found = Vec::with_capacity(N);
    let mut rest = text;
    for width in widths {
        if !found.is_empty() {
            let Some(after) = rest.strip_prefix(between) else {
                break;
            };
            rest = after;
        }
        rest = rest.trim_ascii_start();
        let digits = rest.bytes().take(width).take_while(u8::is_ascii_digit);
        let (number, after) = rest.split_at(digits.count());
        if number.is_empty() {
            break;
        }

        // On overflow, use a value that fails every range check.
        found.push(number.parse::<u32>().map_or(i64::from(u32::MAX), i64::from));
        rest = after;
    }
    found
}

/// Parses an hour with optional minute and second into seconds since midnight. `24:00:00` is the end of the day.
fn parse_time_of_day(text: &str) -> Option<i64> {
    let mut found = scan_numbers(text, ":", [usize::MAX; 3]);
    if found.len() == 1 {
        found = scan_numbers(text, "", [2; 3]);
    }
    let mut found = found.into_iter();
    let hour = found.next()?;
    let minute = found.next().unwrap_or(0);
    let second = found.next().unwrap_or(0);
    let end_of_day = (hour, minute, second) == (24, 0, 0);
    let fits = (hour < 24 || end_of_day) && minute < 60 && second < 60;
    fits.then_some(hour * 3600 + minute * 60 + second)
}

/// Parses a UTC offset into seconds. A zone name is ignored and treated as UTC.
fn parse_utc_offset(text: &str) -> Option<i64> {
    match text.as_bytes().first() {
        Some(b'+') => parse_time_of_day(text.get(1..)?),
        Some(b'-') => parse_time_of_day(text.get(1..)?).map(|seconds| -seconds),
        Some(b'0'..=b'9') => parse_time_of_day(text),
        _ => Some(0),
    }
}

#[cfg(test)]
mod tests;
