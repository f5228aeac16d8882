//! The devices for each name of a target, all in one list: many nodes may share many devices.

use std::borrow::Cow;
use std::ops::Range;

use crate::cluster::fencing::FenceDevice;
use crate::cluster::nodes::any_case;
use crate::text::hash::HashMap;

/// The places of the devices that name a target.
#[derive(Debug, Default)]
pub(in crate::cluster::fencing) struct ByTarget<'c> {
    /// The part of `places` that is for each name.
    parts: HashMap<Cow<'c, str>, Range<u32>>,
    places: Vec<u32>,
}

impl<'c> ByTarget<'c> {
    /// The number of nodes only sets the first size of the table.
    pub(in crate::cluster::fencing) fn new(devices: &[FenceDevice<'c>], nodes: usize) -> Self {
        let targets = devices.iter().map(|it| it.known_targets().len());
        let mut parts: HashMap<_, Range<u32>> = HashMap::default();
        parts.reserve(nodes.min(targets.sum()));
        for name in devices.iter().flat_map(FenceDevice::known_names) {
            parts.entry(any_case(name)).or_default().end += 1;
        }
        // Each part begins empty, with room for as many places as were counted.
        let room = parts.values_mut().fold(0, |start, part| {
            start + std::mem::replace(part, start..start).end
        });
        let mut places = vec![0; room as usize];
        for (at, device) in (0..).zip(devices) {
            for name in device.known_names() {
                if let Some(part) = parts.get_mut(&*any_case(name))
                    && places[range(part)].last() != Some(&at)
                {
                    places[part.end as usize] = at;
                    part.end += 1;
                }
            }
        }
        Self { parts, places }
    }

    /// All names, in lower case and in any order.
    pub(in crate::cluster::fencing) fn names(&self) -> impl Iterator<Item = &str> {
        self.parts.keys().map(AsRef::as_ref)
    }

    /// The places of the devices that name this node, in their order.
    pub(in crate::cluster::fencing) fn devices(&self, node: &str) -> impl Iterator<Item = usize> {
        self.part(node).iter().map(|at| *at as usize)
    }

    /// Whether the device at this place names this node.
    pub(in crate::cluster::fencing) fn has(&self, node: &str, device: usize) -> bool {
        let part = self.part(node);
        u32::try_from(device).is_ok_and(|at| part.binary_search(&at).is_ok())
    }

    fn part(&self, node: &str) -> &[u32] {
        let part = self.parts.get(&*any_case(node));
        part.map_or(&[], |part| &self.places[range(part)])
    }
}

fn range(part: &Range<u32>) -> Range<usize> {
    part.start as usize..part.end as usize
}
