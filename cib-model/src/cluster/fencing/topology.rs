//! Which levels of the fencing topology are in force for a node.

use std::borrow::Cow;

use super::FenceDevice;
use crate::cib::query::setting::is_hidden;
use crate::cib::{Attr, Cib, FencingLevel};
use crate::cluster::constraints::pattern::{Pattern, Patterns};
use crate::cluster::nodes::any_case;
use crate::cluster::{Cluster, ClusterNode};
use crate::text::Span;
use crate::text::hash::HashMap;
use crate::value::Integer;

/// The levels of the document as the fencer sorts them: entries by what they are for, each with its levels by index.
#[derive(Debug, Default)]
pub(crate) struct Topology<'c> {
    by_name: HashMap<Cow<'c, str>, Entry<'c>>,
    /// By the name and the value of an attribute.
    by_attribute: HashMap<(&'c str, &'c str), Entry<'c>>,
    /// By the text of a pattern.
    by_pattern: HashMap<&'c str, usize>,
    /// In the order of their patterns.
    of_patterns: Vec<Entry<'c>>,
    patterns: Patterns,
    /// All levels by the devices that they name, those with an index out of range included.
    naming: HashMap<&'c str, Vec<&'c FencingLevel<'c>>>,
    /// All levels, together where the same words say whom they are for.
    alike: Vec<Vec<&'c FencingLevel<'c>>>,
    by_words: HashMap<Words<'c>, usize>,
}

/// The words of a level that say whom it is for.
type Words<'w> = (Option<Cow<'w, str>>, [Option<&'w str>; 3]);

/// The levels of one entry by their index. Of two with the same index the last one counts.
type Entry<'c> = Vec<(u8, &'c FencingLevel<'c>)>;

impl<'c> Topology<'c> {
    pub(crate) fn new(cib: &'c Cib<'c>) -> Self {
        let mut topology = Self::default();
        let levels = cib.fencing_levels().count();
        topology.naming.reserve(levels);
        topology.by_words.reserve(levels);
        for level in cib.fencing_levels() {
            for (name, _) in level.device_names() {
                let levels = topology.naming.entry(name).or_default();
                if levels.last().is_none_or(|last| !std::ptr::eq(*last, level)) {
                    levels.push(level);
                }
            }
            let next = topology.alike.len();
            let at = *topology.by_words.entry(words(level)).or_insert(next);
            match topology.alike.get_mut(at) {
                Some(alike) => alike.push(level),
                None => topology.alike.push(vec![level]),
            }
            let Some(index) = level.valid_index() else {
                continue;
            };
            let Some(entry) = topology.entry(level) else {
                continue;
            };
            entry.retain(|(other, _)| *other != index);
            entry.push((index, level));
            entry.sort_by_key(|(index, _)| *index);
        }
        topology
    }

    /// The entry that a level is of: by the target's name, else by pattern, else by attribute.
    fn entry(&mut self, level: &'c FencingLevel<'c>) -> Option<&mut Entry<'c>> {
        if let Some(name) = &level.target {
            return Some(self.by_name.entry(any_case(name.as_str())).or_default());
        }
        let Some(pattern) = &level.target_pattern else {
            return Some(self.by_attribute.entry(attribute(level)?).or_default());
        };
        let pattern = pattern.as_str();
        let at = *self.by_pattern.entry(pattern).or_insert_with(|| {
            let at = self.of_patterns.len();
            self.of_patterns.push(Vec::new());
            self.patterns.add(at, Pattern::of_expression(pattern));
            at
        });
        self.of_patterns.get_mut(at)
    }
}

/// The name and the value of the attribute that a level is for.
fn attribute<'c>(level: &'c FencingLevel<'c>) -> Option<(&'c str, &'c str)> {
    let name = level.target_attribute.as_ref()?;
    Some((name.as_str(), level.target_value.as_ref()?.as_str()))
}

fn words<'w>(level: &'w FencingLevel<'_>) -> Words<'w> {
    let others = [
        &level.target_pattern,
        &level.target_attribute,
        &level.target_value,
    ];
    (
        level.target.as_ref().map(|name| any_case(name.as_str())),
        others.map(|attr| attr.as_ref().map(Attr::as_str)),
    )
}

impl<'c> FencingLevel<'c> {
    /// The highest index that the fencer reads; the lowest is 1 (`ST_LEVEL_MAX` in
    /// `include/crm/fencing/internal.h`).
    pub const HIGHEST_INDEX: u8 = 9;

    /// The index, if it is one that the fencer takes.
    pub fn valid_index(&self) -> Option<u8> {
        let index = self.index.as_ref()?.get().ok()?;
        let index = u8::try_from(index).ok()?;
        (1..=Self::HIGHEST_INDEX).contains(&index).then_some(index)
    }

    /// The index, if it is too high for the fencer.
    pub fn index_too_high(&self) -> Option<&Attr<'c, Integer>> {
        let index = self.index.as_ref()?;
        let is_too_high = |index| index > i64::from(Self::HIGHEST_INDEX);
        index.get().is_ok_and(is_too_high).then_some(index)
    }

    /// The place to point at when the level as a whole is meant: its id, else its tag.
    pub fn span(&self) -> Span {
        self.id.as_ref().map_or(self.place.tag, Attr::span)
    }

    /// The devices that the level names, each with its place: what stands between commas.
    pub fn device_names(&'c self) -> impl Iterator<Item = (&'c str, Span)> {
        self.devices.iter().flat_map(|devices: &'c Attr<'c>| {
            let text = devices.as_str();
            let mut start = 0;
            text.split(',').map(move |name| {
                let range = start..start + name.len();
                start = range.end + 1;
                (name, devices.part(&range))
            })
        })
    }
}

impl<'c> Cluster<'c> {
    /// The levels of the fencing topology that are in force for a node, in the order of their index; none where it
    /// has no topology, so that any device may be used against it.
    ///
    /// An entry that names the node comes before those that match its name or an attribute of it; of several of
    /// those the fencer takes any (`daemons/fenced/fenced_commands.c`, `find_topology_for_host`), so that this is not
    /// known.
    pub fn levels_for(&self, node: &ClusterNode<'_>) -> Option<Vec<&'c FencingLevel<'c>>> {
        if self.topology.alike.is_empty() {
            return Some(Vec::new());
        }
        let levels = |entry: &Entry<'c>| entry.iter().map(|(_, level)| *level).collect();
        if let Some(entry) = self.topology.by_name.get(&*any_case(&node.name)) {
            return Some(levels(entry));
        }
        let patterns = &self.topology.patterns;
        let matching = patterns.matching(&node.name);
        if !patterns.unread().is_empty() || matching.len() > 1 {
            return None;
        }
        let matching = matching.first();
        let mut found = matching.and_then(|at| self.topology.of_patterns.get(*at));
        for listed in self.listed_attributes(node) {
            let Some(entry) = self.topology.by_attribute.get(&listed) else {
                let mut asked = self.topology.by_attribute.keys();
                if is_hidden(listed.1) && asked.any(|(name, _)| *name == listed.0) {
                    return None;
                }
                continue;
            };
            let other = found.replace(entry);
            if other.is_some_and(|other| !std::ptr::eq(other, entry)) {
                return None;
            }
        }
        Some(found.map(levels).unwrap_or_default())
    }

    /// The levels that name the device, whatever their index.
    pub fn levels_with(&self, device: &FenceDevice<'c>) -> &[&'c FencingLevel<'c>] {
        let levels = self.topology.naming.get(device.id());
        levels.map_or(&[], Vec::as_slice)
    }

    /// Whether some level of the fencing topology names the device.
    pub fn is_in_topology(&self, device: &FenceDevice<'c>) -> bool {
        !self.levels_with(device).is_empty()
    }

    /// The levels that are for the same nodes as this one by the same words, itself included, in the order of the
    /// document.
    pub fn levels_like(&self, level: &FencingLevel<'c>) -> &[&'c FencingLevel<'c>] {
        let at = self.topology.by_words.get(&words(level)).copied();
        let levels = at.and_then(|at| self.topology.alike.get(at));
        levels.map_or(&[], Vec::as_slice)
    }

    /// Whether a device is never used, since all nodes that it can fence have levels and it is in none of them. False
    /// where that is not known, and for the watchdog, of which levels speak by another name.
    pub fn is_outside_topology(&self, device: &FenceDevice<'c>) -> bool {
        let has_topology = !self.topology.alike.is_empty();
        if !has_topology || self.is_in_topology(device) || device.agent() == "fence_watchdog" {
            return false;
        }
        let targets = device.known_targets().iter();
        let mut nodes = targets
            .filter_map(|target| self.node(target.name))
            .peekable();
        let has_levels = |node: &ClusterNode<'_>| {
            let levels = self.levels_for(node);
            levels.is_some_and(|levels| !levels.is_empty())
        };
        self.nodes().is_some() && nodes.peek().is_some() && nodes.all(has_levels)
    }

    /// The nodes that a level is written for, whatever other levels there are: the one that it names, or those whose
    /// name or attribute fits. None where that is not known.
    pub fn meant_by(&self, level: &FencingLevel<'c>) -> Option<Vec<&ClusterNode<'c>>> {
        let nodes = self.nodes()?;
        if let Some(name) = &level.target {
            return Some(self.node(name.as_str()).into_iter().collect());
        }
        let Some(pattern) = &level.target_pattern else {
            let (name, value) = attribute(level)?;
            return those(nodes, |node| self.node_lists(node, name, value));
        };
        match Pattern::of_expression(pattern.as_str()) {
            // Patterns know upper from lower case.
            Pattern::Name(name) => {
                let node = self.node(&name).filter(|node| node.name == name);
                Some(node.into_iter().collect())
            }
            pattern => those(nodes, |node| pattern.is_for(&node.name)),
        }
    }
}

/// The nodes for which the answer is yes. None where it is not known for one of them.
fn those<'v, 'c>(
    nodes: &'v [ClusterNode<'c>],
    is_meant: impl Fn(&ClusterNode<'c>) -> Option<bool>,
) -> Option<Vec<&'v ClusterNode<'c>>> {
    let mut meant = Vec::new();
    for node in nodes {
        if is_meant(node)? {
            meant.push(node);
        }
    }
    Some(meant)
}
