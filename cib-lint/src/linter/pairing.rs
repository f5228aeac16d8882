//! Finds the old cluster that each file of a change belongs to. A baseline and `cib-lint diff` both ask here.

use std::collections::BTreeSet;

use foldhash::{HashMap, HashSet};

use crate::report::identity::Identity;

/// A cluster before the change.
pub(crate) struct OldCluster<'c> {
    pub(crate) identity: &'c Identity,
    pub(crate) files: &'c [String],
}

/// A file after the change.
pub(crate) struct NewFile<'f> {
    /// The names that the old side may have for it, the most likely first. Empty for a file that is not to be paired.
    pub(crate) names: Vec<String>,
    /// The index of the main file of its cluster.
    pub(crate) main_file: usize,
    /// The identity of that cluster.
    pub(crate) identity: &'f Identity,
    /// Whether the file is a part of an Ansible play, so that other clusters can have it too.
    pub(crate) is_of_play: bool,
}

/// Where the old clusters come from.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum OldSide {
    /// A saved report, which records the paths of its clusters.
    #[default]
    Report,
    /// Other files.
    Files,
    /// The same paths in a git revision.
    Revision,
}

/// Returns the index of an old cluster for each file.
///
/// File names decide. A cluster whose files the old side does not name is paired only if there is no other candidate on either
/// side. Clusters with different names or nodes are not paired, except that a file in git can change one of the two.
pub(crate) fn pair(
    old: &[OldCluster<'_>],
    new: &[NewFile<'_>],
    side: OldSide,
) -> Vec<Option<usize>> {
    let may_be_same =
        |main_file: usize, index: usize| !new[main_file].identity.differs_from(old[index].identity);
    let may_be_edited = |main_file: usize, index: usize| {
        may_be_same(main_file, index)
            || (side == OldSide::Revision && new[main_file].identity.overlaps(old[index].identity))
    };

    let mut paired = pair_by_name(old, new, may_be_edited);

    let wanted = new.iter().filter(|file| !file.names.is_empty());
    let mut main_files: BTreeSet<_> = wanted.map(|file| file.main_file).collect();
    let mut taken = HashSet::default();
    if side != OldSide::Report {
        taken.extend(main_files.iter().filter_map(|file| paired[*file]));
        // A CIB that was renamed and rewritten still lies beside its `corosync.conf`.
        for (at, file) in new.iter().enumerate() {
            if let (Some(index), None) = (paired[at], paired[file.main_file])
                && taken.insert(index)
            {
                paired[file.main_file] = Some(index);
            }
        }
        main_files.retain(|file| paired[*file].is_none());
    }

    // In a saved report of several clusters, one at another path is a different one, such as a copy.
    if side != OldSide::Report || old.len() == 1 {
        for &main_file in &main_files {
            let free = (0..old.len()).filter(|index| !taken.contains(index));
            let candidate = single_item(free.filter(|index| may_be_same(main_file, *index)));
            let has_no_rival = |index: &usize| {
                single_item(main_files.iter().filter(|file| may_be_same(**file, *index))).is_some()
            };
            paired[main_file] = paired[main_file].or(candidate.filter(has_no_rival));
        }
    }

    let of_cluster = |(at, file): (usize, &NewFile<'_>)| paired[at].or(paired[file.main_file]);
    new.iter().enumerate().map(of_cluster).collect()
}

/// Returns for each file the old cluster that has a file with its name. `may_be_edited` gets a main file and an old cluster.
fn pair_by_name(
    old: &[OldCluster<'_>],
    new: &[NewFile<'_>],
    may_be_edited: impl Fn(usize, usize) -> bool,
) -> Vec<Option<usize>> {
    let mut by_name: HashMap<_, Vec<_>> = HashMap::default();
    for (index, cluster) in old.iter().enumerate() {
        for (position, name) in cluster.files.iter().enumerate() {
            by_name
                .entry(normalized(name))
                .or_default()
                .push((index, position));
        }
    }

    let mut paired = vec![None; new.len()];
    let mut taken = HashSet::default();
    // The second round is for an inventory that was renamed, or that an older report does not name.
    for needs_same_inventory in [true, false] {
        for (at, file) in new.iter().enumerate() {
            let named = file
                .names
                .iter()
                .find_map(|name| by_name.get(&normalized(name)));
            let mut candidates = named
                .into_iter()
                .flatten()
                .filter(|(index, _)| may_be_edited(file.main_file, *index));
            if !file.is_of_play {
                paired[at] = candidates.next_back().map(|(index, _)| *index);
            } else if paired[file.main_file].is_none() {
                // A play is paired as a whole, and never by a role that it merely shares with another.
                let inventory = &new[file.main_file].identity.inventory;
                let found = candidates.find(|(index, position)| {
                    *position == 0
                        && (!needs_same_inventory || old[*index].identity.inventory == *inventory)
                        && taken.insert(*index)
                });
                paired[file.main_file] = found.map(|(index, _)| *index);
            }
        }
    }
    paired
}

/// Returns the item of an iterator that has exactly one.
fn single_item<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

/// Splits a path into its components, ignoring `./` and repeated slashes. A revision, as in `main:./cib.xml`, is the first.
pub(crate) fn normalized(name: &str) -> Vec<String> {
    let steps = name
        .split(['/', '\\', ':'])
        .enumerate()
        .filter(|(at, step)| *step != "." && (*at == 0 || !step.is_empty()));
    steps.map(|(_, step)| step.to_owned()).collect()
}
