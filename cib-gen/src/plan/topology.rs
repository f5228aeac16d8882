//! Plans the fencing levels for guests that have more than one fence device.

pub(crate) mod copies;

use cib_model::cib::{Attr, FencingLevel};
use cib_model::cluster::WATCHDOG;
use cib_model::internal::StableSort as _;
use cib_model::{Cluster, Span};
use foldhash::HashSet;

use super::device::Device;
use crate::base::ids::{self, Ids};
use crate::base::membership::node_or_assumed_member;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::spec::Spec;

/// A planned level of the fencing topology. It is tried after the node's lower levels have failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Level {
    /// The id of the element.
    pub id: String,
    /// Whether the level already exists in the base.
    pub exists: bool,
    /// The target node, as spelled in the base.
    pub node: String,
    /// The level's index, from 1 to 9.
    pub index: u8,
    /// The ids of the devices, all of which must succeed.
    pub devices: Vec<String>,
}

/// Plans the levels of all guests that have several devices, or already have levels in the base.
pub(super) fn plan_fencing_levels(
    spec: &Spec,
    cluster: Option<&Cluster<'_>>,
    devices: &[Device],
    ids: &mut Ids,
    notes: &mut Vec<Note>,
) -> Result<Vec<Level>, Error> {
    let mut levels = Vec::new();
    for node in guest_nodes(spec, devices) {
        let wanted = wanted_levels(spec, devices, node);
        let names = wanted.concat();
        let known = cluster.map(|cluster| ExistingLevels::new(cluster, node));
        let known = known.unwrap_or_default();
        let needs_levels =
            || names.len() > 1 || cluster.is_some_and(|it| is_left_out(it, node, &names));
        if let Some(level) = known.uncertain_level.filter(|_| needs_levels()) {
            let problem = Problem::LevelForMany {
                level: level.id().to_owned(),
                node: node.to_owned(),
            };
            return Err(problem.at(Input::Base, level.span()));
        }

        if known.is_shared {
            levels.extend(known.plan_levels_with_copies(node, &wanted, ids, notes)?);
        } else if !known.levels.is_empty()
            && let Some(originals) = cluster.and_then(|it| copies::originals_of(spec, it, node))
        {
            levels.extend(known.plan_levels_with_updates(node, &originals, &wanted, ids, notes)?);
        } else if names.len() > 1 || !known.levels.is_empty() {
            levels.extend(known.plan_levels(node, &wanted, ids, notes)?);
        }
    }
    Ok(levels)
}

/// Returns the target nodes in the order of the specification, without duplicates.
pub(crate) fn target_nodes(devices: &[Device]) -> Vec<&str> {
    let mut seen = HashSet::default();
    let targets = devices.iter().flat_map(|device| &device.targets);
    let nodes = targets.map(|target| target.node.as_str());
    nodes.filter(|node| seen.insert(*node)).collect()
}

/// Like [`target_nodes`], but without the targets that a shared device only keeps from an earlier specification.
pub(super) fn guest_nodes<'d>(spec: &Spec, devices: &'d [Device]) -> Vec<&'d str> {
    let mut nodes = target_nodes(devices);
    nodes.retain(|node| spec.has_guest(node));
    nodes
}

/// Returns the device ids of each level to try against a node, in order.
pub(super) fn wanted_levels<'d>(
    spec: &Spec,
    devices: &'d [Device],
    node: &str,
) -> Vec<Vec<&'d str>> {
    let mut wanted: Vec<Vec<&str>> = Vec::new();
    for device in devices.iter().filter(|device| device.has_target(node)) {
        match wanted.first_mut() {
            Some(first) if device.is_for_migration => first.push(&device.id),
            _ => wanted.push(vec![&device.id]),
        }
    }
    if spec.has_watchdog() {
        // The fencer provides `watchdog` without a primitive (`daemons/fenced/fenced_cib.c`; tested with a live
        // fencer).
        wanted.push(vec![WATCHDOG]);
    }
    wanted
}

/// An existing fencing level and its index.
type IndexedLevel<'c> = (u8, &'c FencingLevel<'c>);

/// The fencing levels that the base has for one node.
#[derive(Default)]
struct ExistingLevels<'c> {
    /// The levels that apply to the node, sorted by index.
    levels: Vec<IndexedLevel<'c>>,
    /// Whether the levels match the node by pattern or attribute, because none names it.
    is_shared: bool,
    /// A level that may apply to the node, if it is unknown which ones the fencer uses.
    uncertain_level: Option<&'c FencingLevel<'c>>,
}

impl<'c> ExistingLevels<'c> {
    fn new(cluster: &Cluster<'c>, node: &str) -> Self {
        let by_name = cluster.cib.fencing_levels();
        let by_name = by_name.filter(|level| names_node(level, node));
        let mut known = Self {
            levels: sort_by_index(by_name),
            ..Self::default()
        };
        if !known.levels.is_empty() {
            return known;
        }
        if let Some(levels) = effective_levels(cluster, node) {
            known.levels = sort_by_index(levels.into_iter());
            known.is_shared = !known.levels.is_empty();
        } else {
            let mut all = cluster.cib.fencing_levels();
            known.uncertain_level = all.find(|level| level.target.is_none());
        }
        known
    }

    /// Plans new levels behind those that match the node by pattern or attribute, and copies the latter for the node: once
    /// a level names a node, the fencer ignores all others (`find_topology_for_host` in `daemons/fenced/fenced_remote.c`).
    fn plan_levels_with_copies(
        &self,
        node: &str,
        wanted: &[Vec<&str>],
        ids: &mut Ids,
        notes: &mut Vec<Note>,
    ) -> Result<Vec<Level>, Error> {
        let mut levels = self.plan_levels(node, wanted, ids, &mut Vec::new())?;
        if levels.is_empty() {
            return Ok(levels);
        }

        for &original in &self.levels {
            levels.push(copies::plan_copy(node, original, ids, notes));
        }

        levels.stable_sort_by_key(|level| level.index);
        Ok(levels)
    }

    /// Plans cib-gen's levels for the node: its existing ones, and new ones for devices without a level. New levels
    /// follow the user's.
    fn plan_levels(
        &self,
        node: &str,
        wanted: &[Vec<&str>],
        ids: &mut Ids,
        notes: &mut Vec<Note>,
    ) -> Result<Vec<Level>, Error> {
        let found = self.match_levels(node, wanted);
        let theirs = self.foreign_levels(node, &found);
        notes.extend(theirs.iter().map(|(_, level)| Note::LevelOfOthers {
            node: node.to_owned(),
            level: level.id().to_owned(),
        }));
        let last_index = theirs.iter().map(|(index, _)| *index).max();

        let mut taken: Vec<_> = self.levels.iter().map(|(index, _)| *index).collect();
        let mut last = last_index.unwrap_or(0);
        let mut levels = Vec::new();
        for (at, devices) in wanted.iter().enumerate() {
            let Some((index, level)) = found.get(at).copied().flatten() else {
                let later = found.iter().skip(at).flatten().map(|(index, _)| *index);
                let index = free_index(last, later.min(), &taken);
                let index = index.ok_or_else(|| {
                    let node = node.to_owned();
                    Problem::NoLevelLeft { node }.at(Input::Base, Span::NONE)
                })?;
                taken.push(index);
                last = index;
                levels.push(Level {
                    id: ids.take(&ids::level_id(node, index)),
                    exists: false,
                    node: node.to_owned(),
                    index,
                    devices: devices.iter().copied().map(str::to_owned).collect(),
                });
                continue;
            };

            last = index;
            if is_generated(level, node) {
                levels.push(Level {
                    id: level.id().to_owned(),
                    exists: true,
                    node: node.to_owned(),
                    index,
                    devices: level_devices_including(level, devices),
                });
            }
        }
        Ok(levels)
    }

    /// Returns, for each wanted level, an existing one with one of its devices, or else an unused one that cib-gen created.
    fn match_levels(&self, node: &str, wanted: &[Vec<&str>]) -> Vec<Option<IndexedLevel<'c>>> {
        let naming = |devices: &Vec<&str>| {
            let mut levels = self.levels.iter().copied();
            levels.find(|(_, level)| names_any(level, devices))
        };
        let mut found: Vec<_> = wanted.iter().map(naming).collect();
        let mut spare = self
            .levels
            .iter()
            .copied()
            .filter(|(_, level)| {
                is_generated(level, node) && !wanted.iter().any(|devices| names_any(level, devices))
            })
            .collect::<Vec<_>>()
            .into_iter();

        for slot in found.iter_mut().filter(|slot| slot.is_none()) {
            *slot = spare.next();
        }
        found
    }

    /// Returns the user's levels that list none of the planned devices.
    fn foreign_levels(
        &self,
        node: &str,
        found: &[Option<IndexedLevel<'c>>],
    ) -> Vec<IndexedLevel<'c>> {
        let is_found = |index: u8| found.iter().flatten().any(|(own, _)| *own == index);
        let levels = self.levels.iter().copied();
        levels
            .filter(|(index, level)| !is_found(*index) && !is_generated(level, node))
            .collect()
    }
}

/// Whether some level matches the node, and no level lists one of these devices.
fn is_left_out(cluster: &Cluster<'_>, node: &str, devices: &[&str]) -> bool {
    let matches = |level| {
        let nodes = cluster.meant_by(level).unwrap_or_default();
        nodes.iter().any(|own| own.is_named(node))
    };
    let lists = |level| names_any(level, devices);
    cluster.cib.fencing_levels().any(matches) && !cluster.cib.fencing_levels().any(lists)
}

/// Returns the levels with a valid index, sorted by it.
fn sort_by_index<'c>(levels: impl Iterator<Item = &'c FencingLevel<'c>>) -> Vec<IndexedLevel<'c>> {
    let mut levels: Vec<_> = levels
        .filter_map(|level| Some((level.valid_index()?, level)))
        .collect();
    levels.stable_sort_by_key(|(index, _)| *index);
    levels
}

/// Returns the lowest free index between `last` and `later`, or else the one after the highest index in use.
fn free_index(last: u8, later: Option<u8>, taken: &[u8]) -> Option<u8> {
    let end = later.unwrap_or(FencingLevel::HIGHEST_INDEX + 1);
    let mut between = (last + 1..end).filter(|index| !taken.contains(index));
    let last_index = || {
        let index = taken.iter().max()? + 1;
        (index <= FencingLevel::HIGHEST_INDEX).then_some(index)
    };
    between.next().or_else(last_index)
}

/// Returns the existing levels that apply to a node. `None` if that cannot be determined offline.
fn effective_levels<'c>(cluster: &Cluster<'c>, node: &str) -> Option<Vec<&'c FencingLevel<'c>>> {
    cluster.levels_for(&node_or_assumed_member(cluster, node))
}

pub(super) fn names_node(level: &FencingLevel<'_>, node: &str) -> bool {
    let target = level.target.as_ref();
    target.is_some_and(|target| target.as_str().eq_ignore_ascii_case(node))
}

fn names_any(level: &FencingLevel<'_>, devices: &[&str]) -> bool {
    level
        .device_names()
        .any(|(name, _)| devices.contains(&name))
}

/// Whether cib-gen created the level, regardless of its current devices.
pub(super) fn is_generated(level: &FencingLevel<'_>, node: &str) -> bool {
    level.target.is_some() && ids::is_level_id(level.id(), node)
}

/// Whether cib-gen created the level as a copy of one that matches its node by pattern or attribute.
pub(super) fn is_copy(level: &FencingLevel<'_>) -> bool {
    let id = |index| ids::level_copy_id(level_target_or_empty(level), index);
    let id = level.valid_index().map(id);
    id.is_some_and(|id| ids::is_numbered_id(level.id(), &id))
}

pub(crate) fn level_target_or_empty<'c>(level: &'c FencingLevel<'_>) -> &'c str {
    level.target.as_ref().map_or("", Attr::as_str)
}

/// Whether cib-gen created the level, and this is its only device.
pub(super) fn is_generated_with_only(level: &FencingLevel<'_>, device: &str) -> bool {
    is_generated(level, level_target_or_empty(level))
        && level_devices(level).all(|name| name == device)
}

pub(crate) fn level_devices<'c>(level: &'c FencingLevel<'_>) -> impl Iterator<Item = &'c str> {
    let devices = level.devices.as_ref().map_or("", Attr::as_str);
    devices.split(',')
}

/// Returns the wanted devices, with the user's additions if the level already has one of them.
fn level_devices_including(level: &FencingLevel<'_>, wanted: &[&str]) -> Vec<String> {
    let mut names: Vec<_> = level.device_names().map(|(name, _)| name).collect();
    if let Some(at) = names.iter().position(|name| wanted.contains(name)) {
        names.retain(|name| !wanted.contains(name));
        names.splice(at..at, wanted.iter().copied());
    } else {
        names = wanted.to_vec();
    }
    names.into_iter().map(str::to_owned).collect()
}

/// The fencing topology after the merge: planned levels combined with those of the base.
#[derive(Clone, Copy)]
pub(super) struct Topology<'p, 'c> {
    pub(super) levels: &'p [Level],
    pub(super) cluster: Option<&'p Cluster<'c>>,
}

impl Topology<'_, '_> {
    /// Whether the topology lets the fencer use the device for the node. If a node has levels, devices outside them are
    /// never tried.
    pub(super) fn fencer_may_use_device(&self, device: &str, node: &str) -> bool {
        let Some(levels) = self.node_levels(node) else {
            return true;
        };
        levels.is_empty() || levels.iter().any(|(_, names)| names.contains(&device))
    }

    /// Whether the fencer uses the device against the node before any of the planned devices, or together with them.
    pub(super) fn is_tried_no_later_than_planned(
        &self,
        device: &str,
        planned: &[Device],
        node: &str,
    ) -> bool {
        let levels = self.node_levels(node).unwrap_or_default();
        if levels.is_empty() {
            return !planned.iter().any(|device| device.has_target(node));
        }

        let lowest = |is_meant: &dyn Fn(&str) -> bool| {
            let own = levels
                .iter()
                .filter(|(_, names)| names.iter().any(|name| is_meant(name)));
            own.map(|(index, _)| *index).min()
        };
        let planned = lowest(&|name| planned.iter().any(|device| device.id == name));
        let own = lowest(&|name| name == device);
        own.is_some_and(|own| planned.is_none_or(|planned| own <= planned))
    }

    /// Returns the node's levels as index and devices. A planned level replaces an existing one with the same id.
    /// `None` if that cannot be determined offline.
    fn node_levels(&self, node: &str) -> Option<Vec<(u8, Vec<&str>)>> {
        let own = self
            .levels
            .iter()
            .filter(|level| level.node.eq_ignore_ascii_case(node));
        let theirs = self
            .cluster
            .map_or(Some(Vec::new()), |it| effective_levels(it, node))?;
        let theirs = theirs
            .into_iter()
            .filter(|level| !self.levels.iter().any(|own| own.id == level.id()))
            .filter_map(|level| {
                let names = level.device_names().map(|(name, _)| name).collect();
                Some((level.valid_index()?, names))
            });
        let own = own.map(|level| {
            let names = level.devices.iter().map(String::as_str).collect();
            (level.index, names)
        });
        Some(own.chain(theirs).collect())
    }

    /// Adds a note for each planned device that the topology never tries.
    pub(super) fn note_untried(&self, devices: &[Device], notes: &mut Vec<Note>) {
        for device in devices {
            let mut targets = device.targets.iter();
            let untried =
                targets.find(|target| !self.fencer_may_use_device(&device.id, &target.node));
            notes.extend(untried.map(|target| Note::NeverTried {
                device: device.id.clone(),
                node: target.node.clone(),
            }));
        }
    }
}
