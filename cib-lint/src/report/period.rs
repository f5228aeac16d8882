//! The times at which a finding applies, if rules with dates decide that.

use std::fmt;
use std::ops::Range;

use cib_model::value::DateTime;

const ALWAYS: Range<DateTime> = DateTime::EARLIEST..DateTime::LATEST;

/// The windows of time in which a finding applies, in order. The default has none, which means always.
///
/// A window that includes the present starts at [`DateTime::EARLIEST`]. Of a recurring rule, only the first few are listed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Period(Vec<Range<DateTime>>);

impl Period {
    /// Collects the windows from a series of times, each with whether the finding applies from then on. The first is now.
    pub(crate) fn from_changes(changes: impl Iterator<Item = (DateTime, bool)>) -> Self {
        let mut windows = Vec::new();
        let mut start = None;
        for (index, (time, applies)) in changes.enumerate() {
            if applies {
                start.get_or_insert(if index == 0 { ALWAYS.start } else { time });
            } else if let Some(start) = start.take() {
                windows.push(start..time);
            }
        }
        windows.extend(start.map(|start| start..ALWAYS.end));
        Self(windows)
    }

    pub(crate) fn until(end: DateTime) -> Self {
        let window = ALWAYS.start..end;
        Self(vec![window])
    }

    /// Returns the end of the only window.
    pub(crate) fn end(&self) -> Option<DateTime> {
        match self.windows() {
            [only] if only.end < ALWAYS.end => Some(only.end),
            _ => None,
        }
    }

    pub(crate) fn is_always(&self) -> bool {
        self.windows() == [ALWAYS]
    }

    /// Returns whether the other period has no time that this one lacks, or is clearly milder.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        // Most of the week, including now, becomes an hour on Sundays.
        let seconds = |window: &Range<DateTime>| {
            window
                .end
                .epoch_seconds()
                .abs_diff(window.start.epoch_seconds())
        };
        if self.recurs()
            && other.recurs()
            && self.0[0].start == ALWAYS.start
            && seconds(&other.0[0]) < seconds(&self.0[1])
        {
            return true;
        }

        let mut own = self.windows();
        // The list of a recurring rule can stop inside a window, which then only seems to last for ever.
        if self.recurs() && !other.recurs() {
            own = &own[..own.len() - 1];
        }
        let is_covered = |window: &Range<_>| {
            own.iter()
                .any(|own| own.start <= window.start && window.end <= own.end)
        };
        other.windows().iter().all(is_covered)
    }

    fn recurs(&self) -> bool {
        self.0.len() > 2
    }

    fn windows(&self) -> &[Range<DateTime>] {
        if self.0.is_empty() {
            &[ALWAYS]
        } else {
            &self.0
        }
    }
}

/// Describes the first window, and the start of the second.
impl fmt::Display for Period {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let first = &self.windows()[0];
        match (first.start, first.end) {
            (DateTime::EARLIEST, until) => write!(f, "until {until}")?,
            (from, DateTime::LATEST) => write!(f, "from {from}")?,
            (from, until) => write!(f, "from {from} until {until}")?,
        }
        match self.0.get(1) {
            Some(second) => write!(f, ", and again from {}", second.start),
            None => Ok(()),
        }
    }
}
