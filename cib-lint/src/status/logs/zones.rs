//! Finds the time zone of a log from lines whose true time is known.

use std::collections::BTreeMap;

/// All zones differ from UTC by a multiple of this many seconds.
pub(super) const ZONE_STEP: i64 = 900;
pub(super) const MAX_OFFSET: i64 = 14 * 3600;

/// The offset of each host at some local times. It changes with daylight saving time.
#[derive(Default)]
pub(super) struct Zones(BTreeMap<String, BTreeMap<i64, i64>>);

impl Zones {
    /// Records that a line was written at about the time `utc`, unless no zone explains the difference.
    pub(super) fn add(&mut self, host: &str, local: i64, utc: i64) {
        let offset = (local - utc + ZONE_STEP / 2).div_euclid(ZONE_STEP) * ZONE_STEP;
        if offset.abs() <= MAX_OFFSET && (local - utc - offset).abs() <= 3 {
            self.0
                .entry(host.to_owned())
                .or_default()
                .insert(local - local % 60, offset);
        }
    }

    /// Returns the closest known offset of a host, or else that of another host.
    pub(super) fn offset(&self, host: &str, local: i64) -> Option<i64> {
        let known = self.0.get(host).or(self.0.values().next())?;
        let around = known
            .range(..=local)
            .next_back()
            .into_iter()
            .chain(known.range(local..).next());
        around
            .min_by_key(|(time, _)| time.abs_diff(local))
            .map(|(_, offset)| *offset)
    }
}
