//! Generates valid, unique XML ids, and recognizes the ids that cib-gen generated.

use std::collections::BTreeSet;

use cib_model::value::{is_ncname_character, is_ncname_start};

const PREFIX: &str = "fence-";

/// The set of XML ids that are already in use.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Ids(BTreeSet<String>);

impl Ids {
    pub(crate) fn new(taken: BTreeSet<String>) -> Self {
        Self(taken)
    }

    /// Reserves and returns a unique id: `wanted` if it is free, otherwise `wanted-2`, `wanted-3` and so on.
    pub(crate) fn take(&mut self, wanted: &str) -> String {
        let mut id = wanted.to_owned();
        let mut number = 2_u64;
        while self.0.contains(&id) {
            id = format!("{wanted}-{number}");
            number += 1;
        }
        self.0.insert(id.clone());
        id
    }
}

/// Returns the id of the device that fences a node: `fence-NODE`.
pub(crate) fn device_id(node: &str) -> String {
    format!("{PREFIX}{}", to_ncname(node))
}

/// Whether `id` is the node's [`device_id`], with an optional numeric suffix. Ignores case, as node names do.
pub(crate) fn is_device_id(id: &str, node: &str) -> bool {
    is_numbered_id(id, &device_id(node))
}

/// Whether `id` equals `own`, ignoring case and a numeric suffix such as `-2`.
pub(crate) fn is_numbered_id(id: &str, own: &str) -> bool {
    let start = id.get(..own.len());
    start.is_some_and(|start| start.eq_ignore_ascii_case(own))
        && is_numeric_suffix(&id[own.len()..])
}

/// Returns the id of the device that fences a whole hypervisor: `fence-host-HOST`.
pub(crate) fn host_device_id(host: &str) -> String {
    format!("{PREFIX}host-{}", to_ncname(host))
}

/// Returns the id of the device that fences the migrating guests on one hypervisor: `fence-migrating-HOST`.
pub(crate) fn migration_device_id(host: &str) -> String {
    format!("{PREFIX}migrating-{}", to_ncname(host))
}

/// Whether `id` has the form of a [`host_device_id`].
pub(crate) fn is_host_device_id(id: &str) -> bool {
    host_of_host_device_id(id).is_some()
}

/// Extracts the host name from a [`host_device_id`].
pub(crate) fn host_of_host_device_id(id: &str) -> Option<&str> {
    let mut parts = id.strip_prefix(PREFIX)?.splitn(2, '-');
    let is_host = parts.next() == Some("host");
    parts.next().filter(|host| is_host && !host.is_empty())
}

/// Returns the id of a node's fencing level: `fence-NODE-level-INDEX`.
pub(crate) fn level_id(node: &str, index: u8) -> String {
    format!("{}{index}", level_prefix(node))
}

/// Whether `id` is a [`level_id`] of the node, with an optional numeric suffix.
pub(crate) fn is_level_id(id: &str, node: &str) -> bool {
    let prefix = level_prefix(node);
    let start = id.get(..prefix.len());
    let is_own = start.is_some_and(|start| start.eq_ignore_ascii_case(&prefix));
    let rest = if is_own { &id[prefix.len()..] } else { "" };
    let number = rest.trim_start_matches(|c: char| c.is_ascii_digit());
    number.len() < rest.len() && is_numeric_suffix(number)
}

/// Returns the id of a node's copy of a level that matches it by pattern or attribute: `fence-NODE-level-INDEX-copy`.
pub(crate) fn level_copy_id(node: &str, index: u8) -> String {
    child_id(&level_id(node, index), "copy")
}

fn level_prefix(node: &str) -> String {
    format!("{}-level-", device_id(node))
}

/// Returns the id of the location constraint that bans a device: `DEVICE-ban`.
pub(crate) fn ban_id(device: &str) -> String {
    child_id(device, "ban")
}

/// Whether `id` is the device's [`ban_id`], with an optional numeric suffix.
pub(crate) fn is_ban_id(id: &str, device: &str) -> bool {
    is_part_id(id, device, "ban")
}

/// Returns the id of the location constraint that allows a device on a node of an opt-in cluster: `DEVICE-on-NODE`.
pub(crate) fn opt_in_id(device: &str, node: &str) -> String {
    child_id(device, &format!("on-{}", to_ncname(node)))
}

/// Whether `id` is `OWNER-PART` as built by [`child_id`], with an optional numeric suffix.
pub(crate) fn is_part_id(id: &str, owner: &str, part: &str) -> bool {
    let rest = id.strip_prefix(&child_id(owner, part));
    rest.is_some_and(is_numeric_suffix)
}

/// Extracts the node or host name from a [`device_id`].
pub(crate) fn name_of_device_id(id: &str) -> Option<&str> {
    id.strip_prefix(PREFIX).filter(|name| !name.is_empty())
}

/// Whether `rest` is empty or a numeric suffix added by [`Ids::take`].
fn is_numeric_suffix(rest: &str) -> bool {
    let digits = rest.strip_prefix('-').unwrap_or_default();
    rest.is_empty() || (!digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()))
}

/// Replaces every character that an XML `NCName` does not allow with `_`.
fn to_ncname(text: &str) -> String {
    let fit = |c| if is_ncname_character(c) { c } else { '_' };
    text.chars().map(fit).collect()
}

/// Builds the valid XML id `BASE-PART`. `base` may be any text.
pub(crate) fn child_id(base: &str, part: &str) -> String {
    let base = to_ncname(base);
    if base.starts_with(is_ncname_start) {
        format!("{base}-{part}")
    } else {
        format!("_{base}-{part}")
    }
}

#[cfg(test)]
mod tests {
    use cib_model::value::is_ncname;

    use super::*;

    #[test]
    fn duplicate_id_gets_numeric_suffix() {
        let mut ids = Ids::new(["a".to_owned(), "a-2".to_owned()].into());
        assert_eq!(ids.take("a"), "a-3");
        assert_eq!(ids.take("a"), "a-4");
        assert_eq!(ids.take("b"), "b");
    }

    #[test]
    fn every_node_gets_a_valid_id() {
        for node in ["a", "1", "x.y_z-1", "é b", "", "-"] {
            assert!(is_ncname(&device_id(node)), "{node}");
            assert!(is_ncname(&child_id(node, "x")), "{node}");
        }
    }

    #[test]
    fn recognizes_generated_level_ids() {
        assert_eq!(level_id("a", 2), "fence-a-level-2");
        for id in ["fence-a-level-2", "fence-A-level-1-3"] {
            assert!(is_level_id(id, "a"), "{id}");
        }
        for id in [
            "fence-a-level-",
            "fence-a-level-x",
            "fence-a",
            "l1",
            "fence-a-level-1-",
        ] {
            assert!(!is_level_id(id, "a"), "{id}");
        }
    }

    #[test]
    fn recognizes_generated_device_ids() {
        assert!(is_device_id("fence-a", "a"));
        assert!(is_device_id("fence-A", "a"));
        assert!(is_device_id("fence-a-2", "a"));
        for id in [
            "fence-a-",
            "fence-a2",
            "fence-ab",
            "p_fence_a",
            "fence-",
            "fencé-a",
        ] {
            assert!(!is_device_id(id, "a"), "{id}");
        }
    }
}
