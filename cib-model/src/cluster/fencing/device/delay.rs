//! How the fencer reads the delays of a device (`daemons/fenced/fenced_commands.c`; tried with a live fencer).

use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::value::{Duration, Scalar as _, Version};

/// The first release in which `pcmk_delay_base` may be a map.
const MAPS: Version = Version::new(2, 1, 2);
/// The first release that compares whole names in such a map, and not only as many letters as the map has; and that
/// reads a value without a colon as a whole, blanks included.
const WHOLE: Version = Version::new(3, 0, 2);

/// The first release that gives a delay its own time.
const APART: Version = Version::new(2, 1, 6);

/// Whether a delay uses up time that the device has for fencing.
pub fn delay_uses_up_timeout(version: Version) -> bool {
    version < APART
}

/// Whether `pcmk_delay_base` may give each node a delay of its own.
pub fn base_delay_may_be_map(version: Version) -> bool {
    version >= MAPS
}

/// Whether the fencer makes a delay of every entry of a `pcmk_delay_base`.
pub fn base_delay_is_read(text: &str, version: Version) -> bool {
    if !base_delay_may_be_map(version) {
        return delay_is_read(text);
    }
    if is_one_delay(text, version) {
        return delay_is_read(text) && Duration::is_literal(text);
    }
    let mut entries = entries(text);
    let Some(first) = entries.next() else {
        return false;
    };
    let is_pair = |entry: &str| {
        entry
            .split_once(':')
            .is_some_and(|(node, delay)| !node.is_empty() && delay_is_read(delay))
    };
    // What stands first without a node is for all that the map does not name.
    let is_for_others = delay_is_read(first) && read_for_others(text, version) == read(first);
    (is_pair(first) || is_for_others) && entries.all(is_pair)
}

/// Whether the fencer takes a `pcmk_delay_base` for a single delay, and not for a map.
pub(in crate::cluster::fencing) fn is_one_delay(text: &str, version: Version) -> bool {
    !base_delay_may_be_map(version) || version >= WHOLE && !text.contains(':')
}

/// The delay for nodes that a map does not name: what stands first in it, if that is a duration alone. Since 3.0.2 the
/// fencer reads the map as a duration instead, where it needs a unit to see the end: `5s;node1:9s`, and not `5;node1:9s`.
fn read_for_others(text: &str, version: Version) -> Duration {
    if version >= WHOLE {
        return read(text.trim());
    }
    let first = entries(text).next().unwrap_or_default();
    if first.contains(':') {
        return Duration::ZERO;
    }
    read(first)
}

/// The entries of a map.
fn entries(text: &str) -> impl Iterator<Item = &str> {
    let entries = text.split([';', ' ', '\t']);
    entries.filter(|entry| !entry.is_empty())
}

/// Whether this is a duration that counts: one of a second or more, or plainly none. Behind a unit the fencer skips
/// what it cannot read, a whole further entry too.
pub fn delay_is_read(text: &str) -> bool {
    let is_one = !text.contains([',', ':', '=']);
    is_one
        && Duration::read(text)
            .is_ok_and(|delay| delay == Duration::ZERO || delay >= Duration::from_seconds(1))
}

/// A `pcmk_delay_base` that is cut down, because `pcmk_delay_max` is less.
#[derive(Debug, Clone, Copy)]
#[doc(alias = "CutDelay")]
pub struct CappedDelay<'c> {
    /// The `pcmk_delay_base`.
    pub base: Setting<'c>,
    /// Its longest delay.
    pub longest: Duration,
    /// The `pcmk_delay_max`.
    pub max: Setting<'c>,
    /// What that allows.
    pub limit: Duration,
}

impl<'c> Cluster<'c> {
    /// The base delay of a device that is cut down, if it is.
    pub fn cut_delay(&self, device: &FenceDevice<'c>) -> Option<CappedDelay<'c>> {
        let base = self.device_parameter(device, "pcmk_delay_base")?;
        let max = self.device_parameter(device, "pcmk_delay_max")?;
        let limit = Duration::read(max.value.as_str()).ok()?;
        let text = base.value.as_str();
        let one = is_one_delay(text, self.version).then_some(text);
        let map = entries(text).filter(|_| one.is_none());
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

    /// Whether a device has a delay that the fencer reads otherwise than it is meant.
    pub fn has_unread_delay(&self, device: &FenceDevice<'c>) -> bool {
        let text = |name| {
            self.device_parameter(device, name)
                .map(|setting| setting.value.as_str())
        };
        text("pcmk_delay_base").is_some_and(|base| !base_delay_is_read(base, self.version))
            || text("pcmk_delay_max").is_some_and(|max| !delay_is_read(max))
    }
}

/// A delay counts whole seconds; what cannot be read is none.
pub(in crate::cluster::fencing) fn read(text: &str) -> Duration {
    let milliseconds = Duration::read(text).map_or(0, Duration::milliseconds);
    Duration::from_seconds(milliseconds / 1000)
}

/// `pcmk_delay_base` for a node: a duration, or `node:duration` with semicolons or blanks between.
///
/// For a node that is not in the map the first entry counts, if it is a duration alone.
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
    if is_one_delay(text, version) {
        return read(text);
    }
    let own = entries(text).find_map(|entry| {
        let (name, delay) = entry.split_once(':')?;
        let same = if version >= WHOLE {
            node.eq_ignore_ascii_case(name)
        } else {
            let start = node.get(..name.len());
            start.is_some_and(|start| start.eq_ignore_ascii_case(name))
        };
        (same && !name.is_empty() && !delay.is_empty()).then_some(delay)
    });
    own.map_or_else(|| read_for_others(text, version), read)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(text: &str, node: &str, version: Version) -> u64 {
        base_delay(text, node, version).milliseconds() / 1000
    }

    #[test]
    fn delays_count_whole_seconds() {
        assert_eq!(read("500ms"), Duration::ZERO);
        assert_eq!(read("1900ms"), Duration::from_seconds(1));
        assert_eq!(read("soon"), Duration::ZERO);
    }

    #[test]
    fn a_map_gives_each_node_its_own() {
        let text = "n1:5s;n2:7";
        assert_eq!(seconds(text, "N2", MAPS), 7);
        assert_eq!(seconds(text, "n3", MAPS), 0);
        assert_eq!(seconds("4s;n1:3s", "n2", MAPS), 4);
        assert_eq!(seconds("n1=5s;n2=3s", "n1", MAPS), 0);
        assert_eq!(seconds("9s", "n1", Version::new(2, 1, 1)), 9);
    }

    #[test]
    fn older_releases_compare_only_the_letters_that_the_map_has() {
        assert_eq!(seconds("n1:5s", "n10", Version::new(2, 1, 5)), 5);
        assert_eq!(seconds("n1:5s", "n10", WHOLE), 0);
    }

    #[test]
    fn a_delay_with_a_blank_is_read_whole_since_3_0_2() {
        let before = Version::new(3, 0, 1);
        assert_eq!(
            [
                seconds("1 min", "n1", before),
                seconds("1 min", "n1", WHOLE)
            ],
            [1, 60]
        );
        assert!(!base_delay_is_read("1 min", before));
        assert!(base_delay_is_read("1 min", WHOLE));
        assert!(!base_delay_is_read("5s 10s", WHOLE));
    }

    #[test]
    fn a_delay_before_a_map_needs_a_unit_since_3_0_2() {
        let before = Version::new(3, 0, 1);
        for (text, old, new) in [("5s;n1:9s", 5, 5), ("5;n1:9s", 5, 0), ("n1:9s", 0, 0)] {
            assert_eq!(
                [seconds(text, "n2", before), seconds(text, "n2", WHOLE)],
                [old, new]
            );
            assert_eq!(seconds(text, "n1", WHOLE), 9);
            assert!(base_delay_is_read(text, before), "{text}");
            assert_eq!(base_delay_is_read(text, WHOLE), old == new, "{text}");
        }
    }
}
