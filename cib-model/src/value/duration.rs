//! Parses durations and timeouts, such as `30s` or `PT1H`.

use std::fmt;

use super::{InvalidValue, Scalar};

/// The units that Pacemaker interprets as a reader would expect. It looks only at their first letters.
const UNITS: [&str; 22] = [
    "", "s", "sec", "secs", "second", "seconds", "ms", "msec", "msecs", "us", "usec", "usecs", "m",
    "min", "mins", "minute", "minutes", "h", "hr", "hrs", "hour", "hours",
];

/// A duration with millisecond precision.
///
/// A number without a unit means seconds. Units are matched by their first letters, so `5month` is five minutes. Days
/// are valid only in ISO 8601 form, where a month has 30 days.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Duration(u64);

impl Duration {
    /// A duration of zero length.
    pub const ZERO: Self = Self(0);

    /// Creates a duration from milliseconds.
    pub const fn from_milliseconds(milliseconds: u64) -> Self {
        Self(milliseconds)
    }

    /// Creates a duration from seconds.
    pub const fn from_seconds(seconds: u64) -> Self {
        Self(seconds.saturating_mul(1000))
    }

    /// Returns the duration in milliseconds.
    pub const fn milliseconds(self) -> u64 {
        self.0
    }

    /// Returns the duration in whole seconds, rounded up. SBD and most agents accept nothing finer.
    pub const fn seconds_rounded_up(self) -> u64 {
        self.0.div_ceil(1000)
    }

    /// Returns whether Pacemaker parses `text` as a reader would expect. It reads `1.5h` as one hour, and `5month` as
    /// five minutes.
    pub fn is_literal(text: &str) -> bool {
        let text = text.trim_ascii();
        if text.starts_with('P') {
            return true;
        }
        let unit = text.trim_start_matches(|c: char| c.is_ascii_digit());
        unit.len() < text.len()
            && UNITS
                .iter()
                .any(|known| known.eq_ignore_ascii_case(unit.trim_ascii_start()))
    }

    /// Adds two durations, saturating on overflow.
    #[must_use]
    pub const fn plus(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl fmt::Display for Duration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_multiple_of(1000) {
            write!(f, "{}s", self.0 / 1000)
        } else {
            write!(f, "{}ms", self.0)
        }
    }
}

impl fmt::Debug for Duration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Scalar for Duration {
    type Value = Self;

    fn read(text: &str) -> Result<Self, InvalidValue> {
        let milliseconds = match text.strip_prefix('P') {
            Some(iso) => parse_iso8601_duration(iso),
            None => parse_with_unit(text),
        };
        milliseconds.map(Self).ok_or(InvalidValue {
            expected: "a duration such as 30s, 5min or PT1H",
        })
    }
}

/// A duration that may not use the ISO 8601 form, such as the `timeout` of an operation (`crm_get_msec`; tested with
/// `crm_simulate`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Timeout {}

impl Scalar for Timeout {
    type Value = Duration;

    fn read(text: &str) -> Result<Duration, InvalidValue> {
        parse_with_unit(text).map(Duration).ok_or(InvalidValue {
            expected: "a time such as 30s or 5min",
        })
    }
}

fn parse_with_unit(text: &str) -> Option<u64> {
    let text = text.trim_start();
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let (number, unit) = text.split_at(digits);
    let number: u64 = number.parse().ok()?;
    // Fast path for the most common units: a status section has thousands of durations.
    if matches!(unit, "" | "s") {
        return Some(number.saturating_mul(1000));
    }

    let unit = unit.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    let mut unit = unit.trim_start().bytes();
    let [first, second] = [unit.next(), unit.next()].map(|it| it.map(|it| it.to_ascii_lowercase()));
    let milliseconds = match (first, second) {
        (Some(b'm'), Some(b's')) => number,
        (Some(b'u'), Some(b's')) => number / 1000,
        (None | Some(b's'), _) => number.saturating_mul(1000),
        (Some(b'm'), _) => number.saturating_mul(60_000),
        (Some(b'h'), _) => number.saturating_mul(3_600_000),
        _ => return None,
    };
    Some(milliseconds)
}

fn parse_iso8601_duration(text: &str) -> Option<u64> {
    const SECOND: u64 = 1000;
    const DAY: u64 = 86_400 * SECOND;
    let mut in_time = false;

    let mut number = String::new();
    let mut total: u64 = 0;
    let mut parts = 0;
    for c in text.chars() {
        let unit = match c {
            '0'..='9' => {
                number.push(c);
                continue;
            }
            'T' if number.is_empty() => {
                in_time = true;
                continue;
            }
            'Y' => 365 * DAY,
            'M' if in_time => 60 * SECOND,
            'M' => 30 * DAY,
            'W' => 7 * DAY,
            'D' => DAY,
            'H' => 3600 * SECOND,
            'S' => SECOND,
            _ => return None,
        };
        let count: u64 = number.parse().ok()?;
        total = total.saturating_add(count.saturating_mul(unit));
        number.clear();
        parts += 1;
    }
    (parts > 0 && number.is_empty()).then_some(total)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_duration_units_by_prefix() {
        let read = |text| Duration::read(text).map(Duration::milliseconds).ok();
        assert_eq!(read("30"), Some(30_000));
        assert_eq!(read(" 30 s"), Some(30_000));
        assert_eq!(read("1.9min"), Some(60_000));
        assert_eq!(read("5month"), Some(300_000));
        assert_eq!(read("20MS"), Some(20));
        assert_eq!(read("2000us"), Some(2));
        assert_eq!(read("2h"), Some(7_200_000));
        assert_eq!(read("3d"), None);
        assert_eq!(read("-1"), None);
        assert_eq!(read("PT1H30M"), Some(5_400_000));
        assert_eq!(read("P1M"), Some(30 * 86_400_000));
        assert_eq!(read("P"), None);
        assert!(Timeout::read("PT10S").is_err());
        assert_eq!(Timeout::read("10s"), Ok(Duration::from_seconds(10)));
        assert_eq!(Duration::from_seconds(90).to_string(), "90s");
        assert_eq!(Duration::from_milliseconds(1500).to_string(), "1500ms");
    }
}
