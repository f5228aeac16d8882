//! The last day of an allow.

use std::fmt;

use cib_model::value::DateTime;

const DAY: i64 = 24 * 60 * 60;

/// The last day on which an allow accepts findings. Days end at midnight UTC, so that all machines agree.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Expiry {
    days_since_epoch: i64,
}

impl Expiry {
    /// Returns the day that contains this time.
    pub fn on_day_of(time: DateTime) -> Self {
        Self {
            days_since_epoch: time.epoch_seconds().div_euclid(DAY),
        }
    }

    pub(super) fn a_week_after(time: DateTime) -> Self {
        Self {
            days_since_epoch: Self::on_day_of(time).days_since_epoch + 7,
        }
    }

    /// Returns whether this time is in the last two weeks of an allow.
    pub(crate) fn is_near(self, time: DateTime) -> bool {
        self.days_since_epoch - Self::on_day_of(time).days_since_epoch < 14
    }

    /// Returns whether an allow is still valid at this time.
    pub(crate) fn includes(self, time: DateTime) -> bool {
        Self::on_day_of(time) <= self
    }
}

impl fmt::Display for Expiry {
    /// Writes a date such as `2027-03-31`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let start = DateTime::from_epoch_seconds(self.days_since_epoch.saturating_mul(DAY));
        f.write_str(start.to_string().split('T').next().unwrap_or_default())
    }
}
