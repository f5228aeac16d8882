//! Parses the delays of a fence device as the fencer does (`daemons/fenced/fenced_commands.c`; tested with a live
//! fencer).

use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::value::{Duration, Scalar as _, Version};

/// The first release in which `pcmk_delay_base` may be a map.
const DELAY_MAPS_SINCE: Version = Version::new(2, 1, 2);
/// The first release that compares whole node names in a delay map, not only prefixes. It also parses a value without a
/// colon as one duration, including spaces.
const EXACT_NAMES_SINCE: Version = Version::new(3, 0, 2);

/// The first release that does not count a delay against the fencing timeout.
const SEPARATE_DELAY_SINCE: Version = Version::new(2, 1, 6);

/// Returns whether this release counts a device's delay against its fencing timeout.
pub fn delay_uses_up_timeout(version: Version) -> bool {
    version < SEPARATE_DELAY_SINCE
}

/// Returns whether this release accepts per-node delays in `pcmk_delay_base`.
pub fn base_delay_may_be_map(version: Version) -> bool {
    version >= DELAY_MAPS_SINCE
}

/// Returns whether the fencer parses every entry of a `pcmk_delay_base` as a delay.
pub fn base_delay_is_read(text: &str, version: Version) -> bool {
    if !base_delay_may_be_map(version) {
        return delay_is_read(text);
    }
    if is_single_delay(text, version) {
        return delay_is_read(text) && Duration::is_literal(text);
    }

    let mut entries = delay_map_entries(text);
    let Some(first) = entries.next() else {
        return false;
    };

    let is_pair = |entry: &str| {
        entry
            .split_once(':')
            .is_some_and(|(node, delay)| !node.is_empty() && delay_is_read(delay))
    };
    // A first entry without a node name is the default for nodes that the map does not list.
    let is_for_others = delay_is_read(first) && default_delay(text, version) == parse_delay(first);
    (is_pair(first) || is_for_others) && entries.all(is_pair)
}

/// Returns whether the fencer parses a `pcmk_delay_base` as a single delay rather than a map.
pub(in crate::cluster::fencing) fn is_single_delay(text: &str, version: Version) -> bool {
    !base_delay_may_be_map(version) || (version >= EXACT_NAMES_SINCE && !text.contains(':'))
}

/// Returns the delay for nodes that a map does not list: its first entry, if that is a plain duration.
///
/// Pacemaker 3.0.2 and later parse the whole map as a duration instead, so the entry needs a unit: `5s;node1:9s` works,
/// but `5;node1:9s` does not.
fn default_delay(text: &str, version: Version) -> Duration {
    if version >= EXACT_NAMES_SINCE {
        return parse_delay(text.trim());
    }
    let first = delay_map_entries(text).next().unwrap_or_default();
    if first.contains(':') {
        return Duration::ZERO;
    }
    parse_delay(first)
}

/// Splits a delay map at semicolons, spaces and tabs.
fn delay_map_entries(text: &str) -> impl Iterator<Item = &str> {
    let entries = text.split([';', ' ', '\t']);
    entries.filter(|entry| !entry.is_empty())
}

/// Returns whether the text is a single effective delay: zero, or at least one second.
///
/// Text with a `,`, `:` or `=` is rejected, because the fencer ignores what follows a unit, even another entry.
pub fn delay_is_read(text: &str) -> bool {
    let is_one = !text.contains([',', ':', '=']);
    is_one
        && Duration::read(text)
            .is_ok_and(|delay| delay == Duration::ZERO || delay >= Duration::from_seconds(1))
}

/// A `pcmk_delay_base` that the fencer caps because `pcmk_delay_max` is smaller.
#[derive(Debug, Clone, Copy)]
pub struct CappedDelay<'c> {
    /// The `pcmk_delay_base` parameter.
    pub base: Setting<'c>,
    /// The longest delay in `pcmk_delay_base`.
    pub longest: Duration,
    /// The `pcmk_delay_max` parameter.
    pub max: Setting<'c>,
    /// The value of `pcmk_delay_max`.
    pub limit: Duration,
}

/// # Fence devices: ineffective delays
impl<'c> Cluster<'c> {
    /// Returns the details if a device's `pcmk_delay_base` exceeds its `pcmk_delay_max`.
    pub fn cut_delay(&self, device: &FenceDevice<'c>) -> Option<CappedDelay<'c>> {
        let base = self.fencer_parameter(device, "pcmk_delay_base")?;
        let max = self.fencer_parameter(device, "pcmk_delay_max")?;
        let limit = Duration::read(max.value.as_str()).ok()?;
        let text = base.value.as_str();
        let one = is_single_delay(text, self.version).then_some(text);
        let map = delay_map_entries(text).filter(|_| one.is_none());
        let delays = map.map(|entry| entry.rsplit_once(':').map_or(entry, |(_, delay)| delay));
        let delays = one.into_iter().chain(delays);
        let longest = delays
            .filter_map(|delay| Duration::read(delay).ok())
            .max()?;
        let is_cut = longest > limit && limit != Duration::ZERO;
        (is_cut && !base.conditional && !max.conditional).then_some(CappedDelay {
            base,
            longest,
            max,
            limit,
        })
    }

    /// Returns whether a device has a delay that the fencer does not parse as intended.
    pub(crate) fn has_unread_delay(&self, device: &FenceDevice<'c>) -> bool {
        let text = |name| {
            self.fencer_parameter(device, name)
                .map(|setting| setting.value.as_str())
        };
        text("pcmk_delay_base").is_some_and(|base| !base_delay_is_read(base, self.version))
            || text("pcmk_delay_max").is_some_and(|max| !delay_is_read(max))
    }
}

/// Parses a delay, rounded down to whole seconds. An invalid value is zero.
pub(in crate::cluster::fencing) fn parse_delay(text: &str) -> Duration {
    let milliseconds = Duration::read(text).map_or(0, Duration::milliseconds);
    Duration::from_seconds(milliseconds / 1000)
}

/// Returns a node's delay from a `pcmk_delay_base` value: a duration, or `node:duration` entries separated by
/// semicolons or spaces.
///
/// A node that is not in the map gets the first entry, if that is a plain duration.
///
/// ```
/// use cib_model::value::Duration;
/// use cib_model::Version;
/// use cib_model::cluster::base_delay;
///
/// let delay = |node| base_delay("a:10s;b:5s", node, Version::new(2, 1, 5));
/// assert_eq!(delay("b"), Duration::from_seconds(5));
/// assert_eq!(delay("c"), Duration::ZERO);
/// ```
pub fn base_delay(text: &str, node: &str, version: Version) -> Duration {
    if is_single_delay(text, version) {
        return parse_delay(text);
    }
    let own = delay_map_entries(text).find_map(|entry| {
        let (name, delay) = entry.split_once(':')?;
        let same = if version >= EXACT_NAMES_SINCE {
            node.eq_ignore_ascii_case(name)
        } else {
            let start = node.get(..name.len());
            start.is_some_and(|start| start.eq_ignore_ascii_case(name))
        };
        (same && !name.is_empty() && !delay.is_empty()).then_some(delay)
    });
    own.map_or_else(|| default_delay(text, version), parse_delay)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(text: &str, node: &str, version: Version) -> u64 {
        base_delay(text, node, version).milliseconds() / 1000
    }

    #[test]
    fn delays_round_down_to_seconds() {
        assert_eq!(parse_delay("500ms"), Duration::ZERO);
        assert_eq!(parse_delay("1900ms"), Duration::from_seconds(1));
        assert_eq!(parse_delay("soon"), Duration::ZERO);
    }

    #[test]
    fn map_gives_each_node_its_own_delay() {
        let text = "n1:5s;n2:7";
        assert_eq!(seconds(text, "N2", DELAY_MAPS_SINCE), 7);
        assert_eq!(seconds(text, "n3", DELAY_MAPS_SINCE), 0);
        assert_eq!(seconds("4s;n1:3s", "n2", DELAY_MAPS_SINCE), 4);
        assert_eq!(seconds("n1=5s;n2=3s", "n1", DELAY_MAPS_SINCE), 0);
        assert_eq!(seconds("9s", "n1", Version::new(2, 1, 1)), 9);
    }

    #[test]
    fn older_releases_match_node_names_by_prefix() {
        assert_eq!(seconds("n1:5s", "n10", Version::new(2, 1, 5)), 5);
        assert_eq!(seconds("n1:5s", "n10", EXACT_NAMES_SINCE), 0);
    }

    #[test]
    fn delay_may_contain_space_since_3_0_2() {
        let before = Version::new(3, 0, 1);
        assert_eq!(
            [
                seconds("1 min", "n1", before),
                seconds("1 min", "n1", EXACT_NAMES_SINCE)
            ],
            [1, 60]
        );
        assert!(!base_delay_is_read("1 min", before));
        assert!(base_delay_is_read("1 min", EXACT_NAMES_SINCE));
        assert!(!base_delay_is_read("5s 10s", EXACT_NAMES_SINCE));
    }

    #[test]
    fn default_delay_needs_unit_since_3_0_2() {
        let before = Version::new(3, 0, 1);
        for (text, old, new) in [("5s;n1:9s", 5, 5), ("5;n1:9s", 5, 0), ("n1:9s", 0, 0)] {
            assert_eq!(
                [
                    seconds(text, "n2", before),
                    seconds(text, "n2", EXACT_NAMES_SINCE)
                ],
                [old, new]
            );
            assert_eq!(seconds(text, "n1", EXACT_NAMES_SINCE), 9);
            assert!(base_delay_is_read(text, before), "{text}");
            assert_eq!(
                base_delay_is_read(text, EXACT_NAMES_SINCE),
                old == new,
                "{text}"
            );
        }
    }
}
