//! Maps target names to fence devices. One flat list stores all entries, because many nodes may share many devices.

use std::borrow::Cow;
use std::ops::Range;

use crate::cluster::fencing::FenceDevice;
use crate::cluster::nodes::lowercase_key;
use crate::text::hash::HashMap;

/// A map from each target name to the indexes of the devices that list it.
#[derive(Debug, Default)]
pub(in crate::cluster::fencing) struct DevicesByTarget<'c> {
    /// For each lowercase target name, its range in `device_indexes`.
    ranges: HashMap<Cow<'c, str>, Range<u32>>,
    device_indexes: Vec<u32>,
}

impl<'c> DevicesByTarget<'c> {
    /// Builds the map. The number of `nodes` only determines the initial capacity.
    pub(in crate::cluster::fencing) fn new(devices: &[FenceDevice<'c>], nodes: usize) -> Self {
        let targets = devices.iter().map(|it| it.known_targets().len());
        let mut ranges: HashMap<_, Range<u32>> = HashMap::default();
        ranges.reserve(nodes.min(targets.sum()));

        for name in devices.iter().flat_map(FenceDevice::accepted_target_names) {
            ranges.entry(lowercase_key(name)).or_default().end += 1;
        }

        // Each range starts empty, followed by room for the devices counted above.
        let room = ranges.values_mut().fold(0, |start, part| {
            start + std::mem::replace(part, start..start).end
        });

        let mut device_indexes = vec![0; room as usize];
        for (at, device) in (0..).zip(devices) {
            for name in device.accepted_target_names() {
                if let Some(part) = ranges.get_mut(&*lowercase_key(name))
                    && device_indexes[to_usize_range(part)].last() != Some(&at)
                {
                    device_indexes[part.end as usize] = at;
                    part.end += 1;
                }
            }
        }

        Self {
            ranges,
            device_indexes,
        }
    }

    /// Returns all target names, in lowercase and in arbitrary order.
    pub(in crate::cluster::fencing) fn names(&self) -> impl Iterator<Item = &str> {
        self.ranges.keys().map(AsRef::as_ref)
    }

    /// Returns the indexes of the devices that list this node, in ascending order.
    pub(in crate::cluster::fencing) fn devices(&self, node: &str) -> impl Iterator<Item = usize> {
        self.device_indexes_for_node(node)
            .iter()
            .map(|at| *at as usize)
    }

    /// Returns whether the device with this index lists this node.
    pub(in crate::cluster::fencing) fn device_lists_node(&self, node: &str, device: usize) -> bool {
        let part = self.device_indexes_for_node(node);
        u32::try_from(device).is_ok_and(|at| part.binary_search(&at).is_ok())
    }

    fn device_indexes_for_node(&self, node: &str) -> &[u32] {
        let part = self.ranges.get(&*lowercase_key(node));
        part.map_or(&[], |part| &self.device_indexes[to_usize_range(part)])
    }
}

fn to_usize_range(part: &Range<u32>) -> Range<usize> {
    part.start as usize..part.end as usize
}
