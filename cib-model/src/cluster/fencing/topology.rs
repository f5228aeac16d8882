//! Determines which fencing topology levels apply to a node.

use std::borrow::Cow;

use super::FenceDevice;
use super::named_nodes::fencing_node;
use crate::cib::gap::hides_node_attributes;
use crate::cib::query::setting::is_hidden;
use crate::cib::{Attr, Cib, FencingLevel};
use crate::cluster::constraints::pattern::{Pattern, Patterns};
use crate::cluster::nodes::lowercase_key;
use crate::cluster::{Cluster, ClusterNode};
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::value::placeholder::is_unknown;

/// The fencing levels, grouped by target and sorted by index as in the fencer.
#[derive(Debug, Default)]
pub(crate) struct Topology<'c> {
    by_name: HashMap<Cow<'c, str>, TargetLevels<'c>>,
    /// The entries for `target-attribute`, by attribute name and value.
    by_attribute: HashMap<(&'c str, &'c str), TargetLevels<'c>>,
    /// For each `target-pattern`, its index in `pattern_entries`.
    by_pattern: HashMap<&'c str, usize>,
    /// The entries for `target-pattern`, in the order of `patterns`.
    pattern_entries: Vec<TargetLevels<'c>>,
    patterns: Patterns,
    /// All levels by the devices that they list, including levels with an index out of range.
    by_device: HashMap<&'c str, Vec<&'c FencingLevel<'c>>>,
    /// All levels, grouped by identical target attributes.
    target_groups: Vec<Vec<&'c FencingLevel<'c>>>,
    by_target_key: HashMap<TargetKey<'c>, usize>,
    /// Whether any level has a placeholder as its target or index. In a script, it may then apply to every node.
    has_placeholder: bool,
}

/// The attributes that specify a level's target: the lowercase name, then the pattern, attribute and value.
type TargetKey<'w> = (Option<Cow<'w, str>>, [Option<&'w str>; 3]);

/// The levels for one target, sorted by index. If two have the same index, the last one wins.
type TargetLevels<'c> = Vec<(u8, &'c FencingLevel<'c>)>;

impl<'c> Topology<'c> {
    pub(crate) fn new(cib: &'c Cib<'c>) -> Self {
        let mut topology = Self::default();
        let levels = cib.fencing_levels().count();
        topology.by_device.reserve(levels);
        topology.by_target_key.reserve(levels);

        for level in cib.fencing_levels() {
            topology.has_placeholder |= has_placeholder_target(level)
                || level
                    .index
                    .as_ref()
                    .is_some_and(|index| is_unknown(index.as_str()));

            for (name, _) in level.device_names() {
                let levels = topology.by_device.entry(name).or_default();
                if levels.last().is_none_or(|last| !std::ptr::eq(*last, level)) {
                    levels.push(level);
                }
            }

            let next = topology.target_groups.len();
            let at = *topology
                .by_target_key
                .entry(target_key(level))
                .or_insert(next);
            match topology.target_groups.get_mut(at) {
                Some(target_groups) => target_groups.push(level),
                None => topology.target_groups.push(vec![level]),
            }
            let Some(index) = level.valid_index() else {
                continue;
            };
            let Some(entry) = topology.entry(level) else {
                continue;
            };

            entry.retain(|(other, _)| *other != index);
            entry.push((index, level));
            entry.stable_sort_by_key(|(index, _)| *index);
        }
        topology
    }

    /// Returns the entry that a level belongs to: by target name, or else by pattern, or else by attribute.
    fn entry(&mut self, level: &'c FencingLevel<'c>) -> Option<&mut TargetLevels<'c>> {
        if let Some(name) = &level.target {
            return Some(
                self.by_name
                    .entry(lowercase_key(name.as_str()))
                    .or_default(),
            );
        }
        let Some(pattern) = &level.target_pattern else {
            return Some(
                self.by_attribute
                    .entry(target_attribute(level)?)
                    .or_default(),
            );
        };

        let pattern = pattern.as_str();
        let at = *self.by_pattern.entry(pattern).or_insert_with(|| {
            let at = self.pattern_entries.len();
            self.pattern_entries.push(Vec::new());
            self.patterns.add(at, Pattern::from_regex(pattern));
            at
        });
        self.pattern_entries.get_mut(at)
    }
}

fn has_placeholder_target(level: &FencingLevel<'_>) -> bool {
    let names = [&level.target, &level.target_attribute, &level.target_value];
    let pattern = level.target_pattern.as_ref().map_or("", Attr::as_str);
    // In a pattern, `[ab]` is no placeholder.
    is_unknown(&pattern.replace('[', ""))
        || names
            .into_iter()
            .flatten()
            .any(|name| is_unknown(name.as_str()))
}

/// Returns a level's `target-attribute` and `target-value`.
fn target_attribute<'c>(level: &'c FencingLevel<'c>) -> Option<(&'c str, &'c str)> {
    let name = level.target_attribute.as_ref()?;
    Some((name.as_str(), level.target_value.as_ref()?.as_str()))
}

fn target_key<'w>(level: &'w FencingLevel<'_>) -> TargetKey<'w> {
    let others = [
        &level.target_pattern,
        &level.target_attribute,
        &level.target_value,
    ];
    (
        level
            .target
            .as_ref()
            .map(|name| lowercase_key(name.as_str())),
        others.map(|attr| attr.as_ref().map(Attr::as_str)),
    )
}

/// # Fencing: levels
impl<'c> Cluster<'c> {
    /// Returns the fencing levels that apply to a node, sorted by index. An empty list means that the node has no
    /// topology, so any device may be used.
    ///
    /// Levels that name the node take precedence over those that match by pattern or attribute. If several of the
    /// latter match, the fencer picks any (`find_topology_for_host` in `daemons/fenced/fenced_commands.c`), and the
    /// result is `None`.
    pub fn levels_for(&self, node: &ClusterNode<'_>) -> Option<Vec<&'c FencingLevel<'c>>> {
        if self.topology.target_groups.is_empty() {
            return Some(Vec::new());
        }
        if self.topology.has_placeholder && self.parsed().is_script {
            return None;
        }

        let levels = |entry: &TargetLevels<'c>| entry.iter().map(|(_, level)| *level).collect();
        if let Some(entry) = self.topology.by_name.get(&*lowercase_key(&node.name)) {
            return Some(levels(entry));
        }
        if hides_node_attributes(self.parsed())
            && self
                .topology
                .by_attribute
                .keys()
                .any(|(name, _)| self.may_omit_attribute(node, name))
        {
            return None;
        }

        let patterns = &self.topology.patterns;
        let matching = patterns.matching(&node.name);
        if !patterns.unsupported().is_empty() || matching.len() > 1 {
            return None;
        }

        let matching = matching.first();
        let mut found = matching.and_then(|at| self.topology.pattern_entries.get(*at));
        for listed in self.permanent_attributes(node) {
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
        Some(found.map_or_default(levels))
    }

    /// Returns the levels that list the device, including those with an invalid index.
    pub fn levels_with(&self, device: &FenceDevice<'c>) -> &[&'c FencingLevel<'c>] {
        let levels = self.topology.by_device.get(device.id());
        levels.map_or(&[], Vec::as_slice)
    }

    /// Returns whether any fencing level lists the device.
    pub fn is_in_topology(&self, device: &FenceDevice<'c>) -> bool {
        !self.levels_with(device).is_empty()
    }

    /// Returns the levels with the same target attributes as `level`, including itself, in document order.
    pub fn levels_like(&self, level: &FencingLevel<'c>) -> &[&'c FencingLevel<'c>] {
        let at = self.topology.by_target_key.get(&target_key(level)).copied();
        let levels = at.and_then(|at| self.topology.target_groups.get(at));
        levels.map_or(&[], Vec::as_slice)
    }

    /// Returns whether a device is never used, because all its targets have levels and none of them lists it.
    ///
    /// Returns `false` if that is unknown, and for `fence_watchdog`, which levels refer to by another name.
    pub fn is_outside_topology(&self, device: &FenceDevice<'c>) -> bool {
        let has_topology = !self.topology.target_groups.is_empty();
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

    /// Returns the nodes that a level targets by name, pattern or attribute, ignoring other levels. `None` if that is
    /// unknown. If the document lists no nodes, uses those that it names.
    pub fn meant_by(&self, level: &FencingLevel<'c>) -> Option<Vec<&ClusterNode<'c>>> {
        let nodes = self.fencing_nodes()?;
        if self.parsed().is_script && has_placeholder_target(level) {
            return None;
        }
        if let Some(name) = &level.target {
            return Some(fencing_node(self, name.as_str()).into_iter().collect());
        }
        let Some(pattern) = &level.target_pattern else {
            let (name, value) = target_attribute(level)?;
            return filter_nodes(nodes, |node| {
                self.has_permanent_attribute(node, name, value)
            });
        };

        match Pattern::from_regex(pattern.as_str()) {
            // Patterns are case-sensitive, unlike node names.
            Pattern::Name(name) => {
                let node = fencing_node(self, &name).filter(|node| node.name == name);
                Some(node.into_iter().collect())
            }
            pattern => filter_nodes(nodes, |node| pattern.matches(&node.name)),
        }
    }
}

/// Returns the nodes that satisfy the predicate, or `None` if its result is unknown for any node.
fn filter_nodes<'v, 'c>(
    nodes: &'v [ClusterNode<'c>],
    predicate: impl Fn(&ClusterNode<'c>) -> Option<bool>,
) -> Option<Vec<&'v ClusterNode<'c>>> {
    let mut meant = Vec::new();
    for node in nodes {
        if predicate(node)? {
            meant.push(node);
        }
    }
    Some(meant)
}
