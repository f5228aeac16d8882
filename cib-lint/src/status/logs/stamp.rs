//! Reads the time at the start of a line of a log.
//!
//! | form | written by |
//! |---|---|
//! | `Dec 29 07:03:02.412`, `déc. 29 07:03:02` | syslog, Pacemaker, corosync, `journalctl` |
//! | `2026-12-29T07:03:02.41+08:00`, `2026-12-29 07:03:02` | rsyslog, `journalctl -o short-iso` |
//! | `Tue 2026-12-29 07:03:02 CET` | `journalctl -o short-full` |
//! | `1798527782.412000` | `journalctl -o short-unix` |

use cib_model::value::DateTime;

use super::line::next_word;

/// The starts of the names of each month in English, German, Dutch, French, Italian, Spanish and Portuguese.
const MONTHS: [&[&str]; 12] = [
    &["jan", "gen", "ene"],
    &["feb", "fév", "fev"],
    &["mar", "mär", "mrz", "mrt"],
    &["apr", "avr", "abr"],
    &["may", "mai", "mei", "mag"],
    &["jun", "juin", "giu"],
    &["jul", "juil", "lug"],
    &["aug", "aoû", "ago"],
    &["sep", "set"],
    &["oct", "okt", "ott", "out"],
    &["nov"],
    &["dec", "dez", "déc", "dic"],
];
const DAY: i64 = 86_400;

/// The words of a time. Most lines are never used, so the numbers are read on demand.
#[derive(Clone, Copy)]
pub(super) enum Stamp<'t> {
    Epoch(i64),
    WithoutYear {
        month: u8,
        day: &'t str,
        clock: &'t str,
    },
    /// `zone` is empty if the offset is part of `clock`, or missing.
    WithYear {
        date: &'t str,
        clock: &'t str,
        zone: &'t str,
    },
}

impl<'t> Stamp<'t> {
    /// Splits a line into its time and the rest.
    pub(super) fn split(line: &'t str) -> Option<(Self, &'t str)> {
        let (first, after_first) = next_word(line)?;
        if let Some((date, clock)) = first.split_once('T')
            && is_date(date)
            && is_clock(clock)
        {
            return Some((
                Self::WithYear {
                    date,
                    clock,
                    zone: "",
                },
                after_first,
            ));
        }
        if let Some((seconds, _)) = first.split_once('.')
            && seconds.len() == 10
            && let Ok(seconds) = seconds.parse()
        {
            return Some((Self::Epoch(seconds), after_first));
        }

        let (second, after_second) = next_word(after_first)?;
        if is_date(first) && is_clock(second) {
            return Some((
                Self::WithYear {
                    date: first,
                    clock: second,
                    zone: "",
                },
                after_second,
            ));
        }

        let (clock, rest) = next_word(after_second).filter(|(clock, _)| is_clock(clock))?;
        if is_date(second) {
            let (zone, rest) = next_word(rest)?;
            return Some((
                Self::WithYear {
                    date: second,
                    clock,
                    zone,
                },
                rest,
            ));
        }

        Some((
            Self::WithoutYear {
                month: month(first)?,
                day: second,
                clock,
            },
            rest,
        ))
    }

    /// Returns the local time as if it were UTC, and the offset of the zone if the line has one. A line without a year is from
    /// the eleven months before `near`, or the month after it.
    pub(super) fn time(self, near: i64) -> Option<(i64, Option<i64>)> {
        let midnight = |year: i64, month: u8, day: &str| {
            let day = day.parse().ok().filter(|day| (1..=31).contains(day))?;
            let year = u16::try_from(year).ok()?;
            (1..=12)
                .contains(&month)
                .then(|| DateTime::utc(year.into(), month, day).epoch_seconds())
        };
        match self {
            Self::Epoch(seconds) => Some((seconds, Some(0))),
            Self::WithYear { date, clock, zone } => {
                let day = midnight(
                    date[..4].parse().ok()?,
                    date[5..7].parse().ok()?,
                    &date[8..],
                )?;
                Some((
                    day + seconds(clock)?,
                    offset(clock).or_else(|| offset(zone)),
                ))
            }
            Self::WithoutYear { month, day, clock } => {
                let year = 1970 + near * 4 / (1461 * DAY);
                let seconds = seconds(clock)?;
                let days = (year - 1..=year + 1)
                    .rev()
                    .filter_map(|year| midnight(year, month, day));
                let mut times = days.map(|day| day + seconds);
                Some((times.find(|time| *time <= near + 31 * DAY)?, None))
            }
        }
    }
}

/// Returns whether a word starts like a pattern in which `0` stands for any digit.
fn has_shape(word: &str, pattern: &str) -> bool {
    let fits =
        |(byte, wanted): (u8, u8)| byte == wanted || (wanted == b'0' && byte.is_ascii_digit());
    word.len() >= pattern.len() && word.bytes().zip(pattern.bytes()).all(fits)
}

fn is_date(word: &str) -> bool {
    word.len() == 10 && has_shape(word, "0000-00-00")
}

fn is_clock(word: &str) -> bool {
    has_shape(word, "00:00:00")
}

/// Reads `Dec`, `déc.` or `12月`.
fn month(word: &str) -> Option<u8> {
    if let Some(number) = word.strip_suffix(['月', '월']) {
        return number.parse().ok();
    }
    let starts_with = |name: &&str| {
        word.get(..name.len())
            .is_some_and(|start| start.eq_ignore_ascii_case(name))
    };
    let (month, _) = (1..)
        .zip(MONTHS)
        .find(|(_, names)| names.iter().any(starts_with))?;
    Some(month)
}

fn seconds(clock: &str) -> Option<i64> {
    let mut numbers = clock[..8].split(':');
    numbers.try_fold(0, |sum, number| {
        Some(sum * 60 + number.parse::<i64>().ok()?)
    })
}

/// Reads the end of `07:03:02Z`, `07:03:02+08:00` or `+03`, or a name of UTC. Other names of zones are ambiguous.
fn offset(text: &str) -> Option<i64> {
    if matches!(text, "UTC" | "GMT") || (is_clock(text) && text.ends_with('Z')) {
        return Some(0);
    }
    let zone = text[text.find(['+', '-'])?..].replace(':', "");
    let number = i64::from(zone.parse::<i16>().ok()?);
    if zone.len() <= 3 {
        return Some(number * 3600);
    }
    Some(number / 100 * 3600 + number % 100 * 60)
}
