//! Validates the durations of a specification.

use cib_model::cluster::DEFAULT_FENCING_TIMEOUT;
use cib_model::value::{Duration, Scalar as _};

use crate::diagnostic::error::Problem;

/// The minimum timeout, as recommended by the metadata of `external/libvirt`.
const MIN_TIMEOUT: Duration = Duration::from_seconds(20);
/// The longest duration: Pacemaker stores milliseconds in a signed 32-bit integer.
const LONGEST: Duration = Duration::from_seconds(2_147_483);
const TOO_LONG: &str = "exceeds Pacemaker's limit of 24 days";
const NO_WAIT: &str =
    "is shorter than a second: both nodes would still fence each other at the same time";
const SECOND: Duration = Duration::from_seconds(1);

pub(crate) fn check_interval(text: &str) -> Result<(), Problem> {
    check_duration("monitor-interval", text, |time| {
        let short = (time < SECOND).then_some("is shorter than a second");
        short.or((time > LONGEST).then_some(TOO_LONG))
    })
}

pub(crate) fn check_timeout(text: &str) -> Result<(), Problem> {
    check_duration("monitor-timeout", text, |time| {
        let short = "is shorter than the 20s that the agent recommends";
        let short = (time < MIN_TIMEOUT).then_some(short);
        short.or((time > LONGEST).then_some(TOO_LONG))
    })
}

pub(crate) fn check_delay(text: &str) -> Result<(), Problem> {
    check_wait("delay", text)
}

pub(crate) fn check_delay_max(text: &str) -> Result<(), Problem> {
    check_wait("delay-max", text)
}

/// Validates `priority-fencing-delay`. It may exceed the default fencing timeout, which is raised for releases that
/// count the delay.
pub(crate) fn check_priority_delay(text: &str) -> Result<(), Problem> {
    check_duration("priority-fencing-delay", text, |time| {
        let short = (time < SECOND).then_some(NO_WAIT);
        short.or((time > LONGEST).then_some(TOO_LONG))
    })
}

fn check_wait(key: &'static str, text: &str) -> Result<(), Problem> {
    check_duration(key, text, |time| {
        if time < SECOND {
            Some(NO_WAIT)
        } else if time >= DEFAULT_FENCING_TIMEOUT {
            Some("must be shorter than 60s, the default fencing timeout")
        } else {
            None
        }
    })
}

pub(crate) fn check_fencing_timeout(text: &str) -> Result<(), Problem> {
    check_duration("fencing-timeout", text, |time| {
        let short = "is shorter than the 20s that the agent recommends";
        let short = (time < MIN_TIMEOUT).then_some(short);
        short.or((time > LONGEST).then_some(TOO_LONG))
    })
}

pub(super) fn check_message_wait(text: &str) -> Result<(), Problem> {
    check_sbd("message-wait", text)
}

pub(crate) fn check_watchdog_timeout(text: &str) -> Result<(), Problem> {
    check_sbd("watchdog-timeout", text)
}

fn check_sbd(key: &'static str, text: &str) -> Result<(), Problem> {
    check_duration(key, text, |time| {
        let short = (time < SECOND).then_some("is shorter than a second");
        short.or((time > LONGEST).then_some(TOO_LONG))
    })
}

/// Accepts only a number with an optional unit. Pacemaker accepts more, but misreads it: `5month` is five minutes.
fn check_duration(
    key: &'static str,
    text: &str,
    check_range: impl FnOnce(Duration) -> Option<&'static str>,
) -> Result<(), Problem> {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let unit = text.get(digits..).unwrap_or_default();
    let plain = digits > 0 && ["", "ms", "s", "sec", "m", "min", "h", "hr"].contains(&unit);
    let reason = match Duration::read(text).ok().filter(|_| plain) {
        None => Some("is not a duration such as `30s` or `2min`"),
        Some(time) => check_range(time),
    };
    match reason {
        None => Ok(()),
        Some(reason) => Err(Problem::Time {
            key,
            value: text.to_owned(),
            reason,
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_numbers_with_a_unit() {
        for text in ["60", "60s", "1min", "1000ms", "2h"] {
            assert_eq!(check_interval(text), Ok(()), "{text}");
        }
        for text in ["", "s", "-1s", "0", "1 s", "5month", "P1D", "999ms", "1d"] {
            assert!(check_interval(text).is_err(), "{text}");
        }
    }

    #[test]
    fn rejects_out_of_range_durations() {
        assert!(check_timeout("19s").is_err());
        for text in ["2147484s", "600h", "99999999999999999999"] {
            assert!(
                check_timeout(text).is_err() && check_interval(text).is_err(),
                "{text}"
            );
        }
        assert_eq!(check_interval("596h"), Ok(()));
        assert_eq!(check_timeout("20s"), Ok(()));
        assert!(check_delay("0s").is_err());
        assert!(check_delay("1min").is_err());
        assert_eq!(check_delay("15s"), Ok(()));
    }
}
