//! Splits a line of `pacemaker.log`, `corosync.log`, syslog or the journal into time, host, program and message.
//!
//! ```text
//! Dec 29 07:03:02.412 node1 pacemaker-fenced    [47] (handle_fence_request) notice: Client ...
//! Dec 29 07:22:29 [18] node1 corosync notice  [TOTEM ] Token has not been received in 3750 ms
//! Dec 29 07:00:11  Filesystem(fs)[1717]:    ERROR: I/O error
//! 2019-03-22T10:57:27.930481+08:00 node1 pacemaker-controld[1740]:  notice: Peer ...
//! ```

use cib_model::value::DateTime;

const MONTHS: [&str; 12] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
];
const DAY: i64 = 86_400;

pub(super) struct Line<'t> {
    stamp: &'t str,
    /// Empty for the lines that agents write into `pacemaker.log`.
    pub(super) host: &'t str,
    /// Such as `corosync` or `Filesystem(fs)`.
    pub(super) program: &'t str,
    pub(super) rest: &'t str,
}

fn next_word(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_ascii_start();
    Some(text.split_at(text.bytes().position(|byte| byte.is_ascii_whitespace())?))
}

impl<'t> Line<'t> {
    pub(super) fn parse(text: &'t str) -> Option<Self> {
        // A power failure leaves zeros.
        let text = text.trim_start_matches(['\0', '\u{feff}']);
        let (first, mut rest) = next_word(text)?;
        if first.len() == 3 {
            rest = next_word(next_word(rest)?.1)?.1;
        } else if first.as_bytes().get(10) != Some(&b'T') {
            return None;
        }
        let stamp = &text[..text.len() - rest.len()];
        let (mut host, mut rest) = next_word(rest)?;
        if host.starts_with('[') {
            (host, rest) = next_word(rest)?;
        }
        let program;
        if host.ends_with(':') || host == "corosync" {
            program = std::mem::take(&mut host);
        } else {
            (program, rest) = next_word(rest)?;
        }
        Some(Self {
            stamp,
            host,
            program: program.split('[').next()?.trim_end_matches(':'),
            rest,
        })
    }

    /// Returns the local time as if it were UTC, and the offset of the zone if the line has one. A line without a year is from
    /// the eleven months before `near`, or the month after it.
    pub(super) fn time(&self, near: i64) -> Option<(i64, Option<i64>)> {
        let mut numbers = self
            .stamp
            .split(|c: char| !c.is_ascii_digit())
            .filter_map(|digits| digits.parse::<u16>().ok());
        let (years, month) = match (1..)
            .zip(MONTHS)
            .find(|(_, name)| self.stamp.starts_with(name))
        {
            Some((month, _)) => {
                let year = u16::try_from(1970 + near * 4 / (1461 * DAY)).ok()?;
                (year - 1..=year + 1, month)
            }
            None => (numbers.next().map(|year| year..=year)?, numbers.next()?),
        };
        let [month, day] = [month, numbers.next()?].map(u8::try_from);
        let (month, day) = (month.ok().filter(|it| (1..=12).contains(it))?, day.ok()?);
        let seconds = numbers
            .take(3)
            .fold(0, |sum, number| sum * 60 + i64::from(number));
        let mut times = years
            .rev()
            .map(|year| DateTime::utc(year.into(), month, day).epoch_seconds() + seconds);
        Some((times.find(|time| *time <= near + 31 * DAY)?, self.offset()))
    }

    fn offset(&self) -> Option<i64> {
        let clock = self.stamp.split_once('T')?.1;
        let zone = &clock[clock.find(['+', '-', 'Z'])?..];
        let number = i64::from(
            zone.replace(':', "")
                .replace('Z', "0")
                .parse::<i16>()
                .ok()?,
        );
        Some(number / 100 * 3600 + number % 100 * 60)
    }

    /// Returns the level in lower case, which can be empty, and the message without process id, function and details.
    pub(super) fn level_and_message(&self) -> (&'static str, &'t str) {
        const LEVELS: [&str; 8] = [
            "trace", "debug", "info", "notice", "warn", "warning", "error", "crit",
        ];
        let (mut level, mut message) = ("", self.rest);
        while let Some((word, rest)) = next_word(message) {
            let bare = word.trim_end_matches(':');
            let is_process =
                bare.starts_with('[') && bare.trim_matches(['[', ']']).parse::<u32>().is_ok();
            let is_function = (word.starts_with('(') && word.ends_with(')'))
                || (bare != word
                    && bare.contains('_')
                    && bare
                        .bytes()
                        .all(|byte| byte.is_ascii_lowercase() || byte == b'_'));
            match LEVELS.iter().find(|name| name.eq_ignore_ascii_case(bare)) {
                Some(name) if level.is_empty() => level = name,
                _ if is_process || (is_function && !self.program.contains('(')) => {}
                _ => break,
            }
            message = rest;
        }
        (level, message.split(" | ").next().unwrap_or(message).trim())
    }
}
